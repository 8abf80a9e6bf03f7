//! Turns bytes into text as the WHATWG Encoding Standard does: a byte order mark decides the encoding, and otherwise it is UTF-8.

use encoding_rs::{Encoding, UTF_8};

pub const OTHER_ENCODING: &str = "it isn’t UTF-8 text. Save it as UTF-8 (in Excel, as “CSV UTF-8”)";

pub struct Decoded {
    /// It has U+FFFD in place of any invalid bytes, and no byte order mark.
    pub text: String,
    pub had_errors: bool,
}

/// [`decode`], or a browser's implementation of the same standard.
pub type Decode = fn(&[u8]) -> Decoded;

pub fn decode(bytes: &[u8]) -> Decoded {
    let (text, _, had_errors) = UTF_8.decode(bytes);
    Decoded { text: text.into_owned(), had_errors }
}

/// The name of the encoding that [`decode`] uses for these bytes.
pub fn encoding(bytes: &[u8]) -> &'static str {
    Encoding::for_bom(bytes).map_or(UTF_8, |(encoding, _)| encoding).name()
}

impl Decoded {
    /// Whether the file was saved in another encoding. UTF-16 without a mark may be valid UTF-8, but no text begins with NUL.
    pub fn is_garbled(&self) -> bool {
        self.had_errors || self.text.bytes().take(2).any(|byte| byte == 0)
    }

    pub fn exact(self) -> Result<String, &'static str> {
        if self.is_garbled() { Err(OTHER_ENCODING) } else { Ok(self.text) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "name;answer\r\nŽoë;€\r\n";

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn a_byte_order_mark_decides_the_encoding() {
        let marked = format!("\u{feff}{TEXT}");
        for (bytes, name) in [
            (TEXT.into(), "UTF-8"),
            (marked.clone().into(), "UTF-8"),
            (utf16(&marked, u16::to_le_bytes), "UTF-16LE"),
            (utf16(&marked, u16::to_be_bytes), "UTF-16BE"),
        ] {
            assert_eq!((decode(&bytes).exact().as_deref(), encoding(&bytes)), (Ok(TEXT), name));
        }
    }

    #[test]
    fn no_other_encoding_is_guessed() {
        for bytes in [b"Zo\xEB".into(), utf16("Kim", u16::to_le_bytes), utf16("Kim", u16::to_be_bytes)] {
            assert_eq!(decode(&bytes).exact(), Err(OTHER_ENCODING));
        }
        assert_eq!(decode(b"Zo\xEB").text, "Zo\u{fffd}");
        assert!(!decode("Zo\u{fffd}".as_bytes()).is_garbled());
    }
}
