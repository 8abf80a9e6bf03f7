//! The strip of each meter: the clients' requests over time, as SVG paths in a box of 100 by 100.
//!
//! Requests are aggregated in slots that are fixed in the run's time, and a request is drawn when its outcome is known. So the
//! strip scrolls, but its past doesn't change. The exception is a lost write, which is drawn where it was acknowledged.

mod lines;

use std::fmt::Write;

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::{DEADLINE, OfferedLoad, Reading, Request, Window};
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::time::{Span, Time};

use super::latency::Latency;
use super::numbers::{Count, Kind, Number};
use super::texts;
use super::timeline::{Flag, position};
use crate::state::run::account::windows::Windows;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;

/// The number of slots along the axis.
const SLOTS: u64 = 50;
const SLOT_WIDTH: f64 = 100.0 / SLOTS as f64;
/// With more clients than this, there is a row for each site.
const CLIENT_ROWS: usize = 4;
/// With more rows than this, there is one row for all clients.
const MOST_ROWS: usize = 9;
const LONGEST_NAME: usize = 7;

/// The data of one run.
#[derive(Clone)]
pub(super) struct Source {
    pub(super) side: Side,
    pub(super) requests: Vec<Request>,
    /// Of the recent window and of the trailing one.
    pub(super) readings: [Reading; 2],
    pub(super) load: OfferedLoad,
    pub(super) windows: Windows,
    /// The lost and overwritten writes that are in view.
    pub(super) gone: Vec<(Request, Subject)>,
    pub(super) counts: Vec<Count>,
    /// How many clients are red on the map.
    pub(super) unserved_clients: usize,
    /// Such as `conflict on k3`. It is empty if no key has conflicting writes.
    pub(super) conflict: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Strip {
    /// The CSS class and the data of each path, from back to front.
    pub paths: Vec<(&'static str, String)>,
    /// To the right of the strip.
    pub labels: Vec<Label>,
    /// Inside the strip: x, y, a class and a text.
    pub notes: Vec<(f64, f64, &'static str, String)>,
    marks: Vec<(f64, f64, Side, Subject)>,
    /// The points of the latency lines: x, y, and whether the line is that of writes.
    line_points: Vec<(f64, f64, bool)>,
    /// The latency at the top of the latency strip.
    pub(crate) ceiling_ms: f64,
}

/// A point on a strip, in percent, with the scales that give it a meaning.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct StripPoint {
    pub(crate) kind: Kind,
    pub(crate) axis: Window,
    pub(crate) ceiling_ms: f64,
    pub(crate) x: f64,
    pub(crate) y: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub y: f64,
    pub name: String,
    pub number: Option<Number>,
}

impl Strip {
    /// The stale read, lost write or unserved request near a point.
    pub fn mark_at(&self, x: f64, y: f64) -> Option<(Side, Subject)> {
        let distance = |mark: &(f64, f64, Side, Subject)| (mark.0 - x).abs() + (mark.1 - y).abs() / 4.0;
        let near = self.marks.iter().filter(|mark| distance(mark) < 10.0);
        near.min_by(|a, b| distance(a).total_cmp(&distance(b))).map(|mark| (mark.2, mark.3))
    }

    /// On the latency strip, the nearest line decides between reads and writes.
    pub fn point_at(&self, kind: Kind, axis: Window, x: f64, y: f64) -> StripPoint {
        let distance = |point: &(f64, f64, bool)| (point.0 - x).abs() + (point.1 - y).abs();
        let nearest = self.line_points.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        let kind = nearest.map_or(kind, |point| Kind::Latency { of_writes: point.2 });
        StripPoint { kind, axis, ceiling_ms: self.ceiling_ms, x, y }
    }

    pub fn has_marks(&self) -> bool {
        !self.marks.is_empty()
    }

    /// Adds a row for a property that holds until `violated`, if there is such a position, and is violated from there to `now`.
    pub(super) fn property_row(
        &mut self,
        [top, height]: [f64; 2],
        now: f64,
        violated: Option<(f64, Side, Subject)>,
    ) {
        let x = violated.map_or(now, |(x, ..)| x);
        self.rect("served", 0.0, top, x, height);
        if let Some((_, side, subject)) = violated {
            self.rect("unserved", x, top, now - x, height);
            self.marks.push((x, top + height / 2.0, side, subject));
        }
    }

    fn path(&mut self, class: &'static str) -> &mut String {
        let index = self.paths.iter().position(|(known, _)| *known == class).unwrap_or_else(|| {
            self.paths.push((class, String::new()));
            self.paths.len() - 1
        });
        &mut self.paths[index].1
    }

    fn point(&mut self, class: &'static str, joins: bool, x: f64, y: f64) {
        // Points are joined by steps, and a tiny line is a dot. WebKit would stretch a line of no length
        // with the strip. Writing to a string can't fail.
        let path = self.path(class);
        let _ = if joins { write!(path, "H{x:.1}V{y:.1}") } else { write!(path, "M{x:.1} {y:.1}h.01") };
    }

    fn rect(&mut self, class: &'static str, x: f64, y: f64, width: f64, height: f64) {
        let _ = write!(self.path(class), "M{x:.1} {y:.1}H{:.1}v{height:.1}H{x:.1}z", x + width);
    }
}

/// A client, the clients of a site, or all clients.
struct Group {
    name: String,
    clients: Vec<ClientId>,
}

fn groups(scenario: &Scenario) -> Vec<Group> {
    let clients = || (0..).map(ClientId).zip(&scenario.clients);
    let named = |name: &str, clients| Group { name: shortened(name), clients };
    let occupied = scenario.site_ids().filter(|site| !scenario.members(*site).is_empty());
    let mut groups: Vec<Group> = if scenario.clients.len() <= CLIENT_ROWS || occupied.count() < 2 {
        // This client only sells seats before the run begins.
        let shown = clients().filter(|(_, client)| {
            scenario.seat.is_none() || client.name != netsplit_content::theatre::recorder::OTHERS
        });
        shown.map(|(id, client)| named(&client.name, vec![id])).collect()
    } else {
        let at = |site| {
            clients().map(|(id, _)| id).filter(|id| scenario.site_of((*id).into()) == Some(site)).collect()
        };
        scenario.site_ids().zip(&scenario.sites).map(|(id, site)| named(&site.name, at(id))).collect()
    };
    groups.retain(|group| !group.clients.is_empty());
    if groups.len() > MOST_ROWS { vec![all_clients(texts::ALL_CLIENTS, scenario)] } else { groups }
}

/// The clients in each row of a strip, from the top.
pub(crate) fn rows_of_clients(scenario: &Scenario) -> Vec<Vec<ClientId>> {
    groups(scenario).into_iter().map(|group| group.clients).collect()
}

/// In percent, from the top of the latency strip.
pub(crate) fn latency_y(ms: f64, ceiling_ms: f64) -> f64 {
    97.0 - 88.0 * (ms / ceiling_ms).min(1.0)
}

fn shortened(name: &str) -> String {
    if name.chars().count() > LONGEST_NAME {
        name.chars().take(LONGEST_NAME - 1).chain(['…']).collect()
    } else {
        name.to_owned()
    }
}

fn all_clients(name: &str, scenario: &Scenario) -> Group {
    let clients = (0..).map(ClientId).take(scenario.clients.len()).collect();
    Group { name: name.to_owned(), clients }
}

/// The requests of one group in one slot. Pairs hold reads, then writes.
#[derive(Clone, Copy, Default)]
struct Slot {
    /// The sum of the latencies of successful requests, and their number.
    latency: [(f64, u32); 2],
    /// A write that was outvoted is served, but has no latency.
    is_served: [bool; 2],
    unserved: [Option<Subject>; 2],
    /// Whether a request had taken much longer than usual, but was not yet overdue.
    is_waiting: [bool; 2],
    has_fresh: bool,
    forged: Option<OpId>,
    stalest: Option<(u32, Subject)>,
    gone: Option<Subject>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Served,
    Waiting,
    Unserved,
}

pub(super) struct Drawing<'a> {
    pub(super) axis: Window,
    pub(super) now: Time,
    pub(super) scenario: &'a Scenario,
    pub(super) flags: &'a [Flag],
}

impl Drawing<'_> {
    pub(super) fn draw(&self, sources: &[Source], latencies: &[Latency]) -> [Strip; 3] {
        let groups = groups(self.scenario);
        let (mut consistency, mut availability) = (Strip::default(), Strip::default());
        let (is_comparing, mut labels) = (sources.len() > 1, Vec::new());
        let whole = [all_clients("", self.scenario)];
        let rows = if is_comparing && groups.len() > CLIENT_ROWS { &whole[..] } else { &groups };
        let block = 100.0 / sources.len() as f64;
        for (index, source) in sources.iter().enumerate() {
            // In a comparison, a gap separates the two runs.
            let (start, used) = (index as f64 * block, if is_comparing { 0.85 * block } else { block });
            let height = used / rows.len() as f64;
            for (row, group) in rows.iter().enumerate() {
                let (top, slots) =
                    (start + row as f64 * height, self.slots(&source.requests, &source.gone, group));
                self.consistency_row(&mut consistency, source.side, &slots, top, height);
                self.availability_row(&mut availability, source.side, &slots, top, height);
                if !is_comparing {
                    labels.push(Label { y: top + height / 2.0, name: group.name.clone(), number: None });
                }
            }
            if is_comparing {
                labels.push(Label {
                    y: start + used / 2.0,
                    name: source.side.letter().to_owned(),
                    number: None,
                });
            }
        }
        (consistency.labels, availability.labels) = (labels.clone(), labels);
        let mut strips = [self.latency(sources, &groups, latencies), consistency, availability];
        for strip in &mut strips {
            for flag in self.flags {
                let class = if flag.is_election { "election" } else { "gesture" };
                strip.point(class, false, flag.x, 0.0);
                strip.point(class, true, flag.x, 100.0);
            }
        }
        strips
    }

