//! The availability meter of a run that is about the load, where it is the fraction of the offered rate that is
//! served in time.
//!
//! The usual availability counts a refused request only once it is overdue, so it would lag behind the rates.

use netsplit_scenario::metrics::meters::throughput::{Throughput, Timeliness};
use netsplit_scenario::metrics::meters::{DEADLINE, Estimate, Request, Window};

use super::numbers::{Headline, Kind, Number, Tone, culprit};
use super::texts;
use crate::state::run::Run;
use crate::state::run::account::rates;
use crate::state::run::account::windows::Windows;
use crate::state::run::side::{PerSide, Side};
use crate::state::run::time_scale::whole_percent;

pub(super) type Bases = PerSide<Option<Basis>>;

/// The rates behind one run's availability.
pub(super) struct Basis {
    pub(super) window: Window,
    /// The availability before the last change.
    pub(super) before: Option<Number>,
}

/// Measures `headline` again, in the throughput meter's window. Returns `None` and leaves it as it is if the
/// rates could hide an outage.
pub(super) fn remeasure(
    headline: &mut Headline,
    run: &mut Run,
    side: Side,
    windows: &Windows,
) -> Option<Basis> {
    let ((window, is_refusing), now) = (rates::for_availability(run, windows)?, run.session.now());
    let measure = |requests: &[Request], window, now, is_refusing, of_writes: Option<bool>| {
        let mut tally = Timeliness::default();
        for request in requests.iter().filter(|one| of_writes.is_none_or(|kind| one.is_write == kind)) {
            tally.add(request, window, now);
        }
        let value = f64::from(tally.served(is_refusing)) / f64::from(tally.offered);
        let estimate =
            (tally.offered > 0).then_some(Estimate { value, variance: 0.0, samples: tally.offered });
        Number::fraction("", estimate, window, Tone::Failed)
    };
    let requests = run.session.requests(window);
    let [number, writes, reads] =
        [None, Some(true), Some(false)].map(|kind| measure(&requests, window, now, is_refusing, kind));
    let total = number.value()?;
    headline.warning = match writes.value().zip(reads.value()) {
        // In a small sample, the requests in flight can put both parts on one side of the total.
        Some((writes, reads)) if total < 1.0 && (writes.min(reads)..=writes.max(reads)).contains(&total) => {
            texts::by_kind(whole_percent(writes), whole_percent(reads))
        }
        _ => String::new(),
    };
    let why = culprit(Kind::Availability, &requests, window).map(|subject| (side, subject));
    (headline.why, headline.number) = (why.or(headline.why).filter(|_| total < 1.0), number);
    // Requests that were in flight at the change may have failed because of it, so each earlier window is
    // measured as it was at its end.
    let before = windows.before.map(rates::steady).map(|window| {
        let requests = run.session.requests(window);
        // In a short window, no refused request was overdue yet.
        let was_short = Throughput::of(&requests, window, now).falls_short();
        measure(&requests, window, window.to, was_short && window.to.since(window.from) <= DEADLINE, None)
    });
    Some(Basis { window, before })
}
