//! The menus of nodes, clients, links, sites and messages: their state, and the actions that they offer. The inspector shows
//! the same content. Rare actions are folded into groups or marked for “More”, so that a menu can be read at a glance.

mod client;
mod isolation;
mod link;
pub mod model;
mod node;
pub mod placement;
mod sharding;
mod site;
pub(crate) mod texts;

use netsplit_sim::ids::EndpointKind;

use super::Map;
use super::menu::model::Menu;
use crate::state::run::selection::Target;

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
}

#[cfg(test)]
mod tests;
