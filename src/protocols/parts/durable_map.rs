//! An ordered map on a simulated disk. It keeps an undo log, so that a crash can discard the changes since
//! the last sync.

use netsplit_watch_macro::watched;
use std::hash::{Hash, Hasher};

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;

#[derive(Clone, Debug)]
pub struct DurableMap<K, V> {
    map: OrderedMap<K, V>,
    /// The undo log: the previous value of each key that was changed since the last sync, oldest change
    /// first.
    unsynced: Vec<(K, Option<V>)>,
}

#[watched]
impl<K: Ord + Copy, V: Clone> DurableMap<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        self.map.get(key)
    }

    pub fn insert(&mut self, key: K, value: V) {
        let before = self.map.insert(key, value);
        self.unsynced.push((key, before));
    }

    /// Returns the old value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let before = self.map.remove(key)?;
        self.unsynced.push((*key, Some(before.clone())));
        Some(before)
    }

    pub fn as_map(&self) -> &OrderedMap<K, V> {
        &self.map
    }
}

/// Hashes only the current content, not the undo log.
impl<K: Hash, V: Hash> Hash for DurableMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.map.hash(state);
    }
}

impl<K, V> Default for DurableMap<K, V> {
    fn default() -> Self {
        Self { map: OrderedMap::new(), unsynced: Vec::new() }
    }
}

impl<K: Ord + Copy + 'static, V: Clone + 'static> Durable for DurableMap<K, V> {
    fn synced(&mut self) {
        self.unsynced.clear();
    }

    fn lose_unsynced(&mut self) {
        while let Some((key, before)) = self.unsynced.pop() {
            match before {
                Some(value) => self.map.insert(key, value),
                None => self.map.remove(&key),
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unsynced_changes_are_undone_in_reverse_order() {
        let mut map = DurableMap::default();
        map.insert(1, "a");
        map.insert(2, "b");
        map.synced();
        map.insert(1, "c");
        map.insert(1, "d");
        assert_eq!(map.remove(&2), Some("b"));
        map.insert(3, "e");
        map.lose_unsynced();
        assert_eq!(map.as_map(), &OrderedMap::from_iter([(1, "a"), (2, "b")]));
    }
}
