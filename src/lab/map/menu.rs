//! What can be done to a node, a client, a link or a message, and its state: for the menu on the stage and the
//! inspector. Rare actions are folded into groups, so that a menu can be read at a glance.

use netsplit_scenario::model::Lock;
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::frame::{LinkFrame, NodeFrame, Status};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, EventId, MessageId, NodeId, SiteId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::Together;
use netsplit_sim::time::Span;

use crate::describe;
use crate::map::picture::Cut;
use crate::page::effect::Effect;
use crate::run::selection::{Selected, Target};
use crate::run::value_colours::{Seen, last_seen};
use crate::setup::controls::{self, Control, Form, Takes, list};
use crate::shell::Lab;
use crate::texts::menus as texts;
use crate::units;
use crate::workspace::locks::lock_of;

/// The most elements of a set that can be removed from the menu.
const ELEMENTS: usize = 8;
/// The most links of a cable that are listed: those between two sites of 16 machines.
const STRANDS: usize = 256;

#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub name: &'static str,
    pub text: String,
    pub hint: String,
    pub does: Does,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Does {
    One(Action),
    OneOf(Vec<(String, Action)>),
    /// All of these, undone together.
    All(Vec<Action>),
    LookInto(NodeId),
    GoInside(SiteId),
    AddNode(SiteId),
    /// Moves the playhead to just after this event.
    GoTo(EventId),
}

impl Does {
    pub fn lock(&self) -> Option<Lock> {
        match self {
            Self::One(action) => Some(lock_of(action)),
            Self::OneOf(choices) => choices.first().map(|(_, action)| lock_of(action)),
            Self::All(actions) => actions.first().map(lock_of),
            Self::LookInto(_) | Self::GoInside(_) => None,
            Self::AddNode(_) => Some(Lock::Protocol),
            Self::GoTo(_) => Some(Lock::Time),
        }
    }
}

impl From<Action> for Does {
    fn from(action: Action) -> Self {
        Self::One(action)
    }
}

impl Item {
    pub(crate) fn new(
        name: &'static str,
        text: impl Into<String>,
        hint: impl Into<String>,
        does: impl Into<Does>,
    ) -> Self {
        Self { name, text: text.into(), hint: hint.into(), does: does.into() }
    }
}

/// The state of something, and what can be done to it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Menu {
    pub title: String,
    /// The stable name of a group, such as `clock`.
    pub name: &'static str,
    /// Its state, if that is worth a word beside the heading.
    pub now: String,
    pub facts: Vec<(String, String)>,
    /// How many of the facts are shown above the items.
    pub leading_facts: usize,
    pub items: Vec<Item>,
    pub fields: Vec<Control>,
    /// Rare actions, folded.
    pub groups: Vec<Self>,
}

impl Menu {
    pub fn new(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    pub fn fact(&mut self, name: &str, value: impl Into<String>) {
        self.facts.push((name.to_owned(), value.into()));
    }

    /// Adds an item, unless there is nothing to choose from.
    pub fn item(
        &mut self,
        name: &'static str,
        text: impl Into<String>,
        hint: impl Into<String>,
        does: impl Into<Does>,
    ) {
        let item = Item::new(name, text, hint, does);
        if !matches!(&item.does, Does::OneOf(none) if none.is_empty()) {
            self.items.push(item);
        }
    }

    fn group(&mut self, name: &'static str, title: &str, fields: Vec<Control>) -> &mut Self {
        self.groups.push(Self { name, fields, ..Self::new(title) });
        let last = self.groups.len() - 1;
        &mut self.groups[last]
    }
}

impl Lab {
    pub fn open_menu(&mut self, target: Target) {
        self.select(Some(Selected::Target(target)));
        if self.run.ground.menu != Some(target) && !matches!(target, Target::Message(_)) {
            self.drop_menu();
        }
        if let Target::Message(_) = target {
            // A message would be gone before its menu is read, so time waits until the menu closes.
            self.run.ground.resumes |= self.clock.playing;
            self.clock.playing = false;
        }
        self.run.ground.menu = Some(target);
    }

