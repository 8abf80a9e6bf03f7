//! The space-time diagram: its drawing, its keys, and the sentences around it. It is a panel, and a view in presentations and
//! embeds.

mod toolbar;

use netsplit_diagram::view::Bands;
use netsplit_diagram_page::{DiagramView, Input};
use netsplit_lab::inspect::views::spacetime::select::Move;
use netsplit_lab::inspect::views::spacetime::{narration, picture};
use web_sys::Element;

use super::texts;
use crate::inspect::views::time_window::window_key;
use crate::state::browser::diagram_input::{Gesture, is_vertical, use_gestures};
use crate::state::browser::platform::OF_B;
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::handle::{Act, act};
use crate::state::widgets::prelude::*;
use crate::state::widgets::terms::linked;

pub(crate) const PANEL: PanelView = PanelView::new::<Diagram>(Panel::SPACE_TIME, texts::SPACE_TIME_TAB);

#[component]
pub(crate) fn Diagram(HandleProps { handle }: &HandleProps) -> Html {
    let ground = use_node_ref();
    let width = use_state_eq(|| 600.0);
    let sized = width.setter();
    let gesture = handle.listen(move |handle, gesture| match gesture {
        Gesture::Window(intent) => {
            handle.act(move |lab, side| {
                lab.inspect.views[side].spacetime.move_axis(&lab.workspace.runs[side], intent);
            });
        }
        // A view that is off screen has no size.
        Gesture::Sized(size) if size.width >= 1.0 => sized.set(size.width),
        Gesture::Sized(_) => {}
        Gesture::Pressed(at) => handle.act(move |lab, side| {
            if let Some(name) = lab.inspect.views[side].spacetime.name_at(at) {
                select(lab, side, Some(name));
            }
        }),
    });
    use_gestures(&ground, &ground, gesture);
    let is_first_render = use_mut_ref(|| true).replace(false);
    let (violation, witness) = handle.look(|lab, side| {
        if is_first_render {
            lab.inspect.views[side].spacetime.open();
        }
        lab.inspect.update_diagram(&lab.workspace, side);
        netsplit_lab::inspect::violation(&mut lab.workspace, side).unzip()
    });
    let (drawer, width) = (handle.clone(), *width);
    let draw = Callback::from(move |canvas| {
        drawer.look(|lab, side| {
            // The run may have moved on, if this is for a new size.
            lab.inspect.update_diagram(&lab.workspace, side);
            lab.inspect.views[side].spacetime.picture(
                &lab.workspace.runs[side],
                canvas,
                width,
                witness.clone().unwrap_or_default(),
            )
        })
    });
    let lab = &*handle.read();
    let side = handle.side(lab);
    let (run, state) = (lab.run(side), &lab.inspect.views[side].spacetime);
    // An operation has two events, each with its own past and future.
    let one = state.causality().first().filter(|_| run.selected_operation().is_none());
    // A screen reader user couldn't follow a list that keeps changing.
    let shown = state.shown().filter(|_| !lab.clock().playing && state.dragged().is_none());
    let events = shown
        .map(|(recording, view)| netsplit_diagram::narration::events(recording, view))
        .unwrap_or_default();
    let (selection, element) = ([run.selected.is_some(), !state.causality().is_empty()], ground.clone());
    let onkeydown = handle.keys(move |sign, shift| {
        key_action(
            sign,
            shift,
            element.cast::<Element>().is_some_and(|ground| is_vertical(&ground)),
            selection,
        )
    });
    let [id, summary, keys] = ["spacetime", "st-summary", "st-keys"]
        .map(|id| format!("{}{id}", if side == Side::A { "" } else { OF_B }));
    html! {
        <div class={classes!("spacetime", (state.filter.bands == Some(Bands::Events)).then_some("st-events"))}>
            { toolbar::toolbar(lab, handle, violation) }
            <div class="st-ground" ref={ground} {id} tabindex="0" role="application"
                aria-label={texts::SPACE_TIME_DIAGRAM} aria-roledescription={texts::DIAGRAM} aria-describedby={format!("{summary} {keys}")}
                data-follows={state.window().follow.to_string()}
                data-event={run.selected_event().map(|(id, _)| id.0.to_string())}
                data-message={state.selected_message(run).map(|message| message.id.0.to_string())}
                data-before={one.map(|one| one.before.to_string())} data-after={one.map(|one| one.after.to_string())}
                data-concurrent={one.map(|one| one.concurrent.to_string())}
                {onkeydown}>
                <DiagramView {draw} {events} input={handle.on(take)} />
            </div>
            { words(lab, handle) }
            <p class="unseen" id={summary}>{ narration::summary(run, state) }</p>
            <p class="unseen" id={keys}>{ texts::SPACE_TIME_KEYS }</p>
        </div>
    }
}

