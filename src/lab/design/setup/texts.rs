//! The texts of the settings.

use netsplit_texts::texts;

pub(crate) use crate::texts::{SEED, STEP, and_more};

texts! {
    still_counts_for(node, site) = "{node} keeps its data, and still counts as a node of {site} for replicas and quorums. To change that, move it \
        at the start of the run.";
    no_such_control(name) = "There is no setting called “{name}”.";
    faults_added(steps, from, until) = "Added {steps} between {from} and {until}. One undo removes them all.";
    NEEDS_BATCH_DELAY = "A batch can fill only with a batch delay above 0.";
    NEEDS_BATCH_SIZE = "This has an effect only with a batch size above 1.";
    NEEDS_SCANS = "This has an effect only if the clients send range scans.";
    needs_another(title) = "This matters mainly with another choice for “{title}”.";
    NEW_CLUSTER_OPENED = "Opened a new cluster.";
    NEW_NODES_HAVE_NO_FAULTS = "The random faults don’t affect nodes that you add later. Add the faults again, or use “Run a year” to measure availability.";

    protocol_changed(protocol) = "Now running {protocol}, on the same cluster with the same faults";
    script_replaced(protocol) = "Now running {protocol} in place of the script.";
    protocol_changed_without(protocol, steps) = "Now running {protocol}. These steps applied only to the previous protocol, so they were \
        removed: {steps}.";

    timeouts_refitted(setting, new, old) = "For these distances, “{setting}” is {new} instead of {old}.";
    LOAD_FITS_DATA_TYPE = "The run is replayed from its start, with updates that suit this data type.";

    opened(title) = "Opened: {title}";
    no_such_example(id) = "There is no example called “{id}”. Choose one under “Examples”.";

    with_a_flaw(headline, flaw) = "{headline} With a deliberate flaw: {flaw}.";
    STARTS_WITH_FINAL_NODES = "This protocol can’t remove those nodes during a run, so the replay starts without the nodes that left.";
    FLAW_IS_OFF = "The deliberate flaw is switched off.";

    FAULT_RATE = "Fault rate";
    FAULT_RATE_HELP = "Faults of each kind per simulated minute. They start at random times.";
    FAULT_LASTS = "Fault duration";
    FAULT_LASTS_HELP = "How long each fault lasts, on average.";
    FAULTS_FROM = "Start time";
    FAULTS_FROM_HELP = "The earliest time at which a fault can start. Until you set it, it follows the current time.";
    FAULTS_FOR = "Period length";
    FAULTS_FOR_HELP = "How long faults keep happening, counted from the start time. Then everything is repaired.";
    FAULTS_SEED_HELP = "A different seed gives different faults of the same kinds.";
    NODE_MTTF = "Node MTTF";
    NODE_MTTF_HELP = "Mean time to failure: how long a node runs, on average, between a repair and its next crash.";
    NODE_MTTR = "Node MTTR";
    MTTR_HELP = "Mean time to repair: how long an outage lasts, on average.";
    CHOOSE_A_FAULT = "Choose at least one kind of fault.";
    about_faults(faults, from, until) = "About {faults} between {from} and {until}. Then everything is repaired.";
    FAULT = "fault";
    REGION_MTTF = "Region MTTF";
    REGION_MTTF_HELP = "How long a region runs, on average, between a repair and its next outage, in which all its nodes crash together.";
    NEVER_FAILS = "= never fails";
    REGION_MTTR = "Region MTTR";
    TIMES_ITS_REGION = ", multiplied by the same ratio for its region";
    about_wear(share, regions, from, until) = "Each node is up {share} of the time: MTTF / (MTTF + MTTR){regions}. It crashes at random \
        times from {from} to {until}.";
}
