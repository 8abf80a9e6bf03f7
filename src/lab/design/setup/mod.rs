//! Configures the cluster: its settings, protocol, topology and random faults, and the sentence that describes it.

pub(crate) mod change;
pub mod controls;
mod data_type;
pub mod examples;
pub mod flaw;
pub mod headline;
pub(crate) mod protocol;
pub mod random_faults;
pub mod relocation;
pub(crate) mod rising_keys;
pub mod settings;
pub mod sharding;
pub(crate) mod texts;
pub(crate) mod timeouts;
pub mod topology;

use netsplit_scenario::model::Lock;
use netsplit_scenario::{Problem, Session};
use netsplit_sim::contract::Fault;
use netsplit_sim::ids::ClientId;
use netsplit_sim::time::Time;

use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::Workspace;
use crate::units;
use change::NewValue;
use controls::{AppliesFrom, Control, Entry, enter};
use random_faults::FaultForm;
use settings::Settings;

/// How often a dragged slider takes effect while the run plays.
const COMMIT_EVERY_MS: f64 = 250.0;

/// The state of the settings panel.
#[derive(Default)]
pub struct Setup {
    forms: PerSide<Form>,
    faults: FaultForm,
    /// The number of nodes that the run had at its last random faults, or when the user was last told about them.
    nodes_with_faults: Option<usize>,
}

#[derive(Default)]
pub(crate) struct Form {
    /// A slider that is being dragged: its name, its value, and when it last took effect.
    draft: Option<(String, Entry, f64)>,
    /// The client that the workload controls change. `None` is all of them.
    client: Option<ClientId>,
}

impl Setup {
    /// The value of this control, if its slider is being dragged.
    pub fn draft(&self, side: Side, name: &str) -> Option<&Entry> {
        self.forms[side].draft.as_ref().filter(|(known, ..)| known == name).map(|(_, entry, _)| entry)
    }

    pub(crate) fn drop_draft(&mut self, side: Side) {
        self.forms[side].draft = None;
    }

    pub fn client(&self, side: Side) -> Option<ClientId> {
        self.forms[side].client
    }

    pub fn choose_client(&mut self, side: Side, client: Option<ClientId>) {
        self.forms[side].client = client;
    }

    pub fn faults(&self) -> &FaultForm {
        &self.faults
    }

    /// Call it when a side has a different run.
    pub(crate) fn reset(&mut self, side: Side) {
        self.forms[side] = Form::default();
        if side == Side::A {
            (self.faults, self.nodes_with_faults) = Default::default();
        }
    }

    pub(crate) fn keep_b(&mut self) {
        self.forms.0.swap(0, 1);
    }

    pub(crate) fn invalidate(&mut self, side: Side, run: &Run) {
        self.forms[side].client.take_if(|client| client.index() >= run.names.clients.len());
    }

    /// The clients that the workload controls change. The controls show the first one's values.
    pub fn clients(&self, side: Side, run: &Run) -> Vec<ClientId> {
        let all = (0..run.names.clients.len() as u16).map(ClientId);
        all.filter(|client| self.client(side).is_none_or(|chosen| chosen == *client)).collect()
    }

    pub fn control(&self, side: Side, run: &Run, name: &str) -> Option<Control> {
        let client = self.clients(side, run).first().map(|client| Settings::Client(*client));
        let all =
            [Settings::Protocol, Settings::Flaw, Settings::Sharding, Settings::Network, Settings::Cluster]
                .into_iter()
                .chain(client);
        all.flat_map(|of| settings::controls(run, of)).find(|control| control.name == name)
    }

