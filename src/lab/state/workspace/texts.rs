//! The texts of editing and opening runs.

use netsplit_texts::texts;

pub(crate) use crate::texts::link_unreadable;

texts! {
    MESSAGES_DIFFER = "the two runs have different messages";
    STILL_REPLAYING = "The run is still being replayed. Try again in a moment.";
    changed_from_the_start(time) = "Applied the change from the start, and replayed to {time}";
    UNDONE = "Undone";
    REDONE = "Redone";
    RUN_REPLACED = "Your run was replaced.";
    ACTIONS_REMOVED = "Some of the run’s actions no longer apply, so they were removed.";
    no_such_site(site) = "the other run has no site called {site}";
    no_such_command(protocol, command) = "{protocol} has no command “{command}”";
    only_done_in(side, other, problem) = "This worked only in {side}. It failed in {other}: {problem}.";

    DAMAGED_TABLE = "The part of this link that names the previous design is damaged, so the table of both designs is missing. Ask for the link again.";

    FIRST_RUN = "First run";
    branch(number) = "Branch {number}";

    other_run(there, expected, hash) = "This run differs from the one that was shared. That one had the hash {expected} at {there}; \
        here the same scenario gives {hash}. The link was made by another version of Netsplit or by a program, and the two runs \
        diverge before {there}. You are seeing the same nodes, faults and workload, played by your version. To see the original, open \
        the link on the page it came from.";
    cant_compare(there, here) = "This run can’t be verified against the shared run, which ends at {there}, because the recording \
        reached its size limit at {here}. You are still seeing the link’s scenario, played by this version of Netsplit.";
    no_hash(here) = "Opened at {here}. The link has no hash, so Netsplit can’t verify that this is the run that was shared.";
    comparison_unreadable(side, problem) = "This comparison can’t be opened, because the link for {side} is invalid: {problem}. Nothing was changed.";
    shared_at(side, there, here) = "{side} was shared at {there}, but is shown at {here}";
    has_other_hash(side, here, there) = "{side} has the hash {here} here, but had {there} when it was shared";
    has_no_hash(side) = "{side} has no hash";
    verified(sides) = " Verified: {sides}.";
    cant_verify(problems, verified) = "This replay can’t be verified: {problems}.{verified}";

    LOCKED = "Locked by the person who shared this link";
    LOCKS_MOVING = "moving nodes and clients";
    LOCKS_FAULTS = "cutting links, crashes and other faults";
    LOCKS_WORKLOAD = "changing the workload";
    LOCKS_PROTOCOL = "changing the protocol, its parameters and the network";
    LOCKS_TIME = "rewinding";
    is_locked(what) = "The person who shared this link has locked {what}. To remove the locks, choose “Open an unlocked copy”.";

    BOTH = "both";

    comparison_ended(side) = "The comparison has ended, leaving only {side}.";
    script_of_failed(side) = "The script of {side} has failed, so both runs end here.";
    record_is_full_of(side) = "The recording of {side} has reached its size limit, so both runs end here. Rewind, or start again.";
}
