//! The texts of sweeps.

use netsplit_texts::texts;

texts! {
    runs_start(count) = "Starting {count} runs";
    runs_are_done(count) = "{count} runs finished";
    run_of_sweep(seed, values) = "Opened the run with seed {seed} and {values}.";
    SETTINGS_APPLY_FROM_START = "The settings that were changed before the playhead apply from the start of each run.";
    CANT_START = "it couldn’t be started.";
    CHOOSE_WHAT_TO_VARY = "choose a parameter to vary";
    too_many_lines(most, knob) = "the chart has room for {most} lines, so give at most {most} values of {knob}";
    not_a_number_of_seeds(found) = "expected a whole number of seeds, but found “{found}”";
    not_seconds(found) = "expected a duration above 0 and up to 86,400 seconds, but found “{found}”";

    LATENCY_BY_W = "Write latency by W";
    LATENCY_BY_W_NOTE = "Uses leaderless quorums on your nodes, without faults.";
    STALENESS_BY_R = "Stale reads by R";
    STALENESS_BY_R_NOTE = "Uses leaderless quorums with W = 1 on your nodes, without faults.";
    LATENCY_BY_ACKS = "Write latency by acks";
    LATENCY_BY_ACKS_NOTE = "Uses primary/backup replication on your nodes, without faults.";
    AVAILABILITY_BY_LOSS = "Availability by packet loss";
    AVAILABILITY_BY_LOSS_NOTE = "Uses your protocol and nodes, with message loss as the only fault.";
    added_workload(rate) = " Each client sends {rate} requests per second, half reads and half writes.";

    THROUGHPUT_BY_SHARDS = "Throughput by shards";
    THROUGHPUT_BY_SHARDS_NOTE = "Uses your sharding, or else ranges without replication.";
    THROUGHPUT_BY_REPLICAS = "Throughput by replicas";
    THROUGHPUT_BY_REPLICAS_NOTE = "Uses your protocol without sharding, so every node is a replica.";
    limited_to(capacity) = " Each node processes {capacity} messages per second.";
    offered_load(rate) = " Clients offer {rate} requests per second.";
}
