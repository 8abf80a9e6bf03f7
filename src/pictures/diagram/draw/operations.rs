//! Draws each operation as a bar from its call to its result, and the elbow between the two operations of a witness.

use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::geometry::Rect;
use super::{Drawing, Target};
use crate::record::{Operation, OperationResult};
use crate::texts;

/// With more bars than this, they get no labels outside themselves.
const MOST_LABELLED: usize = 24;
const MOST_BARS: usize = 600;

impl Drawing<'_> {
    /// The result, once “now” has reached it.
    fn result<'a>(&self, operation: &'a Operation) -> Option<&'a OperationResult> {
        operation.result.as_ref().filter(|result| result.at <= self.view.now.min(self.view.to))
    }

    fn bar(&self, operation: &Operation) -> Option<((f64, f64), f64)> {
        let span =
            self.visible(operation.invoked, operation.result.as_ref().map_or(Time::MAX, |result| result.at))?;
        Some(((span.0, span.1.max(span.0 + 3.0)), self.axes.across(operation.client.into())?))
    }

    fn is_witness(&self, operation: &Operation) -> bool {
        self.overlay.witness.iter().any(|op| operation.includes(*op))
    }

    pub(super) fn operations(&mut self) {
        let operations: Vec<_> = self.view.operations(self.recording).take(MOST_BARS).collect();
        let culprit = self.culprit().map(|operation| operation.id);
        let mut bars = Vec::new();
        self.paper.begin_crowd(operations.len());
        for operation in &operations {
            let Some((span, across)) = self.bar(operation) else { continue };
            let is_selected =
                matches!(self.overlay.selected, Some(Target::Operation(op)) if operation.includes(op));
            let colour = if culprit == Some(operation.id) {
                "sd-bad".to_owned()
            } else {
                self.view.colour(Some(operation.client))
            };
            let is_open = self.result(operation).is_none_or(|result| result.is_failure);
            let class = [" sd-open", " sd-selected"]
                .into_iter()
                .zip([is_open, is_selected])
                .filter(|(_, is)| *is)
                .map(|(class, _)| class);
            let rect = self.axes.strip(span, across, self.axes.band);
            self.paper.rect(&format!("sd-bar {colour}{}", class.collect::<String>()), rect, 4.0);
            self.paper.areas.push(rect);
            bars.push((operation.id, rect));
            let corners = (self.axes.point(span.0, across - 6.0), self.axes.point(span.1, across + 6.0));
            self.targets.push((Target::Operation(operation.id), corners));
        }
        self.paper.end_crowd();
        for operation in &operations {
            let is_crowded = operations.len() > MOST_LABELLED && !self.is_witness(operation);
            self.operation_labels(operation, &bars, is_crowded, culprit == Some(operation.id));
        }
    }

    /// Writes the call at the start of the bar and the result at its end: inside if they fit, and otherwise next to it.
    fn operation_labels(
        &mut self,
        operation: &Operation,
        bars: &[(OpId, Rect)],
        is_crowded: bool,
        is_culprit: bool,
    ) {
        let Some(((from, to), across)) = self.bar(operation) else { return };
        // The labels of a witness matter more than a tidy picture.
        let is_witness = self.is_witness(operation);
        let has_room_beside = !is_crowded && (is_witness || !self.is_cramped());
        let (axes, view) = (&self.axes, self.view);
        let result = self.result(operation);
        let texts =
            [view.say(&operation.text), view.say(result.map_or(texts::WAITING, |result| &result.text))];
        let [call, end] = [&texts[0], &texts[1]].map(|text| self.paper.measure(text));
        let end = (end.0 + 6.0, end.1 + 1.0);
        let [call_length, end_length] = [call, end].map(|size| axes.extents(size).0);
        let other_bars = |along: f64, length: f64| {
            let label = axes.strip((along - length / 2.0, along + length / 2.0), across, 1.0);
            let others = bars.iter().filter(move |(id, bar)| *id != operation.id && bar.overlaps(label));
            others.map(move |(_, bar)| (*bar, label))
        };
        let centres = |inside: Option<f64>, outside: f64, direction: f64, size: (f64, f64), beside: f64| {
            let (length, thickness) = axes.extents(size);
            // A result has a box of its own, but the end of another bar would strike through any other label.
            let has_box = direction > 0.0 && result.is_some();
            // A handle may sit on the end of the bar, and the outer lanes may be close to the picture's edge.
            let shifts = [0.0, 12.0, 21.0, 34.0];
            let inside =
                inside.into_iter().flat_map(move |along| shifts.map(|shift| along - direction * shift));
            let inside = inside.filter(|along| {
                is_witness
                    || has_box
                    || other_bars(*along, length).all(|(bar, label)| bar.contains_rect(label))
            });
            // A label on another bar would seem to belong to that bar.
            let outside = shifts.map(|shift| outside + direction * shift).into_iter();
            let last_resort = outside.clone().filter(|_| is_witness);
            let outside = outside.filter(|along| !is_crowded && other_bars(*along, length).next().is_none());
            let limit = axes.extents(self.paper.size).1 - thickness / 2.0;
            let on_lane = move |along| axes.point(along, across.min(limit));
            let off_lane = [-1.0, 1.0]
                .map(|side| axes.point(beside, across + side * (axes.band + thickness + 3.0) / 2.0));
            let off_lane = off_lane.into_iter().filter(|_| has_room_beside);
            inside
                .chain(outside)
                .map(on_lane)
                .chain(off_lane)
                .chain(last_resort.map(on_lane))
                .collect::<Vec<_>>()
        };
        let room = to - from - 4.0;
        let end_is_inside = room >= end_length + if result.is_some() { 0.0 } else { call_length + 20.0 };
        let call_is_inside = room >= call_length + 16.0 + if end_is_inside { end_length } else { 0.0 };
        let end_centres = centres(
            end_is_inside.then_some(to - 2.0 - end_length / 2.0),
            to + 3.0 + end_length / 2.0,
            1.0,
            end,
            to,
        );
        let call_centres = centres(
            call_is_inside.then_some(from + 4.0 + call_length / 2.0),
            from - 3.0 - call_length / 2.0,
            -1.0,
            call,
            from,
        );
        if let Some(place) =
            self.paper.first_free(end, end_centres).filter(|_| result.is_some() || end_is_inside)
        {
            let class = match result {
                None => "sd-label sd-quiet".to_owned(),
                Some(result) if is_culprit || result.is_failure => "sd-result sd-bad".to_owned(),
                Some(result) => format!("sd-result {}", view.value_colour(self.recording, result.value)),
            };
            if result.is_some() {
                self.paper.rect(&class, place, 3.0);
            }
            self.paper.text(&class, place, &texts[1]);
        }
        if let Some(place) = self.paper.first_free(call, call_centres) {
            self.paper.text("sd-label sd-call", place, &texts[0]);
        }
    }

    /// The operation of the witness that began last. An earlier one may return later, such as a slow write.
    fn culprit(&self) -> Option<&Operation> {
        let operations = self.view.operations(self.recording).filter(|operation| self.is_witness(operation));
        let last = operations.max_by_key(|operation| operation.invoked)?;
        self.result(last).map(|_| last)
    }

    /// Connects the culprit to the last operation of the witness that had finished before it began.
    pub(super) fn witness(&mut self) {
        let Some(later) = self.culprit() else { return };
        let others = self.view.operations(self.recording).filter(|operation| self.is_witness(operation));
        let finished = others
            .filter_map(|other| Some((other.result.as_ref()?.at, other)))
            .filter(|(at, _)| *at < later.invoked);
        let Some((_, earlier)) = finished.max_by_key(|(at, _)| *at) else { return };
        let (Some(((_, from), first)), Some(((to, _), second))) = (self.bar(earlier), self.bar(later)) else {
            return;
        };
        let axes = &self.axes;
        // The elbow runs beside the lane, which keeps the lane itself free for the bars' labels.
        let side = if first <= second { -1.0 } else { 1.0 };
        let (beside, edge) = (second + side * (axes.band / 2.0 + 12.0), second + side * axes.band / 2.0);
        let start = if first == second { edge } else { first - side * axes.band / 2.0 };
        let corners = [(from, start), (from, beside), (to, beside), (to, edge)]
            .map(|(along, across)| axes.point(along, across));
        self.paper.rect("sd-order", Rect::between(corners[0], corners[2]), 0.0);
        self.paper.path("sd-arrow sd-bad", &corners);
        self.paper.arrowhead("sd-bad", (corners[2], corners[3]));
        let text = self.view.say(texts::STARTS_LATER);
        let size = self.paper.measure(&text);
        let (length, thickness) = axes.extents(size);
        let alongs = [(from + to) / 2.0, from - length / 2.0 - 4.0, to + length / 2.0 + 6.0];
        let centres = alongs.into_iter().flat_map(|along| {
            [0.6, 0.0, 1.6].map(|shift| axes.point(along, beside + side * shift * thickness))
        });
        if let Some((_, place)) = self.paper.clearest(size, centres) {
            self.paper.text("sd-label sd-bad", place, &text);
        }
    }
}
