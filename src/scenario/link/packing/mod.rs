//! Packs trees and bytes for a URL: it compresses them, adds a checksum, and encodes them as base64url.
//!
//! Current links are compressed by [`predictor`]. Versions 1 and 2 used Deflate with a preset dictionary; they are only
//! read, and their dictionaries must never change.

mod coder;
mod contexts;
mod predictor;

use std::cell::RefCell;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Serialize;
use serde::de::DeserializeOwned;

use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};

use crate::format::tree::{Tree, Value};
use predictor::{Packer, UNKNOWN};

/// The most common strings come last, where references to them are cheapest.
pub(crate) type Dictionary = &'static [&'static [u8]];

/// The dictionary of version 1.
pub(crate) const PLAIN: Dictionary = &[include_bytes!("../frozen/dictionary-1.txt")];

/// The dictionary of version 2, for scenarios with sites.
pub(crate) const WITH_SITES: Dictionary = &[PLAIN[0], include_bytes!("../frozen/dictionary-2.txt")];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Damage {
    /// An invalid character, and its position, counted from 1.
    Character(usize, char),
    Short,
    /// The checksum does not match.
    Checksum,
    /// It would unpack to more than the limit.
    Large,
}

/// The size limit of a stored value.
const MOST_STORED: usize = 20_000;

/// Added to the checksum, so that data can't be unpacked with a different method than it was packed with.
const DEFLATED: u32 = 0;
const TOLD: u32 = 3;

/// Packs a value into a string without spaces, for browser storage or a link.
pub fn write<T: Serialize>(value: &T) -> String {
    // Serialising numbers and strings can't fail.
    pack_bytes(&postcard::to_allocvec(value).unwrap_or_default())
}

/// `None` for anything that [`write()`] did not write, today or earlier.
pub fn read<T: DeserializeOwned>(word: &str) -> Option<T> {
    postcard::from_bytes(&unpack_bytes(word)?).ok()
}

fn pack_bytes(bytes: &[u8]) -> String {
    let mut packer = Packer::new(None, usize::MAX);
    packer.letters(bytes, 0);
    add_checksum(TOLD, &packer.finish().unwrap_or_default())
}

fn unpack_bytes(word: &str) -> Option<Vec<u8>> {
    let Ok(told) = verify_checksum(TOLD, word) else { return unpack_deflated(PLAIN, word, MOST_STORED).ok() };
    let mut packer = Packer::new(Some(&told), 3 * MOST_STORED);
    let bytes = packer.letters(&[], 0)?;
    packer.finish().and(Some(bytes))
}

/// An instant in nanoseconds, and perhaps the run's hash there.
pub(crate) type Moment = (u64, Option<u64>);

