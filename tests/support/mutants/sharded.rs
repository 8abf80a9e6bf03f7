//! Clusters with shards that are broken where shards change hands.

use netsplit_protocols::atomic_register::AtomicRegister;
use netsplit_protocols::portable::Portable;
use netsplit_protocols::primary_backup::PrimaryBackup;
use netsplit_protocols::raft::Raft;
use netsplit_protocols::sharded::{Flaw, build_with};
use netsplit_protocols::single_copy::SingleCopy;
use netsplit_protocols::{Build, partitioning};

use super::Bug;
use crate::membership_trials;
use crate::trials::Subject;

/// A macro, because a subject's `build` is a function pointer, which can't capture the flaw.
macro_rules! bug {
    ($protocol:ty, $flaw:ident, $name:literal) => {
        bug::<$protocol>($name, |setup, configuration| {
            build_with::<$protocol>(Some(Flaw::$flaw), setup, configuration)
        })
    };
}

/// Every flaw, in shards of the protocol that shows it soonest.
pub(super) fn bugs() -> Vec<Bug> {
    vec![
        bug!(SingleCopy, ServesWhenSealed, "an old owner takes writes after its shard has moved"),
        bug!(Raft, ForgetsSeals, "a seal is not on disk when the others hear of it"),
        bug!(AtomicRegister, SealsTooFew, "one sealed member is enough to start the new shard"),
        bug!(SingleCopy, SkipsWhenResumed, "a transfer that goes on after a crash skips a key"),
        bug!(SingleCopy, KeepsStaleKeys, "what changed while keys were copied is not fetched"),
        bug!(SingleCopy, UnsealsEarly, "a sealed replica serves again before its handover is aborted"),
        bug!(SingleCopy, PublishesUncommitted, "the controller publishes a map before it is committed"),
        bug!(SingleCopy, ElectsAnyLog, "the controller elects a leader that lacks a decision"),
        Bug {
            name: "a backup promotes itself without the controller",
            subject: Subject {
                build: |setup, configuration| {
                    build_with::<PrimaryBackup>(Some(Flaw::PromotesItself), setup, configuration)
                },
                ..membership_trials::subject(
                    &netsplit_protocols::PRIMARY_BACKUP,
                    membership_trials::FAILOVER,
                    true,
                )
            },
        },
    ]
}

fn bug<P: Portable>(name: &'static str, build: Build) -> Bug {
    let scheme =
        partitioning::ALL.iter().position(|scheme| (scheme.about)().id == "ring").expect("registered");
    let entry = netsplit_protocols::find(P::NAME.id).expect("registered");
    Bug { name, subject: Subject { build, scheme: Some(scheme as u16), ..Subject::from(entry) } }
}
