//! Says why an assignment locks a part of a map's menu, so that the menu can show this before the user tries it.

use netsplit_scenario::model::{Coordinates, Lock};
use netsplit_sim::action::Action;
use netsplit_sim::setup::Position;
use netsplit_sim::sites::SiteAction;

use crate::map::menu::model::Command;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub fn of_command(workspace: &Workspace, side: Side, command: &Command) -> Option<String> {
    let action = match command {
        // Most items are faults, which are always allowed, and a check copies the whole scenario.
        _ if command.lock() == Some(Lock::Faults) => return None,
        Command::One(action) => action,
        Command::OneOf(choices) => &choices.first()?.1,
        Command::All(actions) => actions.first()?,
        Command::Inspect(_) | Command::GoInside(_) | Command::GoTo(_) => return None,
    };
    workspace.rules_refusal_of_action(side, action)
}

pub fn of_move(workspace: &Workspace, side: Side, target: Target) -> Option<String> {
    // The rules don't depend on the destination, as long as it is somewhere else.
    let action = match target {
        Target::Endpoint(endpoint) => {
            let place = workspace.runs[side].place_of(endpoint);
            Action::Move(endpoint, Position { x_km: place.x_km + 1, ..place })
        }
        Target::Site(site) => Action::Site(site, SiteAction::Move(Coordinates::default())),
        Target::Link(..) | Target::Message(_) => return None,
    };
    workspace.rules_refusal_of_action(side, &action)
}
