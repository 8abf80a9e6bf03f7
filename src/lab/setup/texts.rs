//! The texts of the settings.

use netsplit_texts::texts;

pub(crate) use crate::texts::{SEED, STEP, and_more};

texts! {
    no_such_control(name) = "There is no control “{name}”.";
    faults_added(steps, from, until) = "Added {steps} between {from} and {until}. One undo removes them all.";

    protocol_changed(protocol) = "Now running {protocol}, on the same cluster with the same faults";
    protocol_changed_without(protocol, steps) = "Now running {protocol}. These steps were for the other protocol, so \
        they are gone: {steps}. Undo brings them back.";

    opened(title) = "Opened: {title}";

    NOT_SHARDED_NOW = "Every node has all keys now";
    sharded_now(scheme) = "Now sharded: {scheme}. The change applies from the beginning of the run.";
    more_keys_now(keys) = " It has {keys} keys now, so that there is something to shard.";
    SHARDING = "Sharding";
    SHARDING_HELP = "Which nodes hold which keys.";
    NO_SHARDING = "off: every node has all keys";

    WHAT_WAS_FIXED = "Rerun with three simulator bugs fixed: one node could depose a healthy primary, clients forgot the leader too \
        early, and phi accrual raised false alarms after a pause. Undo brings back the old run.";

    FAULT_RATE = "How often";
    FAULT_RATE_HELP = "Faults of each kind per simulated minute. They start at random times.";
    FAULT_LASTS = "Each lasts";
    FAULT_LASTS_HELP = "On average.";
    FAULTS_FROM = "From";
    FAULTS_FROM_HELP = "The earliest time the first one can start. Leave it blank to start now.";
    FAULTS_FOR = "For";
    FAULTS_FOR_HELP = "All faults end at this time.";
    FAULTS_SEED_HELP = "Another seed gives different faults of the same kind.";
    RUNS_FOR = "Runs for";
    RUNS_FOR_HELP = "Average time from a node’s repair to its next crash (MTTF).";
    REPAIR_TAKES = "Repair takes";
    REPAIR_TAKES_HELP = "On average (MTTR).";
    CHOOSE_A_FAULT = "Choose at least one kind.";
    about_faults(faults, from, until) = "About {faults} between {from} and {until}. Then everything is repaired.";
    FAULT = "fault";
    REGION_RUNS_FOR = "A region runs for";
    REGION_RUNS_FOR_HELP = "Average time from a region’s repair to its next failure, when all its nodes crash together, as in a power cut.";
    NEVER_FAILS = "= it never fails";
    REGION_REPAIR_TAKES = "Its repair takes";
    TIMES_ITS_REGION = ", times the same of its region";
    about_wear(share, regions, from, until) = "Each node is up {share} of the time: MTTF / (MTTF + MTTR){regions}. It crashes at random \
        times from {from} to {until}.";
}
