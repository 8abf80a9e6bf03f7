//! Passes an operator's command to this node's replicas.

use netsplit_sim::protocol::Promotion;
use netsplit_sim::sharding::ShardId;

use super::message::Control;
use super::{Note, Sharded};
use crate::prelude::*;

#[watched]
impl Sharded {
    pub(super) fn pass_on_command(
        &mut self,
        command: u8,
        target: Option<NodeId>,
        context: &mut Context<'_, Self>,
    ) {
        if !(self.family.allows)(command) {
            context.note(Note::Refused);
            context.explain(crate::texts::SHARD_MEMBERS_ARE_FIXED);
            return;
        }
        let known = (self.family.about)().commands.get(usize::from(command)).and_then(|one| one.promotion);
        let is_forced = known == Some(Promotion::Forced);
        let serving: Vec<ShardId> = self.disk.members.keys().copied().filter(|&id| self.serves(id)).collect();
        for id in serving {
            let Some(copy) = self.disk.records.copies.get(&id) else { continue };
            let place = |node| copy.shard.members.iter().position(|&member| member == node);
            let place = target.map(|node| place(node).map(|place| NodeId(place as u16)));
            // A shard ignores a command whose target isn't one of its members.
            let Some(target) = place.map_or(Some(None), |place| place.map(Some)) else { continue };
            if is_forced && self.would_escape_seal(id) {
                context.explain(crate::texts::IS_HANDED_OVER);
                continue;
            }
            self.with_member(id, context, |member, around| member.command(command, target, around));
            if is_forced {
                self.announce_forced(id, context);
            }
        }
    }

    /// Whether a forced promotion would make a primary that a handover doesn't seal, and whose writes it would lose.
    fn would_escape_seal(&self, id: ShardId) -> bool {
        self.supervision().is_some()
            && self.disk.records.map.moves.iter().any(|moved| moved.sealing && moved.from.contains(&id))
    }

    /// Tells the nodes outside the shard, because the controller may have no majority to publish a new map.
    fn announce_forced(&self, id: ShardId, context: &mut Context<'_, Self>) {
        let (Some(member), Some(copy)) = (self.disk.members.get(&id), self.disk.records.copies.get(&id))
        else {
            return;
        };
        let mut view = ReplicaView::default();
        member.view(&mut view);
        if view.leads {
            for node in self.others().filter(|node| !copy.shard.members.contains(node)) {
                self.send_control(node, Control::Forced(id), context);
            }
        }
    }

    /// Routes to the forced primary, and to the shard's other replicas only once they have responded again.
    pub(super) fn on_forced(&mut self, primary: NodeId, id: ShardId, context: &mut Context<'_, Self>) {
        let mut others =
            self.disk.records.map.shard(id).map(|shard| shard.members.to_vec()).unwrap_or_default();
        others.retain(|node| ![primary, self.me].contains(node));
        for node in others {
            self.health.avoid(node);
            self.send_control(node, Control::Ping, context);
        }
    }
}
