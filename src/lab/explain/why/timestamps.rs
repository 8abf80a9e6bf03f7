//! Explains how last-write-wins discarded a later write, because it got an older timestamp.

use netsplit_sim::history::Operation;
use netsplit_sim::time::{Span, Time};

use super::bars::{Bar, Look};
use super::texts;
use crate::state::run::Run;
use crate::state::run::causes::faults::Fault;
use crate::{describe, units};

/// The bars and the sentence. `None` unless `later` lost to `earlier` by its timestamp.
pub(super) fn explain_inversion(
    run: &Run,
    earlier: &Operation,
    later: &Operation,
) -> Option<(Vec<Bar>, String)> {
    let (kept, discarded) = (earlier.version?, later.version?);
    if !run.session.contract().overwrites || earlier.invoked >= later.invoked || kept <= discarded {
        return None;
    }
    let (mut bars, mut says) = (Vec::new(), String::new());
    // Only a clock that is ahead can make the earlier write win, and only one that is behind can make the later one lose.
    for (write, node, sign) in [(earlier, kept.node, 1), (later, discarded.node, -1)] {
        let at = write.returned?;
        let (from, ahead_ns, drift_ppm) = run.clock_setting(node, at);
        let is_cause = ahead_ns.signum() == sign || i64::from(drift_ppm.signum()) == sign;
        if let Some(text) = run.describe_clock(node, at).filter(|_| is_cause) {
            bars.push(Bar::of_fault(Fault { from, to: Time::MAX, text, place: Some([node.into(); 2]) }));
            says += &texts::stamped_by(run.place_name(node.into()), describe::value(write.call.writes()?));
        }
    }
    let (key, [old, new]) = (
        run.shown_key(later.call.key()),
        [earlier.call.writes()?, later.call.writes()?].map(describe::value),
    );
    bars.push(Bar::of_operation(run, earlier, Look::Plain));
    bars.push(Bar {
        text: texts::writes_but_is_discarded(key, &new),
        ..Bar::of_operation(run, later, Look::Lost)
    });
    let gap = units::span(Span(kept.counter - discarded.counter));
    Some((bars, says + &texts::older_timestamp(new, old, gap)))
}
