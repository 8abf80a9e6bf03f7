//! The protocol registry: an [`Entry`] for each protocol, and the macro that builds all lookup tables from the one list in
//! `lib.rs`.

pub mod on_demand;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{About, Contract, Joining, Parameter, Protocol, Range};
use netsplit_sim::setup::Setup;

use crate::portable::Portable;
use crate::profile::{AtLevels, Profile, Purpose};
use crate::{
    ALL, AT_LEVELS, CONTROLLER_CHOICES, HAVE_LEADERS, HAVE_REGISTERS, PROFILES, PURPOSES, scripted, sharded,
};

/// Everything that is needed to run a protocol without knowing its type.
#[derive(Clone, Copy)]
pub struct Entry {
    /// Its index in [`ALL`], by which shards refer to it. The entry of scripts has the index after the last.
    pub index: u16,
    pub about: fn() -> About,
    /// Makes a cluster that runs it. The parameters are in the order of [`About::parameters`].
    pub build: fn(&Setup, &[u64]) -> Cluster,
    /// Like `build`, but with shards that each run the protocol. The parameters start with an encoded
    /// [`crate::partitioning::Layout`], or come from [`sharded::single_group`]. `None` if the protocol can't be sharded, or the page doesn't link sharding.
    pub sharded: Option<fn(&Setup, &[u64]) -> Cluster>,
    /// Its guarantees with these parameters in a cluster of this size.
    pub contract: fn(&[u64], u16) -> Contract,
    /// The operations that it supports with these parameters. It refuses all others.
    pub calls: fn(&[u64]) -> Vec<CallKind>,
}

impl Entry {
    /// The entry of a protocol that can't run in shards.
    pub const fn unshardable<P: Protocol>(
        index: u16,
        contract: fn(&[u64], u16) -> Contract,
        calls: fn(&[u64]) -> Vec<CallKind>,
    ) -> Self {
        Self { index, about: P::about, build: Cluster::new::<P>, sharded: None, contract, calls }
    }

    pub(crate) const fn shardable<P: Portable>(
        index: u16,
        contract: fn(&[u64], u16) -> Contract,
        calls: fn(&[u64]) -> Vec<CallKind>,
    ) -> Self {
        Self { sharded: Some(sharded::build::<P>), ..Self::unshardable::<P>(index, contract, calls) }
    }

    /// The protocol's profile. It is a lookup and not a field, so that a page that never calls this links no profiles.
    pub fn profile(&self) -> &'static Profile {
        PROFILES.get(usize::from(self.index)).copied().unwrap_or(&scripted::PROFILE)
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

    /// Whether the protocol has a leader, a primary or a single replica. Every page needs this, so it links no profiles.
    pub fn has_leader(&self) -> bool {
        HAVE_LEADERS.get(usize::from(self.index)) == Some(&true)
    }

    /// See [`Profile::controller_choices`]. Every page needs this, so it links no profiles.
    pub fn controller_choices(&self) -> &'static [(&'static str, &'static str)] {
        CONTROLLER_CHOICES.get(usize::from(self.index)).copied().unwrap_or_default()
    }

    /// How nodes join a cluster that has no controller.
    pub fn joining(&self) -> Joining {
        crate::JOINING.get(usize::from(self.index)).copied().unwrap_or(Joining::Never)
    }

    /// See [`Profile::has_registers`]. Every page needs this, so it links no profiles.
    pub fn has_registers(&self, parameters: &[u64]) -> bool {
        HAVE_REGISTERS.get(usize::from(self.index)).is_none_or(|has_registers| has_registers(parameters))
    }

    /// See [`Profile::at_levels`]. Every page needs this, so it links no profiles.
    pub fn at_levels(&self) -> Option<AtLevels> {
        AT_LEVELS.get(usize::from(self.index)).copied().flatten()
    }

    /// The purpose in the protocol's profile. Every page needs this, so it links no profiles.
    pub fn purpose(&self) -> Purpose {
        PURPOSES.get(usize::from(self.index)).copied().unwrap_or(Purpose::Store)
    }
}

/// The protocol with this id, such as `primary-backup`.
pub fn find(id: &str) -> Option<&'static Entry> {
    ALL.iter().chain([&scripted::ENTRY]).find(|entry| (entry.about)().id == id)
}

/// Registers protocols. Each line is `NAME = module::Type, shardable;` or `NAME = module::Type, unshardable;`.
///
/// The module must have the functions `contract` and `calls`, and `profile::PROFILE`. A shardable protocol implements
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
                Entry::$sharding::<$module::$protocol>(Index::$protocol as u16, $module::contract, $module::calls);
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
        static PROFILES: &[&profile::Profile] = &[$(&$module::profile::PROFILE),*];

        /// By [`Entry::index`].
        static HAVE_LEADERS: &[bool] = &[$($module::profile::PROFILE.coordinator.is_one_node()),*];

        /// By [`Entry::index`].
        static CONTROLLER_CHOICES: &[&[(&str, &str)]] = &[$($module::profile::PROFILE.controller_choices),*];

        /// By [`Entry::index`].
        static HAVE_REGISTERS: &[fn(&[u64]) -> bool] = &[$($module::profile::PROFILE.has_registers),*];

        /// By [`Entry::index`].
        static AT_LEVELS: &[Option<profile::AtLevels>] = &[$($module::profile::PROFILE.at_levels),*];

        /// By [`Entry::index`].
        static JOINING: &[netsplit_sim::protocol::Joining] =
            &[$(<$module::$protocol as netsplit_sim::protocol::Protocol>::JOINING),*];

        /// By [`Entry::index`].
        static PURPOSES: &[profile::Purpose] = &[$($module::profile::PROFILE.purpose),*];
    };
}
pub(crate) use register;

#[cfg(test)]
mod tests;
