//! The notation of textbooks and exercises: `P1: W(x)a R(y)NIL`, with the operations of each process in order and no times.
//!
//! - The value follows the brackets, directly or after `=`, `:`, `:=`, an arrow or `returns`; or it is inside them: `W(x,a)`, `W(x=a)`.
//! - `write` and `read` (or `put`, `set`, `get`) may be spelt out, and `D(x)` or `delete(x)` deletes.
//! - A subscript may name the process in place of a label: `W1(x)a R2(x)a`.
//! - Commas, semicolons, bars, dashes and arrows between operations mean nothing, and neither does their position on the line.

use super::invisible::has_no_width;
use super::spelling::{exact_number, letters};
use super::{Builder, Name, absent, full_width, jepsen};
use crate::formats::jsonl::Problem;
use crate::history::observation::{Call, Observations, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

/// How many lines are searched for an operation, since the wording of an exercise may come first.
const FIRST_LINES: usize = 12;

pub(super) fn is_textbook(text: &str) -> bool {
    let mut lines = text.lines().filter(|line| !line.trim().is_empty()).take(FIRST_LINES);
    lines.any(|line| has_operations(&plain(line)))
}

pub(super) fn read(text: &str) -> Result<Recording, Problem> {
    let mut builder = Builder::new(text)?;
    add(&mut builder, text)?;
    Ok(builder.finish_untimed())
}

pub(super) fn add(builder: &mut Builder, text: &str) -> Result<(), Problem> {
    // The process whose line may continue on the next one.
    let mut process = None;
    for (number, line) in (1..).zip(text.lines()) {
        builder.line = number;
        let line = plain(line);
        let rest = skip(&line);
        let is_empty = label(rest).map_or(rest, |(_, after)| skip(after)).is_empty();
        let has_begun = !builder.observations.operations.is_empty();
        if is_empty || has_operations(&line) || (has_begun && line.contains([':', '(', '['])) {
            operations(builder, &line, &mut process)?;
        } else {
            builder.observations.notes.push(texts::line_skipped(number, excerpt(rest)));
        }
    }
    Ok(())
}

/// Whether keys start at 0, as in many books: a read finds a 0 that no process writes, and no read finds nothing.
pub(super) fn starts_at_zero(seen: &Observations) -> bool {
    let is_zero = |value: Option<_>| value.is_some_and(|value| seen.value_name(value) == "0");
    let all = || seen.operations.iter();
    let is_written = |key| all().any(|write| write.key == key && write.call.writes().is_some_and(is_zero));
    all().all(|read| read.found() != Some(None))
        && all().any(|read| read.found().is_some_and(is_zero) && !is_written(read.key))
}

/// A line without its comment, its invisible characters and the marks of Markdown and LaTeX, and with ASCII for subscripts
/// and full-width characters.
fn plain(line: &str) -> String {
    let line = ["#", "//"].iter().fold(line, |line, mark| line.split(mark).next().unwrap_or(line));
    let digit = |c: char| (c as u32).checked_sub('₀' as u32).and_then(|digit| char::from_digit(digit, 10));
    let kept = line.chars().filter(|&c| !has_no_width(c) && !matches!(c, '*' | '`' | '$'));
    kept.map(|c| digit(c).unwrap_or_else(|| full_width::to_ascii(c))).collect()
}

fn has_operations(line: &str) -> bool {
    let rest = skip(line);
    head(label(rest).map_or(rest, |(_, after)| skip(after))).is_some()
}

fn operations(builder: &mut Builder, line: &str, process: &mut Option<String>) -> Result<(), Problem> {
    let mut rest = skip(line);
    let mut is_first = true;
    while !rest.is_empty() {
        let (word, after_word) = word(rest);
        if let Some(head) = head(rest) {
            // After `P1:` a subscript may just count the operations, but a label such as `H1:` names the whole history.
            let is_process = |label: &String| label.starts_with(['P', 'p']);
            let subscript = (!head.subscript.is_empty()).then(|| format!("P{}", head.subscript));
            let Some(process) = process.clone().filter(is_process).or(subscript).or_else(|| process.clone())
            else {
                return builder.expected("", texts::PROCESS_LABEL);
            };
            rest = operation(builder, process, &head, (line.len() - rest.len()) as u64)?;
        } else if !is_first && matches!(letters(word).as_str(), "ok" | "ack") {
            rest = after_word;
        } else if let Some((name, after)) =
            label(rest).filter(|(_, after)| is_first || after.starts_with(':'))
        {
            (*process, rest) = (Some(name.to_owned()), after);
        } else if ends_a_transaction(word) {
            return builder.expected("", texts::NO_TRANSACTIONS);
        } else {
            return builder.expected("", texts::and_found(texts::TEXTBOOK_OPERATION, excerpt(rest)));
        }
        (rest, is_first) = (skip(rest), false);
    }
    Ok(())
}

/// Adds an operation, and returns the text after it.
fn operation<'t>(
    builder: &mut Builder,
    process: String,
    head: &Head<'t>,
    column: u64,
) -> Result<&'t str, Problem> {
    let inside = head.inside.split_once([',', '=', '←']);
    let (key, value, rest) = match inside.map(|(key, value)| (key.trim_end_matches(':'), value)) {
        Some((key, value)) => (key, Some(value), head.after),
        None if head.verb == Verb::Delete => (head.inside, None, head.after),
        None => match value(head.after) {
            Some((value, rest)) => (head.inside, Some(value), rest),
            // With a single register, `W(1)` has only a value.
            None => ("", exact_number(head.inside).map(|_| head.inside), head.after),
        },
    };
    let value = match value.map(|value| value.trim().trim_matches(QUOTES)).filter(|value| !value.is_empty()) {
        _ if head.verb == Verb::Delete => None,
        Some(value) if absent::is_spelling(value) => None,
        Some(value) => {
            builder.value(exact_number(value).map_or_else(|| Name::Text(value.to_owned()), Name::Number))
        }
        // Schedules of transactions are written without values.
        None if rest.split(|c: char| !c.is_alphanumeric()).any(ends_a_transaction) => {
            return builder.expected("", texts::NO_TRANSACTIONS);
        }
        None => return builder.expected("", texts::value_after(head.text)),
    };
    let (call, outcome) = match head.verb {
        Verb::Read => (Call::Read, Outcome::Read(value)),
        Verb::Write | Verb::Delete => (Call::Write(value), Outcome::Done),
    };
    let key = Some(key.trim().trim_matches(QUOTES)).filter(|key| !key.is_empty()).unwrap_or(jepsen::ONLY_KEY);
    let key = builder.key(Name::Text(key.to_owned()));
    builder.call(Name::Text(process), key, call, column)?.outcome = outcome;
    Ok(rest)
}

