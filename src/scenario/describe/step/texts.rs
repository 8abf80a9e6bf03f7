//! The phrases for script steps, in each [`super::Phrasing`].

use netsplit_texts::texts;

// The past tense. These follow “you” or “the script”.
texts! {
    cut(a, b) = "cut {a}–{b}";
    cut_one_way(from, to) = "cut the link from {from} to {to}, one way only";
    healed(a, b) = "healed {a}–{b}";
    HEALED_ALL = "healed every link";
    healed_among(names) = "healed the links between {names}";
    cut_between(one, other) = "cut the links between {one} and {other}";
    partitioned(groups) = "partitioned the network: {groups}";
    isolated(endpoint) = "isolated {endpoint}";
    rejoined(site) = "reconnected {site}";
    lost_site(site) = "crashed every node in {site}";
    brought_back(site) = "restarted every node in {site}";
    crashed(node) = "crashed {node}";
    crashed_unsynced(node) = "crashed {node}, losing its unsynced writes";
    wiped(node) = "wiped {node}’s disk";
    restarted(node) = "restarted {node}";
    paused(node) = "paused {node}";
    resumed(node) = "resumed {node}";
    slowed(node, times) = "made {node} {times} times slower";
    at_normal_speed(node) = "put {node} back to normal speed";
    slowed_disk(node, delay) = "slowed {node}’s disk by {delay} per flush";
    restored_disk(node) = "put {node}’s disk back to normal speed";
    set_clock(node, clock) = "set {node}’s clock {clock}";
    corrected_clock(node) = "corrected {node}’s clock";
    made_honest(node) = "made {node} honest again";
    made_byzantine(node, lie) = "made {node} Byzantine: it {lie}";
    dropped(message) = "dropped message {message}";
    duplicated(message) = "duplicated message {message}";
    THE_NEXT = "the next";
    EVERY = "every";
    message(which, kind, from, to) = "{which} {kind} from {from} to {to}";
    delayed(message, delay) = "delayed {message} by {delay}";
    dropped_one(message) = "dropped {message}";
    duplicated_one(message) = "duplicated {message}";
    stopped_editing(message) = "let {message} arrive normally again";
    set_timeout(which, timer, node, after) = "set {which} {timer} timer of {node} to {after}";
    held(message) = "held message {message}";
    released(message) = "released message {message}";
    moved(endpoint) = "moved {endpoint}";
    relocated(endpoint, site) = "moved {endpoint} to {site}";
    asked(client, what) = "asked {client} to {what}";
    compare_and_set(key) = "compare and set {key}";
    write_to(key) = "write to {key}";
    insert_new(key) = "insert a new element into {key}";
    silenced(client) = "stopped {client}";
    changed_pace(client) = "changed {client}’s request rate";
    joined(node) = "added {node} to the cluster";
    left(node) = "asked {node} to leave the cluster";
    removed(node) = "removed {node}";
    split(key) = "split the range before {key}";
    merged(key) = "merged the range at {key} into the one before it";
    moved_split_point(from, to) = "moved the split point from {from} to {to}";
    assigned(key, nodes) = "moved the shard of {key} to {nodes}";
    set(what) = "set {what}";
    set_on(what, place) = "set {what} on {place}";
    GAVE_A_COMMAND = "gave {node} a command";
    CHANGED_A_SETTING = "changed a setting";
}

// Steps that had no effect.
texts! {
    already_cut(a, b) = "tried to cut {a}–{b}, which was already cut";
    not_cut(a, b) = "tried to heal {a}–{b}, which wasn’t cut";
    NOTHING_CUT = "tried to heal every link, but none was cut";
    already_down(node) = "tried to crash {node}, which was already down";
    already_running(node) = "tried to restart {node}, which was already running";
    already_stopped(node) = "tried to pause {node}, which was already paused or down";
    not_paused(node) = "tried to resume {node}, which wasn’t paused";
    no_message(what, message) = "tried to {what} message {message}, which wasn’t in flight";
    gave_command(node, title) = "gave {node} the command “{title}”";
    while_paused(step) = "{step} while it was paused";
    without_effect(step) = "{step}, which changed nothing";
}

// Steps that name a role, and skipped steps.
texts! {
    THE_LEADER = "the leader";
    THE_OLD_LEADER = "the old leader";
    leader_named(node) = "leader {node}";
    SKIPPED = "skipped a step";
    no_leader(step) = "skipped “{step}”, because there was no leader";
    no_old_leader(step) = "skipped “{step}”, because no earlier step had found a leader";
    named_twice(step, node) = "skipped “{step}”, because it would name {node} twice";
    no_work(step, node) = "skipped “{step}”, because {node} has no service time or flush time to multiply";
}

/// Labels on a time axis. Where there is little room, only the first word is shown.
pub(super) mod label {
    netsplit_texts::texts! {
        cut(a, b) = "Cut {a}–{b}";
        CUT_LINKS = "Cut links";
        PARTITION = "Partition";
        HEAL = "Heal";
        isolate(name) = "Isolate {name}";
        crash(name) = "Crash {name}";
        wipe(name) = "Wipe {name}";
        restart(name) = "Restart {name}";
        pause(name) = "Pause {name}";
        resume(name) = "Resume {name}";
        slow(name) = "Slow {name}";
        restore(name) = "Restore {name}";
        slow_disk(name) = "Slow {name}’s disk";
        restore_disk(name) = "Restore {name}’s disk";
        delay(kind) = "Delay {kind}";
        drop(kind) = "Drop {kind}";
        duplicate(kind) = "Duplicate {kind}";
        timeout(name) = "Timeout of {name}";
        SKIPPED = "Skipped step";
        skew(name) = "Clock of {name}";
        byzantine(name) = "Byzantine {name}";
        moved(name) = "Move {name}";
        relocate(name, site) = "Move {name} to {site}";
        promote(name) = "Promote {name}";
        command(name) = "Command to {name}";
        add(name) = "Add {name}";
        remove(name) = "Remove {name}";
        RESHARD = "Reshard";
        LOAD = "Load changed";
        NETWORK = "Network changed";
        SETTINGS = "Settings changed";
    }
}
