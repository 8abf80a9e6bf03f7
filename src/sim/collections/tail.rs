//! A list that can discard a prefix. The remaining items keep their indices.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tail<T> {
    start: usize,
    items: Vec<T>,
}

impl<T> Default for Tail<T> {
    fn default() -> Self {
        Self::new(0, Vec::new())
    }
}

impl<T> Tail<T> {
    pub fn new(start: usize, items: Vec<T>) -> Self {
        Self { start, items }
    }

    /// The index of the first remaining item.
    pub fn start(&self) -> usize {
        self.start
    }

    /// The index that the next item gets.
    pub fn end(&self) -> usize {
        self.start + self.items.len()
    }

    pub fn push(&mut self, item: T) {
        self.items.push(item);
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        self.items.get(index.checked_sub(self.start)?)
    }

    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        self.items.get_mut(index.checked_sub(self.start)?)
    }

    /// The remaining items from an index on.
    pub fn since(&self, index: usize) -> &[T] {
        self.items.get(index.saturating_sub(self.start)..).unwrap_or_default()
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.items.iter_mut()
    }

    /// Works like [`slice::partition_point`]. Discarded items count as being before the point.
    pub fn partition_point(&self, is_before: impl FnMut(&T) -> bool) -> usize {
        self.start + self.items.partition_point(is_before)
    }

    pub fn truncate(&mut self, end: usize) {
        self.start = self.start.min(end);
        self.items.truncate(end - self.start);
    }

    /// Discards the items before an index, and frees their memory.
    pub fn forget_before(&mut self, index: usize) {
        let index = index.clamp(self.start, self.end());
        self.items = self.items.split_off(index - self.start);
        self.start = index;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remaining_items_keep_their_indices() {
        let mut tail = Tail::new(0, vec![10, 11, 12, 13]);
        tail.forget_before(2);
        assert_eq!(
            (tail.get(1), tail.get(2), tail.since(0), tail.end()),
            (None, Some(&12), &[12, 13][..], 4)
        );
        assert_eq!(tail.partition_point(|item| *item < 13), 3);
        tail.truncate(1);
        tail.push(21);
        assert_eq!(tail, Tail::new(1, vec![21]));
    }
}
