//! What another design would do.

pub mod all_modes;
pub mod pin;
pub mod side_by_side;
pub mod sweep;
pub mod trade;
