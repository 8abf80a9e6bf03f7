//! Makes new scenarios from templates, and changes existing ones so that they stay valid.

mod controller;
mod flaws;
mod membership;
pub mod parts;
mod place;
pub mod random_faults;
pub(crate) mod relocate;
pub(crate) mod resize;
pub(crate) mod switch_protocol;
pub mod templates;
