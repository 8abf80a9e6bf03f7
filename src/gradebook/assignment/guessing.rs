//! Estimates whether an assignment can be solved by guessing. A guess makes a few random changes to the
//! protocol and the nodes, as far as the assignment allows. If no guess solves it, a hill-climbing search
//! continues from the best cluster so far.

use netsplit_protocols::{Entry, profile};
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::protocol::Range;
use netsplit_sim::random::{Purpose, stream};

use super::{Part, Terms};

pub const GUESSES: u16 = 100;
/// The maximum number of attempts, counting both the guesses and the steps of the search.
pub const TRIES: u16 = 400;

/// Generates the cluster for an attempt. A guess makes up to four changes to the starting cluster. A step of
/// the search makes one or two changes to the best cluster so far.
pub(crate) fn guess(terms: &Terms, start: &Scenario, best: &Scenario, number: u16) -> Scenario {
    let mut random = stream(start.seed, Purpose::Trials, number, 0);
    let mut below = |bound: usize| random.below(bound.max(1) as u64) as usize;
    let (mut own, steps) = if number < GUESSES { (start.clone(), 4) } else { (best.clone(), 1 + number % 2) };
    for _ in 0..steps {
        let (node, group) = (below(own.nodes.len()), own.group_size());
        match (below(4), terms.free.contains(&Part::Protocol), terms.free.contains(&Part::Nodes)) {
            (0, true, _) => {
                // Goals are about a store, so broadcast and single-decree consensus aren't worth a guess.
                let is_store = |entry: &&Entry| entry.purpose() == profile::Purpose::Store;
                let stores: Vec<&Entry> = netsplit_protocols::ALL.iter().filter(is_store).collect();
                own = own.with_protocol((stores[below(stores.len())].about)().id).0;
                if !own.sites.is_empty() {
                    templates::fit_to_distances(&mut own);
                }
            }
            (1, true, _) => {
                let mut all = netsplit_protocols::find(&own.protocol.name)
                    .map(|entry| (entry.about)().parameters)
                    .unwrap_or_default();
                all.retain(|one| {
                    !one.is_flaw() && matches!(one.range, Range::Choice { .. } | Range::Replicas { .. })
                });
                if let Some(parameter) = all.get(below(all.len())) {
                    let (least, most) = parameter.range.bounds(group);
                    own.protocol.set(parameter, least + below((most - least) as usize + 1) as u64, group);
                }
            }
            (2, _, true) => own.spread_nodes(1 + below(own.nodes.len() + 2)),
            (3, _, true) if own.sites.is_empty() => {
                own.nodes[node].position = own.nodes[below(own.nodes.len())].position;
            }
            (3, _, true) => own.relocate(NodeId(node as u16).into(), SiteId(below(own.sites.len()) as u16)),
            _ => {}
        }
    }
    own
}
