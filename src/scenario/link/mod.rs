//! Encodes a scenario as the payload of a link: a version number, a dot, and the packed scenario.
//!
//! The payload also has the time to show, and the run's hash at that time. The version is that of the
//! [`packing`]: 3 is written, and 1 and 2 (with sites) are only read. Old links must keep working, so
//! the meaning of a version never changes, and a test opens the links in `frozen/`.
//!
//! Any input decodes to either a scenario or a problem. A link with one changed character never gives a different
//! scenario, because the checksum detects it.

pub mod packing;

use netsplit_sim::time::{Span, Time};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::format::fields::{Reader, span};
use crate::format::tree::{Table, Tree, Value};
use crate::format::{text, upgrade};
use crate::link::packing::{Damage, Moment, PLAIN, WITH_SITES, pack, unpack, unpack_deflated};
use crate::model::limits;
use crate::problem::texts;
use crate::{Built, Problem, Scenario};

#[derive(Clone, Debug, PartialEq)]
pub struct SharedRun {
    pub scenario: Scenario,
    /// The instant to show.
    pub until: Time,
    /// The hash of the run at that instant, if it is known. An earlier revision's hash is dropped, because today's simulator gives another.
    pub hash: Option<u64>,
}

/// Writes the payload of a link: version, dot and base64url, without `#` or address. Fails if it would be too long.
pub fn encode(shared: &SharedRun) -> Result<String, Problem> {
    let too_long = |what: &str| Err(Problem::general(texts::run_is_too_long(what)));
    let fields = Value::Table(crate::format::write::scenario(&shared.scenario));
    let Some(packed) = pack((shared.until.0, shared.hash), fields, limits::TEXT_BYTES) else {
        return too_long(texts::MORE_THAN_1_MIB);
    };
    let link = format!("3.{packed}");
    if link.len() > limits::LINK_CHARACTERS {
        return too_long(texts::MORE_THAN_64_KIB);
    }
    Ok(link)
}

/// Reads a link: a whole address, its fragment or its payload, also if a mail or a chat has wrapped it.
pub fn decode(link: &str) -> Result<SharedRun, Vec<Problem>> {
    decode_and_build(link).map(|(shared, _)| shared)
}

/// The scenario of a link, or its first problem.
pub fn open(link: &str) -> Result<Scenario, String> {
    let first = |problems: Vec<Problem>| problems.first().map(ToString::to_string).unwrap_or_default();
    decode(link).map(|shared| shared.scenario).map_err(first)
}

/// Reads the link of a run that someone made by changing the run of `origin`. If both are of earlier revisions, it gets the
/// upgrade of `origin`, so that the two differ only in what that person changed.
pub fn decode_variant(link: &str, origin: &str) -> Result<Scenario, Vec<Problem>> {
    let (_, mut tree) = unwrap(&payload(link))?;
    if let Some(revision) = earlier_revision(origin).filter(|_| upgrade::is_earlier(&tree)) {
        tree = upgrade::at_revision(tree, revision);
    }
    text::read(&tree).map(|(scenario, _)| scenario)
}

/// Whether a link was made with an earlier revision, so that its figures may differ from those that its sender saw.
pub fn is_earlier(link: &str) -> bool {
    earlier_revision(link).is_some()
}

fn earlier_revision(link: &str) -> Option<u8> {
    upgrade::earlier_revision(&unwrap(&payload(link)).ok()?.1)
}

/// Like [`decode`], with the scenario built.
pub(crate) fn decode_and_build(link: &str) -> Result<(SharedRun, Built), Vec<Problem>> {
    let payload = payload(link);
    let ((until, hash), tree) = unwrap(&payload)?;
    if until > limits::TIME.0 {
        let message = texts::only_expected(texts::at_most_a_day(limits::TIME.as_ms()));
        return Err(vec![Problem { line: None, field: "until_ms".to_owned(), message }]);
    }
    let (scenario, built) = text::read(&tree)?;
    let hash = hash.filter(|_| !upgrade::is_earlier(&tree));
    // The checksum is the same for versions 1 and 2.
    if payload.starts_with(if scenario.sites.is_empty() { "2." } else { "1." }) {
        return Err(whole(texts::DAMAGED));
    }
    Ok((SharedRun { scenario, until: Time(until), hash }, built))
}

/// In versions 1 and 2, the moment is two fields in front of the scenario's.
fn take_moment(tree: &mut Tree) -> Result<Moment, Vec<Problem>> {
    let own = take_own_fields(tree);
    let reader = Reader::default();
    let mut fields = reader.table("", &own);
    let until: Option<Span> = fields.require_value("until_ms", texts::SINCE_START, span);
    let hash = fields.value("hash", texts::HASH, |value| match value {
        Value::Text(text) if text.len() == 16 => u64::from_str_radix(text, 16).ok(),
        _ => None,
    });
    let problems = reader.problems();
    if problems.is_empty() { Ok((until.unwrap_or_default().0, hash)) } else { Err(problems) }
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
pub fn payload(link: &str) -> String {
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
    // A version without a payload keeps its dot.
    let end = last.trim_end_matches(is_around).len().max(last.find('.').map_or(0, |point| point + 1));
    last[..end].trim_start_matches(is_around).to_owned()
}

/// Everything but letters, digits and `-_.` as codes (RFC 3986).
pub fn percent_encoded(text: &str) -> String {
    const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
    utf8_percent_encode(text, ENCODED).collect()
}

/// Replaces codes such as `%23` by their characters, and leaves everything else as it is.
pub fn percent_decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

fn whole(message: impl Into<String>) -> Vec<Problem> {
    vec![Problem::general(message.into())]
}

/// Unpacks a payload.
fn unwrap(payload: &str) -> Result<(Moment, Tree), Vec<Problem>> {
    if payload.len() > limits::LINK_CHARACTERS {
        return Err(whole(texts::link_is_too_long(limits::LINK_CHARACTERS, payload.len())));
    }
    let parts = payload.split_once('.');
    let numbered = parts.filter(|(version, _)| version.bytes().all(|byte| byte.is_ascii_digit()));
    let (version, packed) = numbered.ok_or_else(|| whole(texts::NO_RUN))?;
    let damaged = |damage| match damage {
        // Counted in the payload, with the two characters of the version.
        Damage::Character(place, c) => whole(texts::wrong_character(place + 2, format_args!("{c:?}"))),
        Damage::Short => whole(texts::CUT_SHORT),
        Damage::Checksum => whole(texts::DAMAGED),
        Damage::Large => whole(texts::UNPACKS_TOO_LARGE),
    };
    let words = match version {
        "1" => PLAIN,
        "2" => WITH_SITES,
        "3" => {
            let (moment, tree) = unpack(packed, limits::TEXT_BYTES).map_err(damaged)?;
            return Ok((moment, upgrade::stored(tree)));
        }
        _ => return Err(whole(texts::newer_link(format_args!("{version:?}")))),
    };
    let bytes = unpack_deflated(words, packed, limits::TEXT_BYTES).map_err(damaged)?;
    let mut tree = crate::format::plain::read(&String::from_utf8(bytes).map_err(|_| whole(texts::NO_TEXT))?)?;
    Ok((take_moment(&mut tree)?, upgrade::stored(tree)))
}
