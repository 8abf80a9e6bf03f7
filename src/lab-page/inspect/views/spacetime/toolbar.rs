//! The controls above the diagram: what it follows, its window, what it shows, and saving it.

use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::view::Bands;
use netsplit_lab::inspect::views::spacetime::filter::Filter;
use netsplit_lab::inspect::views::spacetime::narration;
use netsplit_sim::trace::{REQUEST, RESPONSE};

use super::texts;
use crate::inspect::views::time_window::window_buttons;
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

const EVERYTHING: &str = "everything";
const TIMESTAMPS: [(&str, &str, Option<Timestamps>); 4] = [
    ("none", texts::NO_TIMESTAMPS, None),
    ("lamport", texts::LAMPORT_TIMESTAMPS, Some(Timestamps::Lamport)),
    ("lamport-with-name", texts::LAMPORT_WITH_NAMES, Some(Timestamps::LamportWithName)),
    ("vector", texts::VECTOR_TIMESTAMPS, Some(Timestamps::Vector)),
];

const BANDS: [(&str, &str, Option<Bands>); 4] = [
    ("automatic", texts::VALUES_OR_ROLES, None),
    ("values", texts::VALUES_ON_LANES, Some(Bands::Values)),
    ("roles", texts::ROLES_ON_LANES, Some(Bands::Roles)),
    ("events", texts::EVENTS_ON_LANES, Some(Bands::Events)),
];

/// A dropdown for one setting of the filter. Each choice has an id, a text and a value.
fn setting<T: Copy + PartialEq + 'static>(
    [control, label]: [&'static str; 2],
    choices: [(&'static str, &'static str, T); 4],
    (now, set): (T, fn(&mut Filter, T)),
    handle: &Handle,
) -> Html {
    let onchange = handle.enter(move |lab, side, id| {
        if let Some((.., value)) = choices.into_iter().find(|(own, ..)| *own == id) {
            set(&mut lab.inspect.views[side].spacetime.filter, value);
        }
    });
    let chosen = choices.into_iter().find(|(.., value)| *value == now).map_or("", |(id, ..)| id);
    html! { <select data-control={control} aria-label={label} {onchange}>{ options(choices.map(|(id, text, _)| (id, text)), chosen) }</select> }
}

/// `violation` is the title of the guarantee whose witness is drawn.
pub(super) fn toolbar(lab: &Lab, handle: &Handle, violation: Option<&str>) -> Html {
    let side = handle.side(lab);
    let (run, state) = (lab.run(side), &lab.inspect.views[side].spacetime);
    let menu = state.follow_menu(run, violation);
    let entries: Vec<_> = menu.iter().map(|(followed, text)| (followed.id(), text.clone())).collect();
    let choose = handle.enter(move |lab, side, id| {
        let followed = menu.iter().map(|(followed, _)| *followed).find(|followed| followed.id() == id);
        lab.inspect.views[side].spacetime.follow(&mut lab.workspace.runs[side], followed);
    });
    // The entries change as the run plays, and an open menu has to hold still.
    let pause = handle.on(|lab, _, _: PointerEvent| lab.pause());
    let chosen = state.followed().map_or(EVERYTHING.to_owned(), |followed| followed.id());
    let everything = [(EVERYTHING.to_owned(), texts::EVERYTHING.to_owned())];
    let option = |(id, text): (String, String)| html! { <option key={id.clone()} selected={id == chosen} value={id.clone()}>{ text }</option> };
    let save = |format: &'static str| handle.hand_out(move |lab, side| lab.save_diagram(side, format));
    html! {
        <div class="st-bar">
            <label class="st-follow">{ texts::FOLLOW }
                <select data-control="spacetime-follow" onchange={choose} onpointerdown={pause}>{ for everything.into_iter().chain(entries).map(option) }</select>
            </label>
            <span class="st-count">{ narration::share(run, state) }</span>
            <span class="st-window">
                { window_buttons(state.window().follow, &handle.on(|lab, side, intent| lab.inspect.views[side].spacetime.move_axis(&lab.workspace.runs[side], intent))) }
            </span>
            { filters(lab, handle) }
            <span class="st-save" role="group" aria-label={texts::SAVE_FOR_A_SLIDE} title={texts::SAVE_FOR_A_SLIDE}>
                { press("spacetime-svg", "SVG", save("svg")) }{ press("spacetime-png", "PNG", save("png")) }
            </span>
        </div>
    }
}

fn filters(lab: &Lab, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let (run, filter) = (lab.run(side), &lab.inspect.views[side].spacetime.filter);
    let check = |control: String, text: &str, checked: bool, onchange: Callback<Event>| {
        html! { <label><input type="checkbox" data-control={control} {checked} {onchange} />{ text }</label> }
    };
    let about = run.session.about();
    let kinds = [REQUEST, RESPONSE].into_iter().chain(0..about.messages.len() as u8).map(|label| {
        let kind = describe::message_kind(label, about);
        let toggle =
            handle.on(move |lab, side, _| lab.inspect.views[side].spacetime.filter.toggle_kind(kind));
        check(format!("kind-{label}"), kind, filter.shows_kind(kind), toggle)
    });
    let lanes = run.shown_names.endpoints().into_iter().map(|lane| {
        let (name, toggle) = (
            run.shown_names.endpoint(lane),
            handle.on(move |lab, side, _| lab.inspect.views[side].spacetime.filter.toggle_lane(lane)),
        );
        check(format!("lane-{name}"), name, filter.shows_lane(lane), toggle)
    });
    let hidden = filter.hidden_count();
    html! {
        <details class="st-kinds" data-control="spacetime-kinds">
            <summary>{ texts::SHOW }if hidden > 0 { { texts::hidden(hidden) } }</summary>
            <div class="st-list">
                <div>
                    { check("spacetime-fold".to_owned(), texts::HIDE_HEARTBEATS, !filter.shows_heartbeats,
                        handle.on(|lab, side, _| lab.inspect.views[side].spacetime.filter.shows_heartbeats ^= true)) }
                    { check("spacetime-repeats".to_owned(), texts::HIDE_REPEATS, filter.hides_repeats,
                        handle.on(|lab, side, _| lab.inspect.views[side].spacetime.filter.hides_repeats ^= true)) }
                    { setting(["spacetime-timestamps", texts::TIMESTAMPS], TIMESTAMPS, (filter.timestamps, |filter, kind| filter.timestamps = kind), handle) }
                    { setting(["spacetime-bands", texts::BANDS], BANDS, (filter.bands, |filter, bands| filter.bands = bands), handle) }
                    if hidden > 0 { { press("spacetime-show-all", texts::SHOW_ALL, handle.press(|lab, side| lab.inspect.views[side].spacetime.filter.show_all())) } }
                </div>
                <fieldset><legend>{ texts::LANES }</legend>{ for lanes }</fieldset>
                <fieldset><legend>{ texts::MESSAGE_TYPES }</legend>{ for kinds }</fieldset>
            </div>
        </details>
    }
}
