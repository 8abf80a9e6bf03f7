//! Decodes UTF-8, UTF-16 and Windows-1252, which are the encodings that spreadsheets and course sites write.

/// Windows-1252 from 0x80 to 0x9F. Elsewhere it equals Unicode (WHATWG Encoding Standard, index-windows-1252).
const WINDOWS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8D}Ž\u{8F}\u{90}‘’“”•–—˜™š›œ\u{9D}žŸ";

/// `None` if the bytes aren't text.
pub(super) fn text(bytes: &[u8]) -> Option<String> {
    let text = match bytes {
        [b'%', b'P', b'D', b'F', ..] => return None,
        // Without a byte order mark, a table's first letters show the order.
        [0xFF, 0xFE, ..] | [1..=0xFF, 0, 1..=0xFF, 0, ..] => utf16(bytes, u16::from_le_bytes),
        [0xFE, 0xFF, ..] | [0, 1..=0xFF, 0, 1..=0xFF, ..] => utf16(bytes, u16::from_be_bytes),
        _ => eight_bit(bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes)),
    };
    let text = text.trim_start_matches('\u{feff}').trim_end_matches(['\0', '\u{1a}']);
    // A stray NUL doesn't make a file binary, but a tenth of a compressed file's bytes are control characters.
    let controls = || text.bytes().filter(|byte| *byte < b' ' && !byte.is_ascii_whitespace()).count();
    (!text.contains('\0') || controls() <= 1 + text.len() / 100).then(|| text.replace('\0', ""))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units: Vec<u16> = bytes.as_chunks().0.iter().copied().map(unit).collect();
    String::from_utf16_lossy(&units)
}

/// Reads UTF-8, and any byte that isn't valid UTF-8 as Windows-1252. Joined files may mix the two.
pub(super) fn eight_bit(bytes: &[u8]) -> String {
    let windows =
        |byte: &u8| WINDOWS.chars().nth(usize::from(byte.wrapping_sub(0x80))).unwrap_or(char::from(*byte));
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(windows));
    }
    text
}
