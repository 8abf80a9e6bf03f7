//! The results of a comparison, and their export as CSV.

use netsplit_files::csv::line;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{Reading, Window};
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::{Needs, Promise};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use super::{Column, WINDOW, diagnosis, modes, texts};

/// The end of the window, by which a mode has had the time to recover.
const ENDING: Window = Window { from: Time(12_000_000_000), ..WINDOW };
/// A share of fewer requests isn't shown.
const HANDFUL: u32 = 10;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Table {
    /// The headings of the runs without and with faults.
    pub halves: [String; 2],
    /// Whether the scenario has faults, even if this table doesn't use them.
    pub has_own_faults: bool,
    /// Sentences that say how the runs differ from the scenario.
    pub notes: Vec<String>,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// The mode's id.
    pub mode: String,
    pub name: String,
    /// Sentences that say how this mode's faults differ from the table's.
    pub notes: Vec<String>,
    /// The runs without and with faults, or why the mode can't run the scenario.
    pub runs: Result<[Measured; 2], String>,
}

/// One run. [`Column::value`] reads its numbers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Measured {
    /// Opens the run at its end.
    pub link: String,
    /// The mode's contract, in a few words.
    pub guarantee: String,
    /// Whether the contract has linearizability and no lost writes, and the numbers agree.
    pub(super) is_safe: bool,
    /// Whether the numbers contradict the guarantee, as they can after a fault that the contract excludes.
    pub(super) is_violated: bool,
    /// Whether it serves every request by the end of the window.
    #[serde(default)]
    pub(super) recovers: bool,
    /// Why it serves too few requests, if it does.
    pub(super) problem: Option<String>,
    /// In the order of [`Column::ALL`].
    pub(super) values: [Option<f64>; 6],
    /// Whether the latency of the reads, and of the writes, leaves out requests that weren't served.
    pub(super) has_failures: [bool; 2],
    /// Whether the fresh reads, and the served requests, are left out because they would rest on too few requests.
    #[serde(default)]
    pub(super) has_too_few: [bool; 2],
    pub(super) leader: Option<u16>,
}

/// A client that waits for each response sends few requests once some of them stall, and which ones it sends is luck. The
/// share weights all clients equally, so one such client is enough.
fn is_luck(reading: &Reading, clients: usize) -> bool {
    let mut shares =
        (0..clients as u16).filter_map(|client| reading.only(&[ClientId(client)]).availability(None));
    reading.availability(None).is_some_and(|all| all.samples < HANDFUL)
        || shares.any(|share| share.samples < HANDFUL && share.value > 0.0 && share.value < 1.0)
}

