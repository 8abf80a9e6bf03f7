//! The state that the Node state panel shows.

use netsplit_sim::frame::{Ballot, EntryView, LOG_SHOWN, LogView, Stores, TableView};

use super::{Flaw, Members, Raft, ReadMode, Role, What};
use crate::describe::call as described;
use crate::prelude::*;

impl Raft {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = match self.role {
            Role::Leader => "leader",
            Role::Candidate => "candidate",
            Role::PreCandidate => "pre-candidate",
            Role::Follower if self.is_member() => "follower",
            Role::Follower => "spare",
        };
        if self.role == Role::Follower && !self.is_member() {
            view.stores = Stores::Nothing;
        }
        view.leads = self.role == Role::Leader;
        let members = self.members();
        view.non_members.extend((0..self.nodes).map(NodeId).filter(|&node| !members.contains(node)));
        view.term = Some(self.term());
        let is_candidate = matches!(self.role, Role::Candidate | Role::PreCandidate);
        view.ballot = Some(Ballot {
            voted_for: self.disk.voted_for(),
            votes: is_candidate.then(|| {
                let members = self.members();
                let votes = members.iter().filter(|node| self.votes.contains(*node));
                (votes.count() as u32, members.iter().count() as u32 / 2 + 1)
            }),
            timer: self.election_timer.map(|timer| (timer.id, self.settings.timeout + self.settings.spread)),
            hears_leader: self.hears_leader,
        });
        view.has_wall_clock_timers = self.settings.flaw == Flaw::WallClockTimers;
        view.succession = Some(Succession {
            term: self.term(),
            leads: view.leads,
            has_lost_leader: !view.leads && !self.hears_leader,
            successors: Successors::Elected { voters: members, log: self.last_term_and_index() },
            can_seize: false,
            failover_time: Some(self.settings.timeout + self.settings.spread),
        });
        self.machine.view(view);
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let fields = &mut inspection.fields;
        fields.push(("term", self.term().to_string()));
        fields.push(("voted for", self.disk.voted_for().map_or_else(|| "no node yet".to_owned(), name)));
        fields.push(("leader", self.leader.map_or_else(|| "unknown".to_owned(), name)));
        fields.push(("members", names(self.members())));
        if !self.is_config_committed() {
            fields.push(("membership change", "not committed yet".to_owned()));
        }
        fields.push(("last index in snapshot", self.disk.snapshot.index.to_string()));
        if self.role == Role::Leader {
            fields.push(("clients waiting", self.waiting.len().to_string()));
            fields.push(("reads waiting", self.reads.waiting.len().to_string()));
            if self.settings.reads == ReadMode::Lease {
                fields.push(("lease", if self.has_lease() { "valid" } else { "not valid" }.to_owned()));
            }
            if let Some(joining) = &self.joining {
                let text = format!("{}, round {}", name(joining.node), joining.rounds);
                fields.push(("joining node", text));
            }
            if let Some(transfer) = &self.transfer {
                fields.push(("transferring leadership to", name(transfer.target)));
            }
        } else {
            let waits = match (self.election_timer, self.hears_leader) {
                (None, _) => "off: this node can’t become a candidate",
                (Some(_), true) if self.settings.keep_leader => "reset recently, so it rejects vote requests",
                (Some(_), true) => "reset recently",
                (Some(_), false) => "running",
            };
            fields.push(("election timer", waits.to_owned()));
        }
        fields.push(("requests waiting for a leader", self.held.len().to_string()));
        inspection.log = Some(self.log_view());
        match self.role {
            Role::Leader => inspection.tables.push(self.followers()),
            Role::Candidate | Role::PreCandidate => inspection.tables.push(self.votes()),
            Role::Follower => {}
        }
    }

    fn log_view(&self) -> LogView {
        let log = &self.disk.log;
        let first = (log.end() + 1).saturating_sub(LOG_SHOWN as u64);
        let entries = log.from(first).map(|(index, entry)| {
            let (op, text) = match entry.what {
                What::NoOp => (None, "no-op".to_owned()),
                What::Decision(_) => (None, "decision".to_owned()),
                What::Members(members) => (None, format!("members {}", names(members))),
                What::Operation { op, call } => (Some(op), described(call)),
            };
            EntryView { index, term: Some(entry.term), op, text }
        });
        let mut marks = Vec::new();
        if self.role == Role::Leader {
            for node in self.recipients().iter() {
                let peer = &self.peers[node.index()];
                marks.push((format!("match {}", name(node)), peer.matched));
                marks.push((format!("next {}", name(node)), peer.next));
            }
        }
        LogView {
            entries: entries.collect(),
            compacted: log.start(),
            committed: self.committed,
            applied: self.committed,
            marks,
            acknowledged: Vec::new(),
            commit_rule: "An entry from the leader’s current term is [committed] once a majority has stored it, and so is \
                          everything before it.",
        }
    }

    fn followers(&self) -> TableView {
        let rows = self.recipients().iter().map(|node| {
            let peer = &self.peers[node.index()];
            let counts = if self.members().contains(node) { "yes" } else { "no" };
            let heard = if peer.responded { "yes" } else { "no" };
            let sending = if peer.probing { "probing" } else { "pipelined" };
            vec![
                name(node),
                counts.to_owned(),
                peer.matched.to_string(),
                peer.next.to_string(),
                heard.to_owned(),
                peer.acked_round.to_string(),
                sending.to_owned(),
            ]
        });
        TableView {
            title: "Followers",
            summary: "For each follower, the last entry known to match the leader’s log, and the next entry to send.",
            columns: vec![
                "node",
                "member",
                "match index",
                "next index",
                "replied recently",
                "last round acknowledged",
                "replication",
            ],
            rows: rows.collect(),
        }
    }

    fn votes(&self) -> TableView {
        let rows = self.members().iter().map(|node| {
            let vote = if self.votes.contains(node) { "yes" } else { "not yet" };
            vec![name(node), vote.to_owned()]
        });
        TableView {
            title: "Votes",
            summary: "The members that have voted for this candidate. It needs a majority to win.",
            columns: vec!["node", "vote"],
            rows: rows.collect(),
        }
    }
}

fn name(node: NodeId) -> String {
    format!("n{}", u32::from(node.0) + 1)
}

fn names(members: Members) -> String {
    members.iter().map(name).collect::<Vec<_>>().join(" ")
}
