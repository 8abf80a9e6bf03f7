//! Draws cut links as tears between neighbouring lanes.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

use super::Drawing;
use super::geometry::Axes;
use crate::record::{Partition, Recording};
use crate::texts;
use crate::view::View;

const THICKNESS: f64 = 12.0;
const TOOTH: f64 = 9.0;

pub(super) struct Tear {
    pub(super) from: Time,
    pub(super) to: Time,
    pub(super) across: f64,
    /// From the longest to the shortest.
    texts: [String; 2],
}

pub(super) fn find(recording: &Recording, view: &View, axes: &Axes) -> Vec<Tear> {
    let tears = |partition: &Partition| {
        let tear = |(index, texts): (usize, [String; 2])| Tear {
            from: partition.from,
            to: partition.to,
            across: axes.lanes[index].1 + axes.gap / 2.0,
            texts,
        };
        gaps(partition, recording, view).into_iter().map(tear).collect::<Vec<_>>()
    };
    recording.partitions.iter().filter(|partition| partition.from <= view.to).flat_map(tears).collect()
}

/// The gaps to tear, each by the index of the lane before it. A gap is called a partition only if it separates all nodes on its
/// two sides. Any other cut link gets a tear that names it.
fn gaps(partition: &Partition, recording: &Recording, view: &View) -> Vec<(usize, [String; 2])> {
    let lanes = &view.lanes;
    let is_whole = |index: &usize| {
        let (before, after) = lanes.split_at(index + 1);
        let nodes =
            |side: &[Endpoint]| side.iter().copied().filter(|lane| lane.node().is_some()).collect::<Vec<_>>();
        let (before, after) = (nodes(before), nodes(after));
        lanes[*index].node().and(lanes[index + 1].node()).is_some()
            && before.iter().all(|a| after.iter().all(|b| partition.separates(*a, *b)))
    };
    let whole = (0..lanes.len().saturating_sub(1)).filter(is_whole);
    let mut gaps: Vec<_> = whole
        .map(|index| (index, [texts::PARTITION, texts::PARTITION_SHORT].map(|text| view.say(text))))
        .collect();
    // Links between neighbours come first, because their tears may also explain the longer ones.
    for distance in 1..lanes.len() {
        for (first, pair) in lanes.windows(distance + 1).enumerate() {
            let (a, b) = (pair[0], pair[distance]);
            let is_shown = gaps.iter().any(|(index, _)| (first..first + distance).contains(index));
            if !is_shown && a.node().or(b.node()).is_some() && partition.separates(a, b) {
                gaps.push((
                    first,
                    [
                        texts::link_cut(view.name(recording, a), view.name(recording, b)),
                        texts::CUT.to_owned(),
                    ],
                ));
            }
        }
    }
    gaps
}

impl Drawing<'_> {
    pub(super) fn tears(&mut self) {
        for tear in &self.tears {
            let Some((from, to)) = self.visible(tear.from, tear.to) else { continue };
            let teeth = ((to - from) / TOOTH).ceil().max(1.0) as u32;
            let edge = |tooth: u32, side: f64| {
                let bend = if tooth.is_multiple_of(2) { 2.0 } else { -2.0 };
                self.axes.point(
                    (from + TOOTH * f64::from(tooth)).min(to),
                    tear.across + side * THICKNESS / 2.0 + bend,
                )
            };
            let forth = (0..=teeth).map(|tooth| edge(tooth, -1.0));
            let outline: Vec<_> =
                forth.chain((0..=teeth).rev().map(|tooth| edge(tooth, 1.0))).chain([edge(0, -1.0)]).collect();
            self.paper.path("sd-tear", &outline);
        }
    }

    pub(super) fn tear_labels(&mut self) {
        for tear in &self.tears {
            let Some((from, to)) = self.visible(tear.from, tear.to) else { continue };
            let place = |text: &String| {
                let (width, height) = self.paper.measure(text);
                let size = if self.axes.is_vertical { (height, width) } else { (width, height) };
                let centres = (0..40).map(|step| from + 6.0 + width / 2.0 + 14.0 * f64::from(step));
                let inside = centres.take_while(|along| along + width / 2.0 <= to);
                self.paper.clearest(size, inside.map(|along| self.axes.point(along, tear.across)))
            };
            if let Some(((_, place), text)) = tear.texts.iter().find_map(|text| Some((place(text)?, text))) {
                self.paper.text("sd-label sd-bad", place, text);
            }
        }
    }
}
