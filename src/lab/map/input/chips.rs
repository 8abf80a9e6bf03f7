//! Pointing at the chips of a sharded cluster's replicas, selecting them, and dragging them to other nodes.

use netsplit_shards::carried::{Carried, DropTarget};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};

use super::state::{ChipDrag, Gesture};
use crate::map::{Map, MapState};
use crate::state::geometry::{Point, Rect};
use crate::state::workspace::locks::Lock;
use crate::state::workspace::{Event, Workspace};

impl MapState {
    /// A chip under the pointer highlights its shard's replicas, and a node highlights its shards.
    pub(crate) fn point_at_shards(&self, workspace: &mut Workspace, at: Point) {
        let map = self.read(workspace);
        if map.run.shows_shards() {
            let (chip, node) = (map.chip_at(at), map.node_at(at));
            let pointed = &mut workspace.runs[self.side].pointed;
            pointed.point_at_shard(chip.map(|(_, key)| key));
            pointed.node = node.filter(|_| chip.is_none());
        }
    }

    /// Returns false if there is no chip, or if its shard is selected already. The click is then meant for the node.
    pub(crate) fn click_chip(&mut self, workspace: &mut Workspace, at: Point) -> bool {
        let map = self.read(workspace);
        let is_new = |key: &Key| {
            map.run
                .shards()
                .is_some_and(|shards| shards.holder(*key).is_some_and(|shard| !shards.is_chosen(shard)))
        };
        let Some(key) = map.chip_at(at).map(|(_, key)| key).filter(is_new) else { return false };
        workspace.runs[self.side].pointed.select_shard(key);
        self.dismiss_menu(&mut workspace.clock);
        true
    }

    pub(super) fn pick_up_chip(&mut self, workspace: &mut Workspace, (from, key): (NodeId, Key), at: Point) {
        if workspace.allows(self.side, Lock::Protocol) {
            workspace.runs[self.side].pointed.point_at_shard(Some(key));
            self.hold = Gesture::Chip(ChipDrag { key, from, at });
        } else {
            self.hold = Gesture::Nothing;
        }
    }

    pub(super) fn drop_chip(&mut self, workspace: &mut Workspace, ChipDrag { key, from, at }: ChipDrag) {
        self.hold = Gesture::Nothing;
        if let Some(to) = self.read(workspace).node_at(at).filter(|to| *to != from) {
            workspace.report(Event::ReplicaDropped { side: self.side, key, from, to });
        }
    }

    pub fn is_dragging_chip(&self) -> bool {
        matches!(self.hold, Gesture::Chip(_))
    }
}

impl Map<'_> {
    /// The chip that is being dragged.
    pub fn carried(&self) -> Option<Carried> {
        let Gesture::Chip(ChipDrag { key, at, .. }) = self.state.hold else { return None };
        let shards = self.run.shards()?;
        let (shard, under) = (shards.holder(key)?, self.node_at(at));
        let can_take = |node: &&NodeId| {
            !shard.shard.members.contains(node)
                && self.run.frame.nodes[node.index()].status != Status::Down
                && self.is_drawn((**node).into())
        };
        let target = |node: &NodeId| {
            let Rect { x, y, width, height } = self.footprint((*node).into());
            DropTarget { area: [x, y, width, height], is_under_pointer: under == Some(*node) }
        };
        let targets = shards.map.nodes.iter().filter(can_take).map(target).collect();
        Some(Carried { label: shard.label.clone(), colour: shard.colour, at: (at.x, at.y), targets })
    }

    fn node_at(&self, at: Point) -> Option<NodeId> {
        let mut nodes =
            self.run.frame.nodes.iter().map(|node| node.id).filter(|node| self.is_drawn((*node).into()));
        nodes.find(|node| self.footprint((*node).into()).overlap(&Rect::around(at, 0.5, 0.5)) > 0.0)
    }
}
