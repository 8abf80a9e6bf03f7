//! “Stay up longer” tries the other main replication modes. It offers the most available one that keeps reads fresh, and once that is
//! no gain, the most available one of all.

use netsplit_experiments::all_modes;
use netsplit_experiments::replication_modes::ReplicationMode;
use netsplit_experiments::year::{Requests, words};
use netsplit_scenario::metrics::difference::Quantity;

use super::design::Design;
use super::{Columns, Year, design_of, texts, uptime};
use crate::compare::trade::other_modes;
use crate::design::setup::protocol;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// These win a tie, because they differ only in R and W. The second press then changes just one thing.
const PREFERRED: [&str; 2] = ["quorum", "one"];

pub(super) struct Candidate {
    mode: &'static ReplicationMode,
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
        Candidate { mode, design: Design::new(design_of(&scenario, &workspace.runs[Side::A])) }
    };
    modes(workspace).into_iter().filter(|_| current.year.is_ok()).map(candidate).collect()
}

impl Columns {
    fn has_tried_all(&self) -> bool {
        self.candidates.is_some() && self.jobs().next().is_none()
    }

    /// With its downtime.
    fn offer(&self, uptime: f64) -> Option<(&Candidate, f64)> {
        let own =
            self.designs[1].complete().filter(|_| self.has_tried_all())?.downtime(Requests::Writes, uptime);
        let gains = self.candidates.iter().flatten().filter_map(|candidate| {
            let year = candidate.design.complete()?;
            let downtime = year.downtime(Requests::Writes, uptime);
            let is_gain = downtime < own && Quantity::Amount.differs([own, downtime]);
            is_gain.then_some((!year.keeps_reads_fresh, downtime, candidate))
        });
        let (is_stale, least, _) = gains.clone().min_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1)))?;
        let best = gains.filter(|one| one.0 == is_stale && !Quantity::Amount.differs([least, one.1]));
        let rank = |candidate: &Candidate| PREFERRED.iter().position(|id| *id == candidate.mode.id);
        let (_, downtime, candidate) = best.min_by_key(|one| rank(one.2).unwrap_or(PREFERRED.len()))?;
        Some((candidate, downtime))
    }
}

impl Year {
    pub fn button(&self, workspace: &Workspace) -> Option<Button> {
        let columns = self.columns.as_ref().filter(|one| one.designs[1].year.is_ok() && !self.has_failed)?;
        modes(workspace).first()?;
        let offer = columns.offer(uptime(workspace));
        let details = match offer {
            Some((candidate, downtime)) => texts::with_mode(candidate.mode.says, words::duration(downtime)),
            None if columns.has_tried_all() => texts::NO_BETTER_MODE.to_owned(),
            None => texts::TRYING_MODES.to_owned(),
        };
        Some(Button { is_ready: offer.is_some(), details })
    }

    pub fn accept(&mut self, workspace: &mut Workspace) {
        let offer = self.columns.as_ref().and_then(|columns| columns.offer(uptime(workspace)));
        if let Some(mode) = offer.map(|(candidate, _)| candidate.mode) {
            protocol::choose_mode(workspace, Side::A, mode);
            // The mode has been tried, so its year is on the page before a second click.
            self.follow(workspace);
        }
    }
}
