//! The time bar: play, step, speed, scrub, undo.

use netsplit_lab::state::playback;
use netsplit_lab::state::workspace::locks::{Lock, REASON};
use netsplit_lab::units::{self, SPEEDS};
use netsplit_scenario::describe::fault_spans::FaultSpan;
use netsplit_scenario::session::Stride;
use web_sys::{Element, HtmlInputElement};

use super::{marks, texts};
use crate::state::widgets::icons::{Icon, button, icon};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use netsplit_lab::state::page::host::Host;

#[derive(Properties, PartialEq)]
pub(crate) struct BarProps {
    pub(crate) handle: Handle,
    pub(crate) moving: Moving,
}

/// The parts that move on every frame. They are updated directly, bypassing the virtual DOM.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Moving {
    scrub: NodeRef,
    track: NodeRef,
    clock: NodeRef,
}

impl Moving {
    pub(crate) fn show(&self, lab: &Lab) {
        let session = &lab.run(Side::A).session;
        // During a replay, the thumb is already where the replay will end.
        let shown = if lab.clock().rebuilding { session.seek_target() } else { session.now() };
        let end = session.horizon().max(shown).max(Time(1_000_000));
        let words = units::playhead(shown);
        if let Some(scrub) = self.scrub.cast::<HtmlInputElement>() {
            scrub.set_max(&format!("{:.6}", end.as_ms()));
            scrub.set_value(&format!("{:.6}", shown.as_ms()));
            // Fails only for an invalid name.
            let _ = scrub.set_attribute("aria-valuetext", &words);
        }
        if let Some(track) = self.track.cast::<Element>() {
            let _ = track.set_attribute("viewBox", &format!("0 0 {:.3} 16", end.as_ms()));
        }
        if let Some(clock) = self.clock.cast::<Element>() {
            // Replacing the text node would make the browser check every `:has()` selector of its ancestors.
            match clock.first_child() {
                Some(text) => text.set_node_value(Some(&words)),
                None => clock.set_text_content(Some(&words)),
            }
        }
    }
}

/// More marks than this are drawn faint, so that the bands below stay visible.
const MANY_MARKS: usize = 40;

fn stride_name(stride: Stride) -> &'static str {
    match stride {
        Stride::Event => "event",
        Stride::Message => "message",
        Stride::Operation => "operation",
    }
}

fn ms(at: Time) -> String {
    format!("{:.3}", at.as_ms().min(1e8))
}

