//! Looks up the members of a scenario's sites, and the distances between them.

use std::borrow::Cow;

use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::{Scenario, StepAction};

impl Scenario {
    /// The site where a node or client starts; `None` without sites. For a later time, ask [`Scenario::placed_after`].
    pub fn site_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        netsplit_sim::sites::site_of(&self.sites, &self.nodes, &self.clients, endpoint)
    }

    /// The scenario with each node and client at its site after this many steps. Use it to look up members, not to play it.
    pub fn placed_after(&self, steps: usize) -> Cow<'_, Self> {
        let mut placed = Cow::Borrowed(self);
        for step in self.script.iter().take(steps) {
            if let StepAction::Do(Action::Relocate(endpoint, site)) = step.action {
                placed.to_mut().put_at(endpoint, site);
            }
        }
        placed
    }

    /// Puts a node or a client at the centre of a site, and changes nothing else. A role is ignored.
    pub fn put_at(&mut self, endpoint: Endpoint, site: SiteId) {
        let place = match endpoint.kind() {
            EndpointKind::Node(id) => {
                self.nodes.get_mut(id.index()).map(|one| (&mut one.region, &mut one.position))
            }
            EndpointKind::Client(id) => {
                self.clients.get_mut(id.index()).map(|one| (&mut one.region, &mut one.position))
            }
        };
        if let Some((region, position)) = place {
            (*region, *position) = (site.0, Position::default());
        }
    }

    /// Whether a step of the script moves a node or a client to another site.
    pub fn has_relocation(&self) -> bool {
        self.script.iter().any(|step| matches!(step.action, StepAction::Do(Action::Relocate(..))))
    }

    /// Whether a step of the script moves a node or a client to this site.
    pub(crate) fn is_destination(&self, site: SiteId) -> bool {
        self.script
            .iter()
            .any(|step| matches!(step.action, StepAction::Do(Action::Relocate(_, to)) if to == site))
    }

    /// The endpoints at a site: its nodes, then its clients.
    pub fn members(&self, site: SiteId) -> Vec<Endpoint> {
        self.endpoints().filter(|endpoint| self.site_of(*endpoint) == Some(site)).collect()
    }

    /// The sites that a group consists of; `None` if it has only a part of one.
    pub fn whole_sites(&self, group: &[Endpoint]) -> Option<Vec<SiteId>> {
        let is_in = |site: &SiteId| group.iter().any(|one| self.site_of(*one) == Some(*site));
        let sites: Vec<SiteId> = self.site_ids().filter(is_in).collect();
        (sites.iter().map(|site| self.members(*site).len()).sum::<usize>() == group.len()).then_some(sites)
    }

    pub fn site_ids(&self) -> impl Iterator<Item = SiteId> + use<> {
        (0..self.sites.len() as u16).map(SiteId)
    }

    pub fn nodes_at(&self, site: SiteId) -> impl Iterator<Item = NodeId> {
        (0..).zip(&self.nodes).filter(move |(_, node)| node.region == site.0).map(|(id, _)| NodeId(id))
    }

    /// The nodes, then the clients.
    fn endpoints(&self) -> impl Iterator<Item = Endpoint> + use<> {
        let clients = (0..self.clients.len() as u16).map(|client| ClientId(client).into());
        (0..self.nodes.len() as u16).map(|node| NodeId(node).into()).chain(clients)
    }

    /// How far apart two sites are at the start; 0 for one that does not exist.
    pub fn site_distance_km(&self, one: SiteId, other: SiteId) -> f64 {
        let place = |site: SiteId| self.sites.get(site.index()).map(|site| site.place);
        place(one).zip(place(other)).map_or(0.0, |(one, other)| one.distance_km(other))
    }

    /// The least time that a message takes from one site to another at the start, one way.
    pub fn site_delay(&self, one: SiteId, other: SiteId) -> Span {
        self.network.floor(self.site_distance_km(one, other))
    }

    /// How far apart two nodes or clients are at the start.
    pub fn distance_km(&self, one: Endpoint, other: Endpoint) -> f64 {
        let position = |endpoint: Endpoint| match (endpoint.node(), endpoint.client()) {
            (Some(node), _) => self.nodes.get(node.index()).map(|node| node.position),
            (_, client) => self.clients.get(client?.index()).map(|client| client.position),
        };
        match (self.site_of(one), self.site_of(other)) {
            (Some(here), Some(there)) if here != there => self.site_distance_km(here, there),
            _ => position(one).zip(position(other)).map_or(0.0, |(one, other)| one.distance_km(other)),
        }
    }

    /// Expands a step about a whole site into one action for each node or link. Other steps are returned as they are.
    pub(crate) fn expand_sites(&self, step: &StepAction) -> Vec<StepAction> {
        match step {
            StepAction::Do(Action::Site(site, what)) if !matches!(what, SiteAction::Move(_)) => {
                let (here, others): (Vec<_>, Vec<_>) =
                    self.endpoints().partition(|endpoint| self.site_of(*endpoint) == Some(*site));
                what.one_by_one(&here, &others).into_iter().map(StepAction::Do).collect()
            }
            other => vec![other.clone()],
        }
    }
}
