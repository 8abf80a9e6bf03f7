//! The replication choices of the sentence: each is a protocol with the settings that people know it by.

use netsplit_scenario::edit::templates;
use netsplit_scenario::model::{ParameterValue, Step};
use netsplit_scenario::{Scenario, Session};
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
    /// The value of `data-choice` in the menu.
    pub(crate) id: &'static str,
    pub(crate) protocol: &'static str,
    settings: &'static [(&'static str, To)],
    /// The phrase in the sentence, such as `synchronous replication`.
    pub(crate) says: &'static str,
    pub(crate) explains: &'static str,
    /// The nearest real system.
    pub(crate) system: &'static str,
    /// Others are only recognised.
    offered: bool,
    needs_sites: bool,
    /// The fewest replicas of a shard with which the rule is useful: a majority of two survives no failure.
    pub(crate) least_replicas: u16,
}

const fn rule(
    id: &'static str,
    protocol: &'static str,
    settings: &'static [(&'static str, To)],
    [says, explains, system]: [&'static str; 3],
) -> Rule {
    Rule {
        id,
        protocol,
        settings,
        says,
        explains,
        system,
        offered: true,
        needs_sites: false,
        least_replicas: 2,
    }
}

impl Rule {
    const fn not_offered(self) -> Self {
        Self { offered: false, ..self }
    }

    const fn with_three_replicas(self) -> Self {
        Self { least_replicas: 3, ..self }
    }
}

const OFF: To = To::Exactly(0);
const ONE: To = To::Exactly(1);

/// The first one that fits a run describes it, so the last of each protocol is the most general.
pub(crate) static RULES: &[Rule] = &[
    rule(
        "synchronous",
        "primary-backup",
        &[("acks", To::All)],
        [texts::SYNCHRONOUS, texts::SYNCHRONOUS_EXPLAINED, texts::SYNCHRONOUS_SYSTEM],
    ),
    rule(
        "asynchronous",
        "primary-backup",
        &[("acks", OFF), ("failover", OFF), ("reads", OFF)],
        [texts::ASYNCHRONOUS, texts::ASYNCHRONOUS_EXPLAINED, texts::ASYNCHRONOUS_SYSTEM],
    ),
    rule(
        "read-replicas",
        "primary-backup",
        &[("acks", OFF), ("failover", OFF), ("reads", ONE)],
        [texts::READ_REPLICAS, texts::READ_REPLICAS_EXPLAINED, texts::READ_REPLICAS_SYSTEM],
    ),
    rule(
        "unconfirmed-reads",
        "primary-backup",
        &[("acks", OFF), ("failover", OFF)],
        [texts::ASYNCHRONOUS, texts::ASYNCHRONOUS_EXPLAINED, texts::ASYNCHRONOUS_SYSTEM],
    )
    .not_offered(),
    rule(
        "failover",
        "primary-backup",
        &[("acks", OFF), ("failover", ONE)],
        [texts::FAILOVER, texts::FAILOVER_EXPLAINED, texts::FAILOVER_SYSTEM],
    )
    .with_three_replicas(),
    rule(
        "semisynchronous",
        "primary-backup",
        &[("acks", ONE)],
        [texts::SEMISYNCHRONOUS, texts::ONE_BACKUP_EXPLAINED, texts::SEMISYNCHRONOUS_SYSTEM],
    )
    .with_three_replicas(),
    rule(
        "some-backups",
        "primary-backup",
        &[],
        [texts::SEMISYNCHRONOUS, texts::SOME_BACKUPS_EXPLAINED, texts::SEMISYNCHRONOUS_SYSTEM],
    )
    .not_offered(),
    rule("raft", "raft", &[], [texts::RAFT, texts::RAFT_EXPLAINED, texts::RAFT_SYSTEM]).with_three_replicas(),
    Rule {
        needs_sites: true,
        ..rule(
            "local-quorum",
            "quorum",
            &[("reads", ONE), ("writes", ONE)],
            [texts::LOCAL_QUORUM, texts::LOCAL_QUORUM_EXPLAINED, texts::LOCAL_QUORUM_SYSTEM],
        )
    },
    rule(
        "quorum",
        "quorum",
        &[("r", To::Majority), ("w", To::Majority), ("reads", OFF), ("writes", OFF)],
        [texts::QUORUM, texts::QUORUM_EXPLAINED, texts::QUORUM_SYSTEM],
    )
    .with_three_replicas(),
    rule(
        "one",
        "quorum",
        &[("r", ONE), ("w", ONE), ("reads", OFF), ("writes", OFF)],
        [texts::ONE, texts::ONE_EXPLAINED, texts::ONE_SYSTEM],
    ),
    rule(
        "custom-quorums",
        "quorum",
        &[],
        [texts::CUSTOM_QUORUMS, texts::CUSTOM_QUORUMS_EXPLAINED, texts::CUSTOM_QUORUMS_SYSTEM],
    )
    .not_offered(),
    rule("gossip", "gossip", &[], [texts::GOSSIP, texts::GOSSIP_EXPLAINED, texts::GOSSIP_SYSTEM]),
    Rule { least_replicas: 1, ..rule("single", "single", &[], NO_REPLICATION).not_offered() },
    rule(
        "abd",
        "abd",
        &[],
        [texts::ATOMIC_REGISTER, texts::ATOMIC_REGISTER_EXPLAINED, texts::ATOMIC_REGISTER_SYSTEM],
    )
    .not_offered()
    .with_three_replicas(),
    rule("masking", "masking", &[], [texts::MASKING, texts::MASKING_EXPLAINED, texts::MASKING_SYSTEM])
        .not_offered(),
    rule(
        "two-phase-commit",
        "two-phase-commit",
        &[],
        [texts::TWO_PHASE_COMMIT, texts::TWO_PHASE_COMMIT_EXPLAINED, texts::TWO_PHASE_COMMIT_SYSTEM],
    )
    .not_offered(),
];

