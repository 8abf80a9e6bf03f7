//! Connects an assignment's goals to the replay, the followed request and the reader's progress.

use netsplit_sim::ids::OpId;

use super::Teach;
use super::assignments::test_run::{Next, ShownTest};
use crate::explain::why::subject_of;
use crate::explain::{Explain, following};
use crate::map::Maps;
use crate::results::replay::Replay;
use crate::state::page::effect::Effect;
use crate::state::page::emphasis::plain;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::views::Choice;
use crate::state::workspace::Workspace;

impl Teach {
    /// Plays the worst run of the goal with this index, and stops where the harm shows.
    pub(crate) fn show_test(&mut self, workspace: &mut Workspace, replay: &mut Replay, goal: usize) {
        let Some(part) = self.assignments.open_test(workspace, goal) else { return };
        workspace.drop_explanation();
        workspace.page.close_panel(&mut workspace.out);
        replay.play_part(workspace, part);
        workspace.out.push(Effect::Show("stage"));
    }

    /// Follows the request that the shown test blames.
    pub(crate) fn follow_victim(&self, workspace: &mut Workspace, maps: &mut Maps) {
        if let Some(op) = self.assignments.shown_test().and_then(|test| Some(test.victim.as_ref()?.op)) {
            following::follow(workspace, maps, Choice::Operation(OpId(op)));
        }
    }

    /// Removes the faults of a test, and any that the user has caused.
    pub(crate) fn return_to_design(&mut self, workspace: &mut Workspace, replay: &mut Replay) {
        self.end_test(workspace, replay);
        workspace.out.push(Effect::Show("stage"));
    }

    fn end_test(&mut self, workspace: &mut Workspace, replay: &mut Replay) {
        workspace.drop_explanation();
        *replay = Replay::default();
        self.assignments.close_test(workspace);
    }

    /// The sentences of “Why?” for a request that failed, was lost or was stale. A slow request's trace explains itself.
    fn cause_of(&self, workspace: &mut Workspace, explain: &mut Explain, op: OpId) -> Option<String> {
        let run = &mut workspace.runs[Side::A];
        let subject = subject_of(run, op)?;
        let says = plain(&explain.why.explain(run, Side::A, subject)?.says);
        if !matches!(subject, Subject::Unserved(_)) || self.assignments.shown_test()?.ends_on_request() {
            return Some(says);
        }
        // The rest is about the request's messages, and would push the meters off the screen.
        says.split_inclusive(". ").next().map(|first| first.trim_end().to_owned())
    }

    /// Call it once per frame, except during a drag.
    pub(crate) fn tick_goals(
        &mut self,
        workspace: &mut Workspace,
        explain: &mut Explain,
        maps: &mut Maps,
        replay: &mut Replay,
    ) {
        match self.assignments.tick_test(workspace) {
            Some(Next::Explain(op)) => {
                let cause = self.cause_of(workspace, explain, op).unwrap_or_default();
                self.assignments.explain_test(cause);
                if self.assignments.shown_test().is_some_and(ShownTest::ends_on_request) {
                    self.follow_victim(workspace, maps);
                } else {
                    workspace.out.push(Effect::Show("status"));
                }
            }
            Some(Next::ReturnToDesign) => self.end_test(workspace, replay),
            None => {}
        }
        self.assignments.tick(workspace);
        if let Some(solved) =
            self.assignments.challenge(&workspace.page).filter(|one| one.counts_as_progress())
        {
            self.unfinished.decline_offer();
            self.guided.record_played(&mut workspace.out, solved.level.code());
        }
    }
}
