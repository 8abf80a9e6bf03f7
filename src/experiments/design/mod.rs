//! Changes the size of a cluster, or of its shards' groups, and keeps its replication mode: “every backup” and “a majority”
//! depend on that size. The lab's sentence calls these functions, and everything else reaches them through
//! [`crate::sweep_parameter::set_value`].
//!
//! With few replicas, several modes have the same settings. So each function takes the mode that the user has `chosen`, which
//! decides between them.

pub(crate) mod network;
pub(crate) mod script;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{ParameterValue, Parameters, Partitioning, Step, StepAction};

use crate::replication_modes::{MODES, ReplicationMode};

/// Gives the cluster this many nodes for the whole run.
pub fn resize(scenario: &mut Scenario, chosen: Option<&'static ReplicationMode>, count: usize) {
    let old = scenario.clone();
    scenario.resize_cluster(count);
    keep_mode(&old, chosen, scenario);
}

/// Gives each shard this many replicas. It does nothing without sharding.
pub fn set_replicas(scenario: &mut Scenario, chosen: Option<&'static ReplicationMode>, count: u16) {
    let old = scenario.clone();
    let is_new =
        |given: &&mut Partitioning| given.parameters.contains_key("replicas") || count != old.group_size();
    if let Some(partitioning) = scenario.partitioning.as_mut().filter(is_new) {
        // A new value is stored even if it is the default, because the default grows with the number of nodes.
        partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(count.into()));
        keep_mode(&old, chosen, scenario);
    }
}

/// The mode that a scenario starts in.
pub fn mode_of(
    scenario: &Scenario,
    chosen: Option<&'static ReplicationMode>,
) -> Option<&'static ReplicationMode> {
    let is_set = |mode: &&ReplicationMode| {
        mode.protocol == scenario.protocol.name && mode.changes_to(scenario).is_empty()
    };
    // A single node has the counts of every mode, so only its choices tell them apart.
    let ignores_a_choice = |mode: &ReplicationMode| {
        let mut choices = scenario
            .protocol
            .parameters
            .iter()
            .filter(|(_, value)| matches!(value, ParameterValue::Choice(_)));
        scenario.group_size() == 1 && !choices.all(|(id, _)| mode.sets(id))
    };
    let usual =
        || MODES.iter().filter(is_set).min_by_key(|mode| (!mode.is_data_type, ignores_a_choice(mode)));
    chosen.filter(is_set).or_else(usual)
}

/// Gives `new`, which is `old` with other nodes or shards, the mode that `old` has at its start and after each step that
/// changes its settings.
pub fn keep_mode(old: &Scenario, chosen: Option<&'static ReplicationMode>, new: &mut Scenario) {
    if old == new {
        return;
    }
    mode_of(old, chosen).inspect(|mode| mode.apply(new));
    let (mut before, mut after) = (old.clone(), new.clone());
    let mut old_script = std::mem::take(&mut before.script);
    for (old_step, new_step) in settings_in(&mut old_script).zip(settings_in(&mut new.script)) {
        before.protocol.parameters.extend(old_step.clone());
        after.protocol.parameters.extend(new_step.clone());
        new_step.extend(mode_of(&before, chosen).into_iter().flat_map(|mode| mode.changes_to(&after)));
        after.protocol.parameters.extend(new_step.clone());
    }
    // A single node has no backup to wait for.
    new.clamp_counts();
}

/// The protocol's parameters in each step that sets some of them on all nodes.
fn settings_in(script: &mut [Step]) -> impl Iterator<Item = &mut Parameters> {
    script.iter_mut().filter_map(|step| match &mut step.action {
        StepAction::Configure { node: None, parameters, .. } if !parameters.is_empty() => Some(parameters),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Session;
    use netsplit_scenario::format::text::parse;
    use netsplit_sim::ids::NodeId;
    use netsplit_sim::time::{Span, Time};

    use crate::replication_modes::setting;
    use crate::sweep_parameter::set_values;

    use super::*;

    fn three_nodes(protocol: &str, script: &str) -> Scenario {
        let nodes = "nodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }]";
        parse(&format!(
            "protocol = {{ {protocol} }}\n{nodes}\nclients = [{{ name = 'c1' }}]\nscript = [{script}]"
        ))
        .expect("it is valid")
    }

    fn quorums(scenario: &Scenario, seconds: u64) -> [Option<u64>; 2] {
        let mut session = Session::new(scenario.clone()).expect("it is valid");
        session.seek(Time::ZERO + Span::from_s(seconds), u64::MAX);
        ["r", "w"].map(|id| setting(&session, id))
    }

    #[test]
    fn a_mode_that_a_step_sets_is_kept_too() {
        let step = |at, id| format!("{{ at = '{at}', action = 'configure', parameters = {{ {id} = 2 }} }}");
        let script = format!("{}, {}", step("500ms", "r"), step("1500ms", "w"));
        let mut scenario = three_nodes("name = 'quorum', r = 1, w = 1", &script);
        resize(&mut scenario, None, 5);
        assert_eq!(
            [0, 1, 2].map(|seconds| quorums(&scenario, seconds)),
            [[1, 1], [2, 1], [3, 3]].map(|pair| pair.map(Some))
        );
    }

    #[test]
    fn a_value_that_is_set_with_a_size_overrides_the_mode_in_either_order() {
        for values in [[("w", 2.0), ("nodes", 5.0)], [("nodes", 5.0), ("w", 2.0)]] {
            let mut scenario = three_nodes("name = 'quorum'", "");
            set_values(&mut scenario, &values).expect("both parameters exist");
            assert_eq!(quorums(&scenario, 0), [Some(3), Some(2)]);
        }
    }

    #[test]
    fn a_node_that_has_joined_stays_where_it_is_or_goes_with_its_site() {
        let first = netsplit_scenario::edit::templates::with_sites("raft", &[("oslo", 2), ("paris", 1)]);
        let mut joined = first.clone();
        joined
            .sites
            .push(netsplit_scenario::model::cities::City::find("mumbai").expect("it is a city").site());
        let node = netsplit_scenario::model::Node { region: 2, ..joined.new_node() };
        assert_eq!(joined.join_node(node, Time::ZERO + Span::from_s(1)), NodeId(3));
        let [three, five] = [3, 5].map(|count| {
            let mut scenario = joined.clone();
            resize(&mut scenario, None, count);
            scenario
        });
        assert_eq!(three, first);
        assert!(five.script.is_empty() && five.nodes[3].region == 2 && five.group_size() == 5);
    }
}
