//! The actions and settings of a node, client, link or message. The State tab and the map's menus both offer them.

use netsplit_lab::map::menu::model::{Command, Item, Menu};
use netsplit_lab::state::workspace::locks::{Lock, REASON};
use netsplit_lab::teach::assignments::refusals;
use netsplit_sim::action::Action;

use crate::design::setup::controls::menu_row;
use crate::state::widgets::menu_buttons::{choices, single};
use crate::state::widgets::prelude::*;
use crate::state::widgets::texts::FIXED_BY_ASSIGNMENT;

pub(crate) fn item(lab: &Lab, item: Item, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let Item { name, text, hint, command, .. } = item;
    let locked = command.lock().is_some_and(|lock| lab.run(side).is_locked(lock));
    let refusal =
        locked.then(|| REASON.to_owned()).or_else(|| refusals::of_command(&lab.workspace, side, &command));
    let locked = refusal.is_some();
    let press = |command: Command| handle.press(move |lab, side| lab.run_command(side, &command));
    let names = &lab.run(side).names;
    // A hook has a node's own name, even where its button has the city.
    let hook = |words: &str, action: &Action| match *action {
        Action::Command(_, _, Some(node)) => names.node(node).to_owned(),
        Action::Cut(a, b) | Action::Heal(a, b) => format!("{}–{}", names.endpoint(a), names.endpoint(b)),
        _ => words.to_owned(),
    };
    match command {
        Command::OneOf(of) if !locked => choices(
            name,
            text,
            hint,
            of.into_iter().map(|(words, action)| (hook(&words, &action), words, press(Command::One(action)))),
        ),
        command => single(name, text, refusal.unwrap_or(hint), locked, press(command)),
    }
}

/// A group of items, collapsed because it is rarely needed.
pub(crate) fn group(lab: &Lab, group: Menu, of: Target, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let Menu { name, title, now, items, fields, needs, .. } = group;
    let locked = !fields.is_empty() && lab.run(side).is_locked(Lock::Protocol);
    let is_forbidden = needs.is_some_and(|permission| lab.page().forbids(permission));
    let now = if locked {
        REASON.to_owned()
    } else if is_forbidden {
        FIXED_BY_ASSIGNMENT.to_owned()
    } else {
        now
    };
    html! {
        <details class="own" key={name} data-group={name}>
            <summary>{ title }
                if !now.is_empty() { <span class="now">{ now }</span> }
            </summary>
            if !items.is_empty() { <div class="items">{ for items.into_iter().map(|one| item(lab, one, handle)) }</div> }
            { for fields.into_iter().filter(|_| !locked && !is_forbidden).map(|control| menu_row(control, of, handle)) }
        </details>
    }
}
