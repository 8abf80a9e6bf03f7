//! “Run a year”: the design's availability beside that of the previous design, or of one node.
//!
//! [`netsplit_experiments::year`] has the method. A `design` collects its trials from the pool, the `offer` is the design that stays up
//! longer, and the [`view`] words it all. A row of its preview is a number of failed nodes.

mod design;
mod offer;
#[cfg(test)]
mod tests;
mod texts;
pub mod view;

use netsplit_experiments::trial::{Measure, Plan};
use netsplit_experiments::year::{Assumptions, healthy, single_node, with_crashes};
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::Time;

use super::source::Source;
use super::trade::{self, headings};
use crate::explain::work::{Frame, PreviewRun, Work};
use crate::results::status::result::Headline;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::changes::is_change;
use crate::state::run::side::Side;
use crate::state::views::{Kind, REPAIRS, SITE_UPTIMES, UPTIMES, View, YearChoice};
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::trials::WORKERS_FOR_A_TABLE;
use crate::state::workspace::{Event, Workspace};
use design::Design;
use offer::Candidate;

pub struct Year {
    columns: Option<Columns>,
    /// The run's design after its last edit, and the length of its script then.
    seen: (Scenario, usize),
    /// Whether an undo or a link has chosen the previous design since the columns were made.
    is_restored: bool,
    /// Whether a worker has failed since the design last changed. No trial starts meanwhile.
    has_failed: bool,
    /// As of the last frame. They decide whether a card's preview fails a site.
    assumptions: Assumptions,
}

struct Columns {
    /// `None` once another run has taken its place.
    source: Option<Source>,
    /// The previous one, and the current one.
    designs: [Design; 2],
    /// Otherwise the left column is one node.
    has_previous: bool,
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

/// `None` if the designs are the same. The places count before the settings, because spreading the nodes also refits the timeouts.
fn headings_of(designs: [&Scenario; 2]) -> Option<[String; 2]> {
    let phrases = headings::of(designs, Time::ZERO, true);
    phrases.or_else(|| offer::placements(designs)).or_else(|| headings::of(designs, Time::ZERO, false))
}

fn seen(run: &Run) -> (Scenario, usize) {
    (design_of(run.session.scenario(), run), run.session.scenario().script.len())
}

fn assumptions(workspace: &Workspace) -> Assumptions {
    let YearChoice { uptime, site_uptime, repair, .. } = workspace.views.year().cloned().unwrap_or_default();
    Assumptions {
        uptime: UPTIMES[uptime].1,
        site_uptime: SITE_UPTIMES[site_uptime].1,
        repair: REPAIRS[repair].1,
    }
}

fn choose(workspace: &mut Workspace, change: impl FnOnce(&mut YearChoice)) {
    if let Some(mut choice) = workspace.views.year().cloned() {
        change(&mut choice);
        workspace.views.update(View::Year(choice));
    }
}

/// Whether the page has the button that opens the year.
pub fn can_open(workspace: &Workspace) -> bool {
    workspace.page.has_tools() && workspace.can_show(Kind::Year) && workspace.top() != Kind::Year
}

pub fn open(workspace: &mut Workspace) {
    workspace.open_view(View::Year(workspace.views.year().cloned().unwrap_or_default()));
    workspace.out.push(Effect::Show("uptime"));
}

pub fn close(workspace: &mut Workspace) {
    workspace.close_view(Kind::Year);
    workspace.out.push(Effect::Show("year"));
}

/// The controls of the year. None of them needs a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    Uptime,
    SiteUptime,
    Repair,
}

/// `position` is the number of a stop, as its control has it.
pub fn assume(workspace: &mut Workspace, assumption: Assumption, position: &str) {
    choose(workspace, |choice| {
        let (chosen, stops) = match assumption {
            Assumption::Uptime => (&mut choice.uptime, UPTIMES.len()),
            Assumption::SiteUptime => (&mut choice.site_uptime, SITE_UPTIMES.len()),
            Assumption::Repair => (&mut choice.repair, REPAIRS.len()),
        };
        *chosen = position.parse().ok().filter(|position| *position < stops).unwrap_or(*chosen);
    });
}

pub(crate) fn start(workspace: &Workspace) -> Box<dyn Work> {
    Box::new(Year {
        columns: None,
        seen: seen(&workspace.runs[Side::A]),
        is_restored: false,
        has_failed: false,
        assumptions: assumptions(workspace),
    })
}

impl Work for Year {
    fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        match event {
            Event::Acted(_) | Event::Rewritten(_) => {
                let run = &workspace.runs[Side::A];
                let (design, steps) = std::mem::replace(&mut self.seen, seen(run));
                let last = run.session.scenario().script.iter().rfind(|step| step.at <= workspace.playhead());
                let is_fault = self.seen.0 == design
                    && self.seen.1 > steps
                    && last.is_some_and(|step| is_change(&step.action));
                // The user wants to see the fault's effect. A slide couldn't open the year again.
                if is_fault && workspace.page.hosting.slide.is_none() {
                    workspace.close_view(Kind::Year);
                }
            }
            Event::KeptB => self.columns.iter_mut().for_each(|columns| columns.source = None),
            Event::StackRestored => self.is_restored = true,
            Event::TrialsFailed(Requester::Year) => self.has_failed = true,
            Event::TrialsRetried(Requester::Year) => self.has_failed = false,
            _ => {}
        }
    }

    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        self.assumptions = assumptions(workspace);
        if !frame.is_held {
            let before = self.progress();
            self.follow(workspace);
            frame.has_changed = before != self.progress();
        }
    }

    fn stop(&mut self, workspace: &mut Workspace) {
        workspace.trials.request(Requester::Year, [], 1, &mut workspace.out);
    }

    fn headline(&self, workspace: &Workspace, _: Headline) -> Headline {
        self.summary(assumptions(workspace))
    }

    fn preview(&self, down: usize) -> Option<PreviewRun> {
        let (design, order) = self.crashes(down)?;
        with_crashes(design, order).map(|(scenario, period)| PreviewRun { scenario, period })
    }
}

