//! The panel that prepares a list of slides, and the bar that replaces it while a slide's run is set up in the lab.

mod adding;
mod entry;
mod timing;

use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::present::Draft;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::sharing::copy_button;
use super::texts;
use crate::state::widgets::buttons::press;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::prelude::*;

pub(super) fn view(lab: &Lab, handle: &Handle) -> Html {
    match lab.teach.present.draft() {
        Some(draft) => html! { <DraftBar handle={handle.clone()} draft={draft.clone()} /> },
        None => html! { <Preparation handle={handle.clone()} /> },
    }
}

/// The button that opened the element is gone, so the element takes the focus.
#[hook]
fn use_focused() -> NodeRef {
    let place = use_node_ref();
    use_drawn(&place, (), |element: &HtmlElement, ()| {
        let _ = element.focus();
    });
    place
}

#[derive(Properties, PartialEq)]
struct DraftProps {
    handle: Handle,
    draft: Draft,
}

#[component]
fn DraftBar(DraftProps { handle, draft }: &DraftProps) -> Html {
    let bar = use_focused();
    let (title, says, save) = match draft {
        Draft::New => (texts::NEW_SLIDE.to_owned(), texts::NEW_DRAFT_SAYS, texts::ADD_AS_A_SLIDE),
        Draft::Of(slide, _) => (texts::editing_slide(&slide.title), texts::DRAFT_SAYS, texts::SAVE_TO_SLIDE),
    };
    html! {
        <section class="draft-bar" ref={bar} tabindex="-1" aria-label={title.clone()}>
            <p><b>{ title }</b>{ " " }{ says }</p>
            <button type="button" class="primary" data-control="draft-save" onclick={handle.hand_out(|lab, _| lab.teach.present.save_draft(&mut lab.workspace, &lab.teach.guided))}>{ save }</button>
            { press("draft-cancel", texts::CANCEL, handle.press(|lab, _| lab.teach.present.cancel_draft())) }
        </section>
    }
}

#[component]
fn Preparation(HandleProps { handle }: &HandleProps) -> Html {
    let panel = use_focused();
    let lab = handle.read();
    let (list, is_linked) = (lab.teach.present.list(), lab.teach.present.is_from_link());
    // A new slide needs its question next. Anywhere else, typing it would trigger the lab's shortcuts.
    let is_new = list.last().is_some_and(|slide| slide.question.is_empty())
        && lab.teach.present.expanded() == Some(list.len() - 1);
    use_drawn(&panel, list.len(), move |panel: &HtmlElement, place| {
        let field = format!("[data-entry='{place}'] [data-control='entry-question']");
        if let Some(field) = panel.query_selector(&field).ok().flatten().filter(|_| is_new) {
            let _ = field.unchecked_into::<HtmlElement>().focus();
        }
    });
    let address = lab.teach.present.list_address(lab.page());
    html! {
        <section class="share present-panel" ref={panel} role="dialog" tabindex="-1" aria-label={texts::PRESENT}>
            <div class="share-head">
                <h2>{ texts::PRESENT }</h2>
                { press("present-close", texts::DONE, handle.press(|lab, _| lab.teach.present.toggle_preparing())) }
            </div>
            <p class="exports">
                { press("present-run", texts::PRESENT_RUN, handle.press(|lab, _| lab.teach.present.start(&mut lab.workspace))) }
                <button type="button" class={(!list.is_empty()).then_some("primary")} data-control="present-list" disabled={list.is_empty()} onclick={handle.press(|lab, _| lab.with_slides(|lab| lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided)))}>{ texts::PRESENT_LIST }</button>
                if let Some(at) = lab.teach.present.left_at() {
                    { press("present-resume", texts::resume_at(at + 1), handle.press(|lab, _| lab.with_slides(|lab| lab.teach.present.resume_list(&mut lab.workspace, &mut lab.teach.guided)))) }
                }
                if !list.is_empty() { { press("present-share-list", texts::SHARE_LIST, handle.hand_out(|lab, _| lab.teach.present.share_list(&mut lab.workspace))) } }
            </p>
            <p class="small">{ texts::PRESENT_SAYS }</p>
            <h3>{ if is_linked { texts::LINKED_LIST } else { texts::THE_LIST } }</h3>
            if is_linked {
                <p class="small">{ texts::LINKED_LIST_SAYS }</p>
                <p class="exports">
                    { press("present-keep", texts::ADD_TO_MY_LIST, handle.press(|lab, _| lab.teach.present.keep_linked_list(&mut lab.workspace.out))) }
                    { press("present-own", texts::SHOW_MY_LIST, handle.press(|lab, _| lab.teach.present.open_own_list())) }
                </p>
            }
            if !is_linked && !lab.teach.present.is_saved() { <p class="problem">{ texts::LIST_NOT_SAVED }</p> }
            if list.is_empty() {
                <p>{ texts::LIST_EMPTY }</p>
                <ol class="first-steps">{ for texts::FIRST_STEPS.map(|step| html! { <li>{ step }</li> }) }</ol>
            }
            <ol class="present-list">{ for list.iter().enumerate().map(|(index, slide)| entry::row(&lab.teach.present, index, slide, handle)) }</ol>
            if !list.is_empty() { <h3>{ texts::ADD_A_SLIDE }</h3> }
            <adding::Adding handle={handle.clone()} />
            <footer>
                if !list.is_empty() {
                    if !is_linked && lab.teach.present.is_saved() { <p class="small">{ texts::LIST_SAYS }</p> }
                    <p class="exports">
                        { copy_button(("present-copy", texts::COPY_LIST), &address, |lab| lab.teach.present.copy_list(&mut lab.workspace), handle) }
                        <a href={address} data-control="present-link">{ texts::LIST_LINK }</a>
                    </p>
                }
                <p class="exports">
                    <a href={site_address("teach/")} data-control="course">{ texts::LESSON_PLANS }</a>
                    <a href={site_address("offline.html")}>{ texts::USE_OFFLINE }</a>
                    { press("set-task", texts::CREATE_ASSIGNMENT, handle.needing(Needs::ASSIGNMENTS).press(|lab, _| lab.edit_assignment())) }
                </p>
            </footer>
        </section>
    }
}
