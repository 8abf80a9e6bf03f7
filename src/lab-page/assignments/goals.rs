//! The goals in words, each with what the current run achieves.

use netsplit_gradebook::assignment::Goal;
use netsplit_gradebook::assignment::judge::{MEASURED, Reached};
use netsplit_lab::page::job_queue::Batch;

use super::texts;
use crate::widgets::prelude::*;

/// `controls` gives the lecturer's controls for the goal with that index.
pub(super) fn list(lab: &Lab, controls: &dyn Fn(usize, &Goal) -> Html) -> Html {
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let own = lab.assignments.batch(Batch::Own).marks.first();
    let item = |(index, goal): (usize, &Goal)| {
        let reached = own.and_then(|own| own.judged.as_ref().ok()?.get(index));
        let (sign, state) = match reached {
            None => ("…", texts::CHECKING),
            Some(Reached { holds: true, .. }) => ("✓", texts::MET),
            Some(_) => ("✗", texts::NOT_MET),
        };
        html! {
            <li data-reached={reached.map(|reached| reached.holds.to_string())}>
                <b role="img" aria-label={state}>{ sign }</b>{ assignment.wording(goal) }
                if let Some(requirement) = goal.requirement() { <small>{ requirement }{ "." }</small> }
                { for reached.and_then(|reached| gauge(goal, reached)) }
                // The line stays while a run is checked, so that the controls below it don't jump.
                <small>{ reached.map_or_else(|| "\u{a0}".to_owned(), |reached| texts::now(&reached.measured)) }</small>
                { controls(index, goal) }
            </li>
        }
    };
    html! {
        <div data-solved={own.map(|own| own.is_solved().to_string())}>
            <ol class="goals">{ for assignment.terms.goals.iter().enumerate().map(item) }</ol>
            <div role="status">
                { for own.and_then(|own| own.judged.as_ref().err()).map(|why| html! { <p class="refused">{ why }</p> }) }
                if own.is_some_and(|own| own.is_solved()) { <p class="solved">{ texts::ALL_MET }</p> }
            </div>
        </div>
    }
}

/// The goals without a run's results.
pub(super) fn in_words(lab: &Lab) -> Html {
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let item = |goal| html! { <li>{ assignment.wording(goal) }</li> };
    let [from, to] = MEASURED.map(|at| at.0 / 1_000_000_000);
    html! {
        <>
            <ol class="goals">{ for assignment.terms.goals.iter().map(item) }</ol>
            if assignment.puzzle().is_none() { <p class="small">{ texts::measured_between(from, to) }</p> }
        </>
    }
}

/// A bar for the measured value, with a tick at the limit. The text below it has the numbers.
fn gauge(goal: &Goal, reached: &Reached) -> Option<Html> {
    let (value, limit) = goal.gauge(reached.value?)?;
    let [value, limit] = [value, limit].map(|fraction| format!("{:.1}%", 100.0 * fraction.min(1.0)));
    Some(html! {
        <svg class="goal-gauge" aria-hidden="true">
            <rect y="3" width="100%" height="6" /><rect class="value" y="3" width={value} height="6" />
            <line x1={limit.clone()} x2={limit} y2="12" />
        </svg>
    })
}
