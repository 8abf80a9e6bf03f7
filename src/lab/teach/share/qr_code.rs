//! A link as a QR code that can be scanned from the back of a room. It uses the lowest level of error correction, because a few
//! large squares can be read from farther away than many small ones, and a projected code has no scratches.

use qrcodegen::{QrCode, QrCodeEcc, QrSegment, Version};

use super::texts;
use crate::units;

/// The white margin in squares (ISO/IEC 18004 asks for four).
const MARGIN: i32 = 4;
/// The capacity of the largest code in bytes: ISO/IEC 18004, version 40, level L.
pub const MOST: usize = 2_953;
/// The maximum number of squares on each side of a code that is easy to read. A 1080p camera sees a code from five times its
/// height in about 300 pixels, and a reader needs three for each square.
const FAR: i32 = 97;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    pub side: i32,
    pub path: String,
    pub words: String,
}

pub fn code(address: &str) -> Result<Code, String> {
    if super::is_incomplete(address) {
        return Err(texts::NO_CODE_WITHOUT_ADDRESS.to_owned());
    }
    let segments = QrSegment::make_segments(address);
    let (least, most) = (Version::MIN, Version::MAX);
    let code = QrCode::encode_segments_advanced(&segments, QrCodeEcc::Low, least, most, None, false);
    let code = code.map_err(|_| {
        texts::too_long_for_a_code(units::grouped(address.len() as f64), units::grouped(MOST as f64))
    })?;
    let squares = code.size();
    let mut path = String::new();
    for y in 0..squares {
        let mut x = 0;
        while x < squares {
            let from = x;
            while x < squares && code.get_module(x, y) {
                x += 1;
            }
            if x > from {
                path.push_str(&format!("M{} {}h{}v1h-{}z", from + MARGIN, y + MARGIN, x - from, x - from));
            }
            x += 1;
        }
    }
    let words = if squares <= FAR { texts::easy_code(squares) } else { texts::dense_code(squares) };
    Ok(Code { side: squares + 2 * MARGIN, path, words })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_the_smallest_that_holds_the_link() {
        // Version 10 holds 271 bytes at level L and has 57 squares; one more byte needs version 11.
        let squares = |length: usize| code(&"a".repeat(length)).expect("it fits").side - 2 * MARGIN;
        assert_eq!((squares(271), squares(272)), (57, 61));
        assert_eq!(squares(MOST), 177);
        let refusal = code(&"a".repeat(MOST + 1)).expect_err("too long");
        assert!(refusal.contains("2,954") && refusal.contains("save the scenario as a file"), "{refusal}");
    }

    #[test]
    fn the_path_is_the_code_inside_its_margin() {
        let address = "https://example.org/#/lab/1.abc";
        let made = code(address).expect("it fits");
        let code = QrCode::encode_text(address, QrCodeEcc::Low).expect("it fits");
        let mut dark = 0;
        for run in made.path.split('M').skip(1) {
            let (x, rest) = run.split_once(' ').expect("x and y");
            let (y, rest) = rest.split_once('h').expect("a length");
            let (length, _) = rest.split_once('v').expect("an end");
            let [x, y, length] = [x, y, length].map(|number| number.parse::<i32>().expect("a number"));
            assert!(x >= MARGIN && x + length <= made.side - MARGIN);
            dark += length;
            assert!(length > 0 && y >= MARGIN && y < made.side - MARGIN);
        }
        let size = code.size();
        let all: i32 = (0..size * size).map(|at| i32::from(code.get_module(at % size, at / size))).sum();
        // The plain call may raise the error correction, but not the number of squares.
        assert_eq!(made.side - 2 * MARGIN, size);
        assert!((dark - all).abs() < size * size / 4, "{dark} of {all}");
    }
}
