//! Finds the positions of handles and menus, and draws the outcome strip and the causal past and future.

use netsplit_sim::time::Time;

use super::arrows::Arrow;
use super::geometry::{Point, Rect};
use super::{Drawing, MOST_BUTTONS};
use crate::edit::{Grip, Handle, Menu, Place};
use crate::view::Bands;

/// The length and thickness of a handle with its chevrons.
const HANDLE: (f64, f64) = (44.0, 27.0);
const STRIP: f64 = 6.0;
/// The distance between a band and the line that shows a setting's length.
const LENGTH: f64 = 15.0;

impl Drawing<'_> {
    fn grip_across(&self, grip: &Grip) -> Option<f64> {
        match (grip.place, &grip.handle) {
            (Place::Axis, _) => Some(self.axes.ruler),
            (Place::Lane(lane), Handle::Arrival(address)) if self.view.bands != Bands::Events => {
                let (from, to) = (self.axes.across(address.from)?, self.axes.across(lane)?);
                Some(to - (self.axes.band / 2.0).copysign(to - from))
            }
            (Place::Lane(lane), Handle::Length(_)) => {
                Some(self.axes.across(lane)? + self.axes.band / 2.0 + LENGTH)
            }
            (Place::Lane(lane), _) => self.axes.across(lane),
            (Place::Tear, _) => self
                .tears
                .iter()
                .find(|tear| tear.from == grip.at || tear.to == grip.at)
                .map(|tear| tear.across),
        }
    }

    /// The page draws the handles themselves, so that they keep the focus while the picture changes.
    pub(super) fn place_grips(&mut self) -> Vec<(Grip, Point)> {
        let place = |grip: &Grip| {
            let along = self.axes.along(grip.at.min(self.axes.to));
            Some((
                grip.clone(),
                self.axes.point(along, self.grip_across(grip).filter(|_| grip.at >= self.axes.from)?),
            ))
        };
        let mut grips: Vec<_> = self.overlay.grips.iter().filter_map(place).collect();
        // A crash can be dragged up to its restart, whose handle would then cover it.
        let mut steps: Vec<Point> = Vec::new();
        for (_, at) in grips.iter_mut().filter(|(grip, _)| matches!(grip.handle, Handle::Step(..))).rev() {
            if steps.iter().any(|other| other.distance(*at) < HANDLE.1 / 2.0) {
                let aside = self.axes.point(0.0, HANDLE.1);
                *at += (aside.x, aside.y);
            }
            steps.push(*at);
        }
        self.paper
            .reserved
            .extend(grips.iter().map(|(_, at)| Rect::with_centre_and_size(*at, self.axes.extents(HANDLE))));
        grips
    }

    /// Draws each setting that is a length of time as a labelled line, which ends at its handle.
    pub(super) fn lengths(&mut self, grips: &[(Grip, Point)]) {
        for (grip, end) in grips.iter().filter(|(grip, _)| matches!(grip.handle, Handle::Length(_))) {
            let Some(across) = self.grip_across(grip) else { continue };
            let (axes, from, to) = (&self.axes, self.axes.along(grip.base), self.axes.along(grip.at));
            let corners =
                [(from, across - LENGTH), (from, across)].map(|(along, across)| axes.point(along, across));
            self.paper.path("sd-arrow sd-vote", &[corners[0], corners[1], *end]);
            let text = format!("{}: {}", grip.name, grip.reading(Time::ZERO));
            let (width, height) = self.paper.measure(&text);
            let size = if axes.is_vertical { (height, width) } else { (width, height) };
            let beside = across + HANDLE.1 / 2.0 + height / 2.0;
            let centres = [
                ((from + to) / 2.0, across + height / 2.0 + 2.0),
                (to + HANDLE.0 / 2.0 + width / 2.0 + 2.0, across),
                ((from + to) / 2.0, beside),
                (from + width / 2.0, beside),
            ];
            if let Some(place) =
                self.paper.first_free(size, centres.map(|(along, across)| axes.point(along, across)))
            {
                self.paper.text("sd-label sd-vote", place, &text);
            }
        }
    }

    pub(super) fn place_menus(&mut self, arrows: &[Arrow<'_>]) -> Vec<(Menu, Point)> {
        let mut menus = Vec::new();
        for menu in &self.overlay.menus {
            let Some(arrow) = arrows.iter().find(|arrow| arrow.message.id == menu.message) else { continue };
            let place = self
                .paper
                .first_free((20.0, 20.0), [0.45, 0.3, 0.6, 0.2, 0.75].map(|fraction| arrow.at(fraction)));
            let place = place.unwrap_or_else(|| Rect::with_centre_and_size(arrow.at(0.45), (20.0, 20.0)));
            self.paper.reserved.extend((self.overlay.menus.len() <= MOST_BUTTONS).then_some(place));
            menus.push((menu.clone(), place.centre()));
        }
        menus
    }

    pub(super) fn strip(&mut self, grips: &[(Grip, Point)]) {
        let Some((handle, stretches)) = &self.overlay.strip else { return };
        let Some((grip, _)) = grips.iter().find(|(grip, _)| grip.handle == *handle) else { return };
        let Some(own) = self.grip_across(grip) else { return };
        let axes = &self.axes;
        let lane = if let Place::Lane(lane) = grip.place { axes.across(lane).unwrap_or(own) } else { own };
        // It lies on the side of the lane that the dragged arrow doesn't use, unless its labels would be off the picture.
        // Beyond a phone's last lane, they only fit if the strip is close to the band.
        let distance = axes.band / 2.0 + if axes.is_vertical { STRIP / 2.0 + 1.0 } else { STRIP };
        let reach = distance + STRIP / 2.0 + self.paper.measure("").1;
        let is_at_edge = axes.is_vertical && lane + reach > self.paper.size.0;
        let has_room_before = lane > axes.band / 2.0 + 32.0;
        let side =
            if own > lane && has_room_before || is_at_edge || grip.place == Place::Axis { -1.0 } else { 1.0 };
        let across = lane + side * distance;
        self.paper.areas.extend(
            stretches.first().zip(stretches.last()).map(|(first, last)| {
                axes.strip((axes.along(first.from), axes.along(last.to)), across, STRIP)
            }),
        );
        for stretch in stretches {
            let (from, to) = (axes.along(stretch.from).max(axes.start), axes.along(stretch.to).min(axes.end));
            let (class, text) = (stretch.outcome.tone.class(), &stretch.outcome.name);
            self.paper.rect(
                &format!("sd-strip {class}"),
                axes.strip((from, (to - 1.5).max(from + 1.0)), across, STRIP),
                3.0,
            );
            let (width, height) = self.paper.measure(text);
            let size = if axes.is_vertical { (height, width) } else { (width, height) };
            let centres = [0.5, 0.3, 0.7, 0.15, 0.85].map(|fraction| {
                let along = (from + (to - from) * fraction).min(axes.end - width / 2.0);
                axes.point(along, across + side * (STRIP + height) / 2.0)
            });
            if let Some((_, place)) = self.paper.clearest(size, centres).filter(|_| to - from > width / 3.0) {
                self.paper.text(&format!("sd-label {class}"), place, text);
            }
        }
    }

    pub(super) fn cones(&mut self) {
        for cone in self.overlay.cones.iter().chain(&self.compared_cones()) {
            let Some(across) = self.axes.across(cone.lane) else { continue };
            let past = cone.past_until.and_then(|until| self.visible(Time::ZERO, until));
            let future = cone.future_from.and_then(|from| self.visible(from, Time::MAX));
            for (class, span) in [("sd-past", past), ("sd-future", future)] {
                if let Some(span) = span {
                    self.paper.rect(
                        class,
                        self.axes.strip(span, across, self.axes.gap.min(self.axes.band + 20.0)),
                        0.0,
                    );
                }
            }
        }
    }
}
