//! Random sites, and what happens to them.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Coordinates, Node, Site, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::SiteId;
use netsplit_sim::sites::SiteAction;
use proptest::prelude::*;

fn place() -> impl Strategy<Value = Coordinates> {
    (super::number(-90.0, 90.0), super::number(-180.0, 180.0))
        .prop_map(|(latitude, longitude)| Coordinates { latitude, longitude })
}

/// As often none as some.
pub(super) fn sites() -> BoxedStrategy<Vec<Site>> {
    let some = proptest::collection::vec((place(), 0u16..4), 1..4).prop_map(|places| {
        let site = |(n, (place, replicas))| Site { name: format!("s{n}"), place, replicas };
        places.into_iter().enumerate().map(site).collect()
    });
    prop_oneof![Just(Vec::new()), some].boxed()
}

/// Puts everybody at one of the sites in turn, if there are any.
pub(super) fn settle(scenario: &mut Scenario) {
    let count = scenario.sites.len() as u16;
    for (place, client) in (0u16..).zip(&mut scenario.clients) {
        client.region = place.checked_rem(count).unwrap_or(0);
    }
    for (place, node) in (0u16..).zip(&mut scenario.nodes) {
        node.region = place.checked_rem(count).unwrap_or(node.region);
    }
    // A scenario is invalid if only spares may store data. The first node is never a spare.
    let may_store =
        |node: &Node| scenario.sites.get(usize::from(node.region)).is_some_and(|site| site.replicas > 0);
    let mut storing = scenario.nodes.iter().filter(|node| may_store(node)).peekable();
    if storing.peek().is_some() && storing.all(|node| node.spare) {
        scenario.sites[0].replicas = 1;
    }
}

pub(super) fn actions(sites: usize) -> Vec<BoxedStrategy<StepAction>> {
    let what = prop_oneof![
        Just(SiteAction::CutOff),
        Just(SiteAction::Rejoin),
        Just(SiteAction::Lose),
        Just(SiteAction::BringBack),
        place().prop_map(SiteAction::Move),
    ];
    let any = (0..sites.max(1) as u16, what)
        .prop_map(|(site, what)| StepAction::Do(Action::Site(SiteId(site), what)));
    if sites == 0 { Vec::new() } else { vec![any.boxed()] }
}
