//! The lab's logic, without the web. All of it is tested natively.
//!
//! A folder uses only those before it: [`state`], [`design`], [`inspect`], [`map`], [`results`], [`explain`], [`compare`],
//! [`check`], [`teach`] and [`shell`], which has [`Lab`]. `netsplit-lab-page` draws each one in a folder of the same name.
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

pub use netsplit_content::markup;
pub use netsplit_scenario::describe;
pub use netsplit_scenario::describe::{queries, units};

pub use shell::{Lab, Preferences, To};
pub use state::page::effect::{Effect, Theme};
pub use state::page::route::Route;
pub use state::run::side::Side;
