//! Records each copy's value over time, by replaying the run on a copy. The trace alone doesn't say when a replica dropped a
//! sibling or rolled a write back.

use netsplit_scenario::session::Replay;
use netsplit_sim::frame::{KeyView, Status};
use netsplit_sim::ids::{Endpoint, Key};
use netsplit_sim::observe::stamp::Stamp;
use netsplit_sim::time::{Span, Time};

use super::marks::Marks;
use crate::state::run::Run;
use crate::state::run::values::copies::Held;
use crate::state::run::values::entries_of;
use crate::state::run::values::history::KeyHistory;
use crate::state::run::values::owners::{ARRIVING, Ownership};

/// To skip more of the run than this, it is faster to start again from a checkpoint.
const LONGEST_GAP: Span = Span::from_s(30);

/// A replica, or a client's cache.
pub(super) struct Track {
    pub(super) owner: Endpoint,
    /// Its values from each time on. They are empty while a node is down, absent or not in the key's shard, or a cache has no entry.
    pub(super) changes: Vec<(Time, Vec<Held>)>,
    stamp: Option<Stamp>,
    entries: Vec<KeyView>,
    ownership: Ownership,
}

impl Track {
    pub(super) fn new(owner: Endpoint) -> Self {
        Self { owner, changes: Vec::new(), stamp: None, entries: Vec::new(), ownership: Ownership::Current }
    }
}

pub(super) struct Tape {
    replay: Replay,
    history: KeyHistory,
    from: Time,
    pub(super) tracks: Vec<Track>,
    pub(super) marks: Marks,
}

impl Tape {
    pub(super) fn new(run: &Run, key: Key, owners: &[Endpoint], from: Time) -> Self {
        let mut replay = run.session.replay_from(from);
        while run.session.step_replay(&mut replay, from) {}
        let mut tape = Self {
            marks: Marks::new(run, &replay.cluster, key),
            replay,
            history: KeyHistory::new(&run.session, key),
            from,
            tracks: owners.iter().copied().map(Track::new).collect(),
        };
        tape.history.follow(&tape.replay.cluster);
        tape.sample(run);
        tape
    }

    pub(super) fn covers(&self, run: &Run, key: Key, owners: &[Endpoint], from: Time) -> bool {
        let cluster = &self.replay.cluster;
        self.history.key == key
            && self.tracks.iter().map(|track| &track.owner).eq(owners)
            && (self.from..=cluster.now().max(self.from) + LONGEST_GAP).contains(&from)
            // The replay doesn't thin out its trace as the session does, so it would run out of room.
            && cluster.trace().whole_from() == run.session.cluster().trace().whole_from()
    }

    pub(super) fn is_after(&self, time: Time) -> bool {
        self.replay.cluster.now() > time
    }

    pub(super) fn record(&mut self, run: &Run, to: Time) {
        // Reading a replica takes longer the more keys it has, so with many keys not every event is followed by a look.
        let stride = 1 + u64::from(run.session.scenario().keys / 8);
        while run.session.step_replay(&mut self.replay, to) {
            let may_repair =
                self.marks.follow(run, &self.replay.cluster, self.history.key) && !self.history.is_busy;
            if self.history.follow(&self.replay.cluster)
                || may_repair
                || self.replay.cluster.totals().events.is_multiple_of(stride)
            {
                self.sample(run);
            }
        }
    }

    fn sample(&mut self, run: &Run) {
        let cluster = &self.replay.cluster;
        // A shard's move would look like a repair, or like a replaced log entry.
        let has_marks = !self.history.is_busy && !run.session.is_sharded();
        for track in &mut self.tracks {
            let Some(node) = track.owner.node() else { continue };
            let (_, stamp) = cluster.status(node);
            if !track.stamp.replace(stamp).is_some_and(|known| known.is(stamp)) {
                let view = cluster.view(node);
                track.ownership = Ownership::of(node, &view, self.history.key);
                track.entries = entries_of(&view.keys, self.history.key).to_vec();
                if run.session.profile().recovery.has_log && has_marks {
                    self.marks.look_at_log(cluster, &self.history, node);
                }
            }
        }
        let stored: Vec<_> =
            self.tracks.iter().filter_map(|track| Some((track.owner.node()?, &track.entries[..]))).collect();
        let mut copies = self.history.copies(cluster, &stored).into_iter();
        let mut changed = Vec::new();
        for (index, track) in self.tracks.iter_mut().enumerate() {
            let held = match track.owner.client() {
                Some(client) => self.history.cached(cluster, client),
                None => match copies.next().filter(|copy| cluster.status(copy.node).0 != Status::Down) {
                    Some(_) if track.ownership == Ownership::Next => vec![ARRIVING],
                    Some(copy)
                        if track.ownership == Ownership::Current && !cluster.is_absent(track.owner) =>
                    {
                        copy.logged.map_or(copy.held, |(_, held)| vec![held])
                    }
                    _ => Vec::new(),
                },
            };
            // An entry expires without an event, so its end is recorded in advance.
            track.changes.pop_if(|(since, _)| *since > cluster.now());
            if track.changes.last().is_none_or(|(_, last)| *last != held) {
                let has_other_values = |(_, last): &(Time, Vec<Held>)| {
                    last.iter().map(|one| one.value).ne(held.iter().map(|one| one.value))
                };
                changed.extend(track.changes.last().is_some_and(has_other_values).then_some(index));
                track.changes.push((cluster.now(), held));
            }
            let entry = track.owner.client().and_then(|client| cluster.cached(client, self.history.key));
            track.changes.extend(entry.map(|entry| (entry.expires, Vec::new())));
        }
        for index in changed.into_iter().filter(|_| has_marks) {
            self.marks.look_for_repair(run, cluster, &self.history, &self.tracks, &self.tracks[index]);
        }
    }
}
