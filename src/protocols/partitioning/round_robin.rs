//! Round robin: keys are dealt to the nodes in turn, like cards, so key k is at node k mod n (Silberschatz, Korth and
//! Sudarshan, *Database System Concepts*, 7th edition, chapter 21, where the i-th row goes to node i mod n).
//!
//! This is [`super::modulo`] without the hash. The numbers of keys on two nodes never differ by more than
//! one, and adding a fifth node moves exactly four fifths of the keys, not just on average. But the keys must
//! be numbered without gaps, and regular patterns cause hot spots: with four nodes, if every fourth key is
//! popular, all popular keys are on one node.
//!
//! The other replicas are on the next nodes.

use netsplit_sim::action::Reshape;
use netsplit_sim::sharding::Picture;

use super::{About, Layout, Partitioner, Wanted, modulo, placement};

pub const SCHEME: Partitioner = Partitioner { about, place, reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "round-robin",
        title: "Round robin",
        summary: "Keys are dealt to the nodes in turn, like cards. Every node gets the same number, but most keys move when the number of nodes changes.",
        paper: "Silberschatz, Korth and Sudarshan, Database System Concepts, 7th edition, chapter 21",
        parameters: Vec::new(),
        ordered: false,
    }
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let nodes = layout.nodes.len();
    placement::shards_by_tag(layout, &mut |tag| placement::turn(layout, modulo::bucket(tag, nodes)))
}

fn reshape(_: &mut Layout, change: &Reshape) -> Result<(), &'static str> {
    match change {
        Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..) => {
            Err("this scheme assigns keys one by one, so there are no ranges to split")
        }
        _ => Ok(()),
    }
}

fn picture(_: &Layout) -> Picture {
    Picture::default()
}
