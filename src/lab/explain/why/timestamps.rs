//! Explains how last-write-wins discarded a later write, because it got an older timestamp.

use netsplit_sim::history::Operation;
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::state::run::Run;
use crate::state::run::causes::fault::{Fault, FaultKind};
use crate::units;

/// The bars and the sentence. `None` unless `later` lost to `earlier` by its timestamp.
pub(super) fn explain_inversion(run: &Run, earlier: &Operation, later: &Operation) -> Option<Finding> {
    let (kept, discarded) = (earlier.version?, later.version?);
    let are_values = earlier.call.writes().and(later.call.writes()).is_some();
    if !are_values
        || !run.session.contract().overwrites
        || earlier.invoked >= later.invoked
        || kept <= discarded
    {
        return None;
    }
    let name = |write: &Operation| run.value_name(write.call.key(), write.call.writes());
    let (mut bars, mut says) = (Vec::new(), String::new());
    // Only a clock that is ahead can make the earlier write win, and only one that is behind can make the later one lose.
    for (write, node, sign) in [(earlier, kept.node, 1), (later, discarded.node, -1)] {
        let at = write.returned?;
        let (from, ahead_ns, drift_ppm) = run.clock_setting(node, at);
        let is_cause = ahead_ns.signum() == sign || i64::from(drift_ppm.signum()) == sign;
        if is_cause {
            let kind = FaultKind::Clock(node, at);
            bars.push(Bar::of_fault(run, Fault { from, to: Time::MAX, kind, place: Some([node.into(); 2]) }));
            says += &texts::stamped_by(run.place_name(node.into()), name(write));
        }
    }
    bars.extend([Bar::of_request(run, earlier, Look::Plain), Bar::of_request(run, later, Look::Lost)]);
    says += &texts::older_timestamp(
        name(later),
        name(earlier),
        units::span(Span(kept.counter - discarded.counter)),
    );
    Some(Finding { bars, says, ..Finding::default() })
}
