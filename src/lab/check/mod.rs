//! The fault search, histories and validation.

pub mod fault_search;
pub mod history_check;
pub mod validation;
