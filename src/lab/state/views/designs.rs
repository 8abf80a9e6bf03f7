//! The two designs that the table compares, and its period.

use std::cell::OnceCell;

use netsplit_experiments::trial::Period;
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;
use crate::state::run::changes::is_change;

/// A link's period may end this long after its moment.
const LOOK_AHEAD: Span = Span::from_s(3_600);

/// The purpose of a button that offers another design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Goal {
    Durability,
    Availability,
    Freshness,
    Speed,
    Throughput,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Designs {
    pub(crate) previous: Scenario,
    /// The link of `previous`, once something has needed it.
    pub(crate) code: OnceCell<Option<String>>,
    /// The design before the latest change, if `previous` is older than that and may equal the open run's design.
    pub(crate) latest: Option<Scenario>,
    /// The left column that `previous` replaces, while the open run has that design itself.
    pub(crate) anchor: Option<Scenario>,
    /// A copy of the open run's scenario, to tell a repair from other edits.
    pub(crate) current: Scenario,
    pub(crate) is_from_sentence: bool,
    /// Of the button that made the change.
    pub(crate) goal: Option<Goal>,
    pub(crate) period: Period,
    /// The last change before the end of the period.
    pub(crate) changed: Time,
}

/// The time of the last change up to a moment.
pub(crate) fn last_change(scenario: &Scenario, until: Time) -> Time {
    let last = scenario.script.iter().rfind(|step| step.at <= until && is_change(&step.action));
    last.map_or(Time::ZERO, |step| step.at)
}

impl Designs {
    pub(crate) fn new(run: &Run, previous: Scenario, period: Period, changed: Time) -> Self {
        Self {
            previous,
            code: OnceCell::new(),
            latest: None,
            anchor: None,
            current: Self::current_of(run),
            is_from_sentence: false,
            goal: None,
            period,
            changed,
        }
    }

    /// It leaves out the texts, so that a new title or bookmark doesn't close the table.
    pub(crate) fn current_of(run: &Run) -> Scenario {
        let mut scenario = run.session.scenario().clone();
        (scenario.title, scenario.note, scenario.bookmarks) = Default::default();
        scenario
    }

    /// The table of a link that was made at this moment. `None` if a part is damaged.
    pub(in crate::state) fn of_link(run: &Run, code: &str, period: &str, moment: Time) -> Option<Self> {
        let (from, until) = period.split_once(',')?;
        let period = Period { from_ns: from.parse().ok()?, until_ns: until.parse().ok()? };
        let (previous, changed) =
            (link::decode(code).ok()?.scenario, last_change(run.session.scenario(), moment));
        let is_valid = period.from_ns < period.until_ns
            && period.until_ns <= (changed + LOOK_AHEAD).0
            && previous.protocol.script.is_none();
        is_valid.then(|| Self::new(run, previous, period, changed))
    }
}
