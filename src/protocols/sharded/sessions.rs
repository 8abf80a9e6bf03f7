//! Gives a client's session token one position for each shard.
//!
//! A shard that moves, splits or merges gets a new id, and each of its replicas starts with the old shards' final data. So a
//! client needs no position there until it has used the new shard. After that, it must not read from an old replica.

use netsplit_sim::history::Call;
use netsplit_sim::protocol::{SessionToken, Token};
use netsplit_sim::sharding::{ShardId, ShardMap};

use super::message::Job;

/// The part of a client's token that concerns a replica of this shard.
pub(super) fn for_replica(token: Option<Token>, shard: ShardId) -> Option<Token> {
    renumbered(token, shard.0, SessionToken::OWN_LOG)
}

/// A replica's token as its client keeps it.
pub(super) fn for_client(token: Option<Token>, shard: ShardId) -> Option<Token> {
    renumbered(token, SessionToken::OWN_LOG, shard.0)
}

fn renumbered(token: Option<Token>, from: u32, to: u32) -> Option<Token> {
    let session = SessionToken::from_token(token.as_ref());
    if session.is_empty() { token } else { SessionToken::at(to, session.position(from)?).into_token() }
}

/// Whether a job reads for a client that may have used a successor of this shard. A handover doesn't always seal every replica,
/// so only the token can show that. Ids increase, so a successor is either planned in this map, or above all of its ids.
pub(super) fn needs_newer_map(job: &Job, shard: ShardId, map: &ShardMap) -> bool {
    let session = match job {
        Job::One { token, .. } => SessionToken::from_token(token.as_ref()),
        Job::Parts(_, session) => session.clone(),
    };
    let Some(newest) = session.positions().map(|(log, _)| ShardId(log)).max() else { return false };
    let mut known = map.shards.iter().chain(map.moves.iter().map(|moved| &moved.to));
    let mut successors = map.moves.iter().filter(|moved| moved.from.contains(&shard));
    job.requests().iter().any(|request| matches!(request.call, Call::Read { .. }))
        && (known.all(|known| known.id < newest)
            || successors.any(|moved| session.position(moved.to.id.0).is_some()))
}
