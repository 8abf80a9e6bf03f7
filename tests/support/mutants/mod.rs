//! Protocols with planted bugs of the kind that real implementations have. The swarm must catch every one, which shows that
//! it can tell them from the correct protocols.
//!
//! Most are the deliberate flaws in the registry. Those of the sharding layer, and those that wrap a protocol, exist only here.

use netsplit_protocols::flaws::Detection;

use crate::membership_trials;
use crate::trials::Subject;

mod sharded;

mod wrapped;

/// A planted bug.
pub struct Bug {
    /// What is wrong, in words.
    pub name: &'static str,
    /// The protocol with it, and the contract that it breaks.
    pub subject: Subject,
}

impl Bug {
    /// The same subject without the bug, or `None` if the subject doesn't run in the sharding layer.
    #[must_use]
    pub fn correct_sharded_subject(&self) -> Option<Subject> {
        let is_in_layer = self.subject.scheme.is_some() || !self.subject.choices.is_empty();
        let entry = netsplit_protocols::find((self.subject.about)().id).filter(|_| is_in_layer)?;
        Some(Subject { build: entry.sharded?, flaw: 0, ..self.subject })
    }
}

/// Every planted bug in how shards change hands.
#[must_use]
pub fn of_shards() -> Vec<Bug> {
    sharded::bugs()
}

/// Every planted bug in a replication protocol that random runs can catch.
#[must_use]
pub fn all() -> Vec<Bug> {
    let mut bugs = wrapped::bugs();
    for entry in netsplit_protocols::ALL {
        let flaws = (1..).zip(entry.profile().flaws).filter(|(_, flaw)| flaw.detection == Detection::Swarm);
        bugs.extend(flaws.map(|(value, flaw)| {
            let correct = match flaw.id {
                "shrinks-alone" => membership_trials::subject(entry, membership_trials::IN_SYNC, false),
                "reads-before-copying" => membership_trials::subject(entry, membership_trials::REPAIR, false),
                _ => Subject::from(entry),
            };
            Bug { name: flaw.title, subject: Subject { flaw: value, by_hand: false, ..correct } }
        }));
    }
    bugs
}
