//! The code that ran: the source of the function that handled an event, with the lines that ran marked.
//!
//! To find out which lines ran, a copy of the run replays that event ([`netsplit_scenario::session::code_trace`]). The
//! page fetches the source file when it is first needed. The program knows the digest of the file that was compiled, so
//! the view can tell whether this is the same text. A script brings its own source, and [`lines`] has the lines to mark.

pub mod event;
pub mod highlight;
pub mod lines;

use netsplit_scenario::model::Lock;
use netsplit_scenario::session::code_trace::{self, CodeTrace, TracedFunction, handler};
use netsplit_sim::ids::EventId;
use netsplit_sim::observe::watch::digest;
use netsplit_sim::trace::Event;

use super::texts;
use crate::state::page::outbox::Tone;
use crate::state::playback;
use crate::state::run::script;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use highlight::{Line, Tint, tint};
use lines::Lines;

/// A trace longer than this is not copied while the run plays.
pub const LONG: usize = 150_000;

/// How often the code of the latest event is looked up while the run plays, in milliseconds.
const EVERY_MS: f64 = 400.0;

/// The maximum number of events to simulate in search of the node's next one.
const SEARCH_LIMIT: usize = 20_000;

#[derive(Clone, Debug, Default)]
pub struct Code {
    shown: Option<(EventId, Option<CodeTrace>)>,
    looked_ms: f64,
    chosen: usize,
    expanded: bool,
    pub lines: Lines,
}

impl Code {
    pub fn shown(&self) -> Option<&(EventId, Option<CodeTrace>)> {
        self.shown.as_ref()
    }

    pub fn is_expanded(&self) -> bool {
        self.expanded
    }

    pub(super) fn invalidate(&mut self) {
        (self.shown, self.lines) = Default::default();
    }

    pub fn choose_function(&mut self, number: usize) {
        self.chosen = number;
    }

    pub fn show_file(&mut self, whole: bool) {
        self.expanded = whole;
    }

    /// Looks up which code ran, if the event to show has changed.
    pub fn follow(&mut self, workspace: &mut Workspace, side: Side) {
        let is_late = workspace.runs[side].session.cluster().trace().len() > LONG
            || workspace.clock.clock_ms < self.looked_ms + EVERY_MS;
        if workspace.clock.rebuilding || (workspace.clock.playing && is_late) {
            return;
        }
        let asked = event::event(&workspace.runs[side]);
        if workspace.runs[side].is_scripted() {
            let trace = workspace.runs[side].session.cluster().trace();
            self.looked_ms = workspace.clock.clock_ms;
            self.shown = asked.map(|id| (code_trace::handled_event(trace, id).unwrap_or(id), None));
            return;
        }
        let session = &mut workspace.runs[side].session;
        if self.shown.as_ref().map(|(id, _)| *id) == asked {
            return;
        }
        self.looked_ms = workspace.clock.clock_ms;
        // While the run plays, the view stays with the same function if that ran again.
        let before = self.function().filter(|_| workspace.clock.playing).map(|function| function.name);
        self.shown = asked.map(|id| (id, session.code_trace(id)));
        let ran = self.shown.as_ref().and_then(|(_, ran)| ran.as_ref());
        let again =
            ran.and_then(|ran| ran.functions.iter().position(|function| Some(function.name) == before));
        self.chosen = again.unwrap_or(0);
    }

    /// Goes to the next or previous event that the same node handled. At the end of the trace, the run advances until there is
    /// one.
    pub fn go_to_handled(&self, workspace: &mut Workspace, side: Side, forward: bool) {
        let Some((id, ran)) = &self.shown else { return };
        let from = ran.as_ref().map_or(*id, |ran| ran.handled).index();
        let trace = workspace.runs[side].session.cluster().trace();
        let Some(node) = trace.get(from).and_then(|event| handler(event.kind)) else { return };
        if !workspace.allows(side, Lock::Time) || !workspace.can_finish_replay(side) {
            return;
        }
        workspace.clock.pause();
        let trace = workspace.runs[side].session.cluster().trace();
        let is_its = |(_, event): &(EventId, &Event)| handler(event.kind) == Some(node);
        let is_next = |one: &(EventId, &Event)| is_its(one) && workspace.runs[side].is_visible(one.1);
        let found =
            if forward { trace.numbered(from + 1).find(is_next) } else { trace.before(from).find(is_next) };
        let mut found = found.map(|(id, _)| id);
        let mut known = trace.len();
        let limit =
            if workspace.runs[side].is_scripted() { script::MOST_EVENTS as usize } else { SEARCH_LIMIT };
        let end = if forward { known + limit } else { 0 };
        while found.is_none() && known < end && workspace.runs[side].session.step() {
            let trace = workspace.runs[side].session.cluster().trace();
            found = trace.numbered(known).find(is_its).map(|(id, _)| id);
            known = trace.len();
        }
        match found {
            Some(event) => playback::go_to(workspace, side, event),
            None => {
                let name = workspace.runs[side].shown_names.node(node);
                let text = if forward {
                    texts::handles_nothing_more(name)
                } else {
                    texts::handled_nothing_before(name)
                };
                workspace.out.notify(Tone::Plain, text);
            }
        }
    }

    pub fn function(&self) -> Option<&TracedFunction> {
        let functions = &self.shown.as_ref()?.1.as_ref()?.functions;
        functions.get(self.chosen).or(functions.first())
    }
}

#[derive(Debug)]
pub struct File {
    pub lines: Vec<Line>,
    pub is_compiled: bool,
}

impl File {
    pub fn new(path: &str, text: &str) -> Self {
        let is_compiled = code_trace::source(path).is_some_and(|source| {
            text.len() == source.length as usize && digest(text.as_bytes()) == source.digest
        });
        Self { lines: tint(text), is_compiled }
    }

    /// The first line of the comment above a line.
    pub fn documented(&self, from: u32) -> u32 {
        let above = self.lines.iter().take(from.saturating_sub(1) as usize).rev();
        let comments = above.take_while(|line| line.iter().any(|(tint, _)| *tint == Tint::Comment));
        from - comments.count() as u32
    }
}

/// Whether a line of a file ran; `None` for lines without code and for functions that were not called.
pub fn ran(functions: &[TracedFunction], path: &str, number: u32, line: &Line) -> Option<bool> {
    // Blank lines, comments and lone brackets don't run.
    let runs = line.iter().any(|(tint, text)| {
        *tint != Tint::Comment && text.chars().any(|sign| sign.is_alphanumeric() || sign == '_')
    });
    let is_around = |one: &&TracedFunction| one.path == path && (one.from..=one.to).contains(&number);
    let around = functions.iter().find(is_around).filter(|_| runs)?;
    around.executed.get((number - around.from) as usize).copied()
}

#[cfg(test)]
pub(crate) mod tests;
