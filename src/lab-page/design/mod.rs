//! Changing the cluster.

pub(crate) mod load;
pub(crate) mod membership;
pub(crate) mod ring;
pub(crate) mod setup;
pub(crate) mod sharding;