const QUOTES: [char; 6] = ['"', '\'', '“', '”', '‘', '’'];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Read,
    Write,
    Delete,
}

/// An operation up to its closing bracket, such as `W1(x)`.
struct Head<'t> {
    text: &'t str,
    verb: Verb,
    subscript: &'t str,
    inside: &'t str,
    after: &'t str,
}

fn head(text: &str) -> Option<Head<'_>> {
    let (verb, rest) = text.split_at(text.find(|c: char| !c.is_ascii_alphabetic())?);
    let verb = match verb.to_ascii_lowercase().as_str() {
        "r" | "rd" | "read" | "get" => Verb::Read,
        "w" | "wr" | "write" | "put" | "set" => Verb::Write,
        "d" | "del" | "delete" => Verb::Delete,
        _ => return None,
    };
    let (subscript, rest) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && !"_{}".contains(c))?);
    let (inside, after) = rest.trim_start().strip_prefix(['(', '['])?.split_once([')', ']'])?;
    // A bracket that was never closed must not swallow the next operation.
    (!inside.contains(['(', '['])).then(|| Head {
        text: &text[..text.len() - after.len()],
        verb,
        subscript: subscript.trim_matches(['_', '{', '}']),
        inside: inside.trim(),
        after,
    })
}

/// The value after the brackets, and the text after it.
fn value(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    let signs = [":=", "==", "=>", "->", "<-", "=", ":", "→", "⇒", "←", "/", "returns ", "returned "];
    let text = signs.iter().find_map(|sign| text.strip_prefix(sign)).unwrap_or(text).trim_start();
    if let Some(quoted) = text.strip_prefix(QUOTES) {
        return quoted.split_once(QUOTES);
    }
    let is_negative =
        text.strip_prefix('-').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    let (unsigned, after) = word(&text[usize::from(is_negative)..]);
    let is_something_else =
        head(text).is_some() || after.starts_with(':') && !after.starts_with(":ok") || unsigned == "ok";
    (!unsigned.is_empty() && !is_something_else).then(|| text.split_at(text.len() - after.len()))
}

/// The name of a process and the text after it: up to three words before a colon, or one word before an operation.
fn label(text: &str) -> Option<(&str, &str)> {
    let is_name = |name: &&str| {
        name.split_whitespace().count() <= 3
            && name.chars().all(|c| c.is_alphanumeric() || c.is_whitespace() || "_-".contains(c))
    };
    let (first, after) = word(text);
    match text.find(':').map(|colon| &text[..colon]).filter(is_name) {
        _ if first.is_empty() => None,
        Some(name) => Some((name.trim_end(), &text[name.len()..])),
        None => head(skip(after)).map(|_| (first, after)),
    }
}

fn word(text: &str) -> (&str, &str) {
    let is_part = |c: char| c.is_alphanumeric() || "_.⊥∅".contains(c);
    let word = &text[..text.find(|c| !is_part(c)).unwrap_or(text.len())];
    text.split_at(word.trim_end_matches('.').len())
}

fn skip(text: &str) -> &str {
    text.trim_start_matches(|c: char| c.is_whitespace() || ",;:|.-–—─=>→⇒•&\\".contains(c))
}

/// `commit`, `abort`, `C` or `c1`
fn ends_a_transaction(word: &str) -> bool {
    let word = word.trim_end_matches(|c: char| c.is_ascii_digit()).to_ascii_lowercase();
    matches!(word.as_str(), "c" | "commit" | "abort" | "rollback")
}

fn excerpt(text: &str) -> String {
    let mut chars = text.trim_end().chars();
    let shown: String = chars.by_ref().take(30).collect();
    if chars.next().is_some() { shown + "…" } else { shown }
}
