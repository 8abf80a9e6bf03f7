//! Runs a drawn scene in the simulator, and records it one act at a time. Every action goes into the scenario's script,
//! so the run has a link like any other.

mod answers;
mod crowd;
mod snapshot;

use netsplit_protocols::Entry;
use netsplit_scenario::build::Built;
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::{Tree, Value as Written};
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_scenario::model::{Client, Step, StepAction};
use netsplit_scenario::{Problem, Runner, Scenario};
use netsplit_sim::action::Action;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{self, CallKind, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, OpId, Value};
use netsplit_sim::protocol::Needs;
use netsplit_sim::setup::{self, Position};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

use crate::scene::{self, Act, Pace, Scene};
use crate::theatre::drawing::Facts;
use crate::theatre::facts;
use crate::theatre::recording::{Call, LatencyParts, Recording, Reply, Snapshot};

/// The time at which people arrive. By then every replica has the seats that were sold in advance.
pub(crate) const DOORS_OPEN: Span = Span::from_s(2);
/// The longest duration of an act whose scene gives none.
const LONGEST: Span = Span::from_s(60);
/// The client that owns all seats sold in advance.
pub const OTHERS: &str = "others";
/// How far from their shop people stand, in km.
const COUNTER: i32 = 20;

pub struct Recorder {
    play: Runner,
    /// The frame of the last snapshot.
    frame: Frame,
    /// How many events of the trace were looked at.
    seen: usize,
    /// By [`ClientId`].
    purchases: Vec<Purchase>,
    /// Buyers and when they come, the next one last.
    coming: Vec<(Time, ClientId)>,
    /// The seats that each shop may sell; by default any.
    own: Vec<(NodeId, u32)>,
    free: Vec<u32>,
    /// The last question seen on its way, and when it arrives.
    arrived: Option<(OpId, Time)>,
    /// The parts of the last response's latency.
    parts: Option<LatencyParts>,
    /// Whether nodes fail at random.
    wears: bool,
    /// Whether a call of the first person would be answered now.
    serves: Option<bool>,
    /// Whether the questions between shops are drawn.
    asks: bool,
    cables: Vec<(Endpoint, Endpoint)>,
    /// By [`ClientId`]: the seat that they want.
    wants: Vec<Option<u32>>,
    /// Whether guests are counted.
    counts: bool,
    /// The crowd's counts, if the scene draws a crowd.
    crowd: Option<crowd::Counter>,
    /// Whether the scene draws responses.
    tells: bool,
    /// The first window as it was when people came.
    photo: Vec<Option<ClientId>>,
    /// The seat that buyers look at; by default the first free one.
    wanted: Option<u32>,
    /// The name of the place that the second shop was dragged to, which replaces its own.
    pub(crate) dragged_to: Option<String>,
}

/// A person's current purchase, and the last response to it.
#[derive(Clone, Copy, Default)]
struct Purchase {
    /// The seat, and the last operation for it.
    asked: Option<(u32, OpId)>,
    told: Reply,
    told_at: Time,
}

/// The scene's run with its people, the seats sold before, and breakdowns by wear.
fn scenario<'a>(scene: &Scene, changes: impl Iterator<Item = &'a Tree>) -> Result<Scenario, Vec<Problem>> {
    // In the order of the people. They only act on the scene's beats, unless the run gives them a pace.
    let text = |text: &str| Tree::from(Written::Text(text.to_owned()));
    let silent = Written::Table(vec![("kind".to_owned(), text("silent"))]);
    let person = |person: &scene::Person| {
        let fields =
            vec![("name".to_owned(), text(&person.name)), ("pace".to_owned(), silent.clone().into())];
        Written::Table(fields).into()
    };
    let people = Written::List(scene.people.iter().map(person).collect());
    // A beat may change how many seats there are.
    let seats = Written::Integer(scene.seats.into()).into();
    let fields = vec![("clients".to_owned(), people.into()), ("keys".to_owned(), seats)];
    let mut tree = Tree::from(Written::Table(fields));
    tree.merge(scene.run.clone());
    changes.cloned().for_each(|change| tree.merge(change));
    let mut scenario = read::scenario(&tree)?;
    scenario.title.clone_from(&scene.title);
    let at =
        |shop: NodeId| scenario.nodes.get(shop.index()).map_or(Position::default(), |node| node.position);
    scenario.clients.truncate(scene.people.len());
    for (client, person) in scenario.clients.iter_mut().zip(&scene.people) {
        let counter = Position { y_km: at(person.at).y_km + COUNTER, ..at(person.at) };
        client.position = person.position.unwrap_or(counter);
    }
    scenario.clients.push(Client { pace: setup::Pace::Silent, ..Client::new(OTHERS, at(NodeId(0))) });
    let sold = (0..scenario.keys).filter(|seat| !scene.free.contains(seat));
    let others = ClientId(scene.people.len() as u16);
    let sale = |seat| StepAction::Do(Action::Operate(others, buys(seat)));
    scenario.script.splice(0..0, sold.map(|key| Step { at: Time::ZERO, action: sale(key) }));
    let actions = scene.wear.map(|wear| wear.actions(&scenario.nodes)).unwrap_or_default();
    scenario
        .script
        .extend(actions.into_iter().map(|(at, action)| Step { at, action: StepAction::Do(action) }));
    Ok(scenario)
}

