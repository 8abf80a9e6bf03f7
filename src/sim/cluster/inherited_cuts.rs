//! Keeps each absent node and client on its site's side of a partition, so that it doesn't bridge the partition when it joins.

use super::Cluster;
use crate::action::Action;
use crate::ids::Endpoint;
use crate::sites::{SiteAction, closest_neighbour};

/// A link in one direction.
pub(super) type Link = (Endpoint, Endpoint);

impl Cluster {
    /// After an action on links, gives each absent endpoint the cuts of its neighbour, unless the action names the endpoint.
    pub(super) fn inherit_cuts(&mut self, action: &Action) {
        // The step that heals a link may have been written before the newcomer was added.
        let network = &mut self.state.network;
        self.state.inherited_cuts.retain(|&((from, to), (a, b))| {
            if !network.is_cut(a, b) {
                network.heal(from, to);
            }
            network.is_cut(from, to)
        });
        let changes_links = matches!(
            action,
            Action::Cut(..)
                | Action::CutOneWay(..)
                | Action::Heal(..)
                | Action::Partition(_)
                | Action::Isolate(_)
                | Action::Relocate(..)
                | Action::Site(_, SiteAction::CutOff | SiteAction::Rejoin)
        );
        if !changes_links {
            return;
        }
        let (all, named) = (self.state.network.endpoints(), action.endpoints());
        for &heir in &all {
            let inherits = self.is_absent(heir) && !named.contains(&heir);
            let Some(model) = inherits.then(|| self.neighbour(heir, &all)).flatten() else { continue };
            self.state.inherited_cuts.retain(|((from, to), _)| *from != heir && *to != heir);
            let network = &mut self.state.network;
            for &other in all.iter().filter(|other| **other != heir) {
                for ((from, to), (a, b)) in [((heir, other), (model, other)), ((other, heir), (other, model))]
                {
                    if network.is_cut(a, b) {
                        network.cut(from, to);
                        self.state.inherited_cuts.push(((from, to), (a, b)));
                    } else {
                        network.heal(from, to);
                    }
                }
            }
        }
    }

    fn neighbour(&self, of: Endpoint, all: &[Endpoint]) -> Option<Endpoint> {
        let network = &self.state.network;
        let present: Vec<Endpoint> = all.iter().copied().filter(|one| !self.is_absent(*one)).collect();
        let is_remote = |one| network.places().is_empty() || network.site_of(one) != network.site_of(of);
        closest_neighbour(&present, &|one| is_remote(one).then(|| network.distance_km(of, one)), &|a, b| {
            network.is_cut(a, b)
        })
    }
}
