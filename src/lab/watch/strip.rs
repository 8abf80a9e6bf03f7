//! The strip in the Consistency meter: each copy's value over time, around the user's latest requests.

use netsplit_scenario::describe::fault_spans::FaultCategory;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::{Span, Time};

use super::caption::{Words, kind};
use super::finding::{Finding, finding, has_old_copy, is_write, requests};
use super::marks::Change;
use super::tape::{Tape, Track};
use super::{Watch, route, texts, values};
use crate::run::Run;
use crate::run::incident::ChangeKind;
use crate::run::large_cluster::longest_delay;
use crate::run::values::copies::Held;
use crate::run::values::{Look, ValueTile, Values};
use crate::units;

const MOST_REPLICAS: usize = 7;
const MOST_RECORDED: usize = 16;
const LONGEST_INCIDENT: Span = Span::from_s(120);
/// More than one frame at full speed.
const AHEAD: Span = Span::from_ms(100);
const MOST_CACHES: usize = 3;
const LONGEST: Span = Span::from_s(20);
/// The length for a key that the workload writes too.
const BUSY: Span = Span::from_s(2);

/// All positions are percentages of its width.
#[derive(Clone, Debug, PartialEq)]
pub struct ValueStrip {
    pub key: String,
    pub rows: Vec<Row>,
    /// The responses to the last two requests.
    pub flags: Vec<Flag>,
    /// The periods in which a link was cut.
    pub cuts: Vec<(f64, f64)>,
    /// The times at its two ends.
    pub ends: [String; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// Each value with its start and its end.
    pub spans: Vec<(f64, f64, ValueTile)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    pub x: f64,
    /// The row of the copy that served the request.
    pub row: Option<usize>,
    pub text: String,
    pub is_stale: bool,
}

impl Watch {
    /// Brings the tape up to the playhead. It covers the strip and the incident.
    pub(super) fn record(&mut self, run: &Run, values: &Values) {
        let (key, (mut from, mut to), now) = (values.history.key, window(run, values), run.session.now());
        if let Some(start) = run.incident.start().filter(|_| !values.history.is_busy) {
            // Only the tape knows which message in flight will repair a copy, so it runs ahead. During a drag that would be wasted.
            let is_dragged = run
                .incident
                .changes
                .last()
                .is_some_and(|(last, kind)| *kind == ChangeKind::Other && now < last.to + BUSY);
            let ahead = if is_dragged {
                Span::ZERO
            } else {
                longest_delay(&run.session, &run.frame) * 2 + run.scaled(AHEAD)
            };
            to = to.max(now.min(values.history.changed.max(run.last_step(&|_| true)) + LONGEST)) + ahead;
            from = from.min(start.max(Time(to.0.saturating_sub(LONGEST_INCIDENT.0))));
        }
        let caches = run.frame.clients.iter().filter(|client| run.has_cache(client.id)).take(MOST_CACHES);
        let replicas = values.copies.iter().take(MOST_RECORDED).map(|copy| Endpoint::from(copy.node));
        let owners: Vec<Endpoint> = replicas.chain(caches.map(|client| client.id.into())).collect();
        self.tape.take_if(|tape| !tape.covers(run, key, &owners, from));
        self.tape.get_or_insert_with(|| Box::new(Tape::new(run, key, &owners, from))).record(run, to);
    }