/// Buying writes the buyer's own value into the seat.
fn buys(seat: u32) -> history::Call {
    history::Call::Write { key: Key(seat), value: Value::FRESH }
}

impl Recorder {
    /// Starts a run, plays it until people arrive, and applies `given`.
    pub fn new<'a>(
        scene: &Scene,
        protocols: &'static [Entry],
        changes: impl IntoIterator<Item = &'a Tree>,
        given: impl IntoIterator<Item = &'a StepAction>,
    ) -> Result<Self, Vec<Problem>> {
        let mut play = Runner::new(scenario(scene, changes.into_iter())?, protocols)?;
        play.run(Time::ZERO + DOORS_OPEN, u64::MAX);
        let keys = play.scenario().keys;
        let mut recorder = Self {
            play,
            frame: Frame::default(),
            seen: 0,
            purchases: vec![Purchase::default(); scene.people.len()],
            coming: Vec::new(),
            own: Vec::new(),
            free: scene.free.iter().copied().filter(|seat| *seat < keys).collect(),
            arrived: None,
            parts: None,
            wears: scene.wear.is_some(),
            serves: None,
            asks: scene.asks,
            cables: scene.cables.clone(),
            wants: scene.people.iter().map(|person| person.wants).collect(),
            counts: scene.below.needs(Facts::Counts),
            crowd: None,
            tells: scene.below.needs(Facts::Answers),
            photo: Vec::new(),
            wanted: None,
            dragged_to: None,
        };
        if scene.below.needs(Facts::Crowd)
            || scene.measures.iter().any(|measure| measure.name.starts_with(facts::CROWD))
        {
            let Scenario { clients, nodes, .. } = recorder.play.scenario();
            let together = clients.iter().map(|client| client.batch).max().unwrap_or(1);
            recorder.crowd = Some(crowd::Counter::new(together.into(), nodes));
        }
        recorder.go_to_their_seats().map_err(|problem| vec![problem])?;
        for action in given {
            recorder.play.act(action.clone()).map_err(|problem| vec![problem])?;
        }
        recorder.seen = recorder.play.cluster().trace().len();
        Ok(recorder)
    }

    /// The payload of a link to this run, with a note. Shops and people keep the names that they have on the stage.
    pub fn link(&self, note: &str) -> Option<String> {
        let hash = Some(self.play.cluster().hash());
        let mut scenario = self.play.scenario().clone();
        scenario.note = note.to_owned();
        scenario.seat = Some(Key(self.seat()));
        for (shop, node) in scenario.nodes.iter_mut().enumerate() {
            self.shop_name(shop).clone_into(&mut node.name);
        }
        let people =
            scenario.clients.iter_mut().map(|client| &mut client.name).filter(|name| name.as_str() != OTHERS);
        let names = scenario.nodes.iter_mut().map(|node| &mut node.name).chain(people);
        names.for_each(|name| *name = scene::display_name(name));
        encode(&SharedRun { scenario, until: self.play.cluster().now(), hash }).ok()
    }

    /// The seat that it is about: the one that was sold last, or else the one that somebody would buy now.
    pub(crate) fn seat(&self) -> u32 {
        let history = &self.play.cluster().history().operations;
        let sells = |op: &&Operation| op.call.writes().is_some() && op.client.index() < self.purchases.len();
        let sold = history.iter().rev().find(sells).map(|op| op.call.key().0);
        sold.or(self.wanted).or(self.free.first().copied()).unwrap_or_default()
    }

    /// A beat can add shops and leave some out, so the scene's own list of names may differ.
    pub(crate) fn shop_name(&self, shop: usize) -> &str {
        let own = self.play.scenario().nodes.get(shop).map_or("", |node| &node.name);
        self.dragged_to.as_deref().filter(|_| shop == 1).unwrap_or(own)
    }

    /// How long the first person waits for an answer.
    pub fn client_timeout(&self) -> Span {
        self.play.scenario().clients[0].timeout
    }

    /// Performs an act, and records the run until the act is over.
    pub fn record(&mut self, act: &Act) -> Result<Recording, Problem> {
        self.own.clone_from(&act.own);
        self.wanted = act.seat;
        let began = self.play.cluster().now();
        let mut snapshots = vec![self.snapshot(0)];
        if self.photo.is_empty() {
            self.photo.clone_from(&snapshots[0].shops[0].seats);
        }
        for action in &act.actions {
            self.play.act(action.clone())?;
        }
        let comes = |(place, person): (usize, &ClientId)| (began + act.later * place as u64, *person);
        self.coming = act.buy.iter().enumerate().map(comes).rev().collect();
        self.admit_buyers()?;
        for person in &act.order {
            let seat = self.free.first().copied().unwrap_or_default();
            self.ask(*person, seat, self.sale(seat))?;
        }
        for person in &act.call {
            let seat = self.free.first().copied().unwrap_or_default();
            self.ask(*person, seat, history::Call::Read { key: Key(seat) })?;
            self.purchases[person.index()].told = Reply::Asks;
        }
        let lasts = if act.lasts == Span::ZERO { LONGEST } else { act.lasts };
        let names = self.play.built().names.clone();
        let is_over = |snapshots: &[Snapshot]| {
            act.until.as_ref().is_some_and(|until| facts::holds(until, &names, snapshots))
        };
        loop {
            self.admit_buyers()?;
            self.advance_purchases()?;
            let lost = snapshots.last().map_or(0, |snapshot| snapshot.lost_so_far);
            if matches!(act.pace, Pace::Flight(_)) || self.has_lasting_change() {
                let snapshot = self.snapshot(lost);
                if !snapshots.last().is_some_and(|last| last.looks_like(&snapshot)) {
                    snapshots.push(snapshot);
                }
            }
            let nothing_to_wait_for = act.until.is_none() && act.lasts == Span::ZERO;
            if is_over(&snapshots) || nothing_to_wait_for {
                break;
            }
            match self.next_at() {
                Some(at) if at <= began + lasts => {
                    self.play.run(at, u64::MAX);
                }
                _ => {
                    self.play.run(began + lasts, u64::MAX);
                    snapshots
                        .push(self.snapshot(snapshots.last().map_or(0, |snapshot| snapshot.lost_so_far)));
                    break;
                }
            }
        }
        let complete = act.until.is_none() || is_over(&snapshots);
        let history = &self.play.cluster().history().operations;
        let calls = history.iter().filter(|op| op.invoked >= began && self.calls(op.client));
        let calls = calls.map(|op| Call {
            seat: op.call.key().0,
            asked: op.invoked,
            answered: op.returned.filter(|_| op.outcome.is_success()),
        });
        let needed = nodes_per_read(self.play.built());
        let recording = Recording::new(snapshots, calls.collect(), complete, act.pace);
        Ok(Recording { needed, photo: self.photo.clone(), ..recording })
    }

    /// Whether they ask all the time, by themselves.
    fn calls(&self, person: ClientId) -> bool {
        self.play.scenario().clients[person.index()].pace != setup::Pace::Silent
    }

    /// Whether a call made now would be answered. The run is restored afterwards.
    fn would_serve(&mut self, person: ClientId) -> bool {
        self.play.dry_run(|cluster| {
            cluster.act(&Action::Operate(person, history::Call::Read { key: Key(0) }));
            let asked = cluster.history().operations.len() - 1;
            loop {
                match (cluster.history().operations[asked].outcome, cluster.next_at()) {
                    (Outcome::Pending, Some(at)) => _ = cluster.run_until(at, u64::MAX),
                    (outcome, _) => break outcome.is_success(),
                }
            }
        })
    }

    /// Whether something has happened that stays visible when nothing is on its way any more.
    fn has_lasting_change(&self) -> bool {
        let stays = |event: &Event| match event.kind {
            EventKind::Returned { .. } | EventKind::Acted { .. } => true,
            // Somebody joins the crowd.
            EventKind::Invoked { .. } => self.crowd.is_some(),
            // Seats may have changed shops.
            EventKind::Noted { .. } => self.play.built().layout().is_some(),
            _ => false,
        };
        self.play.cluster().trace().since(self.seen).iter().any(stays)
    }

    /// The next event, action or buyer.
    fn next_at(&self) -> Option<Time> {
        let comes = self.coming.last().map(|(at, _)| *at);
        self.play.next_at().into_iter().chain(comes).min()
    }

    /// Buyers who have come by now look at the seats.
    fn admit_buyers(&mut self) -> Result<(), Problem> {
        while let Some((_, person)) = self.coming.pop_if(|(at, _)| *at <= self.play.cluster().now()) {
            self.look(person)?;
        }
        Ok(())
    }

    /// With sharding, moves people who want a certain seat to a shop that has it.
    fn go_to_their_seats(&mut self) -> Result<(), Problem> {
        if self.play.built().layout().is_none() {
            return Ok(());
        }
        let mut frame = Frame::default();
        self.play.cluster().frame(&mut frame);
        let (keys, map) = (self.play.scenario().keys, snapshot::newest_map(&frame));
        for (client, seat) in frame.clients.iter().zip(self.wants.clone()) {
            let has = |seat: u32| {
                frame.nodes.iter().find(|node| snapshot::stored_seats(map, node.id, keys)[seat as usize])
            };
            let Some(shop) = seat.and_then(has).filter(|shop| shop.id != client.home) else { continue };
            let counter = Position { y_km: shop.position.y_km + COUNTER, ..shop.position };
            self.play.act(StepAction::Do(Action::Move(client.id.into(), counter)))?;
        }
        Ok(())
    }

    /// Looks at the seat that they want, or else at the first that is free as far as the shop knows, or else at the last one.
    fn look(&mut self, person: ClientId) -> Result<(), Problem> {
        let mut frame = Frame::default();
        self.play.cluster().frame(&mut frame);
        let shop = frame.clients[person.index()].home;
        let sold = |seat: u32| frame.nodes[shop.index()].replica.keys.iter().any(|held| held.key.0 == seat);
        let mine = |seat: &u32| {
            let mut named = self.own.iter().filter(|(node, _)| *node == shop).peekable();
            named.peek().is_none() || named.any(|(_, own)| own == seat)
        };
        let seats: Vec<u32> = self.free.iter().copied().filter(mine).collect();
        let free = seats.iter().copied().find(|seat| !sold(*seat)).or(seats.last().copied());
        let seat = self.wanted.or(self.wants[person.index()]).or(free);
        seat.map_or(Ok(()), |seat| self.ask(person, seat, history::Call::Read { key: Key(seat) }))
    }

    /// Sells with compare-and-set if the protocol supports it, so that only a free seat is sold.
    fn sale(&self, seat: u32) -> history::Call {
        let built = self.play.built();
        if (built.entry.calls)(&built.configuration).contains(&CallKind::Cas) {
            history::Call::Cas { key: Key(seat), from: None, to: Value::FRESH }
        } else {
            buys(seat)
        }
    }

    fn ask(&mut self, person: ClientId, seat: u32, call: history::Call) -> Result<(), Problem> {
        self.play.act(StepAction::Do(Action::Operate(person, call)))?;
        let op = OpId(self.play.cluster().history().operations.len() as u32 - 1);
        self.purchases[person.index()] =
            Purchase { asked: Some((seat, op)), told: Reply::Waits, told_at: self.play.cluster().now() };
        Ok(())
    }

    /// People who saw a free seat buy it; the others keep what they were told.
    fn advance_purchases(&mut self) -> Result<(), Problem> {
        for index in 0..self.purchases.len() {
            let Some((seat, op)) = self.purchases[index].asked else { continue };
            let told = match self.play.cluster().history().operations[op.index()].outcome {
                Outcome::Pending => continue,
                Outcome::Read(_) if self.purchases[index].told == Reply::Asks => Reply::Open,
                Outcome::Read(None) => {
                    self.ask(ClientId(index as u16), seat, self.sale(seat))?;
                    continue;
                }
                Outcome::Written | Outcome::Swapped => Reply::Yours(seat),
                Outcome::Refused(_) => Reply::Closed,
                Outcome::Unknown(_) => Reply::Unsure(seat),
                _ => Reply::Sold,
            };
            self.purchases[index] = Purchase { asked: None, told, told_at: self.play.cluster().now() };
        }
        Ok(())
    }
}

