//! Each client's operations over time, from call to response, which is all that the checkers see. A bar without a right end is
//! still pending; a dashed one has an unknown outcome. While the history is linearizable, each tick is a moment at which its
//! operation may have taken effect. Otherwise the operations of the witness are marked.

use netsplit_lab::inspect::views::operations;
use netsplit_lab::inspect::views::operations::bars::{Bar, Bars, ROW, bars};
use netsplit_lab::inspect::views::operations::card::explained;
use netsplit_lab::inspect::views::spacetime::MARGIN;
use netsplit_lab::state::views::Choice;
use netsplit_lab::{queries, state::playback};
use netsplit_scenario::describe::fault_spans::FaultSpan;
use netsplit_sim::history::{Call, CallKind, History, Operation, Outcome};

use super::texts;
use crate::inspect::views::time_window::{window_buttons, window_key};
use crate::state::browser::diagram_input::{Gesture, use_gestures};
use crate::state::widgets::buttons::link;
use crate::state::widgets::handle::{Act, act};
use crate::state::widgets::icons::closer;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::px;
use crate::state::widgets::terms::linked;
use netsplit_lab::state::views;

pub(crate) const PANEL: PanelView = PanelView::new::<Operations>(Panel::OPERATIONS, texts::OPERATIONS_TAB);

const AXIS: f64 = 22.0;
/// In pixels: one letter in a bar, and the space beside the text.
const LETTER: (f64, f64) = (7.7, 8.0);
const MAX_NARRATED: usize = 60;

#[component]
fn Operations(HandleProps { handle }: &HandleProps) -> Html {
    let (frame, ground) = (use_node_ref(), use_node_ref());
    let width = use_state_eq(|| 600.0);
    let look = handle.on(|lab, side, intent| {
        lab.inspect.views[side].spacetime.change_window(&lab.workspace.runs[side], intent);
    });
    let (moved, sized) = (look.clone(), width.setter());
    let gesture = move |gesture| match gesture {
        Gesture::Window(intent) => moved.emit(intent),
        Gesture::Sized(size) if size.width >= 1.0 => sized.set(size.width),
        // The bars handle presses themselves.
        _ => {}
    };
    use_gestures(&frame, &ground, gesture.into());
    handle
        .look(|lab, side| lab.inspect.views[side].lay_out_operations(&mut lab.workspace.runs[side], *width));
    let lab = &*handle.read();
    let window = lab.shown_views().spacetime.window();
    let history = lab.shown_run().session.cluster().history();
    let selected = lab.shown_run().selected_operation();
    let drawn = match lab.shown_run().viewpoint {
        None => bars(
            lab.shown_run(),
            &lab.shown_views().operations,
            window,
            selected.map(|operation| operation.id),
        ),
        Some(_) => Bars::default(),
    };
    let goes_to = selected.map(|operation| match operation.returned {
        Some(_) => operation.returned_event,
        None => operation.invoked_event,
    });
    let onkeydown = handle.keys(move |sign, shift| key_action(sign, shift, goes_to));
    let narrated = drawn.bars.iter().take(MAX_NARRATED).map(|bar| &history.operations[bar.op.index()]);
    html! {
        <div class="op-view">
            <div class="op-bar">
                { window_buttons(window.follow, &look) }
                <p class="op-legend"><span class="op-key read">{ texts::READ }</span><span class="op-key write">{ texts::WRITE }</span>
                    <span class="op-key unknown">{ texts::OUTCOME_UNKNOWN }</span></p>
            </div>
            <p class="op-words">{ texts::OPERATIONS_LEGEND }{ " " }
                { linked(&notes(lab, drawn.left_out)) }</p>
            <div class={if selected.is_some() { "op-body with-card" } else { "op-body" }}>
                <div class="op-frame" ref={frame}>
                    <div class="op-ground" ref={ground} id="operations" tabindex="0" role="application"
                        aria-label={texts::OPERATIONS_OF_CLIENTS} aria-roledescription={texts::TIMELINE}
                        aria-describedby="op-summary op-keys" {onkeydown}>
                        { drawing(lab, &drawn, handle) }
                    </div>
                </div>
                { for selected.map(|operation| card(lab, operation, handle)) }
            </div>
            <p class="unseen" id="op-summary">
                { texts::drawn(window.words(), units::count(drawn.bars.len() as u64, "operation")) }
            </p>
            <p class="unseen" id="op-keys">{ texts::OPERATIONS_KEYS }</p>
            // A screen reader user couldn't follow a list that keeps changing.
            if !lab.clock().playing && !drawn.bars.is_empty() {
                <ol class="unseen" aria-label={texts::OPERATIONS_IN_VIEW}>
                    { for narrated.map(|one| html! { <li data-op={one.id.0.to_string()}>{ sentence(lab, one) }</li> }) }
                </ol>
            }
        </div>
    }
}

