//! The recording of a run, as plain data: a list of snapshots with each shop's seats, each person's last response, and
//! the messages in flight. Drawings and facts read only this, and never the run itself.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{ClientId, Endpoint, MessageId, NodeId};
use netsplit_sim::time::Time;

use crate::scene::Pace;
use crate::theatre::pace;

/// A part of a run: its snapshots, and when each is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recording {
    /// The moments at which something visible changed; the first is how it was before. Never empty once played.
    pub snapshots: Vec<Snapshot>,
    /// The start of each snapshot, in seconds of screen time.
    pub starts: Vec<f64>,
    /// The total duration, in seconds.
    pub ends: f64,
    pub calls: Vec<Call>,
    /// Whether what it waited for has happened.
    pub complete: bool,
    /// How many nodes have to respond to a request.
    pub needed: u64,
    /// The first window as it was when people came.
    pub photo: Vec<Option<ClientId>>,
}

/// The visible state at one moment.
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
    /// The parts of the last response's latency.
    pub parts: Option<LatencyParts>,
    /// Messages lost at this moment.
    pub lost: Vec<Flight>,
    /// Messages lost since the recording began.
    pub lost_so_far: usize,
    /// The anonymous clients, if the scene draws them.
    pub crowd: Crowd,
    /// The responses at this moment to clients that send requests by themselves, if the scene draws them.
    pub answers: Vec<Answer>,
}

/// A response about a seat.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Answer {
    pub who: ClientId,
    /// The shop that responded; `None` if the response came from the client's cache.
    pub shop: Option<NodeId>,
    pub seat: u32,
    /// The holder of the seat according to the response; `None` if it is free.
    pub holder: Option<ClientId>,
    pub asked: Time,
    pub came: Time,
}

/// Anonymous clients that send requests by themselves.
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
}

#[derive(Clone, Debug, PartialEq)]
pub struct Shop {
    pub status: Status,
    /// From the first shop.
    pub km: f64,
    /// By seat; `None`: free.
    pub seats: Vec<Option<ClientId>>,
    /// By seat: whether this shop stores it. Without sharding, each shop stores all seats.
    pub keeps: Vec<bool>,
    /// Where guests are counted, who counted each that stands on its slate.
    pub slate: Vec<ClientId>,
    /// When that was written, if each total replaces the one before.
    pub slate_at: Option<Time>,
    pub price: f64,
}

/// A buyer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Person {
    /// The shop that they stand at.
    pub at: NodeId,
    /// The last response that they got.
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
    /// They don't know whether this seat is theirs.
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
    /// The buyer whose sale it is about.
    pub who: ClientId,
    pub seat: u32,
    pub sent: Time,
    pub arrives: Time,
}

/// The parts of a response's latency, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LatencyParts {
    pub work: f64,
    pub disk: f64,
    /// Transmission time, and other network delays.
    pub line: f64,
    /// Propagation time.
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
    /// A purchase request.
    Order,
    /// A shop replicates a sale to another.
    News,
    /// A request or response between shops, or a remote person's call.
    Question,
    /// A response to a remote person.
    Answer,
}

impl Recording {
    pub fn new(snapshots: Vec<Snapshot>, calls: Vec<Call>, complete: bool, pace: Pace) -> Self {
        let (starts, ends) = pace::times(&snapshots, pace);
        Self { snapshots, starts, ends, calls, complete, needed: 1, photo: Vec::new() }
    }

    /// The snapshot that is shown after `seconds`.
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
        let snapshots = &self.snapshots[..=self.index(seconds)];
        let length = snapshots.iter().rev().take_while(|snapshot| is_so(snapshot)).count();
        let first = snapshots.len() - length;
        (length > 0).then(|| if first == 0 { f64::INFINITY } else { seconds - self.starts[first] })
    }

    /// The responses up to then, each with its snapshot.
    pub fn answers(&self, seconds: f64) -> impl Iterator<Item = (&Answer, &Snapshot)> {
        all_answers(&self.snapshots[..=self.index(seconds)])
    }

    /// The messages lost up to then, each with the seconds since its loss.
    pub fn lost(&self, seconds: f64) -> impl Iterator<Item = (&Flight, f64)> {
        let snapshots =
            self.snapshots.iter().zip(&self.starts).take_while(move |(_, start)| **start <= seconds);
        snapshots.flat_map(move |(snapshot, start)| {
            snapshot.lost.iter().map(move |flight| (flight, seconds - start))
        })
    }
}