/// How many nodes have to respond to a read, according to the protocol's contract.
fn nodes_per_read(built: &Built) -> u64 {
    match (built.entry.contract)(&built.configuration.values.clone().into(), built.group_size).reads {
        Needs::Any(nodes) => nodes.into(),
        Needs::Primary(others) => u64::from(others) + 1,
        Needs::Roles(_) => 1,
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::format::text;

    use super::*;

    #[test]
    fn a_read_needs_as_many_nodes_as_the_contract_says() {
        for (protocol, nodes, needed) in [
            (r#"name = "abd""#, 3, 2),
            (r#"name = "gossip""#, 3, 1),
            (r#"name = "raft""#, 5, 3),
            (r#"name = "primary-backup""#, 3, 1),
            (r#"name = "quorum", r = 30, w = 1, timeout_ms = 2"#, 32, 30),
            (r#"name = "quorum", r = 2, w = 1"#, 31, 2),
        ] {
            let nodes: Vec<String> = (1..=nodes).map(|node| format!(r#"{{ name = "n{node}" }}"#)).collect();
            let scenario =
                text::parse(&format!("protocol = {{ {protocol} }}\nnodes = [{}]", nodes.join(", ")));
            let runner =
                Runner::new(scenario.expect("it parses"), netsplit_protocols::ALL).expect("it is valid");
            assert_eq!(nodes_per_read(runner.built()), needed, "{protocol}");
        }
    }
}
