//! The texts of the settings.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::KINDS;

texts! {
    PIN = "Pin below map";
    PIN_HELP = "Puts a slider for this setting below the map. Links, embeds and slides of this run get the slider too.";
    CHANGES_AT_START = "The run hasn’t started, so changes apply from the beginning.";
    CHANGES_NOW = "Changes take effect now. Settings with ↺ replay the run from the start.";
    HIDE_EXPLANATIONS = "Hide explanations";
    EXPLAIN_SETTINGS = "Explain the settings";
    SHARDING = "Sharding";
    NETWORK = "Network";
    least_delay(time) = "A message takes at least {time} to travel 1,000 km.";
    CLIENTS = "Clients";
    CLUSTER = "Cluster";
    FOR = "Apply to";
    ALL_CLIENTS = "all clients";
    NO_SETTINGS_IN_LEVEL = "This level has no settings that you can change.";
    NOT_IN_THIS_ASSIGNMENT = "The assignment doesn’t allow changing these settings.";
    refused(kinds) = "Unsupported operations: {kinds}";
    refuses(protocol) = "{protocol} rejects these operations with its current settings.";
    still_asked(kinds) = " The clients still send {kinds}.";
    changes_made(count) = "Changes ({count})";

    REPLAYS = "Changing this replays the run from the start";
    slider(title) = "{title}, slider";

    NOT_SURVIVED = " · may violate guarantees";
    RANDOM_FAULTS = "Random faults";
    ADD_FAULTS = "Add these faults";
    ONLY_PRESENT_NODES = "Random faults affect only the nodes that the run has now, not those that you add later.";
    OR_WEAR = "Random crashes and repairs";
    ADD_WEAR = "Add crashes and repairs";

    REPLICATION = "Replication";
    SCHEME = "Scheme";
    BASED_ON = "Based on ";

    WITH_A_FLAW = "With a deliberate flaw:";
    SWITCH_OFF_FLAW = "Switch it off";
    ABOUT_FLAWS = "Remove one rule from the protocol to see why it’s needed.";
}

pub(crate) const SETTINGS_TAB: PanelTexts =
    ["Settings", "The protocol, the network, the workload and random faults."];

pub(super) fn more_parameters(in_use: usize) -> String {
    if in_use == 0 { "More".to_owned() } else { format!("More ({in_use} in use)") }
}
