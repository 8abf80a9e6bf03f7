//! Draws each snapshot's cut: a line through the instants at which the nodes recorded their states.

use super::Drawing;
use super::geometry::Rect;

impl Drawing<'_> {
    pub(super) fn snapshot_cuts(&mut self) {
        let (recording, axes) = (self.recording, self.axes.clone());
        let now = self.view.now.min(self.view.to);
        let nodes = || axes.lanes.iter().filter_map(|(lane, across)| Some((lane.node()?, *across)));
        let labels = |node| &recording.state(node, now).lane.snapshots;
        for snapshot in 0..nodes().map(|(node, _)| labels(node).len()).max().unwrap_or(0) {
            let mut line = Vec::new();
            for (node, across) in nodes() {
                // The first state is the one at the start of the window, so a recording in it is older.
                let states = &recording.states[node.index()];
                let first = states.iter().position(|state| state.lane.snapshots.len() > snapshot);
                let at = first.filter(|first| *first > 0).map(|first| states[first].since);
                let Some(((along, _), label)) =
                    at.and_then(|at| self.visible(at, at)).zip(labels(node).get(snapshot))
                else {
                    continue;
                };
                let reach = axes.band / 2.0 + 4.0;
                let ends = [-reach, reach].map(|shift| axes.point(along, across + shift));
                line.extend(ends);
                self.paper.path("sd-snapshot sd-recorded", &ends);
                self.paper.reserved.push(Rect::with_centre_and_size(
                    axes.point(along, across),
                    axes.extents((3.0, axes.band)),
                ));
                let text = self.view.say(label);
                let size = self.paper.measure(&text);
                let (length, thickness) = axes.extents(size);
                let centres = [-0.55, 0.55, 0.0, -1.1, 1.1, -1.8, 1.8].into_iter().flat_map(|shift| {
                    [-1.0, 1.0]
                        .map(|side| across + side * (reach + thickness / 2.0 - 2.0))
                        .map(|across| (shift, across))
                });
                let centres = centres.map(|(shift, across)| axes.point(along + shift * length, across));
                if let Some((_, place)) = self.paper.clearest(size, centres) {
                    self.paper.text("sd-label sd-recorded", place, &text);
                }
            }
            if !line.is_empty() {
                self.paper.path("sd-snapshot", &line);
            }
        }
    }
}
