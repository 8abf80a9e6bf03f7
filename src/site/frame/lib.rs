//! The parts of the site that need no simulator: every page's head and header, the styles and scripts, and the lab's page.
//!
//! `make serve` shows the lab with these before it compiles the generator, which uses them too. So this crate has to compile in
//! seconds, and writes its HTML without Yew.

pub mod assets;
mod document;
mod header;
pub mod lab;
mod page;

pub use header::Area;
pub use page::Page;
