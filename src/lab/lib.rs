//! The lab without the web: everything that its page decides. All of it is tested natively.
//!
//! Reading order: [`state`] is the lab's state, [`run`] is an open run, and [`compare`] puts two of them side by side.
//! What a person does is a method of [`Lab`], beside what it is about: [`playback`], [`gesture`], [`menu`], [`edit`],
//! [`split`], [`story`], [`opening`], `viewing`, `working`, `sharing` and `presenting`. What the page has to do is an
//! [`effect`]. The page draws [`stage`] and [`flights`], views that share a [`selection`], and charts as a [`figure`].
//! Long work is listed in [`desk`], and all words are in `texts`.

mod assigning;
pub mod branches;
mod building;
mod cables;
pub mod causality;
pub mod chapter;
pub mod charts;
pub mod chase;
mod choices;
pub mod clock;
pub mod code;
pub mod compare;
pub mod controls;
pub mod crowd;
pub mod data;
pub mod desk;
pub mod detail;
pub mod dock;
pub mod edit;
pub mod effect;
pub mod evidence;
pub mod examples;
pub mod figure;
pub mod flights;
pub mod geometry;
pub mod gesture;
mod globe;
pub mod guided;
pub mod happened;
pub mod headline;
pub mod health;
pub mod histories;
mod hold;
pub mod homework;
mod hunting;
mod judging;
pub mod keys;
pub mod keystroke;
pub mod latency;
pub mod layout;
pub mod lost;
pub mod menu;
pub mod messages;
pub mod meters;
pub mod models;
pub mod opening;
pub mod operations;
pub mod panel;
pub mod panels;
pub mod parting;
mod placing;
pub mod plan;
pub mod plates;
pub mod playback;
pub mod plot;
pub mod present;
mod presenting;
mod replay;
mod returning;
mod revision;
mod round_trip;
pub mod route;
mod rules;
pub mod run;
pub mod saved;
mod selecting;
pub mod selection;
pub mod shards;
pub mod share;
mod sharing;
pub mod sides;
mod sites;
pub mod spacetime;
pub mod split;
pub mod spread;
pub mod stage;
pub mod state;
pub mod status;
pub mod story;
pub mod strips;
pub mod sweeping;
pub mod telling;
mod texts;
mod theatre;
pub mod timebar;
pub mod versions;
mod viewing;
pub mod wall;
pub mod why;
pub mod window;
mod working;
pub mod writes;
pub mod zoom;

pub use netsplit_scenario::describe;
pub use netsplit_scenario::describe::{queries, units};
pub use netsplit_scenes::markup;

pub use effect::{Effect, Theme};
pub use route::Route;
pub use state::{Lab, Preferences};

#[cfg(test)]
mod tests;
