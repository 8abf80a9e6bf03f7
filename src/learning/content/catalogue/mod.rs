//! Lists of scenes: their covers, a presenter's slides, and snippets for embedding.

pub mod cover;
pub mod embed;
pub mod sites;
pub mod slide;

/// Such as `1 node` or `3 nodes`.
pub fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
