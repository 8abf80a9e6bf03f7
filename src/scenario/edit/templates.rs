//! Templates for new scenarios: nodes spread over cities, with a client in each city.

use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{Failover, Mix, Pace, Position};
use netsplit_sim::time::Span;

use crate::model::cities::City;
use crate::model::names::Names;
use crate::model::{Client, Node, ParameterValue, Scenario};

/// One outage takes down all nodes.
pub const ONE_CITY: &[&str] = &["frankfurt"];
/// The cities are close, so a majority is close too.
pub const ONE_REGION: &[&str] = &["frankfurt", "paris", "london"];
/// Every majority spans an ocean.
pub const THREE_CONTINENTS: &[&str] = &["ashburn", "london", "tokyo"];
pub const THE_WORLD: &[&str] =
    &["boardman", "ashburn", "sao-paulo", "london", "frankfurt", "cape-town", "mumbai", "singapore", "tokyo"];

/// A client's timeout, in one-way delays.
const CLIENT_TIMEOUT: u64 = 30;

/// The first three are the characters of the drawn scenes.
pub(super) const PEOPLE: [&str; 9] = ["Ada", "Bo", "Chie", "Dev", "Eva", "Femi", "Gita", "Hao", "Ines"];

/// A complete demonstration cluster. Nodes are assigned to these cities in turn, and each city has a client that reads
/// and writes at a rate that suits the distances.
pub fn round_robin(protocol: &str, cities: &[&str], machines: usize) -> Scenario {
    let mut scenario = with_sites(protocol, &cities.iter().map(|city| (*city, 1)).collect::<Vec<_>>());
    scenario.spread_nodes(machines);
    (scenario.seed, scenario.network.jitter) = (7, Jitter::Exponential { mean_ms: 0.3 });
    // With a single key, writes would conflict even without a fault.
    scenario.keys = 6;
    scenario.nodes.iter_mut().for_each(|node| node.service = Span::from_us(150));
    let way = longest_delay(&scenario);
    for (client, name) in scenario.clients.iter_mut().zip(PEOPLE) {
        client.name = name.to_owned();
        client.mix = Mix { read: 1, write: 1, ..Mix::default() };
        // Clients don't wait for responses, so a leader that is cut off keeps appending to its log.
        client.pace = Pace::Open { per_second: libm::ceil(400.0 / way.as_ms()) };
        client.timeout = way * CLIENT_TIMEOUT;
    }
    fit_to_distances(&mut scenario);
    scenario
}

/// The given number of nodes in each city, named n1, n2 and so on, and one client per city, named c1, c2 and so on.
/// Cities that [`City::find`] doesn't know are skipped.
pub fn with_sites(protocol: &str, cities: &[(&str, usize)]) -> Scenario {
    let mut scenario = Scenario::empty(protocol);
    for (city, machines) in cities.iter().filter_map(|(name, machines)| Some((City::find(name)?, machines))) {
        let region = scenario.sites.len() as u16;
        scenario.sites.push(city.site());
        for _ in 0..*machines {
            let name = format!("n{}", scenario.nodes.len() + 1);
            scenario.nodes.push(Node { region, ..Node::new(name, Position::default()) });
        }
        let name = format!("c{}", scenario.clients.len() + 1);
        scenario.clients.push(Client {
            region,
            failover: Failover::OwnSite,
            ..Client::new(name, Position::default())
        });
    }
    scenario
}

/// A lower bound, because within a city, processing and jitter take longer than the distance.
const SHORTEST: Span = Span::from_ms(3);

/// The longest one-way delay between two sites, in whole milliseconds.
pub fn longest_delay(scenario: &Scenario) -> Span {
    let from = |one| scenario.site_ids().map(move |other| scenario.site_delay(one, other));
    let longest = scenario.site_ids().flat_map(from).max().unwrap_or_default();
    Span::from_ms(libm::ceil(longest.as_ms()) as u64).max(SHORTEST)
}

/// Like [`longest_delay`], but it also allows for plain positions, links with their own delays, and slow nodes.
fn slowest_hop(scenario: &Scenario) -> Span {
    let ends = Names::of(scenario).endpoints();
    let distances = ends.iter().flat_map(|from| ends.iter().map(|to| scenario.distance_km(*from, *to)));
    let farthest = scenario.network.floor(distances.fold(0.0, f64::max));
    let links = scenario.links.iter().map(|link| {
        link.quality.over(&scenario.network).floor(scenario.distance_km(link.between[0], link.between[1]))
    });
    // Heartbeats cost service time too, so frequent ones would overload a slow node. Each shard has its own.
    let messages = if scenario.partitioning.is_some() { 40 } else { 10 };
    let work = scenario.nodes.iter().map(|node| node.service * messages + node.fsync);
    let slowest = links.chain(work).fold(farthest, Span::max);
    Span::from_ms(libm::ceil(slowest.as_ms()) as u64).max(longest_delay(scenario))
}

/// Raises the clients' timeouts that are too short for the distances.
pub fn fit_client_timeouts(scenario: &mut Scenario) {
    let hop = slowest_hop(scenario);
    // A forwarded read that waits for two rounds of confirmations takes seven hops.
    for client in scenario.clients.iter_mut().filter(|client| client.timeout < hop * 10) {
        client.timeout = (hop * CLIENT_TIMEOUT).min(Span::from_s(60)).max(client.timeout);
    }
}

/// Sets the protocol's timeouts and routing to suit the distances, as its profile specifies. Without sites, no timeout becomes
/// shorter than its default.
pub fn fit_to_distances(scenario: &mut Scenario) {
    let Some(entry) = netsplit_protocols::find(&scenario.protocol.name) else { return };
    let (profile, delay, nodes) = (entry.profile(), slowest_hop(scenario), scenario.group_size());
    for &(id, choice) in profile.wide_area_choices {
        scenario.protocol.parameters.insert(id.to_owned(), ParameterValue::Choice(choice.to_owned()));
    }
    for parameter in (entry.about)().parameters {
        if let Some((_, times)) = profile.scaled_timeouts.iter().find(|(id, _)| *id == parameter.id) {
            let (lowest, highest) = parameter.range.bounds(nodes);
            let shortest =
                if scenario.sites.is_empty() { parameter.range.default_value(nodes) } else { lowest };
            scenario.protocol.set(&parameter, (delay * *times).0.clamp(shortest, highest), nodes);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn layouts_run_under_every_protocol() {
        for entry in netsplit_protocols::ALL {
            let id = (entry.about)().id;
            for (cities, machines) in [
                (ONE_CITY, vec![3]),
                (ONE_REGION, vec![2, 2, 1]),
                (THREE_CONTINENTS, vec![1; 3]),
                (THE_WORLD, vec![1; 9]),
            ] {
                let layout = round_robin(id, cities, machines.iter().sum());
                crate::build(&layout).unwrap_or_else(|problems| panic!("{id}: {problems:?}"));
                let found: Vec<usize> = layout.site_ids().map(|site| layout.nodes_at(site).count()).collect();
                assert_eq!(found, machines);
            }
        }
    }
}
