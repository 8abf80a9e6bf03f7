//! One run as an editable diagram, whose arrows are linked to the lines of the code.

mod budget;
mod events;
mod folds;
mod marks;
mod relevance;
mod state;

use std::rc::Rc;

use netsplit_diagram::draw::Target;
use netsplit_diagram::edit::{Choice, Editor, Grip, Menu};
use netsplit_diagram::record::Message;
use netsplit_diagram::view::Routine;
use netsplit_diagram::{Canvas, Overlay, Picture, Recorder, Recording, Scope, View, narration};
use netsplit_exercises::{Cause, Exercise, FaultKind, Finding, Run};
use netsplit_scenario::{Problem, Scenario, Session, describe};
use netsplit_scripting::journal::{self, Journal};
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::{Endpoint, Key, MessageId, OpId};
use netsplit_sim::time::{Span, Time};

pub use self::budget::Clock;
use self::budget::{Budget, SLICE};
pub use self::events::Account;
use self::events::Event;
pub use self::marks::{Mark, Tone};
use self::relevance::Relevance;
pub use self::state::NodeState;
use crate::console::Output;
use crate::texts;

/// More than a test may have, so that only an edited run can reach it.
pub(crate) const MAX_EVENTS: u64 = 8_000;
/// A script that floods the network ends with an error, and the start of the flood is enough to see why.
const MAX_EVENTS_BEFORE_ERROR: u64 = 1_500;
/// The run is played this much further, so that the messages in flight can arrive.
const SLACK: Span = Span::from_ms(60);
/// An edited run waits this long for its operations, in steps of [`SLACK`].
const MAX_WAIT: Span = Span::from_s(5);

pub struct Replay {
    /// The number of its test.
    pub test: usize,
    clock: Clock,
    run: Run,
    original_finding: Option<Finding>,
    played: Played,
    view: View,
    selection: Option<Selection>,
    /// The grip, and the scenario in which it was found.
    drag: Option<(Grip, Scenario)>,
    /// The latest time to which a handle was dragged. The window has to include it.
    reach: Time,
}

/// Everything that an edit changes.
struct Played {
    session: Session,
    recording: Recording,
    journal: Journal,
    finding: Option<Finding>,
    end: Time,
    /// Whether the budget ran out before the run's end. Such a run can't be edited, because it couldn't be checked again.
    is_cut_short: bool,
    events: Vec<Event>,
    relevance: Relevance,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    /// An index into the events.
    Event(usize),
    Message(MessageId),
    /// A line of the tested code.
    Line(u32),
}

/// A diagram that is ready to be drawn at any size.
pub struct Sheet {
    recording: Recording,
    view: View,
    pub overlay: Overlay,
}

impl Sheet {
    pub fn draw(&self, canvas: Canvas) -> Picture {
        netsplit_diagram::draw(&self.recording, &self.view, &self.overlay, canvas)
    }

    /// For screen readers.
    pub fn narration(&self) -> Vec<String> {
        narration::events(&self.recording, &self.view)
    }
}

/// The marks in the diagram that need a word of explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Legend {
    pub has_used_replies: bool,
    pub has_losses: bool,
    pub has_wrong_response: bool,
    /// Whether it has values such as `v1`, which look like a solution's version numbers.
    pub has_values: bool,
    /// The key whose values the lanes show, if the run uses several.
    pub key: Option<String>,
    /// Whether the run takes too long to be drawn up to its end.
    pub is_cut_short: bool,
}

