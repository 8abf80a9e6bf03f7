//! How the lab and the command line present the lock protocol.

use super::Timer;
use crate::profile::{Coordinator, Preset, Profile, Purpose};

pub(crate) static PROFILE: Profile = Profile {
    term: Some("lock"),
    menu_rank: 70,
    presets: &[Preset {
        id: "lock",
        phrase: "a lock with fencing tokens",
        explanation: "Nodes take turns to hold a lock and write to one storage node, which rejects writes from earlier holders.",
        system: "Chubby",
        min_replicas: 3,
        ..Preset::DEFAULT
    }],
    glossary: &[
        ("[lease]", "A lock that expires, so that a failed holder can’t keep it forever."),
        ("[fencing token]", "A number that increases with each grant of the lock."),
    ],
    scaled_timeouts: &[("lease", 8)],
    coordinator: Coordinator::LockHolder,
    drawn_timers: &[Timer::Lease.name()],
    purpose: Purpose::Lock,
    flaws: super::Flaw::ALL,
    ..Profile::DEFAULT
};
