//! Lists what can be dragged or tapped in a diagram, and turns such a gesture into steps of the scenario's script.

use netsplit_scenario::describe::{self, Phrasing};
use netsplit_scenario::model::{ParameterValue, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::{Endpoint, MessageId, NodeId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::record::{Message, Recording, Timer};
use crate::texts;
use crate::view::View;

/// A message by its sender, receiver, kind and ordinal in the window. Unlike its number, this survives earlier edits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: String,
    pub nth: u32,
}

/// Something that can be dragged along the time axis. It stays the same while it is dragged.
#[derive(Clone, Debug, PartialEq)]
pub enum Handle {
    /// Changes the view, and not the run.
    Now,
    Arrival(Address),
    /// `nth` is 0 for a timer that was set before the window.
    Timer {
        node: NodeId,
        name: &'static str,
        nth: u32,
    },
    /// The step with this action, after this many others with the same action.
    Step(StepAction, usize),
    /// The length of time that the step with this index sets: how far a clock is ahead, or a parameter.
    Length(usize),
}

/// A handle in one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Grip {
    pub handle: Handle,
    pub at: Time,
    pub range: (Time, Time),
    pub place: Place,
    pub icon: Icon,
    /// For screen readers.
    pub name: String,
    /// The instant from which a delay, a timeout or a length counts.
    pub(crate) base: Time,
    /// The index of the step that a drag replaces, if there is one.
    step: Option<usize>,
    /// The time of a new step.
    origin: Time,
    /// The links on which a drag delays every message of the handle's kind, instead of one message.
    links: Vec<(Endpoint, Endpoint)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Axis,
    Lane(Endpoint),
    /// On the tear that begins or ends at the grip's time.
    Tear,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Ring,
    Bolt,
    Scissors,
    Dot,
}

/// The menu of an arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    pub message: MessageId,
    pub address: Address,
    /// For screen readers.
    pub name: String,
    pub choices: Vec<Choice>,
    /// The indices of the steps that edit the message.
    steps: Vec<usize>,
    origin: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Drop,
    Duplicate,
    /// Removes the message's edits.
    Restore,
}

impl Choice {
    pub const ALL: [Self; 3] = [Self::Drop, Self::Duplicate, Self::Restore];

    /// Its name in scene files and in `data-control`.
    pub fn id(self) -> &'static str {
        ["drop", "duplicate", "restore"][self as usize]
    }

    pub fn label(self) -> &'static str {
        [texts::DROP, texts::DUPLICATE, texts::RESTORE][self as usize]
    }
}

/// Finds the grips and menus of a diagram. The recording must be one of this session.
pub struct Editor<'a> {
    session: &'a Session,
    recording: &'a Recording,
    view: &'a View,
    /// The messages that steps edit, each with the step's index.
    edited: Vec<(MessageId, usize, MessageEdit)>,
}

impl<'a> Editor<'a> {
    pub fn new(session: &'a Session, recording: &'a Recording, view: &'a View) -> Self {
        Self { session, recording, view, edited: edited_messages(session) }
    }

    pub fn now(&self) -> Grip {
        let at = self.view.now.min(self.view.to);
        self.grip(Handle::Now, at, Place::Axis, Icon::Dot, texts::NOW_HANDLE.to_owned())
    }

    /// The arrowhead of a message. A message can be delayed, but can't arrive earlier than the network allows.
    pub fn arrival(&self, message: &Message) -> Option<Grip> {
        let address = address(message).filter(|_| message.lost.is_none_or(|(at, _)| at >= message.due))?;
        let delay = self.edited.iter().rev().find_map(|&(id, step, edit)| match edit {
            MessageEdit::Delay(delay) if id == message.id => Some((step, delay)),
            _ => None,
        });
        let base = message.due - delay.map_or(Span::ZERO, |(_, delay)| delay);
        let name = texts::arrival_of(self.message_name(message));
        let grip =
            self.grip(Handle::Arrival(address), message.due, Place::Lane(message.to), Icon::Ring, name);
        Some(Grip { base, step: delay.map(|(step, _)| step), range: (base, self.view.to.max(base)), ..grip })
    }

