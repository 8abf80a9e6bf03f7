//! Building a cluster by hand: who is at which site, and what everything is called. All of it holds from the start of the run.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::cities::{CITIES, City, TYPICAL_STRETCH};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, EndpointKind, SiteId};
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::sites::{Coordinates, Site};
use netsplit_sim::sorting::InOrder;

use crate::geometry::{Point, Rect};
use crate::map::menu::Item;
use crate::run::projection::on_the_globe;
use crate::run::replication_modes;
use crate::run::selection::Target;
use crate::shell::Lab;
use crate::texts::menus as texts;

/// What is dropped this near to a plate belongs to it: beside it, and where its people stand.
const REACH: (f64, f64) = (24.0, 70.0);

impl Lab {
    /// Changes the cluster under the same rule: “every copy” means a new machine too.
    pub(crate) fn rebuild(&mut self, change: &dyn Fn(&mut Scenario)) {
        let mut scenario = self.run.session.scenario().clone();
        change(&mut scenario);
        if let Some(rule) = replication_modes::current(&self.run.session)
            .filter(|_| scenario.nodes.len() != self.run.names.nodes.len())
        {
            rule.apply(&mut scenario);
        }
        self.group += 1;
        self.edit_from_start(scenario);
    }

    /// On a plate it moves to that site, and anywhere else it founds a new one.
    pub(crate) fn drop_on_the_map(&mut self, endpoint: Endpoint, at: Point) {
        let layout = self.run.layout();
        let near = layout
            .plates
            .iter()
            .filter(|plate| plate.ground.overlap(&Rect::around(at, REACH.0, REACH.1)) > 0.0);
        let away = |ground: Rect| ground.edge(at).distance(at);
        match near.min_by(|one, other| away(one.ground).total_cmp(&away(other.ground))) {
            Some(plate) => self.rebuild(&|scenario| scenario.relocate(endpoint, plate.site)),
            None if Rect::around(at, 0.0, 0.0).inside(self.run.ground.size) => {
                self.found_site(endpoint, on_the_globe(self.run.ground.view.place(at)));
            }
            None => {}
        }
    }

    fn found_site(&mut self, endpoint: Endpoint, place: Coordinates) {
        self.rebuild(&|scenario| {
            scenario.sites.push(scenario.site_at(place));
            scenario.relocate(endpoint, SiteId(scenario.sites.len() as u16 - 1));
        });
    }

    /// Where a machine, a client or a site can be put, each with its name for [`Lab::put`]: the other sites, then the regions of
    /// the big clouds.
    pub fn places_for(&self, target: Target) -> Vec<(String, String)> {
        let names = &self.run.names;
        let own = match target {
            Target::Endpoint(endpoint) if self.run.has_sites() => self.run.site_of(endpoint),
            Target::Site(_) => None,
            _ => return Vec::new(),
        };
        let others = names.sites.iter().filter(|name| own.is_some_and(|own| names.site(own) != *name));
        let cities = CITIES.iter().filter(|city| names.find_site(&city.site_name()).is_none());
        // A list finds what is typed by its first letters, so regions are listed too.
        let mut all = Vec::new();
        for city in cities {
            all.push((city.site_name(), city.name.to_owned()));
            all.extend(
                city.regions.iter().map(|region| ((*region).to_owned(), format!("{region} · {}", city.name))),
            );
        }
        all.put_in_order();
        others.map(|name| (name.clone(), name.clone())).chain(all).collect()
    }

    /// Switches between straight cables and realistic ones. It is offered beside the cloud regions, because people who
    /// pick a region by name expect that region's real delays.
    pub fn cable_lengths(&self) -> Item {
        let network = self.scenario_now().network;
        let set = |stretch| Action::SetNetwork(LinkQuality { stretch, ..network });
        if network.stretch > 1.0 {
            let hint = texts::straight_cables_hint(network.stretch);
            Item::new("straight-cables", texts::STRAIGHT_CABLES, hint, set(1.0))
        } else {
            let hint = texts::realistic_cables_hint(TYPICAL_STRETCH);
            Item::new("realistic-cables", texts::REALISTIC_CABLES, hint, set(TYPICAL_STRETCH))
        }
    }

    pub fn put(&mut self, target: Target, place: &str) {
        self.close_menu();
        match (target, self.run.names.find_site(place), City::find(place)) {
            (Target::Endpoint(endpoint), Some(site), _) => {
                self.rebuild(&|scenario| scenario.relocate(endpoint, site));
            }
            (Target::Endpoint(endpoint), None, Some(city)) => self.found_site(endpoint, city.place),
            (Target::Site(site), _, Some(city)) => self.rebuild(&|scenario| {
                let (there, site) = (scenario.site_at(city.place), &mut scenario.sites[site.index()]);
                // A name that somebody gave it stays.
                let name = if City::find(&site.name).is_some() { there.name } else { site.name.clone() };
                *site = Site { name, place: there.place, ..*site };
            }),
            _ => {}
        }
        self.fit();
    }

    /// The name of something that can be renamed. Guided runs speak of theirs, so these stay.
    pub fn name_of(&self, target: Target) -> Option<&str> {
        match target {
            _ if !self.page.route.is_lab() => None,
            Target::Endpoint(endpoint) => Some(self.run.names.endpoint(endpoint)),
            Target::Site(site) => Some(self.run.names.site(site)),
            Target::Link(..) | Target::Message(_) => None,
        }
    }

    pub fn rename(&mut self, target: Target, name: &str) {
        let name = name.split_whitespace().collect::<Vec<_>>().join("-");
        self.rebuild(&|scenario| {
            let old = match target {
                Target::Site(site) => scenario.sites.get_mut(site.index()).map(|site| &mut site.name),
                Target::Endpoint(endpoint) => match endpoint.kind() {
                    EndpointKind::Node(id) => scenario.nodes.get_mut(id.index()).map(|node| &mut node.name),
                    EndpointKind::Client(id) => {
                        scenario.clients.get_mut(id.index()).map(|client| &mut client.name)
                    }
                },
                Target::Link(..) | Target::Message(_) => None,
            };
            old.into_iter().for_each(|old| old.clone_from(&name));
        });
    }

    pub fn retitle(&mut self, title: &str) {
        self.rebuild(&|scenario| scenario.title = title.trim().to_owned());
        self.example = None;
    }
}
