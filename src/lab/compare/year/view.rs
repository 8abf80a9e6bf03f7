//! The year's column: its headline, the table of both designs, and a card for each number of failed nodes.

use netsplit_experiments::year::{self, Assumptions, DAYS, Forecast, Requests, words};
use netsplit_scenario::metrics::difference::Quantity;

pub use super::offer::Button;
use super::{Columns, Year, assumptions, texts};
use crate::compare::trade::table::{Cell, Row};
use crate::compare::trade::{Cost, cost};
use crate::design::setup::headline::listed;
use crate::results::meters::numbers::Tone;
use crate::results::status::result::Headline;
use crate::results::status::{self, Status};
use crate::state::workspace::Workspace;

#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// Each design's name, and the nodes that its writes need.
    pub designs: [[String; 2]; 2],
    /// The days on which writes are down.
    pub days: [f64; 2],
    pub writes: Row,
    /// Reads, repairs, and then the price if there is one.
    pub rows: Vec<Row>,
    pub cards: Vec<Card>,
    /// They add up the downtime, and say what a year leaves out.
    pub notes: Vec<String>,
    /// Whether every trial of the two designs has ended.
    pub is_final: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    pub down: usize,
    pub nodes: usize,
    pub heading: String,
    pub time: String,
    /// The fraction of the writes that fail, and that in words.
    pub failed: f64,
    pub result: String,
    /// A few words, if a site is down for most of its time.
    pub cause: Option<&'static str>,
    /// The previous design's result, if that has as many nodes.
    pub before: Option<String>,
    pub is_watched: bool,
}

/// Whether the second downtime is really shorter or longer than the first. `None` if it is neither.
fn is_shorter([old, new]: [f64; 2]) -> Option<bool> {
    (Quantity::Amount.differs([old, new]) && words::duration(old) != words::duration(new))
        .then_some(new < old)
}

/// The work for people. More of it isn't worse by itself, so the row has no colour.
fn repairs(years: [&Forecast<'_>; 2]) -> Row {
    let cell = |year: &Forecast<'_>| Cell {
        value: Some(year.repairs()),
        text: words::times(year.repairs()),
        unit: "",
        note: words::urgent(year),
        tone: Tone::None,
    };
    Row {
        id: "repairs",
        title: texts::REPAIRS,
        subtitle: String::new(),
        cells: years.map(cell),
        is_different: false,
    }
}

impl Columns {
    /// Both years, once they have figures.
    fn years(&self, assumptions: Assumptions) -> Option<[Forecast<'_>; 2]> {
        let forecast = |side: usize| Some(self.designs[side].year.as_ref().ok()?.forecast(assumptions));
        Some([forecast(0).filter(Forecast::has_figure)?, forecast(1).filter(Forecast::has_figure)?])
    }

    /// The price of the more available design.
    fn price(&self, is_shorter: Option<bool>) -> Option<Cost> {
        cost(self.outcomes.as_ref()?, is_shorter?)
    }

