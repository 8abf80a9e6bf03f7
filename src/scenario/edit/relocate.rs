//! Adds nodes and clients to sites, and moves them between sites. A partition in the script that cuts off a site also
//! cuts off its new members.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};

use crate::model::cities::City;
use crate::model::limits;
use crate::model::{Coordinates, Scenario, Site, StepAction};

impl Scenario {
    /// A new site at this place, with a unique name based on the nearest city.
    pub fn site_at(&self, place: Coordinates) -> Site {
        let city = City::nearest(place).site_name();
        let mut names = [city.clone()].into_iter().chain((2..).map(|number| format!("{city}-{number}")));
        Site { name: names.find(|name| !self.has_name(name)).unwrap_or_default(), place, replicas: 0 }
    }

    /// Moves an endpoint to another site from the start of the run. Its old site is removed if it becomes empty.
    pub fn relocate(&mut self, endpoint: Endpoint, to: SiteId) {
        let Some(from) = self.site_of(endpoint).filter(|from| *from != to) else { return };
        self.start_at(endpoint, to);
        self.remove_site_if_unused(from);
    }

    /// Like [`Scenario::relocate`], but every site keeps its number.
    pub(super) fn start_at(&mut self, endpoint: Endpoint, site: SiteId) {
        let before = self.clone();
        self.put_at(endpoint, site);
        self.update_partitions(&before);
    }

    /// Adds a node, if the limit allows.
    pub fn add_node_at(&mut self, site: SiteId) {
        let (before, count) = (self.clone(), self.nodes.len());
        if count < limits::NODES {
            self.resize_nodes(count + 1);
            self.put_at(NodeId(count as u16).into(), site);
            self.update_partitions(&before);
        }
    }

    /// Like [`Scenario::resize_nodes`], but each new node goes to the site that has the fewest after the script's moves.
    pub fn spread_nodes(&mut self, count: usize) {
        for _ in self.nodes.len()..count {
            // An empty site that a later step moves something to must stay empty until that step.
            let exists = |site: &SiteId| !self.members(*site).is_empty() || !self.is_destination(*site);
            let placed = self.placed_after(self.script.len());
            let is_vacated = |site| placed.members(site).is_empty() && !self.members(site).is_empty();
            let rank = |site: &SiteId| (is_vacated(*site), placed.nodes_at(*site).count());
            if let Some(site) = self.site_ids().filter(exists).min_by_key(rank) {
                self.add_node_at(site);
            }
        }
        self.resize_nodes(count);
    }

    /// Updates the partitions that separated whole sites, so that they still do.
    fn update_partitions(&mut self, before: &Self) {
        let mut script = std::mem::take(&mut self.script);
        script.retain_mut(|step| {
            let StepAction::Do(Action::Partition(groups)) = &mut step.action else { return true };
            let now = |group: &Vec<Endpoint>| {
                Some(before.whole_sites(group)?.into_iter().flat_map(|site| self.members(site)).collect())
            };
            if let Some(now) = groups.iter().map(now).collect() {
                *groups = now;
            }
            groups.iter().all(|group| !group.is_empty())
        });
        self.script = script;
    }

    pub(super) fn remove_site_if_unused(&mut self, gone: SiteId) {
        if !self.members(gone).is_empty() || self.is_destination(gone) {
            return;
        }
        self.sites.remove(gone.index());
        let renumber = |site: &mut u16| *site -= u16::from(*site > gone.0);
        self.nodes.iter_mut().for_each(|node| renumber(&mut node.region));
        self.clients.iter_mut().for_each(|client| renumber(&mut client.region));
        self.script.retain_mut(|step| {
            let StepAction::Do(Action::Site(site, _) | Action::Relocate(_, site)) = &mut step.action else {
                return true;
            };
            let stays = *site != gone;
            renumber(&mut site.0);
            stays
        });
    }
}
