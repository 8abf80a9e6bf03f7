//! The expression language in which scenes, glossary terms and lessons make claims about a run.

pub mod condition;
pub mod measure;
pub mod template;
mod texts;
