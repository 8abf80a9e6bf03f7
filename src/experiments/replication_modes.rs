//! The replication modes of the lab and of `netsplit compare`. This module collects the presets from every protocol's profile, applies one to a scenario,
//! and finds the one that describes a run.

use std::sync::LazyLock;

use netsplit_protocols::profile::{Offered, ParameterLookup, Preset, PresetValue};
use netsplit_protocols::{Entry, SINGLE_COPY};
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{ParameterValue, Step};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::protocol::{Parameter, Range};

use crate::first_leader;

/// A [`Preset`] together with its protocol.
#[derive(Debug)]
pub struct ReplicationMode {
    /// The value of `data-choice` in the menu.
    pub id: &'static str,
    pub protocol: &'static str,
    /// The phrase in the headline, such as `synchronous replication`.
    pub says: &'static str,
    pub explains: &'static str,
    /// The closest real system.
    pub system: &'static str,
    /// See [`Preset::min_replicas`].
    pub least_replicas: u16,
    phrase_with_values: fn(ParameterLookup<'_>, usize) -> Option<String>,
    settings: &'static [(&'static str, PresetValue)],
    usual_choices: &'static [(&'static str, &'static str)],
    pub offered: Offered,
    pub is_multi_leader: bool,
    pub is_data_type: bool,
    pub(crate) comparison_rank: Option<u8>,
}

/// The presets of all protocols, in the order of the menu. The first one that matches a run describes it.
pub static MODES: LazyLock<Vec<ReplicationMode>> = LazyLock::new(|| {
    let mut entries: Vec<&Entry> = netsplit_protocols::ALL.iter().collect();
    entries.put_in_order_by_key(|entry| entry.profile().menu_rank);
    let mut modes = Vec::new();
    for entry in entries {
        let protocol = (entry.about)().id;
        modes.extend(entry.profile().presets.iter().map(|preset| ReplicationMode::new(protocol, preset)));
    }
    modes
});

/// The preset of the single copy. It also describes any other protocol while each key has only one replica.
pub fn no_replication() -> &'static Preset {
    &SINGLE_COPY.profile().presets[0]
}

fn value(to: PresetValue, parameter: &Parameter, nodes: u16, replicas: u64) -> u64 {
    match to {
        PresetValue::Exactly(value) => value,
        PresetValue::Choice(id) => match &parameter.range {
            Range::Choice { of, .. } => of.iter().position(|choice| choice.id == id),
            _ => None,
        }
        .expect("a profile names only its protocol's choices") as u64,
        PresetValue::Max => parameter.range.bounds(nodes).1,
        PresetValue::Majority => replicas / 2 + 1,
    }
}

/// How many replicas each key has: as many as the sites ask for, or else `n`, or else one on every node.
fn replicas(scenario: &Scenario, n: Option<u64>) -> u64 {
    let at_site = |site: SiteId| {
        u64::from(scenario.sites[site.index()].replicas).min(scenario.nodes_at(site).count() as u64)
    };
    let at_sites: u64 = scenario.site_ids().map(at_site).sum();
    // Within a shard, the sites' numbers have already decided the size of the group.
    let asked = if at_sites > 0 && scenario.partitioning.is_none() { Some(at_sites) } else { n };
    asked.unwrap_or(u64::MAX).min(scenario.group_size().into())
}

impl ReplicationMode {
    fn new(protocol: &'static str, preset: &Preset) -> Self {
        Self {
            id: preset.id,
            protocol,
            says: preset.phrase,
            explains: preset.explanation,
            system: preset.system,
            least_replicas: preset.min_replicas,
            phrase_with_values: preset.phrase_with_values,
            settings: preset.settings,
            usual_choices: preset.usual_choices,
            offered: preset.offered,
            is_multi_leader: preset.is_multi_leader,
            is_data_type: preset.is_data_type,
            comparison_rank: preset.comparison_rank,
        }
    }

    /// The phrase in the headline of a run that is in this mode.
    pub fn phrase(&self, session: &Session) -> String {
        let lookup = |id: &str| setting(session, id).unwrap_or(0) as usize;
        (self.phrase_with_values)(&lookup, replication_factor(session) as usize)
            .unwrap_or_else(|| self.says.to_owned())
    }

    /// Whether a run has this mode's settings. With few replicas, that may be true of several modes.
    pub fn describes(&self, session: &Session) -> bool {
        self.is_set(session, session.group_size(), replication_factor(session))
    }

    pub(crate) fn sets(&self, parameter: &str) -> bool {
        self.settings.iter().any(|(id, _)| *id == parameter)
    }

    fn is_set(&self, session: &Session, nodes: u16, replicas: u64) -> bool {
        let about = session.about();
        let has_value = |(id, to): &(&str, PresetValue)| {
            let parameter = about.parameters.iter().find(|parameter| parameter.id == *id);
            parameter.map(|parameter| value(*to, parameter, nodes, replicas)) == setting(session, id)
        };
        self.protocol == about.id && self.settings.iter().all(has_value)
    }

