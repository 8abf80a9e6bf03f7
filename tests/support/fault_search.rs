//! Runs the fault search against a planted bug, on one cluster of the swarm's trials after another.

use netsplit_experiments::fault_search::{FaultSearcher, SearchOptions, SearchResult, Tally};
use netsplit_protocols::{ALL, Entry, partitioning};
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Partitioning;
use netsplit_sim::ids::NodeId;
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Settings;
use netsplit_sim::setup::Setup;

use crate::trials::{Subject, Trial};

/// For each cluster.
const RUNS: u32 = 24;

/// The registered protocols, with this one in its place.
fn protocols_with(subject: &Subject) -> &'static [Entry] {
    let Subject { about, build, contract, calls, scheme, choices, .. } = *subject;
    let swapped = |entry: &Entry| match scheme {
        _ if (entry.about)().id != about().id => *entry,
        None if choices.is_empty() => Entry { about, build, contract, calls, ..*entry },
        _ => Entry { sharded: Some(build), ..*entry },
    };
    ALL.iter().map(swapped).collect::<Vec<_>>().leak()
}

/// The cluster of a trial, without its faults.
pub(crate) fn scenario(subject: &Subject, seed: u64) -> Scenario {
    let (Trial { setup, parameters, .. }, about) = (Trial::new(subject, seed), (subject.about)());
    let Setup { seed, sites, nodes, clients, network, keys, .. } = setup;
    let mut scenario = Scenario { seed, sites, nodes, clients, network, keys, ..Scenario::empty(about.id) };
    if let Some(layout) = parameters.layout {
        let scheme = (partitioning::ALL[usize::from(layout.scheme)].about)();
        let mut split = Partitioning::new(scheme.id);
        for (parameter, value) in ShardSettings::parameters()
            .iter()
            .chain(&scheme.parameters)
            .zip(layout.settings.values().iter().chain(&layout.own))
        {
            split.set(parameter, *value, scenario.nodes.len() as u16);
        }
        (0..)
            .zip(&mut scenario.nodes)
            .for_each(|(id, node)| node.spare = !layout.nodes.contains(&NodeId(id)));
        scenario.partitioning = Some(split);
    }
    let group = scenario.group_size();
    about
        .parameters
        .iter()
        .zip(parameters.values)
        .for_each(|(parameter, value)| scenario.protocol.set(parameter, value, group));
    scenario
}

/// The first catch within the contract, in the clusters of these seeds.
pub fn catch(subject: &Subject, mut seeds: impl Iterator<Item = u64>) -> Option<SearchResult> {
    let protocols = protocols_with(subject);
    seeds.find_map(|seed| {
        let quarry = SearchOptions { within_contract: true, seed, runs: RUNS, ..SearchOptions::default() };
        // Some settings promise nothing.
        let (hunt, mut tally) =
            (FaultSearcher::among(protocols, scenario(subject, seed), quarry).ok()?, Tally::default());
        while tally.first_violation().is_none() && tally.counted() < RUNS {
            tally.add(tally.counted(), hunt.run(tally.counted()));
        }
        tally.first_violation().map(|_| hunt.answer(&tally))
    })
}
