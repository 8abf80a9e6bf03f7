//! The availability of each shard over time, as one row for each. Horizontal positions are in percent of the time axis.
//!
//! A row's background is the shard's condition. That follows from its replicas and links, unless many requests fail anyway, for
//! example because a node is overloaded or the network drops messages. The failed requests hang on top of it.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::throughput::Timeliness;
use netsplit_scenario::metrics::meters::{DEADLINE, Request, Window};
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use super::evidence::{decided_at, is_served_in_time};
use super::{Cause, Condition, Health, ShardHealth, State, Timeline, texts};
use crate::headline::Tone;
use crate::load::Load;
use crate::names::Colour;
use crate::{LabelledShard, Shards};

/// The number of slots along the axis in which requests are counted.
const SLOTS: u64 = 40;
/// A slot's failures are a fraction of at least this many requests, so that a single failure doesn't look like an outage.
const FEWEST_REQUESTS: u32 = 4;
/// A shard is only partly available once one in this many of its requests fail.
const ONE_IN: u32 = 10;
/// The width of a letter of a note.
const LETTER: f64 = 2.9;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Working,
    AtRisk,
    Repair,
    Partial,
    Unavailable,
    /// Requests that failed while the shard could serve.
    Failures,
}

/// A rectangle that hangs from the top of its row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    pub x: f64,
    pub width: f64,
    /// A fraction of the row's height.
    pub height: f64,
    pub look: Look,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    /// Its left edge.
    pub x: f64,
    pub text: String,
    /// Whether it lies on a band of [`Look::Unavailable`].
    pub is_on_outage: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    /// The shard's letter. It is empty in the row that sums up the others.
    pub label: String,
    pub colour: Colour,
    /// One of the shard's keys.
    pub key: Option<Key>,
    pub condition: Condition,
    /// From back to front.
    pub bands: Vec<Band>,
    pub notes: Vec<Note>,
    /// Such as “2 of 3 up”.
    pub reading: String,
    pub tone: Tone,
    pub spoken: String,
}

pub struct Rows<'a> {
    pub session: &'a Session,
    pub shards: &'a Shards<'a>,
    pub health: &'a Health,
    pub timeline: &'a Timeline,
    pub axis: Window,
    /// A reading counts the requests whose outcome became known since this instant.
    pub recent: Time,
    /// Beside the throughput meter, a reading compares the served and offered rates in its window instead.
    pub rates: Option<(Window, &'a Load)>,
}

/// How many requests failed or were late, out of how many.
#[derive(Clone, Copy, Default)]
struct Tally {
    unserved: u32,
    all: u32,
}

impl Tally {
    /// What these requests say about their shard.
    fn condition(self) -> Condition {
        match self.unserved {
            FEWEST_REQUESTS.. if self.unserved == self.all => Condition::Unavailable,
            2.. if ONE_IN * self.unserved >= self.all => Condition::Partial,
            _ => Condition::Working,
        }
    }
}

#[derive(Clone, Default)]
struct Requests {
    slots: Vec<Tally>,
    recent: Tally,
}

impl Requests {
    /// Whether requests keep failing in a slot. A slot may have only one request or none, so the ones before it count too.
    fn is_failing(&self, slot: usize) -> bool {
        let mut sum = Tally::default();
        for tally in self.slots[..=slot].iter().rev().filter(|tally| tally.all > 0) {
            (sum.unserved, sum.all) = (sum.unserved + tally.unserved, sum.all + tally.all);
            if sum.unserved == 0 || sum.all >= FEWEST_REQUESTS {
                break;
            }
        }
        sum.condition() >= Condition::Partial
    }
}

