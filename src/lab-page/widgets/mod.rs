//! The building blocks of every component.

pub(crate) mod fields;
pub(crate) mod handle;
pub(crate) mod icons;
pub(crate) mod lazy;
pub(crate) mod prelude;
pub(crate) mod shapes;
pub(crate) mod tab;
pub(crate) mod texts;
pub(crate) mod timeline;
