//! Decides whether a read is stale: it is if it misses a newer write that was acknowledged before the read began.
//!
//! A write is newer than the value that was read if it has a higher version, or if it began after that value had been
//! acknowledged. The second case is a write with a timestamp from a slow clock, or one at a primary that has been replaced.
//! It is also any later write, if a delayed attempt of a retried write has stored the old value again with a higher version.
//! A write that was acknowledged before the value's own write began is never newer, even if a fast clock gave it a higher version.

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{EventId, Value, Version};
use netsplit_sim::time::{Span, Time};

/// How stale a read was when it began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Staleness {
    /// How many newer writes had been acknowledged by then; 0 is fresh.
    pub versions: u32,
    /// How long the value had been out of date.
    pub behind: Span,
}

#[derive(Clone, Copy, Debug)]
struct Write {
    version: Version,
    value: Option<Value>,
    invoked: EventId,
    acknowledged: EventId,
    at: Time,
}

/// The acknowledged writes of one key.
#[derive(Clone, Debug, Default)]
pub struct AcknowledgedWrites {
    by_version: Vec<Write>,
    /// In the order of their acknowledgements.
    in_order: Vec<(EventId, Version)>,
    /// Those that were acknowledged after a higher version, in that order. Most runs have few, so a read can scan them.
    overtaken: Vec<Write>,
    /// The acknowledgement of each plain write, by its value.
    by_value: OrderedMap<Value, EventId>,
    /// Whether the highest version is a delete. Once its tombstone has expired, the key rightly has no version.
    is_deleted: bool,
}

impl AcknowledgedWrites {
    /// Writes must be added in the order of their acknowledgements.
    pub fn add(&mut self, write: &Operation, version: Version, at: Time) {
        let is_delete = write.call.kind() == CallKind::Delete;
        if let Call::Write { value, .. } = write.call {
            self.by_value.insert(value, write.returned_event);
        }
        let value = write.call.writes();
        let write =
            Write { version, value, invoked: write.invoked_event, acknowledged: write.returned_event, at };
        let place = self.by_version.partition_point(|other| other.version < version);
        if place < self.by_version.len() {
            self.overtaken.push(write);
        } else {
            self.is_deleted = is_delete;
        }
        self.by_version.insert(place, write);
        self.in_order.push((write.acknowledged, version));
    }

    pub(super) fn count_above(&self, version: Option<Version>) -> usize {
        if self.is_deleted && version.is_none() {
            return 0;
        }
        self.by_version.len() - self.by_version.partition_point(|write| Some(write.version) <= version)
    }

    /// The staleness by the second rule alone, for a protocol whose versions are only the numbers of its operations.
    pub(crate) fn staleness_in_real_time(&self, read: &Operation) -> Staleness {
        let later = match read.version {
            None => &self.by_version[..],
            Some(version) => {
                let found = self.by_version.binary_search_by_key(&version, |write| write.version);
                // A write that wasn't acknowledged may have taken effect after all the others.
                let Ok(source) = found.map(|index| self.by_version[index]) else {
                    return Staleness::default();
                };
                &self.by_version
                    [self.by_version.partition_point(|write| write.invoked < source.acknowledged)..]
            }
        };
        let missed = later.iter().filter(|write| write.acknowledged < read.invoked_event);
        Staleness {
            versions: missed.clone().count() as u32,
            behind: missed.map(|write| read.invoked.since(write.at)).max().unwrap_or_default(),
        }
    }

