//! The goals in words, each with what the current run achieves.

use netsplit_geometry::css_percent;
use netsplit_gradebook::assignment::Goal;
use netsplit_gradebook::assignment::judge::Reached;
use netsplit_gradebook::assignment::trials::MEASURED;
use netsplit_lab::state::page::job_queue::Batch;

use super::texts;
use crate::state::widgets::prelude::*;

/// `controls` gives the controls for the goal with that index.
pub(super) fn list(lab: &Lab, controls: &dyn Fn(usize, &Goal) -> Html) -> Html {
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let own = lab.teach.assignments.batch(Batch::Own).marks.first();
    let item = |(index, goal)| item(lab, index, controls(index, goal));
    let solved = own.filter(|own| own.is_solved());
    let solved = solved.map(|own| if own.missed().count() == 0 { texts::ALL_MET } else { texts::ENOUGH_MET });
    html! {
        <div data-solved={own.map(|own| own.is_solved().to_string())}>
            <ol class="goals">{ for assignment.terms.goals.iter().enumerate().map(item) }</ol>
            <div role="status">
                { for own.and_then(|own| own.judged.as_ref().err()).map(|why| html! { <p class="refused">{ why.to_string() }</p> }) }
                if let Some(text) = solved { <p class="solved">{ text }</p> }
            </div>
        </div>
    }
}

/// The list for students, with a button that plays each goal's worst run.
pub(super) fn with_tests(lab: &Lab, handle: &Handle) -> Html {
    list(lab, &|index, _| {
        let is_met = latest_result(lab, index).is_some_and(|result| result.holds);
        let (control, label) =
            if is_met { ("show-test", texts::WATCH_THE_TEST) } else { ("show-failure", texts::SHOW_FAILURE) };
        html! {
            if lab.teach.assignments.can_show_test(&lab.workspace, index, is_met) {
                <button type="button" class="text show-test" data-control={control} disabled={result(lab, index).is_none()}
                    onclick={handle.press(move |lab, _| lab.show_test(index))}>{ label }</button>
            }
        }
    })
}

/// `None` while the design is being tested.
fn result(lab: &Lab, index: usize) -> Option<&Reached> {
    lab.teach.assignments.batch(Batch::Own).marks.first()?.judged.as_ref().ok()?.get(index)
}

/// A level shows the previous result, dimmed, until the next arrives. Otherwise its buttons would move after every click.
fn latest_result(lab: &Lab, index: usize) -> Option<&Reached> {
    let previous =
        || lab.teach.assignments.challenge(lab.page())?.own.as_ref()?.judged.as_ref().ok()?.get(index);
    result(lab, index).or_else(previous)
}

pub(super) fn item(lab: &Lab, index: usize, controls: Html) -> Html {
    let Some((assignment, goal)) = lab.assignment().and_then(|one| Some((one, one.terms.goals.get(index)?)))
    else {
        return Html::default();
    };
    let (result, latest) = (result(lab, index), latest_result(lab, index));
    // A level's card has to be short, and the line below its bar names what is measured.
    let requirement = goal.requirement().filter(|_| lab.teach.assignments.challenge(lab.page()).is_none());
    html! {
        <li data-reached={result.map(|result| result.holds.to_string())} title={goal.requirement()}>
            { sign(result) }{ assignment.wording(goal) }
            if let Some(requirement) = requirement { <small>{ requirement }{ "." }</small> }
            { latest.and_then(|result| gauge(goal, result)) }
            // The line stays while a run is checked, so that the controls below it don't jump.
            <small>{ latest.map_or_else(|| "\u{a0}".to_owned(), |result| texts::now(&result.measured)) }</small>
            { controls }
        </li>
    }
}

pub(super) fn sign(result: Option<&Reached>) -> Html {
    let (sign, state) = match result {
        None => ("…", texts::CHECKING),
        Some(Reached { holds: true, .. }) => ("✓", texts::MET),
        Some(_) => ("✗", texts::NOT_MET),
    };
    html! { <b role="img" aria-label={state}>{ sign }</b> }
}

/// The goals without a run's results.
pub(super) fn in_words(lab: &Lab) -> Html {
    let Some(assignment) = lab.assignment() else { return Html::default() };
    let item = |goal| html! { <li>{ assignment.wording(goal) }</li> };
    let [from, to] = MEASURED.map(|at| at.0 / 1_000_000_000);
    html! {
        <>
            <ol class="goals">{ for assignment.terms.goals.iter().map(item) }</ol>
            if assignment.puzzle().is_none() { <p class="small">{ texts::measured_between(from, to) }{ " " }{ lab.teach.assignments.rules_in_words(lab.page()).join(" ") }</p> }
        </>
    }
}

/// A bar for the measured value, with a tick at the limit. The text below it has the numbers.
pub(super) fn gauge(goal: &Goal, reached: &Reached) -> Option<Html> {
    let (value, limit) = goal.gauge(reached.value?)?;
    let [value, limit] = [value, limit].map(|fraction| css_percent(100.0 * fraction.min(1.0)));
    Some(html! {
        <svg class="goal-gauge" aria-hidden="true">
            <rect y="3" width="100%" height="6" /><rect class="value" y="3" width={value} height="6" />
            <line x1={limit.clone()} x2={limit} y2="12" />
        </svg>
    })
}
