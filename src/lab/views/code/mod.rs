//! The code that ran: the source of the function that handled an event, with the lines that ran marked.
//!
//! To find out which lines ran, a copy of the run replays that event ([`netsplit_scenario::session::code_trace`]). The
//! page fetches the source file when it is first needed. The program knows the digest of the file that was compiled, so
//! the view can tell whether this is the same text.

pub mod event;
pub mod highlight;

use netsplit_scenario::session::code_trace::{self, CodeTrace, TracedFunction};
use netsplit_sim::ids::EventId;
use netsplit_sim::watch::digest;

use highlight::{Line, Tint, tint};

/// While the run plays, a longer record is not copied.
pub const LONG: usize = 150_000;

#[derive(Clone, Debug, Default)]
pub struct Code {
    pub shown: Option<(EventId, Option<CodeTrace>)>,
    pub looked_ms: f64,
    pub chosen: usize,
    pub expanded: bool,
}

impl Code {
    pub fn function(&self) -> Option<&TracedFunction> {
        let functions = &self.shown.as_ref()?.1.as_ref()?.functions;
        functions.get(self.chosen).or(functions.first())
    }
}

#[derive(Debug)]
pub struct File {
    pub lines: Vec<Line>,
    pub is_compiled: bool,
}

impl File {
    pub fn new(path: &str, text: &str) -> Self {
        let is_compiled = code_trace::source(path).is_some_and(|source| {
            text.len() == source.length as usize && digest(text.as_bytes()) == source.digest
        });
        Self { lines: tint(text), is_compiled }
    }

    /// The first line of the comment above a line.
    pub fn documented(&self, from: u32) -> u32 {
        let above = self.lines.iter().take(from.saturating_sub(1) as usize).rev();
        let remarks = above.take_while(|line| line.iter().any(|(tint, _)| *tint == Tint::Comment));
        from - remarks.count() as u32
    }
}

/// Whether a line of a file ran; `None` for lines without code and for functions that were not called.
pub fn ran(functions: &[TracedFunction], path: &str, number: u32, line: &Line) -> Option<bool> {
    // Blank lines, comments and lone brackets don't run.
    let runs = line.iter().any(|(tint, text)| {
        *tint != Tint::Comment && text.chars().any(|sign| sign.is_alphanumeric() || sign == '_')
    });
    let is_around = |one: &&TracedFunction| one.path == path && (one.from..=one.to).contains(&number);
    let around = functions.iter().find(is_around).filter(|_| runs)?;
    around.executed.get((number - around.from) as usize).copied()
}

#[cfg(test)]
mod tests;
