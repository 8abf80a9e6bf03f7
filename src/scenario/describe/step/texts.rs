//! The phrases for script steps, in each [`super::Phrasing`].

use netsplit_texts::texts;

// The past tense. These follow “you” or “the script”.
texts! {
    cut(a, b) = "cut {a}–{b}";
    cut_one_way(from, to) = "cut {from} to {to}, one way";
    healed(a, b) = "healed {a}–{b}";
    HEALED_ALL = "healed every link";
    healed_among(names) = "healed the links between {names}";
    partitioned(groups) = "partitioned the network: {groups}";
    isolated(endpoint) = "isolated {endpoint}";
    rejoined(site) = "reconnected {site} to the rest";
    lost_site(site) = "lost {site}, with all its machines";
    brought_back(site) = "brought {site} back";
    crashed(node) = "crashed {node}";
    crashed_unsynced(node) = "crashed {node}, losing its unsynced writes";
    wiped(node) = "wiped {node}’s disk";
    restarted(node) = "restarted {node}";
    paused(node) = "paused {node}";
    resumed(node) = "resumed {node}";
    slowed(node, times) = "made {node} {times} times slower";
    at_normal_speed(node) = "put {node} back to normal speed";
    set_clock(node, clock) = "set {node}’s clock {clock}";
    made_honest(node) = "made {node} honest";
    made_a_liar(node, lie) = "made {node} a liar: it {lie}";
    dropped(message) = "dropped message {message}";
    duplicated(message) = "duplicated message {message}";
    held(message) = "held message {message}";
    released(message) = "released message {message}";
    moved(endpoint) = "moved {endpoint}";
    asked(client, what) = "asked {client} to {what}";
    write_to(key) = "write to {key}";
    insert_something(key) = "insert something into {key}";
    silenced(client) = "stopped {client}";
    changed_pace(client) = "changed the pace of {client}";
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
    CHANGED_SOMETHING = "changed something";
}

// Steps that had no effect.
texts! {
    already_cut(a, b) = "tried to cut {a}–{b}, which was already cut";
    not_cut(a, b) = "tried to heal {a}–{b}, which wasn’t cut";
    NOTHING_CUT = "tried to heal every link, but none was cut";
    already_down(node) = "tried to crash {node}, which was already down";
    already_running(node) = "tried to restart {node}, which was already running";
    already_stopped(node) = "tried to pause {node}, which had already stopped";
    not_paused(node) = "tried to resume {node}, which wasn’t paused";
    no_message(what, message) = "tried to {what} message {message}, which wasn’t on its way";
    without_effect(deed) = "{deed}, which changed nothing";
}

/// Labels on a time axis. Where there is little room, only the first word is shown.
pub(super) mod label {
    netsplit_texts::texts! {
        cut(a, b) = "Cut {a}–{b}";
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
        skew(name) = "Clock of {name}";
        byzantine(name) = "Byzantine {name}";
        moved(name) = "Move {name}";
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
