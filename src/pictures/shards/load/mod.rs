//! How busy each node has been recently, and what limits the cluster's throughput. This doesn't depend on sharding.

pub mod bottleneck;
pub mod capacity;
mod measure;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_scenario::Session;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::OpId;
use netsplit_sim::time::{Span, Time};

use bottleneck::Bottleneck;

/// How far back the rates look, unless the caller chooses.
pub const WINDOW: Span = Span::from_s(2);
/// How often the rates are measured in the length of a window.
const UPDATES: u64 = 8;
/// If the playhead moves less than this, the viewer is stepping or watching in slow motion, and can follow a queue.
const SMALL_STEP: Span = Span::from_ms(2);
/// From this fraction of its capacity on, a node's queue grows quickly.
pub const HIGH: f64 = 0.8;
/// From this fraction on, its bar is red, because chance alone then fills its queue.
const AT_LIMIT: f64 = 0.95;
/// The least height of a load bar that has a label.
pub const LABELLED_BAR: f64 = 15.0;
/// A node with an unlimited queue never refuses, so it counts as overloaded if it is never idle and this many requests wait.
const LONG_QUEUE: usize = 10;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeLoad {
    /// The fraction of its capacity that is in use, in whole percent. `None` if its capacity is unlimited.
    pub busy: Option<f64>,
    /// Successful responses to clients, per second.
    pub served: f64,
    /// The part of `served` that is reads.
    pub reads: f64,
    /// Queries per second to which it contributed a part, while another node responded to the client.
    pub query_parts: f64,
    /// Requests per second that it dropped, because its queue was full or too slow.
    pub refused: f64,
    /// The requests in its queue, without those that it is working on.
    pub waiting: usize,
    /// `None` if the queue is unlimited.
    pub queue_limit: Option<usize>,
    /// The first operation that it refused in the window.
    pub first_refused: Option<OpId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Normal,
    High,
    Overloaded,
}

impl NodeLoad {
    pub fn level(&self) -> Level {
        let busy = self.busy.unwrap_or_default();
        if self.refused > 0.0 || busy >= 0.98 && self.waiting >= LONG_QUEUE {
            Level::Overloaded
        } else if busy >= HIGH {
            Level::High
        } else {
            Level::Normal
        }
    }

    /// Whether its bar is red.
    pub fn is_at_limit(&self) -> bool {
        self.level() == Level::Overloaded || self.is_full()
    }

    /// A node that isn't full may still refuse requests, if they come in bursts.
    pub fn is_full(&self) -> bool {
        self.busy.is_some_and(|busy| busy >= AT_LIMIT)
    }

    /// Whether its queue is worth reporting. Even a node with little load has a request waiting now and then.
    pub fn has_queue(&self) -> bool {
        self.level() != Level::Normal || self.waiting >= LONG_QUEUE
    }

    /// Such as `56%`. Empty if its capacity is unlimited.
    pub fn percent(&self) -> String {
        self.busy.map(|busy| units::rounded_percent(busy, 0)).unwrap_or_default()
    }

    /// The requests per second that it serves, in whole or in part.
    pub fn handled(&self) -> f64 {
        self.served + self.query_parts
    }

    /// Such as `serves 140/s`.
    pub fn caption(&self) -> String {
        texts::serves(units::grouped(self.handled()))
    }

    /// Such as `56% busy`. Empty if its capacity is unlimited.
    pub fn label(&self) -> String {
        self.busy.map(|busy| texts::busy(units::rounded_percent(busy, 0))).unwrap_or_default()
    }

    /// A whole number, and at least 1 if it refuses anything.
    fn shown_refused(&self) -> f64 {
        if self.refused > 0.0 { libm::round(self.refused).max(1.0) } else { 0.0 }
    }

