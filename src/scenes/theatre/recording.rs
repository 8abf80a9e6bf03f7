//! What there was to see of a run, from moment to moment, as plain data: the seats in every plan, what people were
//! told, and the messages. Drawings and facts read this, and nothing else of a run.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, MessageId, NodeId};
use netsplit_sim::nodes::Nodes;
use netsplit_sim::time::Time;

use crate::scene::Pace;
use crate::theatre::pace;

/// A stretch of a run: its moments, and when each is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recording {
    /// The moments at which something visible changed; the first is how it was before. Never empty once played.
    pub snapshots: Vec<Snapshot>,
    /// In seconds since the film began.
    pub starts: Vec<f64>,
    /// When all of it has been shown.
    pub ends: f64,
    pub calls: Vec<Call>,
    /// Whether what it waited for has happened.
    pub complete: bool,
    /// How many machines have to answer somebody who asks.
    pub needed: u64,
    /// The first window as it was when people came.
    pub photo: Vec<Option<ClientId>>,
}

/// What can be seen at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Snapshot {
    /// In the run's own time.
    pub at: Time,
    /// By [`NodeId`].
    pub shops: Vec<Shop>,
    /// By [`ClientId`].
    pub people: Vec<Person>,
    /// Where guests are counted: all that came, by who counted them.
    pub guests: Vec<ClientId>,
    /// By cable of the scene.
    pub cut: Vec<bool>,
    /// Messages on their way, as far as they are drawn.
    pub flights: Vec<Flight>,
    /// What the last answer's time was spent on.
    pub parts: Option<LatencyParts>,
    /// Messages lost at this moment.
    pub lost: Vec<Flight>,
    /// Since the film began.
    pub lost_so_far: usize,
    /// Those who ask by themselves, where they are what is drawn.
    pub crowd: Crowd,
    /// What people who ask by themselves were told at this moment, where that is drawn.
    pub answers: Vec<Answer>,
}

/// What somebody was told about a seat.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Answer {
    pub who: ClientId,
    /// Who told them; `None` if they trusted what they had been told before (their cache).
    pub shop: Option<NodeId>,
    pub seat: u32,
    /// Who has the seat, as they were told; `None`: it is free.
    pub holder: Option<ClientId>,
    pub asked: Time,
    pub came: Time,
}

/// People without a name, who ask by themselves, one after the other.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Crowd {
    /// How many wait for an answer now.
    pub waiting: u32,
    /// How many were answered so far.
    pub served: u32,
    /// How long all of them have waited so far, together.
    pub waited_ms: f64,
    /// For how long machines were at work for them, together.
    pub busy_ms: f64,
    /// The longest that anybody has waited, also of those who still do.
    pub longest_ms: f64,
    /// How many of them are served together.
    pub together: u32,
    /// How many have waited several times as long as others.
    pub late: u32,
    /// The machines that have hesitated since somebody last asked.
    pub slow: Nodes,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Shop {
    pub status: Status,
    /// From the first shop.
    pub km: f64,
    /// By seat; `None`: free.
    pub seats: Vec<Option<ClientId>>,
    /// By seat: whether this shop has it. Unless the data is split, each has all.
    pub keeps: Vec<bool>,
    /// Where guests are counted, who counted each that stands on its slate.
    pub slate: Vec<ClientId>,
    /// When that was written, if each total replaces the one before.
    pub slate_at: Option<Time>,
    pub price: f64,
    /// How many people it serves at once.
    pub workers: u16,
}

