//! The texts of the settings.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{KINDS, PROMISE};

texts! {
    NOT_SPLIT = "Every node holds all the data. If you split it, each shard has its own replicas.";
    CHANGES_AT_START = "The run is at its start: what you change becomes part of the scenario.";
    CHANGES_NOW = "Changes take effect now. Those marked ↺ replay the run from its start.";
    HIDE_EXPLANATIONS = "Hide explanations";
    EXPLAIN_SETTINGS = "Explain the settings";
    SHARDING = "Sharding";
    NETWORK = "Network";
    least_delay(time) = "A message takes at least {time} to travel 1,000 km.";
    CLIENTS = "Clients";
    CLUSTER = "Cluster";
    FOR = "For";
    ALL_CLIENTS = "all clients";
    refused(kinds) = "Refused: {kinds}";
    refuses(protocol) = "{protocol} refuses these with its present settings.";
    still_asked(kinds) = " The clients still ask for {kinds}.";
    changes_made(count) = "Changes ({count})";

    REPLAYS = "Replays the run from its start";
    slider(title) = "{title}, slider";

    NOT_SURVIVED = " · may break promises";
    RANDOM_FAULTS = "Random faults";
    ADD_FAULTS = "Add these faults";
    OR_WEAR = "Or let every node wear out";
    ADD_WEAR = "Add crashes and repairs";

    PROTOCOL = "Protocol";
    KEEP_PROTOCOL = "Keep this one";
    CHOOSE_PROTOCOL = "Choose another";
    SAME_CLUSTER = "Cluster, clients, faults and seed stay as they are.";
    BASED_ON = "Based on ";
    CONTRACT = "Contract";
    WHAT_IT_PROMISES = "What it promises";
    CONSISTENCY = "Consistency";
    DURABILITY = "Durability";
    A_READ_NEEDS = "A read needs";
    A_WRITE_NEEDS = "A write needs";
    MADE = "Made";
    SO_FAR = "So far";
    FAULT = "Fault";
    STAYS_CORRECT = "Stays correct";
    KEEPS_SERVING = "Keeps serving";
    YES = "yes";
    NO = "no";
    survived(correct, all, serving) = "Stays correct in {correct} of {all} faults, keeps serving in {serving}";
    UP_TO_ONE_NODE = "up to 1 node";
    up_to_nodes(count) = "up to {count} nodes";
    ANY_ONE_NODE = "any one node";
    all_nodes(count) = "all {count} nodes";
    any_nodes(some, all) = "any {some} of {all} nodes";
    PRIMARY_ALONE = "only the primary";
    primary_and(others) = "the primary and {others} more";
    LINEARIZABLE = "Each operation takes effect at one instant, as if there were a single copy of the data.";
    SEQUENTIAL = "All clients see the operations in the same order, but possibly with a delay.";
    CAUSAL = "Nobody sees an effect before its cause.";
    EVENTUAL = "Once writes stop and messages get through, all replicas agree.";
    NO_CONSISTENCY = "Replicas may differ for ever.";

    OLD_REVISION = "This run predates some bug fixes in the simulator, and replays exactly as it did then.";
    RERUN_WITH_FIXES = "Rerun with the fixes";
}

pub(crate) const SETTINGS_TAB: PanelTexts =
    ["Settings", "The protocol, the network, the workload and random faults."];