    /// Closes the menu and leaves the focus where it is.
    pub fn drop_menu(&mut self) {
        self.run.ground.menu = None;
        if self.run.ground.resumes {
            self.run.ground.resumes = false;
            self.clock.playing = true;
        }
    }

    /// Closes the menu and returns the focus to its element.
    pub fn close_menu(&mut self) {
        if let Some(target) = self.run.ground.menu {
            self.drop_menu();
            self.effects.push(Effect::Focus(target));
        }
    }

    pub fn act_by_menu(&mut self, action: Action) {
        self.close_menu();
        match action {
            Action::Reshape(change) => self.reshape(change),
            action => _ = self.act(action),
        }
    }

    /// Does what an item says. For several choices, the button decides.
    pub fn carry_out(&mut self, does: &Does) {
        match does {
            Does::One(action) => self.act_by_menu(action.clone()),
            Does::All(actions) => {
                self.close_menu();
                self.group += 1;
                self.act_all(actions.clone());
            }
            Does::LookInto(node) => self.look_into(Some(*node)),
            Does::GoInside(site) => self.go_inside(Some(*site)),
            Does::AddNode(site) => self.rebuild(&|scenario| scenario.add_node_at(*site)),
            Does::GoTo(event) => self.go_to(*event),
            Does::OneOf(_) => {}
        }
    }

    pub fn menu_of(&self, target: Target) -> Option<Menu> {
        match target {
            Target::Endpoint(endpoint) => match endpoint.kind() {
                EndpointKind::Node(node) => self.node_menu(node),
                EndpointKind::Client(client) => self.client_menu(client),
            },
            Target::Site(site) => Some(self.site_menu(site)),
            Target::Link(a, b) => Some(self.link_menu(a, b)),
            Target::Message(message) => self.message_menu(message),
        }
    }

    /// Cuts every link of an endpoint, or heals them if all are cut.
    fn isolation(&self, endpoint: Endpoint, menu: &mut Menu) {
        let (cut, whole): (Vec<LinkFrame>, Vec<_>) =
            self.run.links_of(endpoint).into_iter().partition(|link| link.cut_forward && link.cut_back);
        if cut.is_empty() || !whole.is_empty() {
            menu.item("isolate", texts::ISOLATE, texts::ISOLATE_HINT, Action::Isolate(endpoint));
        } else {
            let heal = cut.into_iter().map(|link| Action::Heal(link.a, link.b)).collect();
            menu.item("reconnect", texts::RECONNECT, texts::RECONNECT_HINT, Does::All(heal));
        }
    }

    fn node_menu(&self, id: NodeId) -> Option<Menu> {
        let node = self.run.frame.nodes.get(id.index())?;
        let mut menu = Menu::new(texts::node(self.run.names.node(id)));
        menu.items.extend(self.failover(node));
        if node.status == Status::Paused {
            menu.item("resume", texts::RESUME, texts::RESUME_HINT, Action::Resume(id));
        }
        if node.status == Status::Down {
            menu.item("restart", texts::RESTART, texts::RESTART_HINT, Action::Restart(id));
        } else {
            menu.item("crash", texts::CRASH, texts::CRASH_HINT, Action::Crash(id));
        }
        if node.status == Status::Up {
            menu.item("pause", texts::PAUSE, texts::PAUSE_HINT, Action::Pause(id));
        }
        menu.items.extend(self.membership(id));
        self.isolation(id.into(), &mut menu);
        menu.item("look", texts::LOOK, texts::LOOK_HINT, Does::LookInto(id));
        self.add_replica_facts(id, &mut menu);
        menu.fact(texts::ROLE, node.replica.role);
        if let Some(term) = node.replica.term {
            menu.fact(self.run.term_word(), term.to_string());
        }
        menu.fact(texts::AT_WORK, units::percent(node.utilisation));
        menu.fact(texts::WAITING, units::count(node.queue as u64, texts::MESSAGE));
        let holds = self.run.session.scenario().nodes.get(id.index()).map_or(0, |node| node.holds);
        if holds > 0 {
            menu.fact(texts::HOLDS, texts::of_keys(node.replica.count_keys(), holds));
        }
        self.node_groups(node, &mut menu);
        Some(menu)
    }