    fn slot_ns(&self) -> u64 {
        (self.axis.to.since(self.axis.from).0 / SLOTS).max(1)
    }

    /// The slots begin before the axis does, so that a row starts in the state that earlier requests left.
    fn first_slot(&self) -> u64 {
        (self.axis.from.0 / self.slot_ns()).saturating_sub(SLOTS / 2)
    }

    /// The left edge and the width of a slot. The last one ends at the playhead.
    fn extent(&self, index: usize) -> (f64, f64) {
        let x = position(self.axis, Time((self.first_slot() + index as u64) * self.slot_ns()));
        (x, SLOT_WIDTH.min(position(self.axis, self.now) - x))
    }

    fn slots(&self, requests: &[Request], gone: &[(Request, Subject)], group: &Group) -> Vec<Slot> {
        let (size, first) = (self.slot_ns(), self.first_slot());
        let index = |at: Time| (at.0 / size).checked_sub(first).map(|index| index as usize);
        let mut slots = vec![Slot::default(); index(self.now).unwrap_or(0) + 1];
        // By kind: the latency of the latest request that was served.
        let mut usual = [DEADLINE; 2];
        let own = || requests.iter().filter(|request| group.clients.contains(&request.client));
        // For each request, from the last: when its client next sent one of that kind that was served.
        let (mut next_served, mut resumed) = (Vec::new(), Vec::new());
        for request in own().rev() {
            let place = 2 * request.client.index() + usize::from(request.is_write);
            next_served.resize(next_served.len().max(place + 1), Time::MAX);
            resumed.push(next_served[place].max(request.called));
            if request.succeeded
                && request.ended.is_some_and(|ended| ended <= self.now.min(request.called + DEADLINE))
            {
                next_served[place] = request.called;
            }
        }
        for (request, resumed) in own().zip(resumed.into_iter().rev()) {
            let (kind, ended) =
                (usize::from(request.is_write), request.ended.filter(|ended| *ended <= self.now));
            let Some(last) = index(ended.unwrap_or(self.now)) else { continue };
            let (end, overdue) = (ended.unwrap_or(self.now), request.called + DEADLINE);
            // A failure is drawn from when the request was sent, and not beyond the client's recovery.
            if let Some(until) =
                index(end.min(resumed)).filter(|_| end > overdue || ended.is_some() && !request.succeeded)
            {
                let waiting = &mut slots[index(request.called).unwrap_or(0)..=until];
                waiting.iter_mut().for_each(|slot| slot.unserved[kind] = Some(Subject::Unserved(request.op)));
            }
            let slow = request.called + Span(size.max(2 * usual[kind].0));
            if let Some(until) = index(end.min(resumed)).filter(|_| end.min(resumed) > slow) {
                slots[index(slow).unwrap_or(0)..=until]
                    .iter_mut()
                    .for_each(|slot| slot.is_waiting[kind] = true);
            }
            slots[last].is_served[kind] |= ended.is_some() && request.succeeded;
            if ended.is_some() && request.succeeded && !request.is_outvoted {
                if end <= overdue {
                    usual[kind] = end.since(request.called);
                }
                let slot = &mut slots[last];
                slot.latency[kind].0 += end.since(request.called).as_ms();
                slot.latency[kind].1 += 1;
                slot.forged = request.forged.or(slot.forged);
                match request.versions_behind {
                    Some(0) => slot.has_fresh = true,
                    Some(behind) if slot.stalest.is_none_or(|(most, _)| behind > most) => {
                        slot.stalest = Some((behind, Subject::StaleRead(request.op)));
                    }
                    _ => {}
                }
            }
        }
        for (write, subject) in gone.iter().filter(|(write, _)| group.clients.contains(&write.client)) {
            if let Some(slot) = write.ended.and_then(index).and_then(|index| slots.get_mut(index)) {
                // Lost writes come first in the list, and matter more than overwritten ones.
                slot.gone.get_or_insert(*subject);
            }
        }
        slots
    }

