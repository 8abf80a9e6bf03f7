//! Compares the design with other designs.

pub(crate) mod all_modes;
pub(crate) mod pin;
pub(crate) mod side_by_side;
pub(crate) mod sweep;
pub(crate) mod trade;
pub(crate) mod year;
