//! Presenting to a class: the panel that prepares the list, the presenter's bar, and the keyboard shortcuts.

mod adding;
mod scene;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
pub(crate) mod views;

use netsplit_lab::page::keystroke::Keystroke;
use netsplit_lab::page::site_address;
use netsplit_lab::present::Step;
use netsplit_lab::present::list::{self, ANSWERS, Hidden, Kind, Slide, View};
use netsplit_lab::units::SPEEDS;
use netsplit_lab::{Effect, Route};
use web_sys::{HtmlElement, HtmlInputElement};

use crate::widgets::buttons::{press, toggle};
use crate::widgets::dom::use_drawn;
use crate::widgets::fields::words_field;
use crate::widgets::icons::{Icon, button, closer, sign};
use crate::widgets::prelude::*;
use crate::widgets::select::options;

pub(crate) fn key(lab: &Lab, key: &Keystroke, event: &KeyboardEvent) -> Option<fn(&mut Lab, Side)> {
    let (presents, prepares) = (lab.present.is_on(), lab.present.is_preparing());
    if lab.page().help || !(presents || prepares) {
        return None;
    }
    let field = event.target_dyn_into::<HtmlInputElement>();
    let types = field.is_some_and(|field| field.type_() != "range");
    key.find(|sign| -> Option<fn(&mut Lab, Side)> {
        match sign {
            "PageDown" if presents => Some(|lab, _| lab.present.advance(&mut lab.workspace, &mut lab.guided)),
            "PageUp" if presents => Some(|lab, _| lab.present.go_back(&mut lab.workspace, &mut lab.guided)),
            "b" | "." if presents && !types => Some(|lab, _| lab.present.toggle_black(&mut lab.workspace)),
            "1" if presents && !types => Some(|lab, _| count_hands(lab, Some(0))),
            "2" if presents && !types => Some(|lab, _| count_hands(lab, Some(1))),
            "3" if presents && !types => Some(|lab, _| count_hands(lab, Some(2))),
            "4" if lab.present.is_scene_shown() => Some(|lab, _| count_hands(lab, Some(3))),
            "5" if lab.present.is_scene_shown() => Some(|lab, _| count_hands(lab, Some(4))),
            "0" if presents && !types && lab.present.showing().tally != [0; ANSWERS] => {
                Some(|lab, _| count_hands(lab, None))
            }
            "F5" if presents => Some(|lab, _| lab.present.restart_entry(&mut lab.workspace, &mut lab.guided)),
            "PageDown" if lab.present.is_from_link() => {
                Some(|lab, _| lab.present.start_list(&mut lab.workspace, &mut lab.guided))
            }
            "F5" => Some(|lab, _| lab.present.start_list(&mut lab.workspace, &mut lab.guided)),
            // The menu closes first.
            "Escape" if lab.maps[Side::A].menu().is_some() => None,
            "Escape" if presents => Some(|lab, _| lab.present.stop_presenting(&mut lab.workspace)),
            "Escape" if lab.share.card().is_none() => Some(|lab, _| lab.present.toggle_preparing()),
            _ => None,
        }
    })
}

fn count_hands(lab: &mut Lab, answer: Option<usize>) {
    lab.present.count_hands(&mut lab.workspace, &mut lab.guided, answer);
}

#[component]
pub(crate) fn PresentView(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    match &lab.present {
        present if present.is_on() => html! { <>{ bar(lab, handle) }{ scene::frame(lab, handle) }</> },
        present if present.is_preparing() => html! { <Preparation handle={handle.clone()} /> },
        _ => html! {},
    }
}

