//! The window of the throughput meter. While that meter is shown, the availability meter and the clients' cards use its window
//! too, and give the fraction of the offered rate that is served in time.

use netsplit_scenario::metrics::meters::throughput::Timeliness;
use netsplit_scenario::metrics::meters::{DEADLINE, Window};
use netsplit_sim::time::Span;

use super::clients::ClientState;
use super::windows::Windows;
use crate::state::run::Run;
use crate::state::run::load_view::total_rate;

const TRANSIENT: Span = Span::from_s(1);

/// While nodes refuse requests, it is the nodes' window, so that their rates add up to the meter's.
pub(crate) fn shown(run: &Run, windows: &Windows) -> Window {
    if run.load.refused(&run.frame) > 0.0 {
        run.load.window
    } else if windows.is_settled {
        steady(windows.recent)
    } else {
        windows.trailing
    }
}

/// Leaves out the start of a window, because after a change, queues first fill or drain and keys move.
pub(crate) fn steady(window: Window) -> Window {
    Window { from: window.from + TRANSIENT.min(Span(window.to.since(window.from).0 / 2)), ..window }
}

/// The window, and whether nodes refuse requests. `None` if the rates could hide an outage.
pub(crate) fn for_availability(run: &Run, windows: &Windows) -> Option<(Window, bool)> {
    let (window, now) = (shown(run, windows), run.session.now());
    // A client that waits for each response offers nothing while it is blocked.
    total_rate(&run.paces_before(now + Span(1))).filter(|rate| *rate > 0.0)?;
    let is_refusing = run.load.refused(&run.frame) > 0.0;
    // No request of a young window can be overdue yet.
    (is_refusing || now.since(window.from) > DEADLINE).then_some((window, is_refusing))
}

/// The served fraction of each client's rate. Empty unless a card needs it.
pub(super) fn served_by_client(run: &mut Run) -> Vec<Option<f64>> {
    let now = run.session.now();
    let is_needed = run.account.clients.iter().any(ClientState::is_partly_served);
    let basis = is_needed.then(|| for_availability(run, &Windows::for_rates(run, now))).flatten();
    let Some((window, is_refusing)) = basis else { return Vec::new() };
    let mut tallies = vec![Timeliness::default(); run.account.clients.len()];
    for request in run.session.requests(window) {
        tallies[request.client.index()].add(&request, window, now);
    }
    let served = |tally: &Timeliness| {
        (tally.offered > 0).then(|| f64::from(tally.served(is_refusing)) / f64::from(tally.offered))
    };
    tallies.iter().map(served).collect()
}
