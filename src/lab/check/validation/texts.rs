//! The texts of the “Validation” page.

use netsplit_texts::texts;

texts! {
    group_measured(group, figures) = "{group}: {figures}";
    RESULT = "result";
    CASE = "case";
    REAL = "real";
    SIMULATED = "simulated";
    REAL_RANGE = "real range";
    SIMULATED_RANGE = "simulated range";
    AGREES = "agrees";
    DIFFERS = "differs";
    MISS = "outside the tolerance";
    within(tolerance) = "within {tolerance}";
    score(good, all, tolerance) = "{good} of {all} are within {tolerance}";
    scatter_spoken(measure, score) = "{measure}, real against simulated: {score}.";
    TABLE_SAYS = "Each value is a median, and has a range if the runs differ. Select a case to open its run.";
}