    /// A dot for a fresh read, a bar for a stale one (taller is staler), a tile for a forged read or a lost or overwritten write.
    fn consistency_row(&self, strip: &mut Strip, side: Side, slots: &[Slot], top: f64, height: f64) {
        let middle = top + height / 2.0;
        strip.point("guide", false, 0.0, middle);
        strip.point("guide", true, 100.0, middle);
        for (index, slot) in slots.iter().enumerate() {
            let (x, width) = (self.extent(index).0, SLOT_WIDTH * 0.85);
            if x < -SLOT_WIDTH {
                continue;
            }
            let mut bar = |class, from: f64, size: f64, subject| {
                strip.rect(class, x, top + height * from, width, height * size);
                strip.marks.push((x + width / 2.0, top + height * (from + size / 2.0), side, subject));
            };
            if let Some((behind, subject)) = slot.stalest {
                let size = (0.4 + 0.12 * libm::log2(f64::from(behind))).min(0.86);
                bar("stale", 0.93 - size, size, subject);
            }
            match (slot.gone, slot.forged) {
                (Some(subject @ Subject::LostWrite(_)), _) => bar("lost", 0.07, 0.86, subject),
                (_, Some(read)) => bar("lost", 0.07, 0.86, Subject::StaleRead(read)),
                (Some(subject), _) => bar("lost", 0.07, 0.25, subject),
                _ if slot.has_fresh && slot.stalest.is_none() => {
                    strip.point("fresh", false, x + width / 2.0, middle);
                }
                _ => {}
            }
        }
    }