/// Somebody who buys.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Person {
    /// The shop that they stand at.
    pub at: NodeId,
    /// What they were told last.
    pub told: Reply,
    pub told_at: Time,
    /// From their shop.
    pub km: f64,
    /// Whether their last call was answered. If machines break down by themselves: whether a call would be answered
    /// now.
    pub served: Option<bool>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Reply {
    /// They didn't ask.
    #[default]
    Nothing,
    /// They are waiting for an answer.
    Waits,
    /// This seat is theirs.
    Yours(u32),
    /// The seat was sold before.
    Sold,
    /// The shop does not sell now.
    Closed,
    /// Nobody knows whether this seat is theirs.
    Unsure(u32),
    /// They asked from far away whether the shop is open.
    Asks,
    Open,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flight {
    pub message: MessageId,
    pub kind: FlightKind,
    pub from: Endpoint,
    pub to: Endpoint,
    /// Whose sale it is about.
    pub who: ClientId,
    pub seat: u32,
    pub sent: Time,
    pub arrives: Time,
}

/// What an answer's time was spent on, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LatencyParts {
    pub work: f64,
    pub disk: f64,
    /// Getting the bytes into the cable, and other delays of the network.
    pub line: f64,
    /// Light on its way.
    pub light: f64,
}

impl LatencyParts {
    /// In the order of display.
    pub fn all(self) -> [f64; 4] {
        [self.work, self.disk, self.line, self.light]
    }
}

/// A call, and its answer if there was one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    pub seat: u32,
    pub asked: Time,
    pub answered: Option<Time>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlightKind {
    /// Somebody buys.
    Order,
    /// A shop tells another of a sale.
    News,
    /// A shop asks another and is answered, or somebody calls a shop.
    Question,
    /// A shop answers somebody far away.
    Answer,
}

impl Recording {
    pub fn new(shots: Vec<Snapshot>, calls: Vec<Call>, complete: bool, pace: Pace) -> Self {
        let (starts, ends) = pace::times(&shots, pace);
        Self { snapshots: shots, starts, ends, calls, complete, needed: 1, photo: Vec::new() }
    }

    /// What is shown after `seconds`.
    pub fn snapshot(&self, seconds: f64) -> &Snapshot {
        &self.snapshots[self.index(seconds)]
    }

    fn index(&self, seconds: f64) -> usize {
        self.starts.partition_point(|&start| start <= seconds).saturating_sub(1)
    }

    /// The run's own time after `seconds`.
    pub fn time_ns(&self, seconds: f64) -> f64 {
        let index = self.index(seconds);
        let at = self.snapshots[index].at.0 as f64;
        let Some(next) = self.snapshots.get(index + 1) else { return at };
        let (from, to) = (self.starts[index], self.starts[index + 1]);
        let share = if to > from { ((seconds - from) / (to - from)).clamp(0.0, 1.0) } else { 1.0 };
        at + (next.at.0 as f64 - at) * share
    }

    /// For how many seconds something has been true without a break; infinite if from the start, `None` if it isn't
    /// true.
    pub fn since(&self, seconds: f64, is_so: impl Fn(&Snapshot) -> bool) -> Option<f64> {
        let shots = &self.snapshots[..=self.index(seconds)];
        let length = shots.iter().rev().take_while(|shot| is_so(shot)).count();
        let first = shots.len() - length;
        (length > 0).then(|| if first == 0 { f64::INFINITY } else { seconds - self.starts[first] })
    }

    /// What was told by then, each with its moment.
    pub fn answers(&self, seconds: f64) -> impl Iterator<Item = (&Answer, &Snapshot)> {
        told(&self.snapshots[..=self.index(seconds)])
    }

    /// What was lost by then, and how many seconds ago.
    pub fn lost(&self, seconds: f64) -> impl Iterator<Item = (&Flight, f64)> {
        let shots = self.snapshots.iter().zip(&self.starts).take_while(move |(_, start)| **start <= seconds);
        shots.flat_map(move |(shot, start)| shot.lost.iter().map(move |flight| (flight, seconds - start)))
    }
}

/// Everything that was told, each with its moment.
pub(crate) fn told(shots: &[Snapshot]) -> impl Iterator<Item = (&Answer, &Snapshot)> {
    shots.iter().flat_map(|shot| shot.answers.iter().map(move |answer| (answer, shot)))
}

/// A question of somebody who buys: first whether the seat is free, then for the seat.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Purchase {
    pub asked: Time,
    /// [`Reply::Open`]: the seat is free.
    pub told: Reply,
    /// `None` while they wait.
    pub came: Option<Time>,
}

