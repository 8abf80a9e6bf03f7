//! Puts the problem on a client's card into words.

use netsplit_sim::ids::ClientId;

use super::{Trouble, texts};
use crate::map::Map;
use crate::state::run::account::clients::ClientState;
use crate::state::run::time_scale::whole_percent;

/// Such as `timed out`, `writes timed out` if its reads succeed, or `80% served`.
pub(crate) fn label(map: Map<'_>, client: ClientId, trouble: Trouble) -> String {
    let run = map.run;
    let ClientState { reads, writes, .. } = run.account.clients[client.index()];
    let label = match trouble {
        _ if trouble.is_unserved() && !reads.is_blocked() && !writes.is_blocked() => {
            return texts::served(whole_percent(served(map, client)));
        }
        Trouble::TimedOut(_) => texts::TIMED_OUT.to_owned(),
        Trouble::Refused(_) => texts::REFUSED.to_owned(),
        Trouble::Waiting { seconds, .. } => texts::waiting(seconds),
        Trouble::Forged(_) => texts::FORGED_READ.to_owned(),
        Trouble::Lost { writes, .. } => texts::lost(texts::writes(writes)),
        Trouble::Stale(_) => texts::STALE_READ.to_owned(),
        Trouble::Overwritten { writes, .. } => texts::overwritten(writes),
    };
    if writes.is_blocked() && reads.has_successes() {
        texts::only_writes(label)
    } else if reads.is_blocked() && writes.has_successes() {
        texts::only_reads(label)
    } else {
        label
    }
}

/// The client's part of the availability meter.
fn served(map: Map<'_>, client: ClientId) -> f64 {
    let run = map.run;
    let of_rate = run.account.served_rates.get(client.index()).copied().flatten();
    // The failure that makes the card red may be older than the window of the rates.
    of_rate.filter(|served| map.workspace.is_about_load() && *served < 1.0).unwrap_or_else(|| {
        let own = run.account.reading.only(&[client]);
        own.weighted_availability(&run.session.scenario().clients, None).map_or(0.0, |served| served.value)
    })
}
