//! One run of a hunt. Its faults are planned as blows, such as "wait, and when a disk flushes, crash that node". They become
//! steps with a time and a name only while the run plays, so they land where it hurts.

mod injection;
mod planning;

use netsplit_checkers::Verdict;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::frame::Frame;
use netsplit_sim::protocol::{Promise, Range};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::{Catch, Hunt, Means, Outcome};
use injection::Striker;

pub(super) const MOST_BLOWS: usize = 40;
/// Timers beyond this are housekeeping, and no hunt waits for them.
const LONGEST: Span = Span::from_s(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Blow {
    /// `None` repairs what an earlier blow broke.
    pub(super) means: Option<Means>,
    /// After the blow before it.
    wait: Span,
    moment: Moment,
    /// After that moment.
    late: Span,
    target: Target,
    /// A cut leaves its node alone with its clients, in place of any cut before it.
    isolates: bool,
    /// The clients stop after it, since later writes would hide what it has left behind in the copies.
    is_hushed: bool,
    /// Decides the details.
    dice: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Moment {
    Any,
    /// A node has taken a write, which is on its way to the others.
    Write,
    /// A node answers a client.
    Answer,
    /// A node waits for its disk.
    Flush,
    /// Something rare happens, as in an election or a takeover; after letting this many kinds of such events pass.
    Stir(u8),
    /// The same, but only a message to a single node counts: a vote, say, that its sender must not forget.
    Word(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Target {
    /// The node that acts at that moment.
    Actor,
    Leader,
    /// The node that was hit last.
    Same,
    Anybody,
}

impl Blow {
    /// The repair of some earlier blow, after this long.
    fn repair(wait: Span) -> Self {
        Self {
            means: None,
            wait,
            moment: Moment::Any,
            late: Span::ZERO,
            target: Target::Anybody,
            isolates: false,
            is_hushed: false,
            dice: 0,
        }
    }
}

/// The times that matter in a cluster.
pub(super) struct Tempo {
    /// The longest way of a message.
    way: Span,
    /// Timers, timeouts and pauses of clients; the longest last.
    spans: Vec<Span>,
    /// Whether one leader follows another.
    has_terms: bool,
}

impl Tempo {
    pub(super) fn of(session: &Session) -> Self {
        let mut frame = Frame { all_links: true, ..Frame::default() };
        session.frame(&mut frame);
        let way = frame.links.iter().map(|link| link.floor).fold(Span::from_ms(1), Span::max);
        let timers = session.about().parameters.iter().zip(session.parameters(frame.nodes[0].id));
        let timers =
            timers.filter(|(about, _)| matches!(about.range, Range::Time { .. })).map(|(_, ns)| Span(ns));
        let clients = session.scenario().clients.iter().flat_map(|client| {
            let pause = match client.pace {
                Pace::Closed { think } => think,
                Pace::Open { per_second } if per_second > 0.0 => Span::from_ms_f64(1_000.0 / per_second),
                _ => Span::ZERO,
            };
            [client.timeout, pause]
        });
        let script = session.scenario().script.last().map(|step| Span(step.at.0 / 2));
        let mut spans: Vec<Span> =
            timers.chain(clients).chain(script).filter(|span| *span <= LONGEST).collect();
        spans.retain(|span| *span > way);
        spans.push(way * 10);
        spans.sort_unstable();
        spans.dedup();
        Self { way, spans, has_terms: frame.nodes.iter().any(|node| node.replica.term.is_some()) }
    }

    pub(super) fn longest(&self) -> Span {
        self.spans.last().copied().unwrap_or(self.way)
    }
}

pub(super) fn one_of<T: Copy>(random: &mut Random, list: &[T]) -> T {
    list[random.below(list.len() as u64) as usize]
}

impl Hunt {
    /// `stage` 0 is the search, and others are for shrinking.
    pub(super) fn random(&self, stage: u16, number: u32) -> Random {
        stream(
            self.quarry.seed.wrapping_add(u64::from(stage) << 48),
            Purpose::Hunt,
            (number >> 16) as u16,
            number as u16,
        )
    }

    /// The first run has no faults at all, since some promises need none to break.
    pub(super) fn attempt(&self, number: u32) -> Result<Catch, Outcome> {
        let random = &mut self.random(0, number);
        let blows = if number == 0 { Vec::new() } else { self.plan(random) };
        let seed = if number.is_multiple_of(2) { self.start.seed } else { 1 + random.below(1_000) };
        self.play(&blows, seed, &self.promises, usize::MAX)
    }

    /// Strikes the blows and waits; repairs all and waits; lets the clients stop and waits. It ends once a promise is
    /// broken, and takes no more than `most` steps.
    pub(super) fn play(
        &self,
        blows: &[Blow],
        seed: u64,
        promises: &[&'static str],
        most: usize,
    ) -> Result<Catch, Outcome> {
        let mut start = Scenario { seed, ..self.start.clone() };
        let mut striker = Striker::new(self, self.begin(start.clone()).ok_or(Outcome::Undecided)?);
        let patience = self.tempo.longest() * 3;
        // Copies are only compared at rest.
        let rests = promises.contains(&Promise::Converges.checker());
        for blow in blows {
            striker.strike(blow);
            if rests && blow.is_hushed {
                striker.stop_clients(&mut start);
            }
        }
        striker.wait(patience);
        let mut ended = self.judge(&mut striker.session, promises);
        // Writes after the repair would hide what it left undone.
        if ended.is_err() && rests && blows.first().is_some_and(|first| first.dice & 1 == 1) {
            striker.stop_clients(&mut start);
        }
        if ended.is_err() && striker.repair_all(most) {
            striker.wait(patience);
            ended = self.judge(&mut striker.session, promises);
        }
        if ended.is_err() && rests {
            striker.stop_clients(&mut start);
            for _ in 0..12 {
                striker.wait(patience.max(Span::from_ms(500)));
                ended = self.judge(&mut striker.session, promises);
                if ended != Err(Outcome::Undecided) {
                    break;
                }
            }
        }
        let catch = Catch { promise: ended?, start, until: striker.session.now(), steps: striker.steps };
        if self.replay(&catch).is_some() { Ok(catch) } else { Err(Outcome::Undecided) }
    }

    /// The first of these promises that is broken.
    fn judge(&self, session: &mut Session, promises: &[&'static str]) -> Result<&'static str, Outcome> {
        // A cluster that does nothing breaks nothing.
        let is_alive = session.cluster().history().operations.iter().any(|one| one.outcome.is_success());
        let (mut holds, mut is_open) = (false, false);
        for promise in promises {
            match self.verdict(session, promise) {
                Some(Verdict::Broken(_)) => return Ok(promise),
                Some(Verdict::Holds) => holds = true,
                Some(Verdict::Unknown(_)) => is_open = true,
                None => {}
            }
        }
        Err(if is_alive && holds && !is_open { Outcome::Held } else { Outcome::Undecided })
    }
}
