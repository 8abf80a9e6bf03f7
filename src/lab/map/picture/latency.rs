//! The read and write latencies on a client's label.

use super::texts;
use crate::map::layout::detail::text_width;
use crate::state::run::time_scale::milliseconds;

/// The mean latency of one client's reads, or of its writes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientLatency {
    pub of_writes: bool,
    pub ms: f64,
    /// The latency before the last change, if it was clearly different.
    pub before_ms: Option<f64>,
}

impl ClientLatency {
    /// Such as `read 0.9 → ` and `110 ms`, in the longest form that fits in this many ems.
    pub fn words(self, room: f64) -> [String; 2] {
        let [kind, initial] = if self.of_writes {
            [texts::WRITE, texts::WRITE_INITIAL]
        } else {
            [texts::READ, texts::READ_INITIAL]
        };
        let now = milliseconds(self.ms);
        let fits = |words: &[String; 2]| text_width(&words.concat(), 1.0) <= room;
        let (full, tight) = match self.before_ms.map(milliseconds) {
            Some(before) => (format!("{before} → "), format!("{before}→")),
            None => Default::default(),
        };
        [[format!("{kind} {full}"), texts::ms(&now)], [format!("{kind} {tight}"), now.clone()]]
            .into_iter()
            .find(fits)
            .unwrap_or_else(|| [format!("{initial} {tight}"), now])
    }

    /// Such as `r 57 · w 167 ms`, for a label that has one line for both. A shorter form follows.
    pub fn on_one_line(all: &[Self]) -> [String; 2] {
        match all {
            [reads, writes] => {
                let [reads, writes] = [reads.ms, writes.ms].map(milliseconds);
                [texts::both_latencies(&reads, &writes), texts::ms(format!("{reads}/{writes}"))]
            }
            [one] => [one.words(f64::MAX).concat(), texts::ms(milliseconds(one.ms))],
            _ => Default::default(),
        }
    }

    pub(super) fn spoken(self) -> String {
        let now = Self { before_ms: None, ..self }.words(f64::MAX).concat();
        match self.before_ms {
            Some(before) => texts::instead_of(now, milliseconds(before)),
            None => now,
        }
    }
}
