//! The texts of sweeps and published figures.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{FIGURE, HOW_DO_WE_KNOW, RUNS_DONE, STOP};

texts! {
    OTHER_VERSION = "this page and its worker are different versions: reload the page";

    EVIDENCE_SAYS = "A simulator can be made to show anything. So here are published results, side by side with this page’s own. Press \
        a button, and your own browser works it out.";
    MEASURE_ALL = "Measure everything";
    MORE_TRIALS = " More trials (takes minutes)";
    SAVE_AS_CSV = "Save as CSV";
    NOT_MEASURED = "Nothing measured yet.";
    measured(count, agree) = "{count} figures measured in this browser; {agree} agree with the published ones.";
    ON_COMMAND_LINE = "On the command line: ";
    MEASURING = "measuring …";
    WAITING = "waiting";
    MEASURE = "Measure";
    MEASURE_AGAIN = "Measure again";
    figures_of(title) = "{title}, figures";
    MEASURED = "measured";
    PUBLISHED = "published";
    DIFFERENCE = "difference";
    DOES_AGREE = "agrees";
    DIFFERS = "differs";
    AGREES = "Agrees";

    from_to(least, most) = "From {least} to {most}: a list like 1, 2, 5 or a range like 1..9";
    any_of(choices) = "Any of {choices}";
    RUNS_SAY = "Repeat this run with different settings, each with several seeds.";
    VARY = "Vary";
    VALUES = "Values";
    AND_VARY = "Also vary this (a line for each value)";
    NOTHING_ELSE = "nothing else";
    UP_TO_FOUR = "Up to four";
    SEEDS = "Seeds";
    SEEDS_SAY = "More seeds give narrower intervals";
    SECONDS = "Seconds per run";
    SECONDS_SAY = "In virtual time";
    RUN = "Run";
    runs_done(done, all) = "{done} of {all} runs";
    stopped_after(done, all) = "Stopped after {done} of {all} runs";
    runs_took(runs, length, took, speed) = "{runs} runs of {length} s in {took} s: {speed} times real time";
    RUN_AGAIN = ". To measure this too, run again.";
    POINTS_AS_RUNS_END = "Points appear as runs end";
    open_seed(seed) = "Open seed {seed}";
    RUNS_THAT_BROKE = "Runs that lost a write or broke a promise";
    WITH = "With";
    BROKEN = "Broken";
}

pub(crate) const RUNS_TAB: PanelTexts =
    ["Parameter sweep", "Repeat the run while one setting varies, and plot a metric."];
