//! The page that checks a history from a file. Its state stays when the user goes to the lab and back.

pub(crate) mod texts;

use crate::state::worker::{Report, Task};
use netsplit_checkers::VerdictKind;
use netsplit_experiments::history_check::{AmbiguousTable, CheckedHistory, Options, name_of};

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::Outbox;

pub const FILE_BYTES: usize = 64 << 20;

#[derive(Default)]
pub struct History {
    opened: Option<Box<CheckedHistory>>,
    reading: String,
    problem: String,
    /// A table whose columns the user has to identify.
    unclear: Option<Box<AmbiguousTable>>,
    /// The latest files, kept so that they can be checked again with other options.
    files: Vec<(String, String)>,
    /// The options as the form shows them.
    pub options: Options,
    /// The options of the latest check.
    checked_with: Options,
    shows_options: bool,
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

    pub fn has_files(&self) -> bool {
        !self.files.is_empty()
    }

    pub fn shows_options(&self) -> bool {
        self.shows_options
    }

    pub fn toggle_options(&mut self) {
        self.shows_options = !self.shows_options;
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
            self.refuse(texts::file_too_large(name, size, most));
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
            Ok(files) => {
                // Options that were meant for another history could silently misread this one.
                if self.options == self.checked_with && name_of(&files) != name_of(&self.files) {
                    let initial = std::mem::take(&mut self.options.initial);
                    self.options = Options::default();
                    self.options.initial = initial;
                }
                self.files = files;
                self.check(out);
            }
            Err(why) => self.refuse(why),
        }
    }

    /// Also closes the previous history, whose results would seem to be those of the refused file.
    fn refuse(&mut self, why: String) {
        (self.opened, self.unclear, self.files, self.problem) = (None, None, Vec::new(), why);
    }

    /// Sets the column of the table that holds the field with the index `asked`.
    pub fn choose_column(&mut self, asked: usize, column: Option<usize>) {
        let sought = self.unclear.as_mut().and_then(|unclear| unclear.sought.get_mut(asked));
        sought.into_iter().for_each(|sought| sought.place = column);
    }

    pub fn check_table(&mut self, out: &mut Outbox) {
        if let Some(chosen) = self.unclear().and_then(AmbiguousTable::chosen_by_name) {
            self.options.columns = merged(&self.options.columns, &chosen);
            self.check(out);
        }
    }

    /// Sends the latest files to the worker.
    pub fn check(&mut self, out: &mut Outbox) {
        if !self.has_files() {
            return;
        }
        self.problem.clear();
        self.unclear = None;
        self.reading = name_of(&self.files);
        self.checked_with.clone_from(&self.options);
        let mut options = Box::new(self.options.clone());
        options.initial = options.initial.trim().to_owned();
        out.push(Effect::Work(JobQueue::History, Task::Open { files: self.files.clone(), options }));
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, report: Report) {
        let announcement = match report {
            Report::Opened(opened) => {
                let violated =
                    || opened.verdicts.iter().filter(|verdict| verdict.kind == VerdictKind::Broken);
                let mut asking = opened.verdicts.iter().filter(|verdict| names_option(&verdict.sentence));
                self.key.clear();
                let shown = violated().next().or_else(|| asking.next());
                self.model = shown.map(|verdict| verdict.name.clone()).unwrap_or_default();
                self.shows_options |= shown.is_some_and(|verdict| names_option(&verdict.sentence))
                    || opened.notes.iter().any(|note| names_option(note));
                let violated = violated().count();
                let announcement = texts::history_checked(&opened.name, &opened.operations, violated);
                self.opened = Some(opened);
                announcement
            }
            Report::Unclear(unclear) => {
                let announcement = texts::which_column(&unclear.name);
                (self.opened, self.unclear) = (None, Some(unclear));
                announcement
            }
            Report::Failed(why) => {
                self.shows_options |= names_option(&why);
                self.opened = None;
                self.problem.clone_from(&why);
                why
            }
            _ => return,
        };
        self.reading.clear();
        out.announce(announcement);
    }

    pub fn choose_key(&mut self, key: String) {
        self.key = key;
    }

    pub fn choose_model(&mut self, model: String) {
        let verdicts = self.opened.iter().flat_map(|opened| &opened.verdicts);
        self.shows_options |= verdicts.filter(|one| one.name == model).any(|one| names_option(&one.sentence));
        self.model = model;
    }
}

fn names_option(message: &str) -> bool {
    message.contains("`--")
}

/// Adds what the lists of columns can't express to the `chosen` mapping: a `typed` unit, or another field such as `phase`.
fn merged(typed: &str, chosen: &str) -> String {
    let field = |pair: &str| pair.split('=').next().unwrap_or_default().trim().to_owned();
    let mut pairs: Vec<&str> = chosen.split(',').collect();
    for own in typed.split(',').map(str::trim).filter(|own| !own.is_empty()) {
        match pairs.iter_mut().find(|pair| field(pair) == field(own)) {
            Some(pair) if own.starts_with(&format!("{pair}:")) => *pair = own,
            Some(_) => {}
            None => pairs.push(own),
        }
    }
    pairs.join(",")
}
