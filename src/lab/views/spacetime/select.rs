//! Selects an event or a message in the space-time diagram, by pointer or by keyboard.

use netsplit_sim::ids::EventId;

use super::SpaceTime;
use super::picture::{Arrow, Dot, Picture, Shape, is_hidden};
use crate::describe::Names;
use crate::geometry::Point;
use crate::run::Run;
use crate::run::selection::{Selected, Target};
use crate::views::causality::NOWHERE;

/// How near a pointer must be to an event and to an arrow, in pixels. A finger may be twice as far away.
const REACH: (f64, f64) = (10.0, 6.0);

/// The event, line name or message at a point.
pub(crate) fn pressed(picture: &Picture, names: &Names, at: Point, by_finger: bool) -> Option<Selected> {
    let times = if by_finger { 2.0 } else { 1.0 };
    // A larger mark counts as nearer, because it covers the small ones around it.
    let far = |dot: &Dot| dot.at.distance(at) - if dot.shape == Shape::Speck { 0.0 } else { 3.0 };
    let near = picture.dots.iter().filter(|dot| dot.at.distance(at) <= REACH.0 * times);
    if let Some(dot) = near.min_by(|a, b| far(a).total_cmp(&far(b))) {
        return Some(Selected::Event(dot.event));
    }
    let mut lines = picture.lines.iter();
    if let Some(line) = lines.find(|line| (line.y - at.y).abs() <= 9.0 && at.x < picture.plot.0) {
        return names.find(&line.name).map(|endpoint| Selected::Target(Target::Endpoint(endpoint)));
    }
    let away = |arrow: &Arrow| distance(at, arrow.from, arrow.to);
    let near = picture.arrows.iter().filter(|arrow| away(arrow) <= REACH.1 * times);
    let arrow = near.min_by(|a, b| away(a).total_cmp(&away(b)));
    arrow.map(|arrow| Selected::Message(arrow.message))
}

/// The event that a key moves the selection to. `key` is the browser's name of an arrow key, Home or End. Only drawn events
/// count. Without a selection, returns the latest.
pub(crate) fn next(run: &Run, state: &SpaceTime, key: &str) -> Option<EventId> {
    let index = &state.index;
    let trace = run.session.cluster().trace();
    let shown = |event: &&u32| !is_hidden(run, state, **event);
    let selected = match run.selected {
        Some(Selected::Event(event)) if trace.get(event.index()).is_some() => Some(event.0),
        _ => state.causality.first().map(|causality| causality.anchor.0),
    };
    let Some(event) = selected.filter(|event| index.line_of(*event) != NOWHERE) else {
        let lasts = index.of_line.iter().filter_map(|events| events.iter().rev().find(shown));
        return lasts.max().map(|event| EventId(*event));
    };
    let line = usize::from(index.line_of(event));
    let events = &index.of_line[line];
    let (before, after) = split(events, event);
    // The nearest in time on another line.
    let nearest = |events: &Vec<u32>| {
        let (before, after) = split(events, event);
        let near = before.iter().rev().find(shown).into_iter().chain(after.iter().find(shown));
        let at = |event: u32| trace[event as usize].at.0;
        near.min_by_key(|other| at(**other).abs_diff(at(event))).copied()
    };
    let found = match key {
        "ArrowLeft" => before.iter().rev().find(shown).copied(),
        "ArrowRight" => after.iter().find(shown).copied(),
        "Home" => events.iter().find(shown).copied(),
        "End" => events.iter().rev().find(shown).copied(),
        "ArrowUp" => index.of_line[..line].iter().rev().find_map(nearest),
        "ArrowDown" => index.of_line[line + 1..].iter().find_map(nearest),
        _ => None,
    };
    found.map(EventId)
}

fn split(events: &[u32], at: u32) -> (&[u32], &[u32]) {
    let place = |end| events.partition_point(|event| *event < end);
    (&events[..place(at)], &events[place(at + 1)..])
}

fn distance(point: Point, from: Point, to: Point) -> f64 {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let along = (point.x - from.x) * dx + (point.y - from.y) * dy;
    point.distance(from.towards(to, (along / (dx * dx + dy * dy).max(1e-9)).clamp(0.0, 1.0)))
}
