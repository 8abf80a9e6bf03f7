//! Parses times that have decimals, as fixed-point numbers. Floats would round a timestamp in nanoseconds.

/// The number of decimals that are kept.
pub(super) const DECIMALS: u32 = 9;
/// The fixed-point number for 1.
pub(super) const PARTS: i128 = 10_i128.pow(DECIMALS);

/// Parses a number with a decimal point or comma, in units of 1 / [`PARTS`].
pub(super) fn number(text: &str) -> Option<i128> {
    if let Some((digits, power)) = text.split_once(['e', 'E']) {
        let (digits, power): (_, i32) = (number(digits)?, power.parse().ok()?);
        // Programs write `5e-05` with all its digits. Spreadsheets write `1.73E+12` and keep as few as three.
        if text.contains('E') && power > 2 {
            return None;
        }
        let factor = 10_i128.checked_pow(power.unsigned_abs())?;
        let number = if power < 0 { digits / factor } else { digits.checked_mul(factor)? };
        return (number.abs() < 10_i128.pow(19) * PARTS).then_some(number);
    }
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let is_negative = whole.starts_with('-');
    let parts = digits(whole.trim_start_matches('-'))?.checked_mul(PARTS)? + parts(fraction)?;
    Some(if is_negative { -parts } else { parts })
}

fn digits(text: &str) -> Option<i128> {
    // A longer number isn't a time, and would overflow when scaled.
    let is_number = text.len() < 20 && are_digits(text);
    text.parse().ok().filter(|_| is_number)
}

pub(super) fn are_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses the digits after the decimal point. Digits beyond the ninth are dropped.
fn parts(fraction: &str) -> Option<i128> {
    let padded = fraction.bytes().chain(std::iter::repeat(b'0')).take(DECIMALS as usize);
    are_digits(fraction).then(|| padded.fold(0, |parts, digit| parts * 10 + u32::from(digit - b'0')).into())
}
