//! The texts of sweeps.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::{RUNS_DONE, STOP};

texts! {
    from_to(least, most) = "From {least} to {most}. Separate values with commas, or write a range with two dots.";
    any_of(choices) = "Any of {choices}";
    THROUGHPUT_STAYS_FLAT = " So more nodes can’t raise throughput.";
    SET_CAPACITY = "Set a capacity";
    SET_CAPACITY_AND_SHARD = "Set a capacity and shard";
    SET_CAPACITY_ONLY = "Set a capacity, without sharding";
    SWEEP_INTRO = "Choose a preset, or pick a parameter and run your own sweep.";
    skipped_a_step(settings, count, runs) = "With {settings}, {count} of {runs} runs skipped a step of the script, for example \
        because there was no leader to crash.";
    unplayed_steps(steps) = "These runs end before the script does, so they leave out {steps}.";
    PRESETS = "Presets";
    LEAVE_PRESET = "Sweep my own settings";
    METRIC = "Metric";
    FIND_METRIC = "Find a metric";
    metrics_found(count, all) = "Found {count} of {all} metrics.";
    SAVE_ALL_METRICS = "Save all metrics as CSV";
    PARAMETER = "Parameter";
    VALUES = "Values";
    SECOND_PARAMETER = "Second parameter";
    NONE = "none";
    UP_TO_FOUR = "Up to four values, each drawn as a line";
    SEEDS = "Seeds";
    SEEDS_HELP = "Runs per value. More seeds give narrower confidence intervals.";
    SECONDS = "Seconds per run";
    SECONDS_HELP = "In simulated time";
    RUN = "Run";
    RUN_SWEEP = "Run the sweep";
    runs_done(done, all) = "{done} of {all} runs";
    stopped_after(done, all) = "Stopped after {done} of {all} runs";
    runs_took(runs, length, took, speed) = "{runs} runs of {length} s each took {took} s ({speed}× real time)";
    RUN_AGAIN = ". Run the sweep again to measure this metric.";
    POINTS_AS_RUNS_END = "Points appear as runs finish";
    open_seed(seed) = "Open seed {seed}";
    VIOLATIONS = "Runs that lost a write or violated a guarantee";
    SETTINGS = "Settings";
    VIOLATED = "Violated";
}

pub(crate) const SWEEP_TAB: PanelTexts =
    ["Sweep", "Repeat the run while one setting varies, and plot a metric."];
