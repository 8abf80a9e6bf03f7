//! Lays out the space-time diagram in pixels. Only events in view are visited. Where there are more marks than pixels, some are
//! left out, and the picture reports how many.

use std::ops::Range;

use netsplit_scenario::describe::fault_spans::FaultCategory;
use netsplit_sim::ids::{EventId, MessageId};
use netsplit_sim::sorting::InOrder;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, Trace};

use super::index::{Index, NONE};
use super::{DEFAULT_SIZE, SpaceTime};
use crate::geometry::{Point, Size};
use crate::run::Run;
use crate::run::messages::outline;
use crate::run::selection::{Selected, Target};
use crate::views::causality::{Causality, NOWHERE, Relation};
use crate::views::time_window::Window;

const AXIS: f64 = 22.0;
const PITCH: (f64, f64) = (20.0, 120.0);
const ARROWS: usize = 900;
const MAX_VISITED: usize = 12_000;
/// The maximum number of undelivered messages that are considered.
const WAITING: usize = 5_000;
const COMPARED: usize = 12;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// In pixels. The height is what the lines need.
    pub size: Size,
    /// The left and the right edge of the plot.
    pub plot: (f64, f64),
    pub axis: f64,
    pub ticks: Vec<(f64, String)>,
    pub lines: Vec<Line>,
    pub bands: Vec<Band>,
    pub arrows: Vec<Arrow>,
    pub dots: Vec<Dot>,
    /// `None` if it is out of view.
    pub playhead: Option<f64>,
    /// How many messages are left out. With many, this is an estimate.
    pub left_out: usize,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    pub name: String,
    pub y: f64,
    pub is_client: bool,
    pub selected: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    pub from: f64,
    pub to: f64,
    pub y: f64,
    pub height: f64,
    pub trouble: FaultCategory,
}

/// How an event or a message relates to the selection. Later ones are drawn on top.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    Concurrent,
    Plain,
    Past,
    Future,
    /// It lies between the call and the return of the selected operation.
    Between,
    Selected,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tip {
    Arrived,
    Lost,
    /// It is in flight, or queued at the receiver.
    Under,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    pub message: MessageId,
    pub from: Point,
    pub to: Point,
    pub tip: Tip,
    /// The colour of its kind: `--kind-0` and so on.
    pub outline: u8,
    pub role: Role,
}

/// The shape of an event. If several share a pixel, the last of these shapes wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// The end of an arrow, or anything small.
    Speck,
    Ring,
    Square,
    Call,
    Return,
    Diamond,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    pub event: EventId,
    pub at: Point,
    pub shape: Shape,
    pub role: Role,
}

pub(super) fn picture(run: &Run, state: &SpaceTime) -> Picture {
    let trace = run.session.cluster().trace();
    let (index, window, now) = (&state.index, &state.window, run.session.now());
    let count = index.of_line.len();
    let size = state.size.unwrap_or(DEFAULT_SIZE);
    let pitch = ((size.height - AXIS) / count.max(1) as f64).clamp(PITCH.0, PITCH.1);
    let first = trace.partition_point(|event| event.at < window.from()) as u32;
    let end = trace.partition_point(|event| event.at <= window.to()) as u32;
    let plan = Plan { run, state, trace, index, window, now, pitch, events: first..end };
    let names = run.names.nodes.iter().chain(&run.names.clients).enumerate();
    let selected = run.selected_endpoint().map(|endpoint| usize::from(index.line(endpoint)));
    let (arrows, left_out) = if run.viewpoint.is_none() { plan.arrows() } else { (Vec::new(), 0) };
    let playhead = window.x(now);
    let axis = pitch * count as f64;
    Picture {
        size: Size { width: size.width, height: axis + AXIS },
        plot: (window.left, window.right()),
        axis,
        ticks: window.ticks(),
        lines: names
            .map(|(line, name)| Line {
                name: name.clone(),
                y: plan.y(line),
                is_client: line >= run.names.nodes.len(),
                selected: selected == Some(line),
            })
            .collect(),
        bands: plan.bands(),
        arrows,
        dots: plan.dots(),
        playhead: (window.left..=window.right()).contains(&playhead).then_some(playhead),
        left_out,
    }
}

/// Whether an event is not drawn: it is routine, of a hidden kind, or out of sight.
pub(super) fn is_hidden(run: &Run, state: &SpaceTime, event: u32) -> bool {
    let Some(of) = run.session.cluster().trace().get(event as usize) else { return true };
    let is_unwanted = match of.kind {
        EventKind::Sent { label, .. } | EventKind::Delivered { label, .. } => state.hidden.contains(&label),
        _ => false,
    };
    is_unwanted || (!state.unfolded && state.index.is_routine(event)) || !run.is_visible(of)
}

