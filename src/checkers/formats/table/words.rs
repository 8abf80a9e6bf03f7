//! The usual words for operations and their outcomes. A `word` is in lowercase letters, and a `cell` is as
//! in the file.

use super::letters;
use crate::formats::{absent, errors};

/// The name that JSON lines has for an operation.
pub(super) fn operation(word: &str) -> Option<&'static str> {
    Some(match word {
        "read" | "get" | "r" => "read",
        "write" | "put" | "set" | "w" => "write",
        "delete" | "del" | "d" | "unlink" => "delete",
        "cas" | "compareandset" | "compareandswap" => "cas",
        "add" | "increment" => "add",
        "append" => "append",
        "insert" => "insert",
        "remove" => "remove",
        _ => return None,
    })
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::formats) enum Status {
    Succeeded,
    /// For a read or a delete, this is a proper response: the key has no value.
    NotFound,
    Failed,
    Unknown,
}

pub(in crate::formats) fn status(word: &str) -> Option<Status> {
    Some(match word {
        "" | "ok" | "success" | "succeeded" | "done" | "true" | "yes" | "200" | "201" | "204" => {
            Status::Succeeded
        }
        "fail" | "failed" | "failure" | "false" | "no" | "refused" | "rejected" => Status::Failed,
        "unknown" | "info" | "timeout" | "timedout" | "error" | "pending" => Status::Unknown,
        _ if word == "404" || absent::is_not_found(word) => Status::NotFound,
        _ => return None,
    })
}

/// Whether a response looks like an error message, such as `ERR no leader` or `connection refused`.
pub(in crate::formats) fn mentions_error(word: &str) -> bool {
    let parts = ["error", "exception", "fail", "refused", "rejected", "unavailable"];
    word.starts_with("err") || errors::is_cut_off(word) || errors::has_any(word, &parts)
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    Call,
    Return,
}

pub(super) fn phase(word: &str) -> Option<Phase> {
    match word {
        "" => None,
        "call" | "called" | "invoke" | "invoked" | "invocation" | "send" | "sent" | "request" | "req"
        | "start" | "started" | "begin" => Some(Phase::Call),
        "return" | "returned" | "ret" | "receive" | "received" | "recv" | "response" | "resp" | "res"
        | "reply" | "end" | "ended" | "finish" | "finished" | "complete" | "completed" | "ack" => {
            Some(Phase::Return)
        }
        _ => status(word).map(|_| Phase::Return),
    }
}

pub(in crate::formats) fn flag(cell: &str) -> Option<bool> {
    let is_any = |words: [&str; 2]| words.iter().any(|word| cell.eq_ignore_ascii_case(word));
    if is_any(["true", "yes"]) { Some(true) } else { is_any(["false", "no"]).then_some(false) }
}

/// Like [`flag`], but also accepts 0 and 1.
pub(super) fn bit(cell: &str) -> Option<bool> {
    match cell {
        "0" => Some(false),
        "1" => Some(true),
        _ => flag(cell),
    }
}

pub(in crate::formats) fn is_blank(cell: &str) -> bool {
    cell.is_empty() || cell.eq_ignore_ascii_case("nan") || absent::is_spelling(cell)
}

/// Whether a response is a value, as opposed to an outcome or an error.
pub(super) fn is_data(cell: &str) -> bool {
    let word = letters(cell);
    status(&word).is_none() && !mentions_error(&word) && !is_blank(cell)
}

/// Whether a read's result shows that it succeeded. Go fills the result of a failed read with zero.
pub(in crate::formats) fn is_value(found: &str) -> bool {
    found != "0" && is_data(found)
}

/// Accepts any separators, and Redis's `(integer) 2`.
pub(in crate::formats) fn is_number(cell: &str) -> bool {
    let cell = cell.strip_prefix("(integer)").unwrap_or(cell);
    cell.contains(|c: char| c.is_ascii_digit())
        && !cell.contains(|c: char| c.is_alphabetic() && !matches!(c, 'e' | 'E'))
}