/// Everything that somebody asked when they bought, in order.
pub(crate) fn errands(shots: &[Snapshot], who: ClientId) -> Vec<Purchase> {
    let mut errands: Vec<Purchase> = Vec::new();
    for person in shots.iter().map(|shot| &shot.people[who.index()]) {
        let asks = person.told == Reply::Waits;
        let last =
            errands.last_mut().filter(|last| last.came.is_none() && (!asks || last.asked != person.told_at));
        if let Some(last) = last {
            // Those who go on asking were told that the seat is free.
            last.told = if asks { Reply::Open } else { person.told };
            last.came = Some(person.told_at);
        }
        if asks && errands.last().is_none_or(|last| last.asked != person.told_at) {
            errands.push(Purchase { asked: person.told_at, told: Reply::Waits, came: None });
        }
    }
    errands
}

/// Everything that somebody bought or tried to buy, in order: from the first question to the last answer.
pub(crate) fn purchases(shots: &[Snapshot], who: ClientId) -> Vec<Purchase> {
    let mut purchases: Vec<Purchase> = Vec::new();
    for errand in errands(shots, who) {
        match purchases.last_mut().filter(|last| last.told == Reply::Open) {
            Some(last) => *last = Purchase { asked: last.asked, ..errand },
            None => purchases.push(errand),
        }
    }
    purchases
}

/// Which answer to somebody no single shop could have given: it called a seat free that an earlier one had called sold. Counted from 0.
pub(crate) fn slip(shots: &[Snapshot], who: ClientId) -> Option<usize> {
    let told: Vec<&Answer> =
        told(shots).map(|(answer, _)| answer).filter(|answer| answer.who == who).collect();
    let was_sold = |number: usize| {
        told[..number].iter().any(|earlier| earlier.seat == told[number].seat && earlier.holder.is_some())
    };
    (0..told.len()).find(|number| told[*number].holder.is_none() && was_sold(*number))
}

impl Answer {
    /// Whether it called a seat free that was sold.
    pub fn misleads(&self, shot: &Snapshot) -> bool {
        let is_sold = |shop: &Shop| shop.seats[self.seat as usize].is_some();
        self.holder.is_none() && shot.shops.iter().any(is_sold)
    }
}

/// The share of time in which something was true.
pub(crate) fn share(shots: &[Snapshot], until: f64, is_so: impl Fn(&Snapshot) -> bool) -> f64 {
    let lost: f64 = gaps(shots, until, is_so).iter().map(|(from, to)| to - from).sum();
    if until > 0.0 { 1.0 - lost / until } else { 0.0 }
}

/// When something was not true, in nanoseconds since the first moment.
pub(crate) fn gaps(shots: &[Snapshot], until: f64, is_so: impl Fn(&Snapshot) -> bool) -> Vec<(f64, f64)> {
    let mut gaps: Vec<(f64, f64)> = Vec::new();
    for (index, shot) in shots.iter().enumerate() {
        let since = |shot: &Snapshot| shot.at.since(shots[0].at).0 as f64;
        let (from, to) = (since(shot), shots.get(index + 1).map_or(until, since).min(until));
        if from >= until || is_so(shot) {
            continue;
        }
        match gaps.last_mut() {
            Some(last) if last.1 >= from => last.1 = to,
            _ => gaps.push((from, to)),
        }
    }
    gaps
}

/// Nights in a month.
pub(crate) const NIGHTS: usize = 30;

/// On which nights something was not true for a while, if all of these moments are a month.
pub(crate) fn bad_nights(
    shots: &[Snapshot],
    until: f64,
    is_so: impl Fn(&Snapshot) -> bool,
) -> [bool; NIGHTS] {
    let night = shots[shots.len() - 1].at.since(shots[0].at).0 as f64 / NIGHTS as f64;
    let gaps = gaps(shots, until, is_so);
    std::array::from_fn(|number| {
        let (begins, ends) = (night * number as f64, night * (number + 1) as f64);
        gaps.iter().any(|(from, to)| *from < ends && *to > begins)
    })
}
