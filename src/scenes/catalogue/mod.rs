//! Lists of scenes: their covers, the reader's progress, a presenter's slides, and snippets for embedding.

pub mod cover;
pub mod embed;
pub mod progress;
pub mod slide;
