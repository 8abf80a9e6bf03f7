//! Offers unfinished work again: the bar below the header, and the lists of other attempts, drafts and runs.

pub(crate) mod texts;

use netsplit_lab::teach::unfinished::{Kind, Work};

use crate::state::widgets::buttons::press;
use crate::state::widgets::fields::words_field;
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::prelude::*;

pub(crate) fn offer_bar(handle: &Handle) -> Html {
    let lab = &*handle.read();
    let (offer, asks_name) = (lab.teach.unfinished.offer(), lab.teach.unfinished.asks_name());
    if offer.is_none() && !asks_name {
        return Html::default();
    }
    let name = |lab: &mut Lab, _, name| {
        lab.teach.assignments.change_draft(&mut lab.workspace.out, |draft| draft.name = name);
    };
    let (says, label, control) = if offer.is_some_and(|work| work.kind == Kind::Draft) {
        (texts::HAS_DRAFT, texts::CONTINUE_DRAFT, "continue-draft")
    } else {
        (texts::HAS_ATTEMPT, texts::CONTINUE_ATTEMPT, "continue-attempt")
    };
    html! {
        <section class="unfinished-bar" aria-label={texts::UNFINISHED_WORK} onfocusin={finish_name(handle)}>
            if asks_name {
                <p>{ texts::ENTER_NAME }</p>
                { words_field(handle, ("returning-student", texts::NAME_OR_NUMBER.to_owned(), &lab.teach.assignments.draft().name), name) }
            }
            if let Some(work) = offer {
                <p><b>{ says }</b>{ " " }<span>{ summary(lab, work) }</span></p>
                <button type="button" class="primary" data-control={control} onclick={resume(handle, work)}>{ label }</button>
            }
            { press("start-afresh", texts::START_AFRESH, handle.press(|lab, _| lab.teach.unfinished.decline_offer())) }
        </section>
    }
}

/// The listener for an element that has the field for the student's name.
pub(crate) fn finish_name(handle: &Handle) -> yew::Callback<yew::FocusEvent> {
    handle.on(|lab, _, _| lab.teach.unfinished.finish_name(&lab.teach.assignments.draft().name))
}

/// The other attempts on the student's card, or the other drafts in the teacher's panel.
pub(crate) fn alternatives(lab: &Lab, handle: &Handle) -> Html {
    let works = lab.teach.unfinished.alternatives();
    let title = match works.first().map(|work| work.kind) {
        Some(Kind::Attempt) => texts::other_attempts(works.len()),
        Some(Kind::Draft) => texts::other_drafts(works.len()),
        Some(Kind::Run) | None => return Html::default(),
    };
    html! {
        <details class="unfinished-list" data-control="other-work">
            <summary>{ title }</summary>
            { for works.into_iter().map(|work| entry(lab, handle, work, None)) }
        </details>
    }
}

/// A part of the header's menu, which closes when a run is chosen.
pub(crate) fn changed_runs(handle: &Handle) -> Html {
    let lab = &*handle.read();
    let runs = lab.teach.unfinished.runs();
    html! {
        if !runs.is_empty() {
            <div class="unfinished-list" role="group" aria-label={texts::CHANGED_RUNS}>
                <b aria-hidden="true">{ texts::CHANGED_RUNS }</b>
                { for runs.iter().map(|work| entry(lab, handle, work, Some("more"))) }
            </div>
        }
    }
}

/// `menu` is the id of the popover that the entry is in. Both buttons close it, so that it doesn't cover the result.
fn entry(lab: &Lab, handle: &Handle, work: &Work, menu: Option<&'static str>) -> Html {
    let (summary, deleted) = (summary(lab, work), work.clone());
    let delete = handle.press(move |lab, _| {
        lab.teach.unfinished.delete(&mut lab.workspace.out, &deleted);
        focus_work(lab);
    });
    let (label, action) = (texts::delete_work(&summary), menu.map(|_| "hide"));
    html! {
        <div class="unfinished-entry">
            <button type="button" class="text" data-control="continue-work" popovertarget={menu} popovertargetaction={action}
                onclick={resume(handle, work)}>{ summary }</button>
            <button type="button" class="quiet" data-control="delete-work" popovertarget={menu} popovertargetaction={action}
                aria-label={label} title={texts::DELETE} onclick={delete}>{ icon(Icon::DELETE) }</button>
        </div>
    }
}

fn resume(handle: &Handle, work: &Work) -> Callback<MouseEvent> {
    let work = work.clone();
    handle.press(move |lab, _| {
        lab.continue_work(&work);
        focus_work(lab);
    })
}

/// The pressed button is gone, so the open work takes the focus.
pub(crate) fn focus_work(lab: &mut Lab) {
    let place = if lab.page().route.is_task_page() { "puzzle" } else { "stage" };
    lab.workspace.out.push(netsplit_lab::Effect::Show(place));
}

fn summary(lab: &Lab, work: &Work) -> String {
    let Some(assignment) = lab.assignment().filter(|_| work.kind == Kind::Attempt) else {
        return work.summary.clone();
    };
    let goals = match work.goals_met {
        Some(met) => texts::goals_met(met, assignment.terms.goals.len()),
        None => texts::NOT_CHECKED.to_owned(),
    };
    if work.summary.is_empty() { goals } else { format!("{}. {goals}", work.summary) }
}
