//! Groups the steps of a script into the changes that a person made, and describes them. One gesture can record many steps.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::fault_spans::CutTracker;
use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, SiteId, Value};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::load_view::total_rate;
use super::{Run, texts};
use crate::describe::{self, Names, Phrasing};
use crate::units;

/// Changes of the load that are closer together than this count as one, such as those of the arrow keys.
const LOAD_PAUSE: Span = Span::from_s(1);
/// Moves of the same thing that are at least this far apart are separate changes.
const DRAG_PAUSE: Span = Span::from_s(3);

/// One gesture, or one scripted fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The time of its first step.
    pub from: Time,
    /// The time of its last step.
    pub to: Time,
    /// The index of its last step in the script.
    pub step: usize,
    /// The index of its first step.
    pub first_step: usize,
}

/// False for a step that affects a single request or message.
pub(crate) fn is_change(action: &StepAction) -> bool {
    !matches!(
        action,
        StepAction::Do(
            Action::Operate(..)
                | Action::Ask(..)
                | Action::DropMessage(_)
                | Action::DuplicateMessage(_)
                | Action::HoldMessage(_)
                | Action::ReleaseMessage(_)
        ) | StepAction::EditMessage { nth: Some(_), .. }
            | StepAction::SetTimeout { nth: Some(_), .. }
    )
}

impl Run {
    /// The changes of the whole script, in order, including those after the playhead.
    pub fn changes(&self) -> Vec<Change> {
        self.changes_until(Time::MAX)
    }

    /// The changes up to a moment. A drag that is in progress then ends with the move that it has reached.
    pub(crate) fn changes_until(&self, until: Time) -> Vec<Change> {
        let (played, mut changes) = (self.session.played_scenario(), self.grouped_steps(until));
        changes
            .retain(|change| self.is_gesture(&played.script[change.step]) && !repeats_cuts(&played, *change));
        changes
    }

    /// Like [`Self::changes_until`], with an entry of its own for each request and each skipped step.
    pub(crate) fn grouped_steps(&self, until: Time) -> Vec<Change> {
        let played = self.session.played_scenario();
        let (mut groups, mut last_gesture) = (Vec::<Change>::new(), None::<usize>);
        for (index, step) in played.script.iter().enumerate().take_while(|(_, step)| step.at <= until) {
            match last_gesture.map(|last| &mut groups[last]) {
                Some(last) if is_one_gesture(&played, last.step, step) => {
                    (last.to, last.step) = (step.at, index);
                }
                _ => {
                    if self.is_gesture(step) {
                        last_gesture = Some(groups.len());
                    }
                    groups.push(Change { from: step.at, to: step.at, step: index, first_step: index });
                }
            }
        }
        groups
    }

    /// The last move of the drag that this move would become part of, if it were made at the playhead.
    pub(crate) fn move_continued_by(&self, action: &Action) -> Option<Action> {
        let now = self.session.now();
        let last = &self.session.scenario().script[self.changes_until(now).last()?.step];
        let StepAction::Do(before) = &last.action else { return None };
        is_close_move(before, action, now.since(last.at)).then(|| before.clone())
    }

    /// Scripted requests are the workload. In the ticket shops, they are what the user did.
    pub(crate) fn is_gesture(&self, step: &Step) -> bool {
        match step.action {
            StepAction::Do(Action::Operate(client, _) | Action::Ask(client, _)) => {
                self.has_shops() && self.is_client_shown(client)
            }
            StepAction::Do(Action::Skip) => false,
            _ => true,
        }
    }

    /// Such as `moved Tokyo to Delhi`, with the names that the map showed when the change was made.
    pub(crate) fn describe_change(&self, change: Change) -> String {
        if !self.session.scenario().script[change.step].action.roles().is_empty() {
            return self.session.describe_step_with(change.step, &self.map_names());
        }
        let placed = self.session.scenario().placed_after(change.step);
        let (step, then) = (&placed.script[change.step], self.moment_after(change.first_step, change.from));
        // A site's only node goes by the site's name, unless it is leaving that site.
        let is_relocation = matches!(step.action, StepAction::Do(Action::Relocate(..)));
        let names = if is_relocation { then.own_names().clone() } else { then.map_names() };
        self.describe_gesture(&placed, &names, step, change.first_step != change.step)
            .unwrap_or_else(|| describe::step(&names, self.session.about(), &step.action, Phrasing::Past))
    }

