//! Holds back a task that has a script until the worker has loaded the JavaScript engine, and finds the lines of a script's effects.

use netsplit_scenario::format::text;
use netsplit_scenario::link;
use netsplit_scripting::journal::{Change, Journal};
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use super::tried::Requester;
use super::{Report, Task, Worker, first_problem, texts};
use crate::state::on_demand::{has_script, has_scripting};
use crate::units;

/// Lines are found for this many events from the start of a run, because the journal keeps every node's state at every turn.
pub const LINE_EVENTS: u64 = 20_000;
/// Longer keys, values and messages are cut off.
const DETAIL_CHARACTERS: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScriptLines {
    /// The index of each event for which a node ran its script, with the effects. Sorted by event.
    pub turns: Vec<(u32, Vec<TurnEffect>)>,
    /// The line of the error that ended the run.
    pub error_line: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurnEffect {
    pub line: u32,
    /// Such as `sets k1 = {"value":v3}`. It contains the script's own text.
    pub text: String,
}

pub(super) fn find_lines(link: &str, until: Time) -> Result<ScriptLines, String> {
    let journal = Journal::record(&link::open(link)?, until, LINE_EVENTS)
        .map_err(|problems| first_problem(&problems))?;
    let mut turns = Vec::new();
    for turn in &journal.turns {
        let effect = |(change, line): &(Change, Option<u32>)| {
            Some(TurnEffect { line: (*line)?, text: describe(change) })
        };
        turns.push((turn.event.0, turn.changes.iter().filter_map(effect).collect::<Vec<_>>()));
    }
    for sent in &journal.messages {
        let text =
            if sent.body.is_empty() { texts::SENDS.to_owned() } else { texts::sends(short(&sent.body)) };
        if let Some((_, effects)) = turns.get_mut(sent.turn) {
            effects.extend(sent.line.map(|line| TurnEffect { line, text }));
        }
    }
    Ok(ScriptLines { turns, error_line: journal.error.and_then(|error| error.line) })
}

fn describe(change: &Change) -> String {
    match change {
        Change::Set { key, value: Some(value), .. } => texts::sets(short(key), short(value)),
        Change::Set { key, value: None, .. } => texts::deletes(short(key)),
        Change::Sync => texts::SYNCS.to_owned(),
        Change::Timer { ms } => texts::sets_timer(units::span(Span::from_ms_f64(*ms))),
        Change::Label(text) => texts::sets_label(short(text)),
        Change::Log(text) => texts::logs(short(text)),
    }
}

fn short(text: &str) -> String {
    let end = text.char_indices().nth(DETAIL_CHARACTERS);
    end.map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

impl Task {
    pub fn has_script(&self) -> bool {
        match self {
            Self::Judge { link, .. }
            | Self::Export { link, .. }
            | Self::FindLines { link, .. }
            | Self::Hunt { link, .. }
            | Self::Answer { link, .. } => has_script(link),
            Self::TestSolution(_) => true,
            // Only the engine can validate the file's steps.
            Self::ReadScenario { text, .. } => {
                text::parse(text).is_ok_and(|scenario| scenario.protocol.script.is_some())
            }
            // The modes replace the script, and a scripted run gets no table of two designs.
            Self::Try { requester, jobs } => {
                let checked = match requester {
                    Requester::Trade | Requester::Trend | Requester::AllModes => 0,
                    // Its jobs share one link.
                    Requester::Sweep => 1,
                    Requester::Year => jobs.len(),
                };
                jobs.iter().take(checked).any(|job| has_script(&job.link))
            }
            Self::Mark { .. } | Self::Measure { .. } | Self::CompareRealSystems | Self::Open { .. } => false,
        }
    }
}

impl Worker {
    /// If this is true after [`Self::begin`], load the engine, and then call [`Self::on_engine_loaded`].
    pub fn needs_engine(&self) -> bool {
        self.waiting.is_some()
    }

    /// Starts the waiting task, or gives it back if scripting still hasn't been provided.
    pub fn on_engine_loaded(&mut self) -> Option<Report> {
        let task = self.waiting.take()?;
        if !has_scripting() {
            return Some(Report::NotLoaded(Box::new(task)));
        }
        self.begin(task);
        None
    }
}