    /// A backup that can't reach any primary offers its promotion first, because that is the usual next step.
    fn failover(&self, node: &NodeFrame) -> Option<Item> {
        let run = &self.run;
        let is_its_primary = |other: &NodeFrame| {
            other.replica.leads
                && other.status == Status::Up
                && run.sides.of_node(other.id) == run.sides.of_node(node.id)
        };
        if node.status != Status::Up
            || run.session.is_sharded()
            || run.ground.attention.eyes.is_some()
            || run.frame.nodes.iter().any(is_its_primary)
        {
            return None;
        }
        let (index, force) =
            (0..).zip(&run.session.about().commands).find(|(_, command)| command.id == "force")?;
        Some(Item::new(
            "fail-over",
            texts::MAKE_PRIMARY,
            force.summary,
            Action::Command(node.id, index, None),
        ))
    }

    fn node_groups(&self, node: &NodeFrame, menu: &mut Menu) {
        let (id, scenario) = (node.id, self.run.session.scenario());
        let now = |settings: &dyn Fn(&mut Form<'_>)| list(Takes::Now, settings);
        if node.status != Status::Down {
            self.commands(id, menu.group("commands", texts::COMMANDS, Vec::new()));
        }
        let lose = menu.group("lose", texts::LOSE, Vec::new());
        let unsynced = texts::CRASH_UNSYNCED_HINT;
        lose.item("crash-unsynced", texts::CRASH_UNSYNCED, unsynced, Action::CrashUnsynced(id));
        lose.item("wipe", texts::WIPE, texts::WIPE_HINT, Action::Wipe(id));

        let speed = now(&|form| controls::speed(&mut node.slow.clone(), form));
        let speed = menu.group("slow", texts::SLOW_GROUP, speed);
        if node.slow > 1 {
            speed.now = texts::times(node.slow);
            speed.item("normal-speed", texts::NORMAL_SPEED, texts::NORMAL_SPEED_HINT, Action::Slow(id, 1));
        } else {
            speed.item("slow", texts::SLOW, texts::SLOW_HINT, Action::Slow(id, 10));
        }
        let (ahead_ns, drift_ppm) = (node.clock_ahead_ns, node.clock_drift_ppm);
        let clock = now(&|form| controls::clock(&mut ahead_ns.clone(), &mut drift_ppm.clone(), form));
        let clock = menu.group("clock", texts::CLOCK, clock);
        if (ahead_ns, drift_ppm) != (0, 0) {
            clock.now = describe::clock(ahead_ns, drift_ppm);
            clock.item(
                "clock-right",
                texts::CLOCK_RIGHT,
                texts::CLOCK_RIGHT_HINT,
                Action::SetClock(id, 0, 0),
            );
        }
        let lies = menu.group("lie", texts::LIE, Vec::new());
        if let Some(lie) = node.lie {
            lies.now = lie_title(lie).to_lowercase();
            lies.item("honest", texts::HONEST, texts::HONEST_HINT, Action::Lie(id, None));
        }
        for lie in Lie::ALL.into_iter().filter(|lie| node.lie != Some(*lie)) {
            lies.item(lie.id(), lie_title(lie), lie.summary(), Action::Lie(id, Some(lie)));
        }
        let (about, values, nodes) = (self.run.session.about(), &node.parameters, scenario.group_size());
        let own = now(&|form| controls::parameters(about, &mut values.clone(), nodes, form));
        menu.group("settings", texts::SETTINGS, own);
        if let Some(node) = scenario.nodes.get(id.index()) {
            let may_wait = controls::may_wait(scenario, id);
            let own = |form: &mut Form<'_>| controls::node(&mut node.clone(), may_wait, form);
            let machine = menu.group("machine", texts::MACHINE, list(Takes::FromStart, own));
            self.region(node.region, machine);
        }
        menu.groups.retain(|group| !group.items.is_empty() || !group.fields.is_empty());
    }

    fn site_menu(&self, site: SiteId) -> Menu {
        let scenario = self.run.session.scenario();
        let (name, does) = (self.run.names.site(site), |what| Action::Site(site, what));
        let mut menu = Menu::new(texts::site(name));
        let mut links: Vec<LinkFrame> =
            scenario.members(site).into_iter().flat_map(|one| self.run.links_of(one)).collect();
        links.retain(|link| self.run.site_of(link.a) != self.run.site_of(link.b));
        if links.iter().any(|link| !(link.cut_forward && link.cut_back)) {
            let hint = texts::CUT_SITE_OFF_HINT;
            menu.item("cut-site-off", texts::cut_site_off(name), hint, does(Together::CutOff));
        }
        if links.iter().any(|link| link.cut_forward || link.cut_back) {
            menu.item(
                "rejoin-site",
                texts::rejoin_site(name),
                texts::REJOIN_SITE_HINT,
                does(Together::Rejoin),
            );
        }
        let here = scenario.nodes_at(site);
        let (down, up): (Vec<NodeId>, Vec<NodeId>) =
            here.partition(|node| self.run.frame.nodes[node.index()].status == Status::Down);
        let count = |nodes: &[NodeId]| units::count(nodes.len() as u64, texts::NODE);
        if !up.is_empty() {
            let hint = texts::crash_region_hint(count(&up));
            menu.item("lose-site", texts::lose_site(name), hint, does(Together::Lose));
        }
        if !down.is_empty() {
            let hint = texts::restart_region_hint(count(&down));
            menu.item("bring-site-back", texts::bring_site_back(name), hint, does(Together::BringBack));
        }
        menu.item("add-node", texts::ADD_NODE, texts::FROM_THE_START, Does::AddNode(site));
        menu.item("go-inside", texts::GO_INSIDE, texts::GO_INSIDE_HINT, Does::GoInside(site));
        menu
    }

    /// What happens to a whole region, if there are several.
    fn region(&self, region: u16, menu: &mut Menu) {
        let nodes = &self.run.session.scenario().nodes;
        if self.run.has_sites() || nodes.iter().all(|node| node.region == region) {
            return;
        }
        let here = self.run.frame.nodes.iter().zip(nodes).filter(|(_, node)| node.region == region);
        let (down, up): (Vec<_>, Vec<_>) =
            here.map(|(node, _)| node).partition(|node| node.status == Status::Down);
        let count = |nodes: &[&NodeFrame]| units::count(nodes.len() as u64, texts::NODE);
        let all = |nodes: &[&NodeFrame], action: fn(NodeId) -> Action| {
            Does::All(nodes.iter().map(|node| action(node.id)).collect())
        };
        if !up.is_empty() {
            let hint = texts::crash_region_hint(count(&up));
            menu.item("crash-region", texts::CRASH_REGION, hint, all(&up, Action::Crash));
        }
        if !down.is_empty() {
            let hint = texts::restart_region_hint(count(&down));
            menu.item("restart-region", texts::RESTART_REGION, hint, all(&down, Action::Restart));
        }
    }

    fn commands(&self, id: NodeId, menu: &mut Menu) {
        for (index, command) in self.run.session.about().commands.iter().enumerate() {
            let tell = |target| Action::Command(id, index as u8, target);
            let others = self.run.frame.nodes.iter().map(|node| node.id).filter(|other| *other != id);
            let does = if command.target {
                let to = |node: NodeId| (self.run.names.node(node).to_owned(), tell(Some(node)));
                Does::OneOf(others.map(to).collect())
            } else {
                Does::One(tell(None))
            };
            menu.item(command.id, command.title, command.summary, does);
        }
    }

    fn client_menu(&self, id: ClientId) -> Option<Menu> {
        let client = self.run.frame.clients.get(id.index())?;
        let mut menu = Menu::new(texts::client(self.run.names.client(id)));
        if self.run.has_shops() && self.is_calm() {
            let (key, seat) = (self.shown.watched, self.run.shown_key(self.shown.watched));
            // No shop sells a seat that it knows to be sold.
            if self.run.frame.nodes[client.home.index()].replica.keys.iter().all(|held| held.key != key) {
                let buy = Action::Operate(id, Call::Write { key, value: Value::FRESH });
                menu.item("write", texts::buy(&seat), texts::BUY_HINT, buy);
            }
            menu.item(
                "read",
                texts::look_at(&seat),
                texts::LOOK_AT_HINT,
                Action::Operate(id, Call::Read { key }),
            );
            return Some(menu);
        }
        self.operations(id, &mut menu);
        menu.items.extend(self.asks(Some(id)));
        if self.scenario_now().clients[id.index()].pace == Pace::Silent {
            let work = Action::SetPace(id, Pace::Closed { think: Span::from_ms(20) });
            menu.item("go", texts::WORK, texts::WORK_HINT, work);
        } else {
            let silent = Action::SetPace(id, Pace::Silent);
            menu.item("silence", texts::SILENCE, texts::SILENCE_HINT, silent);
        }
        self.isolation(id.into(), &mut menu);
        self.add_client_facts(id, &mut menu);
        menu.fact(texts::TALKS_TO, self.run.names.node(client.home));
        menu.fact(texts::WAITS_FOR, units::count(client.pending as u64, texts::OPERATION));
        let history = self.run.session.cluster().history();
        if let Some(last) = client.last.and_then(|last| history.operations.get(last.index())) {
            menu.fact(texts::LAST, describe::outcome(last, history, &self.run.names));
        }
        Some(menu)
    }

    /// The operations that the protocol supports, on the watched key, writes before reads.
    fn operations(&self, id: ClientId, menu: &mut Menu) {
        let (key, value) = (self.shown.watched, Value::FRESH);
        let k = describe::key(key);
        let ask = |call| Action::Operate(id, call);
        menu.item("write", texts::write(&k), texts::WRITE_HINT, ask(Call::Write { key, value }));
        menu.item("read", texts::read(&k), texts::READ_HINT, ask(Call::Read { key }));
        let history = self.run.session.cluster().history();
        let (from, hint) = match last_seen(history, id, key) {
            Seen::Read(value) | Seen::Wrote(value) => {
                (Some(value), texts::only_if_still(describe::stored_value(history, key, value)))
            }
            _ => (None, texts::ONLY_IF_NEVER_WRITTEN.to_owned()),
        };
        menu.item("cas", texts::compare_and_set(&k), hint, ask(Call::Cas { key, from, to: value }));
        let amount = |amount| (format!("{amount:+}").replace('-', "−"), ask(Call::Add { key, amount }));
        let amounts = Does::OneOf([1, 10, -1, -10].map(amount).into());
        menu.item("add", texts::add(&k), texts::ADD_HINT, amounts);
        let insert = ask(Call::Insert { key, value });
        menu.item("insert", texts::insert(&k), texts::INSERT_HINT, insert);
        // What the client's own node has.
        let home = self.run.frame.clients.get(id.index()).map(|client| client.home);
        let node = home.and_then(|home| self.run.frame.nodes.get(home.index()));
        let held = node.into_iter().flat_map(|node| &node.replica.keys).filter(|held| held.key == key);
        let remove = |value| (describe::value(value), ask(Call::Remove { key, value }));
        let elements = held.take(ELEMENTS).map(|held| remove(held.value)).collect();
        menu.item("remove", texts::remove(&k), texts::REMOVE_ELEMENT_HINT, Does::OneOf(elements));
        let calls = self.run.session.supported_calls();
        menu.items.retain(|item| calls.iter().any(|kind| kind.name() == item.name));
    }

    fn link_menu(&self, a: Endpoint, b: Endpoint) -> Menu {
        let ([from, to], link) = (self.run.end_names(a, b), self.run.cable(a, b));
        let is_cable = self.run.is_cable(a, b);
        let mut menu = Menu::new(if is_cable { texts::cable(from, to) } else { texts::link(from, to) });
        let each = |what: &dyn Fn(Endpoint, Endpoint) -> Action| Does::All(self.run.for_cable(a, b, what));
        let cut = link.map_or(Cut::No, |link| Cut::of(&self.run, &link));
        if cut != Cut::No {
            menu.item("heal", texts::HEAL, texts::BOTH_DIRECTIONS, Does::All(self.run.to_cut(a, b, false)));
        }
        if cut != Cut::Both {
            menu.item("cut", texts::CUT, texts::BOTH_DIRECTIONS, Does::All(self.run.to_cut(a, b, true)));
        }
        if is_cable && (2..=STRANDS).contains(&self.run.strands(a, b)) {
            self.strands(a, b, &mut menu);
        }
        if cut == Cut::No {
            let hint = texts::CUT_ONE_WAY_HINT;
            menu.item("cut-forward", texts::cut_one_way(from, to), hint, each(&Action::CutOneWay));
            menu.item("cut-back", texts::cut_one_way(to, from), hint, each(&|a, b| Action::CutOneWay(b, a)));
        }
        if self.run.cut_links().next().is_some() {
            menu.item("heal-all", texts::HEAL_ALL, texts::HEAL_ALL_HINT, Action::HealAll);
        }
        if let Some(link) = link {
            menu.fact(texts::DISTANCE, units::km(link.distance_km));
            menu.fact(texts::AT_LEAST, texts::one_way(units::span(link.floor)));
            menu.fact(texts::LOST, units::percent(link.quality.loss));
            let fields = list(Takes::Now, |form| controls::network(&mut link.quality.clone(), form));
            let (quality, network) =
                (menu.group("quality", texts::QUALITY, fields), self.scenario_now().network);
            if link.quality != network {
                quality.now = texts::ITS_OWN.to_owned();
                let reset = each(&|a, b| Action::SetLink(a, b, network));
                quality.item("as-network", texts::AS_NETWORK, texts::AS_NETWORK_HINT, reset);
            }
        }
        menu
    }

    /// The single links of a cable, each to cut or to heal.
    fn strands(&self, a: Endpoint, b: Endpoint, menu: &mut Menu) {
        let (mut whole, mut cut) = (Vec::new(), Vec::new());
        let links = self.run.in_cable(a, b).into_iter().filter_map(|(a, b)| self.run.link(a, b));
        for LinkFrame { a, b, cut_forward, cut_back, .. } in links.filter(|link| link.b.node().is_some()) {
            let name = format!("{}–{}", self.run.names.endpoint(a), self.run.names.endpoint(b));
            if cut_forward || cut_back {
                cut.push((name, Action::Heal(a, b)));
            } else {
                whole.push((name, Action::Cut(a, b)));
            }
        }
        menu.item("cut-one", texts::CUT_ONE, "", Does::OneOf(whole));
        menu.item("heal-one", texts::HEAL_ONE, "", Does::OneOf(cut));
    }

    fn message_menu(&self, id: MessageId) -> Option<Menu> {
        let (flight, about) = (self.flight(id)?, self.run.session.about());
        let mut menu = Menu::new(texts::message(describe::message_kind(flight.label, about)));
        if flight.held.is_some() {
            menu.item("release", texts::RELEASE, texts::RELEASE_HINT, Action::ReleaseMessage(id));
        } else {
            menu.item("hold", texts::HOLD, texts::HOLD_HINT, Action::HoldMessage(id));
        }
        menu.item("drop", texts::DROP, texts::DROP_HINT, Action::DropMessage(id));
        menu.item("duplicate", texts::DUPLICATE, texts::DUPLICATE_HINT, Action::DuplicateMessage(id));
        let names = &self.run.names;
        menu.fact(texts::WAY, texts::from_to(names.endpoint(flight.from), names.endpoint(flight.to)));
        let carried = self.carried(flight);
        if !carried.is_empty() {
            menu.fact(texts::CARRIES, carried);
        }
        menu.fact(texts::SENT, texts::ago(units::span(self.run.frame.now.since(flight.sent))));
        menu.fact(texts::STATE, self.arrival(flight));
        if let Some(kind) = about.messages.get(usize::from(flight.label)) {
            menu.fact(texts::MEANS, kind.summary);
        }
        Some(menu)
    }
}

fn lie_title(lie: Lie) -> &'static str {
    match lie {
        Lie::WrongValues => texts::WRONG_VALUES,
        Lie::TwoFaced => texts::TWO_FACED,
        Lie::EmptyPromises => texts::EMPTY_PROMISES,
    }
}
