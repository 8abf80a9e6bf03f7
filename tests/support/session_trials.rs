//! Extends trials to reads with a session token, with and without sharding and a controller.

use netsplit_protocols::PRIMARY_BACKUP;
use netsplit_sim::protocol::{About, Range};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::setup::{Home, Pace, Setup};
use netsplit_sim::time::Span;

use crate::membership_trials::{self, Choices};
use crate::sharded_trials;
use crate::trials::Subject;

/// Other trials never draw this choice, because their clients rarely change replicas.
pub(crate) const SESSION_READS: Choices = &[("reads", "session")];

/// Every subject that runs primary/backup, with session reads.
#[must_use]
pub fn subjects() -> Vec<(String, Subject)> {
    let id = (PRIMARY_BACKUP.about)().id;
    let plain = [(id.to_owned(), Subject::from(&PRIMARY_BACKUP))];
    (plain.into_iter().chain(sharded_trials::subjects()).chain(membership_trials::subjects()))
        .filter(|(_, subject)| (subject.about)().id == id)
        .map(|(name, subject)| (format!("{name}, sessions"), Subject { has_sessions: true, ..subject }))
        .collect()
}

/// Switches session reads on. Most clients then move between replicas, and some pipeline their requests or have a cache.
pub(crate) fn prepare(about: &About, setup: &mut Setup, values: &mut [u64]) {
    for (parameter, value) in about.parameters.iter().zip(values) {
        let Range::Choice { of, .. } = &parameter.range else { continue };
        if let Some(session) = (0..of.len() as u64).find(|choice| parameter.is_one_of(SESSION_READS, *choice))
        {
            *value = session;
        }
    }
    let mut random = stream(setup.seed, Purpose::Faults, 15, 0);
    for client in &mut setup.clients {
        if random.below(4) > 0 {
            client.home = Home::RoundRobin;
        }
        if random.below(3) == 0 {
            client.pace = Pace::Open { per_second: 100.0 };
        }
        if random.below(4) == 0 {
            client.cache = Span::from_ms(1 + random.below(40));
        }
    }
}