/// The action for a key. `goes_to` is the last event of the selected operation.
fn key_action(sign: &str, shift: bool, goes_to: Option<EventId>) -> Option<Act> {
    if let Some(intent) = window_key(sign, shift) {
        return act(move |lab, side| {
            lab.inspect.views[side].spacetime.change_window(&lab.workspace.runs[side], intent);
        });
    }
    let move_by = |right: isize, down: isize| {
        act(move |lab, side| {
            let workspace = &mut lab.workspace;
            lab.inspect.views[side].operations.move_selection(
                &mut workspace.runs[side],
                right,
                down,
                &mut workspace.out,
            );
        })
    };
    match (sign, goes_to) {
        ("ArrowLeft", _) => move_by(-1, 0),
        ("ArrowRight", _) => move_by(1, 0),
        ("ArrowUp", _) => move_by(0, -1),
        ("ArrowDown", _) => move_by(0, 1),
        ("Escape", Some(_)) => act(|lab, side| lab.run_mut(side).select(None)),
        ("Enter", Some(event)) => act(move |lab, side| playback::go_to(&mut lab.workspace, side, event)),
        _ => None,
    }
}

/// Explains the ticks and how much is left out, or why nothing is shown.
fn notes(lab: &Lab, left_out: usize) -> String {
    let (verdict, note) = if let Some(viewpoint) = lab.shown_run().viewpoint {
        ("", texts::sees_no_operations(lab.shown_run().shown_names.node(viewpoint)))
    } else if lab.shown_run().session.cluster().history().operations.is_empty() {
        ("", texts::NO_REQUESTS.to_owned())
    } else {
        let operations = &lab.shown_views().operations;
        let verdict = match operations.linearizable() {
            Some(true) if operations.points().is_empty() => texts::TOO_LONG_FOR_TICKS,
            Some(true) => texts::LINEARIZABLE_TICKS,
            Some(false) => texts::NOT_LINEARIZABLE,
            None => "",
        };
        let more = units::count(left_out as u64, texts::MORE_OPERATION);
        let more = (left_out > 0).then(|| texts::not_drawn(more));
        (verdict, more.unwrap_or_default())
    };
    format!("{verdict} {note}")
}

fn drawing(lab: &Lab, drawn: &Bars, handle: &Handle) -> Html {
    let (window, now) = (lab.shown_views().spacetime.window(), lab.shown_run().session.now());
    let (left, right, axis) = (window.left, window.right(), drawn.axis);
    let (width, height) = (right + MARGIN, axis + AXIS);
    let in_view = |band: &FaultSpan| band.from <= now && band.to >= window.from() && band.from <= window.to();
    html! {
        <svg class="op-plot" width={px(width)} height={px(height)} viewBox={format!("0 0 {width:.1} {height:.1}")} aria-hidden="true">
            { for lab.shown_run().bands().iter().filter(|band| in_view(band)).map(|band| {
                let (from, to) = (window.x_inside(band.from), window.x_inside(band.to.min(now)));
                let class = format!("op-band {}", band.category.class_and_label().0);
                html! {
                    <rect {class} x={px(from)} y="0" width={px((to - from).max(1.0))} height={px(axis)}><title>{ band.text.clone() }</title></rect>
                }
            }) }
            { for window.ticks().into_iter().map(|(x, text)| html! {
                <>
                    <path class="op-tick" d={format!("M{x:.1} 0V{:.1}", axis + 3.0)} />
                    if x + 14.0 < width { <text class="op-number" x={px(x)} y={px(axis + 16.0)}>{ text }</text> }
                </>
            }) }
            if !drawn.lanes.is_empty() { <text class="op-unit" x="2" y={px(axis + 16.0)}>{ "ms" }</text> }
            { for drawn.lanes.iter().zip(&lab.shown_run().names.clients).map(|((top, bottom), name)| html! {
                <>
                    <text translate="no" class="op-client" x="2" y={px(f64::midpoint(*top, *bottom) + 4.0)}>{ name.clone() }</text>
                    <path class="op-lane" d={format!("M{left:.1} {:.1}H{right:.1}", bottom + 4.0)} />
                </>
            }) }
            { for drawn.bars.iter().map(|one| bar(lab, one, handle)) }
            if (left..=right).contains(&window.x(now)) { <path class="op-now" d={format!("M{:.1} 0V{axis:.1}", window.x(now))} /> }
        </svg>
    }
}

