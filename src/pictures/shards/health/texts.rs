//! The words for the health of shards: on chips, in the headline and in the rows of availability.

use netsplit_texts::texts;

texts! {
    // Causes
    HANDOVER = "handover";
    ELECTION = "election";
    FAILOVER = "failover";
    NO_MAJORITY = "no majority";
    NO_LEADER = "no leader";
    NO_PRIMARY = "no primary";
    NO_BACKUP = "too few backups";
    NO_QUORUM = "no quorum";
    DOWN = "down";
    CUT_OFF = "cut off";
    UNSTABLE = "unstable";

    // Headlines
    SHARD = "shard";
    some_keys(count, all) = "{count} of {all} keys";
    all_keys(all) = "All {all} keys";
    unavailable(keys) = "{keys} unavailable";
    read_only(keys) = "{keys} read-only";
    unreadable(keys) = "{keys} unreadable";
    unreliable(keys) = "{keys} unreliable";
    is_cut_off(client) = "{client} is cut off";
    are_cut_off(count) = "{count} clients are cut off";
    repairing(shards) = "Repairing {shards}";
    at_risk(shards) = "{shards} at risk";
    OTHER_WORKS = "The other key still works.";
    others_work(count) = "The other {count} still work.";
    some_work_fully(count) = "{count} still work fully.";
    others_work_partly(count) = "The other {count} partly work.";
    OTHER_CLIENTS_ARE_SERVED = "The other clients are still served.";
    are_affected(keys) = "{keys} are affected.";
    all_work(count) = "All {count} keys still work.";
    THE_KEY_WORKS = "The key still works.";

    // Rows
    WRITES_FAIL = "writes fail";
    READS_FAIL = "reads fail";
    client_cut_off(client) = "{client} cut off";
    clients_cut_off(count) = "{count} clients cut off";
    REPAIR = "repair";
    replicas_up(up, all) = "{up} of {all} up";
    replicas_cut_off(count) = "{count} cut off";
    copied(percent) = "{percent}% copied";
    served(percent) = "{percent}%";
    UP = "up";
    others(count) = "{count} others";
    ALL_UP = "all up";
    failing(count) = "{count} failing";
    WORKING = "working";
    AT_RISK = "at risk";
    PARTLY_AVAILABLE = "partly available";
    UNAVAILABLE = "unavailable";
    spoken_row(label, condition, reading) = "Shard {label}: {condition}, {reading}";
    spoken_others(others, reading) = "{others}: {reading}";
    with_cause(condition, cause) = "{condition} ({cause})";
}