#[component]
pub(crate) fn TimeBar(props: &BarProps) -> Html {
    let lab = &*props.handle.read();
    let (playing, speed, stride) = (lab.clock().playing, lab.clock().speed, lab.clock().stride);
    let locked = lab.shown_run().is_locked(Lock::Time);
    let reason = locked.then_some(REASON);
    // Both runs of a comparison share their time.
    let handle = props.handle.to(To::A);
    let value =
        |event: &InputEvent| event.target_unchecked_into::<HtmlInputElement>().value_as_number().max(0.0);
    let scrubbed = handle
        .on(|lab, side, to| playback::scrub(&mut lab.workspace, side, to))
        .reform(move |event| Time((value(&event) * 1e6) as u64));
    let chose = handle
        .on(|lab, _, speed| lab.workspace.clock.choose_speed(speed))
        .reform(move |event| value(&event) as usize);
    let chose_stride = handle.enter(|lab, _, name| {
        let stride = Stride::ALL.into_iter().find(|one| stride_name(*one) == name);
        lab.workspace.clock.stride = stride.unwrap_or_default();
    });
    let marks = lab.shown_run().marks();
    let mark_class = if marks.len() > MANY_MARKS { "mark faint" } else { "mark" };
    let words = units::speed(SPEEDS[speed]);
    let (can_undo, can_redo) = (lab.workspace.can_undo(), lab.workspace.can_redo());
    let has_tools = lab.page().has_tools();
    let few = !lab.page().shows_all_controls()
        || lab.teach.present.is_on() && !lab.teach.present.showing().stops.is_empty();
    html! {
        <section class={if few { "timebar few" } else { "timebar" }} aria-label={texts::TIME}>
            <div class="scrub">
                <svg class="track" ref={props.moving.track.clone()} preserveAspectRatio="none" aria-hidden="true">
                    { for lab.shown_run().bands().iter().map(|one| band(lab, one)) }
                    { for lab.shown_run().note_markers().iter().map(|note| stroke("note", note.at, "11", Some(&note.text))) }
                    { for lab.shown_run().session.scenario().bookmarks.iter().map(|mark| stroke("bookmark", mark.at, "0", Some(&mark.caption))) }
                    { for marks.iter().map(|mark| stroke(mark_class, mark.to, "0", None)) }
                </svg>
                <input type="range" data-control="time" ref={props.moving.scrub.clone()} min="0" step="any" disabled={locked} title={reason.unwrap_or(texts::TIME_HINT)}
                    aria-label={texts::TIME_OF_THE_RUN} oninput={scrubbed} />
                { marks::view(lab, &handle) }
            </div>
            <div class="transport">
                if !few {
                    { button(Icon::START, reason.unwrap_or(texts::BACK_TO_THE_START), "start", locked, handle.press(|lab, side| playback::scrub(&mut lab.workspace, side, Time::ZERO))) }
                    { button(Icon::BACK, reason.unwrap_or(texts::STEP_BACK), "back", locked, handle.press(|lab, side| playback::step_back(&mut lab.workspace, side))) }
                }
                <button type="button" id="play" class="play" data-control="play"
                    aria-label={if playing { texts::PAUSE } else { texts::PLAY }}
                    title={if playing { texts::PAUSE_WITH_KEY } else { texts::PLAY_WITH_KEY }}
                    onclick={handle.press(|lab, _| lab.workspace.clock.toggle_play())}>
                    { icon(if playing { Icon::PAUSE } else { Icon::PLAY }) }
                    if matches!(lab.page().hosting.host, Host::Embed) { <span>{ if playing { texts::PAUSE } else { texts::PLAY } }</span> }
                </button>
                if !few {
                    { button(Icon::STEP, texts::STEP_FORWARD, "step", false, handle.press(|lab, _| playback::step(&mut lab.workspace))) }
                    <select class="stride" data-control="stride" aria-label={texts::STEP_SIZE} onchange={chose_stride}>
                        { options(Stride::ALL.map(|one| (stride_name(one), stride_name(one))), stride_name(stride)) }
                    </select>
                }
                <output translate="no" class="clock" role="timer" aria-live="off" ref={props.moving.clock.clone()} aria-label={texts::TIME}></output>
                if !few {
                    <div class="speed">
                        <label for="speed"><b>{ texts::SPEED }</b>{ " " }<span>{ words.clone() }</span></label>
                        <input type="range" id="speed" data-control="speed" min="0"
                            max={(SPEEDS.len() - 1).to_string()} step="1" value={speed.to_string()}
                            aria-label={texts::SPEED} title={texts::SPEED_HINT} aria-valuetext={words} oninput={chose} />
                    </div>
                    <button type="button" class="quiet" data-control="ease" aria-pressed={lab.clock().easing.on.to_string()}
                        title={texts::SLOW_DOWN} aria-label={texts::SLOW_DOWN}
                        onclick={handle.press(|lab, _| lab.workspace.clock.easing.toggle())}>{ icon(Icon::EASE) }</button>
                }
                <div class={if few && !can_undo && !can_redo { "history unused" } else { "history" }}>
                    { button(Icon::UNDO, texts::UNDO, "undo", !can_undo, handle.press(|lab, _| lab.workspace.undo())) }
                    { button(Icon::REDO, texts::REDO, "redo", !can_redo, handle.press(|lab, _| lab.workspace.redo())) }
                </div>
                if has_tools {
                    <button type="button" class="quiet" data-control="tools" aria-expanded={(!few).to_string()}
                        title={texts::ALL_CONTROLS_HINT} aria-label={texts::ALL_CONTROLS}
                        onclick={handle.press(|lab, _| lab.workspace.page.toggle_all_controls(&mut lab.workspace.out))}>{ icon(Icon::EXPAND) }</button>
                }
            </div>
        </section>
    }
}

fn stroke(class: &'static str, at: Time, from: &'static str, says: Option<&str>) -> Html {
    html! {
        <line {class} x1={ms(at)} x2={ms(at)} y1={from} y2="16" vector-effect="non-scaling-stroke">
            { for says.map(|text| html! { <title>{ text.to_owned() }</title> }) }</line>
    }
}

fn band(lab: &Lab, band: &FaultSpan) -> Html {
    let run = lab.shown_run();
    let title = match band.endpoint.and_then(|endpoint| endpoint.node()) {
        Some(node) => band.text.replacen(run.names.node(node), run.node_name(node), 1),
        None => band.text.clone(),
    };
    let (height, row) = (3.5, f64::from(band.category as u8));
    let (class, y) =
        (format!("band {}", band.category.class_and_label().0), (1.0 + height * row).to_string());
    let width = format!("{:.3}", band.to.since(band.from).as_ms().min(1e8));
    html! {
        <rect {class} x={ms(band.from)} {width} {y} height={height.to_string()}><title>{ title }</title></rect>
    }
}
