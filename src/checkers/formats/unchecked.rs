//! Keeps track of the values that updates returned, because a history has no place for them.

use super::Builder;
use super::spelling::letters;
use super::table::words::{self, Status};
use crate::history::observation::Call;
use crate::texts::files as texts;

/// A note about the first result of each kind.
#[derive(Default)]
pub(super) struct Unchecked {
    pub(super) sum: Option<String>,
    pub(super) other: Option<String>,
}

impl Builder {
    /// Records the result of an acknowledged update in the current line.
    pub(super) fn update_returned(&mut self, call: Call, result: &str) {
        if result.is_empty() || result.eq_ignore_ascii_case("ok") {
            return;
        }
        let place = || match &*self.file {
            "" => texts::line_number(self.line),
            file => texts::line_of_file(self.line, file),
        };
        if matches!(call, Call::Add(_)) && words::is_number(result) {
            self.unchecked.sum.get_or_insert_with(|| texts::sums_ignored(result, place()));
        } else if self.unchecked.other.is_none()
            && call.writes().is_none_or(|written| self.observations.text(written) != result)
            && words::status(&letters(result)) != Some(Status::Succeeded)
            && !words::is_blank(result)
        {
            let start: String = result.chars().take(40).collect();
            self.unchecked.other = Some(texts::results_ignored(start, place()));
        }
    }
}
