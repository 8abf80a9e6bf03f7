//! The strip in the Consistency meter: each copy's value over time, around the user's latest requests.

use netsplit_scenario::describe::fault_spans::FaultCategory;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::Key;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::sharding::Shard;
use netsplit_sim::time::{Span, Time};

use super::caption::{Words, kind};
use super::marks::Change;
use super::news::{News, has_old_copy, is_write, news, requests};
use super::tape::{Tape, Track};
use super::{Watch, route, texts, values};
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::large_cluster::longest_delay;
use crate::state::run::values::copies::Held;
use crate::state::run::values::{Look, ValueTile, Values};
use crate::units;

const MOST_REPLICAS: usize = 32;
const LONGEST_INCIDENT: Span = Span::from_s(120);
/// More than one frame at full speed.
const AHEAD: Span = Span::from_ms(100);
const MOST_CACHES: usize = 9;
/// Earlier reads than these are marked only with their values.
const LABELLED_READS: usize = 3;
const LONGEST: Span = Span::from_s(20);
/// The length for a key that the workload writes too.
const BUSY: Span = Span::from_s(2);

/// All positions are percentages of its width.
#[derive(Clone, Debug, PartialEq)]
pub struct ValueStrip {
    pub key: String,
    pub rows: Vec<Row>,
    /// The number of replicas and caches for which there is no room.
    pub omitted: usize,
    /// The responses to every read and to the latest write or two, in order.
    pub flags: Vec<Flag>,
    /// The periods in which a link was cut.
    pub cuts: Vec<(f64, f64)>,
    /// The times at its two ends.
    pub ends: [String; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// The site's name on the first of its rows, unless that is the row's name too.
    pub site: String,
    /// Whether the row above is at another site.
    pub starts_group: bool,
    /// Each value with its start and its end.
    pub spans: Vec<(f64, f64, ValueTile)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    pub x: f64,
    /// The row of the copy that served the request.
    pub row: Option<usize>,
    pub text: String,
    /// The value of an earlier read, which is drawn in place of the text.
    pub short: Option<String>,
    pub is_stale: bool,
}

impl Watch {
    /// Brings the tape up to the playhead. It covers the strip and the incident.
    pub(super) fn record(&mut self, run: &Run, values: &Values) {
        let (key, (mut from, mut to), now) = (values.history.key, window(run, values), run.session.now());
        let (owners, _) = owners(run, values, from);
        if let Some(start) = run.incident().start().filter(|_| !values.history.is_busy) {
            // Only the tape knows which message in flight will repair a copy, so it runs ahead. During a drag that would be wasted.
            let is_dragged = run
                .incident()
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
        self.tape.take_if(|tape| !tape.covers(run, key, &owners, from));
        self.tape.get_or_insert_with(|| Box::new(Tape::new(run, key, &owners, from))).record(run, to);
    }

    /// `None` unless the user is watching a key, and during a replay.
    pub fn strip(&mut self, run: &Run) -> Option<ValueStrip> {
        let values = values(run).filter(|_| !run.session.is_replaying())?;
        self.record(run, values);
        let (key, (from, to), tape) = (values.history.key, window(run, values), self.tape.as_ref()?);
        let hints = hint_tracks(run, tape);
        let tracks: Vec<&Track> = tape.tracks.iter().chain(&hints).collect();
        // The values at the end get some width, or one that has just become old couldn't be seen.
        let x = |at: Time| {
            if at > to {
                100.0
            } else {
                90.0 * at.max(from).since(from).0 as f64 / to.since(from).0.max(1) as f64
            }
        };
        let words = Words { run, values };
        let labelled = requests(run, values).filter(|one| !is_write(one)).nth_back(LABELLED_READS - 1);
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
            let is_earlier = !is_write(&request) && labelled.is_some_and(|first| request.id < first.id);
            let short = is_earlier.then(|| match &run.tiles(values, &run.result_of(values, request))[..] {
                [] => "?".to_owned(),
                [only] => only.text.clone(),
                [first, ..] => format!("{}+", first.text),
            });
            Some(Flag { x: x(at), row, text, short, is_stale: values.history.is_stale(request.id) })
        };
        let mut all = requests(run, values);
        let (last, before) = (all.next_back(), all.rfind(is_write));
        let mut flags: Vec<Flag> = Vec::new();
        let shown =
            requests(run, values).filter(|one| !is_write(one) || [last, before].contains(&Some(*one)));
        for flag in shown.filter_map(flag) {
            flags.insert(flags.partition_point(|earlier| earlier.x <= flag.x), flag);
        }
        let row = |(index, track): (usize, &&Track)| {
            let (name, site) = (run.place_name(track.owner), site_of(run, track.owner));
            let starts_group = index == 0 || site != site_of(run, tracks[index - 1].owner);
            let site = site.map(|site| run.names.site(site)).filter(|site| starts_group && *site != name);
            Row {
                name: if track.owner.client().is_some() { texts::cache_of(name) } else { name.to_owned() },
                site: site.unwrap_or_default().to_owned(),
                starts_group,
                spans: spans(&words, track, from, &x),
            }
        };
        let cuts = run
            .bands()
            .into_iter()
            .filter(|band| band.category == FaultCategory::Cut && band.from <= to && band.to > from);
        Some(ValueStrip {
            key: run.shown_key(key),
            rows: tracks.iter().enumerate().map(row).collect(),
            omitted: owners(run, values, from).1,
            flags,
            cuts: cuts.map(|band| (x(band.from), x(band.to))).collect(),
            ends: [from, to].map(units::playhead),
        })
    }
}

/// Caches form one group, wherever they are.
fn site_of(run: &Run, owner: Endpoint) -> Option<SiteId> {
    owner.node().and(run.site_of(owner))
}

/// The key's replicas since `from` by site, then the caches. The number counts those that don't fit.
fn owners(run: &Run, values: &Values, from: Time) -> (Vec<Endpoint>, usize) {
    let former: Vec<NodeId> =
        handovers(run, values.history.key, from).flat_map(|(_, old)| old.members.iter().copied()).collect();
    let has_row = |node: &NodeId| {
        values.copy_at(*node).is_some() || values.next_owners.contains(node) || former.contains(node)
    };
    let mut owners: Vec<Endpoint> = Vec::new();
    for node in run.frame.nodes.iter().map(|node| node.id).filter(has_row).map(Endpoint::from) {
        let neighbour = owners.iter().rposition(|other| site_of(run, *other) == site_of(run, node));
        owners.insert(neighbour.map_or(owners.len(), |index| index + 1), node);
    }
    let caches = run.frame.clients.iter().filter(|client| run.has_cache(client.id));
    let all = owners.len() + caches.clone().count();
    owners.truncate(MOST_REPLICAS);
    owners.extend(caches.take(MOST_CACHES).map(|client| Endpoint::from(client.id)));
    let omitted = all - owners.len();
    (owners, omitted)
}

/// It starts just before the latest write, the first write of an incident, or both writes of a conflict. It ends when the copies have stopped changing,
/// so that the last write doesn't shrink to nothing while the run plays on.
fn window(run: &Run, values: &Values) -> (Time, Time) {
    let (now, before) = (run.session.now(), |at: Time, by: Span| Time(at.0.saturating_sub(by.0)));
    let mut writes = requests(run, values).filter(is_write);
    let (last, previous) = (writes.next_back(), writes.next_back());
    let found = news(run, values);
    let first = match found {
        Some(News::Lost(loss)) => run.operation(loss.op()),
        Some(News::Conflict | News::Siblings(_)) => previous.or(last),
        _ => last,
    };
    let in_incident = run
        .incident()
        .start()
        .and_then(|start| requests(run, values).filter(is_write).find(|write| write.invoked >= start));
    let first = first.into_iter().chain(in_incident).min_by_key(|write| write.id);
    let Some(first) = first.filter(|_| !values.history.is_busy) else {
        return (before(now, run.scaled(BUSY)), now);
    };
    let is_changing =
        has_old_copy(run) || !values.next_owners.is_empty() || matches!(found, Some(News::Pending(_)));
    let changed = values.history.changed.max(run.last_step(&|_| true)).max(first.invoked);
    let changed = handovers(run, values.history.key, changed)
        .next()
        .map_or(changed, |(at, _)| at + longest_delay(&run.session, &run.frame));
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

fn spans(
    words: &Words<'_>,
    track: &Track,
    from: Time,
    x: &dyn Fn(Time) -> f64,
) -> Vec<(f64, f64, ValueTile)> {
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
            text: if first.look == Look::Arriving { texts::COPYING.to_owned() } else { texts.join(", ") },
            look: if is_history(first) { Look::Plain } else { first.look },
            is_tombstone: false,
            chair: None,
        };
        match spans.last_mut() {
            Some((_, until, last)) if *last == tile && *until >= start => *until = end,
            _ => spans.push((start, end, tile)),
        }
    }
    spans
}

/// The times after `from` at which the key got other owners, latest first, each with the old shard.
pub(crate) fn handovers(run: &Run, key: Key, from: Time) -> impl Iterator<Item = (Time, &Shard)> {
    let pairs = run.session.cluster().activity().surveys.windows(2).rev();
    pairs.take_while(move |pair| pair[1].at > from).filter_map(move |pair| {
        let old = pair[0].map.owner(key)?;
        (pair[1].map.owner(key)?.members != old.members).then_some((pair[1].at, old))
    })
}
