//! Draws two nodes' Merkle trees as one, and opens only the branches in which their hashes differ.

use netsplit_sim::ids::NodeId;

use super::geometry::{Axes, Point, Rect};
use super::paper::Paper;
use super::{Canvas, Picture};
use crate::record::Recording;
use crate::texts;
use crate::view::View;

/// The Merkle trees of the view's first two nodes at “now”.
pub struct Trees<'a> {
    names: [String; 2],
    hashes: [&'a [Vec<u64>]; 2],
}

impl<'a> Trees<'a> {
    /// `None` unless both nodes have a tree.
    pub fn of(recording: &'a Recording, view: &View) -> Option<Self> {
        let mut nodes = view.lanes.iter().filter_map(|lane| lane.node());
        let nodes: [NodeId; 2] = [nodes.next()?, nodes.next()?];
        let hashes = nodes.map(|node| &recording.state(node, view.now).lane.tree[..]);
        let names = nodes.map(|node| view.name(recording, node.into()));
        hashes.iter().all(|levels| levels.len() > 1).then_some(Self { names, hashes })
    }

    fn differs(&self, level: usize, index: usize) -> bool {
        self.hashes[0][level][index] != self.hashes[1][level][index]
    }

    /// The indices that a comparison looks at, level by level: the root, and the children of each node that differs.
    pub fn compared(&self) -> Vec<Vec<usize>> {
        let fan_out = self.hashes[0][1].len();
        let mut levels = vec![vec![0]];
        for level in 1..self.hashes[0].len() {
            let parents = levels[level - 1].iter().filter(|index| self.differs(level - 1, **index));
            levels.push(parents.flat_map(|index| index * fan_out..(index + 1) * fan_out).collect());
        }
        levels
    }

    /// The comparison as sentences, for screen readers.
    pub fn sentences(&self, depth: usize) -> Vec<String> {
        let sentence = |(level, indices): (usize, &Vec<usize>)| {
            texts::level(
                level + 1,
                indices.len(),
                indices.iter().filter(|index| self.differs(level, **index)).count(),
            )
        };
        self.compared().iter().enumerate().take(depth).map(sentence).collect()
    }

    /// Draws `depth` levels. Below them is a row of all leaves, with those marked that may still differ.
    pub fn draw(&self, depth: usize, canvas: Canvas) -> Picture {
        let mut paper = Paper::new(
            (canvas.width, canvas.height.max(260.0)),
            if canvas.width < 600.0 { 13.0 } else { 15.0 },
        );
        let (levels, width) = (self.compared(), (canvas.width - 16.0).min(720.0));
        let (left, row) = ((canvas.width - width) / 2.0, (paper.size.1 - 78.0) / levels.len() as f64);
        let centre = |level: usize, place: usize| Point {
            x: left + width * (place as f64 + 0.5) / levels[level].len() as f64,
            y: 26.0 + row * (level as f64 + 0.4),
        };
        let legend = texts::hashes_of(&self.names[0], &self.names[1]);
        paper.text(
            "sd-quiet",
            Rect::with_centre_and_size(Point { x: canvas.width / 2.0, y: 12.0 }, paper.measure(&legend)),
            &legend,
        );
        let (depth, fan_out) = (depth.clamp(1, levels.len()), self.hashes[0][1].len());
        for (level, indices) in levels.iter().enumerate().take(depth) {
            for (place, &index) in indices.iter().enumerate() {
                let (at, size) =
                    (centre(level, place), ((width / indices.len() as f64 - 6.0).min(110.0), 28.0));
                let parent = level.checked_sub(1).and_then(|above| {
                    Some(centre(above, levels[above].iter().position(|own| *own == index / fan_out)?))
                });
                parent.iter().for_each(|parent| {
                    paper.path("sd-arrow", &[*parent + (0.0, 14.0), at + (0.0, -14.0)]);
                });
                let (class, sign) =
                    if self.differs(level, index) { ("sd-bad", '≠') } else { ("sd-good", '=') };
                let [first, second] = self.hashes.map(|levels| levels[level][index] >> 52);
                paper.rect(&format!("sd-band {class}"), Rect::with_centre_and_size(at, size), 5.0);
                paper.text(
                    class,
                    Rect::with_centre_and_size(at, size),
                    &format!("{first:03x} {sign} {second:03x}"),
                );
            }
        }
        let (leaves, y) = (self.hashes[0][levels.len() - 1].len(), paper.size.1 - 36.0);
        let is_suspect =
            |leaf: &usize| self.differs(depth - 1, leaf * self.hashes[0][depth - 1].len() / leaves);
        for leaf in 0..leaves {
            let (class, step) = (
                if is_suspect(&leaf) { "sd-strip sd-bad" } else { "sd-band sd-good" },
                width / leaves as f64,
            );
            paper.rect(class, Rect::new(left + step * leaf as f64, y - 8.0, step - 1.5, 16.0), 1.5);
        }
        let note = texts::suspect_leaves((0..leaves).filter(is_suspect).count(), leaves);
        paper.text(
            "sd-value",
            Rect::with_centre_and_size(Point { x: canvas.width / 2.0, y: y + 22.0 }, paper.measure(&note)),
            &note,
        );
        Picture::of(paper, Axes::default())
    }
}
