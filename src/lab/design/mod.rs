//! Changing the cluster.

pub mod load;
pub mod membership;
pub mod setup;
pub mod sharding;
