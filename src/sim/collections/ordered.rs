//! Ordered maps and sets, stored as sorted arrays. They are meant for up to about a thousand entries, which
//! is enough for a cluster in the browser. At that size they are faster than a tree, and each instantiation
//! compiles to a fraction of a tree's code. Use a `BTreeMap` for many more entries that arrive in random
//! order.
//!
//! They iterate, compare and hash as the standard library's `BTreeMap` and `BTreeSet` do.

use std::collections::{VecDeque, vec_deque};
use std::ops::{Index, RangeInclusive};

/// A map ordered by its keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrderedMap<K, V>(VecDeque<(K, V)>);

/// An ordered set.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct OrderedSet<K>(OrderedMap<K, ()>);

pub type Entries<'a, K, V> = std::iter::Map<vec_deque::Iter<'a, (K, V)>, fn(&'a (K, V)) -> (&'a K, &'a V)>;

impl<K, V> OrderedMap<K, V> {
    pub const fn new() -> Self {
        Self(VecDeque::new())
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> Entries<'_, K, V> {
        self.0.iter().map(|(key, value)| (key, value))
    }

    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.0.iter().map(|(key, _)| key)
    }

    pub fn first_key(&self) -> Option<&K> {
        self.0.front().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.0.iter().map(|(_, value)| value)
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.0.iter_mut().map(|(_, value)| value)
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Keeps the entries that pass a test.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.0.retain_mut(|(key, value)| keep(key, value));
    }

    /// Removes and returns the first entry.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        self.0.pop_front()
    }

    /// Removes and returns the last entry.
    pub fn pop_last(&mut self) -> Option<(K, V)> {
        self.0.pop_back()
    }
}

impl<K: Ord, V> OrderedMap<K, V> {
    fn place(&self, key: &K) -> Result<usize, usize> {
        // Fast paths: most inserted keys are the largest, and most removed keys are the smallest.
        match (self.0.front(), self.0.back()) {
            (_, Some((last, _))) if last < key => Err(self.0.len()),
            (Some((first, _)), _) if first == key => Ok(0),
            _ => self.0.binary_search_by(|(held, _)| held.cmp(key)),
        }
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        self.place(key).ok().map(|place| &self.0[place].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.place(key).ok().map(|place| &mut self.0[place].1)
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.place(key).is_ok()
    }

    /// Returns the old value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.place(&key) {
            Ok(place) => Some(std::mem::replace(&mut self.0[place].1, value)),
            Err(place) => {
                self.put(place, key, value);
                None
            }
        }
    }

    /// Inserts at an index by shifting the later entries, because most new entries belong near the end.
    fn put(&mut self, place: usize, key: K, value: V) {
        self.0.push_back((key, value));
        for after in (place + 1..self.0.len()).rev() {
            self.0.swap(after - 1, after);
        }
    }

    /// The value of a key, inserted if missing.
    pub fn or_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        self.or_insert_with(key, V::default)
    }

    pub fn or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        let place = self.place(&key).unwrap_or_else(|place| {
            self.put(place, key, make());
            place
        });
        &mut self.0[place].1
    }

    /// Returns the old value. Removed keys tend to be near the front, so this shifts the entries before the
    /// key.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        for after in (1..=self.place(key).ok()?).rev() {
            self.0.swap(after - 1, after);
        }
        self.0.pop_front().map(|(_, value)| value)
    }

    /// The entries in a range of keys, including both ends.
    pub fn range(&self, keys: RangeInclusive<K>) -> impl Iterator<Item = (&K, &V)> {
        let from = self.place(keys.start()).unwrap_or_else(|place| place);
        self.0.range(from..).take_while(move |(key, _)| key <= keys.end()).map(|(key, value)| (key, value))
    }
}

impl<K: Ord, V> Index<&K> for OrderedMap<K, V> {
    type Output = V;

    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the map has this key")
    }
}

impl<K, V> Default for OrderedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord, V> Extend<(K, V)> for OrderedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for OrderedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Self::new();
        map.extend(entries);
        map
    }
}

impl<K, V> IntoIterator for OrderedMap<K, V> {
    type Item = (K, V);
    type IntoIter = vec_deque::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
    }
}

impl<'a, K, V> IntoIterator for &'a OrderedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Entries<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<K: Ord> OrderedSet<K> {
    pub const fn new() -> Self {
        Self(OrderedMap::new())
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.0.keys()
    }

    pub fn contains(&self, member: &K) -> bool {
        self.0.contains_key(member)
    }

    /// Adds a member, and returns whether it is new.
    pub fn insert(&mut self, member: K) -> bool {
        self.0.insert(member, ()).is_none()
    }

    /// Removes a member, and returns whether it was present.
    pub fn remove(&mut self, member: &K) -> bool {
        self.0.remove(member).is_some()
    }

    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// Keeps the members that pass a test.
    pub fn retain(&mut self, mut keep: impl FnMut(&K) -> bool) {
        self.0.retain(|member, ()| keep(member));
    }
}

impl<K: Ord> Default for OrderedSet<K> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord> Extend<K> for OrderedSet<K> {
    fn extend<I: IntoIterator<Item = K>>(&mut self, members: I) {
        self.0.extend(members.into_iter().map(|member| (member, ())));
    }
}

impl<K: Ord> FromIterator<K> for OrderedSet<K> {
    fn from_iter<I: IntoIterator<Item = K>>(members: I) -> Self {
        Self(members.into_iter().map(|member| (member, ())).collect())
    }
}

impl<K> IntoIterator for OrderedSet<K> {
    type Item = K;
    type IntoIter = std::iter::Map<vec_deque::IntoIter<(K, ())>, fn((K, ())) -> K>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter().map(|(member, ())| member)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::Digest;
    use crate::random::{Purpose, stream};
    use std::collections::{BTreeMap, BTreeSet};
    use std::hash::{Hash, Hasher};

    fn digest(content: &impl Hash) -> u64 {
        let mut digest = Digest::default();
        content.hash(&mut digest);
        digest.finish()
    }

    /// Applies the same random operations to both maps, and compares the results.
    #[test]
    fn it_behaves_like_a_btree_map() {
        let mut random = stream(1, Purpose::Faults, 0, 0);
        let (mut ours, mut theirs) = (OrderedMap::new(), BTreeMap::new());
        for value in 0..5_000_u64 {
            let key = random.below(60) as u8;
            match random.below(8) {
                0..3 => assert_eq!(ours.insert(key, value), theirs.insert(key, value)),
                3..5 => assert_eq!(ours.remove(&key), theirs.remove(&key)),
                5 => {
                    assert_eq!(ours.or_insert_with(key, || value), theirs.entry(key).or_insert(value));
                }
                6 => assert_eq!(ours.get(&key), theirs.get(&key)),
                _ => {
                    let keys = key..=key.saturating_add(9);
                    assert!(ours.range(keys.clone()).eq(theirs.range(keys)));
                }
            }
            assert!(ours.iter().eq(theirs.iter()));
            assert_eq!(digest(&ours), digest(&theirs));
        }
        let members: OrderedSet<u8> = theirs.keys().rev().copied().collect();
        assert_eq!(digest(&members), digest(&theirs.keys().copied().collect::<BTreeSet<u8>>()));
    }
}
