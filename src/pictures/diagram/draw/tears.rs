//! Draws cut links. A tear between two lanes says that these two can't reach each other, so a cut link that skips a lane is
//! drawn as dashed lines from one of its ends to the other instead.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

use super::Drawing;
use super::geometry::Axes;
use crate::record::{Partition, Recording};
use crate::texts;
use crate::view::View;

const THICKNESS: f64 = 12.0;
const TOOTH: f64 = 9.0;
/// The distance at which the dashed line of a cut link repeats.
const REPEAT: f64 = 170.0;
/// The distance between the dashed lines of different links.
const STAGGER: f64 = 10.0;

pub(super) struct Tear {
    pub(super) from: Time,
    pub(super) to: Time,
    pub(super) across: f64,
    /// From the longest to the shortest.
    texts: [String; 2],
    /// Set if it is drawn as dashed lines, and not as a tear.
    pub(super) long_link: Option<LongLink>,
}

/// A cut link whose lanes aren't neighbours.
#[derive(Clone, Copy)]
pub(super) struct LongLink {
    /// Where its two lanes lie.
    ends: [f64; 2],
    /// Its position among the long links that are cut at the same time.
    place: usize,
}

pub(super) fn find(recording: &Recording, view: &View, axes: &Axes) -> Vec<Tear> {
    let tears = |partition: &Partition| {
        let mut long_links = 0..;
        let tear = |([first, last], texts): ([usize; 2], [String; 2])| Tear {
            from: partition.from,
            to: partition.to,
            across: axes.lanes[first].1 + axes.gap / 2.0,
            texts,
            long_link: (last > first + 1).then(|| LongLink {
                ends: [first, last].map(|lane| axes.lanes[lane].1),
                place: long_links.next().unwrap_or_default(),
            }),
        };
        separated(partition, recording, view).into_iter().map(tear).collect::<Vec<_>>()
    };
    recording.partitions.iter().filter(|partition| partition.from <= view.to).flat_map(tears).collect()
}

/// The pairs of lanes to mark as separated, by their indices. A gap is called a partition only if it separates all nodes on its
/// two sides. Any other cut link gets a label that names it.
fn separated(partition: &Partition, recording: &Recording, view: &View) -> Vec<([usize; 2], [String; 2])> {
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
        .map(|index| {
            ([index, index + 1], [texts::PARTITION, texts::PARTITION_SHORT].map(|text| view.say(text)))
        })
        .collect();
    // Links between neighbours come first, because their tears may also explain the longer ones.
    for distance in 1..lanes.len() {
        for (first, pair) in lanes.windows(distance + 1).enumerate() {
            let (a, b) = (pair[0], pair[distance]);
            let is_shown = gaps
                .iter()
                .any(|([one, other], _)| *other == one + 1 && (first..first + distance).contains(one));
            if !is_shown && a.node().or(b.node()).is_some() && partition.separates(a, b) {
                gaps.push((
                    [first, first + distance],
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
            if let Some(link) = tear.long_link {
                let first = (from + STAGGER * link.place as f64).min(to);
                let repeats = (0..).map(|number| first + REPEAT * f64::from(number));
                for along in repeats.take_while(|along| *along <= to) {
                    let inwards = self.axes.band / 2.0;
                    let ends = [link.ends[0] + inwards, link.ends[1] - inwards]
                        .map(|across| self.axes.point(along, across));
                    self.paper.path("sd-bad sd-link-cut", &ends);
                    self.paper.lines.push((ends[0], ends[1]));
                    for end in ends {
                        self.paper.circle("sd-bad sd-link-cut", end, 3.5);
                    }
                }
                continue;
            }
            let teeth = ((to - from) / TOOTH).ceil().max(1.0) as u32;
            // The tear's teeth must not reach the bands, which have labels.
            let thickness = THICKNESS.min(self.axes.gap - self.axes.band - 2.0);
            let edge = |tooth: u32, side: f64| {
                let bend = if tooth.is_multiple_of(2) { 2.0 } else { -2.0 };
                self.axes.point(
                    (from + TOOTH * f64::from(tooth)).min(to),
                    tear.across + side * thickness / 2.0 + bend,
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
                let from = from + tear.long_link.map_or(0.0, |link| STAGGER * link.place as f64);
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