    /// `None` unless the user is watching a key, and during a replay.
    pub fn strip(&mut self, run: &Run) -> Option<ValueStrip> {
        let values = values(run).filter(|_| !run.session.is_replaying())?;
        self.record(run, values);
        let (key, (from, to), tape) = (values.history.key, window(run, values), self.tape.as_ref()?);
        let hints = hint_tracks(run, tape);
        let (replicas, caches) = tape.tracks.split_at(values.copies.len().min(MOST_RECORDED));
        let tracks: Vec<&Track> = replicas.iter().take(MOST_REPLICAS).chain(caches).chain(&hints).collect();
        // The values at the end get some width, or one that has just become old couldn't be seen.
        let x = |at: Time| {
            if at > to {
                100.0
            } else {
                90.0 * at.max(from).since(from).0 as f64 / to.since(from).0.max(1) as f64
            }
        };
        let words = Words { run, values };
        let flag = |request: &Operation| {
            let at = request
                .returned
                .filter(|at| (from..=to).contains(at) && request.outcome != Outcome::NotSwapped)?;
            let source = if request.is_from_cache() {
                Some(request.client.into())
            } else {
                route::server(run, request).map(Endpoint::from)
            };
            let text = match request.call.writes() {
                _ if !request.outcome.is_success() => {
                    texts::flag_failed(words.client(request), kind(request))
                }
                _ if !is_write(&request) => texts::flag_read(words.client(request), words.result(request)),
                Some(_) if !run.is_from_scene() => {
                    texts::flag_acknowledged(words.client(request), words.result(request))
                }
                _ => texts::flag_acknowledged(words.client(request), kind(request)),
            };
            let row = tracks.iter().position(|track| Some(track.owner) == source);
            Some(Flag { x: x(at), row, text, is_stale: values.history.is_stale(request.id) })
        };
        let mut all = requests(run, values);
        let (last, before) = (all.next_back(), all.rfind(is_write));
        let cuts = run
            .bands()
            .into_iter()
            .filter(|band| band.category == FaultCategory::Cut && band.from <= to && band.to > from);
        Some(ValueStrip {
            key: run.shown_key(key),
            rows: tracks.iter().map(|track| row(&words, track, from, &x)).collect(),
            flags: before.into_iter().chain(last).filter_map(flag).collect(),
            cuts: cuts.map(|band| (x(band.from), x(band.to))).collect(),
            ends: [from, to].map(units::playhead),
        })
    }
}

/// It starts just before the latest write, the first write of an incident, or both writes of a conflict. It ends when the copies have stopped changing,
/// so that the last write doesn't shrink to nothing while the run plays on.
fn window(run: &Run, values: &Values) -> (Time, Time) {
    let (now, before) = (run.session.now(), |at: Time, by: Span| Time(at.0.saturating_sub(by.0)));
    let mut writes = requests(run, values).filter(is_write);
    let (last, previous) = (writes.next_back(), writes.next_back());
    let found = finding(run, values);
    let first = match found {
        Some(Finding::Lost(loss)) => run.operation(loss.op()),
        Some(Finding::Conflict | Finding::Siblings(_)) => previous.or(last),
        _ => last,
    };
    let in_incident = run
        .incident
        .start()
        .and_then(|start| requests(run, values).filter(is_write).find(|write| write.invoked >= start));
    let first = first.into_iter().chain(in_incident).min_by_key(|write| write.id);
    let Some(first) = first.filter(|_| !values.history.is_busy) else {
        return (before(now, run.scaled(BUSY)), now);
    };
    let is_changing = has_old_copy(run) || matches!(found, Some(Finding::Pending(_)));
    let changed = values.history.changed.max(run.last_step(&|_| true)).max(first.invoked);
    let margin = |end: Time| {
        Span(end.since(first.invoked).0 / 6).max(Span(longest_delay(&run.session, &run.frame).0 / 3))
    };
    let to = if is_changing { now } else { now.min(changed + margin(changed)) };
    (before(first.invoked, margin(changed)).max(before(to, LONGEST)), to)
}

/// A row for each node that has stored a hint, and isn't a replica.
fn hint_tracks(run: &Run, tape: &Tape) -> Vec<Track> {
    let mut tracks: Vec<Track> = Vec::new();
    for mark in tape.marks.until(run.session.now()) {
        let (Change::Hint(hint), owner) = (&mark.change, Endpoint::from(mark.node)) else { continue };
        if tape.tracks.iter().chain(&tracks).all(|track| track.owner != owner) {
            tracks.push(Track::new(owner));
        }
        let held =
            hint.and_then(|(op, _)| Some(Held { value: run.operation(op)?.call.writes(), look: Look::Hint }));
        tracks
            .iter_mut()
            .filter(|track| track.owner == owner)
            .for_each(|track| track.changes.push((mark.at, Vec::from_iter(held))));
    }
    tracks
}

fn row(words: &Words<'_>, track: &Track, from: Time, x: &dyn Fn(Time) -> f64) -> Row {
    let Words { run, values } = *words;
    let changes =
        &track.changes[track.changes.partition_point(|(since, _)| *since <= from).saturating_sub(1)..];
    let mut spans: Vec<(f64, f64, ValueTile)> = Vec::new();
    for (index, (since, held)) in changes.iter().enumerate() {
        let (start, end) = (x(*since), changes.get(index + 1).map_or(100.0, |(next, _)| x(*next)));
        let Some(first) = held.first().filter(|_| start < end) else { continue };
        // A value that was the newest in its time is plain history now.
        let is_history =
            |held: &Held| held.look == Look::Newest && values.copies.iter().all(|copy| copy.held[0] != *held);
        let texts: Vec<String> = run.tiles(values, held).into_iter().map(|tile| tile.text).collect();
        let tile = ValueTile {
            text: texts.join(", "),
            look: if is_history(first) { Look::Plain } else { first.look },
            is_tombstone: false,
        };
        match spans.last_mut() {
            Some((_, until, last)) if *last == tile && *until >= start => *until = end,
            _ => spans.push((start, end, tile)),
        }
    }
    let name = run.place_name(track.owner);
    Row { name: if track.owner.client().is_some() { texts::cache_of(name) } else { name.to_owned() }, spans }
}
