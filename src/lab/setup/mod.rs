//! Configures the cluster: its settings, its topology and its faults.

pub mod controls;
pub mod headline;
pub mod random_faults;
pub(crate) mod revision;
pub mod settings;
pub mod sharding;
pub(crate) mod topology;
