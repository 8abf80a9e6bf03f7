//! The settings of a single node.

use netsplit_sim::layout::Routing;

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// A node without the data either forwards the request or redirects the client.
        routing: Routing = choice("Request routing", Routing::Forward),
        ..Flaw
    }
}
