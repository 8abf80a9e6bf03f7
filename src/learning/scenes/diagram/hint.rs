//! Derives a goal's hint from its stored solution. The hint names what to edit, but not where to move it.

use netsplit_diagram::edit::{Choice, Handle};
use netsplit_sim::ids::MessageId;

use super::run::Run;
use super::texts;
use crate::dialogue::Press;

#[derive(Clone)]
pub(super) struct Hint {
    pub(super) text: String,
    /// The arrow to highlight.
    pub(super) message: Option<MessageId>,
}

/// The solution is for `run`, which is the one before any edit.
pub(super) fn for_solution(run: &Run, edited: &Run, solution: &[Press]) -> Option<Hint> {
    let (mut text, message) = match *solution.first()? {
        Press::Move(handle, to) => {
            let first = run.grips.get(handle)?.as_ref()?;
            let grip =
                edited.grips.iter().flatten().find(|grip| grip.handle == first.handle).unwrap_or(first);
            let message =
                if let Handle::Arrival(address) = &grip.handle { edited.message(address) } else { None };
            let text =
                if to > grip.at { texts::move_later(&grip.name) } else { texts::move_earlier(&grip.name) };
            (text, message.map(|message| message.id))
        }
        Press::Edit(arrow, choice) => {
            let menu = run.menus.get(arrow)?.as_ref()?;
            let message = edited.message(&menu.address).map(|message| message.id);
            (texts::choose(Choice::ALL.get(choice)?.label(), &menu.name), message)
        }
        _ => return None,
    };
    if solution.len() > 1 {
        text = texts::and_more(text);
    }
    Some(Hint { text, message })
}