    /// Gives a control a new value. `done` is false while its slider is still being dragged. Then the value takes effect
    /// only while the run plays, a few times a second.
    pub fn enter(&mut self, workspace: &mut Workspace, side: Side, name: &str, entry: &Entry, done: bool) {
        // The form for random faults changes nothing until its button is pressed.
        let now = workspace.runs[side].session.now();
        if enter(name, entry, |form| self.faults.settings(now, form)) {
            return;
        }
        let draft = self.forms[side].draft.take().filter(|(known, ..)| known == name);
        if draft.is_none() {
            workspace.begin_undo_group();
        }
        let (run, clock) = (&workspace.runs[side], &workspace.clock);
        if !done {
            let committed = draft.map(|(.., committed)| committed);
            let is_due = committed.is_none_or(|at| clock.clock_ms - at >= COMMIT_EVERY_MS)
                && clock.playing
                && self.control(side, run, name).is_some_and(|control| control.takes == AppliesFrom::Now);
            let committed = committed.filter(|_| !is_due).unwrap_or(clock.clock_ms);
            self.forms[side].draft = Some((name.to_owned(), entry.clone(), committed));
            if !is_due {
                return;
            }
        }
        if let Some(value) = self.value_for_whole_run(side, run, name, entry) {
            let design = value.in_run(workspace, side);
            workspace.edit_from_start(side, design);
            return;
        }
        let clients = self.clients(side, run);
        let is_known = settings::set_parameter(workspace, side, None, name, entry)
            || sharding::set(workspace, side, name, entry)
            || settings::set_scenario(workspace, side, &clients, name, entry);
        if !is_known {
            workspace.out.notify(Tone::Bad, texts::no_such_control(name));
        }
    }

    /// `None` unless the entry is a number that applies from the start, to all nodes or clients.
    fn value_for_whole_run(&self, side: Side, run: &Run, name: &str, entry: &Entry) -> Option<NewValue> {
        let Entry::Number(value) = *entry else { return None };
        let control = self.control(side, run, name).filter(|control| control.takes == AppliesFrom::Start)?;
        let is_of_one_client = self
            .client(side)
            .is_some_and(|client| settings::controls(run, Settings::Client(client)).contains(&control));
        // A sweep's `zipf` also chooses the pattern of keys, so this control would disappear at 0.
        NewValue::of(run.session.scenario(), &control, value).filter(|_| !is_of_one_client && name != "zipf")
    }

    pub fn toggle_fault(&mut self, fault: Fault) {
        self.faults.toggle(fault);
    }

    /// Adds the form's random faults to the script. Both runs of a comparison get the same ones.
    pub fn add_faults(&mut self, workspace: &mut Workspace) {
        let plan = self.faults.fault_plan(workspace.runs[Side::A].session.now());
        self.add_steps(workspace, (plan.from, plan.until), &|session| session.edit().add_faults(&plan));
    }

    /// The same for crashes from wear.
    pub fn add_wear(&mut self, workspace: &mut Workspace) {
        let wear = self.faults.wear_plan(workspace.runs[Side::A].session.now());
        self.add_steps(workspace, (wear.from, wear.until), &|session| session.edit().add_wear(&wear));
    }

    fn add_steps(
        &mut self,
        workspace: &mut Workspace,
        (from, until): (Time, Time),
        add: &dyn Fn(&mut Session) -> Result<usize, Problem>,
    ) {
        let mut has_added = false;
        for &side in workspace.runs.sides() {
            if !workspace.allows(side, Lock::Faults) {
                continue;
            }
            match add(&mut workspace.runs[side].session) {
                Ok(added) => {
                    has_added = true;
                    workspace.invalidate(side);
                    let steps = units::count(added as u64, texts::STEP);
                    let text = texts::faults_added(steps, units::playhead(from), units::playhead(until));
                    workspace.out.notify(Tone::Plain, text);
                }
                Err(problem) => workspace.out.report(&[problem]),
            }
        }
        if has_added {
            self.faults.next_seed();
            self.nodes_with_faults = Some(workspace.runs[Side::A].session.scenario().nodes.len());
        }
    }

    /// Random faults are ordinary steps, which name their nodes. Without this notice, a new node would look perfectly reliable.
    pub(crate) fn report_nodes_without_faults(&mut self, workspace: &mut Workspace) {
        let scenario = workspace.runs[Side::A].session.scenario();
        let before =
            self.nodes_with_faults.as_mut().map(|count| std::mem::replace(count, scenario.nodes.len()));
        if before.is_some_and(|count| count < scenario.nodes.len()) && !scenario.script.is_empty() {
            workspace.out.notify(Tone::Plain, texts::NEW_NODES_HAVE_NO_FAULTS);
        }
    }
}
