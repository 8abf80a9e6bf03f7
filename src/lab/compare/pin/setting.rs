//! Finds a numeric setting of the design by its control's name.

use netsplit_scenario::model::Lock;
use netsplit_sim::ids::ClientId;

use crate::design::setup::controls::{AppliesFrom, Control, Field};
use crate::design::setup::settings::{self, Settings};
use crate::state::run::Run;

/// These change the requests rather than the design, and so does the mix of operations. The number of keys and the
/// share of writes do too, but the book makes claims about them.
const OF_REQUESTS: [&str; 7] = ["clients", "seed", "scan_keys", "zipf", "tenants", "exponent", "doubling_ms"];

/// `None` if the run has no such setting, or if the setting is locked or has no slider.
pub(super) fn find(run: &Run, name: &str) -> Option<Control> {
    if run.is_scripted() || run.has_shops() || OF_REQUESTS.contains(&name) || name.starts_with("mix_") {
        return None;
    }
    let client = (!run.names.clients.is_empty()).then_some(Settings::Client(ClientId(0)));
    [Settings::Protocol, Settings::Sharding, Settings::Cluster].into_iter().chain(client).find_map(|of| {
        let control = settings::controls(run, of).into_iter().find(|control| control.name == name)?;
        let is_of_clients = Some(of) == client;
        let is_load = is_of_clients && control.takes == AppliesFrom::Now;
        let is_locked = run.is_locked(Lock::Time)
            || run.is_locked(if is_of_clients { Lock::Workload } else { Lock::Protocol });
        let has_slider = matches!(control.field, Field::Number { least, reach, .. } if reach > least);
        (has_slider && !is_load && !is_locked).then_some(control)
    })
}
