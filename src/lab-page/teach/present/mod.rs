//! Presenting to a class: the presenter's bar and the keyboard shortcuts.

mod editor;
mod scene;
mod sharing;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
pub(crate) mod views;

use netsplit_lab::Effect;
use netsplit_lab::state::page::keystroke::Keystroke;
use netsplit_lab::teach::present::Step;
use netsplit_lab::teach::present::list::{ANSWERS, Kind, View};
use web_sys::HtmlInputElement;

use crate::state::widgets::buttons::{press, toggle};
use crate::state::widgets::fields::words_field;
use crate::state::widgets::hand_out;
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;

pub(crate) fn key(lab: &Lab, key: &Keystroke, event: &KeyboardEvent) -> Option<fn(&mut Lab, Side)> {
    let (presents, prepares) = (lab.teach.present.is_on(), lab.teach.present.is_preparing());
    if lab.page().help || !(presents || prepares) {
        return None;
    }
    let field = event.target_dyn_into::<HtmlInputElement>();
    let types = field.is_some_and(|field| field.type_() != "range");
    key.find(|sign| -> Option<fn(&mut Lab, Side)> {
        match sign {
            // A clicker has no other way to close the QR code.
            "Escape" | "PageDown" | "PageUp" if lab.teach.present.shared().is_some() => {
                Some(|lab, _| lab.teach.present.close_sharing())
            }
            _ if lab.teach.present.shared().is_some() => None,
            "s" if presents && !types => Some(share_by_key),
            "PageDown" if presents => Some(|lab, _| lab.advance_slide()),
            "PageUp" if presents => Some(|lab, _| lab.rewind_slide()),
            "b" | "." if presents && !types => {
                Some(|lab, _| lab.teach.present.toggle_black(&mut lab.workspace))
            }
            "1" if presents && !types => Some(|lab, _| count_hands(lab, Some(0))),
            "2" if presents && !types => Some(|lab, _| count_hands(lab, Some(1))),
            "3" if presents && !types => Some(|lab, _| count_hands(lab, Some(2))),
            "4" if lab.teach.present.is_scene_shown() => Some(|lab, _| count_hands(lab, Some(3))),
            "5" if lab.teach.present.is_scene_shown() => Some(|lab, _| count_hands(lab, Some(4))),
            "0" if presents && !types && lab.teach.present.showing().tally != [0; ANSWERS] => {
                Some(|lab, _| count_hands(lab, None))
            }
            "F5" if presents => {
                Some(|lab, _| lab.teach.present.restart_entry(&mut lab.workspace, &mut lab.teach.guided))
            }
            "PageDown" if lab.teach.present.is_from_link() && lab.teach.present.draft().is_none() => {
                Some(|lab, _| {
                    lab.with_slides(|lab| {
                        lab.teach.present.resume_list(&mut lab.workspace, &mut lab.teach.guided);
                    });
                })
            }
            "F5" => Some(|lab, _| {
                lab.with_slides(|lab| {
                    lab.teach.present.start_list(&mut lab.workspace, &mut lab.teach.guided);
                });
            }),
            "Escape" if presents => Some(|lab, _| lab.escape()),
            // The menu closes first.
            "Escape" if lab.maps[Side::A].menu().is_some() => None,
            // The lab needs Escape for its own menus, and the changes aren't saved yet.
            "Escape" if lab.teach.present.draft().is_some() => None,
            "Escape" if lab.teach.share.card().is_none() => {
                Some(|lab, _| lab.teach.present.toggle_preparing())
            }
            _ => None,
        }
    })
}

fn share_by_key(lab: &mut Lab, _: Side) {
    if hand_out::prepare(lab) {
        lab.teach.present.share_current(&mut lab.workspace);
    }
}

fn count_hands(lab: &mut Lab, answer: Option<usize>) {
    lab.teach.present.count_hands(&mut lab.workspace, &mut lab.teach.guided, answer);
}

#[component]
pub(crate) fn PresentView(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let view = match &lab.teach.present {
        present if present.is_on() => html! { <>{ bar(lab, handle) }{ scene::frame(lab, handle) }</> },
        present if present.is_preparing() => editor::view(lab, handle),
        _ => html! {},
    };
    html! { <>{ view }if let Some(link) = lab.teach.present.shared() { <sharing::Dialog handle={handle.clone()} link={link.clone()} /> }</> }
}

