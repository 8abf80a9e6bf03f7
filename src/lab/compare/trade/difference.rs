//! Finds the gains and the prices of a design with [`Quantity::differs`], and puts each into words. The table, the headline and the button's
//! small line all ask here, so they can't disagree.

use netsplit_experiments::trial::{Latency, Totals};
use netsplit_scenario::metrics::difference::Quantity;

use super::texts;
use crate::state::run::time_scale::{milliseconds, whole_percent};
use crate::state::worker::tried::Tried;
use crate::units;

/// The way in which a clause sets a new amount against the old one.
#[derive(Clone, Copy)]
pub(super) enum Contrast {
    /// The new design is in use.
    Not,
    /// It is only offered.
    InsteadOf,
}

impl Contrast {
    fn of(self, clause: String, old: String) -> String {
        match self {
            Self::Not => texts::but_not(clause, old),
            Self::InsteadOf => texts::instead_of(clause, old),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Measure {
    Lost,
    Failed,
    Stale,
    Throughput,
    WriteTime,
    ReadTime,
    VisibleTime,
    ShardsPerScan,
    Nodes,
    Replicas,
    Durability,
    Linearizability,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Gain,
    Price,
}

/// The outcomes of two designs in the same period.
#[derive(Clone, Copy)]
pub(super) struct Pair<'a> {
    pub(super) before: &'a Tried,
    pub(super) after: &'a Tried,
}

fn lower_is_better<T: PartialOrd>([old, new]: [T; 2], is_real: bool) -> Option<Effect> {
    (is_real && old != new).then(|| if new < old { Effect::Gain } else { Effect::Price })
}

pub(super) fn tenths(value: f64) -> String {
    units::tick(libm::round(10.0 * value) / 10.0)
}

impl<'a> Pair<'a> {
    pub(super) fn of([before, after]: &'a [Tried; 2]) -> Self {
        Self { before, after }
    }

    pub(super) fn both<T>(self, of: impl Fn(&Tried) -> T) -> [T; 2] {
        [of(self.before), of(self.after)]
    }

    fn totals<T>(self, of: impl Fn(Totals) -> T) -> [T; 2] {
        self.both(|outcome| of(outcome.totals()))
    }

    pub(super) fn has_incident(self) -> bool {
        self.before.screen.has_incident || self.after.screen.has_incident
    }

    fn is_overloaded(self) -> bool {
        self.before.screen.is_overloaded || self.after.screen.is_overloaded
    }

    /// Whether nodes were added, and both designs serve all that they can.
    pub(super) fn shows_growth(self) -> bool {
        self.after.nodes > self.before.nodes
            && self.before.screen.is_overloaded
            && self.after.screen.is_overloaded
    }

    /// Whether the table shows it. The headline names nothing else, apart from guarantees.
    pub(super) fn is_shown(self, measure: Measure) -> bool {
        match measure {
            Measure::Throughput => self.is_overloaded() && !self.has_incident(),
            Measure::Failed => {
                !self.is_shown(Measure::Throughput)
                    && (self.has_incident() || self.totals(|totals| totals.failed) != [0; 2])
            }
            Measure::VisibleTime => {
                !self.is_shown(Measure::Throughput)
                    && !self.is_shown(Measure::Failed)
                    && self.times(measure).is_some()
            }
            Measure::ShardsPerScan => self.shards_per_scan().is_some(),
            Measure::Lost => self.has_incident() || self.totals(Totals::lost) != [0; 2],
            Measure::Nodes => {
                self.before.nodes != self.after.nodes || self.before.replicas != self.after.replicas
            }
            _ => true,
        }
    }

    /// `None` unless both are measured. Two means over different clients, or over the few requests that survive, say nothing
    /// about the design.
    pub(super) fn times(self, measure: Measure) -> Option<[f64; 2]> {
        let whole = |latency: Latency| latency.ms.filter(|_| !latency.is_partial);
        let [old, new] = self.both(|outcome| match measure {
            Measure::WriteTime => whole(outcome.totals().write_latency),
            Measure::ReadTime => whole(outcome.totals().read_latency),
            _ => outcome.visible_ms.filter(|_| !outcome.write_coverage.mostly_fails),
        });
        Some([old?, new?])
    }

    fn shards_per_scan(self) -> Option<[f64; 2]> {
        Some([self.before.costs.shards_per_scan?, self.after.costs.shards_per_scan?])
    }

    pub(super) fn times_differ(self, times: [f64; 2]) -> bool {
        if self.is_overloaded() { Quantity::MillisecondsUnderOverload } else { Quantity::Milliseconds }
            .differs(times)
    }

    /// The times of writes and of reads, with the larger real change first.
    pub(super) fn request_times(self) -> [Measure; 2] {
        let factor = |measure| {
            let times = self.times(measure).filter(|times| self.times_differ(*times));
            times.map_or(1.0, |[old, new]| old.max(new) / old.min(new).max(f64::MIN_POSITIVE))
        };
        let has_no_writes = self.totals(|totals| totals.write_latency) == [Latency::default(); 2];
        let is_blocked = self.totals(|totals| totals.write_latency.is_partial).contains(&true);
        if has_no_writes || !is_blocked && factor(Measure::ReadTime) > factor(Measure::WriteTime) {
            [Measure::ReadTime, Measure::WriteTime]
        } else {
            [Measure::WriteTime, Measure::ReadTime]
        }
    }

    /// A zero that the design guarantees isn't luck, however small the other count is.
    fn count_effect(self, counts: [usize; 2], is_guaranteed: [bool; 2]) -> Option<Effect> {
        let is_real = Quantity::Events.differs(counts.map(|count| count as f64))
            || counts
                .into_iter()
                .zip(is_guaranteed)
                .any(|(count, is_guaranteed)| count == 0 && is_guaranteed)
            || !self.after.screen.has_workload;
        lower_is_better(counts, is_real)
    }

    /// `None` if the difference isn't real.
    pub(super) fn effect(self, measure: Measure) -> Option<Effect> {
        match measure {
            Measure::Lost => self.count_effect(
                self.totals(Totals::lost),
                self.both(|outcome| outcome.keeps_writes && outcome.never_overwrites),
            ),
            Measure::Failed => {
                let failed = self.totals(|totals| totals.failed);
                // A client that a fault blocks for good is no chance, however few requests it sends.
                let blocked = lower_is_better(
                    self.both(|outcome| outcome.screen.unserved_clients()),
                    self.has_incident(),
                );
                self.count_effect(failed, [false; 2])
                    .or(blocked.filter(|effect| lower_is_better(failed, true) == Some(*effect)))
            }
            Measure::Stale => {
                let [old, new] = self.totals(|totals| totals.stale);
                self.count_effect([old?, new?], self.both(|outcome| outcome.keeps_reads_fresh))
            }
            Measure::Throughput => {
                let [old, new] = self.both(|outcome| outcome.throughput);
                lower_is_better([new, old], Quantity::Amount.differs([old, new]))
            }
            Measure::WriteTime | Measure::ReadTime | Measure::VisibleTime => {
                let times = self.times(measure)?;
                lower_is_better(times, self.times_differ(times))
            }
            Measure::ShardsPerScan => {
                let shards = self.shards_per_scan()?;
                lower_is_better(shards, Quantity::Amount.differs(shards))
            }
            Measure::Nodes => lower_is_better(self.both(|outcome| outcome.nodes), true),
            // Fewer replicas survive fewer faults, and more of them take more space.
            Measure::Replicas => (self.before.replicas != self.after.replicas).then_some(Effect::Price),
            Measure::Durability => lower_is_better(self.both(|outcome| !outcome.keeps_writes), true),
            Measure::Linearizability => {
                lower_is_better(self.both(|outcome| !outcome.keeps_reads_fresh), true)
            }
        }
    }

    /// The real gains or the real prices, the most serious first.
    pub(super) fn all(self, effect: Effect) -> Vec<Measure> {
        use Measure::*;
        let [larger, smaller] = self.request_times();
        let mut all = vec![
            Lost,
            Failed,
            Stale,
            Throughput,
            ShardsPerScan,
            larger,
            smaller,
            VisibleTime,
            Nodes,
            Replicas,
        ];
        // The replicas of an unsharded cluster are its nodes.
        if self.both(|outcome| outcome.nodes == outcome.replicas) == [true; 2]
            && self.after.nodes > self.before.nodes
        {
            all.pop();
        }
        all.extend([Durability, Linearizability]);
        all.retain(|measure| self.is_shown(*measure) && self.effect(*measure) == Some(effect));
        all
    }

    /// Whether the only lost writes were overwritten by concurrent ones.
    pub(super) fn has_only_overwrites(self) -> bool {
        self.totals(|totals| totals.discarded) == [0; 2]
    }

    /// A clause about a real difference, such as `failed requests fall from 71 to 0`.
    pub(super) fn clause(self, measure: Measure) -> String {
        self.clause_with(measure, Contrast::Not)
    }

    pub(super) fn clause_with(self, measure: Measure, contrast: Contrast) -> String {
        let numbers = |counts: [usize; 2]| counts.map(|count| units::grouped(count as f64));
        let change = |name: &str, counts: [usize; 2]| {
            let [from, to] = numbers(counts);
            if counts[1] < counts[0] { texts::fall(name, from, to) } else { texts::rise(name, from, to) }
        };
        let times = || self.times(measure).unwrap_or_default().map(milliseconds);
        // During an incident, the screen has its own counts for “now”, so the table's are named as a change.
        let is_new = |counts: [usize; 2]| counts[0] == 0 && !self.has_incident();
        match measure {
            Measure::Lost => {
                let (lost, is_overwrite) = (self.totals(Totals::lost), self.has_only_overwrites());
                let clause = if is_new(lost) && is_overwrite {
                    let are = if lost[1] == 1 { texts::IS } else { texts::ARE };
                    texts::are_overwritten(units::count(lost[1] as u64, texts::WRITE), are)
                } else {
                    change(if is_overwrite { texts::OVERWRITTEN_WRITES } else { texts::LOST_WRITES }, lost)
                };
                if self.before.needs_repair || self.after.needs_repair {
                    texts::after_a_heal(clause)
                } else {
                    clause
                }
            }
            Measure::Failed => change(texts::FAILED_REQUESTS, self.totals(|totals| totals.failed)),
            Measure::Stale => match self.totals(Totals::stale_reads) {
                stale if is_new(stale) && self.after.screen.has_workload => {
                    texts::are_stale(whole_percent(stale[1] as f64 / self.after.totals().reads as f64))
                }
                stale => change(texts::STALE_READS, stale),
            },
            Measure::Throughput => {
                let [old, new] = self.both(|outcome| units::grouped(outcome.throughput));
                contrast.of(texts::serves(new), old)
            }
            Measure::WriteTime | Measure::ReadTime => {
                let [old, new] = times();
                let requests = if measure == Measure::WriteTime { texts::WRITES } else { texts::READS };
                contrast.of(texts::take(requests, new), old)
            }
            Measure::VisibleTime => {
                let [old, new] = times();
                contrast.of(texts::visible_after(new), old)
            }
            Measure::ShardsPerScan => {
                let [old, new] = self.shards_per_scan().unwrap_or_default();
                let shards = if libm::round(10.0 * new) == 10.0 { texts::SHARD } else { texts::SHARDS };
                contrast.of(texts::scan_asks(tenths(new), shards), tenths(old))
            }
            Measure::Nodes => contrast.of(
                texts::needs(units::count(self.after.nodes as u64, texts::NODE)),
                self.before.nodes.to_string(),
            ),
            Measure::Replicas => contrast.of(
                texts::has_replicas(units::count(self.after.replicas as u64, texts::REPLICA)),
                self.before.replicas.to_string(),
            ),
            Measure::Durability if self.after.keeps_writes => texts::KEEPS_WRITES.to_owned(),
            Measure::Durability => texts::RISKS_WRITES.to_owned(),
            Measure::Linearizability if self.after.keeps_reads_fresh => texts::KEEPS_FRESHNESS.to_owned(),
            Measure::Linearizability => texts::RISKS_FRESHNESS.to_owned(),
        }
    }
}
