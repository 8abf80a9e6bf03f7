//! Generates the random fault plan of one run.

use netsplit_sim::protocol::Fault;
use netsplit_sim::random::Random;
use netsplit_sim::time::Span;

use super::{MOST_FAULTS, PlannedFault, Target, Timescales, Trigger, one_of};
use crate::fault_search::{FaultSearcher, FaultType};

/// The number of faults in a run is drawn from this list. Most runs have few, so most violations are small
/// even before shrinking.
const FAULT_COUNTS: [usize; 12] = [1, 2, 2, 3, 3, 4, 4, 5, 6, 8, 12, 16];
/// A plan of at most this many faults may be repeated, up to a total of [`MOST_FAULTS`].
const LONGEST_PATTERN: usize = 4;

impl FaultSearcher {
    /// At least half of the runs get a random mix of faults. The others follow patterns that would hardly
    /// ever occur by chance.
    pub(super) fn plan(&self, random: &mut Random) -> Vec<PlannedFault> {
        let special = match random.below(4) {
            _ if !self.options.aims => None,
            0 if self.timescales.has_terms => self.isolate_successive_leaders(random),
            0 => self.double_crash(random),
            1 => self.crash_after_commitment(random),
            _ => None,
        };
        special.unwrap_or_else(|| self.random_mix(random))
    }

    /// A sequence of independent random faults and repairs.
    fn random_mix(&self, random: &mut Random) -> Vec<PlannedFault> {
        // Each run uses only a few types of fault, which makes rare combinations more likely (Groce et al.,
        // Swarm Testing, 2012).
        let kinds: Vec<FaultType> =
            (0..=random.below(3)).map(|_| one_of(random, &self.fault_types).0).collect();
        let count = one_of(random, &FAULT_COUNTS);
        let draw = |place| {
            let fault_type = Some(one_of(random, &kinds)).filter(|_| place == 0 || random.below(3) > 0);
            self.draw_fault(fault_type, random)
        };
        let mut faults: Vec<PlannedFault> = (0..count).map(draw).collect();
        // Some bugs appear only if the same faults hit one leader after another.
        if count <= LONGEST_PATTERN && random.below(3) == 0 {
            faults.extend((0..random.below(3)).map(|_| self.draw_fault(None, random)));
            faults = (faults.iter().cycle().take(MOST_FAULTS))
                .map(|planned| PlannedFault {
                    seed: random.bits(),
                    wait: random.span_between(Span::ZERO, planned.wait * 2),
                    ..*planned
                })
                .collect();
        }
        // In half of the runs, the cluster gets time to warm up before the first fault.
        faults[0].wait = faults[0].wait + self.timescales.longest() * random.below(2);
        faults
    }

    /// Isolates one leader after another, so that each leaves partially replicated entries behind (figure 8
    /// of the Raft paper).
    fn isolate_successive_leaders(&self, random: &mut Random) -> Option<Vec<PlannedFault>> {
        let cut = self.if_allowed(FaultType::Fault(Fault::Cut))?;
        let mut faults = vec![self.at_leader(cut, random)];
        for _ in 0..2 {
            let rare_event = Trigger::RareEvent(random.below(8) as u8);
            faults.push(self.at_actor(cut, one_of(random, &[rare_event, Trigger::Write]), random));
        }
        faults.iter_mut().for_each(|planned| planned.isolates = true);
        if let Some(planned) = faults.get_mut(1 + random.below(3) as usize) {
            planned.stops_clients = true;
        }
        Some(faults)
    }

