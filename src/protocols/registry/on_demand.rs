//! Lets a WebAssembly program download each protocol only when a run needs it.
//!
//! In WebAssembly, the entries of [`ALL`] only describe their protocols. They reach the code through a table that the program
//! fills: with [`provide_all`], or with [`provide`] and [`provide_sharding`] as its modules arrive. A native program
//! links everything, and doesn't have to call anything here.

use std::sync::OnceLock;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::protocol::Configuration;
use netsplit_sim::setup::Setup;

use super::{Build, Entry};
use crate::sharded::{self, Family, Flaw};
use crate::{ALL, COUNT, MODULE_NAMES, code, scripted};

/// The protocol of the lab's first screen, which is part of its first download.
pub static BUILT_IN: &Code = &code::PRIMARY_BACKUP;
/// The name of the module with the sharding layer.
pub const SHARDING: &str = "sharding";

const IS_ON_DEMAND: bool = cfg!(target_family = "wasm");

/// The code that runs one protocol, with or without shards. [`code`] has one for each protocol.
pub struct Code {
    pub(crate) index: u16,
    pub(crate) build: Build,
    pub(crate) family: Option<Family>,
}

type BuildSharded = fn(&'static Family, Option<Flaw>, &Setup, &Configuration) -> Cluster;

/// By [`Entry::index`].
static PROVIDED: [OnceLock<&Code>; COUNT] = [const { OnceLock::new() }; COUNT];
static PROVIDED_SHARDING: OnceLock<BuildSharded> = OnceLock::new();

pub fn provide(code: &'static Code) {
    PROVIDED[usize::from(code.index)].get_or_init(|| code);
}

pub fn provide_sharding() {
    PROVIDED_SHARDING.get_or_init(|| sharded::cluster);
}

pub fn provide_all() {
    code::ALL.into_iter().for_each(provide);
    provide_sharding();
}

/// Whether the protocol with this [`Entry::index`] can run.
pub fn has_protocol(index: u16) -> bool {
    match PROVIDED.get(usize::from(index)) {
        Some(code) => !IS_ON_DEMAND || code.get().is_some(),
        None => scripted::provided().is_some(),
    }
}

pub fn has_sharding() -> bool {
    !IS_ON_DEMAND || PROVIDED_SHARDING.get().is_some()
}

/// The name of the module that has a protocol's code. `None` for [`BUILT_IN`].
pub fn module_name(entry: &Entry) -> Option<&'static str> {
    let name = MODULE_NAMES.get(usize::from(entry.index)).copied().unwrap_or(scripted::MODULE);
    (entry.index != crate::Index::PrimaryBackup as u16).then_some(name)
}

/// The entry that [`ALL`] has for a protocol.
pub(crate) const fn entry<const INDEX: u16>(linked: Entry) -> Entry {
    if !IS_ON_DEMAND {
        return linked;
    }
    let sharded = match linked.sharded {
        Some(_) => Some(build_sharded::<INDEX> as Build),
        None => None,
    };
    Entry { build: build::<INDEX>, sharded, ..linked }
}

fn provided(index: u16) -> &'static Code {
    let missing = || panic!("{} hasn't been provided", (ALL[usize::from(index)].about)().id);
    PROVIDED[usize::from(index)].get().unwrap_or_else(missing)
}

fn build<const INDEX: u16>(setup: &Setup, configuration: &Configuration) -> Cluster {
    (provided(INDEX).build)(setup, configuration)
}

fn build_sharded<const INDEX: u16>(setup: &Setup, configuration: &Configuration) -> Cluster {
    let family = provided(INDEX).family.as_ref().expect("only a shardable protocol has this function");
    PROVIDED_SHARDING.get().expect("sharding hasn't been provided")(family, None, setup, configuration)
}
