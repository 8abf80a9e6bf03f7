//! A client's cache. It may return a stale value. But if the store never returns an older value than the client has already read
//! or written, then neither does the cache.

use super::Client;
use crate::history::{Call, History, Operation, Outcome};
use crate::ids::{EventId, Version};
use crate::time::{Span, Time};

/// The last response that a client got for a key.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Kept {
    /// [`Outcome::Pending`] if the client can't know the key's value, and has to ask.
    pub(crate) outcome: Outcome,
    pub(crate) version: Option<Version>,
    /// The event that delivered the response.
    pub(crate) event: EventId,
    pub(crate) at: Time,
    /// The last read that returned after `event`, but began too early to be cached.
    skipped: Option<(Outcome, EventId)>,
}

impl Client {
    /// The cached response to a read, unless it has expired.
    pub(crate) fn recall(&self, call: Call, now: Time) -> Option<Kept> {
        let kept = self.cache.get(&call.key()).filter(|_| matches!(call, Call::Read { .. }))?;
        (kept.outcome.is_success() && now.since(kept.at) < self.setup.cache).then_some(*kept)
    }

    /// Caches the result of an operation that has ended.
    pub(crate) fn keep(&mut self, ended: &Operation, history: &History, at: Time) {
        // A cache hit doesn't renew the entry.
        if self.setup.cache == Span::ZERO || ended.node.is_none() {
            return;
        }
        let told = match (ended.outcome, ended.call) {
            (Outcome::Read(_) | Outcome::Values(_), _) => ended.outcome,
            (Outcome::Refused(_), _) | (_, Call::Read { .. }) => return,
            (
                Outcome::Written | Outcome::Swapped,
                Call::Write { value, .. } | Call::Cas { to: value, .. },
            ) => Outcome::Read(value.live()),
            _ => Outcome::Pending,
        };
        let (key, event) = (ended.call.key(), ended.returned_event);
        let differs = |other: Outcome| match (other, told) {
            (Outcome::Values(a), Outcome::Values(b)) => history.values(a) != history.values(b),
            _ => other != told,
        };
        let last = self.cache.get(&key).map(|&kept| match kept.skipped {
            Some((other, event)) if differs(other) => Kept { event, ..kept },
            _ => kept,
        });
        let new = Kept { outcome: told, version: ended.version, event, at, skipped: None };
        // Either of two overlapping responses may be the older one. If they differ, neither is cached.
        let kept = match last.filter(|kept| kept.event > ended.invoked_event) {
            // The event stays, or a client whose reads always overlap would never fill its cache again.
            Some(kept) if kept.outcome == Outcome::Pending && matches!(ended.call, Call::Read { .. }) => {
                Kept { skipped: Some((told, event)), ..kept }
            }
            Some(kept) if differs(kept.outcome) => Kept { outcome: Outcome::Pending, ..new },
            _ => new,
        };
        self.cache.insert(key, kept);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{ClientId, Key, NodeId, OpId, Value};
    use crate::setup::ClientSetup;

    /// The cache's response after these reads. Each has the event of its call, the event of its return, and its value.
    fn cached_after(reads: &[[u8; 3]]) -> Option<Outcome> {
        let setup = ClientSetup { cache: Span::from_s(1), ..ClientSetup::default() };
        let mut client = Client::new(1, ClientId(0), 1, setup);
        let call = Call::Read { key: Key(0) };
        for &[invoked, returned, value] in reads {
            let read = Operation {
                id: OpId(0),
                client: ClientId(0),
                call,
                query: None,
                node: Some(NodeId(0)),
                invoked: Time::ZERO,
                invoked_event: EventId(invoked.into()),
                returned: Some(Time::ZERO),
                returned_event: EventId(returned.into()),
                outcome: Outcome::Read(Some(Value(value.into()))),
                version: None,
            };
            client.keep(&read, &History::default(), Time::ZERO);
        }
        client.recall(call, Time::ZERO).map(|kept| kept.outcome)
    }

    #[test]
    fn a_slow_response_is_not_cached_after_the_client_has_read_a_newer_value() {
        let reads = [[1, 8, 1], [2, 10, 2], [5, 20, 3], [12, 25, 2]];
        assert_eq!(cached_after(&reads), None);
    }

    #[test]
    fn overlapping_reads_that_agree_fill_the_cache_again() {
        let reads = [[1, 8, 1], [2, 10, 2], [5, 20, 2], [12, 25, 2]];
        assert_eq!(cached_after(&reads), Some(Outcome::Read(Some(Value(2)))));
    }
}
