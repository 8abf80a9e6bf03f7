//! What a person does in the views of the run: the two diagrams, the code, the events, the data and the charts.

use netsplit_scenario::metrics::Series;
use netsplit_scenario::metrics::lost_writes::LossGroup;
use netsplit_scenario::session::code_trace::handler;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::Event;

use crate::charts::chart::Figure;
use crate::charts::{figure, view};
use crate::geometry::{Point, Size};
use crate::page::effect::Effect;
use crate::results::checks::{Lamp, lamps};
use crate::run::Run;
use crate::run::selection::Selected;
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::views::code::{LONG, event};
use crate::views::events::Filter;
use crate::views::operations::card::explained;
use crate::views::spacetime::picture::{Picture, picture};
use crate::views::spacetime::select::{next, pressed};
use crate::views::spacetime::{MARGIN, NAMES, narration};
use crate::views::time_window::WindowIntent;
use crate::workspace::locks::Lock;

/// How often the code of the latest event is looked up while the run plays, in milliseconds.
const EVERY_MS: f64 = 400.0;
/// The most events that the run plays on in search of the node's next one.
const FAR: usize = 20_000;

impl Lab {
    pub fn diagram(&mut self) -> Picture {
        picture(&mut self.run)
    }

    /// A view that is out of sight has no size.
    pub fn resize_diagram(&mut self, size: Size) {
        if size.width >= 1.0 && size.height >= 1.0 {
            self.run.views.spacetime.size = Some(size);
        }
    }

    pub fn change_window(&mut self, intent: WindowIntent) {
        let now = self.run.session.now();
        self.run.views.spacetime.window.update(intent, now);
    }

    pub fn press_diagram(&mut self, at: Point, by_finger: bool) {
        let picture = self.diagram();
        self.choose_in_diagram(pressed(&picture, &self.run.names, at, by_finger));
    }

    pub fn walk_diagram(&mut self, key: &str) {
        if let Some(event) = next(&mut self.run, key) {
            self.choose_in_diagram(Some(Selected::Event(event)));
        }
    }

    /// Selects something, brings it into view, and tells how it relates to the rest.
    fn choose_in_diagram(&mut self, selected: Option<Selected>) {
        self.select(selected);
        self.run.views.spacetime.revealed = None;
        let picture = self.diagram();
        if selected.is_some() {
            let said =
                format!("{} {}", narration::selected(&self.run), narration::causes(&self.run, &picture));
            self.say(said.trim());
        }
    }

    /// Moves the playhead to the selected event, or to the answer of the selected operation.
    pub fn go_to_selected(&mut self) {
        if let Some(event) = self.run.views.spacetime.causality.last().map(|causality| causality.anchor) {
            self.go_to(event);
        }
    }

    pub fn toggle_routine(&mut self) {
        let state = &mut self.run.views.spacetime;
        state.unfolded = !state.unfolded;
    }

    pub fn toggle_messages(&mut self, label: u8) {
        let hidden = &mut self.run.views.spacetime.hidden;
        if !hidden.remove(&label) {
            hidden.insert(label);
        }
    }

    pub fn show_all_messages(&mut self) {
        self.run.views.spacetime.hidden.clear();
    }

    pub fn lay_out_operations(&mut self, width: f64) {
        let run = &mut *self.run;
        run.views.spacetime.follow_window(&run.session, &run.frame, run.selected);
        run.views.operations.follow(&mut run.session, run.names.clients.len());
        run.views.spacetime.window.lay_out(NAMES, width - NAMES - MARGIN);
        run.views.spacetime.window.place(run.session.now());
    }

    pub fn selected_operation(&self) -> Option<&Operation> {
        let Some(Selected::Operation(op)) = self.run.selected else { return None };
        self.run.session.cluster().history().operations.get(op.index())
    }

    /// Selects the next operation to the right or below, or to the left or above. Without a selection, the latest.
    pub fn walk_operations(&mut self, on: isize, down: isize) {
        let run = &mut *self.run;
        run.views.operations.follow(&mut run.session, run.names.clients.len());
        let history = self.run.session.cluster().history();
        let next = match self.selected_operation() {
            None => history.operations.last().map(|operation| operation.id),
            Some(from) => self.run.views.operations.beside(from, on, down, history),
        };
        if let Some(op) = next {
            self.choose_operation(op);
        }
    }

    pub fn choose_operation(&mut self, op: OpId) {
        self.select(Some(Selected::Operation(op)));
        if let Some(operation) = self.selected_operation() {
            let (lines, _) = explained(&self.run, operation);
            self.say(lines.join(" "));
        }
    }