impl Played {
    /// `check` gives the finding once the run has reached its end.
    fn new(
        scenario: Scenario,
        until: Time,
        (clock, max_events): (Clock, u64),
        waits: bool,
        check: impl FnOnce(&Session) -> Option<Finding>,
    ) -> Result<Self, String> {
        let first = |problems: Vec<Problem>| problems[0].message.clone();
        let mut session = Session::new(scenario).map_err(first)?;
        let mut budget = Budget::new(clock, max_events);
        budget.advance(&mut session, until);
        let is_busy = |session: &Session| {
            session.cluster().history().operations.iter().any(|one| one.returned.is_none())
        };
        let mut awaited = until;
        while waits && awaited < until + MAX_WAIT && is_busy(&session) {
            awaited += SLACK;
            budget.advance(&mut session, awaited);
        }
        let returns = session.cluster().history().operations.iter().filter_map(|one| one.returned);
        let end = returns.fold(until, Time::max).min(session.now());
        let is_unfinished = budget.is_spent;
        // The window has a margin after the last arrow.
        budget.advance(&mut session, end + SLACK * 2);
        let finding = check(&session);
        let operations = &session.cluster().history().operations;
        let witness = finding
            .iter()
            .flat_map(|finding| &finding.operations)
            .filter_map(|op| operations.get(*op as usize));
        let key = witness.chain(operations).next().map_or(Key(0), |operation| operation.call.key());
        // Finding the lines can cost many times more than the run itself, so it has a budget of its own.
        let (mut budget, mut reached) = (Budget::new(clock, max_events), session.now());
        let journal = Journal::record_with(session.scenario(), |runner| {
            while runner.run(session.now(), SLICE) == Progress::OutOfBudget && budget.charge() {}
            reached = runner.cluster().now();
        });
        let (journal, is_cut_short, end) =
            (journal.map_err(first)?, is_unfinished || reached < end, end.min(reached));
        let recording =
            Recorder::record(&session, Scope { from: Time::ZERO, key, has_details: false }, reached);
        if let Some(problem) = netsplit_scripting::take_engine_problem() {
            return Err(problem);
        }
        let relevance = Relevance::of(session.cluster().history(), &recording, &journal, finding.as_ref());
        let events = events::list(&session, &journal);
        Ok(Self { session, recording, journal, finding, end, is_cut_short, events, relevance })
    }

    fn unedited(run: &Run, finding: Option<&Finding>, clock: Clock) -> Result<Self, String> {
        let is_error = finding.is_some_and(|finding| finding.cause == Cause::Error);
        let max_events = if is_error { MAX_EVENTS_BEFORE_ERROR } else { MAX_EVENTS };
        Self::new(run.scenario.clone(), run.until, (clock, max_events), false, |_| finding.cloned())
    }

    fn message(&self, id: MessageId) -> Option<&Message> {
        let messages = &self.recording.messages;
        messages.binary_search_by_key(&id, |message| message.id).ok().map(|index| &messages[index])
    }

    fn line_of(&self, id: MessageId) -> Option<u32> {
        self.journal.message(id)?.line
    }

    /// The line of the handler that received a client's request.
    fn handler_of(&self, id: MessageId) -> Option<u32> {
        let turn = self.journal.turns.iter().find(|turn| turn.received == Some(id))?;
        let journal::Cause::Request { op, .. } = turn.cause else { return None };
        let operation = self.session.cluster().history().operations.get(op.index())?;
        self.journal.handler_line(turn.node, operation.call.kind())
    }

    fn view(&self, reach: Time) -> View {
        let recording = &self.recording;
        let is_used = |lane: &Endpoint| {
            lane.client().is_none_or(|client| recording.operations.iter().any(|one| one.client == client))
        };
        let lanes = View::lanes_for(recording).into_iter().filter(is_used).collect();
        let (to, folds) = folds::window(self, reach);
        View { to, now: to, lanes, folds, routine: Routine::Arrows, ..View::default() }
    }
}

impl Replay {
    pub(crate) fn new(test: usize, run: Run, finding: Option<Finding>, clock: Clock) -> Result<Self, String> {
        let played = Played::unedited(&run, finding.as_ref(), clock)?;
        let view = played.view(Time::ZERO);
        let mut replay = Self {
            test,
            clock,
            run,
            original_finding: finding,
            played,
            view,
            selection: None,
            drag: None,
            reach: Time::ZERO,
        };
        // The state and the logs at an error are the first things to look at.
        let is_error = replay.finding().is_some_and(|finding| finding.cause == Cause::Error);
        let error = replay.played.journal.error.as_ref().filter(|_| is_error);
        let failed = error.and_then(|error| {
            replay
                .played
                .events
                .iter()
                .rposition(|event| event.id == error.event && event.node == Some(error.node))
        });
        replay.selection = failed.map(Selection::Event);
        Ok(replay)
    }

    pub fn scenario(&self) -> &Scenario {
        self.played.session.scenario()
    }

    pub fn source(&self) -> &str {
        self.run.scenario.protocol.script.as_ref().map_or("", |script| &script.source)
    }

    /// `None` if the run passes.
    pub fn finding(&self) -> Option<&Finding> {
        self.played.finding.as_ref()
    }

    pub(crate) fn output(&self) -> Option<Output> {
        let Played { journal, session, end, .. } = &self.played;
        Output::of(self.test, journal, session.names(), self.view.to.max(*end))
    }

    pub fn end(&self) -> Time {
        self.played.end
    }

