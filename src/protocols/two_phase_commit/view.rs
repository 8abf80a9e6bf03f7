//! The state that the map and the Node state panel show: locks, votes and decisions, and which node is waiting for which.

use netsplit_sim::frame::{Column, Fact, Leaderless, Part, Shape, TableView};
use netsplit_sim::history::Many;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::protocol::Carries;
use netsplit_sim::time::Time;

use super::TwoPhaseCommit;
use super::disk::Prepared;
use crate::describe::{call, key_name};
use crate::prelude::*;

impl TwoPhaseCommit {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = match (self.voting.is_empty(), self.in_doubt().next()) {
            (false, _) => "coordinator",
            (true, Some(_)) => "in doubt",
            (true, None) => "participant",
        };
        view.part = Some(Part { first: self.me.0.into(), every: self.nodes.into() });
        view.summary = vec![self.locks()];
        self.disk.machine.view(view);
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let first = u32::from(self.me.0) + 1;
        let keys = format!("k{first}, k{}, …", first + u32::from(self.nodes));
        inspection.fields.push(("keys", keys));
        inspection.tables.extend([self.doubts(), self.blocked(), self.coordinated()]);
        inspection.columns.extend([self.own_votes(), self.votes_received(), self.decisions()]);
    }

    fn locks(&self) -> Column {
        let parts = self.disk.prepared.as_map().values().flat_map(|prepared| &prepared.parts);
        let facts = parts.map(|(part, _)| Fact::new(call(part.call), Shape::Lock(part.call.key())));
        let meaning = "In [two-phase commit], a participant that votes yes keeps its keys locked until it learns the decision.";
        let mut column = Column::new("Locks", meaning, facts);
        if column.facts.is_empty() {
            column.facts.push(Fact::new("no locks", Shape::None));
        }
        column
    }

    fn own_votes(&self) -> Column {
        let facts = self.disk.prepared.as_map().values().map(|prepared| {
            if prepared.coordinator == self.me {
                Fact::new("yes", Shape::None)
            } else {
                Fact::new("yes, waiting for", Shape::Node(prepared.coordinator))
            }
        });
        Column::new("Own vote", "", facts)
    }

    fn votes_received(&self) -> Column {
        let facts = self.voting.values().map(|voting| {
            let asked = self.participants(&voting.ask).into_iter();
            Fact::new("", Shape::Replies(asked.map(|node| (node, voting.yes.contains(&node))).collect()))
        });
        Column::new("Votes received", "The [coordinator] commits only if every participant votes yes.", facts)
    }

    fn decisions(&self) -> Column {
        let undecided = self.voting.values().map(|_| Fact::new("none yet", Shape::None));
        let decided = self.disk.decided.as_map().values().map(|decided| {
            Fact::new(
                "commit, not acknowledged by",
                Shape::Replies(decided.unacknowledged.iter().map(|&node| (node, false)).collect()),
            )
        });
        let meaning = "It keeps a commit on disk until every participant has acknowledged it. It doesn’t record an abort.";
        Column::new("Decision", meaning, decided.chain(undecided))
    }

    /// The transactions that it voted for, and that another node has to decide.
    fn in_doubt(&self) -> impl Iterator<Item = &Prepared> {
        self.disk.prepared.as_map().values().filter(|prepared| prepared.coordinator != self.me)
    }

    fn doubts(&self) -> TableView {
        let rows = self.in_doubt().map(|prepared| {
            let others = self.nodes_to_ask(prepared).into_iter().filter(|&node| node != prepared.coordinator);
            vec![
                describe(prepared.ask.many),
                names([prepared.coordinator]),
                names(others),
                when(prepared.since),
            ]
        });
        TableView {
            title: "In doubt",
            summary: "This node voted yes, so it keeps the keys locked until it learns the decision.",
            columns: vec!["transaction", "waiting for", "also asking", "since"],
            rows: rows.collect(),
        }
    }

    fn coordinated(&self) -> TableView {
        let voting = self.voting.values().map(|voting| {
            let missing =
                self.participants(&voting.ask).into_iter().filter(|node| !voting.yes.contains(node));
            vec![describe(voting.ask.many), "votes".to_owned(), names(missing), when(voting.since)]
        });
        let decided = self.disk.decided.as_map().values().map(|decided| {
            let unacknowledged = names(decided.unacknowledged.iter().copied());
            vec![describe(decided.many), "acknowledgement".to_owned(), unacknowledged, when(decided.since)]
        });
        TableView {
            title: "Coordinated transactions",
            summary: "The open transactions that this node coordinates, and the replies that each is waiting for.",
            columns: vec!["transaction", "missing", "from", "since"],
            rows: voting.chain(decided).collect(),
        }
    }

    fn blocked(&self) -> TableView {
        let rows = self.waiting.iter().map(|(since, request)| {
            let holder = self.lock_holder(request.call).and_then(|holder| self.disk.prepared.get(&holder));
            let holder = holder.map_or_else(String::new, |holder| describe(holder.ask.many));
            vec![call(request.call), Endpoint::from(request.client).to_string(), holder, when(*since)]
        });
        TableView {
            title: "Blocked requests",
            summary: "Requests that are waiting for a locked key.",
            columns: vec!["request", "client", "locked by", "since"],
            rows: rows.collect(),
        }
    }
}

/// The participants that can't learn the decision, because every node that knows it is down or unreachable. No node can know
/// this: it is only for display.
pub(super) fn in_doubt(nodes: &[Option<&TwoPhaseCommit>], carries: Carries<'_>) -> Option<Leaderless> {
    let tells = |node: &TwoPhaseCommit, prepared: &Prepared, other: NodeId| {
        let works = nodes.get(other.index()).copied().flatten();
        let meets = other == node.me || carries(node.me, other) && carries(other, node.me);
        meets
            && works.is_some_and(|works| {
                other == prepared.coordinator || works.known_outcome(&prepared.ask).is_some()
            })
    };
    let mut stuck = Vec::new();
    for node in nodes.iter().copied().flatten() {
        for prepared in node.in_doubt() {
            if !node.nodes_to_ask(prepared).iter().any(|&other| tells(node, prepared, other)) {
                stuck.push((prepared.ask.query, node.me, prepared.coordinator));
            }
        }
    }
    let &(transaction, node, coordinator) = stuck.iter().min()?;
    let other = stuck.iter().find(|&&(its, other, _)| its == transaction && other != node);
    Some(Leaderless::InDoubt { node, other: other.map(|&(_, other, _)| other), coordinator })
}

fn describe(many: Many) -> String {
    match many {
        Many::Pair { first, second } => format!("write {} and {}", key_name(first), key_name(second)),
        Many::Scan { from, count } => format!("read {count} keys from {}", key_name(from)),
        Many::All => "read every key".to_owned(),
    }
}

fn names(nodes: impl IntoIterator<Item = NodeId>) -> String {
    let names: Vec<String> = nodes.into_iter().map(|node| Endpoint::from(node).to_string()).collect();
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}

/// Formats a time on the node's own clock.
fn when(time: Time) -> String {
    format!("{:.1} ms", time.as_ms())
}
