//! Tests how recorded histories are read, written and checked.

mod advice;
mod evidence;
mod files;
mod final_reads;
mod foreign;
mod formats;
mod harnesses;
mod ignored_columns;
mod misreadings;
mod outcomes;
mod own_words;
mod readings;
mod recordings;
mod saved_files;
mod styles;
mod ties;
mod untimed;
pub(super) mod user_files;

use crate::Observations;
use crate::formats::{Format, Problem, Reading};

/// Reads a file's operations, without the rest of its evidence.
fn open(text: &str, reading: Reading<'_>) -> Result<(Format, Observations), Problem> {
    crate::formats::open(text, reading).map(|(format, seen)| (format, seen.observations))
}
