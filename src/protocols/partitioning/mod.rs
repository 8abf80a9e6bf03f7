//! Partitioning schemes, which decide which nodes store which keys. Each scheme has a file in
//! `partitioning/`, and one line in [`ALL`].
//!
//! A scheme is a pure function from a [`Layout`] to the desired shards. It knows nothing about replication,
//! messages or time. [`crate::sharded`] moves a cluster from its current shards to the desired ones.

mod blocks;
pub mod bounded;
pub mod directory;
pub mod figures;
pub mod hash;
pub mod jump;
mod layout;
pub mod measure;
pub mod modulo;
pub mod none;
pub mod placement;
pub mod range;
pub mod rendezvous;
pub mod ring;
pub mod round_robin;

use netsplit_sim::action::Reshape;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::sharding::Picture;

pub use layout::{Partitioned, Wanted};
pub use netsplit_sim::layout::{Block, Layout, ShardSettings};

#[derive(Clone, Copy)]
pub struct Partitioner {
    pub about: fn() -> About,
    /// Computes the desired shards, in display order. Every key is in exactly one shard, and no shard is
    /// empty. Each shard has up to [`Layout::copies`] distinct owners, except in the directory, where it has
    /// as many as its block lists. Pins are applied afterwards, by [`Partitioned::place`].
    pub place: fn(&Layout) -> Vec<Wanted>,
    /// Changes split points. On an error, it returns the reason and leaves the layout unchanged. It is also
    /// called just before a node joins, leaves or is removed, and must not refuse those changes.
    pub reshape: fn(&mut Layout, &Reshape) -> Result<(), &'static str>,
    /// The next automatic split or merge, given the load of each key. Most schemes never ask for one.
    pub automatic: fn(&Layout, &[u64]) -> Option<Reshape>,
    /// The positions of the keys and nodes in the hash space, if the scheme hashes them.
    pub picture: fn(&Layout) -> Picture,
}

#[derive(Clone, Debug, PartialEq)]
pub struct About {
    /// The name in scenarios and links, such as `ring`.
    pub id: &'static str,
    pub title: &'static str,
    /// One sentence for a newcomer.
    pub summary: &'static str,
    /// The paper or book section that it follows.
    pub paper: &'static str,
    /// Its own parameters, besides those that all schemes have ([`ShardSettings`]).
    pub parameters: Vec<Parameter>,
    /// Whether the scheme keeps keys in order, and so has ranges that can be split.
    pub ordered: bool,
}

/// Every scheme, in display order.
pub const ALL: &[Partitioner] = &[
    none::SCHEME,
    range::SCHEME,
    round_robin::SCHEME,
    modulo::SCHEME,
    ring::SCHEME,
    rendezvous::SCHEME,
    jump::SCHEME,
    bounded::SCHEME,
    directory::SCHEME,
];

/// For schemes without automatic rules.
fn no_rules(_: &Layout, _: &[u64]) -> Option<Reshape> {
    None
}

/// The scheme with this id, such as `ring`.
pub fn find(id: &str) -> Option<&'static Partitioner> {
    ALL.iter().find(|entry| (entry.about)().id == id)
}

#[cfg(test)]
mod tests {
    use netsplit_sim::protocol::Settings as _;

    use super::*;

    #[test]
    fn every_scheme_describes_itself_completely() {
        for (place, entry) in ALL.iter().enumerate() {
            let about = (entry.about)();
            let found = ALL.iter().position(|other| (other.about)().id == about.id);
            assert_eq!(found, Some(place), "{} is there once", about.id);
            assert!(find(about.id).is_some_and(|other| (other.about)() == about));
            assert!([about.title, about.paper].iter().all(|text| !text.is_empty()), "{}", about.id);
            assert!(about.summary.ends_with('.'), "{}", about.id);
            let all = ShardSettings::parameters();
            for parameter in all.iter().chain(&about.parameters) {
                assert!(parameter.summary.ends_with('.'), "{} of {}", parameter.id, about.id);
                for nodes in 1..=9 {
                    let (least, most) = parameter.range.bounds(nodes);
                    let default = parameter.range.default_value(nodes);
                    assert!(least <= default && default <= most, "{} of {}", parameter.id, about.id);
                }
            }
            let ids: Vec<_> = all.iter().chain(&about.parameters).map(|parameter| parameter.id).collect();
            assert!((1..ids.len()).all(|i| !ids[..i].contains(&ids[i])), "{ids:?}");
        }
        assert!(find("consistent").is_none());
    }
}
