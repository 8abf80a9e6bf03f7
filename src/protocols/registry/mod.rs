//! The protocol registry: an [`Entry`] for each protocol, and the macro that builds them from the one list in
//! `lib.rs`.

pub mod on_demand;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{
    About, Configuration, Contract, Joining, Level, Parameter, Promise, Protocol, Range,
};
use netsplit_sim::setup::Setup;

use crate::guarantees::{AtLevels, Guarantees};
use crate::portable::Portable;
use crate::profile::{Profile, Purpose};
use crate::{ALL, TEXTS, scripted, sharded};

/// Makes a cluster.
pub type Build = fn(&Setup, &Configuration) -> Cluster;

/// Everything that is needed to run a protocol without knowing its type. Every page needs this, so it has copies of a few fields
/// of the [`Profile`], whose texts only the lab downloads.
#[derive(Clone, Copy)]
pub struct Entry {
    /// Its position in [`ALL`]. The entry of scripts has the one after the last.
    pub index: u16,
    pub about: fn() -> About,
    pub build: Build,
    /// Like `build`, but with a controller, and with shards if the configuration has a layout. `None` if the protocol can't be
    /// sharded, or the page doesn't link sharding.
    pub sharded: Option<Build>,
    /// These four are the protocol's [`Guarantees`].
    pub contract: fn(&Configuration, u16) -> Contract,
    pub calls: fn(&Configuration) -> Vec<CallKind>,
    pub has_registers: fn(&Configuration) -> bool,
    pub at_levels: Option<AtLevels<Configuration>>,
    /// How nodes join a cluster that has no controller.
    pub joining: Joining,
    /// Whether the protocol has a leader, a primary or a single replica.
    pub has_leader: bool,
    pub controller_choices: &'static [(&'static str, &'static str)],
    pub session_choices: &'static [(&'static str, &'static str)],
    pub refusal_note: Option<&'static str>,
    pub purpose: Purpose,
}

/// A protocol's texts for the lab and the command line. They aren't in its [`Entry`], so that other pages don't link them.
pub(crate) struct Texts {
    profile: &'static Profile,
    why_not_guaranteed: fn(&Configuration, u16, Promise) -> Option<&'static str>,
}

impl Texts {
    pub(crate) const fn of<S: Guarantees>(profile: &'static Profile) -> Self {
        Self {
            profile,
            why_not_guaranteed: |configuration, nodes, promise| {
                S::read(configuration).why_not_guaranteed(nodes, promise)
            },
        }
    }
}

fn at_levels<S: Guarantees>(
    configuration: &mut Configuration,
    nodes: u16,
    read: Level,
    write: Level,
) -> Result<(), &'static str> {
    let mut settings = S::read(configuration);
    S::AT_LEVELS.map_or(Ok(()), |at_levels| at_levels(&mut settings, nodes, read, write))?;
    configuration.values = settings.values();
    Ok(())
}

impl Entry {
    pub(crate) const fn new<S: Guarantees>(
        index: u16,
        about: fn() -> About,
        build: Build,
        profile: &Profile,
    ) -> Self {
        Self {
            index,
            about,
            build,
            sharded: None,
            contract: |configuration, nodes| S::read(configuration).contract(nodes),
            calls: |configuration| S::read(configuration).calls(),
            has_registers: |configuration| S::read(configuration).has_registers(),
            at_levels: if S::AT_LEVELS.is_some() { Some(at_levels::<S>) } else { None },
            joining: Joining::Never,
            has_leader: profile.coordinator.is_one_node(),
            controller_choices: profile.controller_choices,
            session_choices: profile.session_choices,
            refusal_note: profile.refusal_note,
            purpose: profile.purpose,
        }
    }

    /// The entry of a protocol that can't run in shards.
    pub const fn unshardable<P: Protocol<Settings: Guarantees>>(index: u16, profile: &Profile) -> Self {
        let entry = Self::new::<P::Settings>(index, About::of::<P>, Cluster::new::<P>, profile);
        Self { joining: P::ABILITIES.joining, ..entry }
    }

