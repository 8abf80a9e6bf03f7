//! The texts of the controls.

use netsplit_texts::texts;

pub(crate) use crate::texts::SEED;

texts! {
    SLOWER_BY = "Slower by";
    SLOWER_BY_HELP = "How many times slower its processor and its disk are. 1 is normal speed.";
    AHEAD_BY = "Ahead by";
    AHEAD_BY_HELP = "How far ahead of true time it is now. Negative: behind.";
    DRIFT = "Drift";
    DRIFT_HELP = "How much it gains, in parts per million (ppm). A negative value means it runs slow. A cheap quartz clock is off by about 50 ppm.";
    NODES = "Nodes";
    NODES_HELP = "How many servers there are. New ones appear beside the others: drag them where you want them.";
    CLIENTS = "Clients";
    CLIENTS_HELP = "How many clients read and write.";
    KEYS = "Keys";
    KEYS_HELP = "How many keys the store has.";
    SEED_HELP = "The seed decides every random choice. The same seed gives the same run on every machine.";

    HOME = "Talks to";
    HOME_HELP = "The node that it asks first.";
    NEAREST = "the nearest node";
    IN_TURN = "each node in turn";
}
