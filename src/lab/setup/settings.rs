//! Applies settings. At time zero a change belongs to the scenario itself. Later, what can change in a running cluster
//! becomes a step at the playhead, and everything else replays the run.

use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Lock, Scenario, Step, StepAction};
use netsplit_scenario::{Problem, Session};
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::protocol::{About, Fault};
use netsplit_sim::time::Time;

use crate::describe;
use crate::examples;
use crate::page::effect::Effect;
use crate::page::route::Route;
use crate::run::selection::Target;
use crate::setup::controls::{self, Control, Entry, Takes, enter, list};
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::units;

/// How often a dragged slider takes effect while the run plays.
const COMMIT_EVERY_MS: f64 = 250.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settings {
    Protocol,
    /// Without the choice of the scheme.
    Split,
    Network,
    Cluster,
    Client(ClientId),
}

impl Lab {
    pub(crate) fn at_start(&self) -> bool {
        self.run.session.now() == Time::ZERO
    }

    /// The scenario with the network and the paces that its script has set by now.
    pub fn scenario_now(&self) -> Scenario {
        let (now, begun) = (self.run.session.now(), self.run.session.scenario());
        let mut scenario = begun.clone();
        for step in begun.script.iter().take_while(|step| step.at <= now) {
            match &step.action {
                StepAction::SetNetwork { quality } => scenario.network = quality.over(&scenario.network),
                StepAction::Do(Action::SetPace(client, pace)) => {
                    scenario.clients[client.index()].pace = *pace;
                }
                _ => {}
            }
        }
        scenario
    }

    /// The clients that the workload controls are for. The controls show the first one's values.
    pub fn chosen_clients(&self) -> Vec<ClientId> {
        let all = 0..self.run.names.clients.len() as u16;
        all.map(ClientId)
            .filter(|client| self.run.workload_of.is_none_or(|chosen| chosen == *client))
            .collect()
    }

    pub fn controls(&self, of: Settings) -> Vec<Control> {
        let mut scenario = self.scenario_now();
        match of {
            Settings::Protocol => {
                let (about, mut values) = (self.run.session.about(), self.run.session.parameters(NodeId(0)));
                list(Takes::Now, |form| controls::parameters(about, &mut values, scenario.group_size(), form))
            }
            Settings::Split => self.split_controls(),
            Settings::Network => list(Takes::Now, |form| controls::network(&mut scenario.network, form)),
            Settings::Cluster => list(Takes::FromStart, |form| controls::cluster(&mut scenario, form)),
            Settings::Client(client) => {
                let (is_split, client) =
                    (self.run.session.is_sharded(), &mut scenario.clients[client.index()]);
                let mut all = list(Takes::Now, |form| controls::pace(&mut client.pace, form));
                all.extend(list(Takes::FromStart, |form| {
                    controls::workload(client, &self.run.names.nodes, is_split, form);
                }));
                all
            }
        }
    }

    pub fn control(&self, name: &str) -> Option<Control> {
        let client = self.chosen_clients().first().map(|client| Settings::Client(*client));
        let all = [Settings::Protocol, Settings::Split, Settings::Network, Settings::Cluster];
        all.into_iter().chain(client).flat_map(|of| self.controls(of)).find(|control| control.name == name)
    }

    /// Whether a control is the share of an operation that the protocol refuses with its current parameters.
    pub fn refuses(&self, control: &Control) -> bool {
        let calls = self.run.session.supported_calls();
        let mut refused = CallKind::ALL.into_iter().filter(|kind| !calls.contains(kind));
        refused.any(|kind| control.name.strip_prefix("mix_") == Some(kind.name()))
    }

    /// A control has a new value. `done`: the hand has let go. Until then it takes effect only while the run plays, a
    /// few times a second.
    pub fn enter(&mut self, name: &str, entry: &Entry, done: bool) {
        // The form of random faults changes nothing until its button is pressed.
        let now = self.run.session.now();
        if enter(name, entry, |form| self.plan.settings(now, form)) {
            return;
        }
        let draft = self.run.draft.take().filter(|(known, ..)| known == name);
        if draft.is_none() {
            self.group += 1;
        }
        if !done {
            let committed = draft.map(|(.., committed)| committed);
            let is_due = committed.is_none_or(|at| self.clock.clock_ms - at >= COMMIT_EVERY_MS)
                && self.clock.playing
                && self.control(name).is_some_and(|control| control.takes == Takes::Now);
            let committed = committed.filter(|_| !is_due).unwrap_or(self.clock.clock_ms);
            self.run.draft = Some((name.to_owned(), entry.clone(), committed));
            if !is_due {
                return;
            }
        }
        let known = self.set_parameter(None, name, entry)
            || self.set_split(name, entry)
            || self.set_scenario(name, entry);
        if !known {
            self.notice(Tone::Bad, texts::no_such_control(name));
        }
    }

