//! The states of replicas and clients, in words.

use netsplit_texts::texts;

use crate::units;

texts! {
    UP_TO_DATE = "up to date";
    WRITE_BEHIND = "write behind";
    WRITES_BEHIND = "writes behind";
    LAGGING = "lagging";
    SERVED_STALE_READ = "lagging: it has just served a stale read";
    UNCOMMITTED = "uncommitted";
    DIVERGED = "diverged";
    UNREACHABLE = "unreachable";
    DOWN = "crashed";
    PAUSED = "paused";
    RUNNING = "running";
    NO_DATA = "stores no data";
    ONLY_COPY = "only copy";
    ONLY_VOTES = "only votes";
    DISAGREES = "diverged: replicas applied the same writes in different orders";
    behind_by(writes) = "{writes} behind";
    diverged_by(writes) = "diverged: it has {writes} that the new primary lacks";
    uncommitted(writes) = "{writes} uncommitted";

    TIMED_OUT = "timed out";
    REFUSED = "refused";
    STALE_READ = "stale read";
    FORGED_READ = "forged read";
    waiting(seconds) = "waiting {seconds} s";
    served(percent) = "{percent}% served";
    only_writes(trouble) = "writes {trouble}";
    only_reads(trouble) = "reads {trouble}";
    lost(writes) = "lost {writes}";
    overwritten(count) = "{count} overwritten";

    replica(node) = "Replica {node}";
    NO_VALUE = "no value";
    diverged(writes) = "diverged by {writes}";
    LAST_READ = "Last read";
    read(key, value) = "{key} = {value}";
    read_instead(key, value, newer) = "{key} = {value}, missed {newer}";
}

pub(crate) fn writes(count: usize) -> String {
    units::count(count as u64, "write")
}
