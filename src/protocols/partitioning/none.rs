//! No partitioning: one shard has all keys.
//!
//! This is plain replication, as a baseline for the other schemes. Every replica stores all the data and
//! receives every write, so more nodes add neither capacity nor write throughput. A query over all data goes
//! to one shard, but if that shard is down, so is the whole store.
//!
//! This follows Takada, *Distributed systems for fun and profit*, chapter 1, "Partition and replicate".

use netsplit_sim::action::Reshape;
use netsplit_sim::ids::Key;
use netsplit_sim::sharding::Picture;

use super::{About, Layout, Partitioner, Wanted, placement};

pub const SCHEME: Partitioner = Partitioner { about, place, reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "none",
        title: "No sharding",
        summary: "One shard holds all the keys, so every replica has all the data.",
        paper: "Takada, Distributed systems for fun and profit, chapter 1",
        parameters: Vec::new(),
        ordered: false,
    }
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let owners = placement::owners(layout, &layout.nodes);
    vec![Wanted { keys: (0..layout.keys).map(Key).collect(), owners }]
}

fn reshape(_: &mut Layout, change: &Reshape) -> Result<(), &'static str> {
    match change {
        Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..) => {
            Err("without sharding there is one shard with all keys, and nothing to split")
        }
        _ => Ok(()),
    }
}

fn picture(_: &Layout) -> Picture {
    Picture::default()
}
