//! “Run a year”: the design's availability beside that of the previous design, or of one node.
//!
//! [`netsplit_experiments::year`] has the method. A `design` collects its trials from the pool, the `offer` is the mode that stays up
//! longer, and the [`view`] words it all. The first download only remembers that a year is open.

mod design;
mod offer;
#[cfg(test)]
mod tests;
mod texts;
pub mod view;

use netsplit_experiments::trial::{Measure, Plan};
use netsplit_experiments::year::{healthy, single_node};
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::Time;

use super::source::Source;
use super::trade::{self, headings};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::WORKERS_FOR_A_TABLE;
use design::Design;
use offer::Candidate;

/// The slider's stops: the percentage of the time that each node is up, and the fraction.
pub const UPTIMES: [(&str, f64); 5] =
    [("90", 0.9), ("95", 0.95), ("99", 0.99), ("99.9", 0.999), ("99.99", 0.9999)];

#[derive(Default)]
pub struct Year {
    /// The link of the previous design. `None` while the left column is one node.
    previous: Option<String>,
    columns: Option<Box<Columns>>,
    /// The number of failed nodes of the card that plays on the map.
    watched: Option<usize>,
    /// Whether a worker has failed since the design last changed. No trial starts meanwhile.
    has_failed: bool,
    /// Whether the year has paused the run.
    has_paused: bool,
}

struct Columns {
    source: Source,
    /// The previous one, and the current one.
    designs: [Design; 2],
    headings: [String; 2],
    /// The trials of both designs without faults, which show the price. None if their loads differ.
    steady: Vec<Job>,
    outcomes: Option<[Tried; 2]>,
    /// `None` until both years are complete.
    candidates: Option<Vec<Candidate>>,
}

/// The design of a scenario that has the run's script.
fn design_of(scenario: &Scenario, run: &Run) -> Scenario {
    healthy(scenario, run.session.seek_target())
}

/// Whether the page has the button that opens the year.
pub fn can_open(workspace: &Workspace) -> bool {
    workspace.page.has_tools() && workspace.allows_year() && !workspace.shows_year()
}

pub fn open(workspace: &mut Workspace) {
    workspace.page.year = Some(0);
    workspace.out.push(Effect::Show("uptime"));
}

pub fn close(workspace: &mut Workspace) {
    workspace.page.year = None;
    workspace.out.push(Effect::Show("year"));
}

/// Moves the slider. That needs no trial.
pub fn choose_uptime(workspace: &mut Workspace, position: &str) {
    let position = position.parse().ok().filter(|position| *position < UPTIMES.len());
    workspace.page.year = workspace.page.year.map(|old| position.unwrap_or(old));
}

impl Year {
    pub(crate) fn open_link(&mut self, workspace: &mut Workspace, view: &Suffix) {
        let position = |value| UPTIMES.iter().position(|(percent, _)| *percent == value).unwrap_or(0);
        workspace.page.year = view.get(suffix::YEAR).map(position);
        *self = Self { previous: view.get(suffix::PREVIOUS).map(str::to_owned), ..Self::default() };
    }

    pub(crate) fn add_to_link(&self, workspace: &Workspace, view: &mut Suffix) {
        if let Some(position) = workspace.page.year {
            view.add(suffix::YEAR, &UPTIMES[position].0);
            self.previous.iter().for_each(|code| view.add(suffix::PREVIOUS, code));
        }
    }

    /// The page has to draw its panels again when this changes.
    pub(crate) fn look(&self) -> impl PartialEq + use<> {
        let progress =
            |columns: &Columns| (columns.source, columns.jobs().count(), columns.candidates.is_some());
        (self.columns.as_deref().map(progress), self.has_failed)
    }

