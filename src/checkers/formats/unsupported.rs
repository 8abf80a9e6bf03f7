//! Recognises operations that no checker supports, such as transactions, locks and queues, so that the error
//! message can name them.

use crate::texts::files as texts;

/// Whether an operation's name means a transaction, or the start or end of one.
pub(crate) fn is_transaction(call: &str) -> bool {
    let names = ["txn", "tx", "transaction", "transfer", "begin", "commit", "abort", "rollback"];
    names.iter().any(|name| call.trim().trim_start_matches(':').eq_ignore_ascii_case(name))
}

/// Whether a word begins one step of a transaction as Elle writes it, such as `[:append 1 2]`.
pub(crate) fn is_step(word: &str) -> bool {
    matches!(word.trim_start_matches(':'), "r" | "w" | "append" | "read" | "write")
}

/// The error message for the unsupported operation `found`, where one of `known` was expected.
pub(crate) fn instead_of(found: &str, known: &str) -> String {
    match found {
        "" => known.to_owned(),
        _ if is_transaction(found) => texts::NO_TRANSACTIONS.to_owned(),
        "acquire" | "release" | "lock" | "unlock" | "try-lock" => texts::lock(known, found),
        "enqueue" | "dequeue" | "drain" | "send" | "poll" => texts::queue(known, found),
        _ => texts::unknown_call(known, found),
    }
}
