//! The lines that a solution printed with `console.log` in one run.

use netsplit_exercises::Run;
use netsplit_scenario::describe::{Names, units};
use netsplit_scripting::journal::{Change, Journal};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::replay::MAX_EVENTS;
use crate::texts;

/// The last lines are kept, because they are closest to a failure.
const MAX_LINES: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Output {
    /// The number of the run's test.
    pub test: usize,
    pub lines: Vec<Line>,
    /// It also counts the earlier lines that are left out.
    pub total: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The node and the time.
    pub origin: String,
    pub text: String,
}

impl Output {
    /// `None` if the run printed nothing.
    pub(crate) fn of(test: usize, journal: &Journal, names: &Names, until: Time) -> Option<Self> {
        let turns = journal.turns.iter().filter(|turn| turn.at <= until);
        let logs = turns.flat_map(|turn| {
            turn.changes.iter().filter_map(move |(change, _)| {
                if let Change::Log(text) = change { Some((turn, text)) } else { None }
            })
        });
        let total = logs.clone().count();
        let lines = logs.skip(total.saturating_sub(MAX_LINES)).map(|(turn, text)| Line {
            origin: texts::at(names.node(turn.node), units::span(turn.at.since(Time::ZERO))),
            text: text.clone(),
        });
        (total > 0).then(|| Self { test, lines: lines.collect(), total })
    }

    /// Plays a run again, because a test keeps no output.
    pub(crate) fn record(test: usize, run: &Run) -> Result<Option<Self>, String> {
        let journal = Journal::record(&run.scenario, run.until, MAX_EVENTS).unwrap_or_default();
        let output = Self::of(test, &journal, &Names::of(&run.scenario), run.until);
        netsplit_scripting::take_engine_problem().map_or(Ok(output), Err)
    }
}

/// Code that mentions neither word is spared the replays, and the page shows no console for it.
pub(crate) fn may_print(source: &str) -> bool {
    source.split(|letter: char| !letter.is_alphanumeric()).any(|word| matches!(word, "console" | "log"))
}