impl Rows<'_> {
    /// The worse of what its replicas and its recent requests say.
    fn condition(&self, shard: &LabelledShard<'_>, requests: &Requests) -> Condition {
        match self.health.condition(shard.place) {
            // The reading explains these, and requests for a part of the shard may be all that were sent.
            known @ (Condition::Partial | Condition::Unavailable) => known,
            known => known.max(requests.recent.condition()),
        }
    }

    /// The condition at the end of a slot. Requests that fail just after an outage were sent during it.
    fn condition_in(&self, slot: usize, shard: &LabelledShard<'_>, requests: &Requests) -> Condition {
        let (start, end) = (self.slot_start(slot), self.slot_start(slot + 1).min(self.session.now()));
        let at = |at: Time| self.timeline.state(shard.first, at).condition;
        let sent = Time(start.0.saturating_sub(DEADLINE.0));
        let is_explained = [sent, start, end].into_iter().any(|time| at(time) >= Condition::Partial);
        if !is_explained && requests.is_failing(slot) { Condition::Partial } else { at(end) }
    }

    /// A row for each shard if there are at most `most`. Otherwise the `worst` worst, and one row for the others.
    pub fn list(&self, most: usize, worst: usize) -> Vec<Row> {
        let (all, requests) = (&self.shards.shards, self.requests());
        let mut is_shown = vec![all.len() <= most; all.len()];
        if all.len() > most {
            let ranks: Vec<_> = all.iter().map(|shard| self.rank(shard, &requests[shard.place])).collect();
            for _ in 0..worst {
                let next =
                    (0..all.len()).rev().filter(|index| !is_shown[*index]).max_by_key(|index| ranks[*index]);
                next.into_iter().for_each(|index| is_shown[index] = true);
            }
        }
        let (mut rows, mut others) = (Vec::new(), Vec::new());
        for (shard, is_shown) in all.iter().zip(is_shown) {
            if is_shown {
                rows.push(self.row(shard, &requests[shard.place]));
            } else {
                others.push(shard);
            }
        }
        rows.extend((!others.is_empty()).then(|| self.others(&others, &requests)));
        rows
    }

    /// Higher is worse. A selected shard always has a row.
    fn rank(&self, shard: &LabelledShard<'_>, requests: &Requests) -> (bool, Condition, Condition, bool) {
        let periods = self.timeline.periods(shard.first, self.session.now());
        let first = periods.partition_point(|period| period.from <= self.axis.from).saturating_sub(1);
        let past = periods[first..].iter().map(|period| period.state.condition).max().unwrap_or_default();
        let has_failures = requests.slots.iter().any(|slot| slot.unserved > 0);
        (self.shards.is_chosen(shard), self.condition(shard, requests), past, has_failures)
    }

    fn x(&self, at: Time) -> f64 {
        let at = at.min(self.session.now());
        100.0 * at.since(self.axis.from).0 as f64 / self.axis.to.since(self.axis.from).0.max(1) as f64
    }

    /// Slots are fixed in the run's time, so the rows scroll but their past doesn't change.
    fn slot_ns(&self) -> u64 {
        (self.axis.to.since(self.axis.from).0 / SLOTS).max(1)
    }

    fn slot_of(&self, at: Time) -> usize {
        (at.0 / self.slot_ns() - self.axis.from.0 / self.slot_ns()) as usize
    }

    fn slot_start(&self, slot: usize) -> Time {
        Time((self.axis.from.0 / self.slot_ns() + slot as u64) * self.slot_ns())
    }

    /// By the shard's index in the map. A request counts at the moment when it ended or became overdue.
    fn requests(&self) -> Vec<Requests> {
        let (now, map) = (self.session.now(), self.shards.map);
        let empty = Requests { slots: vec![Tally::default(); self.slot_of(now) + 1], ..Requests::default() };
        let mut requests = vec![empty; map.shards.len()];
        let (operations, start) = (&self.session.cluster().history().operations, self.slot_start(0));
        for request in &operations[operations.partition_point(|one| one.invoked + DEADLINE < start)..] {
            let known = decided_at(request);
            let Some(owner) = map.owner_index(request.call.key()) else { continue };
            if known < start || known > now {
                continue;
            }
            let unserved = u32::from(!is_served_in_time(request));
            let is_recent = known >= self.recent && request.invoked >= self.health.noticed;
            let Requests { slots, recent } = &mut requests[owner];
            for tally in
                [Some(&mut slots[self.slot_of(known)]), is_recent.then_some(recent)].into_iter().flatten()
            {
                (tally.unserved, tally.all) = (tally.unserved + unserved, tally.all + 1);
            }
        }
        if let Some((window, load)) = self.rates {
            let mut tallies = vec![Timeliness::default(); map.shards.len()];
            for request in
                &operations[operations.partition_point(|one| one.invoked + DEADLINE < window.from)..]
            {
                if let Some(owner) = map.owner_index(request.call.key()) {
                    tallies[owner].add(&Request::of(request), window, now);
                }
            }
            for ((requests, tally), shard) in requests.iter_mut().zip(tallies).zip(map.shards.iter()) {
                let mut nodes = shard.members.iter().filter_map(|node| load.nodes.get(node.index()));
                let served = tally.served(nodes.any(|node| node.refused > 0.0));
                requests.recent = Tally { unserved: tally.offered - served, all: tally.offered };
            }
        }
        requests
    }

    /// A band over one slot, for a part of a whole.
    fn slot_band(&self, slot: usize, part: u32, whole: u32, look: Look) -> Option<Band> {
        let x = self.x(self.slot_start(slot));
        let width = self.x(self.slot_start(slot + 1)) - x;
        (part > 0).then(|| Band { x, width, height: f64::from(part) / f64::from(whole), look })
    }

    fn failures(&self, slot: usize, tally: Tally) -> Option<Band> {
        self.slot_band(slot, tally.unserved, tally.all.max(FEWEST_REQUESTS), Look::Failures)
    }

    fn row(&self, shard: &LabelledShard<'_>, requests: &Requests) -> Row {
        let (now, health) = (self.session.now(), &self.health.shards[shard.place]);
        let periods = self.timeline.periods(shard.first, now);
        let first = periods.partition_point(|period| period.from <= self.axis.from).saturating_sub(1);
        let mut spans: Vec<(Band, String)> = Vec::new();
        for (index, period) in periods.iter().enumerate().skip(first) {
            let (x, end) =
                (self.x(period.from), self.x(periods.get(index + 1).map_or(now, |next| next.from)));
            let (look, note) = (look(&period.state), self.note(&period.state));
            match spans.last_mut() {
                Some((last, said)) if last.look == look && *said == note => last.width = end - last.x,
                _ => spans.push((Band { x, width: end - x, height: 1.0, look }, note)),
            }
        }
        let mut bands: Vec<Band> = spans.iter().map(|(band, _)| *band).collect();
        let is_worse = |slot: &usize| {
            let end = self.slot_start(slot + 1).min(now);
            self.condition_in(*slot, shard, requests) > self.timeline.state(shard.first, end).condition
        };
        for band in (0..requests.slots.len())
            .filter(is_worse)
            .filter_map(|slot| self.slot_band(slot, 1, 1, Look::Partial))
        {
            // Joined bands have no seams.
            match bands
                .last_mut()
                .filter(|last| last.look == band.look && (last.x + last.width - band.x).abs() < 1e-6)
            {
                Some(last) => last.width += band.width,
                None => bands.push(band),
            }
        }
        bands.extend(
            requests.slots.iter().enumerate().filter_map(|(slot, tally)| self.failures(slot, *tally)),
        );
        let (reading, tone) = reading(health, requests.recent);
        let (condition, cause) = (self.condition(shard, requests), self.note(&health.state));
        let words = in_words(condition);
        let words = if cause.is_empty() { words.to_owned() } else { texts::with_cause(words, cause) };
        Row {
            label: shard.label.clone(),
            colour: shard.colour,
            key: Some(shard.first),
            condition,
            bands,
            notes: place_notes(&spans),
            spoken: texts::spoken_row(&shard.label, words, &reading),
            reading,
            tone,
        }
    }

    fn note(&self, state: &State) -> String {
        let has_primary = self.session.profile().coordinator == Coordinator::Primary;
        let mut clients = state.cut_off().iter();
        match (state.condition, state.fails) {
            (Condition::Partial, [_, true]) => texts::WRITES_FAIL.to_owned(),
            (Condition::Partial, [true, _]) => texts::READS_FAIL.to_owned(),
            (Condition::Partial, _) if state.cause == Cause::CutOff => {
                match (clients.next(), clients.count()) {
                    (Some(only), 0) => texts::client_cut_off(self.session.names().client(only)),
                    (_, more) => texts::clients_cut_off(more + 1),
                }
            }
            (Condition::Partial | Condition::Unavailable, _) => state.cause.label(has_primary).to_owned(),
            _ if state.is_repairing => texts::REPAIR.to_owned(),
            _ => String::new(),
        }
    }

    /// In each slot, the heights are the fractions of these shards that are in each condition.
    fn others(&self, shards: &[&LabelledShard<'_>], requests: &[Requests]) -> Row {
        let (now, all) = (self.session.now(), shards.len() as u32);
        let present = || shards.iter().map(|shard| self.condition(shard, &requests[shard.place]));
        let mut bands = vec![Band { x: 0.0, width: self.x(now), height: 1.0, look: Look::Working }];
        for slot in 0..=self.slot_of(now) {
            let conditions: Vec<Condition> =
                shards.iter().map(|shard| self.condition_in(slot, shard, &requests[shard.place])).collect();
            let looks = [
                (Condition::AtRisk, Look::AtRisk),
                (Condition::Partial, Look::Partial),
                (Condition::Unavailable, Look::Unavailable),
            ];
            for (condition, look) in looks {
                let count = conditions.iter().filter(|own| **own >= condition).count();
                bands.extend(self.slot_band(slot, count as u32, all, look));
            }
            let mut sum = Tally::default();
            for tally in shards.iter().map(|shard| requests[shard.place].slots[slot]) {
                (sum.unserved, sum.all) = (sum.unserved + tally.unserved, sum.all + tally.all);
            }
            bands.extend(self.failures(slot, sum));
        }
        let at_least = |condition| present().filter(|own| *own >= condition).count();
        let recent = || shards.iter().map(|shard| requests[shard.place].recent);
        let unserved: u64 = recent().map(|tally| u64::from(tally.unserved)).sum();
        let sent: u64 = recent().map(|tally| u64::from(tally.all)).sum();
        let (reading, tone) = match (at_least(Condition::Partial), at_least(Condition::AtRisk)) {
            (0, 0) if unserved > 0 => (texts::served(100 * (sent - unserved) / sent), Tone::Bad),
            (0, 0) => (texts::ALL_UP.to_owned(), Tone::Plain),
            (0, at_risk) => (texts::at_risk(at_risk), Tone::AtRisk),
            (failing, _) => (texts::failing(failing), Tone::Bad),
        };
        let name = texts::others(all);
        Row {
            condition: present().max().unwrap_or_default(),
            bands,
            spoken: texts::spoken_others(&name, &reading),
            notes: vec![Note { x: 0.0, text: name, is_on_outage: false }],
            reading,
            tone,
            ..Row::default()
        }
    }
}

