//! Who decides, in plain words: protocols with the settings that people know them by, and a system that works like that.

use netsplit_scenario::model::{ParameterValue, Step, StepAction};
use netsplit_scenario::{Scenario, Session, layouts};
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::protocol::Parameter;

use crate::texts::headline as texts;

/// What a parameter is set to in a cluster of any size.
#[derive(Clone, Copy, Debug)]
enum To {
    Exactly(u64),
    /// As many as it can be.
    All,
    /// Of a key's replicas, which may be fewer than the nodes.
    Majority,
}

#[derive(Debug)]
pub(crate) struct Rule {
    pub(crate) protocol: &'static str,
    settings: &'static [(&'static str, To)],
    pub(crate) says: &'static str,
    pub(crate) system: &'static str,
    /// Others are only recognised.
    offered: bool,
    needs_sites: bool,
}

const fn rule(
    protocol: &'static str,
    settings: &'static [(&'static str, To)],
    says: &'static str,
    system: &'static str,
) -> Rule {
    Rule { protocol, settings, says, system, offered: true, needs_sites: false }
}

/// The first one that fits a run describes it, so the last of each protocol is the most general.
pub(crate) static RULES: &[Rule] = &[
    rule("primary-backup", &[("acks", To::All)], texts::EVERY_COPY, texts::SYNCHRONOUS),
    Rule {
        offered: false,
        ..rule(
            "primary-backup",
            &[("acks", To::Exactly(0)), ("failover", To::Exactly(1))],
            texts::ONE_FIRST,
            texts::SENTINEL,
        )
    },
    rule("primary-backup", &[("acks", To::Exactly(0))], texts::ONE_FIRST, texts::ASYNCHRONOUS),
    rule("primary-backup", &[("acks", To::Exactly(1))], texts::ONE_COPY, texts::ANY_ONE),
    Rule { offered: false, ..rule("primary-backup", &[], texts::SOME_COPIES, texts::SEMISYNCHRONOUS) },
    rule("raft", &[], texts::MAJORITY, texts::RAFT),
    Rule {
        needs_sites: true,
        ..rule(
            "quorum",
            &[("reads", To::Exactly(1)), ("writes", To::Exactly(1))],
            texts::NEARBY,
            texts::LOCAL_QUORUM,
        )
    },
    rule(
        "quorum",
        &[("r", To::Majority), ("w", To::Majority), ("reads", To::Exactly(0)), ("writes", To::Exactly(0))],
        texts::MOST_COPIES,
        texts::QUORUM,
    ),
    rule(
        "quorum",
        &[
            ("r", To::Exactly(1)),
            ("w", To::Exactly(1)),
            ("reads", To::Exactly(0)),
            ("writes", To::Exactly(0)),
        ],
        texts::EACH_FIRST,
        texts::ONE,
    ),
    Rule { offered: false, ..rule("quorum", &[], texts::ANY_COPIES, texts::DYNAMO) },
    rule("gossip", &[], texts::GOSSIP, texts::CRDTS),
];

