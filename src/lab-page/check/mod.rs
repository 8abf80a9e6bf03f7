//! The fault search, histories and validation.

pub(crate) mod fault_search;
pub(crate) mod history_check;
pub(crate) mod validation;
