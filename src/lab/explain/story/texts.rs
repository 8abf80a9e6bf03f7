//! The texts of “What happened”. Steps and captions have the markup of [`crate::state::page::emphasis`].

use netsplit_texts::texts;

// Steps. Each fits on one line of a phone.
texts! {
    the_leader(node, role) = "{node}, the {role},";
    CRASHED = "«crashed»";
    LOST_ITS_DISK = "«lost its disk»";
    WAS_PAUSED = "was «paused»";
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
    catches_up(node, mechanism) = "{node} got updates via «{mechanism}»";
    RESUMED = "«Writes resumed»";
    client_resumed(clients) = "«Writes resumed» for {clients}";
    shard_resumed(shards) = "«Writes resumed» on {shards}";
    switched(client, old, new) = "{client} «switched» from {old} to {new}";
    switched_nodes(clients) = "{clients} «switched» to other nodes";
    LOST_ONE = "«1 acknowledged write was lost»";
    lost(count) = "«{count} acknowledged writes were lost»";
    A_SHARD = "a shard";
    CLIENT = "client";
    PRIMARYS_LOG = "the primary’s log";
    LEADERS_LOG = "the leader’s log";
    SNAPSHOT = "a snapshot";
    READ_REPAIR = "read repair";
    HINTED_HANDOFF = "hinted handoff";
    ANTI_ENTROPY = "anti-entropy";
    MERGE = "a merge";
}

// The last step.
texts! {
    TIMERS_RUN = "The other nodes «haven’t timed out yet»";
    collects_votes(node) = "{node} is «collecting votes»";
    collects_pre_votes(node) = "{node} is «collecting pre-votes»";
    compete(one, other) = "{one} and {other} «compete for votes»";
    no_majority(reached, voters) = "No node can win: «{reached} of {voters} is no majority»";
    log_is_old(node) = "{node} can’t win, because «its log is too old»";
    holds_on(node) = "{node} «doesn’t step down» without a majority";
    yields(node, other) = "{node} «waits for {other}» to take over";
    FAILOVER_IS_MANUAL = "No backup takes over: «failover is manual»";
    BACKUP = "backup";
    too_few_backups(needed, reached) = "The primary «needs {needed}», but reaches {reached}";
    NO_CONTROLLER = "The controller «has no majority»";
    WAITS_FOR_CONTROLLER = "Writes «wait for the controller»";
    TOO_FEW_IN_SYNC = "«Too few replicas are in sync»";
    waits_for_coordinator(node) = "Keys «stay locked» until {node} responds";
    NO_WRITE_SUCCEEDS = "«No write has succeeded» since the fault";
    shard_is_paused(shards) = "«Writes are paused» on {shards}";
    pre_vote_prevents(node) = "«Pre-vote» kept {node} from starting an election";
    keeps_majority(role, reached, voters) = "The {role} «keeps its majority»: {reached} of {voters} nodes";
}

// Captions.
texts! {
    asks_for_pre_votes(node, votes, needed) = "«{node} ⟦timed out, and ⟧asks whether it could win»⟦ an election⟧. It has {votes} of the {needed} pre-votes that it needs.";
    asks_for_votes(node, votes, needed) = "«{node} is asking for votes.» It has {votes}⟦, including its own⟧, and needs a majority of {needed}.";
}

// The map.
texts! {
    TIMER_RUNS = "timer running";
    HAS_TIMED_OUT = "timed out";
    voted(node) = "voted {node}";
    VOTE = "vote";
    PRE_VOTE = "pre-vote";
    tally(votes, needed) = "{votes}, needs {needed}";
    ASKS_VOTE = "vote?";
    ASKS_PRE_VOTE = "pre-vote?";
    YES = "yes";
    no(reason) = "no: {reason}";
}

// Links.
texts! {
    in_run(change, letter) = "{change} in {letter}";
    earlier(change) = "Earlier, the sender {change}.";
    earlier_and_more(change, others) = "Earlier, the sender {change}, and made {others}.";
    OTHER_CHANGE = "other change";
}