    /// `None` where the step's own description says what the user did.
    fn describe_gesture(
        &self,
        placed: &Scenario,
        names: &Names,
        step: &Step,
        is_group: bool,
    ) -> Option<String> {
        let link = |sites: [SiteId; 2]| format!("{}–{}", names.site(sites[0]), names.site(sites[1]));
        let of_cable = |a, b| cable(placed, a, b).filter(|_| is_group).map(link);
        let message = || {
            let (kind, [from, to]) = self.message_of(step)?;
            Some(texts::message_from_to(kind, names.endpoint(from), names.endpoint(to)))
        };
        let action = match &step.action {
            StepAction::Do(action) => action,
            &StepAction::SetLink { between: [a, b], ref quality } => {
                let link = || {
                    of_cable(a, b).unwrap_or_else(|| format!("{}–{}", names.endpoint(a), names.endpoint(b)))
                };
                return describe_loss(quality, link()).or_else(|| of_cable(a, b).map(texts::changed_link));
            }
            StepAction::SetNetwork { quality } => return describe_loss(quality, texts::ALL_LINKS.to_owned()),
            &StepAction::EditMessage { from, to, edit: MessageEdit::Delay(delay), .. } if is_group => {
                self.replication_edit(&step.action)?;
                let link = of_cable(from, to)
                    .unwrap_or_else(|| format!("{}–{}", names.endpoint(to), names.endpoint(from)));
                return Some(match delay {
                    Span::ZERO => texts::restored_replication(link),
                    _ => texts::delayed_replication(link, units::span(delay)),
                });
            }
            _ => return None,
        };
        match *action {
            Action::Site(site, SiteAction::Move(to)) => {
                let is_renamed = self.site_name(site, to) != names.site(site);
                is_renamed.then(|| texts::moved_to(names.site(site), self.site_title(site, to)))
            }
            Action::Operate(client, call) if self.has_shops() => {
                let (name, seat) = (names.client(client), self.shown_key(call.key()));
                match call {
                    Call::Write { value: Value::TOMBSTONE, .. } => None,
                    Call::Write { .. } | Call::Cas { .. } => Some(texts::asked_to_buy(name, seat)),
                    Call::Read { .. } => Some(texts::asked_to_look(name, seat)),
                    _ => None,
                }
            }
            Action::Cut(a, b) => of_cable(a, b).map(texts::cut),
            Action::CutOneWay(a, b) => of_cable(a, b).map(texts::cut_one_way),
            Action::Heal(a, b) => of_cable(a, b).map(texts::healed),
            // A click on the link between two sites is recorded as a partition.
            Action::Partition(ref groups) => match (groups.len(), &placed.whole_sites(&groups.concat())?[..])
            {
                (1, &[a, b]) => Some(texts::healed(link([a, b]))),
                (2, &[a, b]) if placed.whole_sites(&groups[0]).is_some() => Some(texts::cut(link([a, b]))),
                _ => None,
            },
            Action::SetPace(client, _) if placed.client_change(step) == Some((client, true)) => {
                Some(texts::added(names.client(client)))
            }
            Action::SetPace(..) if is_group => Some(
                total_rate(&self.paces_before(step.at + Span(1)))
                    .map_or(texts::CHANGED_THE_LOAD.to_owned(), |rate| texts::set_load(units::grouped(rate))),
            ),
            Action::DropMessage(_) => message().map(texts::dropped),
            Action::DuplicateMessage(_) => message().map(texts::duplicated),
            Action::HoldMessage(_) => message().map(texts::held),
            _ => None,
        }
    }
}

