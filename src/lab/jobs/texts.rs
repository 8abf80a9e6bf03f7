//! The texts of sweeps and published measurements.

use netsplit_texts::texts;

texts! {
    runs_start(count) = "{count} runs start";
    runs_are_done(count) = "{count} runs are done";
    run_of_sweep(seed, values) = "This is the run with seed {seed}: {values}.";
    CHOOSE_WHAT_TO_VARY = "choose what to vary";
    too_many_lines(most, knob) = "the chart has room for {most} lines, so give at most {most} values of {knob}";
    not_a_number_of_seeds(found) = "expected a number of seeds and found “{found}”";
    not_seconds(found) = "expected seconds, more than 0, and found “{found}”";

    group_measured(group, figures) = "{group}: {figures}";
    FIGURE = "figure";
}
