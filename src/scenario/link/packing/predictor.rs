//! The compressor of link version 3. It predicts each token of a tree from the earlier ones, so only mispredictions cost
//! bits.
//!
//! Encoder and decoder are both primed with the scenarios in `frozen/beginnings-3.txt`. Content that matches one of them
//! is almost free, a known token in a new position takes a few bits, and a new token is spelled out, at 3.3 bits per
//! digit. The code knows no field by name, so a field that is added later is just a new token.
//!
//! **The output of this module, `contexts` and `coder` must never change, and neither may the priming scenarios.** Better
//! prediction needs a new link version.

use std::sync::LazyLock;

use super::coder::Coder;
use super::contexts::{ContextModel, Contexts, Kind, Weights, mix};
use crate::format::plain;
use crate::format::tree::{Table, Tree, Value};

pub(super) const BEGINNINGS: &str = include_str!("../frozen/beginnings-3.txt");

// Fitted to the lab's examples and to seventy random clusters, which are different from those used for measuring.
const NAMES: Weights =
    Weights { of: [2048, 1024, 256, 64, 256, 4, 1], new: [1, 0, 4, 0, 4, 4, 8], other: [128, 16], own: 4 };
const VALUES: Weights =
    Weights { of: [2048, 256, 32, 128, 8, 2, 1], new: [1, 2, 8, 8, 64, 32, 64], other: [512, 16], own: 2 };
const LETTERS: Weights =
    Weights { of: [8192, 128, 64, 32, 8, 4, 1], new: [1, 0, 1, 0, 1, 1, 0], other: [256, 16], own: 2 };

// Structural tokens. They can't be confused with a name, or with a value as `plain` writes it.
const LIST: &str = "[";
const TABLE: &str = "{";
const END: &str = "]";
/// The successor of an earlier value, such as `n8` after `n7`.
const NEXT: &str = "+";
/// The symbol that ends a spelled token.
const STOP: u32 = 256;

/// Keeps the contexts of different purposes apart.
enum Use {
    Word = 1,
    Latest,
    Field,
    NewWords,
    Letter,
    Ending,
}

#[derive(Clone)]
struct Known {
    memory: ContextModel,
    /// A token's symbol is its index.
    words: Vec<String>,
}

static KNOWN: LazyLock<Known> = LazyLock::new(|| {
    let mut packer = Packer::with(Known { memory: ContextModel::new(), words: Vec::new() }, None, usize::MAX);
    for text in BEGINNINGS.split("\n---\n") {
        packer.recent = [0; 6];
        let told = plain::read(text).ok().and_then(|tree| packer.tree(&tree.value));
        assert!(told.is_some(), "the beginnings can be read");
    }
    packer.known.memory.is_own = true;
    packer.known
});

/// Encodes or decodes. When decoding, callers pass placeholders and get the decoded values back. Methods fail at the end
/// of the input, at the size limit, and on malformed data.
pub(super) struct Packer<'a> {
    known: Known,
    coder: Coder<'a>,
    /// The hashes of the last values, the latest first.
    recent: [u32; 6],
    /// The remaining size limit, in approximate bytes of text.
    pub(super) room: usize,
}

/// The placeholder for a value when decoding.
pub(super) const UNKNOWN: &Value = &Value::Other("");

fn hash(seed: u32, bytes: &[u8]) -> u32 {
    let mut hash = seed;
    for byte in bytes {
        hash = mix(hash, u32::from(*byte));
    }
    hash
}

/// `"n8"` for `"n7"`.
fn next(word: &str) -> Option<String> {
    let name = word.strip_suffix('"')?;
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    Some(format!("{stem}{}\"", name[stem.len()..].parse::<u32>().ok()?.checked_add(1)?))
}

impl<'a> Packer<'a> {
    pub(super) fn new(given: Option<&'a [u8]>, room: usize) -> Self {
        Self::with(KNOWN.clone(), given, room)
    }

    fn with(known: Known, given: Option<&'a [u8]>, room: usize) -> Self {
        Self { known, coder: Coder::new(given), recent: [0; 6], room }
    }

    pub(super) fn finish(self) -> Option<Vec<u8>> {
        self.coder.finish()
    }

    fn spend(&mut self, bytes: usize) -> Option<()> {
        self.room = self.room.saturating_sub(bytes);
        (self.room > 0 && !self.coder.is_past_the_end()).then_some(())
    }

    pub(super) fn tree(&mut self, value: &Value) -> Option<Tree> {
        self.value(Some(value), 0, 0, plain::DEPTH)?
    }

    /// Codes a value, or with `None` the end of a list. `place` is the hash of its path, and `field` that of the last
    /// name in the path.
    fn value(&mut self, value: Option<&Value>, place: u32, field: u32, depth: usize) -> Option<Option<Tree>> {
        let deeper = depth.checked_sub(1)?;
        let mut word = String::new();
        match value {
            None => word.push_str(END),
            Some(Value::List(_)) => word.push_str(LIST),
            Some(Value::Table(_)) => word.push_str(TABLE),
            Some(value) => plain::write_value(&mut word, value),
        }
        let word = self.word(&word, place, field, &VALUES)?;
        let value = match word.as_str() {
            END => return Some(None),
            LIST => {
                let given = if let Some(Value::List(list)) = value { &list[..] } else { &[] };
                let (mut list, mut here) = (Vec::new(), mix(place, 0));
                while let Some(item) =
                    self.value(given.get(list.len()).map(|tree| &tree.value), here, mix(field, 0), deeper)?
                {
                    // Tables are all alike, but the two ends of a link are not.
                    if matches!(item.value, Value::Text(_)) {
                        here = mix(place, 2.min(list.len() as u32 + 1));
                    }
                    list.push(item);
                }
                Value::List(list)
            }
            TABLE => {
                let given = if let Some(Value::Table(table)) = value { &table[..] } else { &[] };
                Value::Table(self.table(given, place, deeper)?)
            }
            mut word => {
                self.recent.copy_within(..5, 1);
                self.recent[0] = hash(0, word.as_bytes());
                plain::take_value(&mut word, 1).filter(|_| word.is_empty())?.value
            }
        };
        Some(Some(value.into()))
    }

