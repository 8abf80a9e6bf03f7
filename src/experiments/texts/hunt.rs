//! What a hunt says.

use netsplit_texts::texts;

pub(crate) const NUMBERS: [&str; 8] = ["Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];

texts! {
    NO_STEP = "It breaks even with no faults.";
    one_step(done) = "One step is enough: the search {done}.";
    steps(count, done) = "{count} steps are enough: the search {done}.";
    THEN = ", then ";
    the_hunt(done) = "The hunt {done}.";
    cut_off(some, others) = "cut {some} off from {others}";
    and(others, last) = "{others} and {last}";
    dropped(message) = "dropped {message}";
    duplicated(message) = "duplicated {message}";
    held_back(message) = "held back {message}";
    released(message) = "released {message}";
    A_BUG = "The protocol promises to survive this, so it has a bug.";

    RUN = "run";
    held(runs) = "It held in {runs}.";
    CANT_TELL = "The hunt was inconclusive: no run had a clear result.";
    bound(runs) = "That is no proof. With 95 % confidence, fewer than 1 in {runs} runs like these would break it.";
    undecided(runs) = "Not counted: {runs} with no clear result.";
    tried(faults) = "Tried: {faults}.";
    not_tried(faults) = "Not tried: {faults}.";
    BY_HAND = "an operator’s commands";
    other_settings(most) = "more than {most} faults in a run, other settings, other clients";

    runs_between(most, found) = "expected between 1 and {most} runs, found {found}";
    NOBODY_ASKS = "no client reads or writes in this run, so there is nothing to break";
    NO_PROMISES = "these settings promise nothing; name what to break, such as no-lost-writes";
    no_such_promise(name, known) = "there is no verdict called “{name}”; expected one of {known}";
    not_promised(name) = "these settings don’t promise {name}, so their contract can’t break it";
    no_such_fault(name, known) = "there is no fault called “{name}”; expected one of {known}";
    NO_FAULTS = "none of these faults can be tried here";
}
