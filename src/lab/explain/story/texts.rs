//! The texts of an incident's present state. They have the markup of [`crate::state::page::emphasis`].

use netsplit_texts::texts;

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