    /// Writes above, reads below. Each half keeps the colour of its latest request.
    fn availability_row(&self, strip: &mut Strip, side: Side, slots: &[Slot], top: f64, height: f64) {
        let states = [0, 1].map(|kind| states(slots, kind));
        for (kind, name) in [(1, texts::WRITES), (0, texts::READS)] {
            let (y, size) = (top + height * if kind == 1 { 0.06 } else { 0.5 }, height * 0.44);
            // Until it has a request of its own, a half follows the other one.
            let state = |index: usize| {
                let is_unused = states[kind].last() == Some(&None);
                states[kind][index]
                    .or(states[1 - kind][index].filter(|other| *other == State::Served || is_unused))
            };
            let (mut start, mut is_named) = (0, false);
            for index in 0..slots.len() {
                let (x, width) = self.extent(index);
                if let Some(subject) = slots[index].unserved[kind].filter(|_| x >= 0.0) {
                    strip.marks.push((x + width / 2.0, y + size / 2.0, side, subject));
                }
                if index + 1 < slots.len() && state(index + 1) == state(index) {
                    continue;
                }
                let from = self.extent(std::mem::replace(&mut start, index + 1)).0.max(0.0);
                let Some(state) = state(index).filter(|_| x + width > from) else { continue };
                strip.rect(
                    ["served", "waiting", "unserved"][state as usize],
                    from,
                    y,
                    x + width - from,
                    size,
                );
                let has_room = x + width - from > 14.0 && height > 24.0 && states[kind][index].is_some();
                if state == State::Unserved && has_room && !std::mem::replace(&mut is_named, true) {
                    strip.notes.push((from, y + size / 2.0, "kind", name.to_owned()));
                }
            }
        }
    }
}

/// For each slot, the state of the latest reads (0) or writes (1); `None` before the first one.
fn states(slots: &[Slot], kind: usize) -> Vec<Option<State>> {
    let mut state = None;
    let next = |slot: &Slot| {
        if slot.unserved[kind].is_some() {
            state = Some(State::Unserved);
        } else if slot.is_served[kind] {
            state = Some(State::Served);
        } else if slot.is_waiting[kind] && state != Some(State::Unserved) {
            state = Some(State::Waiting);
        }
        state
    };
    slots.iter().map(next).collect()
}
