//! Keeps the code for shards and for the load out of the lab's first download, and tells whether a run has to wait for scripting.
//!
//! The build moves code into the sharding module if only that module names it. So a folder whose first screen would call such
//! code lists its entry points in a table, in its own `sharding_code.rs`, and calls them through an [`OnDemand`]. A sharded run
//! waits for that module. An unsharded run doesn't, so it has to work while the tables are missing.

use std::fmt;
use std::ops::Deref;
use std::rc::Rc;
use std::sync::OnceLock;

use netsplit_scenario::link;

/// A table of functions that a WebAssembly program has to provide. A native program has it from the start.
pub struct OnDemand<T: 'static> {
    linked: Option<&'static T>,
    provided: OnceLock<&'static T>,
}

impl<T> OnDemand<T> {
    /// As the value of a `static`, this doesn't link the table into WebAssembly.
    pub const fn new(table: &'static T) -> Self {
        Self {
            linked: if cfg!(target_family = "wasm") { None } else { Some(table) },
            provided: OnceLock::new(),
        }
    }

    pub const fn missing() -> Self {
        Self { linked: None, provided: OnceLock::new() }
    }

    pub fn provide(&self, table: &'static T) {
        // Otherwise the optimiser notices that no other value is ever stored, and makes the first module use this one directly.
        let _ = self.provided.set(std::hint::black_box(table));
    }

    pub fn get(&self) -> Option<&'static T> {
        #[cfg(test)]
        if tests::IS_WITHHELD.get() {
            return None;
        }
        self.linked.or_else(|| self.provided.get().copied())
    }
}

/// Whether a run with a script can start.
pub fn has_scripting() -> bool {
    #[cfg(test)]
    if tests::IS_WITHHELD.get() {
        return false;
    }
    netsplit_protocols::scripted::provided().is_some()
}

/// Whether any run in a text has a script. The text may be an address, a list of slides or the code of a single run.
pub fn has_script(text: &str) -> bool {
    let text = link::percent_decoded(text);
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.'));
    words
        .filter(|word| word.contains('.'))
        .any(|code| link::decode(code).is_ok_and(|shared| shared.scenario.protocol.script.is_some()))
}

/// A value that brings along the code that compares and drops it, so that a struct of the first module can have it as a field.
pub struct Opaque<T>(Rc<dyn Comparable<T>>);

trait Comparable<T> {
    fn value(&self) -> &T;
    fn equals(&self, other: &T) -> bool;
}

impl<T: PartialEq> Comparable<T> for T {
    fn value(&self) -> &T {
        self
    }

    fn equals(&self, other: &T) -> bool {
        self == other
    }
}

impl<T: PartialEq + 'static> Opaque<T> {
    pub(crate) fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> Deref for Opaque<T> {
    type Target = T;

    fn deref(&self) -> &T {
        Comparable::<T>::value(&*self.0)
    }
}

impl<T> Clone for Opaque<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for Opaque<T> {
    fn eq(&self, other: &Self) -> bool {
        Comparable::<T>::equals(&*self.0, other)
    }
}

impl<T: fmt::Debug> fmt::Debug for Opaque<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        T::fmt(self, formatter)
    }
}

#[cfg(test)]
pub(crate) use tests::before_download;

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::Opaque;

    thread_local! {
        pub(super) static IS_WITHHELD: Cell<bool> = const { Cell::new(false) };
    }

    /// Runs code as the deployed lab does until the modules for sharding and scripting have arrived.
    pub(crate) fn before_download<T>(code: impl FnOnce() -> T) -> T {
        IS_WITHHELD.set(true);
        let result = code();
        IS_WITHHELD.set(false);
        result
    }

    #[test]
    fn opaque_values_are_compared_by_their_content() {
        assert_eq!(Opaque::new(1), Opaque::new(1));
        assert_ne!(Opaque::new(1), Opaque::new(2));
    }
}
