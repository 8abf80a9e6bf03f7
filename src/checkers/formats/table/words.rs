//! The usual words for operations and their outcomes. Each function takes a word in lowercase letters.

use crate::formats::absent;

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

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Succeeded,
    /// For a read or a delete, this is a proper response: the key has no value.
    NotFound,
    Failed,
    Unknown,
}

pub(super) fn status(word: &str) -> Option<Status> {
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

pub(super) fn mentions_timeout(word: &str) -> bool {
    ["timeout", "timedout", "deadline"].iter().any(|part| word.contains(part))
}

/// Whether a response looks like an error message, such as `ERR no leader` or `connection refused`.
pub(super) fn mentions_error(word: &str) -> bool {
    let parts =
        ["error", "exception", "fail", "refused", "rejected", "unavailable", "connreset", "connectionreset"];
    word.starts_with("err") || mentions_timeout(word) || parts.iter().any(|part| word.contains(part))
}
