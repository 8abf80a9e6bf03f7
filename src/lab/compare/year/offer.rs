//! “Stay up longer” tries the other main replication modes. It offers the most available one that keeps reads fresh, and once that is
//! no gain, the most available one of all. If sites cause most of the downtime, it first offers to spread the nodes.

use netsplit_experiments::all_modes;
use netsplit_experiments::replication_modes::ReplicationMode;
use netsplit_experiments::year::{Assumptions, Requests, spread, words};
use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::difference::Quantity;
use netsplit_scenario::model::Lock;

use super::design::Design;
use super::{Columns, Year, assumptions, design_of, texts};
use crate::compare::trade::other_modes;
use crate::design::setup::{protocol, topology};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// These win a tie, because they differ only in R and W. The second press then changes just one thing.
const PREFERRED: [&str; 2] = ["quorum", "one"];

#[derive(Clone, Copy)]
enum Change {
    Mode(&'static ReplicationMode),
    Spread,
}

pub(super) struct Candidate {
    change: Change,
    pub(super) design: Design,
}

/// The button stays on the page while it has no offer, so that it keeps the keyboard's focus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    pub is_ready: bool,
    /// Its small line.
    pub details: String,
}

/// Slides and embeds have no button.
fn modes(workspace: &Workspace) -> Vec<&'static ReplicationMode> {
    let is_allowed = workspace.page.has_tools() && !workspace.runs[Side::A].is_scripted();
    let mut modes = if is_allowed { other_modes(workspace) } else { Vec::new() };
    modes.retain(|mode| all_modes::modes().any(|main| main.id == mode.id));
    modes
}

pub(super) fn candidates(workspace: &Workspace, current: &Design) -> Vec<Candidate> {
    let candidate = |mode| {
        let (scenario, _) =
            protocol::under_mode(workspace, Side::A, mode, protocol::usual_conversion(workspace));
        Candidate {
            change: Change::Mode(mode),
            design: Design::new(design_of(&scenario, &workspace.runs[Side::A])),
        }
    };
    let all = modes(workspace).into_iter().map(candidate).chain(spread_candidate(workspace, current));
    all.filter(|_| current.year.is_ok()).collect()
}

/// `None` unless it puts nodes at more sites.
fn spread_candidate(workspace: &Workspace, current: &Design) -> Option<Candidate> {
    let run = &workspace.runs[Side::A];
    let mut scenario = run.session.scenario().clone();
    spread(&mut scenario);
    let (design, is_allowed) =
        (design_of(&scenario, run), workspace.page.has_tools() && !run.is_locked(Lock::Move));
    (is_allowed && sites_in_use(&design) > sites_in_use(&current.scenario))
        .then(|| Candidate { change: Change::Spread, design: Design::new(design) })
}

fn sites_in_use(design: &Scenario) -> usize {
    design.site_ids().filter(|site| design.nodes_at(*site).next().is_some()).count()
}

/// The headings of two designs, if their nodes are at different numbers of sites.
pub(super) fn placements(designs: [&Scenario; 2]) -> Option<[String; 2]> {
    let counts = designs.map(sites_in_use);
    let heading = |count| if count == 1 { texts::AT_ONE_SITE.to_owned() } else { texts::at_sites(count) };
    (counts[0] != counts[1] && !counts.contains(&0)).then(|| counts.map(heading))
}

impl Columns {
    fn has_tried_all(&self) -> bool {
        self.candidates.is_some() && self.jobs().next().is_none()
    }

    /// With its downtime.
    fn offer(&self, assumptions: Assumptions) -> Option<(&Candidate, f64)> {
        let current = self.designs[1].complete().filter(|_| self.has_tried_all())?.forecast(assumptions);
        let own = current.downtime(Requests::Writes);
        let gains = self.candidates.iter().flatten().filter_map(|candidate| {
            let year = candidate.design.complete()?;
            let downtime = year.forecast(assumptions).downtime(Requests::Writes);
            let is_gain = downtime < own && Quantity::Amount.differs([own, downtime]);
            is_gain.then_some((!year.keeps_reads_fresh, downtime, candidate))
        });
        let (spreads, gains): (Vec<_>, Vec<_>) =
            gains.partition(|one| matches!(one.2.change, Change::Spread));
        if let Some((_, downtime, candidate)) = spreads.first().filter(|_| current.is_due_to_sites()) {
            return Some((candidate, *downtime));
        }
        let gains = gains.into_iter();
        let (is_stale, least, _) = gains.clone().min_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1)))?;
        let best = gains.filter(|one| one.0 == is_stale && !Quantity::Amount.differs([least, one.1]));
        let rank = |candidate: &Candidate| {
            PREFERRED.iter().position(|id| matches!(candidate.change, Change::Mode(mode) if mode.id == *id))
        };
        let (_, downtime, candidate) = best.min_by_key(|one| rank(one.2).unwrap_or(PREFERRED.len()))?;
        Some((candidate, downtime))
    }
}

impl Year {
    pub fn button(&self, workspace: &Workspace) -> Option<Button> {
        let columns = self.columns.as_ref().filter(|one| one.designs[1].year.is_ok() && !self.has_failed)?;
        let offer = columns.offer(assumptions(workspace));
        if offer.is_none() && modes(workspace).is_empty() {
            return None;
        }
        let details = match offer {
            Some((Candidate { change: Change::Mode(mode), .. }, downtime)) => {
                texts::with_mode(mode.says, words::duration(downtime))
            }
            Some((Candidate { change: Change::Spread, design }, downtime)) => {
                texts::with_sites(sites_in_use(&design.scenario), words::duration(downtime))
            }
            None if columns.has_tried_all() => texts::NO_BETTER_MODE.to_owned(),
            None => texts::TRYING_MODES.to_owned(),
        };
        Some(Button { is_ready: offer.is_some(), details })
    }

    pub fn accept(&mut self, workspace: &mut Workspace) {
        let offer = self.columns.as_ref().and_then(|columns| columns.offer(assumptions(workspace)));
        match offer.map(|(candidate, _)| candidate.change) {
            Some(Change::Mode(mode)) => _ = protocol::choose_mode(workspace, Side::A, mode),
            Some(Change::Spread) => topology::change(workspace, Side::A, &spread),
            None => return,
        }
        // The design has been tried, so its year is on the page before a second click.
        self.follow(workspace);
    }
}