fn take(lab: &mut Lab, side: Side, input: Input) {
    // Several inputs can come between two renders.
    if matches!(input, Input::Grab(_)) {
        lab.inspect.update_diagram(&lab.workspace, side);
    }
    let (state, workspace) = (&mut lab.inspect.views[side].spacetime, &mut lab.workspace);
    match input {
        Input::Grab(grip) => state.grab(workspace, side, &grip.handle),
        Input::Move(to) => state.drag(workspace, side, to),
        Input::Release => state.release(),
        Input::Choose(menu, choice) => state.choose(workspace, side, menu.message, choice),
        // A lane's name is selected by the press that comes before this tap.
        Input::Tap(None) if workspace.runs[side].selected_endpoint().is_some() => {}
        Input::Tap(mark) => select(lab, side, mark.map(picture::selection)),
    }
}

fn select(lab: &mut Lab, side: Side, selected: Option<Selected>) {
    lab.inspect.views[side].spacetime.select(&mut lab.workspace.runs[side], selected, &mut lab.workspace.out);
}

/// The line below the diagram: the selection and its edits, or else a hint.
fn words(lab: &Lab, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let (run, state) = (lab.run(side), &lab.inspect.views[side].spacetime);
    let (selected, causes) = (narration::selected(run, state), narration::causes(run, state));
    let note = narration::note(run, state);
    let choices = state.menu(run).into_iter().flat_map(|menu| {
        let message = menu.message;
        menu.choices.into_iter().map(move |choice| {
            let choose = handle.press(move |lab, side| {
                lab.inspect.views[side].spacetime.choose(&mut lab.workspace, side, message, choice);
            });
            press(format!("message-{}", choice.id()), choice.label(), choose)
        })
    });
    html! {
        <div class="st-words" tabindex="0" role="group" aria-label={texts::SELECTION}>
            if !selected.is_empty() {
                <p class="st-selected">{ for choices }{ selected }
                    if !state.causality().is_empty() {
                        { link("spacetime-go", texts::GO_THERE, handle.press(|lab, side| lab.inspect.views[side].spacetime.go_to_selected(&mut lab.workspace, side))) }
                    }
                </p>
                if !causes.is_empty() {
                    <p class="st-causes">
                        if run.selected_operation().is_none() {
                            <span class="st-key past">{ texts::BEFORE }</span><span class="st-key future">{ texts::AFTER }</span>
                        }
                        { causes }
                    </p>
                }
            } else if note.is_empty() {
                <p class="st-legend">{ linked(texts::SPACE_TIME_HINT) }</p>
            }
            if !note.is_empty() { <p class="st-note">{ note }</p> }
        </div>
    }
}

fn key_action(
    sign: &str,
    shift: bool,
    is_vertical: bool,
    [has_selection, has_place]: [bool; 2],
) -> Option<Act> {
    // Where time runs down, the arrow keys swap their meanings.
    let sign = match sign {
        "ArrowUp" if is_vertical => "ArrowLeft",
        "ArrowDown" if is_vertical => "ArrowRight",
        "ArrowLeft" if is_vertical => "ArrowUp",
        "ArrowRight" if is_vertical => "ArrowDown",
        sign => sign,
    };
    if let Some(intent) = window_key(sign, shift) {
        return act(move |lab, side| {
            lab.inspect.views[side].spacetime.move_axis(&lab.workspace.runs[side], intent);
        });
    }
    let step = match sign {
        "ArrowLeft" => Move::Earlier,
        "ArrowRight" => Move::Later,
        "ArrowUp" => Move::PreviousLane,
        "ArrowDown" => Move::NextLane,
        "Home" => Move::First,
        "End" => Move::Last,
        "Escape" if has_selection => return act(|lab, side| select(lab, side, None)),
        "h" => return act(|lab, side| lab.inspect.views[side].spacetime.filter.shows_heartbeats ^= true),
        "Enter" if has_place => {
            return act(|lab, side| {
                lab.inspect.views[side].spacetime.go_to_selected(&mut lab.workspace, side);
            });
        }
        _ => return None,
    };
    act(move |lab, side| {
        lab.inspect.views[side].spacetime.move_selection(
            &mut lab.workspace.runs[side],
            step,
            &mut lab.workspace.out,
        );
    })
}

#[cfg(test)]
mod tests;
