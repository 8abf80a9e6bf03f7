//! Tests of sharding: the partitioning schemes alone, the handover of a shard, and whole sharded clusters.

mod cluster;
mod failures;
mod handover;
mod scaling;
mod schemes;
mod stored_runs;
