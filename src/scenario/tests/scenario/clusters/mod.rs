//! Tests of whole clusters: sites, shards, capacity, size and workloads.

mod capacity;
mod large;
mod relocation;
mod sharding;
mod sites;
mod workload;