    /// Sets a parameter of the protocol, on one node or on all. `false` if there is none of that name.
    fn set_parameter(&mut self, of: Option<NodeId>, name: &str, entry: &Entry) -> bool {
        let (about, nodes) = (self.run.session.about().clone(), self.run.session.scenario().group_size());
        let old = self.run.session.parameters(of.unwrap_or(NodeId(0)));
        let mut new = old.clone();
        let known = enter(name, entry, |form| controls::parameters(&about, &mut new, nodes, form));
        match (0..new.len()).find(|place| new[*place] != old[*place]) {
            None => {}
            // A newcomer compares whole runs: their figures would hardly show a change from now on.
            Some(place) if of.is_none() && (self.at_start() || self.is_calm() && self.is_comparing()) => {
                let mut scenario = self.run.session.scenario().clone();
                scenario.protocol.set(&about.parameters[place], new[place], nodes);
                self.edit(scenario);
            }
            Some(_) => {
                self.act_in_group(Action::Configure(of, new));
            }
        }
        known
    }

    /// Sets anything else. The network and paces can change in a running cluster; the rest changes the run from its
    /// start.
    fn set_scenario(&mut self, name: &str, entry: &Entry) -> bool {
        let old = self.scenario_now();
        let (mut new, is_split) = (old.clone(), self.run.session.is_sharded());
        let clients = self.chosen_clients();
        let known = enter(name, entry, |form| {
            controls::network(&mut new.network, form);
            if let Some(first) = clients.first() {
                let mut pace = new.clients[first.index()].pace;
                controls::pace(&mut pace, form);
                // All chosen clients get the pace of the first.
                if pace != new.clients[first.index()].pace {
                    clients.iter().for_each(|client| new.clients[client.index()].pace = pace);
                }
            }
            for client in clients {
                let client = &mut new.clients[client.index()];
                controls::workload(client, &self.run.names.nodes, is_split, form);
            }
            controls::cluster(&mut new, form);
        });
        if !self.at_start() {
            let clients = new.clients.iter().zip(&old.clients).enumerate();
            let paces = clients.filter(|(_, (new, old))| new.pace != old.pace);
            let mut actions: Vec<Action> =
                paces.map(|(place, (new, _))| Action::SetPace(ClientId(place as u16), new.pace)).collect();
            if new.network != old.network {
                actions.push(Action::SetNetwork(new.network));
            }
            if !actions.is_empty() {
                self.act_all(actions);
                return true;
            }
            // What the script changes later stays as it was.
            let begun = self.run.session.scenario();
            new.network = begun.network;
            new.clients.iter_mut().zip(&begun.clients).for_each(|(client, begun)| client.pace = begun.pace);
        }
        if known {
            self.edit_from_start(new);
        }
        known
    }

    /// Applies a changed scenario and tells that the run was replayed. Returns whether that worked.
    pub(crate) fn edit_from_start(&mut self, scenario: Scenario) -> bool {
        if scenario == *self.run.session.scenario() {
            return true;
        }
        if !self.edit(scenario) {
            return false;
        }
        if !self.at_start() || self.run.session.is_replaying() {
            let to = units::playhead(self.run.session.seek_target());
            self.say(texts::changed_from_the_start(&to));
        }
        true
    }

    pub fn enter_on(&mut self, on: Target, name: &str, entry: &Entry) {
        self.group += 1;
        match on {
            Target::Endpoint(endpoint) => {
                if let Some(node) = endpoint.node() {
                    self.enter_on_node(node, name, entry);
                }
            }
            Target::Link(a, b) => {
                let Some(old) = self.run.link(a, b).map(|link| link.quality) else { return };
                let mut new = old;
                enter(name, entry, |form| controls::network(&mut new, form));
                if new != old {
                    self.act_all(self.run.for_cable(a, b, &|a, b| Action::SetLink(a, b, new)));
                }
            }
            Target::Site(_) | Target::Message(_) => {}
        }
    }

