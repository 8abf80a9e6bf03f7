//! A replica that is being dragged to another node.

use crate::names::Colour;

#[derive(Clone, Debug, PartialEq)]
pub struct Carried {
    pub label: String,
    pub colour: Colour,
    /// The pointer's position.
    pub at: (f64, f64),
    /// The nodes that could take it.
    pub targets: Vec<DropTarget>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DropTarget {
    /// Its left, top, width and height.
    pub area: [f64; 4],
    pub is_under_pointer: bool,
}