impl Measured {
    pub(super) fn of(session: &mut Session, leader: Option<NodeId>) -> Result<Self, String> {
        let reading = Reading::of(&session.requests(WINDOW), session.scenario().clients.len(), WINDOW);
        let latency = |of_writes| reading.latency_ms(of_writes, &|_| true);
        let [read, write, fresh, served] =
            [latency(false), latency(true), reading.fresh_reads(), reading.availability(None)]
                .map(|estimate| Some(estimate?.value));
        let losses = session.lost_writes();
        let [lost, overwritten] =
            [losses.discarded.len(), losses.overwritten.len()].map(|count| Some(count as f64));
        let contract = session.contract();
        let has = |promise| contract.promises.contains(&promise);
        let reads = match (has(Promise::Linearizable), has(Promise::ReadYourWrites)) {
            (true, _) => texts::LINEARIZABLE,
            (false, true) => texts::READ_YOUR_WRITES,
            (false, false) => texts::CAN_BE_STALE,
        };
        // A write that one disk acknowledges is lost with that disk.
        let can_lose =
            if contract.overwrites { contract.writes == Needs::Any(1) } else { !has(Promise::NoLostWrites) };
        let writes = match (contract.overwrites, can_lose) {
            (true, true) => texts::CAN_LOSE_OR_OVERWRITE,
            (true, false) => texts::CAN_OVERWRITE,
            (false, true) => texts::CAN_LOSE,
            (false, false) => texts::KEEPS_WRITES,
        };
        let is_linearizable = has(Promise::Linearizable);
        let is_violated =
            is_linearizable && fresh.is_some_and(|fresh| fresh < 1.0) || !can_lose && lost > Some(0.0);
        // Without failover a primary doesn't confirm its reads, so they are faster than Raft's.
        let lacks_failover = is_linearizable && matches!(contract.writes, Needs::Primary(_));
        let guarantee: Vec<&str> =
            [reads, writes].into_iter().chain(lacks_failover.then_some(texts::NO_FAILOVER)).collect();
        let ending = Reading::of(&session.requests(ENDING), session.scenario().clients.len(), ENDING);
        let has_too_few = [
            reading.fresh_reads().is_some_and(|fresh| fresh.samples < HANDFUL),
            is_luck(&reading, session.scenario().clients.len()),
        ];
        Ok(Self {
            is_violated,
            has_too_few,
            link: session.link().map_err(texts::invalid)?,
            guarantee: guarantee.join(", "),
            is_safe: is_linearizable && !contract.overwrites && !can_lose && !is_violated,
            recovers: ending.availability(None).is_some_and(|served| served.value >= 1.0),
            problem: served
                .filter(|served| *served < diagnosis::HEALTHY)
                .map(|_| diagnosis::why_unserved(session)),
            values: [
                read,
                write,
                fresh.filter(|_| !has_too_few[0]),
                served.filter(|_| !has_too_few[1]),
                lost,
                overwritten,
            ],
            has_failures: [false, true].map(|of_writes| reading.has_failures(of_writes)),
            leader: leader.map(|node| node.0),
        })
    }
}

impl Row {
    /// Empty if the mode can't run the scenario.
    pub fn guarantee(&self) -> &str {
        self.runs.as_ref().map_or("", |[healthy, _]| &healthy.guarantee)
    }

    /// The mode's name, with an asterisk if the row has notes.
    pub fn label(&self) -> String {
        format!("{}{}", self.name, if self.notes.is_empty() { "" } else { "*" })
    }
}

impl Table {
    /// Explains the tiles and the guarantees.
    pub const LEGEND: &str = texts::LEGEND;
    /// Explains the schedule that all runs share.
    pub const METHOD: &str = texts::METHOD;

    pub fn is_complete(&self) -> bool {
        self.rows.len() == modes().count()
    }

    /// The table's notes and those of its rows, as one paragraph.
    pub fn footnotes(&self) -> String {
        let of_rows = self.rows.iter().flat_map(|row| &row.notes).map(|note| format!("*{note}"));
        self.notes.iter().cloned().chain(of_rows).collect::<Vec<_>>().join(" ")
    }

    /// One line for each run. A missing measurement is empty, not zero.
    pub fn csv(&self) -> String {
        let head = ["mode", "guarantee", "faults"].into_iter().chain(Column::ALL.map(Column::id));
        let mut text = line(head.chain(["notes", "link"]).map(str::to_owned));
        for row in &self.rows {
            for (half, heading) in self.halves.iter().enumerate() {
                let run = row.runs.as_ref().ok().map(|runs| &runs[half]);
                let number = |column: Column| Some(column.value(run?)?.to_string());
                let notes = row
                    .runs
                    .as_ref()
                    .map_or_else(String::clone, |_| [&*self.notes, &row.notes].concat().join(" "));
                let mut cells = vec![row.name.clone(), row.guarantee().to_owned(), heading.clone()];
                cells.extend(Column::ALL.map(|column| number(column).unwrap_or_default()));
                cells.extend([notes, run.map(|run| run.link.clone()).unwrap_or_default()]);
                text += &line(cells);
            }
        }
        text
    }
}
