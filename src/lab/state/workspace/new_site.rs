//! Moves a node or a client to a site that the scenario doesn't have yet.
//!
//! A run has a fixed set of sites, so the new site is added at the start, empty and hidden. That requires a replay, which
//! produces the same events up to the playhead.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Lock, Site, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, SiteId};

use super::clock::SEEK;
use super::{Event, Workspace, texts};
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::Side;

impl Workspace {
    /// Like a gesture, the move applies to both runs of a comparison. Returns false if it was refused.
    pub(crate) fn relocate_to_new_site(&mut self, side: Side, endpoint: Endpoint, site: &Site) -> bool {
        let (scenario, step) = with_move(&self.runs[side], endpoint, site);
        if !self.page.allowed().details
            || !self.allows(side, Lock::Move)
            || !self.rules_allow(side, &scenario)
        {
            return false;
        }
        self.begin_undo_group();
        if let Err(problems) = self.runs[side].edit(self.undo_group, scenario) {
            self.out.report(&problems);
            return false;
        }
        self.invalidate(side);
        self.events.push(Event::Acted(side));
        let other = side.other();
        if self.runs.is_comparing() {
            let scenario = with_move(&self.runs[other], endpoint, site).0;
            if self.runs[other].has_sites() && self.runs[other].edit(self.undo_group, scenario).is_ok() {
                self.invalidate(other);
                self.events.push(Event::Acted(other));
            } else {
                let why = texts::no_such_site(&site.name);
                self.out.notify(Tone::Plain, texts::only_done_in(side.letter(), other.letter(), why));
            }
        }
        self.resume(SEEK);
        for &each in self.runs.sides() {
            self.refresh(each);
        }
        self.out.announce(self.runs[side].session.describe_step(step));
        self.resume_after_gesture();
        true
    }
}

/// The run's scenario with the site and the move, and the index of the move's step.
fn with_move(run: &Run, endpoint: Endpoint, site: &Site) -> (Scenario, usize) {
    let (mut scenario, at) = (run.session.scenario().clone(), run.session.seek_target());
    let to = run.session.names().find_site(&site.name).unwrap_or_else(|| {
        scenario.sites.push(site.clone());
        SiteId(scenario.sites.len() as u16 - 1)
    });
    let index = scenario.script.partition_point(|step| step.at <= at);
    scenario.script.insert(index, Step { at, action: StepAction::Do(Action::Relocate(endpoint, to)) });
    (scenario, index)
}