struct Plan<'a> {
    run: &'a Run,
    state: &'a SpaceTime,
    trace: &'a Trace,
    index: &'a Index,
    window: &'a Window,
    now: Time,
    pitch: f64,
    events: Range<u32>,
}

impl Plan<'_> {
    fn y(&self, line: usize) -> f64 {
        self.pitch * (line as f64 + 0.5)
    }

    fn bands(&self) -> Vec<Band> {
        if self.run.viewpoint.is_some() {
            return Vec::new();
        }
        let bands = self.state.faults.iter().map(|trouble| Band {
            from: self.window.x_inside(trouble.from),
            to: self.window.x_inside(trouble.to.min(self.now)),
            y: self.y(trouble.line),
            height: if trouble.kind == FaultCategory::Cut {
                self.pitch - 2.0
            } else {
                (self.pitch - 2.0).min(14.0)
            },
            trouble: trouble.kind,
        });
        bands.filter(|band| band.to > band.from).collect()
    }

    /// The messages in view, and how many are left out. Every second, fourth or eighth is drawn, and so on, so that the
    /// same ones stay while the window moves.
    fn arrows(&self) -> (Vec<Arrow>, usize) {
        let stride = (self.index.count(&self.events) / MAX_VISITED + 1).next_power_of_two();
        let ended = self.index.ended(&self.events, stride).map(|message| (message, None));
        // Messages in flight are drawn as far as they have travelled.
        let flights = self.run.frame.flights.iter().map(|flight| {
            let length = flight.arrives.since(flight.sent).0.max(1) as f64;
            let gone = flight.held.unwrap_or(self.now).since(flight.sent).0 as f64;
            (flight.message.0, Some((gone / length).clamp(0.0, 1.0)))
        });
        let mut flying: Vec<u32> = flights.clone().map(|(message, _)| message).collect();
        flying.put_in_order();
        // Those that have arrived but have not been handled wait at the receiver.
        let waits = |message: &&u32| flying.binary_search(message).is_err();
        let waiting = self.index.open.iter().take(WAITING).filter(waits).map(|message| (*message, Some(1.0)));

        let chosen = self.chosen_message().map(|message| message.0);
        let is_one_of =
            |message: u32, count: usize| message.is_multiple_of(count as u32) || chosen == Some(message);
        let mut shown: Vec<(u32, Option<f64>)> = ended.chain(flights).chain(waiting).collect();
        shown.retain(|(message, _)| {
            let sent = self.index.sent(MessageId(*message)).map_or(NONE, |sent| sent.0);
            is_one_of(*message, stride) && sent < self.events.end && !is_hidden(self.run, self.state, sent)
        });
        let all = shown.len() * stride;
        let one_of = shown.len().div_ceil(ARROWS).max(1).next_power_of_two() * stride;
        shown.retain(|(message, _)| is_one_of(*message, one_of));
        let mut arrows = Vec::new();
        for (message, in_flight) in &shown {
            match in_flight {
                Some(share) => arrows.extend(self.arrow(*message, NONE, *share)),
                None => {
                    let ends = self.index.ends(MessageId(*message));
                    arrows.extend(ends.filter_map(|end| self.arrow(*message, end, 1.0)));
                }
            }
        }
        (arrows, all - shown.len())
    }

    fn chosen_message(&self) -> Option<MessageId> {
        match self.run.selected {
            Some(Selected::Message(message) | Selected::Target(Target::Message(message))) => Some(message),
            _ => None,
        }
    }

    /// A message's arrow up to one of its ends. Without an end, it is drawn as far as the message has travelled.
    fn arrow(&self, message: u32, end: u32, share: f64) -> Option<Arrow> {
        let sent = self.index.sent(MessageId(message))?;
        let event = self.trace.get(sent.index())?;
        let EventKind::Sent { from, to, label, .. } = event.kind else { return None };
        let last = self.trace.get(end as usize);
        let is_lost = last.is_some_and(|last| matches!(last.kind, EventKind::Dropped { .. }));
        // A lost message ends between the lines, because it is not known where it was lost.
        let (share, stub) = match last {
            Some(last) if is_lost && last.at == event.at => (0.35, 10.0),
            Some(_) if is_lost => (0.75, 0.0),
            _ => (share, 0.0),
        };
        let [top, bottom] = [from, to].map(|endpoint| self.y(usize::from(self.index.line(endpoint))));
        let begin = Point::new(self.window.x(event.at), top);
        let x = self.window.x(last.map_or(self.now, |last| last.at)) + stub;
        let tip = Point::new(x, top + (bottom - top) * share);
        let (left, right) = (self.window.left, self.window.right());
        if tip.x < left || begin.x > right {
            return None;
        }
        let at = |x: f64| begin.towards(tip, (x - begin.x) / (tip.x - begin.x).max(1e-9));
        Some(Arrow {
            message: MessageId(message),
            from: if begin.x < left { at(left) } else { begin },
            to: if tip.x > right { at(right) } else { tip },
            tip: match last {
                Some(_) if tip.x > right => Tip::Under,
                Some(_) if is_lost => Tip::Lost,
                Some(_) => Tip::Arrived,
                None => Tip::Under,
            },
            outline: outline(label),
            role: self.arrow_role(MessageId(message), sent.0, last.filter(|_| !is_lost).map(|_| end)),
        })
    }

    fn arrow_role(&self, message: MessageId, sent: u32, end: Option<u32>) -> Role {
        if self.chosen_message() == Some(message) {
            return Role::Selected;
        }
        match (self.role(sent), end.map_or(Role::Concurrent, |end| self.role(end))) {
            (Role::Plain, _) => Role::Plain,
            // Both ends have to belong to the past: a lost message influences nothing.
            (Role::Past, Role::Past | Role::Selected) => Role::Past,
            (Role::Selected | Role::Between, Role::Between | Role::Selected) => Role::Between,
            (Role::Selected | Role::Future, _) if self.state.causality.len() == 1 => Role::Future,
            _ => Role::Concurrent,
        }
    }

    fn role(&self, event: u32) -> Role {
        let of = |causality: &Causality| causality.relation(EventId(event), self.index.line_of(event));
        match self.state.causality.as_slice() {
            [] => Role::Plain,
            [one] => match of(one) {
                Relation::Same => Role::Selected,
                Relation::Before => Role::Past,
                Relation::After => Role::Future,
                Relation::Concurrent => Role::Concurrent,
            },
            [call, answer, ..] => match (of(call), of(answer)) {
                (Relation::Same, _) | (_, Relation::Same) => Role::Selected,
                (Relation::After, Relation::Before) => Role::Between,
                _ => Role::Concurrent,
            },
        }
    }

    /// The events on every line. If several share a pixel, the most important one is drawn.
    fn dots(&self) -> Vec<Dot> {
        let pixel = self.window.pixel_ns() as u64;
        let at = |event: &u32| self.trace[*event as usize].at.0;
        let weight = |dot: Dot| (dot.role == Role::Selected, dot.shape);
        let mut dots: Vec<Dot> = Vec::new();
        for events in &self.index.of_line {
            let place = |end| events.partition_point(|event| *event < end);
            let mut rest = &events[place(self.events.start)..place(self.events.end)];
            while let Some(first) = rest.first() {
                let until = at(first).saturating_add(pixel);
                let (mut best, mut length): (Option<Dot>, usize) = (None, 0);
                while length < COMPARED
                    && let Some(event) = rest.get(length)
                    && at(event) <= until
                {
                    length += 1;
                    if !is_hidden(self.run, self.state, *event)
                        && let Some(dot) = self.dot(*event)
                        && best.is_none_or(|best| weight(best) <= weight(dot))
                    {
                        best = Some(dot);
                    }
                }
                dots.extend(best);
                // Usually a pixel has one or two events. Exponential search is used only if there are many.
                if length == COMPARED {
                    let mut far = length;
                    while rest.get(far).is_some_and(|event| at(event) <= until) {
                        far *= 2;
                    }
                    length = rest[..rest.len().min(far)].partition_point(|event| at(event) <= until);
                }
                rest = &rest[length..];
            }
        }
        if let Some(Selected::Event(event)) = self.run.selected
            && self.events.contains(&event.0)
            && !dots.iter().any(|dot| dot.event == event)
        {
            dots.extend(self.dot(event.0));
        }
        dots
    }

    /// `None` for an event on no line.
    fn dot(&self, event: u32) -> Option<Dot> {
        let line = self.index.line_of(event);
        let of = self.trace.get(event as usize).filter(|_| line != NOWHERE)?;
        let is_selected = self.run.selected == Some(Selected::Event(EventId(event)));
        Some(Dot {
            event: EventId(event),
            at: Point::new(self.window.x(of.at), self.y(usize::from(line))),
            shape: match of.kind {
                EventKind::TimerFired { .. } => Shape::Ring,
                EventKind::Invoked { .. } | EventKind::Asked { .. } => Shape::Call,
                EventKind::Returned { .. } | EventKind::Told { .. } => Shape::Return,
                EventKind::Visible { .. } => Shape::Square,
                EventKind::Noted { .. } => Shape::Diamond,
                _ => Shape::Speck,
            },
            role: if is_selected { Role::Selected } else { self.role(event) },
        })
    }
}