    fn cards(&self, [old, new]: [&Forecast<'_>; 2], watched: Option<usize>) -> Vec<Card> {
        let nodes = new.year.names().len();
        let before =
            if self.has_previous && old.year.names().len() == nodes { old.groups() } else { Vec::new() };
        let card = |group: year::Group| {
            let failed = group.failed[Requests::Writes as usize];
            let earlier = before.iter().find(|other| other.down == group.down);
            Card {
                down: group.down,
                nodes,
                heading: words::heading(group.down),
                time: words::duration(group.time),
                failed,
                result: words::result_of_writes(failed),
                cause: group.is_due_to_sites.then_some(words::FAILED_SITE),
                before: earlier
                    .map(|other| texts::before(words::result(other.failed[Requests::Writes as usize]))),
                is_watched: watched == Some(group.down),
            }
        };
        new.groups().into_iter().map(card).collect()
    }
}

impl Year {
    pub(super) fn summary(&self, assumptions: Assumptions) -> Headline {
        let plain = |text: String| Headline::from(Status::new(status::Tone::Plain, text));

        let Some(columns) = &self.columns else { return plain(texts::PLAYING.to_owned()) };
        if let Some(problem) = columns.designs.iter().rev().find_map(|design| design.year.as_ref().err()) {
            return plain(problem.to_string());
        }
        let Some(years) = columns.years(assumptions) else {
            return plain(if self.has_failed { texts::NO_WORKER } else { texts::PLAYING }.to_owned());
        };
        let years = years.each_ref();
        let times = years.map(|year| year.downtime(Requests::Writes));
        let lead = words::lead(years[1], columns.designs[1].waiting.is_empty());
        let (old, is_shorter) = (words::duration(times[0]), is_shorter(times));
        let comparison = match (is_shorter, columns.has_previous) {
            (Some(_), true) => texts::not(old),
            (Some(true), false) => texts::LESS_THAN_ONE_NODE.to_owned(),
            (Some(false), false) => texts::MORE_THAN_ONE_NODE.to_owned(),
            (None, true) => texts::AS_BEFORE.to_owned(),
            (None, false) => texts::AS_ONE_NODE.to_owned(),
        };
        let is_plain = |reason: &year::Reason| *reason == year::Reason::Need(year::Need::AtLeast(1, 1));
        let rest = match words::reason(years[1])
            .filter(|_| columns.has_previous || !years[1].reason().as_ref().is_some_and(is_plain))
        {
            None if years[1].year.names().len() == 1 && !columns.has_previous => texts::ONLY_NODE.to_owned(),
            Some(reason) => texts::with_reason(comparison, reason),
            None => texts::sentence(comparison),
        };
        match is_shorter {
            Some(true) => {
                let price =
                    columns.price(is_shorter).map(|price| texts::but(price.clause)).unwrap_or_default();
                Headline { gain: texts::gain(lead), ..plain(rest + &price) }
            }
            Some(false) => Status::new(status::Tone::Failed, texts::lead(lead, rest)).into(),
            None => plain(texts::lead(lead, rest)),
        }
    }

    /// `None` until both designs have a figure.
    pub fn table(&self, workspace: &Workspace) -> Option<Table> {
        let columns = self.columns.as_ref()?;
        let years = columns.years(assumptions(workspace))?;
        let years = years.each_ref();
        let row = |id, title, subtitle: &str, requests, note: &dyn Fn(&Forecast<'_>, f64) -> String| {
            let times = years.map(|year| year.downtime(requests));
            let tone = is_shorter(times).map_or(Tone::None, |is| if is { Tone::Good } else { Tone::Failed });
            let cell = |side: usize| Cell {
                value: Some(1.0 - times[side]),
                text: words::duration(times[side]),
                unit: "",
                note: note(years[side], times[side]),
                tone: if side == 1 { tone } else { Tone::None },
            };
            Row {
                id,
                title,
                subtitle: subtitle.to_owned(),
                cells: [0, 1].map(cell),
                is_different: tone != Tone::None,
            }
        };
        let reads = row("reads-down", texts::READS_DOWN, "", Requests::Reads, &|year, _| {
            words::about_reads(year.year).unwrap_or_default()
        });
        let times = years.map(|year| year.downtime(Requests::Writes));
        // One node is only a yardstick, so its advantages need no row.
        let price = columns.price(is_shorter(times).filter(|is_shorter| *is_shorter || columns.has_previous));
        let price = price.map(|price| Row { subtitle: texts::WITHOUT_FAULTS.to_owned(), ..price.row });
        let need = |side: usize| {
            years[side].year.need(Requests::Writes).map(|need| need.to_string()).unwrap_or_default()
        };
        Some(Table {
            designs: [0, 1].map(|side| [columns.headings[side].clone(), need(side)]),
            days: times.map(|time| time * DAYS),
            writes: row("writes-down", texts::WRITES_DOWN, texts::SQUARES, Requests::Writes, &|_, time| {
                words::nines(time)
            }),
            rows: [reads, repairs(years)].into_iter().chain(price).collect(),
            cards: columns.cards(years, workspace.preview()),
            notes: words::sum(years[1]).into_iter().chain([words::LEFT_OUT.to_owned()]).collect(),
            is_final: columns.steady.is_empty()
                && columns.designs.iter().all(|design| design.waiting.is_empty()),
        })
    }

    /// The sentence about the card that plays on the map.
    pub fn preview_caption(&self, workspace: &Workspace) -> Option<String> {
        let (design, order) = self.crashes(workspace.preview()?)?;
        let names: Vec<String> =
            order.iter().map(|crash| year::crash_name(design, *crash).to_owned()).collect();
        Some(match &names[..] {
            [] => texts::PREVIEW_OF_ALL.to_owned(),
            [name] => texts::preview_of_one(name),
            [earlier @ .., last] => texts::preview_of_several(last, listed(earlier)),
        })
    }
}
