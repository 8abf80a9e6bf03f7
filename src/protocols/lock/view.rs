//! The state that the map and the Node state panel show: the tokens, and which worker holds the lock.

use netsplit_sim::frame::{Column, Fact, Shape, Stores};

use super::{Lock, Phase, STORAGE};
use crate::prelude::*;

impl Lock {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.role = match self.me {
            STORAGE => "storage",
            me if me == self.service => "lock service",
            _ => "worker",
        };
        view.stores = if self.me == STORAGE { Stores::Data } else { Stores::Nothing };
        view.summary = self.summary();
        self.disk.machine.view(view);
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("writes waiting for the lock", self.waiting.len().to_string()));
    }

    fn summary(&self) -> Vec<Column> {
        let tokens = "Each [lease] has a higher [fencing token]. Storage rejects a token below the highest that it has seen.";
        let lock = "A worker can believe that it holds the lock even though its lease has expired.";
        vec![
            Column::new("Tokens", tokens, self.storage_fact().into_iter().chain(self.service_fact())),
            Column::new("Lock", lock, self.worker_fact()),
        ]
    }

    fn storage_fact(&self) -> Option<Fact> {
        (self.me == STORAGE).then(|| match self.disk.highest.get() {
            0 => Fact::new("no token yet", Shape::None),
            highest => Fact::new("highest token", Shape::Minimum(highest)),
        })
    }

    fn service_fact(&self) -> Option<Fact> {
        (self.me == self.service).then(|| match (self.disk.granted.get(), self.lease) {
            (None, _) => Fact::new("no grant yet", Shape::None),
            (Some((token, worker)), Some(_)) => Fact::new(format!("token {token} to"), Shape::Node(worker)),
            // A crashed service has no timer either, so this can't say that the lock is free.
            (Some((token, _)), None) => Fact::new(format!("last token {token}"), Shape::None),
        })
    }

    fn worker_fact(&self) -> Option<Fact> {
        match self.phase {
            Phase::Idle => None,
            Phase::Acquiring => Some(Fact::new("waits for lock", Shape::None)),
            Phase::Reading(token) | Phase::Preparing(token) | Phase::Writing(token) => {
                Some(Fact::new("token", Shape::Token(token)))
            }
        }
    }
}
