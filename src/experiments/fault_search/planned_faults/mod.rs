//! One run of a fault search. Its faults are planned in relative terms, such as “wait until a node flushes
//! its disk, then crash that node”. They get a concrete time and target only during the run, so that they hit
//! critical moments.

mod injection;
mod planning;

use netsplit_checkers::Verdict;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::frame::Frame;
use netsplit_sim::protocol::{Promise, Range};
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::{FaultSearcher, FaultType, Outcome, Violation};
use injection::Injector;

pub(super) const MOST_FAULTS: usize = 40;
/// Longer timers are for housekeeping, so the search doesn't wait for them.
const LONGEST: Span = Span::from_s(30);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PlannedFault {
    /// The type of fault to inject. With `None`, this step repairs an earlier fault instead.
    pub(super) fault_type: Option<FaultType>,
    /// The time to wait after the previous fault, before watching for the trigger.
    wait: Span,
    trigger: Trigger,
    /// The delay between the trigger and the fault.
    delay: Span,
    target: Target,
    /// Whether a cut must isolate its target from all other nodes. That also heals earlier cuts among those
    /// nodes.
    isolates: bool,
    /// Whether the clients stop after this fault if convergence is being tested, because later writes would
    /// hide any divergence.
    stops_clients: bool,
    /// The seed for the fault's remaining random choices.
    seed: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Trigger {
    Any,
    /// A node has just applied a write, which may not have reached the other replicas yet.
    Write,
    /// A node responds to a client.
    Response,
    /// A node starts to flush its disk.
    Flush,
    /// A rare message or note occurs, as in an election or a failover. This many kinds of rare event are
    /// skipped first.
    RareEvent(u8),
    /// Like `RareEvent`, but only a message to a single node counts, such as a vote that its sender must not
    /// forget.
    RareUnicast(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Target {
    /// The node that caused the trigger.
    Actor,
    Leader,
    /// The target of the previous fault.
    Same,
    Any,
}

impl PlannedFault {
    /// A step that waits this long, and then repairs a random earlier fault.
    fn repair(wait: Span) -> Self {
        Self {
            fault_type: None,
            wait,
            trigger: Trigger::Any,
            delay: Span::ZERO,
            target: Target::Any,
            isolates: false,
            stops_clients: false,
            seed: 0,
        }
    }
}

/// The characteristic durations of a cluster, from which the waits between faults are drawn.
pub(super) struct Timescales {
    /// The one-way delay of the slowest link without jitter, but at least 1 ms.
    link_delay: Span,
    /// Durations such as the protocol's timers and the clients' timeouts and think times, in ascending order.
    spans: Vec<Span>,
    /// Whether the protocol has terms or epochs, in which one leader succeeds another.
    has_terms: bool,
}

impl Timescales {
    pub(super) fn of(session: &Session) -> Self {
        let mut frame = Frame { all_links: true, ..Frame::default() };
        session.frame(&mut frame);
        let link_delay = frame.links.iter().map(|link| link.floor).fold(Span::from_ms(1), Span::max);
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
        spans.retain(|span| *span > link_delay);
        spans.push(link_delay * 10);
        spans.sort_unstable();
        spans.dedup();
        Self { link_delay, spans, has_terms: frame.nodes.iter().any(|node| node.replica.term.is_some()) }
    }

    pub(super) fn longest(&self) -> Span {
        self.spans.last().copied().unwrap_or(self.link_delay)
    }
}

pub(super) fn one_of<T: Copy>(random: &mut Random, list: &[T]) -> T {
    list[random.below(list.len() as u64) as usize]
}

impl FaultSearcher {
    /// The random stream of a run. Stage 0 is the search itself, and the other stages are for shrinking.
    pub(super) fn random(&self, stage: u16, number: u32) -> Random {
        stream(
            self.options.seed.wrapping_add(u64::from(stage) << 48),
            Purpose::Hunt,
            (number >> 16) as u16,
            number as u16,
        )
    }

    /// Plans and executes the run with this number. Run 0 has no faults, because some guarantees are violated
    /// even without any.
    pub(super) fn attempt(&self, number: u32) -> Result<Violation, Outcome> {
        let random = &mut self.random(0, number);
        let faults = if number == 0 { Vec::new() } else { self.plan(random) };
        let seed = if number.is_multiple_of(2) { self.start.seed } else { 1 + random.below(1_000) };
        self.play(&faults, seed, &self.promises, usize::MAX)
    }

    /// Executes a plan in up to three phases: it injects the faults, repairs them, and stops the clients so
    /// that the replicas can converge. After each phase it waits, and returns if a guarantee is violated. It
    /// skips the repairs if they would bring the run to more than `most` steps.
    pub(super) fn play(
        &self,
        faults: &[PlannedFault],
        seed: u64,
        promises: &[&'static str],
        most: usize,
    ) -> Result<Violation, Outcome> {
        let mut start = Scenario { seed, ..self.start.clone() };
        let mut injector = Injector::new(self, self.begin(start.clone()).ok_or(Outcome::Undecided)?);
        let patience = self.timescales.longest() * 3;
        // Convergence can only be checked once the clients have stopped.
        let tests_convergence = promises.contains(&Promise::Converges.checker());
        for planned in faults {
            injector.inject(planned);
            if tests_convergence && planned.stops_clients {
                injector.stop_clients(&mut start);
            }
        }
        injector.wait(patience);
        let mut ended = self.first_violated(&mut injector.session, promises);
        // Writes after the repair would hide any divergence that remains.
        if ended.is_err() && tests_convergence && faults.first().is_some_and(|first| first.seed & 1 == 1) {
            injector.stop_clients(&mut start);
        }
        if ended.is_err() && injector.repair_all(most) {
            injector.wait(patience);
            ended = self.first_violated(&mut injector.session, promises);
        }
        if ended.is_err() && tests_convergence {
            injector.stop_clients(&mut start);
            for _ in 0..12 {
                injector.wait(patience.max(Span::from_ms(500)));
                ended = self.first_violated(&mut injector.session, promises);
                if ended != Err(Outcome::Undecided) {
                    break;
                }
            }
        }
        let violation =
            Violation { promise: ended?, start, until: injector.session.now(), steps: injector.steps };
        if self.replay(&violation).is_some() { Ok(violation) } else { Err(Outcome::Undecided) }
    }

    /// The first of these guarantees that is violated, or else the run's outcome.
    fn first_violated(
        &self,
        session: &mut Session,
        promises: &[&'static str],
    ) -> Result<&'static str, Outcome> {
        // If no operation succeeded, the guarantees hold only vacuously.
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
        // A script's error has ended the run early.
        is_open |= session.cluster().error().is_some();
        Err(if is_alive && holds && !is_open { Outcome::Held } else { Outcome::Undecided })
    }
}