    fn can_run(&self, scenario: &Scenario) -> bool {
        scenario.partitioning.is_none()
            || netsplit_protocols::find(self.protocol).is_some_and(|entry| entry.sharded.is_some())
    }

    fn is_offered(&self, scenario: &Scenario) -> bool {
        let fits = match self.offered {
            Offered::Always => true,
            Offered::FromThreeNodes => initial_nodes(scenario) >= 3,
            // With one node per site, a local quorum is the same as R = W = 1.
            Offered::WithSites => scenario.site_ids().any(|site| scenario.nodes_at(site).count() > 1),
            Offered::Never => false,
        };
        fits && self.can_run(scenario)
    }

    /// The scenario under this mode, and the steps that were dropped because they don't apply to it. A mode never has a
    /// deliberate flaw.
    pub fn over(&self, old: &Scenario) -> (Scenario, Vec<Step>) {
        let (mut scenario, dropped) = old.with_protocol(self.protocol);
        scenario.remove_flaws();
        let entry = netsplit_protocols::find(self.protocol);
        for &(id, choice) in entry.iter().flat_map(|entry| entry.profile().reset_by_presets) {
            if matches!(scenario.protocol.parameters.get(id), Some(ParameterValue::Choice(set)) if set == choice)
            {
                scenario.protocol.parameters.remove(id);
            }
        }
        scenario.fit_workload(&old.protocol.name);
        self.ensure_replicas(&mut scenario);
        self.apply(&mut scenario);
        scenario.fit_script_to_controller();
        if !old.sites.is_empty() && old.protocol.name != self.protocol {
            templates::fit_to_distances(&mut scenario);
        }
        (scenario, dropped)
    }

    /// Like [`Self::over`], but comparable with the other modes: a new protocol starts with the first node as its leader, and
    /// with timeouts that suit the map even if it has no sites. The mode also gets its [usual choices](Preset::usual_choices).
    pub fn led_by_first_node(&self, old: &Scenario) -> (Scenario, Vec<Step>) {
        let (mut scenario, dropped) = self.over(old);
        if old.protocol.name != self.protocol {
            first_leader::elect_first_node(&mut scenario);
            templates::fit_to_distances(&mut scenario);
        }
        for &(id, choice) in self.usual_choices {
            scenario.protocol.parameters.insert(id.to_owned(), ParameterValue::Choice(choice.to_owned()));
        }
        (scenario, dropped)
    }

    /// Raises the replication factor of sharded data to this mode's minimum, if there are enough nodes.
    pub fn ensure_replicas(&self, scenario: &mut Scenario) {
        let (has, needs) = (scenario.group_size(), self.least_replicas.min(initial_nodes(scenario) as u16));
        if let Some(partitioning) = scenario.partitioning.as_mut().filter(|_| has < needs) {
            partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(needs.into()));
        }
    }

    pub fn apply(&self, scenario: &mut Scenario) {
        let nodes = scenario.group_size();
        for (parameter, value) in self.values_in(scenario) {
            scenario.protocol.set(&parameter, value, nodes);
        }
    }

    /// The parameters that would have to change for a scenario to start in this mode, with their new values.
    pub(crate) fn changes_to(&self, scenario: &Scenario) -> Vec<(String, ParameterValue)> {
        let nodes = scenario.group_size();
        let change = |(Parameter { id, range, .. }, value): (Parameter, u64)| {
            let [wanted, default] =
                [value, range.default_value(nodes)].map(|value| ParameterValue::from_value(&range, value));
            (*scenario.protocol.parameters.get(id).unwrap_or(&default) != wanted)
                .then(|| (id.to_owned(), wanted))
        };
        self.values_in(scenario).into_iter().filter_map(change).collect()
    }

    /// The parameters that this mode sets, with their values in a cluster of the scenario's size.
    fn values_in(&self, scenario: &Scenario) -> Vec<(Parameter, u64)> {
        let Some(entry) = netsplit_protocols::find(self.protocol) else { return Vec::new() };
        let n = match entry.profile().replication_factor.and_then(|id| scenario.protocol.parameters.get(id)) {
            Some(ParameterValue::Count(n)) => Some(*n),
            _ => None,
        };
        let (nodes, replicas) = (scenario.group_size(), replicas(scenario, n));
        let with_value = |parameter: Parameter| {
            let (_, to) = self.settings.iter().find(|(id, _)| *id == parameter.id)?;
            let value = value(*to, &parameter, nodes, replicas);
            Some((parameter, value))
        };
        (entry.about)().parameters.into_iter().filter_map(with_value).collect()
    }
}

/// The nodes that aren't on standby when the run starts.
pub fn initial_nodes(scenario: &Scenario) -> usize {
    scenario.nodes.iter().filter(|node| !node.spare).count()
}