    pub fn is_edited(&self) -> bool {
        self.scenario().script != self.run.scenario.script
    }

    pub fn is_dragging(&self) -> bool {
        self.drag.is_some()
    }

    pub fn selection(&self) -> Option<Selection> {
        self.selection
    }

    /// A line that has sent nothing can't be selected.
    pub fn select(&mut self, selection: Option<Selection>) {
        self.selection = selection.filter(|selection| match selection {
            Selection::Line(line) => self.sent_by_line(*line).next().is_some(),
            Selection::Event(_) | Selection::Message(_) => true,
        });
    }

    pub fn tap(&mut self, target: Option<Target>) {
        let played = &self.played;
        let mut messages = played.recording.messages.iter();
        let message = target.and_then(|target| match target {
            Target::Message(id) => played.message(id),
            Target::Operation(op) => messages
                .rfind(|one| one.operations.contains(&op) && one.to.client().or(one.from.client()).is_some()),
            Target::Event(id) => {
                messages.find(|one| one.sent_event == id || one.deliveries.iter().any(|(_, own)| *own == id))
            }
        });
        self.selection = message.map(|message| Selection::Message(message.id));
    }

    /// The event that is one step later or earlier than the selection.
    pub fn neighbour(&self, is_later: bool) -> Option<usize> {
        let count = self
            .played
            .events
            .partition_point(|event| event.at <= self.view.to.min(self.played.recording.to));
        let index = match (self.current_event(), is_later) {
            (None, true) => Some(0),
            (None, false) => count.checked_sub(1),
            (Some(index), true) => Some(index + 1),
            (Some(index), false) => index.checked_sub(1),
        };
        index.filter(|index| *index < count)
    }

    /// For a message, this is the event in which it was sent.
    fn current_event(&self) -> Option<usize> {
        match self.selection? {
            Selection::Event(index) => Some(index),
            Selection::Message(id) => {
                let sent = self.played.message(id)?.sent_event;
                self.played.events.partition_point(|event| event.id <= sent).checked_sub(1)
            }
            Selection::Line(_) => None,
        }
    }

    fn sent_by_line(&self, line: u32) -> impl Iterator<Item = MessageId> {
        let is_shown =
            |id: &MessageId| self.played.message(*id).is_some_and(|message| message.sent <= self.view.to);
        self.played
            .journal
            .messages
            .iter()
            .filter(move |sent| sent.line == Some(line))
            .map(|sent| sent.id)
            .filter(is_shown)
    }

    /// The selected arrow, or the one that the selected event received or lost.
    fn selected_message(&self) -> Option<&Message> {
        self.played.message(match self.selection? {
            Selection::Message(id) => id,
            Selection::Event(index) => self.played.events[index].message?,
            Selection::Line(_) => return None,
        })
    }

    /// The arrows that the selected line or event sent.
    fn sent_by_selection(&self) -> Vec<MessageId> {
        match self.selection {
            Some(Selection::Line(line)) => self.sent_by_line(line).collect(),
            Some(Selection::Event(index)) => {
                let turn = self.played.events[index].turn;
                self.played
                    .journal
                    .messages
                    .iter()
                    .filter(|sent| Some(sent.turn) == turn)
                    .map(|sent| sent.id)
                    .collect()
            }
            Some(Selection::Message(_)) | None => Vec::new(),
        }
    }

    pub fn sheet(&self) -> Rc<Sheet> {
        let (played, relevance) = (&self.played, &self.played.relevance);
        let (selected, sent) = (self.selected_message(), self.sent_by_selection());
        let is_chosen =
            |id: MessageId| selected.is_some_and(|message| message.id == id) || sent.contains(&id);
        let is_relevant = |id: MessageId| is_chosen(id) || relevance.messages.contains(&id);
        let is_folded = |message: &Message| {
            self.view.folds.iter().any(|fold| message.sent < fold.to && fold.from < message.end())
        };
        let mut recording = played.recording.clone();
        recording.messages.retain(|message| !is_folded(message) || is_relevant(message.id));
        let editor = Editor::new(&played.session, &recording, &self.view);
        let event =
            if let Some(Selection::Event(index)) = self.selection { played.events.get(index) } else { None };
        let mut grips: Vec<Grip> = selected.and_then(|message| editor.arrival(message)).into_iter().collect();
        if let Some(event) = event.filter(|event| event.step.is_some()) {
            grips.extend(editor.steps().into_iter().filter(|grip| grip.at == event.at));
        }
        if let Some((dragged, _)) = self.drag.as_ref().filter(|_| grips.is_empty()) {
            grips.extend(editor.steps().into_iter().filter(|grip| grip.handle == dragged.handle));
        }
        grips.retain(|_| !played.is_cut_short);
        let is_error =
            |event: &Event| played.journal.error.as_ref().is_some_and(|error| error.event == event.id);
        let overlay = Overlay {
            grips,
            selected: selected.map(|message| Target::Message(message.id)),
            witness: self
                .finding()
                .iter()
                .flat_map(|finding| &finding.operations)
                .map(|op| OpId(*op))
                .collect(),
            moment: event.map(|event| {
                (event.at, if is_error(event) { texts::ERROR.to_owned() } else { self.view.time(event.at) })
            }),
            highlighted: if self.selection.is_some() { sent.clone() } else { relevance.used_replies.clone() },
            faded: recording
                .messages
                .iter()
                .map(|message| message.id)
                .filter(|id| !is_relevant(*id))
                .collect(),
            blamed: relevance.blamed,
            tags: self.arrow_tags(),
            ..Overlay::default()
        };
        Rc::new(Sheet { recording, view: self.view.clone(), overlay })
    }

