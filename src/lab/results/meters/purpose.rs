//! Adapts the meters to broadcast, consensus and locks, where stale reads say little. The consistency meter shows the protocol's own
//! property instead.

use netsplit_checkers::{Verdict, VerdictKind};
use netsplit_protocols::profile::Purpose;
use netsplit_scenario::metrics::meters::{Estimate, Window};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::numbers::{Kind, Number, Tone};
use super::strips::{Label, Strip};
use super::timeline::position;
use super::{Meter, texts};
use crate::results::checks::result_label;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;

/// Does nothing in a comparison of protocols with different purposes, which need a common measure.
pub(super) fn adapt([latency, consistency, _]: &mut [Meter; 3], runs: &mut Runs, axis: Window) {
    let (sides, purpose) = (runs.sides(), runs[Side::A].session.purpose());
    let Some(main) = purpose.properties().first() else { return };
    if sides.iter().any(|side| runs[*side].session.purpose() != purpose) {
        return;
    }
    if latency.kind == (Kind::Latency { of_writes: true }) && purpose != Purpose::Lock {
        let is_consensus = purpose == Purpose::Consensus;
        if latency.reads.is_some() {
            latency.caption = if is_consensus { texts::TO_DECIDE } else { texts::TO_DELIVER };
        } else {
            latency.subtitle =
                if is_consensus { texts::TIME_TO_DECIDE } else { texts::TIME_TO_DELIVER }.to_owned();
        }
    }
    let is_violated =
        |property: &&Promise| sides.iter().any(|side| violated_at(&mut runs[*side], **property).is_some());
    // A lock can lose an update even though its own properties hold.
    let others = (purpose == Purpose::Lock).then_some(&Promise::NoLostWrites);
    let property = *purpose.properties().iter().chain(others).find(is_violated).unwrap_or(main);
    // A broadcast's properties hold even while reads are stale, so they aren't called consistency.
    let (title, subtitle) = match property {
        Promise::Agreement => (texts::CONSISTENCY, texts::AGREEMENT),
        Promise::Fencing => (texts::CONSISTENCY, texts::FENCING),
        Promise::MutualExclusion => (texts::CONSISTENCY, texts::MUTUAL_EXCLUSION),
        Promise::NoLostWrites => (texts::CONSISTENCY, texts::NO_LOST_UPDATES),
        Promise::DeliveryOrder => (texts::DELIVERY_ORDER, texts::OF_BROADCASTS),
        Promise::ConsistentSnapshot => (texts::SNAPSHOTS, texts::CONSISTENT_SNAPSHOT),
        Promise::NoRetraction => (texts::CONSISTENCY, texts::NO_RETRACTION),
        _ => (texts::CLOCKS, texts::CLOCK_CONDITION),
    };
    (consistency.title, consistency.subtitle) = (title, subtitle.to_owned());
    let Meter { headline, strip, .. } = consistency;
    (headline.other, headline.status, headline.is_measuring, headline.is_unchanged) = Default::default();
    headline.why = headline.why.filter(|_| headline.reading.forged_reads() > 0);
    *strip = Strip::default();
    let height = 100.0 / sides.len() as f64;
    for (row, &side) in sides.iter().enumerate() {
        let (violated, now) = (violated_at(&mut runs[side], property), runs[side].session.now());
        let previous = std::mem::replace(&mut headline.number, number(property, violated.is_some(), now));
        if side == Side::B {
            headline.other = Some(previous);
        }
        let subject = Subject::Violation(property.checker());
        headline.why = violated.map(|_| (side, subject)).or(headline.why);
        let (x, middle) = (|at| position(axis, at).clamp(0.0, 100.0), (row as f64 + 0.5) * height);
        strip.property_row([middle - 15.0, 30.0], x(now), violated.map(|at| (x(at), side, subject)));
        if sides.len() > 1 {
            strip.labels.push(Label { y: middle, name: side.letter().to_owned(), number: None });
        }
    }
}

fn violated_at(run: &mut Run, property: Promise) -> Option<Time> {
    let now = run.session.now();
    match run.session.check_results().iter().find(|(name, _)| *name == property.checker())? {
        // A violation that is found in the replicas' data, such as a wrong balance, has no time of its own.
        (_, Verdict::Broken(witness)) => Some(witness.at.unwrap_or(now)),
        _ => None,
    }
}

/// The result for the whole run until `now`.
fn number(property: Promise, is_violated: bool, now: Time) -> Number {
    let (result, tone) =
        if is_violated { (VerdictKind::Broken, Tone::Failed) } else { (VerdictKind::Holds, Tone::Good) };
    Number {
        metric: format!("broken.{}", property.checker()),
        estimate: Some(Estimate { value: f64::from(is_violated), variance: 0.0, samples: 1 }),
        window: Window { from: Time::ZERO, to: now },
        text: result_label(result).to_owned(),
        unit: "",
        tone,
        is_partial: false,
    }
}