    /// Like [`Editor::arrival`], but a drag delays every message of this kind between nodes by the same time.
    pub fn every_arrival(&self, message: &Message) -> Option<Grip> {
        let grip = self.arrival(message)?;
        let mut script = self.session.scenario().script.iter();
        let delay =
            script.find_map(|step| delay_of_every(step, grip.origin, message.kind)).unwrap_or_default();
        let nodes = || self.recording.names.endpoints().into_iter().filter(|end| end.node().is_some());
        let links = nodes()
            .flat_map(|from| nodes().filter(move |to| *to != from).map(move |to| (from, to)))
            .collect();
        let base = message.due - delay;
        Some(Grip { base, range: (base, grip.range.1), links, ..grip })
    }

    /// The tip of a timer's wedge.
    pub fn timer(&self, timer: &Timer) -> Option<Grip> {
        // A timer that was set before the window has no ordinal in it, so its step comes just before it is set.
        let (node, nth) = (timer.node, timer.nth.unwrap_or(0));
        let origin = if nth == 0 { timer.set - Span(1) } else { self.recording.origin() };
        let is_own = |step: &Step| {
            step.at == origin
                && matches!(&step.action, StepAction::SetTimeout { node: of, timer: name, nth: number, .. }
                    if (*of, *number) == (node, Some(nth.max(1))) && name.eq_ignore_ascii_case(timer.name))
        };
        let step = self.session.scenario().script.iter().rposition(is_own);
        let name = texts::timeout_of(self.view.name(self.recording, node.into()));
        let grip = self.grip(
            Handle::Timer { node, name: timer.name, nth },
            timer.due,
            Place::Lane(node.into()),
            Icon::Ring,
            name,
        );
        let earliest = (timer.set + Span::from_ms(1)).max(self.recording.scope.from);
        Some(Grip { base: timer.set, step, origin, range: (earliest, self.view.to.max(earliest)), ..grip })
    }

    /// The length of time that a step sets, drawn beside a lane from `base` on.
    pub fn length(&self, index: usize, lane: Endpoint, base: Time, name: &str) -> Option<Grip> {
        let at = base + length(&self.session.scenario().script.get(index)?.action)?;
        let grip = self.grip(Handle::Length(index), at, Place::Lane(lane), Icon::Dot, name.to_owned());
        Some(Grip { base, step: Some(index), range: (base, self.view.to.max(base)), ..grip })
    }

    /// The scripted faults, repairs, operations and commands in the window, if their lanes are shown.
    pub fn steps(&self) -> Vec<Grip> {
        let is_shown =
            |grip: &Grip| !matches!(grip.place, Place::Lane(lane) if !self.view.lanes.contains(&lane));
        self.all_steps().into_iter().filter(is_shown).collect()
    }

    /// Like [`Editor::steps`], but also on lanes that aren't shown.
    pub fn all_steps(&self) -> Vec<Grip> {
        let (script, played) = (&self.session.scenario().script, self.session.played_scenario());
        let window = self.recording.scope.from..=self.view.to.min(self.view.now);
        let grip = |(index, step): (usize, &Step)| {
            let played = &played.script.get(index).filter(|_| window.contains(&step.at))?.action;
            let (place, icon) = mark(played)?;
            let earlier = script[..index].iter().filter(|other| other.action == step.action).count();
            let placed = self.session.scenario().placed_after(index);
            // An operation has no label of its own.
            let phrasing = if is_operation(played) { Phrasing::Past } else { Phrasing::Label(&placed) };
            let text = describe::step(self.session.names(), self.session.about(), played, phrasing);
            let name = texts::time_of(self.view.say(&text));
            let grip = self.grip(Handle::Step(step.action.clone(), earlier), step.at, place, icon, name);
            // A repair can't move before its fault, and equal steps keep their order.
            let is_related = |other: &&Step| {
                other.action == step.action
                    || !is_operation(played) && mark(&other.action).is_some_and(|(own, _)| own == place)
            };
            let after =
                script[..index].iter().rfind(is_related).map_or(Time::ZERO, |other| other.at + Span(1));
            let before =
                script[index + 1..].iter().find(is_related).map_or(Time::MAX, |other| other.at - Span(1));
            let range = (grip.range.0.max(after).min(step.at), grip.range.1.min(before).max(step.at));
            Some(Grip { step: Some(index), range, ..grip })
        };
        script.iter().enumerate().filter_map(grip).collect()
    }

