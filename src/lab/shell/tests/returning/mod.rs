//! Tests of returning to earlier work: the Back button, reloads, links, undo, and going back in time.

use super::*;

mod back_button;
mod homework;
mod later_changes;
mod linked_diagram;
mod linked_view;
pub(super) mod random_use;
pub(super) mod same_picture;
mod slides;
mod stored_formats;
pub(super) mod tab;
mod undo;
mod unfinished_work;
