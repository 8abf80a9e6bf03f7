//! The headline for a ticket shop run from the scenes page: who was sold the seat, and who has it in the end.

use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::time::Span;

use super::texts;
use crate::design::setup::headline::listed;
use crate::state::run::Run;
use crate::units;

/// `None` if the run is about more than one seat.
pub(super) fn sentence(run: &Run, key: Key) -> Option<String> {
    let operations = &run.session.cluster().history().operations;
    let own = || operations.iter().filter(|one| run.is_client_shown(one.client));
    let is_quiet = run.session.scenario().clients.iter().all(|client| client.pace.sends_nothing());
    if !run.has_shops() || !is_quiet || run.session.is_sharded() || own().any(|one| one.call.key() != key) {
        return None;
    }
    let (seat, mut buyers, mut all) = (run.shown_key(key), Vec::new(), Vec::new());
    let mut waited = Span::ZERO;
    for (client, name) in (0..).map(ClientId).zip(&run.names.clients) {
        let tries = || own().filter(|one| one.client == client && one.call.writes().is_some());
        if let Some(sale) = tries().find(|one| matches!(one.outcome, Outcome::Written | Outcome::Swapped)) {
            waited = sale.returned?.since(sale.invoked);
            buyers.push(name.clone());
        } else if let Some(last) = tries().next_back() {
            all.push(if last.returned.is_none() { texts::waits(name) } else { texts::got_no_ticket(name) });
        }
    }
    // A shop that stores no data asks another, so it can't be out of date.
    let shops: Vec<_> = run.frame.nodes.iter().filter(|shop| run.is_replica_of(shop, key)).collect();
    let stored = shops.iter().map(|shop| shop.replica.keys.iter().rfind(|held| held.key == key));
    let holders: Vec<Option<String>> =
        stored.map(|held| held.map(|held| run.holder(Some(held.op)))).collect();
    match &buyers[..] {
        [] if all.is_empty() => {
            return holders.iter().all(Option::is_none).then(|| texts::is_free(seat));
        }
        [] => {
            all.extend(holders.iter().flatten().next().map(texts::went_through));
            return Some(all.join(" "));
        }
        [one] => all.insert(0, texts::has_bought(one, seat, units::span(waited))),
        several => all.insert(0, texts::have_bought(listed(several), seat)),
    }
    if let Some(shop) = holders.iter().position(Option::is_none) {
        all.push(texts::has_not_heard(run.node_name(shops[shop].id)));
    } else if holders.iter().any(|holder| *holder != holders[0]) {
        all.push(texts::SHOPS_DISAGREE.to_owned());
    } else if let [Some(winner), _, ..] = &holders[..] {
        all.push(texts::shops_agree(winner));
        all.extend(buyers.iter().filter(|buyer| *buyer != winner).map(|loser| texts::loses(loser, winner)));
    }
    Some(all.join(" "))
}