    /// For screen readers, such as `100% busy, 25 waiting, 190/s refused`. Empty if its capacity is unlimited.
    pub fn spoken(&self) -> String {
        let waiting = self.has_queue().then(|| texts::waiting(units::grouped(self.waiting as f64)));
        let refused = (self.refused > 0.0).then(|| texts::refused(units::grouped(self.shown_refused())));
        let parts = [self.busy.map(|_| self.label()), waiting, refused];
        parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Load {
    /// By the node's index.
    pub nodes: Vec<NodeLoad>,
    /// The time that the rates cover, without its end.
    pub window: Window,
    /// `None` while the nodes keep up.
    pub bottleneck: Option<Bottleneck>,
    /// Whether `bottleneck` is from before the last measurement.
    is_bottleneck_stale: bool,
    /// The time of the last update.
    updated: Time,
}

impl Load {
    pub fn of(session: &mut Session, frame: &Frame) -> Self {
        let mut load = Self::default();
        load.update(session, frame, WINDOW);
        load.find_bottleneck(session, frame);
        load
    }

    /// Cheap enough for every frame, because it measures only a few times in each `length`. If the run's past changes, start
    /// again from the default. Call [`Self::find_bottleneck`] afterwards.
    pub fn update(&mut self, session: &mut Session, frame: &Frame, length: Span) {
        let window = window(session, frame.now, length);
        let is_new = window != self.window || self.nodes.len() != frame.nodes.len();
        if is_new {
            (self.nodes, self.window) = (measure::nodes(session, frame, window), window);
        }
        if is_new || frame.now.0.abs_diff(self.updated.0) < SMALL_STEP.0 {
            for ((load, node), setup) in self.nodes.iter_mut().zip(&frame.nodes).zip(&session.setup().nodes) {
                let at_work = if node.status == Status::Up { setup.workers.into() } else { 0 };
                // Timers and replication messages wait too, and the limit doesn't apply to them.
                load.waiting = node.queue.saturating_sub(at_work).min(load.queue_limit.unwrap_or(usize::MAX));
            }
        }
        self.is_bottleneck_stale |= is_new;
        self.updated = frame.now;
    }

    /// Does nothing unless there is a new measurement. It is separate from [`Self::update`] so that a page can load it later.
    pub fn find_bottleneck(&mut self, session: &Session, frame: &Frame) {
        if std::mem::take(&mut self.is_bottleneck_stale) {
            self.bottleneck = bottleneck::find(session, frame, self);
        }
    }

    /// The sum of the refusals per second of the running nodes. It adds their rounded rates, as screen readers get them.
    pub fn refused(&self, frame: &Frame) -> f64 {
        let running = self.nodes.iter().zip(&frame.nodes).filter(|(_, node)| node.status == Status::Up);
        running.map(|(load, _)| load.shown_refused()).sum()
    }

    /// The fraction of its capacity that the busiest node uses.
    pub fn busiest(&self) -> f64 {
        self.nodes.iter().filter_map(|node| node.busy).fold(0.0, f64::max)
    }
}

/// The time of the first measurement after a period's start at which a node is busy. Unlike [`Load::update`], it skips no
/// measurement between two frames. A window that is shorter than `shortest` doesn't count.
pub fn first_busy(session: &mut Session, period: Window, length: Span, shortest: Span) -> Option<Time> {
    let (interval, nodes) = (interval(length), &session.setup().nodes);
    let slows_disk = |step: &Step| matches!(step.action, StepAction::Do(Action::SlowDisk(..)));
    let (first, last) = (period.from.0 / interval + 1, period.to.0 / interval);
    if first > last
        || !nodes.iter().any(|node| node.takes_time()) && !session.scenario().script.iter().any(slows_disk)
    {
        return None;
    }
    (first..=last).map(|count| Time(count * interval)).find(|at| {
        let window = window(session, *at, length);
        window.to.since(window.from) >= shortest
            && measure::busy(session, window).iter().any(|busy| *busy >= HIGH)
    })
}

/// The nanoseconds between two measurements.
fn interval(length: Span) -> u64 {
    (length.0 / UPDATES).max(1)
}

/// It starts after the script's last change, once enough time has passed since then, so that the rates follow a change quickly.
/// It leaves out the first moments after the change, in which queues fill or drain and keys move.
fn window(session: &Session, now: Time, length: Span) -> Window {
    let interval = interval(length);
    let to = Time(now.0 - now.0 % interval);
    let script = &session.scenario().script;
    let mut past = script[..script.partition_point(|step| step.at < to)].iter().rev();
    let change =
        past.find(|step| !matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..))));
    let settled = |at: Time| at.0 + to.since(at).min(length).0 / 2;
    let since = change.map_or(0, |step| settled(step.at)).min(to.0.saturating_sub(2 * interval));
    Window { from: Time(to.0.saturating_sub(length.0).max(since)), to }
}