fn bar(lab: &Lab, handle: &Handle) -> Html {
    let present = &lab.present;
    let (at, question) = (present.at(), present.question());
    let title = present.entry().map_or(&lab.shown_run().session.scenario().title, |entry| &entry.title);
    let is_last = lab.present.is_decided(&lab.workspace, &lab.guided) && present.next_run().is_none();
    let (step, is_scene) =
        (["hidden", "asked", "revealed"][present.step() as usize], lab.present.is_scene_shown());
    let forward = match present.step() {
        _ if present.showing().is_live => texts::BACK_TO_THE_LESSON,
        _ if is_last => texts::THE_END,
        _ if lab.present.is_decided(&lab.workspace, &lab.guided) => texts::NEXT_RUN,
        _ if is_scene => texts::CONTINUE,
        Step::Hidden if !question.is_empty() => texts::ASK,
        _ if present.hides() => texts::REVEAL,
        _ => texts::CONTINUE,
    };
    let view = present.entry().map(|slide| slide.view).filter(|view| *view != View::Cluster);
    let other = view.map(|view| if view == present.showing().view { View::Cluster } else { view });
    let is_start = present.step() == present.first_step() && at.is_none_or(|at| at == 0);
    html! {
        <section class="present-bar" aria-label={texts::PRESENTATION} data-step={step} data-blank={present.is_blank().to_string()}>
            <h1>{ if title.is_empty() { texts::THIS_RUN } else { title } }
                if let Some(at) = at { <span class="present-place">{ texts::place_of(at + 1, present.list().len()) }</span> }
            </h1>
            if present.step() == Step::Hidden && !present.has_bet() && present.kind() == Kind::Runs {
                { words_field(handle, ("present-question", texts::QUESTION.to_owned(), question), move |lab, _, text| lab.present.set_question(&mut lab.workspace.out, at, &text)) }
            }
            <div class="present-keys">
                { for other.map(|view| press("present-view", texts::VIEW_NAMES[view as usize], handle.press(|lab, _| lab.present.toggle_view()))) }
                <button type="button" data-control="present-back" disabled={is_start} onclick={handle.press(|lab, _| lab.present.go_back(&mut lab.workspace, &mut lab.guided))}>{ texts::BACK }</button>
                <button type="button" class="present-next" data-control="present-next" disabled={is_last} aria-disabled={present.is_guarded().then_some("true")}
                    onclick={handle.press(|lab, _| lab.present.advance(&mut lab.workspace, &mut lab.guided))}>{ forward }</button>
                { press("present-blank", texts::BLACK, handle.press(|lab, _| lab.present.toggle_black(&mut lab.workspace))) }
                { press("present-fullscreen", texts::FULL_SCREEN, handle.press(|lab, _| lab.workspace.out.push(Effect::FullScreen))) }
                { button(Icon::CLOSE, texts::STOP_PRESENTING, "present-leave", false, handle.press(|lab, _| lab.present.stop_presenting(&mut lab.workspace))) }
            </div>
            // A caption takes the question's place above the answers.
            if (is_scene || present.has_bet() && lab.present.caption(&lab.workspace).is_some()) && !question.is_empty() { <p class="present-says">{ question }</p> }
            if present.is_blank() {
                <button type="button" class="present-black" data-control="present-unblank" aria-label={texts::UNBLANK} onclick={handle.press(|lab, _| lab.present.toggle_black(&mut lab.workspace))}></button>
            }
        </section>
    }
}

#[component]
fn Preparation(HandleProps { handle }: &HandleProps) -> Html {
    let panel = use_node_ref();
    use_drawn(&panel, (), |panel: &HtmlElement, ()| {
        let _ = panel.focus();
    });
    let lab = handle.read();
    let list = lab.present.list();
    let address = format!("{}{}", lab.page().base, Route::Present(list::write(list)).print());
    let copy = {
        let address = address.clone();
        handle.press(move |lab, _| lab.workspace.out.push(Effect::Copy(address.clone())))
    };
    html! {
        <section class="share present-panel" ref={panel} role="dialog" tabindex="-1" aria-label={texts::PRESENT}>
            <div class="share-head">
                <h2>{ texts::PRESENT }</h2>
                { closer(Some("present-close"), handle.press(|lab, _| lab.present.toggle_preparing())) }
            </div>
            <p class="small">{ texts::PRESENT_SAYS }</p>
            <p class="exports">
                { press("present-run", texts::PRESENT_RUN, handle.press(|lab, _| lab.present.start(&mut lab.workspace))) }
                <button type="button" data-control="present-list" disabled={list.is_empty()} onclick={handle.press(|lab, _| lab.present.start_list(&mut lab.workspace, &mut lab.guided))}>{ texts::PRESENT_LIST }</button>
            </p>
            <p class="exports"><a href={site_address("teach/")} data-control="course">{ texts::LESSON_PLANS }</a>
                <a href={site_address("offline.html")}>{ texts::USE_OFFLINE }</a>
                { press("set-task", texts::CREATE_ASSIGNMENT, handle.press(|lab, _| lab.edit_assignment())) }
                if lab.present.is_from_link() { { press("present-keep", texts::ADD_TO_MY_LIST, handle.press(|lab, _| lab.present.keep_linked_list(&mut lab.workspace.out))) } }</p>
            <h3>{ texts::THE_LIST }</h3>
            if list.is_empty() { <p class="small">{ texts::LIST_EMPTY }</p> }
            <ol class="present-list">{ for list.iter().enumerate().map(|(index, one)| row(index, list.len(), one, handle)) }</ol>
            <adding::Adding handle={handle.clone()} />
            if !list.is_empty() {
                <p class="small">{ texts::LIST_SAYS }</p>
                <p class="exports">
                    { press("present-copy", texts::COPY_LIST, copy) }
                    <a href={address} data-control="present-link">{ texts::LIST_LINK }</a>
                </p>
            }
        </section>
    }
}

