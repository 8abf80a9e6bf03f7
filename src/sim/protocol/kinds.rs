//! Enums that describe themselves: a protocol's messages, timers, notes and commands.
//!
//! A variant's doc comment is the summary that users read, in the lab and in the manual.

/// One kind of message, timer or note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    /// Such as `Append`. Scenarios and claims refer to it, so it can't change.
    pub name: &'static str,
    /// Replaces the name in the event log.
    pub wording: &'static str,
    /// In one sentence.
    pub summary: &'static str,
}

impl Kind {
    pub const fn new(name: &'static str, summary: &'static str) -> Self {
        Self { name, wording: name, summary }
    }
}

/// A type whose values have kinds. [`kinds!`](crate::kinds!) implements it.
pub trait Described: 'static {
    /// At most 250.
    const KINDS: &'static [Kind];

    /// Its position in [`Self::KINDS`], which is how the trace records it.
    fn kind(&self) -> u8;
}

/// Something that a person may tell a node to do, such as to hand its leadership on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Command {
    /// In scripts, such as `transfer`.
    pub id: &'static str,
    pub title: &'static str,
    /// In one sentence.
    pub summary: &'static str,
    /// The action in the past tense, such as `asked {node} to step down`. `{target}` is the other node.
    pub done: &'static str,
    /// Whether it needs another node.
    pub target: bool,
    /// `None` unless the command makes the node that gets it the leader.
    pub promotion: Option<Promotion>,
}

impl Command {
    pub const DEFAULT: Self =
        Self { id: "", title: "", summary: "", done: "", target: false, promotion: None };
}

/// How a command makes a node the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Promotion {
    /// The node follows the protocol's rules for taking over, so it may need votes.
    Requested,
    /// The node leads immediately, even if it can't reach any other node.
    Forced,
}

/// A protocol's commands. [`commands!`](crate::commands!) implements it.
pub trait Commands: Copy + 'static {
    const ALL: &'static [Command];

    /// The command at this position of [`Self::ALL`].
    fn at(index: u8) -> Option<Self>;
}

/// For a protocol without timers, notes or commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Never {}

impl Described for Never {
    const KINDS: &'static [Kind] = &[];

    fn kind(&self) -> u8 {
        match *self {}
    }
}

impl Commands for Never {
    const ALL: &'static [Command] = &[];

    fn at(_index: u8) -> Option<Self> {
        None
    }
}

/// A position in a list that is known only while the cluster runs, because it belongs to a script or to a shard's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Listed(pub u8);

impl Described for Listed {
    const KINDS: &'static [Kind] = &[];

    fn kind(&self) -> u8 {
        self.0
    }
}

impl Commands for Listed {
    const ALL: &'static [Command] = &[];

    fn at(index: u8) -> Option<Self> {
        Some(Self(index))
    }
}

/// Declares an enum of messages, timers or notes. A kind has its variant's name, unless `= "name"` follows the variant.
/// `= "name" | "wording"` also gives it other words in the event log.
///
/// ```
/// use netsplit_sim::protocol::Described;
///
/// netsplit_sim::kinds! {
///     enum Timer {
///         /// Time for the leader's
///         /// next heartbeat.
///         Heartbeat,
///         /// A request has waited too long.
///         GiveUp(u32) = "Give up",
///     }
/// }
/// assert_eq!((Timer::GiveUp(7).kind(), Timer::GiveUp(7).name()), (1, "Give up"));
/// assert_eq!(Timer::KINDS[0].summary, "Time for the leader's next heartbeat.");
/// ```
#[macro_export]
macro_rules! kinds {
    ($(#[$meta:meta])* $visibility:vis enum $type:ident {
        $($(#[doc = $summary:literal])+
        $variant:ident $(($($tuple:tt)*))? $({$($fields:tt)*})? $(= $name:literal $(| $wording:literal)?)?),+ $(,)?
    }) => {
        $(#[$meta])*
        #[allow(clippy::doc_markdown)]
        $visibility enum $type {
            $($(#[doc = $summary])+ $variant $(($($tuple)*))? $({$($fields)*})?),+
        }

        impl $type {
            const fn position(&self) -> u8 {
                #[allow(clippy::enum_variant_names)]
                enum Position { $($variant),+ }
                match self { $(Self::$variant { .. } => Position::$variant as u8),+ }
            }

            #[allow(dead_code)]
            $visibility const fn name(&self) -> &'static str {
                <Self as $crate::protocol::Described>::KINDS[self.position() as usize].name
            }
        }

        impl $crate::protocol::Described for $type {
            const KINDS: &'static [$crate::protocol::Kind] = &[$($crate::protocol::Kind {
                name: [$($name,)? stringify!($variant)][0],
                wording: [$($($wording,)? $name,)? stringify!($variant)][0],
                summary: concat!($($summary),+).trim_ascii_start(),
            }),+];

            fn kind(&self) -> u8 {
                self.position()
            }
        }
    };
}

/// Declares an enum of commands. Each variant lists the fields in which it differs from [`Command::DEFAULT`].
#[macro_export]
macro_rules! commands {
    ($(#[$meta:meta])* $visibility:vis enum $type:ident {
        $($(#[doc = $summary:literal])+ $variant:ident { $($field:ident: $value:expr),+ $(,)? }),+ $(,)?
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[allow(clippy::doc_markdown)]
        $visibility enum $type {
            $($(#[doc = $summary])+ $variant),+
        }

        impl $crate::protocol::Commands for $type {
            #[allow(clippy::needless_update)]
            const ALL: &'static [$crate::protocol::Command] = &[$($crate::protocol::Command {
                $($field: $value,)+
                summary: concat!($($summary),+).trim_ascii_start(),
                ..$crate::protocol::Command::DEFAULT
            }),+];

            fn at(index: u8) -> Option<Self> {
                [$(Self::$variant),+].get(usize::from(index)).copied()
            }
        }
    };
}