fn bar(lab: &Lab, bar: &Bar, handle: &Handle) -> Html {
    let (op, history) = (bar.op, lab.shown_run().session.cluster().history());
    let operation = &history.operations[op.index()];
    let state = match operation.outcome {
        Outcome::Pending => "pending",
        Outcome::Unknown(_) => "unknown",
        Outcome::Refused(_) => "refused",
        _ => "done",
    };
    let is_witness = lab.shown_views().operations.is_witness(op);
    let class = classes!(
        "op-one",
        state,
        if operation.call.kind() == CallKind::Read { "read" } else { "write" },
        is_witness.then_some("witness"),
        (lab.shown_run().selected == Some(Selected::Operation(op))).then_some("selected")
    );
    let (y, height, width) = (bar.y + 1.0, ROW - 3.0, bar.to - bar.from);
    let label = short(operation, history);
    let fits = (label.chars().count() as f64) * LETTER.0 < width - LETTER.1;
    html! {
        <g key={op.0} {class} data-op={op.0.to_string()} data-state={state} data-witness={is_witness.to_string()}
            onclick={handle.press(move |lab, side| operations::select(&mut lab.workspace.runs[side], op, &mut lab.workspace.out))}>
            <title>{ sentence(lab, operation) }</title>
            <rect x={px(bar.from)} y={px(y)} width={px(width)} height={px(height)} rx="2" />
            if state == "pending" {
                <path class="op-open" d={format!("M{:.1} {y:.1}l5 {:.1}l-5 {:.1}", bar.to, height / 2.0, height / 2.0)} />
            }
            if fits { <text x={px(bar.from + 4.0)} y={px(y + height / 2.0 + 4.0)}>{ label }</text> }
            if let Some(x) = bar.point { <path class="op-point" d={format!("M{x:.1} {:.1}V{:.1}", y - 1.0, y + height + 1.0)} /> }
        </g>
    }
}

/// Describes an operation. A query is described by its first operation.
fn sentence(lab: &Lab, operation: &Operation) -> String {
    let (history, names) = (lab.shown_run().session.cluster().history(), &lab.shown_run().shown_names);
    let about = lab.shown_run().session.about();
    let query = operation.query.and_then(|query| history.queries.get(query.0 as usize));
    let words = match query {
        Some(query) if query.returned.is_some() => queries::outcome_event(query, history, about, names),
        Some(query) => queries::request_event(query, names),
        None => describe::outcome(operation, history, names),
    };
    format!("{}: {words}", units::playhead(operation.invoked))
}

