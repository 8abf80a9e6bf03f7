//! Finds tokens in text that mail programs, editors and course sites have wrapped, quoted or marked up.

use crate::assignment::token::{BEGINS, Token};
use crate::index::Index;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// The distinct tokens of a text, in their order. One that is cut or mangled is included, and is graded as damaged.
pub(crate) fn tokens(text: &str) -> Vec<Token> {
    let plain = without_markup(&with_base64_decoded(text));
    // A token has none of these, and each of its parts ends with a colon, so they can go everywhere. A quoted-printable
    // mail ends its broken lines with `=` (RFC 2045, section 6.7).
    let is_added = |c: char| {
        c.is_whitespace()
            || matches!(c, '>' | '=' | '\u{AD}' | '\u{200B}'..='\u{200D}' | '\u{2060}' | '\u{FEFF}')
    };
    // Word replaces two hyphens with a dash.
    let joined = plain.replace(is_added, "").replace('—', "--");
    // Phones capitalise the first letter.
    let lowercase = joined.to_ascii_lowercase();
    let is_token = |start: &usize| {
        let rest = &joined[start + BEGINS.len()..];
        let after = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        after.len() < rest.len() && after.starts_with(':')
    };
    let starts: Vec<usize> =
        lowercase.match_indices(BEGINS).map(|(start, _)| start).filter(is_token).collect();
    let (mut all, mut seen) = (Vec::new(), Index::default());
    for (start, end) in starts.iter().zip(starts.iter().skip(1).chain([&joined.len()])) {
        let token = Token::all_in(&[BEGINS, &joined[start + BEGINS.len()..*end]].concat());
        let token = token.ok().and_then(|tokens| tokens.into_iter().next()).unwrap_or_default();
        if seen.add(&token.to_string(), all.len()).len() == 1 {
            all.push(token);
        }
    }
    all
}

pub(crate) fn has_token(text: &str) -> bool {
    !tokens(text).is_empty()
}

/// Removes HTML tags, and decodes the character references that can occur in or around a token.
pub(crate) fn without_markup(text: &str) -> String {
    let mut parts = text.split('<');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        // Mail programs put a token in angle brackets, as they do with addresses.
        let is_tag = part.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '/' | '!'))
            && !part.get(..BEGINS.len()).is_some_and(|start| start.eq_ignore_ascii_case(BEGINS));
        match part.split_once('>').filter(|_| is_tag) {
            Some((_, after)) => plain.push_str(after),
            None => plain.extend(["<", part]),
        }
    }
    let mut parts = plain.split('&');
    let mut decoded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(';').and_then(|(name, after)| Some((character(name)?, after))) {
            Some((letter, after)) => decoded.extend([letter].into_iter().chain(after.chars())),
            None => decoded.extend(["&", part]),
        }
    }
    decoded
}

fn character(reference: &str) -> Option<char> {
    let number = match (reference, reference.strip_prefix('#')) {
        (_, Some(hex)) if hex.starts_with(['x', 'X']) => u32::from_str_radix(&hex[1..], 16).ok()?,
        (_, Some(decimal)) => decimal.parse().ok()?,
        ("nbsp", _) => 0xA0,
        ("shy", _) => 0xAD,
        ("amp", _) => '&'.into(),
        ("lt", _) => '<'.into(),
        ("gt", _) => '>'.into(),
        ("quot", _) => '"'.into(),
        ("mdash", _) => '—'.into(),
        _ => return None,
    };
    char::from_u32(number)
}

/// Appends the base64 parts of a saved mail (RFC 2045, section 6.8) as text.
fn with_base64_decoded(text: &str) -> String {
    let (mut lines, mut all) = (text.lines(), text.to_owned());
    while lines.any(|line| line.trim().eq_ignore_ascii_case("Content-Transfer-Encoding: base64")) {
        let body = lines.by_ref().skip_while(|line| !line.trim().is_empty()).skip(1).map(str::trim);
        let body: String = body.take_while(|line| !line.is_empty() && !line.starts_with("--")).collect();
        all.extend(["\n", &String::from_utf8_lossy(&STANDARD.decode(body).unwrap_or_default())]);
    }
    all
}