fn value(to: To, parameter: &Parameter, nodes: u16, replicas: u64) -> u64 {
    match to {
        To::Exactly(value) => value,
        To::All => parameter.range.bounds(nodes).1,
        To::Majority => replicas / 2 + 1,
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
    asked.unwrap_or(u64::MAX).min(scenario.group().into())
}

impl Rule {
    fn is_offered(&self, scenario: &Scenario) -> bool {
        let shards = netsplit_protocols::find(self.protocol).is_some_and(|entry| entry.sharded.is_some());
        self.offered
// Of two machines, one copy is every copy.
&& (self.says != texts::ONE_COPY || scenario.group() > 2)
            && (!self.needs_sites || !scenario.sites.is_empty())
            && (shards || scenario.partitioning.is_none())
    }

    /// The same run under this rule, and the steps that make no sense there.
    pub(crate) fn over(&self, old: &Scenario) -> (Scenario, Vec<Step>) {
        let (mut scenario, dropped) = old.with_protocol(self.protocol);
        self.apply(&mut scenario);
        if !old.sites.is_empty() && old.protocol.name != self.protocol {
            layouts::fit_to_distances(&mut scenario);
        }
        (scenario, dropped)
    }

    pub(crate) fn apply(&self, scenario: &mut Scenario) {
        let Some(entry) = netsplit_protocols::find(self.protocol) else { return };
        let n = match scenario.protocol.parameters.get("n") {
            Some(ParameterValue::Count(n)) => Some(*n),
            _ => None,
        };
        let (nodes, replicas) = (scenario.group(), replicas(scenario, n));
        for parameter in (entry.about)().parameters {
            if let Some((_, to)) = self.settings.iter().find(|(id, _)| *id == parameter.id) {
                scenario.protocol.set(&parameter, value(*to, &parameter, nodes, replicas), nodes);
            }
        }
    }
}

/// With a single copy all settings of a protocol are the same, and one of them is enough.
pub(crate) fn offered(scenario: &Scenario) -> Vec<&'static Rule> {
    let mut offered: Vec<&Rule> = RULES.iter().filter(|rule| rule.is_offered(scenario)).collect();
    if scenario.group() == 1 {
        offered.dedup_by_key(|rule| rule.protocol);
    }
    offered
}

pub(crate) fn current(session: &Session) -> Option<&'static Rule> {
    let (about, values, nodes) = (session.about(), session.parameters(NodeId(0)), session.scenario().group());
    let setting = |id: &str| about.parameters.iter().zip(values.iter()).find(|(one, _)| one.id == id);
    let replicas = replicas(session.scenario(), setting("n").map(|(_, n)| *n));
    let is_set = |(id, to): &(&str, To)| {
        setting(id).is_some_and(|(parameter, set)| *set == value(*to, parameter, nodes, replicas))
    };
    RULES.iter().find(|rule| rule.protocol == about.id && rule.settings.iter().all(is_set))
}

/// The rule that a run follows, and the name of a system. Protocols without plain words speak for themselves.
pub(crate) fn words(session: &Session) -> (&'static str, &'static str) {
    let about = session.about();
    current(session).map_or((about.summary, about.title), |rule| (rule.says, rule.system))
}

/// Whether nothing is decided without more than half of all nodes: Raft, unless somebody has chosen its members.
pub(crate) fn needs_most_nodes(session: &Session) -> bool {
    let Scenario { protocol, script, partitioning, .. } = session.scenario();
    let is_told = script.iter().any(|step| matches!(step.action, StepAction::Command { .. }));
    protocol.name == "raft"
        && !protocol.parameters.contains_key("members")
        && partitioning.is_none()
        && !is_told
}

#[cfg(test)]
mod tests {
    use super::*;

    /// R and W under the rule for QUORUM, which has to be recognised afterwards.
    fn quorums(mut scenario: Scenario) -> [u64; 2] {
        let rule = RULES.iter().find(|rule| rule.system == texts::QUORUM).expect("it is there");
        rule.apply(&mut scenario);
        let session = Session::new(scenario).expect("it is valid");
        assert_eq!(words(&session).1, texts::QUORUM);
        let values = session.parameters(NodeId(0));
        [values[0], values[1]]
    }

    #[test]
    fn quorum_is_a_majority_of_the_replicas_and_not_of_the_nodes() {
        let seven = layouts::over("quorum", &[("oslo", 4), ("paris", 3)]);
        assert_eq!(quorums(seven.clone()), [4, 4]);
        let mut three_replicas = seven.clone();
        three_replicas.protocol.parameters.insert("n".to_owned(), ParameterValue::Count(3));
        assert_eq!(quorums(three_replicas), [2, 2]);
        let mut two_per_site = seven;
        two_per_site.sites.iter_mut().for_each(|site| site.replicas = 2);
        assert_eq!(quorums(two_per_site), [3, 3]);
    }
}
