//! Defines and grades an [`assignment`] or a [`level`], reads a class's submissions,
//! and writes a gradebook file for the course site that they came from.
//!
//! 1. [`files::read`] turns a file's bytes into texts.
//! 2. [`Class::read`] finds the students in those texts, and each student's tokens.
//! 3. The caller grades [`Class::tokens`], on workers or on its own threads.
//! 4. [`Gradebook::new`] gives each student a result, and [`Gradebook::file`] writes the table.
//!
//! Grading keeps three rules:
//!
//! - Every student is accounted for exactly once, whatever the files and questions are called. Only a site's id or the student's own
//!   address joins submissions (`class`).
//! - Nothing that the lecturer entered is changed without a remark (`entered`).
//! - Netsplit says which kind of export it recognised, and the lecturer can override that (`sites`).
//!
//! A new language needs its titles in `sites/titles.rs`. A site with its own import format also needs a rule in
//! `sites/recognition.rs`, and a writer in `output.rs`, which has the rules of each site's importer.

pub mod assignment;
mod class;
mod csv;
mod entered;
pub mod files;
mod grades;
mod index;
pub mod level;
pub mod lines;
mod output;
mod sites;
mod texts;
mod unwrapping;
mod warnings;

pub use class::Class;
pub use grades::{Counted, Gradebook, Options, Row, Status};
pub use sites::Site;

#[cfg(test)]
mod tests;