fn bar(lab: &Lab, handle: &Handle) -> Html {
    let present = &lab.teach.present;
    let (at, question) = (present.at(), present.question());
    let title = present.entry().map_or(&lab.shown_run().session.scenario().title, |entry| &entry.title);
    let is_done = lab.is_slide_done();
    let is_last = is_done && present.next_run().is_none();
    let (step, is_scene) =
        (["hidden", "asked", "revealed"][present.step() as usize], lab.teach.present.is_scene_shown());
    let forward = match present.step() {
        _ if present.showing().is_live => texts::BACK_TO_THE_LESSON,
        _ if is_last => texts::THE_END,
        _ if is_done => texts::NEXT_RUN,
        _ if is_scene => texts::CONTINUE,
        Step::Hidden if !question.is_empty() => texts::ASK,
        _ if present.hides() => texts::REVEAL,
        _ => texts::CONTINUE,
    };
    let view = Some(present.own_view()).filter(|view| *view != View::Cluster);
    let other = view.map(|view| if view == present.showing().view { View::Cluster } else { view });
    let is_start = present.step() == present.first_step() && at.is_none_or(|at| at == 0);
    let is_student = present.is_for_student();
    let (is_detailed, has_controls) = (present.is_detailed(&lab.workspace), present.showing().has_controls);
    let class = classes!(
        "present-bar",
        is_student.then_some("for-student"),
        is_detailed.then_some("detailed"),
        has_controls.then_some("with-controls")
    );
    html! {
        <section {class} aria-label={texts::PRESENTATION} data-step={step}>
            <h1>{ if title.is_empty() { texts::THIS_RUN } else { title } }
                if let Some(at) = at { <span class="present-place">{ texts::place_of(at + 1, present.list().len()) }</span> }
            </h1>
            if !is_student && present.step() == Step::Hidden && !present.has_bet() && present.kind() == Kind::Runs {
                { words_field(handle, ("present-question", texts::QUESTION.to_owned(), question), move |lab, _, text| lab.teach.present.set_question(&mut lab.workspace.out, at, &text)) }
            }
            <div class="present-keys">
                if is_detailed { { toggle("present-controls", texts::CONTROLS, has_controls, handle.press(|lab, _| lab.teach.present.toggle_controls())) } }
                { for other.map(|view| press("present-view", texts::VIEW_NAMES[view as usize], handle.press(|lab, _| lab.teach.present.toggle_view()))) }
                <button type="button" data-control="present-back" disabled={is_start} onclick={handle.press(|lab, _| lab.rewind_slide())}>{ texts::BACK }</button>
                <button type="button" class={classes!("present-next", (!is_last).then_some("primary"))} data-control="present-next" disabled={is_last} aria-disabled={present.is_guarded().then_some("true")}
                    onclick={handle.press(|lab, _| lab.advance_slide())}>{ forward }</button>
                if !is_student {
                    { button(Icon::SHARE, texts::SHARE_THIS_SLIDE, "present-share", false, handle.hand_out(|lab, _| lab.teach.present.share_current(&mut lab.workspace))) }
                    { press("present-blank", texts::BLACK, handle.press(|lab, _| lab.teach.present.toggle_black(&mut lab.workspace))) }
                    { press("present-fullscreen", texts::FULL_SCREEN, handle.press(|lab, _| lab.workspace.out.push(Effect::FullScreen))) }
                }
                { press("present-leave", texts::EXIT, handle.press(|lab, _| lab.teach.present.leave(&mut lab.workspace))) }
            </div>
            // A caption takes the question's place above the answers.
            if (is_scene || present.has_bet() && lab.teach.present.shown_caption(&lab.workspace).is_some()) && !question.is_empty() { <p class="present-says">{ question }</p> }
            if present.is_blank() {
                <button type="button" class="present-black" data-control="present-unblank" aria-label={texts::UNBLANK} onclick={handle.press(|lab, _| lab.teach.present.toggle_black(&mut lab.workspace))}></button>
            }
        </section>
    }
}