/// Such as `w k1=v3` or `r k1→v2`.
fn short(operation: &Operation, history: &History) -> String {
    if let Some(query) = operation.query.and_then(|query| history.queries.get(query.0 as usize)) {
        return queries::request(query.many);
    }
    let key = describe::key(operation.call.key());
    let name = |value| describe::value_of(operation.call.key(), value);
    match operation.call {
        Call::Read { .. } => match operation.outcome {
            Outcome::Read(Some(value)) => {
                format!("r {key}→{}", describe::stored_value(history, operation.call.key(), value))
            }
            Outcome::Read(None) => texts::read_nothing(key),
            Outcome::Values(id) => {
                format!("r {key}→{}", describe::values_of(operation.call.key(), history.values(id)))
            }
            _ => format!("r {key}"),
        },
        Call::Write { value, .. } if value.live().is_none() => format!("del {key}"),
        Call::Write { value, .. } => format!("w {key}={}", name(value)),
        Call::Cas { to, .. } => format!("cas {key}→{}", name(to)),
        Call::Add { amount, .. } => format!("{key}{amount:+}").replace('-', "−"),
        Call::Insert { value, .. } => format!("{key}+{}", name(value)),
        Call::Remove { value, .. } => format!("{key}−{}", name(value)),
    }
}

pub(super) fn card(lab: &Lab, operation: &Operation, handle: &Handle) -> Html {
    let (lines, source) = explained(lab.shown_run(), operation);
    let violations = lab.shown_views().operations.broken();
    let violations = violations.iter().filter(|(_, witness)| witness.operations.contains(&operation.id));
    let go = |event: EventId| handle.press(move |lab, side| playback::go_to(&mut lab.workspace, side, event));
    let op = operation.id;
    let follow = handle.press(move |lab, _| lab.follow_request(Choice::Operation(op)));
    html! {
        <section class="op-card" aria-label={texts::SELECTED_OPERATION} tabindex="0" data-op={operation.id.0.to_string()}>
            <header>
                <p class="op-title">{ format!("{}: {}", lab.shown_run().names.client(operation.client), describe::call(operation.call)) }</p>
                { closer(Some("operation-close"), handle.press(|lab, side| lab.run_mut(side).select(None))) }
            </header>
            { for violations.map(|(title, witness)| html! {
                <p class="op-broken"><b>{ texts::violated(title) }</b>{ witness.sentence.clone() }</p>
            }) }
            { for lines.into_iter().map(|line| html! { <p>{ line }</p> }) }
            <p class="op-ways">
                if lab.workspace.can_show(views::Kind::Request) { { link("operation-follow", texts::FOLLOW_THIS, follow) } }
                { link("operation-call", texts::GO_TO_CALL, go(operation.invoked_event)) }
                if operation.returned.is_some() { { link("operation-answer", texts::GO_TO_RESPONSE, go(operation.returned_event)) } }
                if let Some(&Operation { id, call, .. }) = source {
                    { link("operation-source", texts::show_that_write(describe::call(call)),
                        handle.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Operation(id))))) }
                }
            </p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::NodeId;

    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{fresh, picture, play};

    #[test]
    fn a_press_selects_an_operation_and_says_why_it_got_what_it_got() {
        let mut lab = fresh();
        lab.open_example(1);
        lab.choose_speed(12);
        play(&mut lab, 60);
        lab.act_by_menu(Action::Crash(NodeId(0)));
        play(&mut lab, 40);
        let (mut lab, html) = picture(lab, "operations");
        assert!(html.contains("no order of the operations") && html.contains("op-band down"));
        assert!(html.contains("data-witness=\"true\"") && !html.contains("op-card"));
        let witness = lab.inspect.views[Side::A].operations.broken()[0].1.operations[0];
        operations::select(&mut lab.workspace.runs[Side::A], witness, &mut lab.workspace.out);
        let said = lab.dispatch(To::A, &|_, _| ());
        assert!(format!("{said:?}").contains("sent the request"), "{said:?}");
        let (mut lab, html) = picture(lab, "operations");
        assert!(html.contains("op-card") && html.contains(": violated. "), "{html}");
        lab.run_mut(Side::A).select(None);
        let mut press = |sign| {
            key_action(sign, false, None).expect("a key of the timeline")(&mut lab, Side::A);
            lab.run(Side::A).selected_operation().map(|operation| operation.id)
        };
        let latest = press("ArrowRight");
        assert!(press("ArrowLeft") < latest && press("ArrowRight") == latest);
        assert!(key_action("Escape", false, None).is_none(), "it closes something else");
    }
}
