//! The lab without the web: everything that its page decides. All of it is tested natively.
//!
//! Reading order: [`state`] is the lab's state, [`run`] is an open run, and [`compare`] puts two of them side by side.
//! What a person does is a method of [`Lab`], beside what it is about: [`playback`], [`gesture`], [`menu`], [`edit`],
//! [`split`], [`story`], [`opening`], `viewing`, `working`, `sharing` and `presenting`. What the page has to do is an
//! [`effect`]. The page draws [`stage`] and [`flights`], views that share a [`selection`], and charts as a [`figure`].
//! Long work is listed in [`queue`], and all words are in `texts`.

pub mod assignments;
pub mod charts;
pub mod compare;
pub mod examples;
pub mod fault_search;
pub mod geometry;
pub mod guided;
pub mod history;
pub mod jobs;
pub mod map;
pub mod page;
pub mod playback;
pub mod present;
pub mod results;
pub mod run;
pub mod setup;
pub mod sharding;
pub mod share;
pub mod shell;
mod texts;
pub mod views;
pub mod workspace;

pub use netsplit_scenario::describe;
pub use netsplit_scenario::describe::{queries, units};
pub use netsplit_scenes::markup;

pub use page::effect::{Effect, Theme};
pub use page::route::Route;
pub use run::side::Side;
pub use shell::{Lab, Preferences, To};