    /// Crashes a node that has just made a commitment, during an election or a shard's move, and restarts it
    /// before that process ends.
    fn crash_after_commitment(&self, random: &mut Random) -> Option<Vec<PlannedFault>> {
        let crash = self.worst_allowed_crash()?;
        // An election has few kinds of message and ends quickly, so the node restarts immediately.
        let (mut faults, kinds, down) = match (random.below(3), self.if_allowed(FaultType::ByHand)) {
            (0, Some(operator_action)) => {
                (vec![self.draw_fault(Some(operator_action), random)], 12, self.timescales.spans[0] * 2)
            }
            _ if !self.timescales.has_terms => return None,
            (1, _) => (vec![self.at_leader(crash, random), PlannedFault::repair(Span::ZERO)], 2, Span::ZERO),
            // The cluster's first election.
            _ => (Vec::new(), 2, Span::ZERO),
        };
        let commitment = self.at_actor(crash, Trigger::RareUnicast(random.below(kinds) as u8), random);
        let restart = PlannedFault::repair(random.span_between(Span::ZERO, down));
        faults.extend([
            PlannedFault { delay: Span::ZERO, ..commitment },
            PlannedFault { stops_clients: random.below(2) == 0, ..restart },
        ]);
        Some(faults)
    }

    /// Crashes the leader in the middle of a write, and a random node at the same time.
    fn double_crash(&self, random: &mut Random) -> Option<Vec<PlannedFault>> {
        let first = self.at_leader(self.worst_allowed_crash()?, random);
        let second = PlannedFault {
            fault_type: first.fault_type,
            seed: random.bits(),
            ..PlannedFault::repair(Span::ZERO)
        };
        Some(vec![first, second])
    }

    fn worst_allowed_crash(&self) -> Option<FaultType> {
        [Fault::UnsyncedCrash, Fault::Crash]
            .into_iter()
            .find_map(|fault| self.if_allowed(FaultType::Fault(fault)))
    }

    fn if_allowed(&self, fault_type: FaultType) -> Option<FaultType> {
        self.fault_types.iter().any(|(one, _)| *one == fault_type).then_some(fault_type)
    }

    /// A fault that hits the leader when a node applies a write, responds to a client or flushes its disk.
    fn at_leader(&self, fault_type: FaultType, random: &mut Random) -> PlannedFault {
        let planned = self.draw_fault(Some(fault_type), random);
        let trigger = one_of(random, &[Trigger::Write, Trigger::Response, Trigger::Flush]);
        PlannedFault { trigger, target: Target::Leader, ..planned }
    }

    fn at_actor(&self, fault_type: FaultType, trigger: Trigger, random: &mut Random) -> PlannedFault {
        PlannedFault {
            wait: Span::ZERO,
            trigger,
            target: Target::Actor,
            ..self.draw_fault(Some(fault_type), random)
        }
    }

    pub(in crate::fault_search) fn draw_fault(
        &self,
        fault_type: Option<FaultType>,
        random: &mut Random,
    ) -> PlannedFault {
        let Timescales { link_delay, spans, .. } = &self.timescales;
        let (long, seed) = (one_of(random, spans) * 2, random.bits());
        let anywhere = PlannedFault { fault_type, seed, ..PlannedFault::repair(Span::ZERO) };
        if !self.options.aims {
            return PlannedFault {
                wait: random.span_between(Span::ZERO, self.timescales.longest() * 2),
                ..anywhere
            };
        }
        let wait = one_of(random, &[Span::ZERO, *link_delay * 2, long, long]);
        let rare_event = Trigger::RareEvent(random.below(8) as u8);
        let delay = one_of(random, &[Span::ZERO, Span::ZERO, Span(link_delay.0 / 4), *link_delay * 2]);
        let triggers = [
            Trigger::Any,
            Trigger::Any,
            Trigger::Write,
            Trigger::Response,
            Trigger::Flush,
            rare_event,
            rare_event,
        ];
        let targets =
            [Target::Actor, Target::Actor, Target::Leader, Target::Leader, Target::Same, Target::Any];
        PlannedFault {
            wait: random.span_between(Span::ZERO, wait),
            trigger: one_of(random, &triggers),
            delay: random.span_between(Span::ZERO, delay),
            target: one_of(random, &targets),
            ..anywhere
        }
    }
}