    pub(crate) const fn shardable<P: Portable>(index: u16, profile: &Profile) -> Self {
        Self { sharded: Some(sharded::build::<P>), ..Self::unshardable::<P>(index, profile) }
    }

    fn texts(&self) -> &'static Texts {
        TEXTS.get(usize::from(self.index)).unwrap_or(&scripted::TEXTS)
    }

    pub fn profile(&self) -> &'static Profile {
        self.texts().profile
    }

    /// See [`Guarantees::why_not_guaranteed`].
    pub fn why_not_guaranteed(
        &self,
        configuration: &Configuration,
        nodes: u16,
        promise: Promise,
    ) -> Option<&'static str> {
        (self.texts().why_not_guaranteed)(configuration, nodes, promise)
    }

    /// The parameters with which the lab starts it: the defaults, except for its [`Profile::lab_choices`].
    pub fn lab_parameters(&self, nodes: u16) -> Vec<u64> {
        let value = |parameter: &Parameter| {
            let chosen = self.profile().lab_choices.iter().find(|(id, _)| *id == parameter.id);
            let index = match (chosen, &parameter.range) {
                (Some((_, chosen)), Range::Choice { of, .. }) => {
                    of.iter().position(|choice| choice.id == *chosen)
                }
                _ => None,
            };
            index.map_or_else(|| parameter.range.default_value(nodes), |index| index as u64)
        };
        (self.about)().parameters.iter().map(value).collect()
    }
}

/// The protocol with this id, such as `primary-backup`.
pub fn find(id: &str) -> Option<&'static Entry> {
    ALL.iter().chain([&scripted::ENTRY]).find(|entry| (entry.about)().id == id)
}

/// Registers protocols. Each line is `NAME = module::Type, shardable;` or `NAME = module::Type, unshardable;`.
///
/// The module must have `profile::PROFILE`, and the protocol's settings implement [`Guarantees`]. A shardable protocol implements
/// [`Portable`].
macro_rules! register {
    (@family shardable $protocol:ty) => { Some(sharded::Family::of::<$protocol>()) };
    (@family unshardable $protocol:ty) => { None };
    ($($name:ident = $module:ident::$protocol:ident, $sharding:ident;)*) => {
        enum Index { $($protocol),* }

        // These are statics because a constant would be compiled again in every crate that names it.
        $(
            /// A page that names only this entry, and not [`ALL`], doesn't link the other protocols.
            pub static $name: Entry =
                Entry::$sharding::<$module::$protocol>(Index::$protocol as u16, &$module::profile::PROFILE);
        )*

        /// Every protocol, in display order. A WebAssembly program has to [provide](on_demand) their code.
        pub static ALL: &[Entry] = &[$(on_demand::entry::<{ Index::$protocol as u16 }>($name)),*];

        const COUNT: usize = [$(Index::$protocol),*].len();

        /// By [`Entry::index`].
        static MODULE_NAMES: [&str; COUNT] = [$(stringify!($module)),*];

        /// The code of each protocol, for [`on_demand::provide`].
        pub mod code {
            use super::*;

            $(
                pub static $name: on_demand::Code = on_demand::Code {
                    index: Index::$protocol as u16,
                    build: netsplit_sim::cluster::Cluster::new::<$module::$protocol>,
                    family: registry::register!(@family $sharding $module::$protocol),
                };
            )*

            pub(crate) static ALL: [&on_demand::Code; COUNT] = [$(&$name),*];
        }

        /// Passes `NAME = module;` for each protocol to another macro, in the order of [`ALL`].
        #[macro_export]
        macro_rules! with_protocols {
            ($callback:ident) => { $callback! { $($name = $module;)* } };
        }

        /// By [`Entry::index`].
        static TEXTS: [registry::Texts; COUNT] = [$(
            registry::Texts::of::<<$module::$protocol as netsplit_sim::protocol::Protocol>::Settings>(&$module::profile::PROFILE)
        ),*];
    };
}
pub(crate) use register;

#[cfg(test)]
mod tests;
