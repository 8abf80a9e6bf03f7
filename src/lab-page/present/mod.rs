//! In front of a class: the panel that prepares a list, and the bar while presenting.

mod adding;
mod scene;
#[cfg(test)]
mod tests;
pub(crate) mod views;

use netsplit_lab::page::keystroke::Keystroke;
use netsplit_lab::present::Step;
use netsplit_lab::present::list::{self, ANSWERS, Hidden, Kind, Slide, View};
use netsplit_lab::units::SPEEDS;
use netsplit_lab::{Effect, Route};
use web_sys::{HtmlElement, HtmlInputElement};

use crate::widgets::fields::{options, press, toggle, use_drawn, words_field};
use crate::widgets::icons::{Icon, button, closer, sign};
use crate::widgets::prelude::*;

pub(crate) fn key(lab: &Lab, key: &Keystroke, event: &KeyboardEvent) -> Option<fn(&mut Lab)> {
    let (presents, prepares) = (lab.present().on, lab.present().preparing);
    if lab.page().help || !(presents || prepares) {
        return None;
    }
    let field = event.target_dyn_into::<HtmlInputElement>();
    let types = field.is_some_and(|field| field.type_() != "range");
    key.find(|sign| -> Option<fn(&mut Lab)> {
        match sign {
            "PageDown" if presents => Some(Lab::tell_on),
            "PageUp" if presents => Some(Lab::tell_back),
            "b" | "." if presents && !types => Some(Lab::toggle_black),
            "1" if presents && !types => Some(|lab| lab.count_hands(Some(0))),
            "2" if presents && !types => Some(|lab| lab.count_hands(Some(1))),
            "3" if presents && !types => Some(|lab| lab.count_hands(Some(2))),
            "4" if lab.is_scene_shown() => Some(|lab| lab.count_hands(Some(3))),
            "5" if lab.is_scene_shown() => Some(|lab| lab.count_hands(Some(4))),
            "0" if presents && !types && lab.present().showing.tally != [0; ANSWERS] => {
                Some(|lab| lab.count_hands(None))
            }
            "F5" if presents => Some(Lab::ask_again),
            "PageDown" if lab.present().lent => Some(Lab::present_list),
            "F5" => Some(Lab::present_list),
            // The menu closes first.
            "Escape" if lab.run().ground.menu.is_some() => None,
            "Escape" if presents => Some(Lab::leave_wall),
            "Escape" if lab.share().is_none() => Some(Lab::toggle_preparing),
            _ => None,
        }
    })
}

#[component]
pub(crate) fn PresentView(LiveProps { live }: &LiveProps) -> Html {
    let lab = &*live.read();
    match lab.present() {
        present if present.on => html! { <>{ bar(lab, live) }{ scene::frame(lab, live) }</> },
        present if present.preparing => html! { <Preparation live={live.clone()} /> },
        _ => html! {},
    }
}

fn bar(lab: &Lab, live: &Live) -> Html {
    let present = lab.present();
    let (at, question) = (present.at, present.question());
    let title = present.entry().map_or(&lab.run().session.scenario().title, |entry| &entry.title);
    let is_last = lab.is_decided() && present.next_run().is_none();
    let (step, is_scene) = (["hidden", "asked", "revealed"][present.step as usize], lab.is_scene_shown());
    let forward = match present.step {
        _ if present.showing.is_live => texts::BACK_TO_THE_LESSON,
        _ if is_last => texts::THE_END,
        _ if lab.is_decided() => texts::NEXT_RUN,
        _ if is_scene => texts::PLAY_ON,
        Step::Hidden if !question.is_empty() => texts::ASK,
        _ if present.hides() => texts::REVEAL,
        _ => texts::PLAY_ON,
    };
    let view = present.entry().map(|slide| slide.view).filter(|view| *view != View::Cluster);
    let other = view.map(|view| if view == present.showing.view { View::Cluster } else { view });
    let is_start = present.step == present.first_step() && at.is_none_or(|at| at == 0);
    html! {
        <section class="present-bar" aria-label={texts::PRESENTATION} data-step={step} data-blank={present.blank.to_string()}>
            <h1>{ if title.is_empty() { texts::THIS_RUN } else { title } }
                if let Some(at) = at { <span class="present-place">{ texts::place_of(at + 1, present.list.len()) }</span> }
            </h1>
            if present.step == Step::Hidden && !present.has_bet() && present.kind() == Kind::Runs {
                { words_field(live, ("present-question", texts::QUESTION.to_owned(), question), move |lab, text| lab.ask_class(at, &text)) }
            }
            <div class="present-keys">
                { for other.map(|view| press("present-view", texts::WALL_VIEWS[view as usize], live.press(Lab::toggle_wall_view))) }
                <button type="button" data-control="present-back" disabled={is_start} onclick={live.press(Lab::tell_back)}>{ texts::BACK }</button>
                <button type="button" class="present-next" data-control="present-next" disabled={is_last} aria-disabled={present.is_guarded().then_some("true")}
                    onclick={live.press(Lab::tell_on)}>{ forward }</button>
                { press("present-blank", texts::BLACK, live.press(Lab::toggle_black)) }
                { press("present-fullscreen", texts::FULL_SCREEN, live.press(|lab| lab.ask(Effect::FullScreen))) }
                { button(Icon::CLOSE, texts::STOP_PRESENTING, "present-leave", false, live.press(Lab::leave_wall)) }
            </div>
            // A caption takes the question's place above the answers.
            if (is_scene || present.has_bet() && lab.wall_caption().is_some()) && !question.is_empty() { <p class="present-says">{ question }</p> }
            if present.blank {
                <button type="button" class="present-black" data-control="present-unblank" aria-label={texts::WALL_IS_BLACK} onclick={live.press(Lab::toggle_black)}></button>
            }
        </section>
    }
}

