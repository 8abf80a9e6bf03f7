//! Builds the runs that test a design: one for each node or site that can fail, or the scripted outage.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Coordinates, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::time::Time;
use netsplit_texts::listed;

use super::outage::Outage;
use super::{Terms, Trial, texts};

/// The schedule of every trial. Existing grades depend on these times, so they must not change.
pub const CUT_OFF: Time = Time(3_000_000_000);
pub const DESTROYED: Time = Time(5_000_000_000);
pub const MEASURED: [Time; 2] = [Time(8_000_000_000), Time(14_000_000_000)];

pub struct TestRun {
    /// Such as “n2 fails”. Empty if the trial has only one kind of run.
    pub failure: String,
    pub scenario: Scenario,
}

pub fn runs(terms: &Terms, trial: Trial, design: &Scenario) -> Result<Vec<TestRun>, String> {
    if trial == Trial::Outage {
        let steps = Outage::of(terms)?.ok_or(texts::NO_OUTAGE)?.steps_for(design, terms.site_distance_km);
        return Ok(vec![TestRun { failure: String::new(), scenario: with_steps(design, steps) }]);
    }
    let mut runs: Vec<TestRun> = Vec::new();
    for (index, (name, mut lost)) in failure_cases(trial, design).into_iter().enumerate() {
        let mut names = vec![name];
        let has_reach = trial == Trial::AnySite && terms.site_distance_km > 0 && !lost.is_empty();
        if let Some(site) = design.sites.get(index).filter(|_| has_reach) {
            let near = || sites_near(design, site.place, terms.site_distance_km);
            lost = near().flat_map(|site| design.nodes_at(site)).collect();
            let used = near().filter(|site| design.nodes_at(*site).next().is_some());
            names = used.map(|site| design.sites[site.index()].name.as_str()).collect();
        }
        let failure = match names[..] {
            _ if lost.is_empty() => String::new(),
            [one] => texts::one_fails(one),
            _ => texts::several_fail(listed(&names, "and")),
        };
        let scenario = with_failure(design, &lost);
        if runs.iter().all(|run| run.scenario != scenario) {
            runs.push(TestRun { failure, scenario });
        }
    }
    // The loss of a site without nodes is the least interesting run to watch.
    runs.put_in_order_by_key(|run| run.failure.is_empty());
    Ok(runs)
}

pub(super) fn sites_near(design: &Scenario, place: Coordinates, km: u16) -> impl Iterator<Item = SiteId> {
    design.site_ids().filter(move |site| design.sites[site.index()].place.distance_km(place) <= f64::from(km))
}

/// For each run of a trial, the name of the node or site that fails, and its nodes.
pub(super) fn failure_cases(trial: Trial, scenario: &Scenario) -> Vec<(&str, Vec<NodeId>)> {
    match trial {
        Trial::Calm | Trial::Outage => vec![("", Vec::new())],
        Trial::AnySite if !scenario.sites.is_empty() => scenario
            .site_ids()
            .zip(&scenario.sites)
            .map(|(id, site)| (&*site.name, scenario.nodes_at(id).collect()))
            .collect(),
        Trial::AnySite | Trial::AnyMachine => {
            (0..).zip(&scenario.nodes).map(|(id, node)| (&*node.name, vec![NodeId(id)])).collect()
        }
    }
}

pub(super) fn with_failure(scenario: &Scenario, lost: &[NodeId]) -> Scenario {
    let all = (0..scenario.nodes.len() as u16).map(NodeId);
    let sides = [true, false].map(|is_lost| {
        all.clone().filter(|node| lost.contains(node) == is_lost).map(Into::into).collect::<Vec<_>>()
    });
    let cut = sides.iter().all(|side| !side.is_empty()).then(|| (CUT_OFF, Action::Partition(sides.into())));
    let steps = cut.into_iter().chain(lost.iter().map(|node| (DESTROYED, Action::Wipe(*node))));
    with_steps(scenario, steps.map(|(at, action)| Step { at, action: StepAction::Do(action) }).collect())
}

pub(super) fn with_steps(scenario: &Scenario, steps: Vec<Step>) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.script.extend(steps);
    scenario.script.put_in_order_by_key(|step| step.at);
    scenario
}