    /// Looks up which code ran, if another event is shown.
    pub fn look_at_code(&mut self) {
        let is_late = self.run.session.cluster().trace().len() > LONG
            || self.clock.clock_ms < self.run.views.code.looked_ms + EVERY_MS;
        if self.clock.rebuilding || (self.clock.playing && is_late) {
            return;
        }
        let asked = event::event(&self.run);
        let Run { session, views, .. } = &mut *self.run;
        let code = &mut views.code;
        if code.shown.as_ref().map(|(id, _)| *id) == asked {
            return;
        }
        code.looked_ms = self.clock.clock_ms;
        // While the run plays, the view stays with the same function if that ran again.
        let before = code.function().filter(|_| self.clock.playing).map(|function| function.name);
        code.shown = asked.map(|id| (id, session.code_trace(id)));
        let ran = code.shown.as_ref().and_then(|(_, ran)| ran.as_ref());
        let again =
            ran.and_then(|ran| ran.functions.iter().position(|function| Some(function.name) == before));
        code.chosen = again.unwrap_or(0);
    }

    /// Goes to another event that the same node handled. At the end of the record the run plays on until there is one.
    pub fn go_to_handled(&mut self, forward: bool) {
        let Some((id, ran)) = &self.run.views.code.shown else { return };
        let from = ran.as_ref().map_or(*id, |ran| ran.handled).index();
        let trace = self.run.session.cluster().trace();
        let Some(node) = trace.get(from).and_then(|event| handler(event.kind)) else { return };
        if !self.allows(Lock::Time) {
            return;
        }
        self.pause();
        let trace = self.run.session.cluster().trace();
        let is_its = |(_, event): &(EventId, &Event)| handler(event.kind) == Some(node);
        let is_next = |one: &(EventId, &Event)| is_its(one) && self.run.is_in_sight(one.1);
        let found =
            if forward { trace.numbered(from + 1).find(is_next) } else { trace.before(from).find(is_next) };
        let mut found = found.map(|(id, _)| id);
        let mut known = trace.len();
        let end = if forward { known + FAR } else { 0 };
        while found.is_none() && known < end && self.run.session.step() {
            let trace = self.run.session.cluster().trace();
            found = trace.numbered(known).find(is_its).map(|(id, _)| id);
            known = trace.len();
        }
        match found {
            Some(event) => self.go_to(event),
            None => {
                let name = self.run.names.node(node);
                let text = if forward {
                    texts::handles_nothing_more(name)
                } else {
                    texts::handled_nothing_before(name)
                };
                self.notice(Tone::Plain, text);
            }
        }
    }

    /// Lists only the events of this node or client; an unknown name lists all.
    pub fn list_events_of(&mut self, name: &str) {
        self.run.views.happened.filter.endpoint = self.run.names.find(name);
    }

    pub fn toggle_events(&mut self, kind: &'static str) {
        let hidden = &mut self.run.views.happened.filter.hidden;
        if !hidden.remove(kind) {
            hidden.insert(kind);
        }
    }

    pub fn list_all_events(&mut self) {
        self.run.views.happened.filter = Filter::default();
    }

    /// Moves the selection down by this many rows. Without a selection, it starts below the list.
    pub fn walk_events(&mut self, by: isize) {
        let listed = self.run.views.happened.listed();
        let row = self.selected_event().and_then(|(id, _)| listed.binary_search(&id.0).ok());
        let to = row.unwrap_or(listed.len()).saturating_add_signed(by).min(listed.len().saturating_sub(1));
        if let Some(id) = listed.get(to).copied() {
            self.select(Some(Selected::Event(EventId(id))));
        }
    }

    pub fn toggle_differing(&mut self) {
        let data = &mut self.run.views.data;
        (data.differing, data.from) = (!data.differing, 0);
    }

    pub fn chart(&mut self) -> Figure {
        figure(&mut self.run, self.shown.spread)
    }

    /// Saves every operation that ended in the time in view. Through the eyes of a node, that is out of sight.
    pub fn save_operations(&mut self) {
        if self.run.ground.attention.eyes.is_none() {
            let (from, to) = view(&self.run);
            let to = Time(to.0.saturating_add(1));
            let text = self.run.session.metrics().csv(Series::Operations, from, to);
            self.effects.push(Effect::Save { name: "netsplit-operations.csv".to_owned(), text });
        }
    }

    pub fn lamps(&mut self) -> Vec<Lamp> {
        lamps(&mut self.run.session, self.shown.open_verdict)
    }

    /// The acknowledged writes that were thrown away, and those that were overwritten unseen.
    pub fn gone(&mut self) -> [Vec<LossGroup>; 2] {
        self.run.session.loss_groups()
    }

    pub fn unfold_verdict(&mut self, name: &'static str) {
        self.shown.open_verdict = Some(name).filter(|_| self.shown.open_verdict != Some(name));
    }
}
