//! The student's view of an assignment: its text, the goals reached so far, and the token to submit.

use netsplit_gradebook::assignment::token::EXPLANATION;
use netsplit_lab::state::page::job_queue::Batch;

use super::{goals, level, rules, test_run, texts};
use crate::state::browser::platform;
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::fields::words_field;
use crate::state::widgets::prelude::*;
use crate::teach::unfinished;

const FORM: &str = "submission";

pub(crate) fn card(lab: &Lab, handle: &Handle) -> Html {
    let Some(assignment) =
        lab.assignment().filter(|_| !lab.teach.present.is_on() && !lab.page().is_teaching())
    else {
        return Html::default();
    };
    let handle = &handle.to(To::A);
    if let Some(test) = lab.teach.assignments.shown_test() {
        return test_run::card(lab, test, handle);
    }
    if let Some(challenge) = lab.teach.assignments.challenge(lab.page()) {
        return level::card(lab, challenge, handle);
    }
    html! {
        <section class="task" aria-label={texts::ASSIGNMENT}>
            <p class="instructions">{ assignment.terms.words.clone() }</p>
            { goals::with_tests(lab, handle) }
            if assignment.puzzle().is_none() { { rules::for_students(lab, handle) } }
            { submission(lab, handle) }
            { unfinished::alternatives(lab, handle) }
            <p class="small exports">
                { link("task-edit", texts::EDIT_OR_GRADE, handle.press(|lab, _| lab.edit_assignment())) }
                // A puzzle has this button below its diagram.
                if assignment.puzzle().is_none() { { start_over(lab, handle) } }
            </p>
        </section>
    }
}

pub(super) fn start_over(lab: &Lab, handle: &Handle) -> Html {
    html! {
        if !lab.teach.assignments.is_at_start(&lab.workspace) { { link("task-restart", texts::START_OVER, handle.press(|lab, _| lab.start_over())) } }
    }
}

/// In a low window, the form opens below the visible part of its column.
fn show_form(event: Event) {
    if event.target_unchecked_into::<web_sys::Element>().has_attribute("open") {
        platform::show(FORM);
    }
}

fn submission(lab: &Lab, handle: &Handle) -> Html {
    let draft = lab.teach.assignments.draft();
    let name = |lab: &mut Lab, _, name| {
        lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| draft.name = name);
    };
    let explain = handle.enter(|lab, _, text| {
        lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| draft.explanation = text);
    });
    let is_unsolved =
        lab.teach.assignments.batch(Batch::Own).marks.first().is_some_and(|own| !own.is_solved());
    html! {
        <details id={FORM} data-control="hand-in" ontoggle={show_form} onfocusin={unfinished::finish_name(handle)}>
            <summary>{ texts::GET_TOKEN }</summary>
            if is_unsolved { <p class="small" data-control="token-unsolved">{ texts::TOKEN_IS_UNSOLVED }</p> }
            { words_field(handle, ("student", texts::NAME_OR_NUMBER.to_owned(), &draft.name), name) }
            <textarea rows="3" data-control="explanation" aria-label={texts::EXPLAIN} placeholder={texts::EXPLAIN}
                maxlength={EXPLANATION.to_string()} value={draft.explanation.clone()} oninput={explain} />
            if let Some(token) = lab.teach.assignments.own_token() {
                { to_copy("token", texts::YOUR_TOKEN, token, |lab| lab.teach.assignments.copy_token(&mut lab.workspace), handle) }
            } else if draft.name.trim().is_empty() {
                <p class="small token-space">{ texts::NAME_FIRST }</p>
            }
        </details>
    }
}

/// Shows a text, with a button that performs `copy`.
pub(super) fn to_copy(
    name: &'static str,
    label: &'static str,
    text: String,
    copy: fn(&mut Lab),
    handle: &Handle,
) -> Html {
    html! {
        <p class="row">
            <label>{ label }<input type="text" readonly=true data-control={name} value={text} /></label>
            { press(format!("copy-{name}"), texts::COPY, handle.hand_out(move |lab, _| copy(lab))) }
        </p>
    }
}