    /// While `is_held`, a gesture or an explanation has the playhead, or the year is hidden.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, is_held: bool) {
        if workspace.page.year.is_none() {
            return self.end(workspace);
        }
        if is_held {
            return;
        }
        // The column has no Pause button now.
        if workspace.page.has_tools() && std::mem::take(&mut workspace.clock.playing) {
            self.has_paused = true;
        }
        let source = Source::of(&workspace.runs[Side::A]);
        match self.columns.take() {
            None => self.begin(workspace, source),
            Some(columns) if columns.source != source => self.follow_edit(workspace, *columns, source),
            same => self.columns = same,
        }
        if let Some(columns) = self.columns.as_mut().filter(|_| !self.has_failed) {
            columns.advance(workspace);
        }
    }

    fn end(&mut self, workspace: &mut Workspace) {
        if self.columns.is_some() {
            workspace.trials.request(Requester::Year, [], 1, &mut workspace.out);
            workspace.clock.playing |= self.has_paused;
        }
        *self = Self::default();
    }

    fn begin(&mut self, workspace: &mut Workspace, source: Source) {
        let run = &workspace.runs[Side::A];
        let current = Design::new(design_of(run.session.scenario(), run));
        let linked = self.previous.take().map(|code| link::decode(&code));
        if matches!(linked, Some(Err(_))) {
            workspace.out.notify(Tone::Plain, texts::BAD_LINK);
        }
        let previous =
            linked.and_then(Result::ok).map(|shared| Design::new(healthy(&shared.scenario, Time::ZERO)));
        self.compare(&workspace.runs[Side::A], source, previous, current);
    }

    fn follow_edit(&mut self, workspace: &mut Workspace, mut columns: Columns, source: Source) {
        let run = &workspace.runs[Side::A];
        let design = design_of(run.session.scenario(), run);
        if design == columns.designs[1].scenario {
            // The user has added a fault, and wants to see its effect.
            if source.steps > columns.source.steps && source.revision != columns.source.revision {
                workspace.page.year.take_if(|_| !workspace.page.restrictions.is_presenting);
            }
            columns.source = source;
            self.columns = Some(Box::new(columns));
            return;
        }
        let tried = columns.candidates.into_iter().flatten().find(|one| one.design.scenario == design);
        let current = tried.map_or_else(|| Design::new(design), |candidate| candidate.design);
        let [older, old] = columns.designs;
        // A drag or another load leaves the left column as it is.
        let is_other_design = headings::of([&old.scenario, &current.scenario], Time::ZERO, false).is_some();
        let previous = if is_other_design && old.year.is_ok() {
            Some(old)
        } else {
            self.previous.as_ref().map(|_| older)
        };
        self.compare(run, source, previous, current);
    }

    /// Without a previous design, the left column is one node.
    fn compare(&mut self, run: &Run, source: Source, previous: Option<Design>, current: Design) {
        let previous = previous.filter(|design| design.year.is_ok());
        self.previous = previous.as_ref().map(|design| design.link.clone());
        let headings = match &previous {
            Some(old) => headings::of([&old.scenario, &current.scenario], Time::ZERO, false)
                .unwrap_or_else(headings::unnamed),
            None => [texts::ONE_NODE.to_owned(), headings::of_mode(run)],
        };
        let designs = [previous.unwrap_or_else(|| Design::new(single_node(&current.scenario))), current];
        let plan = Plan { period: trade::steady_period(run), measure: Measure::Totals { in_steps: false } };
        let is_fair = trade::have_same_conditions(&designs[0].scenario, &designs[1].scenario);
        let steady =
            designs.iter().filter(|_| is_fair).map(|one| Job::new(one.link.clone(), plan.clone())).collect();
        self.columns =
            Some(Box::new(Columns { source, designs, headings, steady, outcomes: None, candidates: None }));
        self.has_failed = false;
    }

    pub(crate) fn set_failed(&mut self, has_failed: bool) {
        self.has_failed = has_failed;
    }

    /// Plays the card of this many failed nodes on the map. `None` shows the user's run again.
    pub fn watch(&mut self, down: Option<usize>) {
        self.watched = down;
    }

    /// The design and the order of crashes that the map should play instead of the user's run.
    pub(crate) fn preview(&self) -> Option<(&Scenario, &[u16])> {
        let current = &self.columns.as_ref()?.designs[1];
        Some((&current.scenario, current.year.as_ref().ok()?.typical(self.watched?)?))
    }
}

impl Columns {
    /// Those without a result, the most urgent first.
    fn jobs(&self) -> impl Iterator<Item = &Job> {
        let designs = self.designs.iter().rev().flat_map(|design| &design.waiting);
        let candidates = self.candidates.iter().flatten().flat_map(|one| &one.design.waiting);
        designs.chain(&self.steady).chain(candidates)
    }

    fn advance(&mut self, workspace: &mut Workspace) {
        self.designs.iter_mut().for_each(|design| design.collect(&workspace.trials));
        if self.designs[1].year.is_err() {
            self.designs[0].waiting.clear();
            self.steady.clear();
        }
        let known: Option<Vec<_>> = self.steady.iter().map(|job| workspace.trials.find(job)).collect();
        if let Some([before, after]) = known.as_deref() {
            self.outcomes = before.as_ref().ok().cloned().zip(after.as_ref().ok().cloned()).map(Into::into);
            self.steady.clear();
        }
        if self.candidates.is_none() && self.jobs().next().is_none() {
            self.candidates = Some(offer::candidates(workspace, &self.designs[1]));
        }
        self.candidates.iter_mut().flatten().for_each(|one| one.design.collect(&workspace.trials));
        workspace.trials.request(Requester::Year, self.jobs(), WORKERS_FOR_A_TABLE, &mut workspace.out);
    }
}
