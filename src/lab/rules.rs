//! Who decides, in plain words: protocols with the settings that people know them by, and a system that works like that.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session, layouts};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Parameter;

use crate::texts::headline as texts;

/// What a parameter is set to in a cluster of any size.
#[derive(Clone, Copy, Debug)]
enum To {
    Exactly(u64),
    /// As many as it can be.
    All,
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

fn value(to: To, parameter: &Parameter, nodes: u16) -> u64 {
    match to {
        To::Exactly(value) => value,
        To::All => parameter.range.bounds(nodes).1,
        To::Majority => u64::from(nodes) / 2 + 1,
    }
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
        let nodes = scenario.group();
        for parameter in (entry.about)().parameters {
            if let Some((_, to)) = self.settings.iter().find(|(id, _)| *id == parameter.id) {
                scenario.protocol.set(&parameter, value(*to, &parameter, nodes), nodes);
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
    let is_set = |(id, to): &(&str, To)| {
        let place = about.parameters.iter().position(|parameter| parameter.id == *id);
        place.is_some_and(|place| values.get(place) == Some(&value(*to, &about.parameters[place], nodes)))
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
