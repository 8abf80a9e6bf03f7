//! The menu of a site, and the controls that move or rename something.

use netsplit_gradebook::assignment::Permission;
use netsplit_scenario::model::cities::{CITIES, TYPICAL_STRETCH};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{LinkFrame, Status};
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::sites::SiteAction;

use super::model::{Command, Item, Menu};
use super::texts;
use crate::map::Map;
use crate::state::run::selection::Target;
use crate::units;

impl Map<'_> {
    pub(super) fn site_menu(&self, site: SiteId) -> Menu {
        let scenario = self.run.placed();
        let (name, site_action) = (self.run.names.site(site), |what| Action::Site(site, what));
        let mut menu = Menu::new(texts::site(name));
        let mut links: Vec<LinkFrame> =
            scenario.members(site).into_iter().flat_map(|one| self.run.links_of(one)).collect();
        links.retain(|link| self.run.site_of(link.a) != self.run.site_of(link.b));
        if links.iter().any(|link| !(link.cut_forward && link.cut_back)) {
            let hint = texts::CUT_SITE_OFF_HINT;
            menu.item("cut-site-off", texts::cut_site_off(name), hint, site_action(SiteAction::CutOff));
        }
        if links.iter().any(|link| link.cut_forward || link.cut_back) {
            menu.item(
                "rejoin-site",
                texts::rejoin_site(name),
                texts::REJOIN_SITE_HINT,
                site_action(SiteAction::Rejoin),
            );
        }
        let here = scenario.nodes_at(site);
        let (down, up): (Vec<NodeId>, Vec<NodeId>) =
            here.partition(|node| self.run.frame.nodes[node.index()].status == Status::Down);
        let count = |nodes: &[NodeId]| units::count(nodes.len() as u64, texts::NODE);
        if !up.is_empty() {
            let hint = match up[..] {
                [_] if down.is_empty() => texts::CRASH_ONLY_NODE_HINT.to_owned(),
                [node] => texts::crash_last_node_hint(self.run.node_name(node)),
                _ => texts::crash_region_hint(count(&up)),
            };
            menu.item("lose-site", texts::crash_site(name), hint, site_action(SiteAction::Lose));
        }
        if !down.is_empty() {
            let hint = texts::restart_region_hint(count(&down));
            menu.item("bring-site-back", texts::restart_site(name), hint, site_action(SiteAction::BringBack));
        }
        menu.item("go-inside", texts::GO_INSIDE, texts::GO_INSIDE_HINT, Command::GoInside(site));
        menu
    }

    /// The places that a node, a client or a site can move to: the other sites, then the cities with their cloud regions. Each comes with
    /// its name for [`relocation::move_to`](crate::design::setup::relocation::move_to).
    pub fn places_for(&self, target: Target) -> Vec<(String, String)> {
        let names = &self.run.names;
        let own = match target {
            Target::Endpoint(endpoint) if self.run.has_sites() => self.run.site_of(endpoint),
            Target::Site(site) => Some(site),
            _ => return Vec::new(),
        };
        let others = self.run.occupied_sites().into_iter().filter(|site| own.is_some_and(|own| own != *site));
        let others = others.map(|site| names.site(site).to_owned());
        let cities = CITIES.iter().filter(|city| self.run.find_site(&city.site_name()).is_none());
        let mut all: Vec<_> = cities
            .map(|city| (city.site_name(), [&[city.name], city.regions].concat().join(" · ")))
            .collect();
        all.put_in_order();
        others.map(|name| (name.clone(), name)).chain(all).collect()
    }

    /// Switches between straight cables and realistic ones. A site's menu offers it beside the cloud regions, because
    /// people who pick a region by name expect that region's real delays.
    pub fn cable_lengths(&self) -> Item {
        let network = self.run.scenario_now().network;
        let set = |stretch| Action::SetNetwork(LinkQuality { stretch, ..network });
        if network.stretch > 1.0 {
            let hint = texts::minimum_delays_hint(network.stretch);
            Item::new("straight-cables", texts::MINIMUM_DELAYS, hint, set(1.0))
        } else {
            let hint = texts::realistic_delays_hint(TYPICAL_STRETCH);
            Item::new("realistic-cables", texts::REALISTIC_DELAYS, hint, set(TYPICAL_STRETCH))
        }
    }

    /// The name of a target that can be renamed. Guided scenes refer to their names, so those are fixed.
    pub fn name_of(&self, target: Target) -> Option<&str> {
        match target {
            _ if !self.workspace.page.allowed().panels => None,
            Target::Endpoint(one)
                if one.node().is_some() && self.workspace.page.forbids(Permission::NodeCount) =>
            {
                None
            }
            Target::Endpoint(one)
                if one.client().is_some() && self.workspace.page.forbids(Permission::Clients) =>
            {
                None
            }
            Target::Endpoint(endpoint) => Some(self.run.names.endpoint(endpoint)),
            Target::Site(site) => Some(self.run.names.site(site)),
            Target::Link(..) | Target::Message(_) => None,
        }
    }
}
