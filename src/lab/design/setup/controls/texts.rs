//! The texts of the controls.

use netsplit_texts::texts;

pub(crate) use crate::texts::SEED;

texts! {
    SLOWDOWN = "Slowdown factor";
    SLOWDOWN_HELP = "How many times slower the node’s CPU and disk are. 1 is normal speed.";
    CLOCK_OFFSET = "Clock offset";
    CLOCK_OFFSET_HELP = "How far the clock is ahead of true time right now. A negative value means it is behind.";
    DRIFT = "Clock drift";
    DRIFT_HELP = "How fast the clock gains time, in parts per million (ppm). A negative value means it runs slow. A \
        cheap quartz clock drifts by about 50 ppm.";
    NODES = "Nodes";
    NODES_HELP = "The number of servers. New nodes appear next to the others, and you can drag them anywhere.";
    CLIENTS = "Clients";
    CLIENTS_HELP = "How many clients read and write.";
    KEYS = "Keys";
    KEYS_HELP = "How many keys the store has.";
    SEED_HELP = "The seed determines every random choice. The same seed gives the same run on any computer.";

    WRITE_SHARE = "Share of writes";
    WRITE_SHARE_HELP = "The percentage of a client’s reads and writes that are writes.";
    HOME = "Home node";
    HOME_HELP = "The node that the client sends its requests to first.";
    NEAREST = "the nearest node";
    IN_TURN = "each node in turn";
}
