//! Each node's state at the selected event.

use netsplit_scripting::journal::{Cause, Change, State, Turn};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;

use super::Replay;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub name: String,
    /// A node that is down has only its synced tables.
    pub is_down: bool,
    /// Whether the selected event happened here.
    pub is_active: bool,
    pub state: State,
}

impl Replay {
    /// The time of the selected event, or else of the run's end, and the states just after it.
    pub fn states(&self) -> (String, Vec<NodeState>) {
        let (played, event) = (&self.played, self.current_event().map(|index| &self.played.events[index]));
        let at = event.map_or(played.end, |event| event.at);
        let state = |(node, name): (NodeId, &String)| {
            let is_down = played.recording.state(node, at).status == Status::Down;
            let is_past = |turn: &Turn| event.map_or(turn.at <= at, |event| turn.event <= event.id);
            let is_durable = |turn: &Turn| {
                turn.cause == Cause::Start || turn.changes.iter().any(|(change, _)| *change == Change::Sync)
            };
            let last = played
                .journal
                .turns
                .iter()
                .rfind(|turn| turn.node == node && is_past(turn) && (!is_down || is_durable(turn)));
            let mut state = last.map(|turn| turn.state.clone()).unwrap_or_default();
            state
                .store
                .iter_mut()
                .chain(&mut state.disk)
                .for_each(|row| row.value = like_javascript(&row.value));
            if is_down {
                state = State { store: state.store, disk: state.disk, ..State::default() };
                [&mut state.store, &mut state.disk]
                    .into_iter()
                    .for_each(|rows| rows.retain(|row| row.is_synced));
            }
            NodeState {
                name: name.clone(),
                is_down,
                is_active: event.is_some_and(|event| event.node == Some(node)),
                state,
            }
        };
        (self.view.time(at), (0..).map(NodeId).zip(&played.recording.names.nodes).map(state).collect())
    }
}

/// Adds spaces to JSON, and drops the quotes around simple field names, so that it wraps well and looks like the code.
pub(super) fn like_javascript(json: &str) -> String {
    let (mut text, mut string_start, mut is_escaped) = (String::new(), None, false);
    let mut letters = json.chars().peekable();
    while let Some(letter) = letters.next() {
        text.push(letter);
        match (string_start, letter) {
            (Some(_), _) if is_escaped => is_escaped = false,
            (Some(_), '\\') => is_escaped = true,
            (Some(start), '"') => {
                let name: &str = &text[start + 1..text.len() - 1];
                if letters.peek() == Some(&':') && !name.is_empty() && name.chars().all(char::is_alphanumeric)
                {
                    text.pop();
                    text.remove(start);
                }
                string_start = None;
            }
            (None, '"') => string_start = Some(text.len() - 1),
            (None, ',' | ':') => text.push(' '),
            _ => {}
        }
    }
    text
}
