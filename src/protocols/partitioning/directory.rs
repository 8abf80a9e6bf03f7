//! A directory: a lookup table maps key ranges to nodes, and an operator edits it.
//!
//! No formula constrains the placement, so a tenant can have its own node, hot keys can go to the fastest
//! node, and one range can have one replica while another has five. The cost is that someone has to decide,
//! and that the table has to be stored and consulted. The Google File System (Ghemawat, Gobioff and Leung,
//! SOSP 2003, section 2.6) keeps such a table of all its chunks in one server's memory, and Bigtable (Chang
//! et al., OSDI 2006, section 5.1) keeps one in a tree.
//!
//! Each block lists any number of owners. A layout without blocks gets one range for each node. The first
//! change records those ranges as blocks, so that the ranges that it doesn't affect stay where they are.
//! After a split, both halves keep the block's owners. A joining node stores nothing until the operator
//! assigns it a range. When a node leaves, other nodes replace it in its blocks.

use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::ids::Key;
use netsplit_sim::sharding::Picture;

use super::blocks::{self, KeyRange};
use super::{About, Layout, Partitioner, Wanted, placement};

pub const SCHEME: Partitioner = Partitioner { about, place, reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "directory",
        title: "Directory",
        summary: "A lookup table maps keys to nodes, and you edit it manually.",
        paper: "Ghemawat, Gobioff and Leung, The Google File System, SOSP 2003, section 2.6",
        parameters: Vec::new(),
        ordered: true,
    }
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let wanted = |(place, range): (usize, KeyRange)| {
        let mut owners = placement::named(layout, &range.owners, place);
        if owners.is_empty() {
            owners = placement::owners(layout, &placement::turn(layout, place));
        }
        let keys: Rc<[Key]> = (range.first..range.end).map(Key).collect();
        Wanted { keys, owners }
    };
    blocks::ranges(layout).into_iter().enumerate().map(wanted).collect()
}

fn reshape(layout: &mut Layout, change: &Reshape) -> Result<(), &'static str> {
    let mut ranges = blocks::ranges(layout);
    for (range, wanted) in ranges.iter_mut().zip(place(layout)) {
        if range.owners.is_empty() {
            range.owners = wanted.owners;
        }
    }
    match change {
        Reshape::Split(key) => {
            blocks::split(&mut ranges, *key)?;
        }
        Reshape::Merge(key) => blocks::merge(&mut ranges, *key)?,
        Reshape::Shift(from, to) => blocks::shift(&mut ranges, *from, *to)?,
        _ => {}
    }
    blocks::write(layout, ranges);
    Ok(())
}

fn picture(_: &Layout) -> Picture {
    Picture::default()
}
