//! The words of a step: its line, and its reason. A reason that starts with “because” continues the line.

use netsplit_texts::texts;

// Lines, with the markup of [`crate::state::page::emphasis`].
texts! {
    the_leader(node, role) = "{node}, the {role},";
    CRASHED = "«crashed»";
    CRASHED_UNFLUSHED = "«crashed» with unflushed writes";
    LOST_ITS_DISK = "«lost its disk»";
    WAS_PAUSED = "was «paused»";
    RESUMED_RUNNING = "«continued» after its pause";
    WAS_CUT_OFF = "was «cut off»";
    RESTARTED = "«restarted»";
    were_separated(one, other) = "A «partition» separated {one} from {other}";
    was_split(parts) = "The network «split into {parts} parts»";
    HEALED = "The network «healed»";
    timed_out(node) = "{node} «timed out»";
    timed_out_after(node, time) = "{node} «timed out» after {time} of silence";
    AN_ELECTION = "an election";
    won(node, term, votes, voters) = "{node} «won {term}» with {votes} of {voters} votes";
    lost_pre_vote(node) = "{node} «lost the pre-vote»";
    lost_election(node) = "{node} «lost the election»";
    split_vote(nodes) = "{nodes} «split the vote»";
    became(node, role) = "{node} «became the {role}»";
    took_over_shard(node, shard) = "{node} «took over» {shard}";
    stepped_down(node) = "{node} «stepped down»";
    became_head(node) = "{node} «became the head» of the chain";
    DROPPED_REPLICA = "The controller «removed a replica»";
    in_doubt(node) = "{node} voted yes, and had to wait «in doubt»";
    keeps_hints(node) = "{node} began to «store hints»";
    got_updates(node, mechanism) = "{node} got updates via «{mechanism}»";
    RESUMED = "«Writes resumed»";
    resumed(scope) = "«Writes resumed» {scope}";
    resumed_in_turn(first, others) = "«Writes resumed» {first}, and later {others}";
    for_clients(clients) = "for {clients}";
    on_shards(shards) = "on {shards}";
    switched_later(first, clients) = "{first}, and {clients} switched later";
    switched(client, old, new) = "{client} «switched» from {old} to {new}";
    lost(count) = "«{count} acknowledged writes were lost»";
    A_SHARD = "a shard";
    CLIENT = "client";
    log_of_role(role) = "the {role}’s log";
    log_of(node) = "{node}’s log";
    SNAPSHOT = "a snapshot";
    READ_REPAIR = "read repair";
    HINTED_HANDOFF = "hinted handoff";
    ANTI_ENTROPY = "anti-entropy";
    MERGE = "a merge";
}

// Lines about single requests and values.
texts! {
    key_is(key, value) = "{key}\u{a0}=\u{a0}{value}";
    update_to(key) = "an update to {key}";
    UPDATE = "update";
    request_of(client, kind) = "{client}’s {kind}";
    of(request, what) = "{request} of {what}";
    in_key(key) = " in {key}";
    acknowledged(request) = "{request} was «acknowledged»";
    unacknowledged(request) = "{request} «wasn’t acknowledged»";
    failed(request) = "{request} «failed»";
    is_waiting(request) = "{request} is «still waiting»";
    not_swapped(request) = "{request} «found another value»";
    read(client, value) = "{client} «read {value}»";
    found_empty(client, key) = "{client} «found {key} empty»";
    stale(read) = "{read}, which was stale";
    added(client, value) = "{client} «added {value}»";
    removed(client, value) = "{client} «removed {value}»";
    kept_acknowledging(node, value) = "{node} «kept acknowledging writes», such as {value}";
    reached_only(write, nodes) = "{write} reached «only {nodes}»";
    lag(node, value) = "«Replication lag»: {node} didn’t have {value} yet";
    was_lost(write) = "{write} was acknowledged, but «was lost»";
    overwritten(value, winner, node) = "{value} was «overwritten» by {winner} on {node}";
    was_replaced(write, node) = "{write} was «replaced» on {node}";
    stored_hint(node, owner) = "{node} «stored a hint» for {owner}";
    caught_up(node, mechanism) = "{node} caught up via «{mechanism}»";
}

texts! {
    NOW = "now";
    SAME_TIME = "same time";
    at(time) = "at {time}";
    sentence(words) = "{words}.";
    clause(words) = "{words},";

    because(reason) = "because {reason}.";
}

// Faults and repairs.
texts! {
    CRASH_IS_SILENT = "The other nodes aren’t told. They can only notice that its messages have stopped.";
    WIPE_FORGETS = "It has lost everything that it had stored.";
    PAUSE_IS_SILENT = "It keeps its state, but handles no messages. To the other nodes, that looks like a crash.";
    CUT_IS_SILENT = "Messages can’t cross the cut. To a node on either side, that looks as if the other side had crashed.";
    HEAL_RECONNECTS = "Messages get through again, but each side may have missed the other’s writes.";
    RESUME_IS_LATE = "It handles the messages that arrived meanwhile, and acts on a state that may be out of date.";
    SLOW_IS_SILENT = "It still responds, but every request that needs it has to wait longer.";
    CLOCK_IS_UNNOTICED = "The node can’t tell whether its clock is right.";
    RESTART_IS_BEHIND = "It has missed everything that happened while it was down.";
}

