//! A printable handout in one file: the assignment, the map and its legend, the diagram, and the link with its QR code.

use netsplit_scenario::Session;
use netsplit_scenario::link::percent_encoded;
use netsplit_sim::time::Time;

use super::pictures::{DrawMap, of_stage};
use super::qr_code::code;
use crate::design::setup::headline::{note, sentence};
use crate::inspect::views::spacetime::SpaceTime;
use crate::map::MapState;
use crate::map::picture::MapPicture;
use crate::markup::escaped;
use crate::results::meters::Meters;
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::saved_picture::file_name;
use crate::state::run::side::Side;
use crate::state::run::values::Wanted;
use crate::state::run::{Accuracy, Run};
use crate::state::views::Views;
use crate::state::workspace::Workspace;

const STYLE: &str = "@page{margin:12mm}body{max-width:186mm;margin:auto;font:11pt/1.3 Georgia,serif}h1{font-size:16pt}\
img{display:block;margin:auto;max-width:100%;max-height:50mm}img:first-of-type{max-height:100mm}.key{columns:2;font-size:8pt}\
footer{display:flex;gap:5mm;align-items:center;font-size:6pt;overflow-wrap:anywhere;break-inside:avoid}svg{flex:none;width:48mm}";

/// The contents of a handout besides its run.
pub(crate) struct Handout<'a> {
    pub(crate) lines: Vec<String>,
    pub(crate) address: String,
    pub(crate) draw: DrawMap,
    /// Each mark on the map, and its meaning.
    pub(crate) key: &'a [(&'a str, &'a str)],
}

/// The lines that describe a run.
pub(crate) fn describe_run(run: &Run, page: &Page) -> Vec<String> {
    vec![sentence(run, page), run.bookmark_here().unwrap_or(note(run)).to_owned()]
}

impl Handout<'_> {
    /// Students get the assignment's starting cluster, without the lecturer's changes. `like` gives the map's size.
    pub(crate) fn of_assignment(self, start: &str, like: &MapState, workspace: &Workspace) -> Option<Effect> {
        let mut run = Run::of(Session::open(start).ok()?.0);
        run.session.seek(Time(1_000_000_000), u64::MAX);
        run.update(Wanted { key: workspace.watched(), is_in_scene: false }, Accuracy::Fast);
        let (mut map, mut meters) = (like.same_view(Side::A), Meters::default());
        map.follow(&run, true);
        map.fit_run(&run, workspace);
        meters.update(Side::A, &mut run);
        let map = map.read_run(&run, workspace);
        let mut picture = map.picture(meters.latencies(Side::A));
        map.place_labels(&mut picture);
        let mut diagram = SpaceTime::default();
        diagram.update(&run, workspace.watched(), false);
        Some(self.of_run(&run, &Views::default(), &picture, &diagram))
    }

    pub(crate) fn of_run(self, run: &Run, views: &Views, map: &MapPicture, spacetime: &SpaceTime) -> Effect {
        let Self { lines, address, draw, key } = self;
        let words = lines.iter().map(|line| escaped(line)).collect::<Vec<_>>().join("<br>");
        let [map_image, diagram] = [
            netsplit_svg::flatten(&of_stage(draw, run, views, true, map, &[]).0),
            spacetime.slide(Vec::new(), super::texts::DIAGRAM).0,
        ]
        .map(|svg| format!("<img alt=\"\" src=\"data:image/svg+xml,{}\">", percent_encoded(&svg)));
        let key: String = key.iter().map(|(mark, means)| format!("<b>{mark}:</b> {means}<br>")).collect();
        let squares = code(&address).map(|code| {
            format!("<svg viewBox=\"0 0 {0} {0}\"><path d=\"{1}\"/></svg>", code.side, code.path)
        });
        let (title, address, squares) =
            (escaped(run.title()), escaped(&address), squares.unwrap_or_default());
        let text = format!(
            "<!DOCTYPE html><html lang=\"en\"><meta charset=\"utf-8\"><title>{title}</title><style>{STYLE}</style><h1>{title}</h1>\
         <p>{words}</p>{map_image}<p class=\"key\">{key}</p>{diagram}<footer>{squares}<a href=\"{address}\">{address}</a></footer></html>\n"
        );
        Effect::Save { name: format!("{}.html", file_name(run.session.scenario())), text }
    }
}
