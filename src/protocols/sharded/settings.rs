//! The settings of a node with shards.

use netsplit_sim::protocol::{self, Configuration, Parameter};

use crate::partitioning::Layout;

#[derive(Clone, Debug)]
pub struct Settings {
    /// `None` in a [single group](super::single_group).
    pub(super) layout: Option<Box<Layout>>,
    /// The settings of the shards' protocol.
    pub(super) inner: Configuration,
}

impl protocol::Settings for Settings {
    /// The shards' protocol and the layout's scheme describe them.
    fn parameters() -> Vec<Parameter> {
        Vec::new()
    }

    fn read(configuration: &Configuration) -> Self {
        let mut inner = configuration.clone();
        Self { layout: inner.layout.take(), inner }
    }

    fn values(&self) -> Vec<u64> {
        self.inner.values.clone()
    }
}
