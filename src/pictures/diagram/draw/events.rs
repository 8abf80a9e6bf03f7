//! Draws events as lettered circles, their logical timestamps, and the cards that show or compare the nodes' logical clocks.

use std::cmp::Ordering;

use netsplit_sim::ids::Endpoint;

use super::geometry::{Point, Rect};
use super::{Cone, Drawing, Target};
use crate::record::Message;
use crate::texts;
use crate::timestamps::{Stamped, Timestamps, vector};
use crate::view::Bands;

pub(super) const RADIUS: f64 = 11.0;
/// The colours of the two compared events. The second is that of its shaded past.
const COMPARED: [&str; 2] = ["sd-c2", "sd-c0"];

impl Drawing<'_> {
    /// The overlay's events that have happened, with their colours.
    fn compared(&self) -> Vec<(&Stamped, &'static str)> {
        let names = self.overlay.compared.iter().rev().zip(COMPARED.into_iter().rev()).rev();
        names
            .filter_map(|(name, class)| Some((self.events.iter().find(|one| one.name == *name)?, class)))
            .collect()
    }

    /// The causal past of the last compared event.
    pub(super) fn compared_cones(&self) -> Vec<Cone> {
        let last = self.events.iter().find(|event| Some(&event.name) == self.overlay.compared.last());
        let cone = |lane: &Endpoint| {
            let is_in_past =
                |one: &&Stamped| last.is_some_and(|last| *one == last || one.happened_before(last));
            let until = self.events.iter().filter(|event| event.lane == *lane).rfind(is_in_past)?.at;
            Some(Cone { lane: *lane, past_until: Some(until), future_from: None })
        };
        self.view.lanes.iter().filter_map(cone).collect()
    }

    fn position(&self, event: &Stamped) -> Option<Point> {
        if self.view.bands == Bands::Events {
            return Some(self.axes.point(self.visible(event.at, event.at)?.0, self.axes.across(event.lane)?));
        }
        self.targets
            .iter()
            .find(|(target, _)| Some(*target) == event.event.map(Target::Event))
            .map(|(_, line)| line.0)
    }

    pub(super) fn event_circles(&mut self) {
        let compared: Vec<_> =
            self.compared().into_iter().map(|(event, class)| (event.name.clone(), class)).collect();
        for event in self.events.clone().iter().filter(|_| self.view.bands == Bands::Events) {
            let Some(at) = self.position(event) else { continue };
            let colour = compared.iter().find(|(name, _)| *name == event.name).map(|(_, class)| class);
            let class = colour.map_or_else(|| "sd-bar".to_owned(), |colour| format!("sd-result {colour}"));
            self.paper.circle(&class, at, RADIUS);
            let place = Rect::with_centre_and_size(at, (RADIUS, RADIUS));
            self.paper.text(if colour.is_some() { "sd-result" } else { "sd-stamp" }, place, &event.name);
            self.paper.reserved.push(Rect::with_centre_and_size(at, (2.0 * RADIUS, 2.0 * RADIUS)));
        }
    }

    pub(super) fn carried_timestamp(&self, message: &Message) -> Option<String> {
        let send = self.events.iter().find(|event| (event.lane, event.at) == (message.from, message.sent))?;
        let kind = self.view.timestamps.filter(|kind| *kind != Timestamps::LamportWithName)?;
        Some(texts::carries(send.text(kind, "")))
    }

    /// How a receipt's Lamport timestamp follows from the counter and the message, if it does.
    fn working(&self, event: &Stamped) -> Option<String> {
        let received = self.events[event.send?].time.lamport;
        let own = self.events.iter().rfind(|other| other.lane == event.lane && other.at < event.at);
        let own = own.map_or(0, |own| own.time.lamport);
        (own.max(received) + 1 == event.time.lamport)
            .then(|| texts::maximum(own, received, event.time.lamport))
    }

    pub(super) fn timestamps(&mut self) {
        let Some(kind) = self.view.timestamps else { return };
        let has_circles = self.view.bands == Bands::Events;
        for event in self.events.clone() {
            let Some(at) = self.position(&event) else { continue };
            if !has_circles {
                self.paper.circle("sd-event", at, 3.0);
            }
            let is_explained = kind == Timestamps::Lamport && self.overlay.compared == [event.name.clone()];
            let plain = event.text(kind, &self.view.name(self.recording, event.lane));
            let place = |text: String| {
                let size = self.paper.measure(&text);
                let margin = if has_circles { RADIUS + 3.0 } else { 2.0 };
                let (x, y) = (size.0 / 2.0 + margin + 1.0, size.1 / 2.0 + margin);
                let around = [
                    (0.0, -y),
                    (0.0, y),
                    (x, 0.0),
                    (-x, 0.0),
                    (x, -y),
                    (-x, -y),
                    (x, y),
                    (-x, y),
                    (0.0, -2.4 * y),
                    (0.0, 2.4 * y),
                ];
                Some((self.paper.clearest(size, around.map(|(x, y)| at + (x, y)))?.1, text))
            };
            if let Some((place, text)) =
                self.working(&event).filter(|_| is_explained).and_then(place).or_else(|| place(plain))
            {
                self.paper.text("sd-label sd-stamp", place, &text);
            }
        }
    }

    /// Shows the lane's logical clock at “now”, or else its entry in the vectors of two compared events.
    pub(super) fn clock_card(&mut self, lane: Endpoint, card: Rect) {
        let Some(kind) = self.view.timestamps else { return };
        let entry = self.view.lanes.iter().position(|other| *other == lane).unwrap_or_default();
        let name = self.view.name(self.recording, lane);
        let compared: Vec<_> =
            self.compared().iter().map(|(event, class)| (event.time.vector[entry], *class)).collect();
        let last = self.events.iter().rfind(|event| event.lane == lane);
        let is_vector = kind == Timestamps::Vector;
        let reading = match last {
            Some(event) => event.text(if is_vector { kind } else { Timestamps::Lamport }, ""),
            None if is_vector => vector(&vec![0; self.view.lanes.len()]),
            None => "0".to_owned(),
        };
        let (upper, lower) = (card.centre() + (0.0, -11.0), card.centre() + (0.0, 9.0));
        self.paper.rect("sd-card", card, 5.0);
        let heading = if let [(first, first_class), (second, second_class)] = compared[..]
            && is_vector
        {
            let sign = match first.cmp(&second) {
                Ordering::Less => "<",
                Ordering::Equal => "=",
                Ordering::Greater => ">",
            };
            for (number, class, shift) in [(first, first_class, -22.0), (second, second_class, 22.0)] {
                let cell = Rect::with_centre_and_size(lower + (shift, 0.0), (20.0, 20.0));
                self.paper.rect(&format!("sd-result {class}"), cell, 4.0);
                self.paper.text("sd-result", cell, &number.to_string());
            }
            self.paper.text("sd-stamp sd-large", Rect::with_centre_and_size(lower, (14.0, 14.0)), sign);
            texts::entry_of(name)
        } else {
            self.paper.text(
                "sd-stamp sd-large",
                Rect::with_centre_and_size(lower, (card.width - 4.0, 18.0)),
                &reading,
            );
            if is_vector { texts::VECTOR } else { texts::COUNTER }.to_owned()
        };
        self.paper.text("sd-small", Rect::with_centre_and_size(upper, (card.width - 4.0, 14.0)), &heading);
        self.paper.reserved.push(card);
    }
}
