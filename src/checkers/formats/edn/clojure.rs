//! Rewrites Clojure's EDN literals that the EDN library can't parse: integers of any length, the suffixes `N`
//! (big integer) and `M` (decimal), and escapes such as `\f`, `\b` and `\u1234`.
//!
//! The checkers only compare values for equality. So a long number is put in quotes, an unnecessary `N` or
//! `M` is dropped, and an escape is replaced by its character.

use std::borrow::Cow;

use crate::formats::jsonl::Problem;
use crate::recording::Recording;

/// Parses a text. If that fails, rewrites the unsupported literals and tries again.
pub(in crate::formats) fn read(
    text: &str,
    read: impl Fn(&str) -> Result<Recording, Problem>,
) -> Result<Recording, Problem> {
    read(text).or_else(|problem| match plain(text) {
        Cow::Borrowed(_) => Err(problem),
        Cow::Owned(text) => read(&text),
    })
}

/// The text with its unsupported literals rewritten. Comments are unchanged.
pub(in crate::formats) fn plain(text: &str) -> Cow<'_, str> {
    let mut all = Cow::Borrowed("");
    let (mut rest, mut kept) = (text, 0);
    while let Some(first) = rest.chars().next() {
        let begin = text.len() - rest.len();
        let length = match first {
            '"' => string(rest),
            ';' => rest.find('\n').unwrap_or(rest.len()),
            '\\' => character(rest),
            _ if is_end(first) => first.len_utf8(),
            _ => rest.find(is_end).unwrap_or(rest.len()),
        };
        let word = &rest[..length];
        rest = &rest[length..];
        let spelt = match first {
            '"' | '\\' => unescaped(word),
            _ => number(word),
        };
        let Some(spelt) = spelt else { continue };
        let all = all.to_mut();
        all.push_str(&text[kept..begin]);
        all.push_str(&spelt);
        kept = begin + length;
    }
    if kept == 0 {
        return Cow::Borrowed(text);
    }
    all + &text[kept..]
}

/// The length of a character literal. The character after the backslash always belongs to it, even if it is a
/// delimiter.
fn character(text: &str) -> usize {
    let mut rest = text.char_indices().skip(2);
    rest.find(|&(_, c)| is_end(c)).map_or(text.len(), |(end, _)| end)
}

/// The length of a string literal, including both quotes.
fn string(text: &str) -> usize {
    let mut is_escaped = false;
    let end = text.char_indices().skip(1).find(|&(_, c)| {
        let ends = c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        ends
    });
    end.map_or(text.len(), |(quote, _)| quote + 1)
}

fn is_end(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '"' | '[' | ']' | '(' | ')' | '{' | '}')
}

/// The replacement for a token, if it is a number that the library can't parse.
fn number(word: &str) -> Option<String> {
    let number = match word.strip_suffix('M') {
        Some(decimal) if decimal.contains('.') => decimal.trim_end_matches('0').trim_end_matches('.'),
        Some(whole) => whole,
        None => word.strip_suffix('N').unwrap_or(word),
    };
    let digits = number.strip_prefix(['-', '+']).unwrap_or(number);
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, "0"));
    let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number(whole) || !is_number(fraction) {
        return None;
    }
    match number.parse::<i64>() {
        _ if number.contains('.') && number == word => None,
        Ok(_) if number == word => None,
        Ok(short) => Some(short.to_string()),
        Err(_) => Some(format!("\"{number}\"")),
    }
}

/// The replacement for a string or character literal, if it has escapes that the library doesn't support.
fn unescaped(word: &str) -> Option<String> {
    match word {
        "\\formfeed" => return Some("\\\u{c}".to_owned()),
        "\\backspace" => return Some("\\\u{8}".to_owned()),
        // On their own, `\f`, `\b` and `\u` are the letters f, b and u.
        _ if word.starts_with('\\') && word.len() < 6 => return None,
        _ => {}
    }
    let (mut plain, mut rest) = (String::new(), word);
    while let Some(escape) = rest.find('\\') {
        plain.push_str(&rest[..escape]);
        rest = &rest[escape + 1..];
        let next = rest.chars().next()?;
        let units: Vec<u16> = match next {
            'f' => vec![0xc],
            'b' => vec![0x8],
            'u' => units(rest),
            _ => Vec::new(),
        };
        // Each code unit takes five characters, plus a backslash if another one follows.
        let length = if next == 'u' && !units.is_empty() { units.len() * 6 - 1 } else { next.len_utf8() };
        for c in char::decode_utf16(units.iter().copied()) {
            let c = c.unwrap_or(char::REPLACEMENT_CHARACTER);
            plain.extend(['\\'].into_iter().filter(|_| matches!(c, '"' | '\\') || word.starts_with('\\')));
            plain.push(c);
        }
        if units.is_empty() {
            plain.push('\\');
            plain.push_str(&rest[..length]);
        }
        rest = &rest[length..];
    }
    plain.push_str(rest);
    (plain != word).then_some(plain)
}

/// The UTF-16 code units of `u1234` and of the escapes directly after it, since two may form a surrogate
/// pair.
fn units(text: &str) -> Vec<u16> {
    let number = |escape: &str| u16::from_str_radix(escape.strip_prefix('u')?.get(..4)?, 16).ok();
    let mut units = Vec::new();
    let mut rest = Some(text);
    while let Some(unit) = rest.and_then(number) {
        units.push(unit);
        rest = rest.and_then(|text| text[5..].strip_prefix('\\'));
    }
    units
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unsupported_literals_are_rewritten() {
        let same = "{:value [1 -2 5.5], :a \"5N \\\" 6M\" ; 7N\n :b a5N \\f \\\" 1}";
        assert!(matches!(plain(same), Cow::Borrowed(text) if text == same));
        assert_eq!(
            plain("[5N -98765432109876543210N\n 1 98765432109876543210]"),
            "[5 \"-98765432109876543210\"\n 1 \"98765432109876543210\"]"
        );
        assert_eq!(plain("ü 5N 5M 5.00M -5.50M"), "ü 5 5 5 \"-5.5\"");
        assert_eq!(
            plain(r#"["a\f\b\n\u00fc\ud83d\ude00\u0022" \u00fc \formfeed]"#),
            "[\"a\u{c}\u{8}\\nü😀\\\"\" \\ü \\\u{c}]"
        );
        assert_eq!(plain(r#""\u12""#), r#""\u12""#, "half a character");
    }
}
