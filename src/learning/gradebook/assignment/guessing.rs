//! Estimates whether an assignment can be solved by guessing. A guess makes a few random changes of the kinds that the
//! assignment permits. If no guess solves it, a hill-climbing search continues from the best cluster so far.

use netsplit_protocols::partitioning;
use netsplit_protocols::{Entry, profile};
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::cities::CITIES;
use netsplit_scenario::model::settings::{self, Inner, Number, Setting, Visitor};
use netsplit_scenario::model::{Overrides, Partitioning};
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::protocol::{Parameter, Range};
use netsplit_sim::random::{Purpose, Random, stream};

use super::rules::{self, RETRY_SETTINGS};
use super::{Permission, Terms};

pub const GUESSES: u16 = 100;
/// The maximum number of attempts, counting both the guesses and the steps of the search.
pub const TRIES: u16 = 400;
/// How often a change is drawn again if it has no effect or isn't allowed. Counting those would make guessing look hard.
const DRAWS: usize = 20;

/// Generates the cluster for an attempt. A guess makes up to four changes to the starting cluster. A step of
/// the search makes one or two changes to the best cluster so far.
pub(crate) fn guess(terms: &Terms, start: &Scenario, best: &Scenario, number: u16) -> Scenario {
    let random = &mut stream(start.seed, Purpose::Trials, number, 0);
    let (mut own, most) = if number < GUESSES { (start.clone(), 4) } else { (best.clone(), 2) };
    let kinds: Vec<_> =
        Permission::OFFERED.iter().map(|(_, one)| *one).filter(|one| terms.permits(*one)).collect();
    for _ in 0..=number % most {
        let changed = (0..DRAWS).find_map(|_| {
            let mut new = own.clone();
            change(*pick(&kinds, random)?, &mut new, random)?;
            terms.undo_side_effects(start, &mut new);
            let is_valid = rules::check(terms, start, &new).is_ok() && netsplit_scenario::build(&new).is_ok();
            (is_valid && new != own).then_some(new)
        });
        own = changed.unwrap_or(own);
    }
    own
}

fn below(bound: usize, random: &mut Random) -> usize {
    random.below(bound.max(1) as u64) as usize
}

fn pick<'a, T>(all: &'a [T], random: &mut Random) -> Option<&'a T> {
    all.get(below(all.len(), random))
}

fn change(kind: Permission, own: &mut Scenario, random: &mut Random) -> Option<()> {
    match kind {
        Permission::Replication => {
            // Goals are about a store, so broadcast and single-decree consensus aren't worth a guess.
            let is_store = |entry: &&Entry| entry.purpose == profile::Purpose::Store;
            let stores: Vec<&Entry> = netsplit_protocols::ALL.iter().filter(is_store).collect();
            *own = own.with_protocol((pick(&stores, random)?.about)().id).0;
            if !own.sites.is_empty() {
                templates::fit_to_distances(own);
            }
        }
        Permission::Settings => {
            let (all, group) =
                ((netsplit_protocols::find(&own.protocol.name)?.about)().parameters, own.group_size());
            let parameter = pick(&all, random)?;
            own.protocol.set(parameter, value_of(parameter, group, random), group);
        }
        Permission::Sharding => change_sharding(own, random)?,
        Permission::NodeCount => own.spread_nodes(1 + below(own.nodes.len() + 3, random)),
        Permission::Placement => move_node(own, random)?,
        Permission::Hardware => set_number(random, &|name| name != "region", &mut |each| {
            own.nodes.iter_mut().for_each(|node| settings::node(node, each));
        })?,
        Permission::Retries | Permission::Clients => {
            let is_wanted = |name: &str| RETRY_SETTINGS.contains(&name) == (kind == Permission::Retries);
            set_number(random, &is_wanted, &mut |each| {
                own.clients.iter_mut().for_each(|client| settings::client(client, each));
            })?;
        }
        Permission::Network => {
            let mut quality = Overrides::full(&own.network);
            set_number(random, &|_| true, &mut |each| quality.settings(each))?;
            own.network = quality.over(&own.network);
        }
        Permission::Protocol | Permission::Nodes | Permission::Faults => return None,
    }
    Some(())
}

/// A time or a count can have a huge range, so it gets up to four times its default.
fn value_of(parameter: &Parameter, nodes: u16, random: &mut Random) -> u64 {
    let (least, mut most) = parameter.range.bounds(nodes);
    if matches!(parameter.range, Range::Time { .. } | Range::Count { .. }) {
        most = most.min(4 * parameter.range.default_value(nodes));
    }
    least + random.below(most.saturating_sub(least) + 1)
}

fn change_sharding(own: &mut Scenario, random: &mut Random) -> Option<()> {
    let (nodes, mut all) = (own.nodes.len() as u16, ShardSettings::parameters());
    match &mut own.partitioning {
        Some(chosen) if random.chance(0.5) => {
            all.extend((partitioning::find(&chosen.scheme)?.about)().parameters);
            let parameter = pick(&all, random)?;
            chosen.set(parameter, value_of(parameter, nodes, random), nodes);
        }
        old => {
            let mut parameters = old.take().map(|old| old.parameters).unwrap_or_default();
            parameters.retain(|id, _| all.iter().any(|parameter| parameter.id == id));
            *old = Some(Partitioning {
                parameters,
                ..Partitioning::new((pick(partitioning::ALL, random)?.about)().id)
            });
        }
    }
    Some(())
}

/// Half of the moves go to a site on the map, and half to any city.
fn move_node(own: &mut Scenario, random: &mut Random) -> Option<()> {
    let node = below(own.nodes.len(), random);
    if own.sites.is_empty() {
        own.nodes[node].position = pick(&own.nodes, random)?.position;
        return Some(());
    }
    let place =
        if random.chance(0.5) { pick(&own.sites, random)?.place } else { pick(CITIES, random)?.place };
    let site = own.sites.iter().position(|site| site.place == place).unwrap_or_else(|| {
        own.sites.push(own.site_at(place));
        own.sites.len() - 1
    });
    own.relocate(NodeId(node as u16).into(), SiteId(site as u16));
    Some(())
}

/// Moves one of the visited settings' sliders to a random position.
fn set_number(random: &mut Random, is_wanted: &dyn Fn(&str) -> bool, visit: Inner<'_>) -> Option<()> {
    let mut sliders = Sliders::default();
    visit(&mut sliders);
    sliders.found.retain(|one| is_wanted(one.name));
    let Setting { name, least, reach, step, .. } = *pick(&sliders.found, random)?;
    sliders.chosen = Some((name, least + step * below(((reach - least) / step) as usize + 1, random) as f64));
    visit(&mut sliders);
    Some(())
}

#[derive(Default)]
struct Sliders {
    found: Vec<Setting>,
    chosen: Option<(&'static str, f64)>,
}

impl Visitor for Sliders {
    fn number(&mut self, setting: &Setting, place: &mut dyn Number) -> bool {
        self.found.extend((setting.reach > setting.least).then_some(*setting));
        let chosen = self.chosen.filter(|(name, _)| *name == setting.name);
        chosen.inspect(|(_, value)| place.put(*value)).is_some()
    }

    fn table(&mut self, _: &'static str, is_there: bool, inner: Inner<'_>) -> bool {
        if is_there {
            inner(self);
        }
        is_there
    }
}
