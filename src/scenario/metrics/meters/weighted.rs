//! Consistency and availability for short windows. Each client's reads and writes have their configured
//! shares, so a number doesn't change just because one kind of request happened to be more frequent.

use netsplit_sim::ids::ClientId;
use netsplit_sim::setup::{Mix, Pace};

use super::{Estimate, Outcomes, Reading};
use crate::model::Client;

/// The weights of reads and of writes.
pub(super) fn shares(mix: Mix) -> [f64; 2] {
    let Mix { read, scan, query_all, write, cas, add, insert, remove, delete, pair } = mix;
    let sum = |weights: &[u16]| weights.iter().copied().map(f64::from).sum();
    [sum(&[read, scan, query_all]), sum(&[write, cas, add, insert, remove, delete, pair])]
}

impl Outcomes {
    /// The requests with a known result. Those from before the window count only if there are no others, because a
    /// blocked client may send nothing new.
    fn decided(&self) -> u32 {
        match self.served + self.unserved - self.unserved_earlier {
            0 => self.unserved_earlier,
            sent => sent,
        }
    }
}

impl Reading {
    /// The mean over the clients of the fraction of each one's reads that were fresh.
    pub fn weighted_fresh_reads(&self) -> Option<Estimate> {
        let fresh = |reads: &Outcomes| {
            (reads.checked > 0).then(|| Estimate {
                value: f64::from(reads.fresh) / f64::from(reads.checked),
                variance: 0.0,
                samples: reads.checked,
            })
        };
        self.mean_of(Some(false), &mut self.outcomes(false).map(|(client, reads)| (client, fresh(reads))))
    }

    /// The fraction of the requests sent in the window that were served. `None` means reads and writes.
    pub fn weighted_availability(&self, clients: &[Client], of_writes: Option<bool>) -> Option<Estimate> {
        let (mut served, mut all, mut samples) = (0.0, 0.0, 0);
        for (id, (outcomes, client)) in (0..).map(ClientId).zip(self.clients.iter().zip(clients)) {
            let (counts, configured) = (outcomes.map(|one| f64::from(one.decided())), shares(client.mix));
            // The mix says nothing about scripted requests.
            let follows_mix =
                client.pace != Pace::Silent && !configured.contains(&0.0) && !counts.contains(&0.0);
            let weights = if follows_mix { configured } else { counts };
            for kind in (0..2)
                .filter(|kind| counts[*kind] > 0.0 && of_writes.is_none_or(|only| usize::from(only) == *kind))
            {
                let weight = self.weight(id, None) * weights[kind] / (weights[0] + weights[1]);
                served += weight * (f64::from(outcomes[kind].served) / counts[kind]);
                all += weight;
                samples += outcomes[kind].decided();
            }
        }
        (samples > 0).then(|| Estimate { value: served / all, variance: 0.0, samples })
    }
}
