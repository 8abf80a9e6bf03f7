//! Lets the reader move or copy rows of seats to other shops. Every arrangement is a run of its own.

use std::rc::Rc;

use netsplit_scenario::format::tree::{Tree, Value, field};
use netsplit_sim::ids::NodeId;

use super::Player;
use crate::scene::{Beat, RowChange, Scene};
use crate::theatre::recording::Recording;

#[derive(Default)]
pub(crate) struct Rows {
    /// The indices of the beat's changes that the reader has made.
    placed: Vec<usize>,
    /// The runs of the beat's earlier arrangements, in order.
    pub(crate) earlier: Vec<Recording>,
}

/// The change of a beat's run that makes these changes of rows. `None` if a row isn't one of the run's blocks.
pub(crate) fn placing(scene: &Scene, beat: &Beat, changes: &[RowChange]) -> Option<Tree> {
    let mut run = scene.run.clone();
    beat.change.iter().for_each(|change| run.merge(change.clone()));
    let partitioning = Tree::from(field(&run, "partitioning")?.clone());
    let Value::List(mut blocks) = field(&partitioning, "blocks")?.clone() else { return None };
    let name = |shop: NodeId| Value::Text(scene.names.node(shop).to_owned());
    let table = |name: &str, value: Value| Value::Table(vec![(name.to_owned(), value.into())]);
    for RowChange { row, from, to } in changes {
        let block = blocks.get_mut(*row)?;
        let Value::List(mut owners) = field(block, "owners")?.clone() else { return None };
        owners.retain(|owner| Some(&owner.value) != from.map(name).as_ref());
        owners.push(name(*to).into());
        block.merge(table("owners", Value::List(owners)).into());
    }
    Some(table("partitioning", table("blocks", Value::List(blocks))).into())
}

impl Player {
    /// The changes that the reader has yet to make, each with its index.
    pub(crate) fn rows_to_place(&self) -> impl Iterator<Item = (usize, &RowChange)> {
        let is_open = |index: &usize| self.progress.waits() && !self.rows.placed.contains(index);
        self.beat().rows.iter().enumerate().filter(move |(index, _)| is_open(index))
    }

    pub(super) fn has_placed_some_rows(&self) -> bool {
        self.progress.waits() && !self.rows.placed.is_empty()
    }

    pub(super) fn place_row(&mut self, index: usize) {
        self.rows.placed.push(index);
        if self.rows_to_place().next().is_some() { self.show_rows() } else { self.play() }
    }

    /// Shows the result of the current arrangement without a delay.
    pub(super) fn show_rows(&mut self) {
        let beat = self.beat().clone();
        self.begin_with_rows(&self.rows.placed.iter().map(|index| beat.rows[*index]).collect::<Vec<_>>());
        self.show(&beat.act);
        self.seconds = self.recording.ends;
    }

    pub(super) fn begin_with_rows(&mut self, changes: &[RowChange]) {
        let scene = Rc::clone(&self.scene);
        let beat = &scene.beats[self.progress.beat()];
        if !changes.is_empty() {
            self.rows.earlier.push(self.recording.clone());
        }
        self.begin(beat, placing(&scene, beat, changes).as_ref());
    }
}
