//! Connects the stepper to the finding that it shows.

use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::Explain;
use super::finding::step::{Fact, Step};
use super::finding::{Finding, pause};
use super::stepper::{Start, link};
use super::story::Story;
use super::why::lost_writes;
use crate::results::status::Status;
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
        let is_reaction = |step: &Step| {
            step.is_takeover() || matches!(step.fact, Fact::Resumed(..) | Fact::Switched(..) | Fact::Lost(_))
        };
        !workspace.is_watching() && self.story.steps().iter().any(is_reaction)
    }

    /// Gives a waiting stepper its finding. `headline` is the run's status at the end of the steps.
    pub(crate) fn prepare_steps(&mut self, workspace: &mut Workspace, headline: Status) {
        let Some((side, asked, is_linked)) = self.stepper.waiting(workspace) else { return };
        let offered = headline.why;
        // A link can't ask about something that didn't happen.
        let subject = match asked {
            Some(_) if is_linked && asked != offered => {
                asked.filter(|one| link::is_real(&workspace.runs[side], *one))
            }
            Some(_) => asked,
            None => offered.filter(|_| Story::has_incident(workspace)),
        };
        // A watched key's caption is about the user's last request, and not about the cluster.
        let present = if workspace.is_watching() { "" } else { &headline.text };
        let finding = self.find(workspace, side, subject, present);
        self.stepper.begin(workspace, finding);
    }

    fn find(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        subject: Option<Subject>,
        present: &str,
    ) -> Finding {
        let finding = subject.and_then(|subject| self.why.explain(&mut workspace.runs[side], side, subject));
        let mut finding = finding.unwrap_or_default();
        if let Some(subject) = finding.subject {
            let is_overwritten = matches!(subject, Subject::OverwrittenWrite(_));
            let is_loss = matches!(subject, Subject::LostWrite(_))
                || subject == Subject::Violation(Promise::NoLostWrites.checker());
            finding.lost = (is_overwritten || is_loss)
                .then(|| lost_writes::list(workspace, side, is_overwritten))
                .flatten();
            finding.logs = self.why.log_divergence(workspace, side);
        }
        // A fault can cause an anomaly long after its repair.
        let since = finding
            .bars
            .iter()
            .filter(|bar| bar.step.is_fault)
            .map(|bar| bar.from)
            .min()
            .unwrap_or(Time::MAX);
        let mut steps = self.story.all_steps(workspace, &|run| self.watch.steps(run, since), since);
        let has_incident = Story::has_incident(workspace);
        // Only a link's recipient has its changes as steps, so the two would count an explanation's steps differently.
        if finding.subject.is_some() && !has_incident {
            steps.clear();
        }
        let run = &mut workspace.runs[side];
        let known = finding.subject.and_then(|subject| super::why::moment_of(run, subject));
        finding.add_steps(run, steps, known, present);
        finding.earlier = self.story.earlier(finding.steps.first().map_or(Time::ZERO, |first| first.at));
        if has_incident {
            finding.pauses = pause::bars(&run.pauses_since(since), &finding.steps);
        }
        finding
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
