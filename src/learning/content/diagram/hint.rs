//! Derives a goal's hint from its stored solution. The hint names what to edit, but not where to move it.

use netsplit_diagram::edit::{Choice, Grip, Handle, Icon, Place};
use netsplit_diagram::{Recording, View};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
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
            let name = handle_name(grip, &edited.recording, &edited.view);
            let text = match (&grip.handle, to > grip.at) {
                (Handle::Length(_), true) => texts::lengthen(name),
                (Handle::Length(_), false) => texts::shorten(name),
                (_, true) => texts::move_later(name),
                (_, false) => texts::move_earlier(name),
            };
            (text, message.map(|message| message.id))
        }
        Press::Edit(arrow, choice) => {
            let menu = run.menus.get(arrow)?.as_ref()?;
            let message = edited.message(&menu.address).map(|message| message.id);
            (texts::choose(&menu.name, Choice::ALL.get(choice)?.label()), message)
        }
        _ => return None,
    };
    if solution.len() > 1 {
        text = texts::and_more(text);
    }
    Some(Hint { text, message })
}

/// Names a handle after the lane that it is drawn on. Its step may name a key or a client that the scene never shows.
pub(super) fn handle_name(grip: &Grip, recording: &Recording, view: &View) -> String {
    let lane = match grip.place {
        Place::Axis => return texts::NOW.to_owned(),
        Place::Tear if grip.icon == Icon::Scissors => return texts::PARTITION_START.to_owned(),
        Place::Tear => return texts::PARTITION_END.to_owned(),
        Place::Lane(lane) => view.name(recording, lane),
    };
    match &grip.handle {
        Handle::Arrival(_) => texts::arrowhead(lane),
        Handle::Timer { .. } => texts::timer(lane),
        Handle::Length(_) => grip.name.clone(),
        Handle::Step(StepAction::Do(action), _) => match action {
            Action::Operate(_, Call::Read { .. }) => texts::read(lane),
            Action::Operate(..) | Action::Ask(..) => texts::request(lane),
            Action::Crash(_) | Action::CrashUnsynced(_) | Action::Wipe(_) => texts::crash(lane),
            Action::Restart(_) => texts::restart(lane),
            Action::Pause(_) => texts::pause_start(lane),
            Action::Resume(_) => texts::pause_end(lane),
            _ => texts::handle_on(lane),
        },
        Handle::Step(..) | Handle::Now => texts::handle_on(lane),
    }
}
