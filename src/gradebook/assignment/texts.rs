//! The texts of assignments and their results.

use netsplit_texts::texts;

texts! {
    CANT_START = "a run couldn’t be started";
    AN_ASSIGNMENT = "Change the protocol and the placement of the nodes until you meet every goal. Submit your answer on the course page.";
    A_PUZZLE = "Solve the puzzle, and explain why your edits violate the guarantee. Submit your token on the course page.";
    SOLVE_THE_PUZZLE = "Solve the puzzle";
    WITHIN_PAR = "Use no more edits than par";
    no_such_puzzle(name) = "this version of Netsplit has no puzzle named “{name}”";
    NOT_THIS_PUZZLE = "This run isn’t an answer to this puzzle: it changes more than the diagram allows.";
    IS_SOLVED = "solved";
    NOT_SOLVED_YET = "not solved yet";
    edits_and_par(edits, par) = "edits: {edits}, par: {par}";
    EDIT = "edit";
    NO_ASSIGNMENT = "expected an assignment link, which contains #/task/";
    DAMAGED_ASSIGNMENT = "the assignment link is incomplete or damaged";
    NO_MOVED_ROLE = "Grading applies every move from the start, when there is no leader yet. Name the node that moves.";
    NO_NEW_FLAW = "The assignment doesn’t allow switching on a deliberate flaw.";
    not_allowed(part) = "The assignment doesn’t allow changing {part}.";
    cant_be_replayed(why) = "Can’t be replayed: {why}.";
    bad_goal(number, why) = "Goal {number} can’t be read: {why}.";
    TOO_BUSY = "This cluster produces too many events to be checked. Use fewer nodes or requests.";
    NO_RESPONSES = "no request got a response";
    without(lost, measured) = "{measured} (when {lost} fails)";
    nodes_in(count, site) = "{count} in {site}";
    NODE = "node";
    NO_TOKENS = "No submissions were found in this text. A submission begins with “netsplit:”.";
    EDITED = "This token was edited or truncated: its checksum doesn’t match its name and run.";
}

pub(crate) const PARTS: [&str; 5] = ["the protocol", "the nodes", "the network", "the clients", "the faults"];
pub(crate) const TRIALS: [&str; 3] =
    ["when nothing fails", "when any one node fails", "when any one site fails"];
