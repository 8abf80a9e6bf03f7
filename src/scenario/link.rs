//! The scenario as the end of an address: a version, a point, and its packed text.
//!
//! The text is the scenario's own ([`crate::text`]) with two more fields in front: `until_ms`, the instant to show,
//! and `hash`, the run's hash there. The number in front is the version of the packing: 2 for a scenario with sites, which
//! an older page then says that it can't open, and 1 for all others. Links are read for ever: what a version means may
//! never change, and a test opens the links in `golden/links.txt`.
//!
//! Whatever is pasted gives a scenario or a problem. A link with one changed character never gives another scenario,
//! because the checksum finds it.

use netsplit_sim::time::{Span, Time};

use crate::fields::{Reader, span};
use crate::limits;
use crate::packing::{Damage, Dictionary, PLAIN, WITH_SITES, pack, unpack};
use crate::texts::problems as texts;
use crate::tree::{Table, Tree, Value};
use crate::{Built, Problem, Scenario};

#[derive(Clone, Debug, PartialEq)]
pub struct Shared {
    pub scenario: Scenario,
    /// The instant to show.
    pub until: Time,
    /// The hash of the run at that instant, if it is known.
    pub hash: Option<u64>,
}

/// The version of a scenario's link, and the words that it starts from.
fn version(has_sites: bool) -> (&'static str, Dictionary) {
    if has_sites { ("2", WITH_SITES) } else { ("1", PLAIN) }
}

/// Writes the payload of a link: version, point and base64url, without `#` or address. Fails if it would be too long.
pub fn encode(shared: &Shared) -> Result<String, Problem> {
    let mut fields = vec![("until_ms".to_owned(), crate::write::number(shared.until.as_ms()).into())];
    if let Some(hash) = shared.hash {
        fields.push(("hash".to_owned(), Value::Text(format!("{hash:016x}")).into()));
    }
    fields.extend(crate::write::scenario(&shared.scenario));
    let text = crate::plain::write(&fields);
    let too_long = |what: &str| Err(Problem::whole(texts::run_is_too_long(what)));
    if text.len() > limits::TEXT_BYTES {
        return too_long(texts::MORE_THAN_1_MIB);
    }
    let (version, words) = version(!shared.scenario.sites.is_empty());
    let link = format!("{version}.{}", pack(words, text.as_bytes()));
    if link.len() > limits::LINK_CHARACTERS {
        return too_long(texts::MORE_THAN_64_KIB);
    }
    Ok(link)
}

/// Reads a link: a whole address, its fragment or its payload, also if a mail or a chat has wrapped it.
pub fn decode(link: &str) -> Result<Shared, Vec<Problem>> {
    open(link).map(|(shared, _)| shared)
}

/// Like [`decode`], with the scenario built.
pub(crate) fn open(link: &str) -> Result<(Shared, Built), Vec<Problem>> {
    let whole = |message| vec![Problem::whole(message)];
    let (has_sites, text) = unwrap(&payload(link)).map_err(whole)?;
    let mut tree = crate::plain::read(&text)?;
    let own = take_own_fields(&mut tree);
    let reader = Reader::default();
    let mut fields = reader.table("", &own);
    let until: Option<Span> = fields.need_value("until_ms", texts::SINCE_START, span);
    let hash = fields.value("hash", texts::HASH, |value| match value {
        Value::Text(text) if text.len() == 16 => u64::from_str_radix(text, 16).ok(),
        _ => None,
    });
    let until = until.unwrap_or_default();
    if until.0 > limits::TIME.0 {
        let most = texts::at_most_a_day(limits::TIME.as_ms());
        reader.add(None, "until_ms", texts::only_expected(most));
    }
    let problems = reader.problems();
    if !problems.is_empty() {
        return Err(problems);
    }
    let (scenario, built) = crate::text::read(&tree)?;
    // The checksum does not cover the version.
    if scenario.sites.is_empty() == has_sites {
        return Err(whole(texts::DAMAGED.to_owned()));
    }
    Ok((Shared { scenario, until: Time(until.0), hash }, built))
}