/// The modes that are worth suggesting for a scenario. With a single node all modes of a protocol behave the same, so only one is offered.
pub fn offered(scenario: &Scenario) -> Vec<&'static ReplicationMode> {
    let mut offered: Vec<&ReplicationMode> = MODES.iter().filter(|mode| mode.is_offered(scenario)).collect();
    if initial_nodes(scenario) == 1 {
        offered.dedup_by_key(|mode| mode.protocol);
    }
    offered
}

/// The modes in the lab's menus: those that are [`offered`], and then one for each other protocol that can run the scenario.
pub fn listed(scenario: &Scenario) -> Vec<&'static ReplicationMode> {
    let mut listed = offered(scenario);
    for mode in MODES.iter().filter(|mode| mode.can_run(scenario)) {
        if listed.iter().all(|other| other.protocol != mode.protocol) {
            listed.push(mode);
        }
    }
    listed
}

/// The current value of one of the protocol's parameters.
pub fn setting(session: &Session, id: &str) -> Option<u64> {
    let index = session.about().parameters.iter().position(|parameter| parameter.id == id)?;
    session.parameters(NodeId(0)).get(index).copied()
}

/// How many replicas each key has under the current settings.
pub fn replication_factor(session: &Session) -> u64 {
    match session.profile().replication_factor.and_then(|id| setting(session, id)) {
        Some(n) => replicas(session.scenario(), Some(n)),
        None => session.group_size().into(),
    }
}

pub fn current(session: &Session) -> Option<&'static ReplicationMode> {
    current_among(session, session.group_size())
}

/// Whether the map presents every node as a leader. It asks at every frame, so other protocols skip the search for their mode.
pub fn is_multi_leader(session: &Session) -> bool {
    session.profile().presets.iter().any(|preset| preset.is_multi_leader)
        && !session.is_sharded()
        && current(session).is_some_and(|mode| mode.is_multi_leader)
}

/// The mode that the current settings amount to in a group of this many nodes.
pub fn current_among(session: &Session, nodes: u16) -> Option<&'static ReplicationMode> {
    let replicas = replication_factor(session);
    // A data type says more than the way in which its state spreads.
    let matching = MODES.iter().filter(|mode| mode.is_set(session, nodes, replicas));
    matching.min_by_key(|mode| !mode.is_data_type)
}

/// The phrase for a run's mode, and the nearest real system. If no mode matches, both are the protocol's title.
pub fn words(session: &Session) -> (&'static str, &'static str) {
    let title = session.about().title;
    current(session).map_or((title, title), |mode| (mode.says, mode.system))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// R and W under the QUORUM mode. Also checks that the mode is recognised afterwards.
    fn quorums(mut scenario: Scenario) -> [u64; 2] {
        let mode = MODES.iter().find(|mode| mode.id == "quorum").expect("it is there");
        mode.apply(&mut scenario);
        let session = Session::new(scenario).expect("it is valid");
        assert_eq!(words(&session).0, mode.says);
        let values = session.parameters(NodeId(0));
        [values[0], values[1]]
    }

    #[test]
    fn the_menu_lists_protocols_by_rank() {
        let scenario = templates::with_sites("raft", &[("oslo", 2), ("paris", 1)]);
        let ids: Vec<&str> = offered(&scenario).iter().map(|mode| mode.id).collect();
        let first = "synchronous asynchronous read-replicas session-tokens failover semisynchronous raft local-quorum quorum one gossip";
        assert!(ids.join(" ").starts_with(first), "{ids:?}");
    }

    #[test]
    fn every_protocol_is_listed_but_local_quorums_need_a_site_with_two_nodes() {
        for nodes in 1..=4 {
            let modes = listed(&templates::round_robin("raft", templates::THREE_CONTINENTS, nodes));
            for id in netsplit_protocols::ALL.iter().map(|entry| (entry.about)().id) {
                assert!(modes.iter().any(|mode| mode.protocol == id), "{id} on {nodes} nodes");
            }
            assert_eq!(modes.iter().any(|mode| mode.id == "local-quorum"), nodes == 4);
        }
    }

    #[test]
    fn quorum_is_a_majority_of_the_replicas_and_not_of_the_nodes() {
        let seven = templates::with_sites("quorum", &[("oslo", 4), ("paris", 3)]);
        assert_eq!(quorums(seven.clone()), [4, 4]);
        let mut three_replicas = seven.clone();
        three_replicas.protocol.parameters.insert("n".to_owned(), ParameterValue::Count(3));
        assert_eq!(quorums(three_replicas), [2, 2]);
        let mut two_per_site = seven;
        two_per_site.sites.iter_mut().for_each(|site| site.replicas = 2);
        assert_eq!(quorums(two_per_site), [3, 3]);
    }
}
