//! The texts of the “Validation” page.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::{STOP, VALIDATION};

texts! {
    EVIDENCE_SAYS = "Can you trust this simulator? This page compares it with real databases, and with published results.";
    SIMULATING = "Simulating the recorded cases in your browser…";
    NOT_SIMULATED = "The recorded cases couldn’t be simulated.";
    RUN_CASES = "Run the cases";
    HOW_TO_READ = "The real values were recorded, and your browser has just simulated the same cases. On the diagonal, \
        the two are equal. Select a point to open its run. The data tables also list the points that overlap.";
    MISSES = "Where the simulator differs";
    METHOD = "Method";
    PUBLISHED_RESULTS = "Published results";
    PUBLISHED_SAYS = "These results come from papers and textbooks. The measurements run in your browser, when you start them.";
    MEASURE_ALL = "Measure everything";
    MORE_TRIALS = " More trials (takes minutes)";
    SAVE_AS_CSV = "Save as CSV";
    NOT_MEASURED = "Nothing measured yet.";
    measured(count, agree) = "{count} results measured in this browser, of which {agree} agree with the published values.";
    ON_COMMAND_LINE = "On the command line: ";
    MEASURING = "measuring…";
    WAITING = "waiting";
    MEASURE = "Measure";
    MEASURE_AGAIN = "Measure again";
    results_of(title) = "{title}, results";
    RESULT = "Result";
    MEASURED = "measured";
    PUBLISHED = "published";
    DIFFERENCE = "difference";
    DOES_AGREE = "agrees";
    DIFFERS = "differs";
    AGREES = "Agreement";
}