/// Splits off the fields that belong to the link and not to the scenario.
fn take_own_fields(tree: &mut Tree) -> Tree {
    let Value::Table(fields) = &mut tree.value else { return Tree::from(Value::Table(Table::new())) };
    let all = std::mem::take(fields);
    let (own, rest) = all.into_iter().partition(|(name, _)| matches!(name.as_str(), "until_ms" | "hash"));
    *fields = rest;
    Tree::from(Value::Table(own))
}

/// The payload in an address: what follows `#`, and the last `/` there. Mails and chats wrap long addresses, write
/// `%23` for `#`, and put them in brackets or quotes or at the end of a sentence: all of that is removed.
fn payload(link: &str) -> String {
    // Some chats put invisible characters between the letters.
    let is_unseen = |c| matches!(c, '\u{AD}' | '\u{200B}'..='\u{200D}' | '\u{2060}' | '\u{FEFF}');
    let decoded = percent_decoded(&percent_decoded(link)).replace(is_unseen, "");
    // Links are ASCII. Anything else stays as it was written, so that the problem can name it.
    let link = if decoded.is_ascii() { decoded } else { link.replace(is_unseen, "") };
    // A broken line may end with `=` and the next one, if quoted, begin with `>`.
    let lines = link.lines().map(|line| line.trim().trim_start_matches('>').trim_end_matches('='));
    let link: String = lines.flat_map(str::chars).filter(|c| !c.is_whitespace()).collect();
    let fragment = link.rsplit_once('#').map_or(&*link, |(_, fragment)| fragment);
    let last = fragment.rsplit_once('/').map_or(fragment, |(_, last)| last);
    let last = last.split(['?', '&']).next().unwrap_or(last);
    let is_around = |c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_';
    // A version without a payload keeps its point.
    let end = last.trim_end_matches(is_around).len().max(last.find('.').map_or(0, |point| point + 1));
    last[..end].trim_start_matches(is_around).to_owned()
}

/// Everything but letters, digits and `-_.` as codes (RFC 3986).
pub fn percent_encoded(text: &str) -> String {
    let one = |byte: u8| match byte {
        b'-' | b'_' | b'.' => char::from(byte).to_string(),
        byte if byte.is_ascii_alphanumeric() => char::from(byte).to_string(),
        byte => format!("%{byte:02X}"),
    };
    text.bytes().map(one).collect()
}

/// Replaces codes such as `%23` by their characters, and leaves everything else as it is.
pub fn percent_decoded(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        // A number may have a sign, a code may not.
        let digits = part.get(..2).filter(|digits| !digits.starts_with('+'));
        match digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
            Some(code) => bytes.extend([&[code], &part.as_bytes()[2..]].concat()),
            None => bytes.extend([b"%", part.as_bytes()].concat()),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// From payload to text, and whether its version has sites; or what is wrong with it.
fn unwrap(payload: &str) -> Result<(bool, String), String> {
    if payload.len() > limits::LINK_CHARACTERS {
        return Err(texts::link_is_too_long(limits::LINK_CHARACTERS, payload.len()));
    }
    let parts = payload.split_once('.');
    let numbered = parts.filter(|(version, _)| version.bytes().all(|byte| byte.is_ascii_digit()));
    let Some((number, packed)) = numbered else {
        return Err(texts::NO_RUN.to_owned());
    };
    let Some(has_sites) = [false, true].into_iter().find(|has_sites| version(*has_sites).0 == number) else {
        return Err(texts::newer_link(format_args!("{number:?}")));
    };
    let bytes = unpack(version(has_sites).1, packed, limits::TEXT_BYTES).map_err(|damage| match damage {
        Damage::Character(place, c) => {
            // Counted in the payload, with the two characters of the version.
            texts::wrong_character(place + 2, format_args!("{c:?}"))
        }
        Damage::Short => texts::CUT_SHORT.to_owned(),
        Damage::Checksum => texts::DAMAGED.to_owned(),
        Damage::Large => texts::UNPACKS_TOO_LARGE.to_owned(),
    })?;
    let text = String::from_utf8(bytes).map_err(|_| texts::NO_TEXT.to_owned())?;
    Ok((has_sites, text))
}
