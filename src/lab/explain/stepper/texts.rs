//! The words of the stepper's pictures.

use netsplit_texts::texts;

pub(super) use crate::explain::finding::texts::votes;

texts! {
    NOTHING_TO_EXPLAIN = "There’s nothing to explain at this moment of the run.";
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
