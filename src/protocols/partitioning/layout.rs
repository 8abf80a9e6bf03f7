//! Applies a layout's scheme to it: where the keys go, and how the layout can change.

use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::Settings;
use netsplit_sim::sharding::Picture;

use super::{ALL, Layout, Partitioner, placement};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wanted {
    /// The shard's keys, in ascending order. There is at least one.
    pub keys: Rc<[Key]>,
    /// The nodes that store the shard. Requests go to the first of them, the *first replica*, before the
    /// others.
    pub owners: Vec<NodeId>,
}

/// The methods of a [`Layout`] that depend on its scheme. The kernel defines the layout, but knows no schemes.
pub trait Partitioned {
    fn partitioner(&self) -> &'static Partitioner;

    /// The desired shards, with the pins applied.
    fn place(&self) -> Vec<Wanted>;

    /// The next automatic split or merge, given the load of each key, or `None` if none is needed.
    fn automatic(&self, load_by_key: &[u64]) -> Option<Reshape>;

    fn picture(&self) -> Picture;

    /// Applies a change to the layout. On an error, it returns the reason and leaves the layout unchanged.
    fn reshape(&mut self, change: &Reshape) -> Result<(), &'static str>;
}

impl Partitioned for Layout {
    fn partitioner(&self) -> &'static Partitioner {
        &ALL[usize::from(self.scheme)]
    }

    fn place(&self) -> Vec<Wanted> {
        let mut wanted = (self.partitioner().place)(self);
        for (key, owners) in &self.pins {
            let shard = wanted.iter_mut().find(|shard| shard.keys.binary_search(key).is_ok());
            // If none of the pinned nodes is left, the scheme decides.
            if let Some(shard) = shard.filter(|_| owners.iter().any(|node| self.nodes.contains(node))) {
                shard.owners = placement::named(self, owners, key.0 as usize);
            }
        }
        wanted
    }

    fn automatic(&self, load_by_key: &[u64]) -> Option<Reshape> {
        (self.partitioner().automatic)(self, load_by_key)
    }

    fn picture(&self) -> Picture {
        (self.partitioner().picture)(self)
    }

    fn reshape(&mut self, change: &Reshape) -> Result<(), &'static str> {
        let inside = |node: &NodeId| self.nodes.contains(node);
        match change {
            Reshape::Join(node) if inside(node) => Err("the node is in the cluster already"),
            Reshape::Join(node) if node.index() >= self.regions.len() => Err("there is no such node"),
            Reshape::Join(node) => {
                (self.partitioner().reshape)(self, change)?;
                self.nodes.push(*node);
                self.nodes.put_in_order();
                Ok(())
            }
            Reshape::Leave(node) | Reshape::Remove(node) => {
                if !inside(node) {
                    return Err("the node is not in the cluster");
                }
                if *node == NodeId(0) && self.has_one_controller() {
                    return Err("the first node is the only controller, so it can't leave");
                }
                if self.rooms.is_empty() && self.nodes.len() <= usize::from(self.settings.replicas.max(1)) {
                    return Err("there would be fewer nodes than replicas per shard");
                }
                if self.nodes.len() == 1 {
                    return Err("the last node can't leave the cluster");
                }
                if self.may_store(*node)
                    && !self.nodes.iter().any(|other| other != node && self.may_store(*other))
                {
                    return Err("it is the last node at the sites that have replicas");
                }
                (self.partitioner().reshape)(self, change)?;
                self.nodes.retain(|other| other != node);
                replace_owner(self, *node);
                Ok(())
            }
            Reshape::Assign(key, owners) => {
                let distinct = owners.iter().enumerate().all(|(i, node)| !owners[..i].contains(node));
                if key.0 >= self.keys {
                    return Err("there is no such key");
                }
                if owners.is_empty() || !distinct || !owners.iter().all(inside) {
                    return Err("a shard needs one or more distinct nodes that are in the cluster");
                }
                let wanted = self.place();
                let shard = wanted.iter().find(|shard| shard.keys.binary_search(key).is_ok());
                if let Some(shard) = shard {
                    self.pins.retain(|(pinned, _)| shard.keys.binary_search(pinned).is_err());
                }
                self.pins.push((*key, owners.clone()));
                Ok(())
            }
            Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..) => {
                (self.partitioner().reshape)(self, change)
            }
        }
    }
}

/// Replaces a departed node in every block and pin that lists it. The replacement is stored, so that
/// later joins don't change it.
fn replace_owner(layout: &mut Layout, gone: NodeId) {
    let mut blocks = std::mem::take(&mut layout.blocks);
    for (place, block) in blocks.iter_mut().enumerate().filter(|(_, block)| block.owners.contains(&gone)) {
        block.owners = placement::named(layout, &block.owners, place);
    }
    layout.blocks = blocks;
    let mut pins = std::mem::take(&mut layout.pins);
    // If none of the chosen nodes is left, the scheme decides.
    pins.retain(|(_, owners)| *owners != [gone]);
    for (key, owners) in pins.iter_mut().filter(|(_, owners)| owners.contains(&gone)) {
        *owners = placement::named(layout, owners, key.0 as usize);
    }
    layout.pins = pins;
}

/// The settings that only the layout's scheme has.
pub(super) fn own_settings<S: Settings>(layout: &Layout) -> S {
    S::read(&layout.own.clone().into())
}
