//! The building blocks of every component.

pub(crate) mod buttons;
pub(crate) mod dom;
pub(crate) mod fields;
pub(crate) mod files;
pub(crate) mod handle;
pub(crate) mod icons;
pub(crate) mod lazy;
pub(crate) mod panel;
pub(crate) mod prelude;
pub(crate) mod select;
pub(crate) mod shapes;
pub(crate) mod tables;
pub(crate) mod terms;
pub(crate) mod texts;
pub(crate) mod timeline;
pub(crate) mod value_tile;