impl Year {
    fn progress(&self) -> Option<(Option<Source>, usize, bool)> {
        self.columns
            .as_ref()
            .map(|columns| (columns.source, columns.jobs().count(), columns.candidates.is_some()))
    }

    fn follow(&mut self, workspace: &mut Workspace) {
        // The column has no Pause button now.
        if workspace.page.has_tools() {
            workspace.pause_for_view();
        }
        let source = Source::of(&workspace.runs[Side::A]);
        match (self.columns.take(), std::mem::take(&mut self.is_restored)) {
            (None, _) => self.begin(workspace, source, Vec::new()),
            (Some(columns), true) => self.begin(workspace, source, columns.designs.into()),
            (Some(columns), false) if columns.source != Some(source) => {
                self.follow_edit(workspace, columns, source);
            }
            (same, false) => self.columns = same,
        }
        if let Some(columns) = self.columns.as_mut().filter(|_| !self.has_failed) {
            columns.advance(workspace);
        }
    }

    /// Compares the run with the previous design that the view's choice names. The `known` designs don't have to be tried again.
    fn begin(&mut self, workspace: &mut Workspace, source: Source, mut known: Vec<Design>) {
        let is_first = known.is_empty();
        let mut design = |scenario| match known.iter().position(|one| one.scenario == scenario) {
            Some(index) => known.swap_remove(index),
            None => Design::new(scenario),
        };
        let run = &workspace.runs[Side::A];
        let current = design(design_of(run.session.scenario(), run));
        let choice = workspace.views.year();
        let is_replaced = |shown: &&str| {
            let is_other = |old: link::SharedRun| headings_of([&old.scenario, &current.scenario]).is_some();
            is_first && *shown != current.link && link::decode(shown).is_ok_and(is_other)
        };
        let replaced = choice.and_then(|choice| choice.shown.as_deref()).filter(is_replaced);
        let linked = replaced.or(choice.and_then(|choice| choice.previous.as_deref())).map(link::decode);
        if matches!(linked, Some(Err(_))) {
            workspace.out.notify(Tone::Plain, texts::BAD_LINK);
        }
        let previous =
            linked.and_then(Result::ok).map(|shared| design(healthy(&shared.scenario, Time::ZERO)));
        self.compare(workspace, source, previous, current);
    }

    fn follow_edit(&mut self, workspace: &mut Workspace, mut columns: Columns, source: Source) {
        let run = &workspace.runs[Side::A];
        let design = design_of(run.session.scenario(), run);
        if design == columns.designs[1].scenario {
            columns.source = Some(source);
            self.columns = Some(columns);
            return;
        }
        let tried = columns.candidates.into_iter().flatten().find(|one| one.design.scenario == design);
        let current = tried.map_or_else(|| Design::new(design), |candidate| candidate.design);
        let [older, old] = columns.designs;
        // A drag or another load leaves the left column as it is.
        let is_other_design = headings_of([&old.scenario, &current.scenario]).is_some();
        let previous = if is_other_design && old.year.is_ok() {
            Some(old)
        } else {
            columns.has_previous.then_some(older)
        };
        self.compare(workspace, source, previous, current);
    }

    /// Without a previous design, the left column is one node.
    fn compare(
        &mut self,
        workspace: &mut Workspace,
        source: Source,
        previous: Option<Design>,
        current: Design,
    ) {
        let previous = previous.filter(|design| design.year.is_ok());
        choose(workspace, |choice| {
            choice.previous = previous.as_ref().map(|design| design.link.clone());
            choice.shown = Some(current.link.clone());
        });
        let (run, has_previous) = (&workspace.runs[Side::A], previous.is_some());
        let headings = match &previous {
            Some(old) => headings_of([&old.scenario, &current.scenario]).unwrap_or_else(headings::unnamed),
            None => [texts::ONE_NODE.to_owned(), headings::of_mode(run)],
        };
        let designs = [previous.unwrap_or_else(|| Design::new(single_node(&current.scenario))), current];
        let plan = Plan { period: trade::steady_period(run), measure: Measure::Totals { in_steps: false } };
        let is_fair = trade::have_same_conditions(&designs[0].scenario, &designs[1].scenario);
        let steady =
            designs.iter().filter(|_| is_fair).map(|one| Job::new(one.link.clone(), plan.clone())).collect();
        self.columns = Some(Columns {
            source: Some(source),
            designs,
            has_previous,
            headings,
            steady,
            outcomes: None,
            candidates: None,
        });
        self.has_failed = false;
    }

    /// The design, and the typical order in which this many of its nodes crash.
    fn crashes(&self, down: usize) -> Option<(&Scenario, &[u16])> {
        let current = &self.columns.as_ref()?.designs[1];
        let year = current.year.as_ref().ok()?;
        let with_site = year.forecast(self.assumptions).groups().get(down)?.is_due_to_sites;
        Some((&current.scenario, year.typical(down, with_site)?))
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
