//! Native tests over everything below the page, in one binary.

mod arrows;

mod damaged;

mod goldens;

mod gossip;

mod hunts;

mod kernel;

mod kernel_faults;

mod laws;

mod liars;

mod losses;

mod partitioning;

mod portable;

mod primary;

mod quorum;

mod raft;

mod revisions;

mod scenario_file;

mod sharding;

mod swarm;

mod trouble;

mod two_phase_commit;

mod wars_golden;
mod watched;
