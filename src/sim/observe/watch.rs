//! Watching code run. The protocols are full of marks ([`ran`]), put there by the attribute `watched`: one where a
//! stretch of lines begins. While nobody watches, a mark is a look at a flag. To learn which lines handled an event,
//! replay it on a copy of the run between [`watch`] and [`seen`]. This never affects the run or its hash.
//!
//! It is kept for each thread, so that runs side by side do not see each other.

use std::cell::{Cell, RefCell};

use crate::ids::EventId;

thread_local! {
    /// Whether a watched handler is running.
    static RUNS: Cell<bool> = const { Cell::new(false) };
    /// The event whose handlers are watched; [`EventId::NONE`] for none.
    static WATCHED: Cell<EventId> = const { Cell::new(EventId::NONE) };
    static SEEN: RefCell<Vec<u32>> = const { RefCell::new(Vec::new()) };
}

/// The bits of a mark for the line. The file's number is above them.
const LINE_BITS: u32 = 11;
/// Marks the first line of a function in [`Source::lines`].
const FUNCTION: u16 = 0x8000;

/// A source file as it was compiled, and its stretches of lines that run together.
#[derive(Debug)]
pub struct Source {
    /// Its number in marks.
    pub number: u16,
    /// Within its crate.
    pub path: &'static str,
    /// In bytes.
    pub length: u32,
    pub digest: u64,
    /// The first and the last line of each stretch, in order; the first of a function has its highest bit set.
    pub lines: &'static [u16],
    /// The names of its functions, one a line.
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
    /// Its stretches, in order of their beginnings: those inside others come after them.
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

    /// Counted from 1.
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

/// A stretch of lines begins to run. Called by what the attribute `watched` writes.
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

/// The kernel is about to run a handler.
pub fn begin(cause: EventId) {
    let watched = WATCHED.get();
    RUNS.set(watched != EventId::NONE && watched == cause);
}

/// The handler has run.
pub fn end() {
    RUNS.set(false);
}

/// Watches the handlers of this event, in any run on this thread.
pub fn watch(event: EventId) {
    SEEN.take();
    WATCHED.set(event);
}

/// What ran since [`watch`], each mark once, in order.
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
    fn only_what_handles_the_event_is_seen() {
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
