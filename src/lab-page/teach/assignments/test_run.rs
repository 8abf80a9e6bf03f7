//! The card while the map plays the run that decided a goal. It is short, because the meters or the followed request need the room.

use netsplit_gradebook::assignment::Trial;
use netsplit_gradebook::assignment::trials::{CUT_OFF, DESTROYED, MEASURED};
use netsplit_lab::teach::assignments::test_run::ShownTest;

use super::{goals, rules, texts};
use crate::state::widgets::buttons::link;
use crate::state::widgets::prelude::*;

pub(super) fn card(lab: &Lab, test: &ShownTest, handle: &Handle) -> Html {
    let Some(goal) = lab.assignment().and_then(|one| one.terms.goals.get(test.goal)) else {
        return Html::default();
    };
    let [cut_off, destroyed, measured] = [CUT_OFF, DESTROYED, MEASURED[0]].map(|at| at.0 / 1_000_000_000);
    html! {
        <section class="task" aria-label={texts::TEST_RUN} data-test-ended={test.has_ended.to_string()}>
            <ul class="goals">{ goals::item(lab, test.goal, Html::default()) }</ul>
            if goal.trial == Trial::Outage { { rules::outage_steps(lab) } }
            if !test.failure.is_empty() { <p class="small">{ texts::in_this_test(&test.failure, cut_off, destroyed) }</p> }
            if test.cause.is_empty() && goal.trial != Trial::Calm && goal.kind().is_some_and(|(kind, _)| kind.limit.is_some()) {
                <p class="small">{ texts::time_to_recover(measured) }</p>
            }
            <p role="status"><b>{ match &test.victim {
                _ if !test.has_ended => texts::PLAYING_THE_TEST,
                Some(victim) => &victim.says,
                None => texts::TEST_HAS_ENDED,
            } }</b>{ " " }{ test.cause.clone() }</p>
            <p class="exports">
                <button type="button" class="primary" data-control="back-to-design" onclick={handle.press(|lab, _| lab.return_to_design())}>{ texts::BACK_TO_DESIGN }</button>
                if test.has_ended && test.victim.is_some() && lab.workspace.views.explanation().is_none() {
                    { link("follow-victim", texts::FOLLOW_VICTIM, handle.press(|lab, _| lab.follow_victim())) }
                }
            </p>
        </section>
    }
}
