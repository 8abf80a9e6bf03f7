//! Puts a second number beside a meter's: the one from before, or run A's. It also decides whether the two really differ.

use netsplit_scenario::metrics::meters::{Estimate, Reading};
use netsplit_scenario::model::Client;

use super::numbers::{Headline, Kind, Number, Tone};
use super::texts;
use crate::state::run::side::Side;
use crate::state::run::time_scale::milliseconds;
use crate::units;

/// A change is emphasised if it is larger than this many standard errors.
const SIGNIFICANT: f64 = 2.0;
/// However exactly it is measured, a smaller relative change of latency is not worth emphasis.
const NOTICEABLE: f64 = 0.05;

/// Whether a latency has changed noticeably, and by more than this many standard errors.
pub(super) fn latency_differs(before: Estimate, now: Estimate, errors: f64) -> bool {
    let noise = errors * libm::sqrt(before.variance + now.variance);
    (now.value - before.value).abs() > noise.max(NOTICEABLE * before.value)
}

/// The two-proportion z-test, except that the first failure or stale read always counts.
fn fraction_differs(before: Estimate, now: Estimate) -> bool {
    let (n, m) = (f64::from(now.samples), f64::from(before.samples));
    let pooled = (now.value * n + before.value * m) / (n + m);
    let noise = SIGNIFICANT * libm::sqrt(pooled * (1.0 - pooled) * (1.0 / n + 1.0 / m));
    before.value == 1.0 && now.value < 1.0 || (now.value - before.value).abs() > noise
}

/// Brackets a latency that lacks a client which the other has. Otherwise a cut that blocks the slowest client would seem to
/// make the cluster faster. Returns both latencies over the clients that they share.
fn match_clients(of_writes: bool, mut pair: [(&mut Number, &Reading); 2]) -> Option<(Estimate, Estimate)> {
    let measured = pair.each_ref().map(|(_, reading)| reading.measured_clients(of_writes));
    for (side, (number, _)) in pair.iter_mut().enumerate() {
        number.is_partial |= measured[1 - side].iter().any(|client| !measured[side].contains(client));
    }
    let [first, second] = pair.map(|(_, reading)| {
        reading.latency_ms(of_writes, &|client| measured.iter().all(|all| all.contains(&client)))
    });
    first.zip(second)
}

impl Headline {
    pub(super) fn compare_with(&mut self, before: &Reading, clients: &[Client]) {
        let mut first = Number::of(self.kind, before, clients);
        let Kind::Latency { of_writes } = self.kind else { return self.compare_with_fraction(first) };
        let shared = match_clients(of_writes, [(&mut first, before), (&mut self.number, &self.reading)]);
        // A mean that has lost its slowest clients is compared with the earlier mean of the same clients.
        if self.number.is_partial
            && self.number.tone == Tone::Latency
            && self.number.value() < first.value()
            && self.lacks_clients()
        {
            let measured = self.reading.measured_clients(of_writes);
            let own = Number::latency(before, of_writes, &|client| measured.contains(&client));
            first = Number { metric: String::new(), is_partial: true, ..own };
        }
        let differs = shared.is_none_or(|(before, now)| latency_differs(before, now, SIGNIFICANT));
        let differs = differs || first.tone != self.number.tone;
        self.set_before(first, differs);
    }

    fn lacks_clients(&self) -> bool {
        self.has_red_card
            || [true, false].into_iter().any(|of_writes| self.reading.unserved_clients(of_writes) > 0)
    }

    /// Without writes, every read is fresh. So consistency may rise only once the window shows that the clients are served.
    pub(super) fn withhold_false_gain(&mut self) {
        let has_risen = self
            .other
            .as_ref()
            .and_then(Number::value)
            .is_some_and(|before| self.number.value() > Some(before));
        if has_risen && (self.lacks_clients() || self.is_measuring) {
            (self.number.text, self.number.unit, self.number.tone) =
                (units::NO_SAMPLE.to_owned(), "", Tone::None);
            self.status = if self.lacks_clients() { texts::NOT_COMPARABLE } else { texts::MEASURING };
            if self.lacks_clients() && self.warning.is_empty() {
                texts::NOT_COMPARABLE.clone_into(&mut self.warning);
            }
        }
    }

    pub(super) fn compare_with_fraction(&mut self, first: Number) {
        let differs = first
            .estimate
            .zip(self.number.estimate)
            .is_none_or(|(before, now)| fraction_differs(before, now));
        self.set_before(first, differs);
    }

    pub(super) fn set_before(&mut self, first: Number, differs: bool) {
        self.is_unchanged = !differs || first.text == self.number.text;
        self.other = Some(first);
    }

    /// Makes this headline run B's, and shows run A's number next to it.
    pub(super) fn put_beside(&mut self, mut a: Self) {
        let sides = [(Side::A, &a.warning), (Side::B, &self.warning)].into_iter();
        let warnings = sides.filter(|(_, warning)| !warning.is_empty());
        self.warning = warnings
            .map(|(side, warning)| texts::of_side(side.letter(), warning))
            .collect::<Vec<_>>()
            .join("; ");
        if let Kind::Latency { of_writes } = self.kind {
            match_clients(of_writes, [(&mut a.number, &a.reading), (&mut self.number, &self.reading)]);
        }
        self.other = Some(a.number);
        self.why = self.why.or(a.why);
    }

    /// Shows the latency that a dragged node's new position would give.
    pub(super) fn predict(&mut self, estimate_ms: f64, before: Option<&Reading>) {
        let measured = Number::of(self.kind, before.unwrap_or(&self.reading), &[]);
        let text = format!("≈{}", milliseconds(estimate_ms));
        self.number =
            Number { text, unit: "ms", tone: Tone::Latency, window: measured.window, ..Number::default() };
        self.set_before(measured, true);
        (self.is_estimate, self.is_measuring) = (true, false);
    }
}
