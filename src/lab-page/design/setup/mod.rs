//! The controls that configure the cluster.

pub(crate) mod controls;
pub(crate) mod flaw;
pub(crate) mod headline;
pub(crate) mod texts;