    fn enter_on_node(&mut self, id: NodeId, name: &str, entry: &Entry) {
        let Some(node) = self.run.frame.nodes.get(id.index()) else { return };
        let (mut slow, mut ahead_ns, mut drift_ppm) = (node.slow, node.clock_ahead_ns, node.clock_drift_ppm);
        if enter(name, entry, |form| controls::speed(&mut slow, form)) {
            self.act_in_group(Action::Slow(id, slow));
        } else if enter(name, entry, |form| controls::clock(&mut ahead_ns, &mut drift_ppm, form)) {
            self.act_in_group(Action::SetClock(id, ahead_ns, drift_ppm));
        } else if !self.set_parameter(Some(id), name, entry) {
            let mut scenario = self.run.session.scenario().clone();
            let may_wait = controls::may_wait(&scenario, id);
            let node = &mut scenario.nodes[id.index()];
            if enter(name, entry, |form| controls::node(node, may_wait, form)) {
                self.edit_from_start(scenario);
            }
        }
    }

    /// Runs another protocol on the same cluster with the same faults.
    pub fn choose_protocol(&mut self, id: &str) {
        self.shown.choosing = false;
        self.effects.push(Effect::Show("protocol"));
        if self.run.session.about().id == id {
            return;
        }
        self.group += 1;
        let (replay, before) = (self.prepare_replay(), self.run.session.about().clone());
        let (mut scenario, dropped) = self.run.session.scenario().with_protocol(id);
        // An example's note is wrong for another protocol.
        let about = netsplit_protocols::find(id).map(|entry| (entry.about)());
        if let Some(about) = about.filter(|_| examples::origin(&scenario).is_some()) {
            (scenario.title, scenario.note) = (about.title.to_owned(), about.summary.to_owned());
        }
        if !self.edit(scenario) {
            return;
        }
        self.example = None;
        self.tell_what_was_dropped(&before, &dropped);
        self.start_replay(replay);
    }

    /// After another protocol took the place of `before`.
    pub(crate) fn tell_what_was_dropped(&mut self, before: &About, dropped: &[Step]) {
        let title = self.run.session.about().title;
        if dropped.is_empty() {
            self.say(texts::protocol_changed(title));
        } else {
            let steps = left_out(&self.run.names, before, dropped);
            self.notice(Tone::Plain, texts::protocol_changed_without(title, steps));
        }
    }

    pub fn choose_example(&mut self, number: usize) {
        let Some(example) = examples::ALL.get(number) else { return };
        if self.load(example.scenario()) {
            self.example = Some(number);
            self.warm_up();
            // The browser's Back button leads to the run before.
            if self.page.route.is_lab() {
                self.tell_address();
            }
            if self.is_calm() {
                self.effects.push(Effect::Show("stage"));
            }
            self.say(texts::opened(example.title));
        }
    }

    /// Opens what a newcomer finds, if nothing else is open. The theatre's link leads to its shops.
    pub fn welcome(&mut self, hash: &str) {
        let welcome =
            examples::place_of(if hash == "#/shops" { examples::BEGINNINGS[0] } else { examples::WELCOME });
        if self.is_calm() && self.example == Some(0) && self.at_start() && self.page.route == Route::Lab {
            let example = &examples::ALL[welcome];
            self.replace(example.scenario(), |_| {});
            self.example = Some(welcome);
            self.warm_up();
        }
    }

    pub fn toggle_fault(&mut self, fault: Fault) {
        self.plan.toggle(fault);
    }

    pub fn add_faults(&mut self) {
        let plan = self.plan.fault_plan(self.run.session.now());
        self.add_plan((plan.from, plan.until), |session| session.add_faults(&plan));
    }

    pub fn add_wear(&mut self) {
        let wear = self.plan.wear_plan(self.run.session.now());
        self.add_plan((wear.from, wear.until), |session| session.add_wear(&wear));
    }

    fn add_plan(
        &mut self,
        (from, until): (Time, Time),
        add: impl FnOnce(&mut Session) -> Result<usize, Problem>,
    ) {
        if !self.allows(Lock::Faults) {
            return;
        }
        match add(&mut self.run.session) {
            Ok(added) => {
                self.rewritten();
                self.plan.sow();
                let steps = units::count(added as u64, texts::STEP);
                let text = texts::faults_added(steps, units::playhead(from), units::playhead(until));
                self.notice(Tone::Plain, text);
            }
            Err(problem) => self.complain(&[problem]),
        }
    }
}

fn left_out(names: &Names, about: &About, dropped: &[Step]) -> String {
    const NAMED: usize = 3;
    let mut words: Vec<String> = dropped
        .iter()
        .take(NAMED)
        .map(|step| describe::step(names, about, &step.action, describe::Phrasing::Past))
        .collect();
    if let (Some(last), Some(more @ 1..)) = (words.last_mut(), dropped.len().checked_sub(NAMED)) {
        last.push_str(&texts::and_more(more));
    }
    words.join("; ")
}
