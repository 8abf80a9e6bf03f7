//! The editable space-time diagram (Lamport, 1978), shared by scenes and the lab. It knows no protocol, and nothing of the web.
//!
//! ```text
//! Session -> Recorder -> Recording --View, Overlay--> Picture -> a drag -> edit -> Scenario
//! ```
//!
//! | module | purpose |
//! |---|---|
//! | [`record`] | replays a window of a run, and keeps its messages, states, operations and faults |
//! | [`view`] | chooses the lanes and messages to show, and the words for values |
//! | [`follow`] | finds the time span of an operation or an election |
//! | [`edit`] | lists what can be dragged, and turns a drag or a tap into script steps |
//! | [`outcomes`] | samples a handle's range for the outcome strip |
//! | [`timestamps`] | lists the events, with their Lamport and vector timestamps |
//! | [`state_picture`] | describes logs, quorums, acceptors or channels at “now” |
//! | [`mod@draw`] | lays the diagram out, and writes it as SVG |
//! | [`narration`] | lists the same events as sentences, for screen readers |
//!
//! An edit is an ordinary script step. It addresses a message by sender, receiver, kind and ordinal, because a message's number changes
//! with every earlier edit. A message that was sent before the window can't be edited in it.

pub mod draw;
pub mod edit;
pub mod follow;
pub mod narration;
pub mod outcomes;
pub mod record;
pub mod state_picture;
mod texts;
pub mod timestamps;
pub mod view;

pub use draw::{Canvas, Overlay, Picture, draw};
pub use record::{Recorder, Recording, Scope};
pub use view::View;

#[cfg(test)]
mod tests;
