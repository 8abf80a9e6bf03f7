//! Above a wide tile: an arrow for the requests that arrive, their queue, and the requests that the node refuses.

use netsplit_geometry::Rect;
use netsplit_scenario::describe::units;

use super::label::{Align, Label};
use super::{Content, Tile, texts};

/// The least height of the arrow above a queue, which leaves room for the rate beside it.
const ARROW: f64 = 24.0;
/// A longer arrow would seem to come from the part of the key-space bar above it, which may be another shard.
const LONGEST_ARROW: f64 = 28.0;
const LINE: f64 = 17.0;
/// The least width of a queue's labels.
const LABEL: f64 = 46.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Inflow {
    /// The shaft of the arrow, down to its tip. It gets wider with the load. `None` while no requests arrive.
    pub arrow: Option<Rect>,
    pub queue: Option<Rect>,
    /// Where the arrow for refused requests begins, if there is room for it.
    pub spill: Option<(f64, f64)>,
    pub labels: Vec<Label>,
}

impl Tile {
    /// Returns whether the queue has room for its labels.
    pub(super) fn put_inflow(&mut self, content: &Content) -> bool {
        let (shape, load) = (self.shape, &content.load);
        let Some(busy) = content.busy().filter(|_| shape.above > 0.0) else { return false };
        let (middle, half_room) = (shape.width / 2.0, shape.width / 2.0 + shape.beside);
        let (width, height) = ((2.0 * half_room - 130.0).clamp(34.0, 80.0), (shape.above - ARROW).min(84.0));
        let queue = Rect::new(middle - width / 2.0, -height - 2.0, width, height);
        let offered = load.handled() + load.refused;
        let thickness = (1.5 + 3.0 * busy * offered / load.handled().max(1.0)).min(9.0);
        let tip = if load.has_queue() { queue.y } else { -2.0 };
        let top = (tip - LONGEST_ARROW).max(-shape.above);
        let arrow = Rect::new(middle - thickness / 2.0, top, thickness, tip - top);
        let (has_arrow, mut labels) = (offered >= 1.0, Vec::new());
        if has_arrow {
            let room = Rect::new(middle + 13.0, top, half_room - 13.0, 20.0);
            let serving = content.replicas.iter().filter(|replica| replica.copied.is_none());
            let letters: Vec<&str> = serving.map(|replica| replica.label.as_str()).collect();
            let text = texts::for_shards(letters.join(", "));
            let label = Label::new("rate", &text, 18.0, Align::Right, Rect { x: middle - half_room, ..room });
            labels.extend((!letters.is_empty() && label.text == text).then_some(label));
            labels.push(Label::new(
                "rate",
                &texts::per_second(units::grouped(offered)),
                18.0,
                Align::Left,
                room,
            ));
        }
        let label_width = half_room - width / 2.0 - 6.0;
        let has_labels = label_width >= LABEL && height >= 2.0 * LINE;
        if has_labels && load.has_queue() {
            let [waiting, _, refused] = load.queue_labels();
            let sides = [
                ("rate at-risk", waiting, Align::Right, queue.x - 5.0 - label_width),
                ("rate failing", refused, Align::Left, queue.right() + 5.0),
            ];
            for (class, text, align, x) in sides {
                // The number goes above its word, so that the labels of neighbouring queues stay apart.
                for (line, part) in text.splitn(2, ' ').enumerate() {
                    let room = Rect::new(x, queue.bottom() - (2 - line) as f64 * LINE, label_width, LINE);
                    labels.push(Label::new(class, part, [17.0, 15.0][line], align, room));
                }
            }
        }
        let spills = has_labels && self.is_refusing && height >= 2.0 * LINE + 24.0;
        self.inflow = Some(Inflow {
            arrow: has_arrow.then_some(arrow),
            queue: load.has_queue().then_some(queue),
            spill: spills.then_some((queue.right() + 4.0, queue.y + 3.0)),
            labels,
        });
        has_labels
    }
}
