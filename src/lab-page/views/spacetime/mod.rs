//! The space-time diagram (Lamport, 1978): a line for every node and client, an arrow for every message. It is painted on a
//! canvas at every frame; screen readers get it in words.

use gloo::utils::{document, window};
use netsplit_lab::views::spacetime::drawing::draw;
use netsplit_lab::views::spacetime::narration;
use netsplit_lab::views::spacetime::picture::{Picture, Role};
use netsplit_sim::trace::{REQUEST, RESPONSE};
use wasm_bindgen::JsCast;

use super::texts;
use crate::browser::diagram_input::{Gesture, scale, use_gestures};
use crate::map::canvas::Painter;
use crate::views::time_window::{window_buttons, window_key};
use crate::widgets::buttons::link;
use crate::widgets::dom::{set_lengths, use_drawn};
use crate::widgets::handle::act;
use crate::widgets::prelude::*;
use crate::widgets::terms::linked;

pub(crate) const PANEL: PanelView = PanelView::new::<SpaceTime>(Panel::SPACE_TIME, texts::SPACE_TIME_TAB);

const CANVAS: &str = "spacetime-canvas";
/// In the diagram's units.
const FONT_SIZE: u8 = 13;

#[component]
fn SpaceTime(HandleProps { handle }: &HandleProps) -> Html {
    let (frame, ground) = (use_node_ref(), use_node_ref());
    let gesture = handle.on(|lab, side, gesture| match gesture {
        Gesture::Window(change) => lab.views[side].spacetime.change_window(&lab.workspace.runs[side], change),
        Gesture::Sized(size) => lab.views[side].spacetime.resize(size),
        Gesture::Pressed(at, by_finger) => lab.views[side].spacetime.click(
            &mut lab.workspace.runs[side],
            at,
            by_finger,
            &mut lab.workspace.out,
        ),
    });
    use_gestures(&frame, &ground, gesture);
    let picture = handle.look(|lab, side| lab.views[side].spacetime.picture(&lab.workspace.runs[side]));
    use_drawn(&ground, picture.size, |ground, size| {
        set_lengths(ground, &[("height", size.height * scale())]);
    });
    let lab = &*handle.read();
    let (run, state) = (lab.shown_run(), &lab.shown_views().spacetime);
    let (selected, causes) = (narration::selected(run, state), narration::causes(run, state, &picture));
    let note = narration::note(run, state, &picture);
    // A screen reader user couldn't follow a list that keeps changing.
    let narrated = if lab.clock().playing { Vec::new() } else { narration::events(run, &picture) };
    let has_place = !state.causality().is_empty();
    // An operation has two events, each with its own past and future.
    let is_event = !matches!(run.selected, Some(Selected::Operation(_)));
    let one = state.causality().first().filter(|_| is_event);
    let dot = picture.dots.iter().find(|dot| dot.role == Role::Selected);
    let has_selection = !selected.is_empty();
    let onkeydown = handle.keys(move |sign, shift| {
        if let Some(change) = window_key(sign, shift) {
            return act(move |lab, side| {
                lab.views[side].spacetime.change_window(&lab.workspace.runs[side], change);
            });
        }
        match sign {
            "ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown" | "Home" | "End" => {
                let sign = sign.to_owned();
                act(move |lab, side| {
                    lab.views[side].spacetime.move_selection(
                        &mut lab.workspace.runs[side],
                        &sign,
                        &mut lab.workspace.out,
                    );
                })
            }
            "Escape" if has_selection => act(|lab, side| lab.run_mut(side).select(None)),
            "h" => act(|lab, side| lab.views[side].spacetime.toggle_routine()),
            "Enter" if has_place => {
                act(|lab, side| lab.views[side].spacetime.go_to_selected(&mut lab.workspace, side))
            }
            _ => None,
        }
    });
    html! {
        <div class="spacetime">
            <div class="st-bar">
                { window_buttons(state.window().follow, &handle.on(|lab, side, intent| lab.views[side].spacetime.change_window(&lab.workspace.runs[side], intent))) }
                <button type="button" data-control="spacetime-fold" aria-pressed={(!state.shows_routine()).to_string()}
                    title={texts::HIDE_HEARTBEATS_HINT}
                    onclick={handle.press(|lab, side| lab.views[side].spacetime.toggle_routine())}>{ texts::HIDE_HEARTBEATS }</button>
                { kinds(lab, handle) }
            </div>
            <div class="st-words">
                if selected.is_empty() {
                    <p class="st-legend">{ texts::SPACE_TIME_LEGEND }
                        <span class="st-shapes">{ texts::SPACE_TIME_SHAPES }</span>
                        { linked(texts::SPACE_TIME_HINT) }</p>
                } else {
                    <p class="st-selected">{ selected }
                        if has_place { { link("spacetime-go", texts::GO_THERE, handle.press(|lab, side| lab.views[side].spacetime.go_to_selected(&mut lab.workspace, side))) } }
                    </p>
                    if !causes.is_empty() {
                        <p class="st-causes">
                            if one.is_some() {
                                <span class="st-key past">{ texts::BEFORE }</span><span class="st-key future">{ texts::AFTER }</span>
                            }
                            { causes }
                        </p>
                    }
                }
                if !note.is_empty() { <p class="st-note">{ note }</p> }
            </div>
            <div class="st-frame" ref={frame}>
                <div class="st-ground" ref={ground} id="spacetime" tabindex="0" role="application"
                    aria-label={texts::SPACE_TIME_DIAGRAM} aria-roledescription={texts::DIAGRAM} aria-describedby="st-summary st-keys"
                    data-follows={state.window().follow.to_string()} data-folded={(!state.shows_routine()).to_string()}
                    data-events={picture.dots.len().to_string()} data-arrows={picture.arrows.len().to_string()}
                    data-left-out={picture.left_out.to_string()} data-bands={picture.bands.len().to_string()}
                    data-event={dot.map(|dot| dot.event.0.to_string())}
                    data-x={dot.map(|dot| format!("{:.1}", dot.at.x))}
                    data-y={dot.map(|dot| format!("{:.1}", dot.at.y))}
                    data-before={one.map(|one| one.before.to_string())} data-after={one.map(|one| one.after.to_string())}
                    data-concurrent={one.map(|one| one.concurrent.to_string())}
                    {onkeydown}>
                    <canvas id={CANVAS} aria-hidden="true"></canvas>
                </div>
            </div>
            <p class="unseen" id="st-summary">{ narration::summary(state, &picture) }</p>
            <p class="unseen" id="st-keys">{ texts::SPACE_TIME_KEYS }</p>
            if !narrated.is_empty() {
                <ol class="unseen" aria-label={texts::EVENTS_IN_VIEW}>
                    { for narrated.into_iter().map(|(event, text)| html! {
                        <li data-event={event.0.to_string()}
                            aria-current={(run.selected == Some(Selected::Event(event))).then_some("true")}>{ text }</li>
                    }) }
                </ol>
            }
        </div>
    }
}

