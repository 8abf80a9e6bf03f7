//! The requests per second that clients ask of each key and each shard.

use netsplit_sim::history::History;
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::time::{Span, Time};

/// How many steps the load's scale has above zero. The style sheet names them `heat-1` and so on.
const STEPS: u8 = 5;
/// How far back operations count as load.
const WINDOW: Span = Span::from_s(1);
const LOOK_BACK: usize = 20_000;

/// Operations per second that clients asked for in the last second.
#[derive(Default)]
pub struct Demand {
    pub by_key: Vec<f64>,
    /// By the shard's index in the map.
    pub by_shard: Vec<f64>,
    /// The load of the busiest shard.
    pub most: f64,
}

impl Demand {
    /// The load of the last second, or of the whole run if it is shorter.
    pub fn of(history: &History, map: &ShardMap, now: Time) -> Self {
        let mut load =
            Self { by_key: vec![0.0; map.owners.len()], by_shard: vec![0.0; map.shards.len()], most: 0.0 };
        let length = WINDOW.0.min(now.0).max(1);
        let latest = history.operations.iter().rev().take(LOOK_BACK);
        for operation in latest.take_while(|operation| operation.invoked.0 >= now.0.saturating_sub(length)) {
            if let Some(rate) = load.by_key.get_mut(operation.call.key().0 as usize) {
                *rate += 1e9 / length as f64;
            }
        }
        for (rate, owner) in load.by_key.iter().zip(map.owners.iter()) {
            load.by_shard[usize::from(*owner)] += rate;
        }
        let most = load.by_shard.iter().copied().fold(0.0, f64::max);
        Self { most, ..load }
    }

    /// A shard's step on the scale, by its index in the map: 0 for no load.
    pub fn heat(&self, place: usize) -> u8 {
        match self.by_shard.get(place) {
            Some(&rate) if rate > 0.0 => {
                (libm::ceil(rate / self.most * f64::from(STEPS)) as u8).clamp(1, STEPS)
            }
            _ => 0,
        }
    }
}