fn look(state: &State) -> Look {
    match state.condition {
        Condition::Working => Look::Working,
        Condition::AtRisk if state.is_repairing => Look::Repair,
        Condition::AtRisk => Look::AtRisk,
        Condition::Partial => Look::Partial,
        Condition::Unavailable => Look::Unavailable,
    }
}

fn in_words(condition: Condition) -> &'static str {
    match condition {
        Condition::Working => texts::WORKING,
        Condition::AtRisk => texts::AT_RISK,
        Condition::Partial => texts::PARTLY_AVAILABLE,
        Condition::Unavailable => texts::UNAVAILABLE,
    }
}

/// The reading names a lost replica rather than the failed requests, unless the shard can serve and requests keep failing anyway.
fn reading(health: &ShardHealth, recent: Tally) -> (String, Tone) {
    let tone = match health.condition {
        Condition::Working => Tone::Plain,
        Condition::AtRisk => Tone::AtRisk,
        Condition::Partial | Condition::Unavailable => Tone::Bad,
    };
    // Rounding down keeps a shard with failures from showing 100%.
    let served = (100 * u64::from(recent.all - recent.unserved)).checked_div(recent.all.into());
    let is_whole = health.replicas_up == health.replicas;
    let keeps_failing = health.condition == Condition::AtRisk && recent.condition() >= Condition::Partial;
    let text = match (health.repaired, served) {
        (Some(copied), _) => texts::copied((100.0 * copied) as u32),
        _ if !is_whole && health.replicas == 1 => texts::DOWN.to_owned(),
        _ if is_whole && health.state.lost > 0 && !keeps_failing => {
            texts::replicas_cut_off(health.state.lost)
        }
        (_, Some(served)) if is_whole && served < 100 || keeps_failing => {
            return (texts::served(served), Tone::Bad);
        }
        (_, Some(served)) if health.replicas == 1 && tone == Tone::Plain => texts::served(served),
        _ if health.replicas == 1 => texts::UP.to_owned(),
        _ => texts::replicas_up(health.replicas_up, health.replicas),
    };
    (text, tone)
}

/// Puts each note in the middle of its band, or else after it, unless a later note needs the room. A note never goes before its
/// band, because it would then seem to precede the fault that caused it.
fn place_notes(spans: &[(Band, String)]) -> Vec<Note> {
    let (mut notes, mut free_until) = (Vec::new(), 100.0);
    for (band, text) in spans.iter().rev().filter(|(_, text)| !text.is_empty()) {
        let width = LETTER * (text.chars().count() + 1) as f64;
        let is_inside = width <= band.width;
        let x = band.x + if is_inside { (band.width - width) / 2.0 } else { band.width };
        if x + width <= free_until {
            notes.push(Note {
                x,
                text: text.clone(),
                is_on_outage: is_inside && band.look == Look::Unavailable,
            });
        }
        free_until = band.x;
    }
    notes
}
