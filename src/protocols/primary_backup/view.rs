//! The state that the Node state panel shows.

use netsplit_sim::frame::{Ballot, Column, EntryView, Fact, LOG_SHOWN, LogView, Shape, TableView};
use netsplit_sim::ids::Endpoint;

use super::{PrimaryBackup, ReadAt, Role};
use crate::describe::call as described;
use crate::prelude::*;

impl PrimaryBackup {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = match self.role {
            Role::Backup if self.is_read_replica() => "read replica",
            Role::Backup => "backup",
            Role::Candidate => "candidate",
            Role::Primary => "primary",
        };
        view.leads = self.role == Role::Primary;
        view.term = self.settings.has_epochs().then(|| self.disk.epoch.get().number);
        view.is_epoch = true;
        view.has_wall_clock_timers = self.has_wall_clock_timers();
        let is_candidate = self.role == Role::Candidate;
        view.ballot = (is_candidate || self.is_automatic()).then(|| Ballot {
            voted_for: self.settings.has_epochs().then(|| self.leader()),
            votes: is_candidate.then(|| (self.takeover.votes.len() as u32, self.majority())),
            // The failure detector has no timer of its own.
            timer: None,
            hears_leader: !is_candidate && !self.has_lost_primary(),
        });
        if view.leads {
            view.non_members.clone_from(&self.membership.removed);
        }
        if self.settings.in_sync {
            view.summary = vec![self.in_sync_column()];
        }
        view.succession = Some(self.succession());
        self.machine.view(view);
        if view.leads && self.settings.reads == ReadAt::Uncommitted {
            self.show_uncommitted(view);
        }
    }

    /// A backup that is cut off doesn't know that it has left the set, so only the primary lists the set.
    fn in_sync_column(&self) -> Column {
        let is_in_sync = |node| self.membership.members.contains(&node);
        let fact = if self.role == Role::Primary {
            Some(Fact::new(
                "in sync",
                Shape::Replies((0..self.nodes).map(NodeId).map(|node| (node, is_in_sync(node))).collect()),
            ))
        } else {
            (!is_in_sync(self.me)).then(|| Fact::new("out of sync", Shape::None))
        };
        Column::new(
            "In-sync set",
            "A write waits for every replica in the set, and only those can replace the primary.",
            fact,
        )
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let fields = &mut inspection.fields;
        if self.settings.has_epochs() {
            fields.push(("epoch", self.disk.epoch.get().number.to_string()));
        }
        fields.push(("last known primary", Endpoint::from(self.leader()).to_string()));
        if self.disk.resigned.get() {
            fields.push(("demoted", "yes".to_owned()));
        }
        if let Some(epoch) = self.leading.replaced_by {
            fields.push(("replaced by", Endpoint::from(epoch.node).to_string()));
        }
        fields.push(("last log index", self.disk.end().to_string()));
        fields.push(("commit index", self.disk.committed.get().to_string()));
        fields.push(("last applied", self.applied.to_string()));
        match self.role {
            Role::Primary => fields.push((
                "clients waiting",
                (self.leading.clients_waiting() + self.session_reads.len()).to_string(),
            )),
            Role::Candidate => fields.push(("votes", self.takeover.votes.len().to_string())),
            Role::Backup => {
                fields.push(("matches the primary up to", self.following.verified.to_string()));
                fields.push(("entries received out of order", self.following.early().to_string()));
            }
        }
        inspection.log = Some(self.log_view());
        if self.role == Role::Primary && self.nodes > 1 {
            inspection.tables.push(self.backups());
        }
        if self.is_automatic() && self.nodes > 1 {
            inspection.tables.push(self.detector.table(self.me));
        }
    }

    fn log_view(&self) -> LogView {
        let first = (self.disk.end() + 1).saturating_sub(LOG_SHOWN as u64);
        let entries = self.disk.log().from(first).map(|(index, entry)| EntryView {
            index,
            term: self.settings.has_epochs().then_some(entry.epoch.number),
            op: entry.command.map(|(op, _)| op),
            text: match entry.command {
                None => format!("{} became primary", Endpoint::from(entry.epoch.node)),
                Some((_, call)) => described(call),
            },
        });
        let (mut marks, mut acknowledged) = (Vec::new(), Vec::new());
        if self.role == Role::Primary {
            for backup in self.others() {
                let name = Endpoint::from(backup);
                let peer = self.leading.peers.get(backup.index()).cloned().unwrap_or_default();
                marks.push((format!("sent to {name}"), peer.sent));
                marks.extend(peer.matched.map(|matched| (format!("acknowledged by {name}"), matched)));
                acknowledged.push((backup, peer.matched.unwrap_or(0)));
            }
        } else {
            marks.push(("matches the primary".to_owned(), self.following.verified));
        }
        LogView {
            entries: entries.collect(),
            compacted: self.disk.start(),
            committed: self.disk.committed.get(),
            applied: self.applied,
            marks,
            acknowledged,
            commit_rule: if self.settings.in_sync {
                "The primary commits an entry once every backup in the in-sync set has acknowledged it."
            } else if self.settings.required_acks() == 0 {
                "With [asynchronous replication], the primary commits an entry without waiting for a backup, so a committed \
                 entry can still be lost."
            } else {
                "With [synchronous replication], the primary commits an entry once the required number of backups have \
                 acknowledged it."
            },
        }
    }

    fn backups(&self) -> TableView {
        let rows = self.others().map(|backup| {
            let peer = self.leading.peers.get(backup.index()).cloned().unwrap_or_default();
            let matched =
                peer.matched.map_or_else(|| "no reply yet".to_owned(), |matched| matched.to_string());
            let lag = self.disk.end().saturating_sub(peer.matched.unwrap_or(0));
            vec![Endpoint::from(backup).to_string(), peer.sent.to_string(), matched, lag.to_string()]
        });
        TableView {
            title: "Backups",
            summary: "How much of the log was sent to each backup, and how much each backup has acknowledged.",
            columns: vec!["node", "sent", "acknowledged", "lag"],
            rows: rows.collect(),
        }
    }
}