/// All responses, each with its snapshot.
pub(crate) fn all_answers(snapshots: &[Snapshot]) -> impl Iterator<Item = (&Answer, &Snapshot)> {
    snapshots.iter().flat_map(|snapshot| snapshot.answers.iter().map(move |answer| (answer, snapshot)))
}

/// One request of a buyer: first a read of whether the seat is free, and then the purchase.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Purchase {
    pub asked: Time,
    /// [`Reply::Open`]: the seat is free.
    pub told: Reply,
    /// `None` while they wait.
    pub came: Option<Time>,
}

/// All requests of a buyer, in order.
pub(crate) fn requests(snapshots: &[Snapshot], who: ClientId) -> Vec<Purchase> {
    let mut errands: Vec<Purchase> = Vec::new();
    for person in snapshots.iter().map(|snapshot| &snapshot.people[who.index()]) {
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

/// The index of the first response that no single replica could have given: it calls a seat free that an earlier response
/// had called sold.
pub(crate) fn first_regression(snapshots: &[Snapshot], who: ClientId) -> Option<usize> {
    let told: Vec<&Answer> =
        all_answers(snapshots).map(|(answer, _)| answer).filter(|answer| answer.who == who).collect();
    let was_sold = |number: usize| {
        told[..number].iter().any(|earlier| earlier.seat == told[number].seat && earlier.holder.is_some())
    };
    (0..told.len()).find(|number| told[*number].holder.is_none() && was_sold(*number))
}

impl Snapshot {
    /// The shops that store a seat.
    pub(crate) fn keepers(&self, seat: usize) -> impl Iterator<Item = &Shop> {
        self.shops.iter().filter(move |shop| shop.keeps.get(seat) == Some(&true))
    }

    /// The seats whose copies differ.
    pub(crate) fn disputed_seats(&self) -> Vec<usize> {
        let differs = |seat: &usize| {
            let holders = || self.keepers(*seat).map(|shop| shop.seats[*seat]);
            holders().any(|holder| Some(holder) != holders().next())
        };
        (0..self.shops.first().map_or(0, |shop| shop.seats.len())).filter(differs).collect()
    }
}

impl Answer {
    /// Whether it called a seat free that was sold.
    pub fn misleads(&self, snapshot: &Snapshot) -> bool {
        let is_sold = |shop: &Shop| shop.seats[self.seat as usize].is_some();
        self.holder.is_none() && snapshot.shops.iter().any(is_sold)
    }
}

/// The share of time in which something was true.
pub(crate) fn share(snapshots: &[Snapshot], until: f64, is_so: impl Fn(&Snapshot) -> bool) -> f64 {
    let lost: f64 = gaps(snapshots, until, is_so).iter().map(|(from, to)| to - from).sum();
    if until > 0.0 { 1.0 - lost / until } else { 0.0 }
}

/// When something was not true, in nanoseconds since the first moment.
pub(crate) fn gaps(snapshots: &[Snapshot], until: f64, is_so: impl Fn(&Snapshot) -> bool) -> Vec<(f64, f64)> {
    let mut gaps: Vec<(f64, f64)> = Vec::new();
    for (index, snapshot) in snapshots.iter().enumerate() {
        let since = |snapshot: &Snapshot| snapshot.at.since(snapshots[0].at).0 as f64;
        let (from, to) = (since(snapshot), snapshots.get(index + 1).map_or(until, since).min(until));
        if from >= until || is_so(snapshot) {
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
    snapshots: &[Snapshot],
    until: f64,
    is_so: impl Fn(&Snapshot) -> bool,
) -> [bool; NIGHTS] {
    let night = snapshots[snapshots.len() - 1].at.since(snapshots[0].at).0 as f64 / NIGHTS as f64;
    let gaps = gaps(snapshots, until, is_so);
    std::array::from_fn(|number| {
        let (begins, ends) = (night * number as f64, night * (number + 1) as f64);
        gaps.iter().any(|(from, to)| *from < ends && *to > begins)
    })
}
