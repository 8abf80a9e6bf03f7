//! Turns drags and taps in the diagram into changes of the run's script. Each gesture is one unit of undo.

use netsplit_diagram::edit::{Choice, Editor, Grip, Handle, Menu, Place};
use netsplit_diagram::outcomes::Stretch;
use netsplit_diagram::record::Message;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Lock, StepAction};
use netsplit_sim::ids::MessageId;
use netsplit_sim::time::Time;

use super::{SpaceTime, outcomes};
use crate::state::run::Run;
use crate::state::run::selection::Selected;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::locks::lock_of;

/// With more arrows than this, their handles would cover the diagram, so only the selected arrow has one.
const MOST_HANDLES: usize = 14;

#[derive(Clone)]
pub(super) struct Drag {
    /// As they were when the drag began, because each move replaces the previous one.
    grip: Grip,
    scenario: Scenario,
    /// It is worked out when it is first drawn, so a move by key, which ends immediately, costs nothing.
    strip: Option<Vec<Stretch>>,
}

/// Whether the script can be changed at all.
fn is_editable(run: &Run) -> bool {
    run.viewpoint.is_none() && !run.is_locked(Lock::Faults)
}

impl SpaceTime {
    /// The handles that the run's locks allow.
    pub fn grips(&self, run: &Run) -> Vec<Grip> {
        let Some((recording, view)) = self.shown().filter(|_| is_editable(run)) else { return Vec::new() };
        let editor = Editor::new(&run.session, recording, view);
        let dragged = self.drag.as_ref().map(|drag| &drag.grip.handle);
        let is_sparse = view.arrows(recording).nth(MOST_HANDLES).is_none();
        let selected = self.selected_message(run).map(|message| message.id);
        let has_handle = |message: &&Message| {
            is_sparse
                || selected == Some(message.id)
                || matches!(dragged, Some(Handle::Arrival(address)) if address.matches(message))
        };
        let mut grips = editor.steps();
        // A scene leaves out the clients that only start its nodes, so their requests are dragged on those nodes' lanes.
        let at_home = |mut grip: Grip| {
            let Place::Lane(lane) = grip.place else { return None };
            let home = run.frame.clients.get(lane.client()?.index())?.home.into();
            grip.place = Place::Lane(home);
            (!self.filter.shows_lane(lane) && view.lanes.contains(&home)).then_some(grip)
        };
        if self.filter.is_from_scene() {
            grips.extend(editor.all_steps().into_iter().filter_map(at_home));
        }
        grips.retain(|grip| !matches!(&grip.handle, Handle::Step(StepAction::Do(action), _) if run.is_locked(lock_of(action))));
        let steps = grips.len();
        let timers = recording
            .timers
            .iter()
            .filter(|timer| view.has_timers && view.lanes.contains(&timer.node.into()));
        grips
            .extend(timers.filter(|timer| timer.cancelled.is_none()).filter_map(|timer| editor.timer(timer)));
        grips.extend(view.arrows(recording).filter(has_handle).filter_map(|message| editor.arrival(message)));
        // Later handles lie on top, and an operation would otherwise be hidden by the arrowheads beside it.
        grips.rotate_left(steps);
        grips.retain(|grip| (recording.scope.from..=view.to).contains(&grip.at));
        grips
    }

    /// The edits that the selected message offers.
    pub fn menu(&self, run: &Run) -> Option<Menu> {
        let (recording, view) = self.shown().filter(|_| is_editable(run))?;
        Editor::new(&run.session, recording, view).menu(self.selected_message(run)?)
    }

    /// The handle that is being dragged, and what happens at each of its positions.
    pub fn dragged(&self) -> Option<(&Handle, &[Stretch])> {
        self.drag.as_ref().map(|drag| (&drag.grip.handle, drag.strip.as_deref().unwrap_or_default()))
    }

    /// Begins a drag. Taking an arrowhead selects its message, so a tap on it does that too.
    pub fn grab(&mut self, workspace: &mut Workspace, side: Side, handle: &Handle) {
        let grip = self.grips(&workspace.runs[side]).into_iter().find(|grip| grip.handle == *handle);
        self.begin_edit(workspace);
        let run = &mut workspace.runs[side];
        if let (Handle::Arrival(address), Some((recording, _))) = (handle, self.shown()) {
            let message = recording.messages.iter().find(|message| address.matches(message));
            run.selected = message.map(|message| Selected::Message(message.id));
        }
        self.drag = grip.map(|grip| Drag { grip, scenario: run.session.scenario().clone(), strip: None });
    }

    /// Moves the handle that was grabbed.
    pub fn drag(&mut self, workspace: &mut Workspace, side: Side, to: Time) {
        let Some(drag) = &self.drag else { return };
        // An edit changes nothing before its message is sent, so that message keeps its number.
        let keeps_selection = matches!(drag.grip.handle, Handle::Arrival(_));
        apply(workspace, side, drag.grip.moved(&drag.scenario, to), keeps_selection);
    }

    /// Works out the outcome strip, if a drag has just begun.
    pub(crate) fn sample_outcomes(&mut self, run: &Run) {
        let until = self.view.to.min(run.session.seek_target());
        if let Some(Drag { grip, scenario, strip: strip @ None }) = &mut self.drag {
            *strip = Some(outcomes::strip(run, scenario, grip, self.followed, until));
        }
    }

    pub fn release(&mut self) {
        self.drag = None;
    }

    /// Drops, duplicates or restores a message.
    pub fn choose(&mut self, workspace: &mut Workspace, side: Side, message: MessageId, choice: Choice) {
        let run = &mut workspace.runs[side];
        run.selected = Some(Selected::Message(message));
        let Some(menu) = self.menu(run).filter(|menu| menu.choices.contains(&choice)) else { return };
        let scenario = menu.chosen(run.session.scenario(), choice);
        self.begin_edit(workspace);
        apply(workspace, side, scenario, true);
        workspace.out.announce(crate::inspect::views::texts::edited(choice.label(), menu.name));
    }

    fn begin_edit(&mut self, workspace: &mut Workspace) {
        self.release();
        self.hold_axis(true);
        workspace.clock.playing = false;
        workspace.begin_undo_group();
    }
}

fn apply(workspace: &mut Workspace, side: Side, scenario: Scenario, keeps_selection: bool) {
    let selected = workspace.runs[side].selected;
    if scenario != *workspace.runs[side].session.scenario()
        && workspace.edit_script(side, scenario)
        && keeps_selection
    {
        workspace.runs[side].selected = selected;
    }
}
