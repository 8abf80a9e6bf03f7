//! The results and errors of the fault search.

use netsplit_texts::texts;

pub(crate) const NUMBERS: [&str; 8] = ["Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];

texts! {
    NO_FAULT_NEEDED = "No fault is needed: the guarantee is violated in normal operation.";
    one_step(done) = "One step is enough: the search {done}.";
    steps(count, done) = "{count} steps are enough: the search {done}.";
    THEN = ", then ";
    bookmark(done) = "The search {done}.";
    partitioned(some, others) = "partitioned {some} from {others}";
    dropped(message) = "dropped {message}";
    duplicated(message) = "duplicated {message}";
    delayed(message) = "delayed {message}";
    released(message) = "released {message}";

    RUN = "run";
    no_violation(runs) = "No violation found in {runs}.";
    INCONCLUSIVE = "The search was inconclusive: no run had a clear result.";
    NOT_A_PROOF = "This isn’t a proof.";
    bound(runs) = " With 95% confidence, fewer than 1 in {runs} runs like these would violate the guarantee.";
    undecided(runs) = "Not counted: {runs} with no clear result.";
    tried(faults) = "Tried: {faults}.";
    not_tried(faults) = "Not tried: {faults}.";
    OPERATOR_COMMANDS = "operator commands";
    other_settings(most) = "more than {most} faults in a run, other settings, other workloads";

    runs_between(most, found) = "expected between 1 and {most} runs, found {found}";
    NO_REQUESTS = "no client reads or writes in this run, so there is nothing to check";
    NO_GUARANTEES = "these settings guarantee nothing; name a property to test, such as no-lost-writes";
    no_such_guarantee(name, known) = "there is no guarantee called “{name}”; expected one of {known}";
    not_guaranteed(name) = "these settings don’t guarantee “{name}”, so a violation wouldn’t be a bug; choose another guarantee or other faults";
    no_such_fault(name, known) = "there is no fault called “{name}”; expected one of {known}";
    NO_FAULTS = "none of these faults applies to this cluster";
}
