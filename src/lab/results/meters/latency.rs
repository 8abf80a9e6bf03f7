//! The latency meter's numbers: one for writes and one for reads.

use netsplit_scenario::metrics::meters::Reading;
use netsplit_sim::setup::{Mix, Pace};

use super::numbers::{self, Headline, Kind};
use super::sharding_code::SHARDING;
use super::strips::Source;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;

/// The latency of reads, or of writes.
pub(super) struct Latency {
    pub(super) of_writes: bool,
    pub(super) headline: Headline,
    /// The requests that count, if some shards are left out.
    pub(super) included: Option<Vec<Source>>,
}

/// The kinds to show, as values of `of_writes`, with writes first. A workload of only one kind has only that number.
pub(super) fn kinds(runs: &Runs, sources: &[Source]) -> &'static [bool] {
    let occurs = |of_writes: bool| {
        let is_in = |mix: Mix| {
            let writes = Mix { read: 0, scan: 0, query_all: 0, ..mix };
            writes != if of_writes { Mix::default() } else { mix }
        };
        sources.iter().any(|source| {
            let clients = &runs[source.side].session.scenario().clients;
            // A silent client's mix says nothing about the requests that the user or the script sends through it.
            let mut sent = source.requests.iter().filter(|request| request.is_write == of_writes);
            clients.iter().any(|client| client.pace != Pace::Silent && is_in(client.mix))
                || sent.any(|request| clients[request.client.index()].pace == Pace::Silent)
        })
    };
    match (occurs(true), occurs(false)) {
        (true, false) => &[true],
        (false, true) => &[false],
        _ => &[true, false],
    }
}

/// `before` is the reading from before the incident or the last change.
pub(super) fn measure(
    of_writes: bool,
    runs: &mut Runs,
    sources: &[Source],
    before: Option<&Reading>,
) -> Latency {
    let excluded =
        SHARDING.get().and_then(|code| (code.excluded)(runs, sources[0].windows.before, of_writes));
    let included = excluded.as_ref().map(|excluded| {
        let mut included = sources.to_vec();
        for source in &mut included {
            let run = &runs[source.side];
            excluded.remove_from(&mut source.requests, run);
            source.readings = numbers::readings(&source.requests, run.session.scenario(), &source.windows);
        }
        included
    });
    let of_source = |source| numbers::headline(Kind::Latency { of_writes }, source, &[]);
    let mut each = included.as_deref().unwrap_or(sources).iter().map(of_source);
    let mut headline = each.next_back().expect("there is at least one run");
    match (each.next(), before, &excluded) {
        (Some(of_a), ..) => headline.put_beside(of_a),
        (None, Some(before), Some(excluded)) => {
            let run = &mut runs[Side::A];
            let mut requests = run.session.requests(before.window);
            excluded.remove_from(&mut requests, run);
            headline.compare_with(&Reading::by_load(&requests, run.session.scenario(), before.window), &[]);
        }
        (None, Some(before), None) => headline.compare_with(before, &[]),
        (None, None, _) => {}
    }
    if let Some(excluded) = excluded {
        // Without some shards, the numbers are no longer metrics of the command line.
        headline.excluded = excluded.names;
        for number in headline.other.iter_mut().chain([&mut headline.number]) {
            (number.metric, number.is_partial) = (String::new(), true);
        }
    }
    Latency { of_writes, headline, included }
}
