//! Disguises the simulator's values and request ids. Both count up with every operation, so a script could use them as a
//! global clock, which no real node has.
//!
//! Each gets its own range of seven-digit numbers, so that values can be recognised in any message, and shown as `v3`.

use std::hash::Hasher;
use std::ops::Range;

use netsplit_scenario::describe;
use netsplit_sim::digest::Digest;
use netsplit_sim::ids::{OpId, Value};

const HALF_BITS: u32 = 10;
/// Only the numbers below this are shuffled. A run has fewer operations.
const SHUFFLED: u64 = 1 << (2 * HALF_BITS);
const FIRST_ID: u64 = 3_000_000;
const FIRST_VALUE: u64 = 7_000_000;

#[derive(Clone, Copy)]
pub(crate) struct Disguise {
    pub(crate) seed: u64,
}

impl Disguise {
    pub(crate) fn id(self, op: OpId) -> u64 {
        FIRST_ID + self.shuffle(FIRST_ID, op.0.into(), [0, 1, 2, 3])
    }

    pub(crate) fn op(self, id: u64) -> Option<OpId> {
        let number = id.checked_sub(FIRST_ID).filter(|number| *number < SHUFFLED)?;
        Some(OpId(self.shuffle(FIRST_ID, number, [3, 2, 1, 0]) as u32))
    }

    pub(crate) fn number(self, value: Value) -> u64 {
        FIRST_VALUE + self.shuffle(FIRST_VALUE, value.0, [0, 1, 2, 3])
    }

    pub(crate) fn value(self, number: u64) -> Option<Value> {
        Some(Value(self.shuffle(FIRST_VALUE, number.checked_sub(FIRST_VALUE)?, [3, 2, 1, 0])))
    }

    /// A Feistel network, which the same rounds in reverse order undo.
    fn shuffle(self, key: u64, number: u64, rounds: [u8; 4]) -> u64 {
        if number >= SHUFFLED {
            return number;
        }
        let mask = (1 << HALF_BITS) - 1;
        let (mut left, mut right) = (number >> HALF_BITS, number & mask);
        for round in rounds {
            let mut digest = Digest::default();
            [self.seed, key, round.into(), right].into_iter().for_each(|word| digest.write_u64(word));
            (left, right) = (right, left ^ digest.finish() & mask);
        }
        right << HALF_BITS | left
    }

    /// The text with each value's name, such as `v3`, in place of its number.
    pub(crate) fn readable(self, text: &str) -> String {
        let name = |number| self.value(number).map(describe::value).unwrap_or_default();
        // The full stop after a sentence's last number would otherwise count as a decimal point.
        let named = |word: &str| {
            let bare = word.trim_end_matches([' ', '.']);
            replace_values(bare, name) + &word[bare.len()..]
        };
        text.split_inclusive(' ').map(named).collect()
    }
}

/// The text with another value in place of every value, for a Byzantine node.
pub(crate) fn forged(text: &str, value: Value) -> String {
    replace_values(text, |_| (FIRST_VALUE + value.0).to_string())
}

/// Whether a number in a script's data is probably a value.
pub(crate) fn is_value(number: u64) -> bool {
    number.checked_sub(FIRST_VALUE).is_some_and(|number| number < SHUFFLED || Value(number).is_forged())
}

fn replace_values(text: &str, replacement: impl Fn(u64) -> String) -> String {
    let (mut replaced, mut end) = (String::new(), 0);
    for (range, number) in whole_numbers(text).filter(|(_, number)| is_value(*number)) {
        replaced += &text[end..range.start];
        replaced += &replacement(number);
        end = range.end;
    }
    replaced + &text[end..]
}

/// The positive whole numbers in a text, with their positions.
pub(crate) fn whole_numbers(text: &str) -> impl Iterator<Item = (Range<usize>, u64)> {
    let mut start = 0;
    let is_separator = |byte: &u8| !byte.is_ascii_alphanumeric() && !matches!(byte, b'.' | b'-');
    text.as_bytes().split(is_separator).filter_map(move |word| {
        let range = start..start + word.len();
        start = range.end + 1;
        Some((range.clone(), text.get(range)?.parse().ok()?))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disguised_numbers_decode_but_lose_their_order() {
        let disguise = Disguise { seed: 5 };
        for number in (1..2_000).chain([SHUFFLED - 1, SHUFFLED, 1 << 40]) {
            assert_eq!(disguise.value(disguise.number(Value(number))), Some(Value(number)));
        }
        assert!((0..2_000).all(|op| disguise.op(disguise.id(OpId(op))) == Some(OpId(op))));
        let rises = (1..1_000).filter(|&n| disguise.number(Value(n)) < disguise.number(Value(n + 1))).count();
        assert!((400..600).contains(&rises), "{rises}");
        assert_ne!(disguise.number(Value(1)), Disguise { seed: 6 }.number(Value(1)));
    }

    #[test]
    fn only_values_get_their_names() {
        let (disguise, id) = (Disguise { seed: 1 }, Disguise { seed: 1 }.id(OpId(2)));
        let number = disguise.number(Value(3));
        let text = format!(r#"{{"é":{number},"id":{id},"share":0.{number},"time":3}}"#);
        assert_eq!(disguise.readable(&text), format!(r#"{{"é":v3,"id":{id},"share":0.{number},"time":3}}"#));
        let sentences = format!("Got {number}. Not {number}.5, but {number}.");
        assert_eq!(disguise.readable(&sentences), format!("Got v3. Not {number}.5, but v3."));
    }
}
