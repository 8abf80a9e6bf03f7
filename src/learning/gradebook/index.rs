//! Finds a list's items by a text. Searching the list for each row would take time quadratic in the size of the class.

use std::collections::BTreeMap;

/// For each text, the positions of the items that have it, in the order in which they were added.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Index(BTreeMap<String, Vec<usize>>);

impl Index {
    pub(crate) fn get(&self, text: &str) -> &[usize] {
        self.0.get(text).map_or(&[], Vec::as_slice)
    }

    /// Returns all positions that now have this text.
    pub(crate) fn add(&mut self, text: &str, position: usize) -> &[usize] {
        let positions = self.0.entry(text.to_owned()).or_default();
        positions.push(position);
        positions
    }
}