fn kinds(lab: &Lab, handle: &Handle) -> Html {
    let about = lab.shown_run().session.about();
    let labels = [REQUEST, RESPONSE].into_iter().chain(0..about.messages.len() as u8);
    let is_hidden = |label: u8| lab.shown_views().spacetime.hidden().contains(&label);
    let hidden = labels.clone().filter(|label| is_hidden(*label)).count();
    html! {
        <details class="st-kinds" data-control="spacetime-kinds">
            <summary>{ texts::MESSAGE_TYPES }if hidden > 0 { { texts::hidden(hidden) } }</summary>
            <div class="st-list" role="group" aria-label={texts::MESSAGES_TO_SHOW}>
                { for labels.map(|label| {
                    let toggle = handle.on(move |lab, side, _: Event| lab.views[side].spacetime.toggle_messages(label));
                    html! {
                        <label><input type="checkbox" data-control={format!("kind-{label}")} checked={!is_hidden(label)} onchange={toggle} />{ describe::message_kind(label, about) }</label>
                    }
                }) }
                if hidden > 0 { <button type="button" onclick={handle.press(|lab, side| lab.views[side].spacetime.show_all_messages())}>{ texts::SHOW_ALL }</button> }
            </div>
        </details>
    }
}

#[derive(Default)]
pub(crate) struct Diagram {
    brush: Option<Painter>,
    /// The picture that was last painted, and its pixel ratio.
    shown: Option<(Picture, f64)>,
}

impl Diagram {
    pub(crate) fn read_colours(&mut self) {
        *self = Self::default();
    }

    /// Paints the diagram if it is open and has changed.
    pub(crate) fn show(&mut self, handle: &Handle) {
        let mut lab = handle.write();
        if !lab.page().is_open(Panel::SPACE_TIME) {
            return *self = Self::default();
        }
        let canvas = document().get_element_by_id(CANVAS).and_then(|canvas| canvas.dyn_into().ok());
        if canvas.is_none() || self.brush.as_ref().map(|brush| &brush.canvas) != canvas.as_ref() {
            *self = Self {
                brush: canvas.and_then(Painter::new).map(|brush| brush.with_font_size(FONT_SIZE)),
                shown: None,
            };
        }
        let Some(brush) = &mut self.brush else { return };
        let (side, lab) = (lab.shown_side(), &mut *lab);
        let picture = lab.views[side].spacetime.picture(&lab.workspace.runs[side]);
        let scale = scale();
        let shown = Some((picture, scale * window().device_pixel_ratio().clamp(1.0, 3.0)));
        if self.shown == shown {
            return;
        }
        self.shown = shown;
        if let Some((picture, ratio)) = &self.shown {
            let size = picture.size;
            set_lengths(&brush.canvas, &[("width", size.width * scale), ("height", size.height * scale)]);
            brush.begin(size, *ratio);
            draw(picture, brush);
        }
    }
}

#[cfg(test)]
mod tests;
