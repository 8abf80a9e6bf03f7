//! The page that checks a history from a file. Its state stays when the user goes to the lab and back.

pub(crate) mod texts;

use crate::worker::{Report, Task};
use netsplit_checkers::VerdictKind;
use netsplit_experiments::history_check::{AmbiguousTable, CheckedHistory, name_of};

use crate::page::effect::Effect;
use crate::page::job_queue::JobQueue;
use crate::page::outbox::Outbox;

pub const FILE_BYTES: usize = 64 << 20;

#[derive(Default)]
pub struct History {
    opened: Option<Box<CheckedHistory>>,
    reading: String,
    problem: String,
    /// A table whose columns the user has to identify.
    unclear: Option<Box<AmbiguousTable>>,
    /// The files to check once the user has done that.
    waiting: Vec<(String, String)>,
    /// The initial value of registers in the next file; empty for none.
    initial: String,
    key: String,
    model: String,
}

/// An example: x is read as `new`, and later as `old` again.
const EXAMPLE: &str = r#"{"process":0,"f":"write","key":"x","value":"old","out":null,"call":0,"return":1,"ok":true}
{"process":0,"f":"write","key":"x","value":"new","out":null,"call":2,"return":7,"ok":true}
{"process":1,"f":"read","key":"x","value":null,"out":"new","call":3,"return":4,"ok":true}
{"process":2,"f":"read","key":"x","value":null,"out":"old","call":5,"return":6,"ok":true}
{"process":1,"f":"write","key":"y","value":"hello","out":null,"call":8,"return":9,"ok":true}
{"process":2,"f":"read","key":"y","value":null,"out":"hello","call":10,"return":11,"ok":true}
"#;

impl History {
    pub fn problem(&self) -> &str {
        &self.problem
    }

    pub fn reading(&self) -> &str {
        &self.reading
    }

    pub fn unclear(&self) -> Option<&AmbiguousTable> {
        self.unclear.as_deref()
    }

    pub fn opened(&self) -> Option<&CheckedHistory> {
        self.opened.as_deref()
    }

    pub fn key(&self) -> &str {
        &self.key
    }

    pub fn model(&self) -> &str {
        &self.model
    }

    pub fn show_example(&mut self, out: &mut Outbox) {
        self.open_file(out, "example.jsonl", Ok(EXAMPLE.to_owned()));
    }

    /// Whether a file is small enough. If not, the page suggests the command line.
    pub fn accepts_file(&mut self, name: &str, bytes: f64) -> bool {
        let (size, most) = ((bytes / f64::from(1 << 20)).ceil(), FILE_BYTES >> 20);
        let is_small = bytes <= FILE_BYTES as f64;
        if !is_small {
            self.problem = texts::file_too_large(name, size, most);
        }
        is_small
    }

    /// Checks a file that the user chose, or shows why it can’t be read.
    pub fn open_file(&mut self, out: &mut Outbox, name: &str, text: Result<String, String>) {
        self.open_files(out, text.map(|text| vec![(name.to_owned(), text)]));
    }

    /// Checks files, each with its name and its text, as one history.
    pub fn open_files(&mut self, out: &mut Outbox, files: Result<Vec<(String, String)>, String>) {
        match files {
            Ok(files) => self.check(out, files, String::new()),
            Err(why) => self.problem = why,
        }
    }

    /// Sets the column of the table that holds the field with the index `asked`.
    pub fn choose_column(&mut self, asked: usize, column: Option<usize>) {
        let sought = self.unclear.as_mut().and_then(|unclear| unclear.sought.get_mut(asked));
        sought.into_iter().for_each(|sought| sought.place = column);
    }

    pub fn check_table(&mut self, out: &mut Outbox) {
        if let Some(columns) = self.unclear().and_then(AmbiguousTable::chosen_by_name) {
            let files = std::mem::take(&mut self.waiting);
            self.check(out, files, columns);
        }
    }

    /// Sends a history to the worker. For a table, `columns` maps its columns to fields.
    pub(crate) fn check(&mut self, out: &mut Outbox, files: Vec<(String, String)>, columns: String) {
        self.problem.clear();
        self.unclear = None;
        self.waiting.clear();
        self.reading = name_of(&files);
        let initial = self.initial.trim().to_owned();
        out.push(Effect::Work(JobQueue::History, Task::Open { files, initial, columns }));
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, report: Report) {
        let announcement = match report {
            Report::Opened(opened) => {
                let violated =
                    || opened.verdicts.iter().filter(|verdict| verdict.kind == VerdictKind::Broken);
                self.key.clear();
                self.model = violated().next().map(|verdict| verdict.name.clone()).unwrap_or_default();
                let violated = violated().count();
                let announcement = texts::history_checked(&opened.name, &opened.operations, violated);
                self.opened = Some(opened);
                announcement
            }
            Report::Unclear(unclear, files) => {
                self.waiting = files;
                let announcement = texts::which_column(&unclear.name);
                self.unclear = Some(unclear);
                announcement
            }
            Report::Failed(why) => {
                self.problem.clone_from(&why);
                why
            }
            _ => return,
        };
        self.reading.clear();
        out.announce(announcement);
    }

    pub fn set_initial_value(&mut self, value: String) {
        self.initial = value;
    }

    pub fn choose_key(&mut self, key: String) {
        self.key = key;
    }

    pub fn choose_model(&mut self, model: String) {
        self.model = model;
    }
}
