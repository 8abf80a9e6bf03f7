//! The texts that the lab adds to the table of all modes.

use netsplit_texts::texts;

texts! {
    overwritten(count) = "{count} overwritten";
    SLOW_RAFT_READS = "Raft’s reads are the slowest, because its leader confirms each one with a majority.";
}
