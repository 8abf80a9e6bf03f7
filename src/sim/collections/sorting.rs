//! A sort that is compiled only once for all element types. The standard library's sorts are fast but large,
//! and they are instantiated for every element type, which would add up to a tenth of the page's code. Most
//! lists are short enough that the slower sort doesn't matter.

use std::cmp::Ordering;

/// Replaces `collect` for a `BTreeMap` or a `BTreeSet`, because their `FromIterator` instantiates the
/// standard library's sort.
pub fn gathered<T, C: Default + Extend<T>>(items: impl Iterator<Item = T>) -> C {
    let mut all = C::default();
    all.extend(items);
    all
}

/// Stable sorting.
pub trait InOrder<T> {
    fn put_in_order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn put_in_order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.put_in_order_by(|a, b| key(a).cmp(&key(b)));
    }

    fn put_in_order(&mut self)
    where
        T: Ord,
    {
        self.put_in_order_by(T::cmp);
    }
}

impl<T> InOrder<T> for [T] {
    fn put_in_order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let swaps = swaps(self.len(), &|a, b| compare(&self[a], &self[b]));
        for (place, &from) in swaps.iter().enumerate() {
            self.swap(place, from);
        }
    }
}

/// Returns the swaps that sort a list: for each index in turn, the index to swap it with. The result is empty
/// if the list is already sorted.
#[inline(never)]
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|place| compare(place - 1, place).is_le()) {
        return Vec::new();
    }
    let mut places: Vec<usize> = (0..length).collect();
    places.sort_by(|&a, &b| compare(a, b));
    for place in 0..length {
        // The element that belongs here may already have been swapped to a later index.
        while places[place] < place {
            places[place] = places[places[place]];
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_sorts_as_the_standard_library_does() {
        for length in 0..40_u64 {
            for seed in 0..50_u64 {
                let number = |place: u64| (place + 1).wrapping_mul(seed * 2 + 0x9E37_79B9_7F4A_7C15) >> 59;
                let list: Vec<(u64, u64)> = (0..length).map(|place| (number(place), place)).collect();
                let (mut ours, mut theirs) = (list.clone(), list);
                ours.put_in_order_by_key(|(number, _)| *number);
                theirs.sort_by_key(|(number, _)| *number);
                assert_eq!(ours, theirs);
            }
        }
    }
}
