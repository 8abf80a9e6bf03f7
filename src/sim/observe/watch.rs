//! Records which lines of a protocol handle an event. The `watched` attribute inserts a mark, which is a call
//! of [`ran`], at the start of each stretch of lines that run together. While no event is being watched, a
//! mark only tests a flag. To find out which lines handled an event, replay it on a copy of the run between
//! [`watch`] and [`seen`]. This never affects the run or its hash.
//!
//! The state is thread-local, so parallel runs don't interfere with each other.

use std::cell::{Cell, RefCell};

use crate::ids::EventId;

thread_local! {
    /// Whether a watched handler is running.
    static RUNS: Cell<bool> = const { Cell::new(false) };
    /// The event whose handlers are being watched, or [`EventId::NONE`].
    static WATCHED: Cell<EventId> = const { Cell::new(EventId::NONE) };
    static SEEN: RefCell<Vec<u32>> = const { RefCell::new(Vec::new()) };
}

/// The number of low bits of a mark that hold the line number. The higher bits hold the file's number.
const LINE_BITS: u32 = 11;
/// Marks the first line of a function in [`Source::lines`].
const FUNCTION: u16 = 0x8000;

/// A source file as it was compiled, and its stretches of lines that run together.
#[derive(Debug)]
pub struct Source {
    /// The number that identifies this file in marks.
    pub number: u16,
    /// The path, relative to the file's crate.
    pub path: &'static str,
    /// The length in bytes.
    pub length: u32,
    pub digest: u64,
    /// The first and the last line of each stretch, in order. If a stretch starts a function, its first line
    /// has the highest bit set.
    pub lines: &'static [u16],
    /// The names of the file's functions, separated by newlines.
    pub names: &'static str,
}

/// Lines of a file that run together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: u32,
    pub to: u32,
    /// The function that starts here, if any.
    pub function: Option<&'static str>,
}

impl Source {
    /// The file's stretches, sorted by their first line. A nested stretch comes after the one that contains
    /// it.
    pub fn stretches(&self) -> impl Iterator<Item = Stretch> {
        let mut names = self.names.split('\n');
        self.lines.chunks_exact(2).map(move |pair| Stretch {
            from: u32::from(pair[0] & !FUNCTION),
            to: u32::from(pair[1]),
            function: if pair[0] & FUNCTION == 0 { None } else { names.next() },
        })
    }
}

/// The number of a file, and a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mark(u32);

impl Mark {
    pub fn file(self) -> u16 {
        (self.0 >> LINE_BITS) as u16
    }

    /// The line number, counted from 1.
    pub fn line(self) -> u32 {
        self.0 & ((1 << LINE_BITS) - 1)
    }
}

/// FNV-1a over the bytes of a file.
pub fn digest(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0xcbf2_9ce4_8422_2325, |digest, byte| {
        (digest ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3)
    })
}

/// Records that a stretch of lines is starting to run. The `watched` attribute generates the calls.
#[inline(always)]
pub fn ran(mark: u32) {
    if RUNS.get() {
        note(mark);
    }
}

#[cold]
#[inline(never)]
fn note(mark: u32) {
    SEEN.with_borrow_mut(|seen| {
        if !seen.contains(&mark) {
            seen.push(mark);
        }
    });
}

/// The kernel calls this before it runs a handler for the event `cause`.
pub fn begin(cause: EventId) {
    let watched = WATCHED.get();
    RUNS.set(watched != EventId::NONE && watched == cause);
}

/// The kernel calls this after the handler has run.
pub fn end() {
    RUNS.set(false);
}

/// Watches the handlers of this event, in any run on this thread.
pub fn watch(event: EventId) {
    SEEN.take();
    WATCHED.set(event);
}

/// The marks that were reached since [`watch`] was called, in order and without duplicates.
pub fn seen() -> Vec<Mark> {
    SEEN.with_borrow(|seen| seen.iter().copied().map(Mark).collect())
}

/// Stops watching.
pub fn stop() {
    WATCHED.set(EventId::NONE);
    RUNS.set(false);
    SEEN.take();
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_watched_events_handlers_are_recorded() {
        let mark = 3 << LINE_BITS | 17;
        ran(mark);
        watch(EventId(5));
        begin(EventId(4));
        ran(mark + 1);
        end();
        begin(EventId(5));
        ran(mark);
        ran(mark + 2);
        ran(mark);
        end();
        ran(mark + 3);
        let seen = seen();
        assert_eq!(
            seen.iter().map(|mark| (mark.file(), mark.line())).collect::<Vec<_>>(),
            [(3, 17), (3, 19)]
        );
        stop();
        begin(EventId::NONE);
        ran(mark);
        end();
        assert!(super::seen().is_empty());
    }
}
