//! The actions that partition the network and heal it again. Both keep the cuts within each side.

use netsplit_sim::action::Action;
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::Endpoint;

use super::Map;
use crate::state::run::partition::components;

impl Map<'_> {
    fn is_cut(&self, a: Endpoint, b: Endpoint) -> bool {
        !self.run.carries(a, b) && !self.run.carries(b, a)
    }

    /// One partition between the sides, followed by the cuts that it would heal. Empty if they are separated already.
    pub(super) fn partition_actions(&self, [left, right]: &[Vec<Endpoint>; 2]) -> Vec<Action> {
        let are_clients = |a: Endpoint, b: Endpoint| a.node().or(b.node()).is_none();
        if left.iter().all(|a| right.iter().all(|b| are_clients(*a, *b) || self.is_cut(*a, *b))) {
            return Vec::new();
        }
        // An earlier partition divides the sides into more groups, because repeating its cuts would take hundreds of steps.
        let mut groups: Vec<Vec<Endpoint>> = Vec::new();
        for side in if left[0] < right[0] { [left, right] } else { [right, left] } {
            let (first, has_nodes) = (groups.len(), side[0].node().is_some());
            let is_apart = |a: usize, b: usize| {
                if are_clients(side[a], side[b]) { has_nodes } else { self.is_cut(side[a], side[b]) }
            };
            for (endpoint, group) in side.iter().zip(components(side.len(), &is_apart)) {
                groups.resize(groups.len().max(first + group + 1), Vec::new());
                groups[first + group].push(*endpoint);
            }
        }
        let is_healed =
            |link: &LinkFrame| groups.iter().any(|group| group.contains(&link.a) && group.contains(&link.b));
        let mut actions = self.repeated_cuts(&is_healed);
        actions.insert(0, Action::Partition(groups));
        actions
    }

    /// Heals the links between the sides of the partition.
    pub(super) fn rejoining_actions(&self) -> Vec<Action> {
        let is_within =
            |link: &LinkFrame| self.side_of(link.a).is_some_and(|side| self.side_of(link.b) == Some(side));
        let mut actions = self.repeated_cuts(&is_within);
        actions.insert(0, Action::HealAll);
        actions
    }

    /// The actions that cut these links again, with a single one for a whole cable.
    fn repeated_cuts(&self, is_chosen: &dyn Fn(&LinkFrame) -> bool) -> Vec<Action> {
        let (mut actions, mut in_cables) = (Vec::new(), Vec::new());
        for link in self.run.cut_links().filter(|link| is_chosen(link)) {
            let (a, b) = (link.a, link.b);
            if in_cables.contains(&(a, b)) || in_cables.contains(&(b, a)) {
                continue;
            }
            let cable = self.in_cable(a, b);
            if cable.len() > 1 && cable.iter().all(|(a, b)| self.is_cut(*a, *b)) {
                // It heals the links within both sites, so it has to come before their cuts.
                actions.insert(0, Action::Partition(self.at_ends(a, b).into()));
                in_cables.extend(cable);
            } else {
                actions.push(match (link.cut_forward, link.cut_back) {
                    (true, true) => Action::Cut(a, b),
                    (true, false) => Action::CutOneWay(a, b),
                    (false, _) => Action::CutOneWay(b, a),
                });
            }
        }
        actions
    }
}
