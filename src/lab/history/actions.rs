//! What the page that checks histories can do.

use netsplit_experiments::work::{Report, Task};

use crate::history::FILE_BYTES;
use crate::page::effect::Effect;
use crate::page::job_queue::Desk;
use crate::shell::Lab;
use crate::texts;

/// An example: x is read as `new`, and later as `old` again.
const EXAMPLE: &str = r#"{"process":0,"f":"write","key":"x","value":"old","out":null,"call":0,"return":1,"ok":true}
{"process":0,"f":"write","key":"x","value":"new","out":null,"call":2,"return":7,"ok":true}
{"process":1,"f":"read","key":"x","value":null,"out":"new","call":3,"return":4,"ok":true}
{"process":2,"f":"read","key":"x","value":null,"out":"old","call":5,"return":6,"ok":true}
{"process":1,"f":"write","key":"y","value":"hello","out":null,"call":8,"return":9,"ok":true}
{"process":2,"f":"read","key":"y","value":null,"out":"hello","call":10,"return":11,"ok":true}
"#;

impl Lab {
    pub fn show_example(&mut self) {
        self.open_history("example.jsonl".to_owned(), EXAMPLE.to_owned(), String::new());
    }

    /// Whether a file is small enough. If not, the page names the command line.
    pub fn takes_history(&mut self, name: &str, bytes: f64) -> bool {
        let (size, most) = ((bytes / f64::from(1 << 20)).ceil(), FILE_BYTES >> 20);
        let is_small = bytes <= FILE_BYTES as f64;
        if !is_small {
            self.work.histories.problem = texts::file_too_large(name, size, most);
        }
        is_small
    }

    /// Takes in a chosen file, or why it can’t be read.
    pub fn take_history(&mut self, name: &str, text: Result<String, String>) {
        match text {
            Ok(text) => self.open_history(name.to_owned(), text, String::new()),
            Err(why) => self.work.histories.problem = why,
        }
    }

    /// Names the column of a table that holds the value in question.
    pub fn choose_column(&mut self, asked: usize, column: Option<usize>) {
        let sought = self.work.histories.unclear.as_mut().and_then(|unclear| unclear.sought.get_mut(asked));
        sought.into_iter().for_each(|sought| sought.place = column);
    }

    pub fn judge_table(&mut self) {
        let unclear = &mut self.work.histories.unclear;
        if let Some(columns) = unclear.as_ref().and_then(|unclear| unclear.chosen())
            && let Some(unclear) = unclear.take()
        {
            self.open_history(unclear.name, unclear.text, columns);
        }
    }

    /// Hands a history to the worker. `columns` says what the columns of a table are.
    pub(crate) fn open_history(&mut self, name: String, text: String, columns: String) {
        let histories = &mut self.work.histories;
        histories.problem.clear();
        histories.unclear = None;
        histories.reading.clone_from(&name);
        let initial = histories.initial.trim().to_owned();
        self.effects.push(Effect::Work(Desk::History, Task::Open { name, text, initial, columns }));
    }

    pub(crate) fn hear_history(&mut self, report: Report) {
        let histories = &mut self.work.histories;
        let said = match report {
            Report::Opened(opened) => {
                let broken = || opened.verdicts.iter().filter(|verdict| verdict.state == "broken");
                histories.key.clear();
                histories.model = broken().next().map(|verdict| verdict.name.clone()).unwrap_or_default();
                let broken = broken().count();
                let said = texts::history_judged(&opened.name, &opened.operations, broken);
                histories.opened = Some(opened);
                said
            }
            Report::Unclear(unclear) => {
                let said = texts::which_column(&unclear.name);
                histories.unclear = Some(unclear);
                said
            }
            Report::Failed(why) => {
                histories.problem.clone_from(&why);
                why
            }
            _ => return,
        };
        histories.reading.clear();
        self.say(said);
    }
}