#[component]
fn Preparation(LiveProps { live }: &LiveProps) -> Html {
    let panel = use_node_ref();
    use_drawn(&panel, (), |panel: &HtmlElement, ()| {
        let _ = panel.focus();
    });
    let lab = live.read();
    let list = &lab.present().list;
    let address = format!("{}{}", lab.page().base, Route::Present(list::write(list)).print());
    let copy = {
        let address = address.clone();
        live.press(move |lab| lab.ask(Effect::Copy(address.clone())))
    };
    html! {
        <section class="share present-panel" ref={panel} role="dialog" tabindex="-1" aria-label={texts::PRESENT}>
            <div class="share-head">
                <h2>{ texts::PRESENT }</h2>
                { closer(Some("present-close"), live.press(Lab::toggle_preparing)) }
            </div>
            <p class="small">{ texts::PRESENT_SAYS }</p>
            <p class="exports">
                { press("present-run", texts::PRESENT_RUN, live.press(Lab::present_run)) }
                <button type="button" data-control="present-list" disabled={list.is_empty()} onclick={live.press(Lab::present_list)}>{ texts::PRESENT_LIST }</button>
            </p>
            <p class="exports"><a href="course.html" data-control="course">{ texts::READY_LESSONS }</a>
                <a href="offline.html">{ texts::WITHOUT_A_NETWORK }</a>
                { press("set-task", texts::SET_A_TASK, live.press(Lab::set_task)) }
                if lab.present().lent { { press("present-keep", texts::ADD_TO_MY_LIST, live.press(Lab::keep_lent_list)) } }</p>
            <h3>{ texts::THE_LIST }</h3>
            if list.is_empty() { <p class="small">{ texts::LIST_EMPTY }</p> }
            <ol class="present-list">{ for list.iter().enumerate().map(|(index, one)| row(index, list.len(), one, live)) }</ol>
            <adding::Adding live={live.clone()} />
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

fn row(index: usize, of: usize, entry: &Slide, live: &Live) -> Html {
    let (place, address) = (index + 1, list::address(entry));
    html! {
        <li key={format!("{index}-{address}")} data-entry={place.to_string()}>
            { words_field(live, ("entry-title", texts::title_of_run(place), &entry.title), move |lab, text| lab.title_listed(index, &text)) }
            { words_field(live, ("entry-question", texts::question_about_run(place), &entry.question), move |lab, text| lab.ask_class(Some(index), &text)) }
            if matches!(entry.kind(), Kind::Runs | Kind::Three) { { details(index, entry, live) } }
            <div class="present-tools">
                { sign("↑".into(), texts::move_up(place), "entry-up", index == 0, live.press(move |lab| lab.swap_listed(index.saturating_sub(1)))) }
                { sign("↓".into(), texts::move_down(place), "entry-down", place == of, live.press(move |lab| lab.swap_listed(index))) }
                <a href={address} data-control="entry-open" aria-label={texts::open_run(place)}>{ texts::OPEN }</a>
                { button(Icon::CLOSE, texts::remove_run(place), "entry-remove", false, live.press(move |lab| lab.unlist(index))) }
            </div>
        </li>
    }
}

fn details(index: usize, entry: &Slide, live: &Live) -> Html {
    let answer = |(number, text): (usize, &String)| {
        let write = move |lab: &mut Lab, text: String| {
            lab.change_entry(index, |slide| slide.answers[number] = list::shortened(&text));
        };
        let mark = live.press(move |lab| {
            lab.change_entry(index, |slide| {
                slide.right = Some(number).filter(|_| slide.right != Some(number));
            });
        });
        html! {
            <p class="row">{ words_field(live, ("entry-answer", texts::answer_number(number + 1), text), write) }
                { toggle("entry-right", texts::IS_RIGHT, entry.right == Some(number), mark) }</p>
        }
    };
    let choice = |name: &'static str, label: &'static str, options: Html, set: fn(&mut Slide, &str)| {
        let choose = live.enter(move |lab, text| lab.change_entry(index, |slide| set(slide, &text)));
        html! { <label>{ label }<select data-control={name} onchange={choose}>{ options }</select></label> }
    };
    let views =
        options(View::ALL.map(|view| (view.name(), texts::WALL_VIEWS[view as usize])), entry.view.name());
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
                { choice("entry-view", texts::ON_THE_WALL, views, |slide, name| slide.view = View::find(name).unwrap_or_default()) }
                { choice("entry-hidden", texts::HIDDEN_AT_FIRST, hidden, |slide, name| slide.hidden = Hidden::find(name).unwrap_or_default()) }
                { choice("entry-speed", texts::ITS_SPEED, speeds, |slide, speed| slide.speed = list::speed(speed)) }
                <p class="small">{ texts::STOPS_AT_BOOKMARKS }</p>
            }
        </details>
    }
}
