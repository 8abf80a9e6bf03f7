//! A handout: one file to print, with the task, the stage and its key, the diagram, and the link with its code.

use netsplit_scenario::Session;
use netsplit_scenario::link::percent_encoded;
use netsplit_sim::time::Time;

use super::qr_code::code;
use crate::map::flights::Flight;
use crate::map::picture::Stage;
use crate::markup::escaped;
use crate::page::effect::Effect;
use crate::shell::Lab;
use crate::views::spacetime::{drawing, narration};

const STYLE: &str = "@page{margin:12mm}body{max-width:186mm;margin:auto;font:11pt/1.3 Georgia,serif}h1{font-size:16pt}\
img{display:block;margin:auto;max-width:100%;max-height:50mm}img:first-of-type{max-height:100mm}.key{columns:2;font-size:8pt}\
footer{display:flex;gap:5mm;align-items:center;font-size:6pt;overflow-wrap:anywhere;break-inside:avoid}svg{flex:none;width:48mm}";

impl Lab {
    /// `key`: each mark of the stage, and what it means.
    pub fn save_handout(&mut self, draw: fn(&Stage, &[Flight]) -> String, key: &[(&str, &str)]) {
        // Students get the task, and not what the lecturer has made of it.
        let Some(task) = self.task().cloned() else { return self.write_handout(draw, key) };
        let Ok((start, ..)) = Session::open(&task.start) else { return };
        let start = self.run.take_up(start);
        let own = std::mem::replace(&mut *self.run, start);
        self.run.session.seek(Time(1_000_000_000), u64::MAX);
        self.refresh();
        self.fit();
        self.write_handout(draw, key);
        *self.run = own;
    }

    fn write_handout(&mut self, draw: fn(&Stage, &[Flight]) -> String, key: &[(&str, &str)]) {
        let (diagram, address) = (self.diagram(), self.address().unwrap_or_default());
        let (words, address) = match self.task() {
            Some(task) => {
                let goals = task
                    .terms
                    .goals
                    .iter()
                    .map(|goal| format!("☐ {} {} ({})", goal.says, goal.trial.words(), goal.condition));
                ([task.terms.words.clone()].into_iter().chain(goals).collect(), self.task_address())
            }
            None => (vec![self.sentence(), self.bookmark_here().unwrap_or(self.note()).to_owned()], address),
        };
        let words = words.iter().map(|line| escaped(line)).collect::<Vec<_>>().join("<br>");
        // As images, so that their style sheets stay apart.
        let [stage, diagram] =
            [draw(&self.stage(), &[]), drawing::svg(&diagram, &narration::whole(&self.run, &diagram))]
                .map(|svg| format!("<img alt=\"\" src=\"data:image/svg+xml,{}\">", percent_encoded(&svg)));
        let key: String = key.iter().map(|(mark, means)| format!("<b>{mark}:</b> {means}<br>")).collect();
        let squares = code(&address).map(|code| {
            format!("<svg viewBox=\"0 0 {0} {0}\"><path d=\"{1}\"/></svg>", code.side, code.path)
        });
        let (title, address, squares) =
            (escaped(self.title()), escaped(&address), squares.unwrap_or_default());
        let text = format!(
            "<!DOCTYPE html><html lang=\"en\"><meta charset=\"utf-8\"><title>{title}</title><style>{STYLE}</style><h1>{title}</h1>\
             <p>{words}</p>{stage}<p class=\"key\">{key}</p>{diagram}<footer>{squares}<a href=\"{address}\">{address}</a></footer></html>\n"
        );
        self.effects.push(Effect::Save { name: format!("{}.html", self.file_name()), text });
    }
}