fn row(index: usize, of: usize, entry: &Slide, handle: &Handle) -> Html {
    let (place, address) = (index + 1, list::address(entry));
    html! {
        <li key={format!("{index}-{address}")} data-entry={place.to_string()}>
            { words_field(handle, ("entry-title", texts::title_of_run(place), &entry.title), move |lab, _, text| lab.present.set_title(&mut lab.workspace.out, index, &text)) }
            { words_field(handle, ("entry-question", texts::question_about_run(place), &entry.question), move |lab, _, text| lab.present.set_question(&mut lab.workspace.out, Some(index), &text)) }
            if matches!(entry.kind(), Kind::Runs | Kind::Three) { { details(index, entry, handle) } }
            <div class="present-tools">
                { sign("↑".into(), texts::move_up(place), "entry-up", index == 0, handle.press(move |lab, _| lab.present.swap(&mut lab.workspace.out, index.saturating_sub(1)))) }
                { sign("↓".into(), texts::move_down(place), "entry-down", place == of, handle.press(move |lab, _| lab.present.swap(&mut lab.workspace.out, index))) }
                <a href={address} data-control="entry-open" aria-label={texts::open_run(place)}>{ texts::OPEN }</a>
                { button(Icon::CLOSE, texts::remove_run(place), "entry-remove", false, handle.press(move |lab, _| lab.present.remove(&mut lab.workspace.out, index))) }
            </div>
        </li>
    }
}

fn details(index: usize, entry: &Slide, handle: &Handle) -> Html {
    let answer = |(number, text): (usize, &String)| {
        let write = move |lab: &mut Lab, _, text: String| {
            lab.present.change_entry(&mut lab.workspace.out, index, |slide| {
                slide.answers[number] = list::shortened(&text);
            });
        };
        let mark = handle.press(move |lab, _| {
            lab.present.change_entry(&mut lab.workspace.out, index, |slide| {
                slide.right = Some(number).filter(|_| slide.right != Some(number));
            });
        });
        html! {
            <p class="row">{ words_field(handle, ("entry-answer", texts::answer_number(number + 1), text), write) }
                { toggle("entry-right", texts::IS_RIGHT, entry.right == Some(number), mark) }</p>
        }
    };
    let choice = |name: &'static str, label: &'static str, options: Html, set: fn(&mut Slide, &str)| {
        let choose = handle.enter(move |lab, _, text| {
            lab.present.change_entry(&mut lab.workspace.out, index, |slide| set(slide, &text));
        });
        html! { <label>{ label }<select data-control={name} onchange={choose}>{ options }</select></label> }
    };
    let views =
        options(View::ALL.map(|view| (view.name(), texts::VIEW_NAMES[view as usize])), entry.view.name());
    let hidden =
        options(Hidden::ALL.map(|one| (one.name(), texts::HIDDEN[one as usize])), entry.hidden.name());
    let speeds = SPEEDS.iter().map(|speed| (speed.0.to_string(), units::speed(*speed)));
    let speeds = options(
        [("0".to_owned(), texts::FITTING_SPEED.to_owned())].into_iter().chain(speeds),
        &entry.speed.map_or(0, |speed| speed.0).to_string(),
    );
    html! {
        <details data-control="entry-more">
            <summary>{ texts::ANSWERS_AND_VIEW }</summary>
            { for entry.answers.iter().enumerate().map(answer) }
            if entry.kind() == Kind::Runs {
                { choice("entry-view", texts::PROJECTOR_VIEW, views, |slide, name| slide.view = View::find(name).unwrap_or_default()) }
                { choice("entry-hidden", texts::HIDDEN_AT_FIRST, hidden, |slide, name| slide.hidden = Hidden::find(name).unwrap_or_default()) }
                { choice("entry-speed", texts::ITS_SPEED, speeds, |slide, speed| slide.speed = list::speed(speed)) }
                <p class="small">{ texts::STOPS_AT_BOOKMARKS }</p>
            }
        </details>
    }
}
