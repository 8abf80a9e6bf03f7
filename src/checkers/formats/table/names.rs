//! The usual names of a table's columns and of JSON's fields. Both use these lists, so that a history means
//! the same in either format.

use super::columns::Column;
use crate::texts::files as texts;

/// Each column, with its description and its usual names. `--columns` uses the first name. A name may have a
/// suffix such as `time` or `id`.
pub(super) const USUAL: [(Column, &str, &[&str]); 9] = [
    (Column::Client, texts::WHO, &["client", "process", "session", "thread", "worker", "user"]),
    (
        Column::Start,
        texts::CALLED,
        &["start", "call", "begin", "invoke", "invoked", "called", "started", "request"],
    ),
    (
        Column::End,
        texts::RETURNED,
        &["end", "return", "finish", "returned", "ended", "finished", "completed", "response"],
    ),
    (
        Column::Op,
        texts::OPERATION,
        &["op", "operation", "f", "function", "type", "kind", "action", "method", "command", "cmd", "optype"],
    ),
    (Column::Key, texts::KEY, &["key", "register", "object", "item", "k"]),
    (Column::Value, texts::VALUE, &["value", "val", "argument", "arg", "input", "v"]),
    (
        Column::Result,
        texts::RESULT,
        &["result", "status", "outcome", "ok", "state", "success", "succeeded", "statuscode"],
    ),
    (Column::Found, texts::FOUND, &["found", "out", "output", "read"]),
    (Column::Duration, texts::DURATION, &["duration", "latency", "elapsed", "took", "dur", "rtt"]),
];
/// These may hold an outcome or a returned value, so their contents decide.
pub(in crate::formats) const RESPONSES: [&str; 9] =
    ["response", "resp", "res", "reply", "result", "output", "out", "return", "returned"];
/// In a column with such a name, true or 1 means that the operation succeeded.
#[rustfmt::skip]
pub(super) const SUCCESSES: [&str; 14] = [
    "ok", "success", "succeeded", "successful", "committed", "acked", "ack", "acknowledged", "applied", "accepted", "confirmed",
    "written", "saved", "persisted",
];
/// In a column with such a name, true or 1 means that the operation didn't succeed.
pub(super) const FAILURES: [&str; 6] = ["failed", "failure", "aborted", "rejected", "refused", "rolledback"];
pub(super) const ERRORS: [&str; 7] =
    ["error", "err", "errmsg", "errormsg", "exception", "errormessage", "errorcode"];
pub(super) const TIMEOUTS: [&str; 2] = ["timeout", TIMED_OUT];
/// This may also be 0 or 1, whereas a `timeout` of 1 is a setting.
pub(super) const TIMED_OUT: &str = "timedout";
/// A counter's value before or after an addition.
pub(in crate::formats) const SUMS: [&str; 6] = ["sum", "total", "old", "new", "oldvalue", "newvalue"];
/// These are sums only inside a response.
pub(super) const COUNTS: [&str; 4] = ["count", "counter", "balance", "current"];
pub(super) const EXPECTED: [&str; 2] = ["expected", "old"];
pub(super) const NEW: [&str; 1] = ["new"];
pub(super) const SWAPPED: [&str; 2] = ["swapped", "applied"];
pub(super) const EXISTS: [&str; 2] = ["found", "exists"];
pub(super) const FINAL: [&str; 1] = ["final"];
pub(super) const QUERY: [&str; 1] = ["query"];
pub(super) const INSTANTS: [&str; 5] = ["time", "ts", "t", "date", "when"];
/// With the suffix `id`, these connect a return to its call.
pub(super) const REQUESTS: [&str; 6] = ["request", "req", "op", "operation", "call", "correlation"];
/// Names that mean something only together with their parent's, as in `client.id` or `request.time`.
pub(super) const GENERIC: [&str; 7] = ["id", "name", "time", "at", "ns", "us", "ms"];

/// Each column's description and its usual names, for the manual.
pub fn usual_columns() -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
    USUAL.into_iter().map(|(_, description, names)| (description, names))
}

/// Whether a column with this name qualifies an operation in a known way, as `final` does.
pub(super) fn has_own_meaning(name: &str) -> bool {
    [&SWAPPED[..], &EXISTS, &FINAL, &TIMEOUTS].iter().any(|names| names.contains(&name))
}

/// The names that a sum may have inside a response.
pub(in crate::formats) fn nested_sums() -> impl Iterator<Item = &'static str> {
    ["value"].into_iter().chain(SUMS).chain(COUNTS)
}
