//! The checksum of an example's former title or note. `build.rs` includes this file too, so that only the checksums are
//! part of the download.

/// 32-bit FNV-1a.
pub(crate) fn checksum(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |sum, byte| (sum ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
