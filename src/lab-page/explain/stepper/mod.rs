//! The view that steps through a finding.

mod answer;
mod pause;
mod steps;
mod texts;

use std::rc::Rc;

use netsplit_lab::Effect;
use netsplit_lab::explain::stepper::Stepper;
use netsplit_lab::state::views::Kind;

use self::steps::{Action, Steps};
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::prelude::*;

pub(crate) static STEPS: ViewCode =
    ViewCode { class: |_| Some("stepping"), ..ViewCode::new(Kind::Steps, Column::Whole(column)) };

fn column(handle: &Handle) -> Html {
    let lab = handle.read();
    let Some(stepper) = lab.works.get::<Stepper>() else { return Html::default() };
    let run = lab.run(stepper.side());
    html! {
        <Steps current={stepper.current().map(|(finding, index)| (Rc::clone(finding), index))} last={stepper.last()}
            side={lab.is_comparing().then_some(stepper.side())} names={run.session.names().clone()} term_word={run.term_word()}
            can_go_back={lab.workspace.can_go_back()} hides_later={lab.teach.present.is_on()} onaction={handle.on(perform)}
            can_turn={[false, true].map(|is_forward| lab.works.can_turn(&lab.workspace, is_forward))} />
    }
}

fn perform(lab: &mut Lab, _: Side, action: Action) {
    match action {
        Action::GoTo(index) => {
            lab.with_work(|stepper: &mut Stepper, workspace| stepper.go_to(workspace, index));
        }
        Action::Turn { is_forward } => _ = lab.works.turn(&mut lab.workspace, is_forward),
        Action::Replay => lab.with_work(Stepper::replay),
        Action::Unfold => {
            lab.with_work(|stepper: &mut Stepper, _| stepper.unfold());
            lab.workspace.out.push(Effect::Show("why"));
        }
        Action::Close => lab.workspace.close_explanation(),
    }
}
