//! Connects the stepper to the story and to the explanations.

use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::Explain;
use super::stepper::sequence::{Sequence, Sources};
use super::stepper::{Start, link};
use super::story::Story;
use super::story::step::Kind;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Explain {
    /// Opens the stepper for run A's incident, or for the changes of a link. A followed request would hide it, so it closes.
    pub fn open_steps(&mut self, workspace: &mut Workspace, start: Start) {
        self.follow.dismiss();
        self.stepper.open_at(workspace, Side::A, None, start);
    }

    /// Whether the cluster has reacted to run A's incident. A watched key shows that in its own way.
    pub(crate) fn has_recovery(&self, workspace: &Workspace) -> bool {
        let is_reaction = |kind| matches!(kind, Kind::TookOver(_) | Kind::Resumed | Kind::Lost(..));
        !workspace.is_watching() && self.story.steps().iter().any(|step| is_reaction(step.kind))
    }

    /// Gives a waiting stepper its steps. `offered` is what the headline's “Why?” asks about.
    pub(crate) fn prepare_steps(&mut self, workspace: &mut Workspace, offered: Option<Subject>) {
        let Some((side, asked, is_linked)) = self.stepper.waiting(workspace) else { return };
        // A link can't ask about something that didn't happen.
        let subject = match asked {
            Some(_) if is_linked && asked != offered => {
                asked.filter(|one| link::is_real(&workspace.runs[side], *one))
            }
            Some(_) => asked,
            None => offered.filter(|_| Story::has_incident(workspace)),
        };
        let of_key = &|run: &Run| self.watch.steps(run);
        let sources = Sources { workspace, story: &mut self.story, of_key, why: &mut self.why };
        let sequence = Sequence::new(sources, side, subject);
        self.stepper.begin(workspace, sequence);
    }
}

/// The problem to explain for a request that was lost, failed or was stale. `None` for any other request, even a slow one.
pub(crate) fn subject_of(run: &mut Run, op: OpId) -> Option<Subject> {
    let is_doomed = run.writes_to_discard().is_some_and(|(_, writes)| writes.contains(&op));
    let losses = run.session.lost_writes();
    if is_doomed || losses.discarded.iter().any(|write| write.op == op) {
        return Some(Subject::LostWrite(op));
    }
    if losses.overwritten.iter().any(|write| write.op == op) {
        return Some(Subject::OverwrittenWrite(op));
    }
    let now = run.session.now();
    let requests = run.session.requests(Window { from: Time::ZERO, to: now });
    match requests.iter().find(|one| one.op == op)? {
        request if !request.succeeded => Some(Subject::Unserved(op)),
        request if request.versions_behind > Some(0) => Some(Subject::StaleRead(op)),
        _ => None,
    }
}
