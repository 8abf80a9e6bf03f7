//! Rewrites the steps that name a message by its number, because removing or editing any earlier step changes
//! that number. A hold and its release become one delay, whose length wasn't known when the hold began.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::MessageId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::driver::Driver;
use crate::search::TAIL;

pub(super) fn without_holds(driver: &Driver) -> Vec<Step> {
    let script = &driver.scenario().script;
    let rewrite = |step: &Step| match step.action {
        StepAction::Do(Action::DropMessage(id)) => edit_step(driver, step.at, id, MessageEdit::Drop),
        StepAction::Do(Action::HoldMessage(id)) => {
            let release =
                script.iter().find(|step| step.action == StepAction::Do(Action::ReleaseMessage(id)));
            // There is no release if the script has failed before it.
            let until = release.map_or(driver.now() + TAIL, |release| release.at);
            edit_step(driver, step.at, id, MessageEdit::Delay(until.since(step.at)))
        }
        StepAction::Do(Action::ReleaseMessage(_)) => None,
        _ => Some(step.clone()),
    };
    script.iter().filter_map(rewrite).collect()
}

/// The step that edits a message at the instant of its sending.
fn edit_step(driver: &Driver, at: Time, id: MessageId, edit: MessageEdit) -> Option<Step> {
    let events = driver.cluster().trace().kept();
    let instant =
        events[events.partition_point(|event| event.at < at)..].iter().take_while(|event| event.at == at);
    let sent = instant.filter_map(|event| match event.kind {
        EventKind::Sent { message, from, to, label } if message.0 <= id.0 => Some((from, to, label)),
        _ => None,
    });
    let (from, to, label) = sent.clone().last()?;
    let nth = Some(sent.filter(|address| *address == (from, to, label)).count() as u32);
    let kind = driver.message_kind(label).to_owned();
    Some(Step { at, action: StepAction::EditMessage { from, to, kind, nth, edit } })
}