// Failovers.
texts! {
    heard_no_leader(role) = "because it had heard from no {role} for too long.";
    no_heartbeat_for(leader, time) = "because it had received no heartbeat from {leader} for {time}.";
    no_heartbeat_yet(leader, own) = "because it had received no heartbeat from {leader} since {own} started.";
    TIMER_WAS_FIRST = " Each node picks its own timeout. This one ran out first, so it asks for votes.";
    STARTS_PRE_VOTE = " Each node picks its own timeout, and this one ran out first. It now asks whether it could win (a pre-vote).";
    ASKS_FOR_VOTES = " So it asks for votes.";
    ASKS_FOR_PRE_VOTES = " It now asks whether it could win (a pre-vote).";
    was_elected(node) = "{node} was elected";
    VOTES = "votes";
    PRE_VOTES = "pre-votes";
    is_a_majority(votes, voters) = "because {votes} of {voters} votes is a majority.";
    ASKED_FIRST = " It had timed out first, so it was the first to ask.";
    overtook(first, time) = " It timed out after {first}, but got its majority first, within {time}.";
    TRIED_AGAIN = " It had timed out after a round without a winner.";
    WAS_NEXT_IN_LINE = " It was the candidate because it is next in the order of nodes.";
    didnt_wait(nodes) = "⟦ It didn’t need to wait for {nodes}.⟧";
    refused(node, reason) = " {node} had refused, because {reason}.";
    each_refused(nodes, reason) = " {nodes} had refused, each because {reason}.";
    no_response(nodes) = " It got no response from {nodes}.";
    too_few(count, voters, votes) = "because {count} of {voters} {votes} is no majority.";
    nobody_has_majority(majority, voters) = "Each node has only one vote per term, and no candidate got the {majority} of {voters} that it needs. So they have to try again.";
    WAS_PROMOTED = "because an operator promoted it. No node has voted for it.";
    SHARDS_FAIL_OVER_ALONE = "Each shard fails over by itself, among its own replicas.";
    NOW_ACCEPTS_WRITES = "It now accepts writes in place of the old one.";
    learned_from(node) = "because it learned from {node} that it should no longer lead.";
    WAS_REMOVED = "because its removal from the cluster was committed.";
    LOST_ITS_MAJORITY = "because it could no longer reach a majority.";
    HEAD_TAKES_WRITES = "Writes now enter the chain there.";
    NO_LONGER_WAITS = "Writes no longer have to wait for that replica.";
    NEEDS_THE_DECISION = "After voting yes, a participant may neither commit nor abort until it learns the decision.";
    HINTS_WAIT = "A hint is a write for a replica that hasn’t responded. It is delivered when that replica is back.";
    HAD_MISSED_WRITES = "The fault had kept these writes from it.";
    first_acknowledged(client, time) = "A write that {client} sent after the fault has now been acknowledged. It took {time}.";
    got_no_result(node) = "because requests to {node} had failed or gone unanswered.";
}

// Requests and values.
texts! {
    LAG_NEEDS_NO_FAULT = "No fault is needed for this, because an update takes time to arrive.";
    only_on(write, other, nodes) = "{write} can’t reach {other}, and only {nodes} applied it.";
    request_took(time) = "The request took {time}.";
    write_took(time, nodes) = "It took {time}, and by then {nodes} had applied it.";
    FROM_CACHE = "The value came from the client’s cache.";
    is_cached(client, time) = " {client} caches the value for {time}.";
    had_missed(value) = "It had missed {value}.";
    NEWER_TIMESTAMP_WINS = "The two writes were concurrent, so the replica kept the one with the newer timestamp.";
    NO_MAJORITY_HAS_IT = "That is no majority, so the write isn’t committed.";
    LOG_FOLLOWS_PRIMARY = "The new primary’s log doesn’t have this entry, and a backup’s log has to match the primary’s.";
    LOG_FOLLOWS_LEADER = "The new leader’s log doesn’t have this entry, and a follower’s log has to match the leader’s.";
}

// The bar of a pause.
texts! {
    paused(time) = "Writes paused for {time}.";
    still_paused(time) = "Writes have been paused for {time}.";
    DETECTION = "detection";
    ELECTION = "election";
    NO_LEADER = "waiting for a takeover";
    FIRST_COMMIT = "first commit";
}

pub(crate) fn votes(is_pre_vote: bool) -> &'static str {
    if is_pre_vote { PRE_VOTES } else { VOTES }
}
