//! Connects an assignment's goals to the replay, the followed request and the reader's progress.

use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::Lab;
use crate::explain::follow::Choice;
use crate::state::page::effect::Effect;
use crate::state::page::emphasis::plain;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::teach::assignments::test_run::{Next, ShownTest};

impl Lab {
    /// Plays the worst run of the goal with this index, and stops where the harm shows.
    pub fn show_test(&mut self, goal: usize) {
        let Some(part) = self.teach.assignments.open_test(&mut self.workspace, goal) else { return };
        self.explain.stepper.dismiss();
        self.explain.follow.dismiss();
        self.workspace.page.close_panel(&mut self.workspace.out);
        self.results.replay.play_part(&mut self.workspace, part);
        self.workspace.out.push(Effect::Show("stage"));
    }

    /// Follows the request that the shown test blames.
    pub fn follow_victim(&mut self) {
        if let Some(op) = self.teach.assignments.shown_test().and_then(|test| Some(test.victim.as_ref()?.op))
        {
            self.follow_request(Choice::Operation(OpId(op)));
        }
    }

    /// Removes the faults of a test, and any that the user has caused.
    pub fn return_to_design(&mut self) {
        self.end_test();
        self.workspace.out.push(Effect::Show("stage"));
    }

    fn end_test(&mut self) {
        self.explain.stepper.dismiss();
        self.explain.follow.dismiss();
        self.results.replay = Default::default();
        self.teach.assignments.close_test(&mut self.workspace);
    }

    /// The sentences of “Why?” for a request that failed, was lost or was stale. A slow request's trace explains itself.
    fn cause_of(&mut self, op: OpId) -> Option<String> {
        let run = &mut self.workspace.runs[Side::A];
        let is_doomed = run.writes_to_discard().is_some_and(|(_, writes)| writes.contains(&op));
        let losses = run.session.lost_writes();
        let subject = if is_doomed || losses.discarded.iter().any(|write| write.op == op) {
            Subject::LostWrite(op)
        } else if losses.overwritten.iter().any(|write| write.op == op) {
            Subject::OverwrittenWrite(op)
        } else {
            let now = run.session.now();
            let requests = run.session.requests(Window { from: Time::ZERO, to: now });
            match requests.iter().find(|one| one.op == op)? {
                request if !request.succeeded => Subject::Unserved(op),
                request if request.versions_behind > Some(0) => Subject::StaleRead(op),
                _ => return None,
            }
        };
        let says = plain(&self.explain.why.explain(run, Side::A, subject)?.says);
        if !matches!(subject, Subject::Unserved(_)) || self.teach.assignments.shown_test()?.ends_on_request()
        {
            return Some(says);
        }
        // The rest is about the request's messages, and would push the meters off the screen.
        says.split_inclusive(". ").next().map(|first| first.trim_end().to_owned())
    }

    /// Call it once per frame, except during a drag.
    pub(super) fn tick_goals(&mut self) {
        match self.teach.assignments.tick_test(&self.workspace) {
            Some(Next::Explain(op)) => {
                let cause = self.cause_of(op).unwrap_or_default();
                self.teach.assignments.explain_test(cause);
                if self.teach.assignments.shown_test().is_some_and(ShownTest::ends_on_request) {
                    self.follow_victim();
                } else {
                    self.workspace.out.push(Effect::Show("status"));
                }
            }
            Some(Next::ReturnToDesign) => self.end_test(),
            None => {}
        }
        self.teach.assignments.tick(&mut self.workspace);
        if let Some(solved) =
            self.teach.assignments.challenge(&self.workspace.page).filter(|one| one.counts_as_progress())
        {
            self.state.unfinished.decline_offer();
            self.teach.guided.record_played(&mut self.workspace.out, solved.level.code());
        }
    }
}