/// Twice the instant, plus one if the hash follows, as LEB128; the hash; then the tree. `None` if the tree's text has more
/// than about `most` bytes.
pub(crate) fn pack((until, hash): Moment, value: Value, most: usize) -> Option<String> {
    let (mut bytes, mut number) = (Vec::new(), until << 1 | u64::from(hash.is_some()));
    while number > 0x7F {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    if let Some(hash) = hash {
        bytes.extend_from_slice(&hash.to_be_bytes());
    }
    bytes.extend_from_slice(&compress_cached(value, most)?);
    Some(add_checksum(TOLD, &bytes))
}

fn compress_cached(value: Value, most: usize) -> Option<Vec<u8>> {
    /// A tree, its size limit, and its compressed bytes.
    type CacheEntry = (Value, usize, Option<Vec<u8>>);
    const NONE: CacheEntry = (Value::Other(""), 0, None);
    thread_local! {
        /// A cache of two entries. While one or two runs play, their links are rewritten constantly, and only the time
        /// changes.
        static LATEST: RefCell<[CacheEntry; 2]> = const { RefCell::new([NONE; 2]) };
    }
    LATEST.with_borrow_mut(|latest| {
        let is_it = |(known, room, _): &CacheEntry| *room == most && *known == value;
        if !is_it(&latest[0]) {
            latest.swap(0, 1);
        }
        if !is_it(&latest[0]) {
            let mut packer = Packer::new(None, most);
            let told = packer.tree(&value).and_then(|_| packer.finish());
            latest[0] = (value, most, told);
        }
        latest[0].2.clone()
    })
}

pub(crate) fn unpack(text: &str, most: usize) -> Result<(Moment, Tree), Damage> {
    let bytes = verify_checksum(TOLD, text)?;
    let (number, mut told) = postcard::take_from_bytes::<u64>(&bytes).map_err(|_| Damage::Short)?;
    let mut hash = None;
    if number & 1 == 1 {
        let (first, rest) = told.split_first_chunk().ok_or(Damage::Short)?;
        (hash, told) = (Some(u64::from_be_bytes(*first)), rest);
    }
    let mut packer = Packer::new(Some(told), most);
    let tree = packer.tree(UNKNOWN);
    if packer.room == 0 {
        return Err(Damage::Large);
    }
    Ok(((number >> 1, hash), packer.finish().and(tree).ok_or(Damage::Checksum)?))
}

pub(crate) fn unpack_deflated(words: Dictionary, text: &str, most: usize) -> Result<Vec<u8>, Damage> {
    inflate(words, &verify_checksum(DEFLATED, text)?, most)
}

fn add_checksum(way: u32, bytes: &[u8]) -> String {
    to_base64(&[&(crc32(bytes) ^ way).to_be_bytes(), bytes].concat())
}

fn verify_checksum(way: u32, text: &str) -> Result<Vec<u8>, Damage> {
    let sealed = from_base64(text)?;
    let Some((seal, bytes)) = sealed.split_first_chunk::<4>() else { return Err(Damage::Short) };
    if u32::from_be_bytes(*seal) == crc32(bytes) ^ way { Ok(bytes.to_vec()) } else { Err(Damage::Checksum) }
}

fn inflate(words: Dictionary, squeezed: &[u8], most: usize) -> Result<Vec<u8>, Damage> {
    let words = words.concat();
    let start = words.len();
    let mut size = (squeezed.len() * 8).clamp(4_096, most);
    loop {
        let mut out = vec![0; start + size];
        out[..start].copy_from_slice(&words);
        let mut state = DecompressorOxide::new();
        let flags = TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, eaten, written) = decompress(&mut state, squeezed, &mut out, start, flags);
        match status {
            TINFLStatus::Done if eaten == squeezed.len() => {
                out.truncate(start + written);
                return Ok(out.split_off(start));
            }
            TINFLStatus::HasMoreOutput if size < most => size = (size * 4).min(most),
            TINFLStatus::HasMoreOutput => return Err(Damage::Large),
            _ => return Err(Damage::Checksum),
        }
    }
}

/// The checksum of Ethernet and zip (CRC-32/ISO-HDLC). It finds every change within 32 bits in a row,
/// so every single wrong character.
fn crc32(bytes: &[u8]) -> u32 {
    crc::Crc::<u32, crc::NoTable>::new(&crc::CRC_32_ISO_HDLC).checksum(bytes)
}