    pub fn menu(&self, message: &Message) -> Option<Menu> {
        let edits = || self.edited.iter().filter(|(id, ..)| *id == message.id);
        let has = |wanted| edits().any(|(.., edit)| *edit == wanted);
        let choices = [
            message.lost.is_none().then_some(Choice::Drop),
            (message.lost.is_none() && !has(MessageEdit::Duplicate)).then_some(Choice::Duplicate),
            edits().next().map(|_| Choice::Restore),
        ];
        let menu = Menu {
            message: message.id,
            address: address(message)?,
            name: self.message_name(message),
            choices: choices.into_iter().flatten().collect(),
            steps: edits().map(|(_, step, _)| *step).collect(),
            origin: self.recording.origin(),
        };
        Some(menu).filter(|menu| !menu.choices.is_empty())
    }

    fn grip(&self, handle: Handle, at: Time, place: Place, icon: Icon, name: String) -> Grip {
        let (range, origin) = ((self.recording.scope.from, self.view.to), self.recording.origin());
        Grip { handle, at, range, place, icon, name, base: Time::ZERO, step: None, origin, links: Vec::new() }
    }

    fn message_name(&self, message: &Message) -> String {
        let name = |endpoint| self.view.name(self.recording, endpoint);
        texts::message(self.view.say(&message.caption.text), name(message.from), name(message.to))
    }
}

impl Grip {
    /// Its value in words, such as `48.0 ms`. An instant counts from `zero`.
    pub fn reading(&self, zero: Time) -> String {
        match self.handle {
            Handle::Length(_) => format!("{:.0} ms", self.at.since(self.base).as_ms()),
            _ => format!("{:.1} ms", self.at.since(zero).as_ms()),
        }
    }

    /// The scenario with the handle at another time. `scenario` must be the one in which this grip was found, so a drag keeps
    /// the grip and the scenario from its start.
    pub fn moved(&self, scenario: &Scenario, to: Time) -> Scenario {
        let to = to.min(self.range.1).max(self.range.0);
        let (span, mut scenario) = (to.since(self.base), scenario.clone());
        let script = &mut scenario.script;
        let old = self.step.filter(|step| *step < script.len());
        match (&self.handle, old) {
            (Handle::Arrival(Address { kind, .. }), _) if !self.links.is_empty() => {
                script.retain(|step| delay_of_every(step, self.origin, kind).is_none());
                for &(from, to) in self.links.iter().filter(|_| span > Span::ZERO) {
                    let edit = MessageEdit::Delay(span);
                    insert(
                        script,
                        self.origin,
                        StepAction::EditMessage { from, to, kind: kind.clone(), nth: None, edit },
                    );
                }
            }
            (Handle::Now, _) | (Handle::Step(..) | Handle::Length(_), None) => {}
            (Handle::Step(..), Some(index)) if script[index].at == to => {}
            (Handle::Step(..), Some(index)) => {
                let action = script.remove(index).action;
                script.insert(script.partition_point(|step| step.at <= to), Step { at: to, action });
            }
            (Handle::Arrival(_), Some(index)) if span == Span::ZERO => _ = script.remove(index),
            (_, Some(index)) => match &mut script[index].action {
                StepAction::EditMessage { edit, .. } => *edit = MessageEdit::Delay(span),
                StepAction::SetTimeout { after, .. } => *after = span,
                StepAction::Do(Action::SetClock(_, ahead_ns, _)) => *ahead_ns = span.0 as i64,
                StepAction::Configure { parameters, .. } => {
                    parameters.values_mut().for_each(|value| *value = ParameterValue::Time(span));
                }
                _ => {}
            },
            (Handle::Arrival(_), None) if span == Span::ZERO => {}
            (Handle::Arrival(address), None) => {
                insert(script, self.origin, address.step(MessageEdit::Delay(span)));
            }
            (Handle::Timer { node, name, nth }, None) => {
                let action = StepAction::SetTimeout {
                    node: *node,
                    timer: (*name).to_owned(),
                    nth: Some((*nth).max(1)),
                    after: span,
                };
                insert(script, self.origin, action);
            }
        }
        scenario
    }
}

impl Menu {
    /// The scenario after a choice. `scenario` must be the one in which this menu was found.
    pub fn chosen(&self, scenario: &Scenario, choice: Choice) -> Scenario {
        let mut scenario = scenario.clone();
        match choice {
            Choice::Drop => insert(&mut scenario.script, self.origin, self.address.step(MessageEdit::Drop)),
            Choice::Duplicate => {
                insert(&mut scenario.script, self.origin, self.address.step(MessageEdit::Duplicate));
            }
            Choice::Restore => {
                let mut indices = 0..;
                scenario.script.retain(|_| indices.next().is_some_and(|index| !self.steps.contains(&index)));
            }
        }
        scenario
    }
}