/// Also describes any other protocol while each key has only one replica.
pub(crate) const NO_REPLICATION: [&str; 3] =
    [texts::NO_REPLICATION, texts::NO_REPLICATION_EXPLAINED, texts::NO_REPLICATION_SYSTEM];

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
    asked.unwrap_or(u64::MAX).min(scenario.group_size().into())
}

impl Rule {
    fn is_offered(&self, scenario: &Scenario) -> bool {
        let shards = netsplit_protocols::find(self.protocol).is_some_and(|entry| entry.sharded.is_some());
        self.offered
            // With only one backup, waiting for one is synchronous, and the backup alone has no majority for a failover.
            && (!matches!(self.id, "semisynchronous" | "failover") || initial_nodes(scenario) > 2)
            && (!self.needs_sites || !scenario.sites.is_empty())
            && (shards || scenario.partitioning.is_none())
    }

    /// The same run under this rule, and the steps that make no sense there.
    pub(crate) fn over(&self, old: &Scenario) -> (Scenario, Vec<Step>) {
        let (mut scenario, dropped) = old.with_protocol(self.protocol);
        // Only one entry says that backups serve reads, so the others must not inherit that.
        let reads_anywhere = Some(&ParameterValue::Choice("any".to_owned()));
        if self.protocol == "primary-backup" && scenario.protocol.parameters.get("reads") == reads_anywhere {
            scenario.protocol.parameters.remove("reads");
        }
        self.ensure_replicas(&mut scenario);
        self.apply(&mut scenario);
        if !old.sites.is_empty() && old.protocol.name != self.protocol {
            templates::fit_to_distances(&mut scenario);
        }
        (scenario, dropped)
    }

    /// Raises the replication factor of sharded data to what the rule needs, as far as there are nodes.
    pub(crate) fn ensure_replicas(&self, scenario: &mut Scenario) {
        let (has, needs) = (scenario.group_size(), self.least_replicas.min(initial_nodes(scenario) as u16));
        if let Some(partitioning) = scenario.partitioning.as_mut().filter(|_| has < needs) {
            partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(needs.into()));
        }
    }

    pub(crate) fn apply(&self, scenario: &mut Scenario) {
        let Some(entry) = netsplit_protocols::find(self.protocol) else { return };
        let n = match scenario.protocol.parameters.get("n") {
            Some(ParameterValue::Count(n)) => Some(*n),
            _ => None,
        };
        let (nodes, replicas) = (scenario.group_size(), replicas(scenario, n));
        for parameter in (entry.about)().parameters {
            if let Some((_, to)) = self.settings.iter().find(|(id, _)| *id == parameter.id) {
                scenario.protocol.set(&parameter, value(*to, &parameter, nodes, replicas), nodes);
            }
        }
    }
}

/// The nodes that aren't on standby when the run starts.
pub(crate) fn initial_nodes(scenario: &Scenario) -> usize {
    scenario.nodes.iter().filter(|node| !node.spare).count()
}

/// With a single node all settings of a protocol are the same, and one of them is enough.
pub(crate) fn offered(scenario: &Scenario) -> Vec<&'static Rule> {
    let mut offered: Vec<&Rule> = RULES.iter().filter(|rule| rule.is_offered(scenario)).collect();
    if initial_nodes(scenario) == 1 {
        offered.dedup_by_key(|rule| rule.protocol);
    }
    offered
}

/// The present value of one of the protocol's parameters.
pub(crate) fn setting(session: &Session, id: &str) -> Option<u64> {
    let place = session.about().parameters.iter().position(|parameter| parameter.id == id)?;
    session.parameters(NodeId(0)).get(place).copied()
}

/// How many replicas each key has under the present settings.
pub(crate) fn replication_factor(session: &Session) -> u64 {
    match setting(session, "n") {
        Some(n) => replicas(session.scenario(), Some(n)),
        None => session.group_size().into(),
    }
}

pub(crate) fn current(session: &Session) -> Option<&'static Rule> {
    let (about, nodes, replicas) = (session.about(), session.group_size(), replication_factor(session));
    let is_set = |(id, to): &(&str, To)| {
        let parameter = about.parameters.iter().find(|parameter| parameter.id == *id);
        parameter.map(|parameter| value(*to, parameter, nodes, replicas)) == setting(session, id)
    };
    RULES.iter().find(|rule| rule.protocol == about.id && rule.settings.iter().all(is_set))
}

/// The phrase of the rule that a run follows, and the nearest real system. A protocol without a rule gives its title.
pub(crate) fn words(session: &Session) -> (&'static str, &'static str) {
    let title = session.about().title;
    current(session).map_or((title, title), |rule| (rule.says, rule.system))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// R and W under the rule for QUORUM, which has to be recognised afterwards.
    fn quorums(mut scenario: Scenario) -> [u64; 2] {
        let rule = RULES.iter().find(|rule| rule.id == "quorum").expect("it is there");
        rule.apply(&mut scenario);
        let session = Session::new(scenario).expect("it is valid");
        assert_eq!(words(&session).0, texts::QUORUM);
        let values = session.parameters(NodeId(0));
        [values[0], values[1]]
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
