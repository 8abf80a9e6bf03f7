//! The menus of nodes, clients, links, sites and messages: their state, and the actions that they offer. The inspector shows
//! the same content. Rare actions are folded into groups or marked for “More”, so that a menu can be read at a glance.

mod client;
mod link;
pub mod model;
mod node;
pub mod placement;
mod sharding;
mod site;
pub(crate) mod texts;

use netsplit_sim::action::Action;
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::{Endpoint, EndpointKind};

use super::Map;
use super::menu::model::{Command, Menu};
use crate::run::selection::Target;

impl Map<'_> {
    pub fn menu_of(&self, target: Target) -> Option<Menu> {
        match target {
            Target::Endpoint(endpoint) => match endpoint.kind() {
                EndpointKind::Node(node) => self.node_menu(node),
                EndpointKind::Client(client) => self.client_menu(client),
            },
            Target::Site(site) => Some(self.site_menu(site)),
            Target::Link(a, b) => Some(self.link_menu(a, b)),
            Target::Message(message) => self.message_menu(message),
        }
    }

    /// Cuts every link of an endpoint, or heals them if all are cut.
    fn isolation(&self, endpoint: Endpoint, menu: &mut Menu) {
        let (cut, whole): (Vec<LinkFrame>, Vec<_>) =
            self.run.links_of(endpoint).into_iter().partition(|link| link.cut_forward && link.cut_back);
        if cut.is_empty() || !whole.is_empty() {
            menu.item("isolate", texts::ISOLATE, texts::ISOLATE_HINT, Action::Isolate(endpoint));
        } else {
            let heal = cut.into_iter().map(|link| Action::Heal(link.a, link.b)).collect();
            menu.item("reconnect", texts::RECONNECT, texts::RECONNECT_HINT, Command::All(heal));
        }
    }
}

#[cfg(test)]
mod tests;
