//! The texts of the fault search.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::{RUNS_DONE, STOP};

texts! {
    GUARANTEE = "Guarantee";
    FAULTS_TO_TRY = "Faults to try";
    SEARCH = "Search";
    intro(runs) = "The search runs your cluster up to {runs} times with different faults. If a run violates the guarantee, it reduces that run to as few steps as it can.";
    GLOSSARY = "More in the glossary";
    REPLAY = "Replay and explain";
    COPY_LINK = "Copy link";
    BACK_TO_OWN_RUN = "Back to my run";
    earlier_run(title) = "This result is for an earlier run: {title}.";
}

pub(crate) const FAULT_SEARCH_TAB: PanelTexts =
    ["Find a failure", "Search for the smallest fault that violates a guarantee."];
