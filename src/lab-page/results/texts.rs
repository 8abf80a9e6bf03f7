//! The texts of the results.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::{METRIC, TRY_AGAIN};

texts! {
    GUARANTEES = "Guarantees";
    GO_TO_THAT_MOMENT = "Go to that moment";
    DETAILS = "Details";
    details_of(guarantee) = "Details: {guarantee}";
    NOT_GUARANTEED = "Not guaranteed.";
    NOT_VIOLATED_YET = "Not guaranteed, but not violated so far.";

    SINCE_LAST_CHANGE = "since the last change";
    WHOLE_RUN = "whole run";
    METRICS_HELP = "A dash means that nothing was measured. Select a metric to see its definition.";
    MORE_METRICS = "More metrics";
    QUERY_KEYS = "Multi-key queries";
    NO_QUERIES = "None yet. You can send one from a client’s menu.";

    LINEARIZABLE_BOX = "Linearizable";
    SEQUENTIAL_BOX = "Sequential";
    CAUSAL_MEMORY_BOX = "Causal/memory";
    CAUSAL_CONVERGENCE_BOX = "Causal/convergence";
    PRAM_BOX = "PRAM";
    CAUSAL_BOX = "Causal";
    BOUNDED_STALENESS_BOX = "Bounded/staleness";
    READ_YOUR_WRITES_BY_CLOCK_BOX = "Your writes/by the clock";
    MONOTONIC_READS_BY_CLOCK_BOX = "Monotonic/by the clock";
    MONOTONIC_WRITES_BOX = "Monotonic/writes";
    WRITES_FOLLOW_READS_BOX = "Writes/follow reads";
    READ_YOUR_WRITES_BOX = "Read your/writes";
    MONOTONIC_READS_BOX = "Monotonic/reads";
    CHECKING = "Checking the run…";
    checked_up_to(time) = "Checked up to {time}.";
    MODELS_HINT = "Each model implies those below it.";
    MODELS_STRONGEST_FIRST = "Consistency models, strongest first";
    LEGEND_HOLDS = " holds";
    LEGEND_VIOLATED = " violated";
    LEGEND_UNKNOWN = " unknown";
    LEGEND_UNAVAILABLE = " unavailable in a partition";
    LEGEND_STICKY = " sticky available";
    LEGEND_AVAILABLE = " totally available";
    UNAVAILABLE = "Unavailable in a partition: to guarantee this model, a system must make some clients wait or refuse their requests.";
    STICKY = "Sticky available: a system can guarantee this model during a partition, as long as each client keeps using the same replica.";
    AVAILABLE = "Totally available: a system can guarantee this model during a partition, for every client that can reach a replica.";
    HOLDS_IN_THIS_RUN = "holds in this run";
    VIOLATED_IN_THIS_RUN = "violated in this run";
    UNKNOWN_FOR_THIS_RUN = "unknown for this run";
    NOT_CHECKED = "not checked yet";
    IMPLIES = "Implies: ";
    RUN_SATISFIES_IT = "Holds in this run.";
    RUN_VIOLATES_IT = "Violated in this run: ";
    RUN_UNKNOWN = "Unknown for this run: ";
    RUN_NOT_CHECKED = "This run hasn’t been checked yet.";
    MINIMAL_VIOLATION = "A minimal violation";
    VIOLATING_HISTORY = "A history that violates this model";
}

pub(crate) const RESULTS_TAB: PanelTexts =
    ["Results", "The guarantees, checked against what the clients saw."];

pub(crate) const MODELS_TAB: PanelTexts = ["Models", "The consistency models that this run satisfies."];

pub(crate) const METRICS_TAB: PanelTexts = ["Metrics", "The run in numbers, and over time."];