    pub fn legend(&self) -> Legend {
        let Played { session, recording, relevance, .. } = &self.played;
        let mut operations = session.cluster().history().operations.iter();
        Legend {
            has_used_replies: !relevance.used_replies.is_empty(),
            has_losses: recording
                .messages
                .iter()
                .any(|message| message.lost.is_some() && message.sent <= self.view.to),
            has_wrong_response: relevance.blamed.is_some(),
            has_values: operations.clone().any(|one| one.call.writes().is_some()),
            key: operations
                .any(|one| one.call.key() != recording.scope.key)
                .then(|| describe::key(recording.scope.key)),
            is_cut_short: self.played.is_cut_short,
        }
    }

    /// The edits of the selected arrow. They are limited to the exercise's faults, which a correct solution survives.
    pub fn menu(&self, exercise: &Exercise) -> Option<Menu> {
        let (message, search) =
            (self.selected_message().filter(|_| !self.played.is_cut_short)?, &exercise.search);
        let mut menu = Editor::new(&self.played.session, &self.played.recording, &self.view).menu(message)?;
        let is_hit = search.hits_clients || message.from.node().and(message.to.node()).is_some();
        menu.choices.retain(|choice| match choice {
            Choice::Drop => is_hit && search.faults.contains(&FaultKind::Loss),
            Choice::Duplicate => is_hit && search.faults.contains(&FaultKind::Duplication),
            Choice::Restore => true,
        });
        Some(menu)
    }

    pub fn choose(&mut self, exercise: &Exercise, choice: Choice) {
        if let Some(menu) = self.menu(exercise) {
            self.edit(exercise, menu.chosen(self.scenario(), choice));
            self.release();
        }
    }

    pub fn grab(&mut self, grip: Grip) {
        self.drag = Some((grip, self.scenario().clone()));
    }

    /// The axis stays as it is until the drag ends.
    pub fn drag(&mut self, exercise: &Exercise, to: Time) {
        if let Some((grip, scenario)) = &self.drag {
            self.reach = to;
            self.edit(exercise, grip.moved(scenario, to));
        }
    }

    pub fn release(&mut self) {
        self.drag = None;
        self.view = self.played.view(self.reach);
    }

    pub fn undo_edits(&mut self, exercise: &Exercise) {
        self.reach = Time::ZERO;
        self.edit(exercise, self.run.scenario.clone());
        self.release();
    }

    /// An edit that makes the scenario invalid, or too slow to check, is ignored.
    fn edit(&mut self, exercise: &Exercise, scenario: Scenario) {
        let played = if scenario.script == self.run.scenario.script {
            Played::unedited(&self.run, self.original_finding.as_ref(), self.clock)
        } else {
            Played::new(scenario, self.run.until.max(self.reach), (self.clock, MAX_EVENTS), true, |session| {
                self.run.recheck(exercise, session)
            })
        };
        let Some(played) = played.ok().filter(|played| !played.is_cut_short) else { return };
        // An edit renumbers the later messages and all events.
        let same = |old: &Message| {
            let address = |one: &Message| (one.from, one.to, one.kind, one.nth);
            played
                .recording
                .messages
                .iter()
                .find(|new| address(new) == address(old))
                .map(|new| Selection::Message(new.id))
        };
        self.selection = self.selected_message().and_then(same);
        self.played = played;
    }
}
