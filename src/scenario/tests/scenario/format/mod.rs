//! Tests of scenario files and links, and of validation.

mod link;
mod shiviz;
mod text;
mod validate;
