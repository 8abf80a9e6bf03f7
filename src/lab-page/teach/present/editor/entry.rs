//! One slide in the editor: its title, question, answers and view.

use netsplit_lab::teach::present::Present;
use netsplit_lab::teach::present::list::{self, Hidden, Kind, Slide, View};
use netsplit_lab::units::SPEEDS;

use super::texts;
use super::timing::TimingEditor;
use crate::state::browser::platform;
use crate::state::widgets::buttons::toggle;
use crate::state::widgets::fields::words_field;
use crate::state::widgets::icons::{Icon, button, icon};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

pub(super) fn row(present: &Present, index: usize, entry: &Slide, handle: &Handle) -> Html {
    let (place, address) = (index + 1, list::address(entry));
    let has_details = matches!(entry.kind(), Kind::Runs | Kind::Three);
    let is_expanded = has_details && present.expanded() == Some(index);
    html! {
        <li key={index} data-entry={place.to_string()}>
            { words_field(handle, ("entry-title", texts::title_of_run(place), &entry.title), move |lab, _, text| lab.teach.present.set_title(&mut lab.workspace.out, index, &text)) }
            { words_field(handle, ("entry-question", texts::question_about_run(place), &entry.question), move |lab, _, text| lab.teach.present.set_question(&mut lab.workspace.out, Some(index), &text)) }
            <div class="present-tools">
                if has_details {
                    <button type="button" class="expander" data-control="entry-more" aria-expanded={is_expanded.to_string()} onclick={handle.press(move |lab, _| lab.teach.present.toggle_expanded(index))}>
                        { if entry.kind() == Kind::Runs { texts::EDIT_SLIDE } else { texts::EDIT_ANSWERS } }{ icon(Icon::EXPAND) }
                    </button>
                }
                <button type="button" data-control="entry-share" aria-label={texts::share_slide(place)} onclick={handle.hand_out(move |lab, _| lab.teach.present.share_entry(&mut lab.workspace, index))}>{ texts::SHARE }</button>
                { mover(("entry-up", "↑", texts::move_up(place)), index, index.checked_sub(1), handle) }
                { mover(("entry-down", "↓", texts::move_down(place)), index, (place < present.list().len()).then_some(place), handle) }
                <a href={address} data-control="entry-open" aria-label={texts::open_run(place)}>{ texts::OPEN }</a>
                { button(Icon::DELETE, texts::remove_run(place), "entry-remove", false, handle.press(move |lab, _| lab.teach.present.remove(&mut lab.workspace.out, index))) }
            </div>
            if is_expanded { { details(index, entry, handle) } }
        </li>
    }
}

/// A button that swaps a slide with its neighbour at `to`. Without a neighbour it does nothing, but it isn't `disabled`, because
/// it would lose the focus when its slide arrives at the end of the list.
fn mover(
    (control, arrow, label): (&'static str, &'static str, String),
    from: usize,
    to: Option<usize>,
    handle: &Handle,
) -> Html {
    let id = move |index: usize| format!("{control}-{index}");
    let onclick = handle.listen(move |handle, _| {
        let Some(to) = to else { return };
        handle.act(move |lab, _| lab.teach.present.swap(&mut lab.workspace.out, from.min(to)));
        // The rows stay in place, so the focus can move before the next render, and before the next key.
        platform::focus(&id(to));
    });
    html! {
        <button type="button" class="quiet" id={id(from)} data-control={control} title={label.clone()} aria-label={label}
            aria-disabled={to.is_none().then_some("true")} {onclick}>{ arrow }</button>
    }
}

fn details(index: usize, entry: &Slide, handle: &Handle) -> Html {
    let answer = |(number, text): (usize, &String)| {
        let write = move |lab: &mut Lab, _, text: String| {
            lab.teach.present.change_entry(&mut lab.workspace.out, index, |slide| {
                slide.answers[number] = list::shortened(&text);
            });
        };
        let mark = handle.press(move |lab, _| {
            lab.teach.present.change_entry(&mut lab.workspace.out, index, |slide| {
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
            lab.teach.present.change_entry(&mut lab.workspace.out, index, |slide| set(slide, &text));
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
        <div class="slide-details">
            if entry.kind() == Kind::Runs { <TimingEditor handle={handle.clone()} {index} /> }
            <h4>{ texts::ANSWERS_TO_CHOOSE_FROM }</h4>
            { for entry.answers.iter().enumerate().map(answer) }
            if entry.kind() == Kind::Runs {
                <h4>{ texts::VIEW_AND_SPEED }</h4>
                { choice("entry-view", texts::PROJECTOR_VIEW, views, |slide, name| slide.view = View::find(name).unwrap_or_default()) }
                { choice("entry-hidden", texts::HIDDEN_AT_FIRST, hidden, |slide, name| slide.hidden = Hidden::find(name).unwrap_or_default()) }
                { choice("entry-speed", texts::ITS_SPEED, speeds, |slide, speed| slide.speed = list::speed(speed)) }
            }
        </div>
    }
}
