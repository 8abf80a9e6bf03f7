//! The texts of the results.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{FIGURE, TRY_AGAIN};

texts! {
    VERDICTS = "Verdicts";
    others_hold(count) = "{count} other verdicts hold. ";
    SEE_ALL = "See all";
    GO_TO_THAT_MOMENT = "go to that moment";
    LOOK_IT_UP = "Look it up";

    SINCE_LAST_CHANGE = "since the last change";
    WHOLE_RUN = "whole run";
    FIGURES_SAY = "A dash means that nothing was measured. Press a name to see what it means.";
    MORE_FIGURES = "More figures";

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
    JUDGING = "Judging the run …";
    judged_up_to(time) = "Judged up to {time}";
    MODELS_SAY = "What the clients saw, judged by each model. Each model implies those below it.";
    MODELS_STRONGEST_FIRST = "Consistency models, strongest first";
    MODEL_KEPT = " kept";
    MODEL_BROKEN = " broken";
    MODEL_UNKNOWN = " unknown";
    NOT_IN_PARTITION = " impossible in a partition";
    IF_STICKY = " possible if clients stay with their replicas";
    ALWAYS = " always possible";
    UNAVAILABLE = "In a partition some clients must wait or be refused: no system can promise this and still answer every client.";
    STICKY = "This holds even during a partition, as long as clients still reach the replicas they used before.";
    AVAILABLE = "This holds even during a partition, for anyone who can reach a replica.";
    KEPT_BY_THIS_RUN = "kept by this run";
    BROKEN_BY_THIS_RUN = "broken by this run";
    UNKNOWN_FOR_THIS_RUN = "unknown for this run";
    NOT_JUDGED = "not judged yet";
    IMPLIES = "It implies: ";
    RUN_KEPT_IT = "This run kept it.";
    RUN_BROKE_IT = "This run broke it: ";
    RUN_UNKNOWN = "Unknown for this run: ";
    RUN_NOT_JUDGED = "This run has not been judged yet.";
    SMALLEST_BREAK = "The shortest history that breaks it";
    BREAKING_HISTORY = "A history that breaks it";
}

pub(crate) const CLIENTS_TAB: PanelTexts =
    ["Results", "The guarantees, checked against what the clients saw."];

pub(crate) const MODELS_TAB: PanelTexts =
    ["Consistency models", "The models that this run satisfies, strongest first."];

pub(crate) const METRICS_TAB: PanelTexts = ["Metrics", "Latency, staleness and availability in numbers."];
