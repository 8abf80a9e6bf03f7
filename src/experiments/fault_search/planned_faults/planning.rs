//! Draws the blows of a run.

use netsplit_sim::protocol::Fault;
use netsplit_sim::random::Random;
use netsplit_sim::time::Span;

use super::{Blow, MOST_BLOWS, Moment, Target, Tempo, one_of};
use crate::fault_search::{Hunt, Means};

/// Most runs have few blows, so that most catches are small already.
const BLOWS: [usize; 12] = [1, 2, 2, 3, 3, 4, 4, 5, 6, 8, 12, 16];
/// This many blows may be repeated, up to [`MOST_BLOWS`].
const MOTIF: usize = 4;

impl Hunt {
    /// At least half of the runs are medleys. The other plans tell stories that chance would hardly ever tell.
    pub(super) fn plan(&self, random: &mut Random) -> Vec<Blow> {
        let special = match random.below(4) {
            _ if !self.quarry.aims => None,
            0 if self.tempo.has_terms => self.moving_cut(random),
            0 => self.power_cut(random),
            1 => self.amnesia(random),
            _ => None,
        };
        special.unwrap_or_else(|| self.medley(random))
    }

    /// Blows that have nothing to do with each other.
    fn medley(&self, random: &mut Random) -> Vec<Blow> {
        // Each run takes only a few kinds, so that rare combinations get their turn (Groce et al., Swarm Testing, 2012).
        let kinds: Vec<Means> = (0..=random.below(3)).map(|_| one_of(random, &self.means).0).collect();
        let count = one_of(random, &BLOWS);
        let blow = |place| {
            let means = Some(one_of(random, &kinds)).filter(|_| place == 0 || random.below(3) > 0);
            self.blow(means, random)
        };
        let mut blows: Vec<Blow> = (0..count).map(blow).collect();
        // Some bugs need the same thing done to one leader after another.
        if count <= MOTIF && random.below(3) == 0 {
            blows.extend((0..random.below(3)).map(|_| self.blow(None, random)));
            blows = (blows.iter().cycle().take(MOST_BLOWS))
                .map(|blow| Blow {
                    dice: random.bits(),
                    wait: random.span_between(Span::ZERO, blow.wait * 2),
                    ..*blow
                })
                .collect();
        }
        // Every other run is at work before its first blow.
        blows[0].wait = blows[0].wait + self.tempo.longest() * random.below(2);
        blows
    }

    /// Cuts off one leader after another, so that each leaves work half done (figure 8 of the Raft paper).
    fn moving_cut(&self, random: &mut Random) -> Option<Vec<Blow>> {
        let cut = self.allowed(Means::Fault(Fault::Cut))?;
        let mut blows = vec![self.at_leader(cut, random)];
        for _ in 0..2 {
            let stir = Moment::Stir(random.below(8) as u8);
            blows.push(self.at_actor(cut, one_of(random, &[stir, Moment::Write]), random));
        }
        blows.iter_mut().for_each(|blow| blow.isolates = true);
        if let Some(blow) = blows.get_mut(1 + random.below(3) as usize) {
            blow.is_hushed = true;
        }
        Some(blows)
    }

    /// Crashes a node that has just given its word, in an election or while a shard moves, and restarts it before that is over.
    fn amnesia(&self, random: &mut Random) -> Option<Vec<Blow>> {
        let crash = self.hardest_crash()?;
        // An election has few kinds of message, and is over at once.
        let (mut blows, kinds, down) = match (random.below(3), self.allowed(Means::ByHand)) {
            (0, Some(by_hand)) => (vec![self.blow(Some(by_hand), random)], 12, self.tempo.spans[0] * 2),
            _ if !self.tempo.has_terms => return None,
            (1, _) => (vec![self.at_leader(crash, random), Blow::repair(Span::ZERO)], 2, Span::ZERO),
            // The cluster's first election.
            _ => (Vec::new(), 2, Span::ZERO),
        };
        let word = self.at_actor(crash, Moment::Word(random.below(kinds) as u8), random);
        let restart = Blow::repair(random.span_between(Span::ZERO, down));
        blows
            .extend([Blow { late: Span::ZERO, ..word }, Blow { is_hushed: random.below(2) == 0, ..restart }]);
        Some(blows)
    }

    /// Crashes a node in the middle of a write, and another one with it.
    fn power_cut(&self, random: &mut Random) -> Option<Vec<Blow>> {
        let first = self.at_leader(self.hardest_crash()?, random);
        let second = Blow { means: first.means, dice: random.bits(), ..Blow::repair(Span::ZERO) };
        Some(vec![first, second])
    }

    fn hardest_crash(&self) -> Option<Means> {
        [Fault::UnsyncedCrash, Fault::Crash].into_iter().find_map(|fault| self.allowed(Means::Fault(fault)))
    }

    fn allowed(&self, means: Means) -> Option<Means> {
        self.means.iter().any(|(one, _)| *one == means).then_some(means)
    }

    /// Once the cluster is at work.
    fn at_leader(&self, means: Means, random: &mut Random) -> Blow {
        let blow = self.blow(Some(means), random);
        let moment = one_of(random, &[Moment::Write, Moment::Answer, Moment::Flush]);
        Blow { moment, target: Target::Leader, ..blow }
    }

    fn at_actor(&self, means: Means, moment: Moment, random: &mut Random) -> Blow {
        Blow { wait: Span::ZERO, moment, target: Target::Actor, ..self.blow(Some(means), random) }
    }

    pub(in crate::fault_search) fn blow(&self, means: Option<Means>, random: &mut Random) -> Blow {
        let Tempo { way, spans, .. } = &self.tempo;
        let (long, dice) = (one_of(random, spans) * 2, random.bits());
        let anywhere = Blow { means, dice, ..Blow::repair(Span::ZERO) };
        if !self.quarry.aims {
            return Blow { wait: random.span_between(Span::ZERO, self.tempo.longest() * 2), ..anywhere };
        }
        let wait = one_of(random, &[Span::ZERO, *way * 2, long, long]);
        let stir = Moment::Stir(random.below(8) as u8);
        let late = one_of(random, &[Span::ZERO, Span::ZERO, Span(way.0 / 4), *way * 2]);
        let moments = [Moment::Any, Moment::Any, Moment::Write, Moment::Answer, Moment::Flush, stir, stir];
        let targets =
            [Target::Actor, Target::Actor, Target::Leader, Target::Leader, Target::Same, Target::Anybody];
        Blow {
            wait: random.span_between(Span::ZERO, wait),
            moment: one_of(random, &moments),
            late: random.span_between(Span::ZERO, late),
            target: one_of(random, &targets),
            ..anywhere
        }
    }
}
