//! Details of the selection. Nodes, clients, links and messages show the content of their menus; an event shows its
//! causes and effects, and an operation its card.

use netsplit_lab::map::menu::model::{Command, Menu};
use netsplit_sim::ids::MessageId;
use netsplit_sim::trace::{Event, EventKind};

use super::{operations, texts};
use crate::inspect::menu_items::{group, item};
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;
use crate::state::widgets::tables::facts;

const LOOK_AHEAD: usize = 20_000;
const EFFECTS: usize = 4;
const STAGES: usize = 8;

#[component]
pub(crate) fn Inspector(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    if let Some(operation) = lab.shown_run().selected_operation() {
        return html! { <div data-inspector="true">{ operations::card(lab, operation, handle) }</div> };
    }
    let Some(mut shown) = inspected(lab) else { return Html::default() };
    let target = match lab.shown_run().selected {
        Some(Selected::Target(target)) => Some(target),
        Some(Selected::Message(message)) => Some(Target::Message(message)),
        _ => None,
    };
    // An open menu offers all this already.
    if target.is_some() && lab.maps[lab.shown_side()].menu() == target {
        (shown.items, shown.groups) = Default::default();
    }
    let away = handle.press(|lab, side| lab.run_mut(side).select(None));
    html! {
        <section class="inspector menu-like" aria-label={texts::SELECTED} data-inspector="true">
            <header>
                <h3>{ shown.title }</h3>
                { button(Icon::CLOSE, texts::SELECT_NOTHING, "select-nothing", false, away) }
            </header>
            { facts(shown.facts) }
            <div class="items">{ for shown.items.into_iter().map(|one| item(lab, one, handle)) }</div>
            if let Some(of) = target { { for shown.groups.into_iter().map(|one| group(lab, one, of, handle)) } }
        </section>
    }
}

fn inspected(lab: &Lab) -> Option<Menu> {
    match lab.shown_run().selected? {
        Selected::Target(Target::Message(id)) | Selected::Message(id) => {
            lab.map(lab.shown_side()).menu_of(Target::Message(id)).or_else(|| message(lab, id))
        }
        Selected::Target(target) => lab.map(lab.shown_side()).menu_of(target),
        Selected::Operation(_) => None,
        Selected::Event(_) => event(lab),
    }
}

/// A message that has arrived or is lost.
fn message(lab: &Lab, message: MessageId) -> Option<Menu> {
    let is_of = |event: &Event| match event.kind {
        EventKind::Sent { message: of, .. }
        | EventKind::Delivered { message: of, .. }
        | EventKind::Dropped { message: of, .. }
        | EventKind::Held { message: of }
        | EventKind::Released { message: of } => of == message,
        _ => false,
    };
    let trace = lab.shown_run().session.cluster().trace().numbered(0);
    let mut menu = Menu::new(texts::A_MESSAGE);
    for (id, event) in trace.filter(|(_, event)| is_of(event)).take(STAGES) {
        let at = units::playhead(event.at);
        let what = match event.kind {
            EventKind::Sent { from, to, label, .. } => {
                let kind = describe::message_kind(label, lab.shown_run().session.about());
                let names = &lab.shown_run().shown_names;
                menu.title = texts::message_from_to(kind, names.endpoint(from), names.endpoint(to));
                texts::GO_TO_SENDING
            }
            EventKind::Delivered { .. } => texts::GO_TO_ARRIVAL,
            EventKind::Dropped { .. } => texts::GO_TO_LOSS,
            _ => texts::GO_THERE,
        };
        menu.fact(&at, lab.shown_run().describe_event(id));
        menu.item("go", what, at, Command::GoTo(id));
    }
    Some(menu).filter(|menu| !menu.facts.is_empty())
}

fn event(lab: &Lab) -> Option<Menu> {
    let (id, event) =
        lab.shown_run().selected_event().filter(|(_, event)| lab.shown_run().is_visible(event))?;
    let trace = lab.shown_run().session.cluster().trace();
    let mut menu = Menu::new(lab.shown_run().describe_event(id));
    menu.fact(texts::WHEN, units::playhead(event.at));
    menu.fact(texts::NUMBER, (id.0 + 1).to_string());
    menu.item("go", texts::GO_THERE, texts::RIGHT_AFTER, Command::GoTo(id));
    if let Some(cause) = trace.get(event.cause.index()).filter(|cause| lab.shown_run().is_visible(cause)) {
        menu.fact(texts::CAUSE, lab.shown_run().describe_event(event.cause));
        let there = Command::GoTo(event.cause);
        menu.item("go-cause", texts::GO_TO_CAUSE, units::playhead(cause.at), there);
    }
    let later = trace.numbered(id.index() + 1).take(LOOK_AHEAD);
    let led_to = later.filter(|(_, other)| other.cause == id && lab.shown_run().is_visible(other));
    for (effect, other) in led_to.take(EFFECTS) {
        menu.fact(texts::EFFECT, lab.shown_run().describe_event(effect));
        menu.item("go-effect", texts::GO_TO_EFFECT, units::playhead(other.at), Command::GoTo(effect));
    }
    Some(menu)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::{fresh, picture, play};

    #[test]
    fn whatever_is_selected_is_shown() {
        let mut lab = fresh();
        play(&mut lab, 75);
        assert_eq!(inspected(&lab), None);
        for (index, event) in
            lab.run(Side::A).session.cluster().trace().kept().to_vec().into_iter().enumerate()
        {
            lab.run_mut(Side::A).select(Some(Selected::Event(EventId(index as u32))));
            let shown = inspected(&lab).expect("every event can be inspected");
            assert!(!shown.title.is_empty() && !shown.facts.is_empty());
            if let EventKind::Sent { message, .. } = event.kind {
                lab.run_mut(Side::A).select(Some(Selected::Message(message)));
                assert!(inspected(&lab).is_some(), "a message in flight, or long gone");
            }
        }
        let operations = lab.run(Side::A).session.cluster().history().operations.clone();
        let returned = operations.iter().find(|operation| operation.returned.is_some()).expect("one ended");
        lab.run_mut(Side::A).select(Some(Selected::Operation(returned.id)));
        assert!(picture(lab, "inside").1.contains("operation-answer"));
    }
}