impl Address {
    pub fn matches(&self, message: &Message) -> bool {
        (message.from, message.to, message.nth) == (self.from, self.to, Some(self.nth))
            && self.kind.eq_ignore_ascii_case(message.kind)
    }

    fn step(&self, edit: MessageEdit) -> StepAction {
        StepAction::EditMessage {
            from: self.from,
            to: self.to,
            kind: self.kind.clone(),
            nth: Some(self.nth),
            edit,
        }
    }
}

fn address(message: &Message) -> Option<Address> {
    Some(Address { from: message.from, to: message.to, kind: message.kind.to_owned(), nth: message.nth? })
}

/// Puts an edit before the other steps of its instant, so that it also counts the messages that those send.
fn insert(script: &mut Vec<Step>, at: Time, action: StepAction) {
    script.insert(script.partition_point(|step| step.at < at), Step { at, action });
}

/// The delay, if this is a step at `at` that delays every message of a kind on some link.
fn delay_of_every(step: &Step, at: Time, kind: &str) -> Option<Span> {
    let StepAction::EditMessage { kind: own, nth: None, edit: MessageEdit::Delay(delay), .. } = &step.action
    else {
        return None;
    };
    (step.at == at && own.eq_ignore_ascii_case(kind)).then_some(*delay)
}

/// How far a step sets a clock ahead, or the value of the only parameter that it sets, if that is a time.
fn length(action: &StepAction) -> Option<Span> {
    match action {
        StepAction::Do(Action::SetClock(_, ahead_ns, _)) => u64::try_from(*ahead_ns).ok().map(Span),
        StepAction::Configure { parameters, .. } => match parameters.values().collect::<Vec<_>>()[..] {
            [ParameterValue::Time(span)] => Some(*span),
            _ => None,
        },
        _ => None,
    }
}

fn is_operation(action: &StepAction) -> bool {
    matches!(action, StepAction::Do(Action::Operate(..) | Action::Ask(..)))
}

/// Where and how a step is marked. `None` if it can't be dragged.
fn mark(action: &StepAction) -> Option<(Place, Icon)> {
    let action = match action {
        StepAction::Do(action) => action,
        StepAction::Command { node, .. } => return Some((Place::Lane((*node).into()), Icon::Dot)),
        _ => return None,
    };
    Some(match action {
        Action::Crash(node) | Action::CrashUnsynced(node) | Action::Wipe(node) => {
            (Place::Lane((*node).into()), Icon::Bolt)
        }
        Action::Restart(node) | Action::Pause(node) | Action::Resume(node) | Action::SetClock(node, ..) => {
            (Place::Lane((*node).into()), Icon::Dot)
        }
        Action::Operate(client, _) | Action::Ask(client, _) => (Place::Lane((*client).into()), Icon::Dot),
        Action::Cut(..) | Action::CutOneWay(..) | Action::Partition(_) | Action::Isolate(_) => {
            (Place::Tear, Icon::Scissors)
        }
        Action::Heal(..) | Action::HealAll => (Place::Tear, Icon::Dot),
        _ => return None,
    })
}

/// Finds the message that each step edits, by counting from the step's time as the simulator does.
fn edited_messages(session: &Session) -> Vec<(MessageId, usize, MessageEdit)> {
    let (scenario, trace) = (session.played_scenario(), session.cluster().trace());
    let find = |(index, step): (usize, &Step)| {
        let StepAction::EditMessage { from, to, kind, nth: Some(nth), edit } = &step.action else {
            return None;
        };
        let events =
            trace.since(trace.partition_point(|event| event.at < step.at)).iter().map(|event| event.kind);
        let mut sent = events.filter_map(|event| match event {
            EventKind::Sent { message, from: a, to: b, label } if (a, b) == (*from, *to) => {
                kind.eq_ignore_ascii_case(describe::message_kind(label, session.about())).then_some(message)
            }
            _ => None,
        });
        Some((sent.nth(nth.checked_sub(1)? as usize)?, index, *edit))
    };
    scenario.script.iter().enumerate().filter_map(find).collect()
}