    pub fn staleness(&self, read: &Operation) -> Staleness {
        if self.is_deleted && read.version.is_none() {
            return Staleness::default();
        }
        let is_higher = |version: Version| Some(version) > read.version;
        let (lower, higher) =
            self.by_version.split_at(self.by_version.partition_point(|write| !is_higher(write.version)));
        // Almost all were acknowledged before the read began; those that were not are the last ones.
        let after = self.in_order.iter().rev().take_while(|write| write.0 > read.invoked_event);
        let mut missed = higher.len() - after.filter(|write| is_higher(write.1)).count();
        // A node that has lost its disk uses its versions again, so the value has to tell such writes apart.
        let mut same = lower.iter().rev().take_while(|write| Some(write.version) == read.version);
        let has_its_value =
            |write: &&Write| write.value.is_some() && read.outcome == Outcome::Read(write.value);
        let source = same.clone().find(has_its_value).or(same.next());
        let is_overtaken = |source: &&Write| {
            self.overtaken.binary_search_by_key(&source.acknowledged, |write| write.acknowledged).is_ok()
        };
        let source_began = source.filter(is_overtaken).map(|source| source.invoked);
        let is_before_read = |write: &&Write| write.acknowledged < read.invoked_event;
        let is_before_source = |write: &&Write| Some(write.acknowledged) < source_began;
        if source_began.is_some() {
            missed -= higher.iter().filter(is_before_read).filter(is_before_source).count();
        }
        let mut since =
            higher.iter().filter(is_before_read).find(|write| !is_before_source(write)).map(|write| write.at);
        let mut count_if_between = |source: EventId, write: &Write| {
            if source < write.invoked && write.acknowledged < read.invoked_event {
                missed += 1;
                since = Some(since.map_or(write.at, |since| since.min(write.at)));
            }
        };
        if let Some(source) = source {
            let later =
                self.overtaken.iter().rev().take_while(|write| write.acknowledged > source.acknowledged);
            later
                .filter(|write| {
                    write.version < source.version
                        || write.version == source.version && write.value != source.value
                })
                .for_each(|write| count_if_between(source.acknowledged, write));
        } else if let Outcome::Read(Some(value)) = read.outcome
            && let Some(&source) = self.by_value.get(&value)
        {
            lower.iter().for_each(|write| count_if_between(source, write));
        }
        Staleness {
            versions: u32::try_from(missed).unwrap_or(u32::MAX),
            behind: since.map_or(Span::ZERO, |since| read.invoked.since(since)),
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::history::{Call, Outcome};
    use netsplit_sim::ids::{ClientId, Key, NodeId, OpId};

    use super::*;

    /// Events are 100 ns apart. Only the times and the version of an operation matter here.
    fn operation(counter: Option<u64>, invoked: u32, returned: u32) -> Operation {
        Operation {
            id: OpId(0),
            client: ClientId(0),
            call: Call::Read { key: Key(0) },
            query: None,
            node: None,
            invoked: Time(u64::from(invoked) * 100),
            invoked_event: EventId(invoked),
            returned: Some(Time(u64::from(returned) * 100)),
            returned_event: EventId(returned),
            outcome: Outcome::Written,
            version: counter.map(|counter| Version { counter, node: NodeId(0) }),
        }
    }

    /// Takes each write's version and the events of its call and its acknowledgement. Returns the staleness of a read.
    fn after(writes: &[(u64, u32, u32)]) -> impl Fn(Option<u64>, u32) -> (u32, u64) + use<> {
        let mut all = AcknowledgedWrites::default();
        for (counter, invoked, returned) in writes {
            let write = operation(Some(*counter), *invoked, *returned);
            all.add(&write, write.version.unwrap(), write.returned.unwrap());
        }
        move |counter, event| {
            let staleness = all.staleness(&operation(counter, event, event + 1));
            (staleness.versions, staleness.behind.0)
        }
    }

    #[test]
    fn a_read_is_behind_what_was_acknowledged_before_it_began() {
        // Versions 2 and 3 are concurrent, and 3 is acknowledged first.
        let read = after(&[(1, 1, 10), (3, 11, 20), (2, 12, 30), (4, 31, 40)]);
        assert_eq!(read(Some(1), 15), (0, 0));
        assert_eq!(read(Some(1), 25), (1, 500));
        assert_eq!(read(Some(1), 35), (2, 500));
        assert_eq!(read(Some(3), 35), (0, 0));
        assert_eq!(read(Some(3), 45), (1, 500));
        assert_eq!(read(None, 45), (4, 3_500));
        assert_eq!(read(None, 5), (0, 0));
    }

    #[test]
    fn a_version_that_is_used_again_after_a_wipe_is_told_apart_by_its_value() {
        let mut all = AcknowledgedWrites::default();
        for (counter, value, invoked) in [(2, 1, 1), (1, 2, 11), (2, 3, 21)] {
            let call = Call::Write { key: Key(0), value: Value(value) };
            let write = Operation { call, ..operation(Some(counter), invoked, invoked + 5) };
            all.add(&write, write.version.unwrap(), write.returned.unwrap());
        }
        let read =
            |value| Operation { outcome: Outcome::Read(Some(Value(value))), ..operation(Some(2), 30, 31) };
        assert_eq!([3, 1].map(|value| all.staleness(&read(value)).versions), [0, 2]);
    }

    #[test]
    fn in_real_time_either_of_two_concurrent_writes_is_fresh() {
        let mut all = AcknowledgedWrites::default();
        for (counter, invoked, returned) in [(1, 1, 10), (2, 2, 11), (3, 20, 30)] {
            let write = operation(Some(counter), invoked, returned);
            all.add(&write, write.version.unwrap(), write.returned.unwrap());
        }
        let missed =
            |counter, event| all.staleness_in_real_time(&operation(counter, event, event + 1)).versions;
        assert_eq!([Some(1), Some(2), Some(9), None].map(|counter| missed(counter, 15)), [0, 0, 0, 2]);
        assert_eq!([Some(1), Some(2), Some(3)].map(|counter| missed(counter, 35)), [1, 1, 0]);
    }

    #[test]
    fn a_read_of_the_last_write_is_fresh_even_if_an_earlier_one_has_a_higher_version() {
        let read = after(&[(9, 1, 10), (2, 11, 20), (12, 21, 30)]);
        assert_eq!(read(Some(2), 25), (0, 0));
        assert_eq!(read(Some(2), 35), (1, 500));
        // These two overlap, so only their versions order them.
        assert_eq!(after(&[(9, 1, 10), (2, 5, 20)])(Some(2), 25), (1, 1_500));
    }

    #[test]
    fn a_read_that_misses_a_later_write_with_a_lower_version_is_stale() {
        let read = after(&[(9, 1, 10), (2, 11, 20), (3, 21, 30)]);
        assert_eq!(read(Some(9), 15), (0, 0));
        assert_eq!(read(Some(9), 25), (1, 500));
        assert_eq!(read(Some(9), 35), (2, 1_500));
    }
}