fn to_base64(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

fn from_base64(text: &str) -> Result<Vec<u8>, Damage> {
    let is_invalid = |(_, c): &(usize, char)| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_');
    if let Some((place, c)) = text.chars().enumerate().find(is_invalid) {
        return Err(Damage::Character(place + 1, c));
    }
    // The decoder refuses leftover bits that aren't zero, so no two strings decode to the same bytes.
    URL_SAFE_NO_PAD.decode(text).map_err(|_| Damage::Checksum)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_the_standard_one() {
        assert_eq!(crc32(b"123456789"), 0xCBF4_3926);
    }

    #[test]
    fn base64_is_the_standard_one() {
        for (bytes, text) in [("", ""), ("f", "Zg"), ("fo", "Zm8"), ("foo", "Zm9v"), ("foob", "Zm9vYg")] {
            assert_eq!(to_base64(bytes.as_bytes()), text);
            assert_eq!(from_base64(text).expect("valid"), bytes.as_bytes());
        }
        assert_eq!(to_base64(&[0xFB, 0xFF]), "-_8");
        assert_eq!(from_base64("Zh"), Err(Damage::Checksum));
        assert_eq!(from_base64("A"), Err(Damage::Checksum));
        assert_eq!(from_base64("Zm9v=x"), Err(Damage::Character(5, '=')));
    }

    #[test]
    fn the_beginnings_are_frozen() {
        assert_eq!(crc32(predictor::BEGINNINGS.as_bytes()), 0xB26D_CAA2);
    }

    #[test]
    fn any_bytes_come_back() {
        for length in [0usize, 1, 100, 5_000] {
            let bytes: Vec<u8> = (0..length).map(|i| (i * i / 7) as u8).collect();
            assert_eq!(unpack_bytes(&pack_bytes(&bytes)), Some(bytes));
        }
    }

    #[test]
    fn fields_and_actions_of_the_future_are_carried() {
        let text = "a = [[], [1, \"]\"], \"+\", -1e-9, true]\n[[clients]]\nname = \"c09\"\n\
                    breaker = { kind = \"half-öpen 🦀\", after = {} }\n[[clients]]\nname = \"c10\"\n\
                    [[clients]]\nname = \"c4294967295\"\n[[script]]\naction = \"melt\"";
        let tree = crate::format::plain::read(text).expect("plain");
        let packed = pack((300, Some(7)), tree.value.clone(), 1_000).expect("short");
        assert_eq!(unpack(&packed, 1_000), Ok(((300, Some(7)), tree)));
        // Words that no beginning has are spelled the same for ever.
        assert_eq!(
            packed,
            "lPEDVNkEAAAAAAAAAAf-zwFTStoH3LZ3Jtx-squTEfFZlUpEboJnCale7ajN69wYfTfJMudYqUVbwq-NbLc5l2bW1QJvJPlCvYyn36sRh3zojef3BXHYarS3-tQ4Nw"
        );
    }

    #[test]
    fn a_bomb_is_not_unpacked() {
        let spaces = miniz_oxide::deflate::compress_to_vec(&vec![b' '; 3 << 20], 1);
        assert_eq!(unpack_deflated(PLAIN, &add_checksum(DEFLATED, &spaces), 1 << 20), Err(Damage::Large));
        let zeros = Value::List(vec![Value::Integer(0).into(); 10_000]);
        assert_eq!(pack((0, None), zeros.clone(), 10_000), None);
        assert_eq!(unpack(&pack((0, None), zeros, 1 << 20).expect("it fits"), 10_000), Err(Damage::Large));
    }

    /// A checksum keeps accidents from the readers; this is what they make of bytes that got past it.
    #[test]
    #[ignore = "slow"]
    fn noise_is_read_or_refused() {
        let tree = crate::format::plain::read(&crate::format::text::write(&crate::Scenario::default()))
            .expect("plain");
        let good = verify_checksum(TOLD, &pack((0, None), tree.value.clone(), 1 << 20).expect("short"))
            .expect("sealed");
        let mut state = 1u32;
        for length in 0..300 {
            let noise: Vec<u8> = (0..length)
                .map(|_| {
                    state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                    (state >> 24) as u8
                })
                .collect();
            let _ = inflate(PLAIN, &noise, 1 << 20);
            let _ = unpack_bytes(&add_checksum(TOLD, &noise));
            let late = [&good[..length % good.len()], &noise].concat();
            for bytes in [noise, late, vec![0; length], vec![0xFF; length]] {
                let _ = unpack(&add_checksum(TOLD, &bytes), 1 << 14);
            }
        }
        for end in 0..good.len() {
            assert_ne!(unpack(&add_checksum(TOLD, &good[..end]), 1 << 20), Ok(((0, None), tree.clone())));
        }
    }
}
