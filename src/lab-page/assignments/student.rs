//! The student's view of an assignment: its text, the goals reached so far, and the token to submit.

use netsplit_lab::Effect;
use netsplit_lab::page::job_queue::Batch;

use super::texts;
use crate::widgets::buttons::{link, press};
use crate::widgets::fields::words_field;
use crate::widgets::prelude::*;

pub(crate) fn card(lab: &Lab, handle: &Handle) -> Html {
    let Some(assignment) =
        lab.assignment().filter(|_| !lab.present.is_on() && !lab.page().is_open(Panel::ASSIGNMENT))
    else {
        return Html::default();
    };
    let handle = &handle.to(To::A);
    let free: Vec<&str> = assignment.terms.free.iter().map(|part| part.words()).collect();
    html! {
        <section class="task" aria-label={texts::ASSIGNMENT}>
            <p>{ assignment.terms.words.clone() }</p>
            { goals(lab) }
            <p class="small">{ texts::you_may_change(free.join(", ")) }{ link("task-edit", texts::EDIT_OR_GRADE, handle.press(|lab, _| lab.edit_assignment())) }</p>
            <details data-control="hand-in">
                <summary>{ texts::SUBMIT }</summary>
                { words_field(handle, ("student", texts::NAME_OR_NUMBER.to_owned(), lab.assignments.student()), |lab, _, name| lab.assignments.name_student(name)) }
                if let Some(token) = lab.assignments.own_token() { { to_copy("token", texts::YOUR_TOKEN, token, handle) } }
            </details>
        </section>
    }
}

pub(crate) fn to_copy(name: &'static str, label: &'static str, text: String, handle: &Handle) -> Html {
    html! {
        <p class="row">
            <label>{ label }<input type="text" readonly=true data-control={name} value={text.clone()} /></label>
            { press(format!("copy-{name}"), texts::COPY, handle.press(move |lab, _| lab.workspace.out.push(Effect::Copy(text.clone())))) }
        </p>
    }
}

/// The goals, and whether the current run meets each one.
pub(crate) fn goals(lab: &Lab) -> Html {
    let own = lab.assignments.batch(Batch::Own).marks.first();
    let goals = lab.assignment().into_iter().flat_map(|assignment| &assignment.terms.goals).enumerate().map(|(place, goal)| {
        let reached = own.and_then(|own| own.judged.as_ref().ok()?.get(place));
        let sign = reached.map_or("…", |reached| if reached.holds { "✓" } else { "✗" });
        html! {
            <li data-reached={reached.map(|reached| reached.holds.to_string())}><b>{ sign }</b>{ goal.says.clone() }{ " " }{ goal.trial.words() }
                { for reached.filter(|reached| !reached.holds).map(|reached| html! { <small>{ texts::wanted_and_found(&goal.condition, &reached.measured) }</small> }) }</li>
        }
    });
    html! {
        <div role="status" data-solved={own.map(|own| own.is_solved().to_string())}>
            <ul>{ for goals }</ul>
            { for own.and_then(|own| own.judged.as_ref().err()).map(|why| html! { <p class="refused">{ why }</p> }) }
        </div>
    }
}
