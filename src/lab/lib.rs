//! The lab's logic, without the web. All of it is tested natively.
//!
//! There are three layers. A module uses only its own layer and those below it, and never in a cycle.
//!
//! 1. [`shell`] has [`Lab`], which owns the features and routes between them.
//! 2. Each feature is a folder: [`map`], [`playback`], [`setup`], [`sharding`], [`load`], [`membership`], [`results`], [`follow`], [`watch`], [`views`],
//!    [`charts`], [`compare`], [`share`], [`story`], [`stepper`], [`trade`], [`pin`], [`guided`], [`present`], [`assignments`], [`unfinished`], [`fault_search`],
//!    [`history_check`] and [`jobs`]. `netsplit-lab-page` draws each one in a folder of the same name.
//! 3. The features share the [`workspace`], which holds one [`run`] or two, the clock and the [`page`]. They give long tasks
//!    to a [`worker`].
//!
//! `docs/develop/architecture.md` says what belongs in which folder.

pub mod check;
pub mod compare;
pub mod design;
pub mod explain;
pub mod inspect;
pub mod map;
pub mod results;
pub mod shell;
pub mod state;
pub mod teach;
mod texts;

pub use netsplit_scenario::describe;
pub use netsplit_scenario::describe::{queries, units};
pub use netsplit_scenes::markup;

pub use shell::{Lab, Preferences, To};
pub use state::page::effect::{Effect, Theme};
pub use state::page::route::Route;
pub use state::run::side::Side;