/// `None` unless only the loss of messages changes.
fn describe_loss(quality: &Overrides, links: String) -> Option<String> {
    let loss =
        quality.loss.filter(|loss| *quality == Overrides { loss: Some(*loss), ..Overrides::default() })?;
    Some(if loss > 0.0 {
        texts::set_loss(units::tick(loss * 100.0), links)
    } else {
        texts::ended_loss(links)
    })
}

/// A partition heals the links within each side, so a stroke cuts those again that were cut before. That is no change.
fn repeats_cuts(scenario: &Scenario, change: Change) -> bool {
    let script = &scenario.script;
    let instant = script.partition_point(|step| step.at < change.from);
    let is_partition =
        |step: &Step| matches!(&step.action, StepAction::Do(Action::Partition(groups)) if groups.len() > 1);
    let Some(stroke) = (instant..change.first_step).find(|index| is_partition(&script[*index])) else {
        return false;
    };
    let endpoints = Names::of(scenario).endpoints();
    let mut tracker = CutTracker::new(scenario, &endpoints);
    let [before, without, with] = [0..stroke, stroke..change.first_step, change.first_step..change.step + 1]
        .map(|steps| {
            script[steps].iter().for_each(|step| _ = tracker.apply(&step.action));
            tracker.cuts.clone()
        });
    let mut added = with.difference(&without).peekable();
    added.peek().is_some() && added.all(|link| before.contains(link))
}

/// Whether a step continues the gesture of the step with this index.
fn is_one_gesture(scenario: &Scenario, earlier: usize, step: &Step) -> bool {
    let before = &scenario.script[earlier];
    // A gesture on the link between two sites acts on every link between their nodes and clients.
    let is_one_cable = |[a, b]: [Endpoint; 2], [c, d]: [Endpoint; 2]| {
        before.at == step.at && {
            let placed = scenario.placed_after(earlier);
            cable(&placed, a, b).is_some_and(|sites| cable(&placed, c, d) == Some(sites))
        }
    };
    match (&before.action, &step.action) {
        (StepAction::Do(Action::SetPace(..)), StepAction::Do(Action::SetPace(..))) => {
            step.at.since(before.at) < LOAD_PAUSE
                && [before, step].iter().all(|one| scenario.client_change(one).is_none())
        }
        (&StepAction::Do(Action::Cut(a, b)), &StepAction::Do(Action::Cut(c, d)))
        | (&StepAction::Do(Action::CutOneWay(a, b)), &StepAction::Do(Action::CutOneWay(c, d)))
        | (&StepAction::Do(Action::Heal(a, b)), &StepAction::Do(Action::Heal(c, d)))
        | (&StepAction::SetLink { between: [a, b], .. }, &StepAction::SetLink { between: [c, d], .. }) => {
            is_one_cable([a, b], [c, d])
        }
        // “Delay replication” has a step for each direction and each kind of message.
        (
            &StepAction::EditMessage {
                from: a, to: b, nth: None, edit: first @ MessageEdit::Delay(_), ..
            },
            &StepAction::EditMessage { from: c, to: d, nth: None, edit: second, .. },
        ) if first == second && before.at == step.at => {
            [[c, d], [d, c]].contains(&[a, b]) || is_one_cable([a, b], [c, d])
        }
        // A repeated move marks the start of another drag: see `Workspace::record_move`.
        (StepAction::Do(first), StepAction::Do(second)) => {
            first != second && is_close_move(first, second, step.at.since(before.at))
        }
        _ => false,
    }
}

/// Whether two actions move the same thing, with a pause between them that fits in one drag.
fn is_close_move(first: &Action, second: &Action, pause: Span) -> bool {
    pause < DRAG_PAUSE
        && match (first, second) {
            (Action::Move(a, _), Action::Move(b, _)) => a == b,
            (Action::Site(a, SiteAction::Move(_)), Action::Site(b, SiteAction::Move(_))) => a == b,
            _ => false,
        }
}

/// The sites of two endpoints, in order. `None` unless they differ.
fn cable(scenario: &Scenario, a: Endpoint, b: Endpoint) -> Option<[SiteId; 2]> {
    let (a, b) = (scenario.site_of(a)?, scenario.site_of(b)?);
    (a != b).then(|| [a.min(b), a.max(b)])
}
