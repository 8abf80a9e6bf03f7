//! The description of a protocol that a user writes in JavaScript. The code that runs it is in the crate `netsplit-scripting`,
//! which [provides](provide) itself, so that a page without scripts doesn't link it.
//!
//! The entry isn't in [`crate::ALL`], because it can't run without a [`Script`].

use std::rc::Rc;
use std::sync::OnceLock;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::protocol::{About, Configuration, Described};
use netsplit_sim::setup::Setup;

use crate::Entry;
use crate::describe::tolerance;
use crate::prelude::*;
use crate::profile::{Offered, Preset, Profile};
use crate::registry::Texts;

/// The protocol's name in a scenario.
pub const ID: &str = "script";
/// The name of the lab's module that runs scripts.
pub const MODULE: &str = "scripting";
/// The version of the script API. It also fixes the engine and its host, because a run depends on both.
pub const API: u8 = 1;
pub const SOURCE_BYTES: usize = 16 * 1024;
/// Each node takes 1.5 MB or more in the engine.
pub const MAX_NODES: usize = 16;

/// The parameter with the guarantee that the author aims for.
pub const GOAL: &str = "goal";
/// The parameter that says whether the script recognises a repeated request.
pub const REPEATS: &str = "repeated_requests";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    pub source: String,
    /// The id of the exercise that it solves, or nothing. It doesn't affect the run.
    pub exercise: String,
}

/// A script that is ready to run in one cluster.
#[derive(Clone)]
pub struct Program {
    /// With the script's own messages and commands.
    pub about: About,
    /// The operations that the script has handlers for.
    pub calls: Vec<CallKind>,
    pub build: Rc<Build>,
}

/// See [`Entry::build`].
pub type Build = dyn Fn(&Setup, &Configuration) -> Cluster;

/// Fails only if the engine can't run. An error in the script itself ends its run.
pub type Prepare = fn(&Script, &Setup) -> Result<Program, String>;

static PREPARE: OnceLock<Prepare> = OnceLock::new();

pub fn provide(prepare: Prepare) {
    PREPARE.get_or_init(|| prepare);
}

/// `None` until scripting has been provided.
pub fn provided() -> Option<Prepare> {
    PREPARE.get().copied()
}

pub static ENTRY: Entry = Entry::new::<Settings>(
    crate::COUNT as u16,
    about,
    |_, _| unreachable!("a script's cluster is built by its program"),
    &PROFILE,
);

pub(crate) static TEXTS: Texts = Texts::of::<Settings>(&PROFILE);

static PROFILE: Profile = Profile {
    presets: &[Preset {
        id: ID,
        phrase: "a custom protocol",
        explanation: "Each node runs a script that is written in JavaScript.",
        system: "Your own",
        offered: Offered::Never,
        min_replicas: 1,
        ..Preset::DEFAULT
    }],
    ..Profile::DEFAULT
};

settings! {
    pub struct Settings {
        /// The guarantee that the script aims for. The checks test it, but it doesn't change the run.
        goal: Goal = choice("Goal", Goal::None),
        /// Whether the goal also holds if clients retry, or if the network duplicates their requests.
        repeated_requests: Repeats = choice("Repeated requests", Repeats::Unhandled),
    }
}

choices! {
    pub enum Goal {
        None = "none" | "none",
        Convergence = "convergence" | "convergence",
        Session = "session" | "session guarantees and convergence",
        Linearizability = "linearizability" | "linearizability",
    }
}

choices! {
    pub enum Repeats {
        Unhandled = "unhandled" | "not handled",
        Handled = "handled" | "handled",
    }
}

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum TimerKind {
        /// A timer from node.after, node.every or node.sleep.
        Timer,
        /// The timeout of node.ask or node.gather.
        Timeout,
    }
}

pub const NAME: Name = Name {
    id: ID,
    title: "Custom protocol",
    summary: "Each node runs a script that is written in JavaScript.",
    paper: "None",
};

/// The description without any messages or commands.
pub fn about() -> About {
    About { parameters: Settings::parameters(), timers: TimerKind::KINDS.to_vec(), ..About::named(NAME) }
}

impl Guarantees for Settings {
    /// The author's goal. Unlike the contract of a built-in protocol, it hasn't been tested.
    fn contract(&self, _nodes: u16) -> Contract {
        use Promise::{Converges, Linearizable, MonotonicReads, NoLostWrites, ReadYourWrites};
        let (consistency, promises) = match self.goal {
            Goal::None => (Consistency::None, Vec::new()),
            Goal::Convergence => (Consistency::Eventual, vec![Converges]),
            Goal::Session => (Consistency::Eventual, vec![ReadYourWrites, MonotonicReads, Converges]),
            Goal::Linearizability => {
                (Consistency::Linearizable, vec![Linearizable, ReadYourWrites, MonotonicReads, NoLostWrites])
            }
        };
        let of = |fault| match fault {
            Fault::Retry | Fault::Duplication if self.repeated_requests == Repeats::Unhandled => {
                tolerance(fault, Survives::None, "The script may apply a repeated request twice.")
            }
            Fault::Wipe | Fault::Lie => {
                tolerance(fault, Survives::None, "This isn't part of the script's goal.")
            }
            _ => tolerance(fault, Survives::Any, "The script has to handle this."),
        };
        let needs = Needs::Roles("the nodes that the script waits for");
        Contract {
            consistency,
            durability: "An acknowledged write is only as safe as the script makes it.",
            reads: needs,
            writes: needs,
            promises,
            tolerances: Fault::ALL.map(of).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add]
    }

    fn why_not_guaranteed(&self, _nodes: u16, _promise: Promise) -> Option<&'static str> {
        Some("This guarantee isn't part of the script's goal.")
    }
}