    fn table(&mut self, given: &[(String, Tree)], place: u32, depth: usize) -> Option<Table> {
        let (mut table, mut field) = (Table::new(), 0);
        loop {
            let (name, value) =
                given.get(table.len()).map_or((END, UNKNOWN), |(name, tree)| (name, &tree.value));
            let name = self.word(name, mix(!place, field), !place, &NAMES)?;
            if name == END {
                return Some(table);
            }
            field = hash(Use::Field as u32, name.as_bytes());
            let value = self.value(Some(value), mix(place, field), field, depth)??;
            plain::put(&mut table, &name, value)?;
        }
    }

    fn symbol(&self, word: &str) -> Option<u32> {
        let symbol = self.known.memory.last(hash(Use::Word as u32, word.as_bytes()));
        symbol.filter(|symbol| self.known.words.get(*symbol as usize).is_some_and(|known| known == word))
    }

    /// The symbol of a token, and whether the token is new.
    fn learn(&mut self, word: &str) -> (u32, bool) {
        if let Some(symbol) = self.symbol(word) {
            return (symbol, false);
        }
        let symbol = self.known.words.len() as u32;
        self.known.memory.record(hash(Use::Word as u32, word.as_bytes()), symbol, Kind::Known);
        self.known.words.push(word.to_owned());
        (symbol, true)
    }

    /// Codes a token. It is predicted from the tokens seen at this path after the same values, after the same token, and
    /// at all, and from those at related paths.
    fn word(&mut self, word: &str, place: u32, kin: u32, trust: &Weights) -> Option<String> {
        let latest = mix(place, Use::Latest as u32);
        let before = self.known.memory.last(latest);
        let next = before.and_then(|before| next(self.known.words.get(before as usize)?));
        let one = mix(place, self.recent[0]);
        let two = mix(one, self.recent[1]);
        let six = self.recent[2..].iter().fold(two, |hash, value| mix(hash, *value));
        let again = mix(latest, before.unwrap_or(u32::MAX));
        let contexts: Contexts = [six, two, one, again, place, kin, mix(Use::NewWords as u32, 0)];

        let told = if next.as_deref() == Some(word) { NEXT } else { word };
        let mut symbol = self.symbol(told);
        if self.known.memory.is_own {
            symbol = self.known.memory.predict(&mut self.coder, &contexts, trust, symbol);
        }
        let told = match symbol {
            Some(symbol) => self.known.words.get(symbol as usize)?.clone(),
            None => String::from_utf8(self.letters(told.as_bytes(), kin)?).ok()?,
        };
        let (symbol, is_new) = self.learn(&told);
        let kind = match is_new {
            true if told.len() > 6 && told.starts_with(|c: char| c.is_ascii_digit()) => Kind::Fleeting,
            true => Kind::New,
            false => Kind::Known,
        };
        // The last context holds only new words: a site that was just named is soon named again.
        for context in &contexts[..6 + usize::from(is_new)] {
            self.known.memory.record(*context, symbol, kind);
        }
        let word = if told == NEXT { next? } else { told };
        let (symbol, _) = self.learn(&word);
        self.known.memory.record(latest, symbol, Kind::Known);
        self.spend(word.len() + 2)?;
        Some(word)
    }

    /// Spells out bytes. For a digit, only the fact that it is a digit is predicted, so a number costs its shape plus its
    /// digits.
    pub(super) fn letters(&mut self, given: &[u8], kin: u32) -> Option<Vec<u8>> {
        let (mut bytes, mut start, mut last) = (Vec::new(), Use::Letter as u32, 0u64);
        loop {
            let ending = |letters: u32| {
                let last = last & ((1 << (8 * letters)) - 1);
                mix(mix(mix(Use::Ending as u32, letters), last as u32), (last >> 32) as u32)
            };
            let contexts = [mix(start, kin), start, ending(6), ending(3), ending(2), ending(1), ending(0)];
            let mut byte = given.get(bytes.len()).map_or(STOP, |byte| u32::from(*byte));
            let zero = u32::from(b'0');
            let mut letter = if (zero..zero + 10).contains(&byte) { zero } else { byte };
            if self.known.memory.is_own {
                let guessed = self.known.memory.predict(&mut self.coder, &contexts, &LETTERS, Some(letter));
                letter = guessed.unwrap_or_else(|| self.coder.uniform(STOP + 1, letter));
                byte = if letter == zero {
                    zero + self.coder.uniform(10, byte.wrapping_sub(zero))
                } else {
                    letter
                };
            }
            for context in contexts {
                self.known.memory.record(context, letter, Kind::New);
            }
            if byte == STOP {
                return Some(bytes);
            }
            // Spelling takes more memory than text.
            self.spend(3)?;
            bytes.push(byte as u8);
            (start, last) = (mix(start, letter), last << 8 | u64::from(letter));
        }
    }
}
