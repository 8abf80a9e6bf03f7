//! The stepper's headlines, and the words of its pictures. A reason that starts with “because” continues its lead.

use netsplit_texts::texts;

texts! {
    NOW = "now";
    SAME_TIME = "same time";
    at(time) = "at {time}";
    sentence(words) = "{words}.";
    clause(words) = "{words},";
    BECAUSE = "because ";
    because(reason) = "because {reason}.";
    NOTHING_TO_EXPLAIN = "There’s nothing to explain at this moment of the run.";
}

// Faults and repairs.
texts! {
    CRASH_IS_SILENT = "The other nodes aren’t told. They can only notice that its messages have stopped.";
    WIPE_FORGETS = "It has lost everything that it had stored.";
    PAUSE_IS_SILENT = "It keeps its state, but handles no messages. To the other nodes, that looks like a crash.";
    CUT_IS_SILENT = "Messages can’t cross the cut. To a node on either side, that looks as if the other side had crashed.";
    HEAL_RECONNECTS = "Messages get through again, but each side may have missed the other’s writes.";
    RESTART_IS_BEHIND = "It has missed everything that happened while it was down.";
}

// Failovers.
texts! {
    timed_out(node) = "{node} timed out,";
    heard_no_leader(role) = "because it had heard from no {role} for too long.";
    heard_nothing_for(leader, time) = "because it had heard nothing from {leader} for {time}.";
    TIMER_WAS_FIRST = " Each node picks its own timeout. This one ran out first, so it asks for votes.";
    STARTS_PRE_VOTE = " Each node picks its own timeout, and this one ran out first. It now asks whether it could win (a pre-vote).";
    ASKS_FOR_VOTES = " So it asks for votes.";
    ASKS_FOR_PRE_VOTES = " It now asks whether it could win (a pre-vote).";
    was_elected(node) = "{node} was elected,";
    is_a_majority(votes, voters) = "because {votes} of {voters} votes is a majority.";
    ASKED_FIRST = " It had timed out first, so it was the first to ask.";
    was_faster(first, time) = " It timed out after {first}, but was faster: its majority responded within {time}.";
    TRIED_AGAIN = " It had timed out after a round without a winner.";
    WAS_NEXT_IN_LINE = " It was the candidate because it is next in the order of nodes.";
    didnt_wait(nodes) = "⟦ It didn’t need to wait for {nodes}.⟧";
    refused(node, reason) = " {node} refused, because {reason}.";
    each_refused(nodes, reason) = " {nodes} refused, each because {reason}.";
    no_response(nodes) = " It got no response from {nodes}.";
    too_few(count, voters, votes) = "because {count} of {voters} {votes} is no majority.";
    nobody_has_majority(majority, voters) = "Each node has only one vote per term, and no candidate got the {majority} of {voters} that it needs. So they have to try again.";
    WAS_PROMOTED = "because an operator promoted it. No node has voted for it.";
    SHARDS_FAIL_OVER_ALONE = "Each shard fails over by itself, among its own replicas.";
    NOW_ACCEPTS_WRITES = "It now accepts writes in place of the old one.";
    learned_from(node) = "because it learned from {node} that it should no longer lead.";
    LOST_ITS_MAJORITY = "because it could no longer reach a majority.";
    HEAD_TAKES_WRITES = "Writes now enter the chain there.";
    NO_LONGER_WAITS = "Writes no longer have to wait for that replica.";
    NEEDS_THE_DECISION = "After voting yes, a participant may neither commit nor abort until it learns the decision.";
    HINTS_WAIT = "A hint is a write for a replica that hasn’t responded. It is delivered when that replica is back.";
    HAD_MISSED_WRITES = "The fault had kept these writes from it.";
    first_acknowledged(client, time) = "A write that {client} sent after the fault has now been acknowledged. It took {time}.";
    got_no_result(node) = "because requests to {node} had failed or gone unanswered.";
    USUAL_NODES = "their usual nodes";
}

// The steps of an explanation.
texts! {
    LAG_NEEDS_NO_FAULT = "No fault is needed for this, because an update takes time to arrive.";
    kept_acknowledging(node) = "{node} «kept acknowledging writes»";
    only_on(client, call, other, nodes) = "For example, {client} {call}. The write can’t reach {other}, and only {nodes} applied it.";
    request_took(time) = "The request took {time}.";
    write_took(time, nodes) = "It took {time}, and by then {nodes} had applied it.";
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

// The map.
texts! {
    VOTES = "votes";
    PRE_VOTES = "pre-votes";
    tally(count, voters, votes) = "{count} of {voters} {votes}";
    rival_tally(node, count, voters) = "{node}: {count} of {voters}";
    VOTED_FOR = "voted for";
    VOTED = "voted";
    WOULD_VOTE_FOR = "would vote for";
    AGREED = "agreed";
    ITSELF = "itself";
    REFUSED_BECAUSE = "refused:";
    REFUSED = "refused";
    REQUEST_STILL = "request still";
    VOTE_STILL = "vote still";
    REFUSAL_STILL = "refusal still";
    IN_FLIGHT = "in flight";
    NO_RESPONSE = "no response";
    TIMED_OUT = "timed out";
    lacks(value) = "lacks {value}";
    has(value) = "has {value}";
    had(value) = "had {value}";
    never_had(value) = "never had {value}";
    lost(value) = "lost {value}";
    IT = "it";
    serves(client) = "serves {client}";
    OVERWRITTEN = "overwritten";
    WRITE_LOST = "write lost";
    WRITES_LOST = "writes lost";
    request_timed_out(request) = "{request} timed out";
    was_refused(request) = "{request} refused";
    succeeded(request) = "{request} succeeded";
}

pub(super) fn votes(is_pre_vote: bool) -> &'static str {
    if is_pre_vote { PRE_VOTES } else { VOTES }
}
