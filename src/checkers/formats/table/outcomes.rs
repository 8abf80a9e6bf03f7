//! Decides whether an operation succeeded, by the same rules for a table's row and a JSON object.

use super::letters;
use super::words::{self, Status};
use crate::formats::unchecked::Doubt;
use crate::formats::{Builder, absent};
use crate::history::observation::Call;

/// The contents of an error field in lowercase letters, unless they mean that there was no error.
pub(super) fn error_word(text: &str) -> Option<String> {
    Some(letters(text)).filter(|word| match &**word {
        "true" | "yes" => true,
        "false" | "no" | "0" | "nil" | "none" | "null" | "nan" | "na" | "noerror" => false,
        other => words::status(other) != Some(Status::Succeeded),
    })
}

/// The status that errors imply, even if a failure was recorded.
pub(super) fn of_errors(errors: &[String]) -> Option<Status> {
    // Harnesses often record a timeout as a failure, even though the operation may have taken effect.
    if errors.iter().any(|error| words::mentions_timeout(error)) {
        return Some(Status::Unknown);
    }
    errors.iter().any(|error| words::status(error) == Some(Status::NotFound)).then_some(Status::NotFound)
}

/// The response to an operation that isn't recorded as failed. One field may hold both the values of reads and
/// the outcomes of updates.
pub(super) struct Response<'a> {
    pub(super) text: &'a str,
    pub(super) is_false: bool,
    /// Whether a field such as `exists` is false.
    pub(super) is_absent: bool,
    /// Whether another field records the outcome.
    pub(super) has_outcome: bool,
}

impl Response<'_> {
    /// `is_written` says whether the history writes a word, which makes it a real value.
    pub(super) fn status(
        &self,
        builder: &mut Builder,
        call: Call,
        is_written: impl Fn(&str) -> bool,
    ) -> Status {
        if self.is_false && matches!(call, Call::Cas { .. }) {
            return Status::Failed;
        }
        if !self.is_absent && (self.has_outcome || self.text.is_empty()) {
            return Status::Succeeded;
        }
        let word = letters(self.text);
        let is_error = || words::mentions_error(&word) && !absent::is_not_found(&word) && !is_written(&word);
        let doubt = match (call, words::status(&word)) {
            (Call::Read, _) if self.is_absent && !is_error() => return Status::NotFound,
            _ if self.has_outcome => None,
            // Only a whole word counts for a read, because discarding a real value could hide a violation.
            (Call::Read, Some(_)) if is_error() => Some(Doubt::ErrorResponse),
            (Call::Read, _) | (_, Some(Status::Succeeded)) => None,
            (Call::Cas { .. }, None) if !is_error() => Some(Doubt::CasResponse),
            (Call::Cas { .. }, _) if builder.has_word(self.text) => Some(Doubt::CasResponse),
            // A write may return its own value or the previous one.
            (Call::Write(_), Some(Status::Failed | Status::Unknown)) => {
                (!builder.has_word(self.text)).then(|| {
                    builder.unchecked.outcomes.insert(self.text.to_owned());
                    Doubt::ErrorResponse
                })
            }
            // A response alone doesn't prove that the update had no effect.
            (_, Some(Status::Failed | Status::Unknown)) | (Call::Cas { .. }, _) => Some(Doubt::ErrorResponse),
            _ => is_error().then_some(Doubt::ErrorResponse),
        };
        let Some(doubt) = doubt else { return Status::Succeeded };
        builder.doubt(doubt, self.text);
        Status::Unknown
    }
}
