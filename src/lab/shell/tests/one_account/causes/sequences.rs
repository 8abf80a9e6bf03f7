//! The generated sequences: a design, and a user who breaks it, changes it, and writes and reads a watched key.

use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::ids::Key;
use netsplit_sim::random::Random;
use netsplit_sim::setup::LinkQuality;

use super::*;
use crate::compare::trade::tests::try_remedies;
use crate::design::membership::{Newcomer, Place};
use crate::design::setup::headline;
use crate::explain::following::calls_for;

/// Checks the screen. If the flag is set, it also replays the run and asks “Why?”.
pub(super) type Inspect<'a> = &'a mut dyn FnMut(&mut Lab, bool, &[String]);

/// Where the user adds and moves things.
pub(super) const CITIES: [&str; 5] = ["Mumbai", "Singapore", "Sydney", "London", "Tokyo"];

struct User<'a> {
    lab: Lab,
    random: Random,
    log: &'a mut Vec<String>,
    look: Inspect<'a>,
}

/// The seeds take turns at the themes.
pub(super) fn play<'a>(seed: u64, log: &'a mut Vec<String>, look: Inspect<'a>) {
    let themes: [fn(&mut User<'a>); 13] = [
        User::overlap_faults,
        User::watch_a_key,
        User::change_members,
        User::break_leaders,
        User::break_shards,
        User::cause_no_fault,
        User::overlap_faults,
        User::watch_a_key,
        User::cut_off_clients,
        User::break_leaders,
        User::break_shards,
        User::overlap_faults,
        User::let_sides_diverge,
    ];
    log.push(format!("seed {seed}"));
    themes[seed as usize % themes.len()](&mut User {
        lab: lab(),
        random: stream(seed, Purpose::Trials, 1, 0),
        log,
        look,
    });
}

// The themes.
impl User<'_> {
    fn overlap_faults(&mut self) {
        self.set_up(&[], &["3", "3", "3", "5", "5", "9"]);
        if self.random.chance(0.15) {
            self.enter("cache_ms", &Entry::Number(2_000.0));
        }
        self.wait(2_000);
        self.faults(2, 4);
        self.repair();
    }

    /// Elections and failovers have the most kinds of cause.
    fn break_leaders(&mut self) {
        let mode = self.set_up(&["raft", "failover"], &["3", "3", "5"]);
        self.wait(3_000);
        let Some(leader) = self.run().leader().filter(|_| self.random.chance(0.5)) else {
            self.faults(2, 4);
            return self.repair();
        };
        // The leader steps down, and only then crashes.
        if mode == "raft" && self.random.chance(0.6) {
            for follower in self.run().members().into_iter().filter(|node| *node != leader) {
                self.act(Action::Crash(follower));
            }
            self.watch_for(2_600, false);
        } else {
            self.isolate(leader);
            self.watch_for(5_000, false);
            self.act(Action::HealAll);
            self.watch_for(1_200, false);
        }
        self.act(Action::Crash(leader));
        self.watch_for(2_000, true);
        self.repair();
    }

    fn let_sides_diverge(&mut self) {
        self.set_up(&["multi-leader", "multi-leader", "one", "failover"], &["3", "3", "5"]);
        self.wait(2_000);
        let any = self.any_node();
        let node = self.run().leader().unwrap_or(any);
        self.isolate(node);
        self.watch_for(4_000, true);
        if self.random.chance(0.25) {
            self.act(Action::Wipe(node));
            self.watch_for(600, false);
        }
        self.repair();
    }

    fn break_shards(&mut self) {
        self.set_up(&["raft", "raft", "failover", "quorum", "synchronous"], &["3", "5", "5", "9"]);
        self.choose(Phrase::Sharding, &["range"]);
        self.choose(Phrase::Replicas, &["1", "2", "2", "3", "3"]);
        // Then two clients may send their requests through one node.
        self.add(Newcomer::Client);
        self.wait(2_000);
        if self.random.chance(0.6) {
            let homes: Vec<NodeId> = self.run().frame.clients.iter().map(|client| client.home).collect();
            let node = pick(&mut self.random, &homes);
            self.act(Action::Crash(node));
            self.watch_for(4_000, true);
        } else {
            self.faults(2, 3);
        }
        self.repair();
    }

    fn change_members(&mut self) {
        self.set_up(&["synchronous", "synchronous", "read-replicas", "failover", "raft", "quorum"], &["3"]);
        self.wait(2_000);
        let [node, other] = [NodeId(0), NodeId(1 + self.random.below(2) as u16)];
        if self.random.chance(0.6) {
            self.does(&format!("click {node:?}–{other:?}"), |lab| {
                lab.toggle_link(node.into(), other.into());
            });
            self.wait(500);
            self.add(Newcomer::Node);
            self.watch_for(2_000, false);
        } else {
            self.add(Newcomer::Node);
            self.watch_for(1_500, false);
            self.faults(1, 1);
        }
        if self.random.chance(0.7) {
            let removed = pick(&mut self.random, &[node, node, other]);
            let name = self.run().names.node(removed).to_owned();
            self.does(&format!("remove {name}"), |lab| lab.remove(Side::A, &name));
        } else {
            self.move_a_site();
        }
        self.watch_for(3_000, true);
        self.repair();
    }

    fn cut_off_clients(&mut self) {
        self.choose(Phrase::Placement, &["world"]);
        self.choose(Phrase::Nodes, &["3", "5"]);
        self.choose(Phrase::Replication, &["raft", "raft", "failover", "quorum", "multi-leader"]);
        self.wait(2_000);
        for _ in 0..2 {
            self.add(Newcomer::Client);
        }
        self.wait(500);
        // The stroke passes just east of a node, usually of the easternmost.
        let map = self.lab.map(Side::A);
        let places: Vec<f64> =
            self.run().members().iter().filter_map(|node| Some(map.centre_of((*node).into())?.x)).collect();
        let east = places.iter().copied().fold(0.0, f64::max);
        let any = pick(&mut self.random, &places);
        let x = 2.0 + pick(&mut self.random, &[east, east, any]);
        self.does(&format!("stroke at {x:.0}"), |lab| {
            drag(lab, None, Point::new(x, 2.0), Point::new(x, 538.0));
        });
        self.watch_for(3_000, true);
        self.repair();
    }

    fn watch_a_key(&mut self) {
        let modes =
            ["one", "one", "multi-leader", "multi-leader", "quorum", "failover", "raft", "read-replicas"];
        let mode = self.set_up(&modes, &["3"]);
        if mode == "quorum" {
            self.choose(Phrase::Nodes, &["5"]);
            self.enter("n", &Entry::Number(3.0));
            self.enter("sloppy", &Entry::Choice("on".to_owned()));
        }
        self.wait(2_000);
        let [writer, reader] = self.start_watching();
        self.send(writer, true, 800);
        if self.random.chance(0.7) {
            self.isolate(self.run().frame.clients[reader.index()].home);
        } else {
            let fault = self.any_fault();
            self.act(fault);
        }
        self.wait(300);
        self.send(writer, true, 1_200);
        let is_conflict = self.random.chance(if mode == "multi-leader" { 0.8 } else { 0.25 });
        self.send(reader, is_conflict, 1_200);
        self.look(!is_conflict);
        // The lab pauses at a response, so the user's next gesture often has the same time.
        let mut own =
            evidence::operations(self.lab.run(Side::A)).iter().filter(|one| one.call.key() == Key::QUIET);
        if let Some(at) = own.next_back().and_then(|one| one.returned).filter(|_| self.random.chance(0.4)) {
            self.does("scrub to the response", |lab| lab.scrub(at));
        }
        for repair in self.repairs() {
            self.act(repair);
        }
        let ms = pick(&mut self.random, &[100, 1_500, 1_500, 7_000]);
        self.watch_for(ms, is_conflict);
        for _ in 0..2 {
            self.send(reader, false, 800);
        }
        self.look(true);
    }

    /// A cache, plain lag, or a longer distance.
    fn cause_no_fault(&mut self) {
        let variant = self.random.below(4);
        if variant == 0 {
            self.choose(Phrase::Replication, &["raft"]);
            self.choose(Phrase::Nodes, &["5"]);
            self.choose(Phrase::Placement, &["two-data-centres"]);
            self.wait(2_000);
            self.add(Newcomer::Client);
            self.wait(3_000);
            self.move_a_site();
            self.wait(3_000);
            try_remedies(&mut self.lab);
            return self.look(true);
        }
        self.set_up(&["one", "read-replicas", "multi-leader"], &["3", "5"]);
        if variant > 1 {
            self.enter("cache_ms", &Entry::Number(2_000.0));
        }
        self.watch_for(4_000, true);
        let [writer, reader] = self.start_watching();
        self.send(reader, false, 400);
        self.send(writer, true, if variant > 1 { 600 } else { 20 });
        self.send(reader, false, 400);
        self.look(true);
    }
}

// The gestures.
impl User<'_> {
    fn run(&self) -> &Run {
        self.lab.run(Side::A)
    }

    fn does(&mut self, name: &str, gesture: impl FnOnce(&mut Lab)) {
        self.log.push(format!("{name} at {} ms", self.run().session.now().as_ms()));
        self.lab.apply(gesture);
        settle(&mut self.lab);
    }

    fn wait(&mut self, ms: u64) {
        play_on(&mut self.lab, ms);
    }

    fn look(&mut self, is_thorough: bool) {
        (self.look)(&mut self.lab, is_thorough, self.log);
    }

    fn watch_for(&mut self, ms: u64, is_thorough: bool) {
        for is_end in [false, true] {
            self.wait(ms / 2);
            self.look(is_thorough && is_end);
        }
    }

    /// Chooses one of these entries of the sentence's menu, or any entry if there are none.
    fn choose(&mut self, phrase: Phrase, ids: &[&str]) -> &'static str {
        let mut offered: Vec<_> =
            headline::choices(self.run(), phrase).iter().map(|choice| choice.id).collect();
        if !ids.is_empty() {
            offered = ids.iter().filter_map(|id| offered.iter().copied().find(|own| own == id)).collect();
        }
        assert!(!offered.is_empty(), "the menu has none of {ids:?}");
        let id = pick(&mut self.random, &offered);
        self.does(id, |lab| lab.choose_entry(Side::A, phrase, id));
        id
    }

    /// Returns the mode.
    fn set_up(&mut self, modes: &[&str], nodes: &[&str]) -> &'static str {
        let mode = self.choose(Phrase::Replication, modes);
        let placements = if self.choose(Phrase::Nodes, nodes) == "3" { 1 } else { 3 };
        self.choose(Phrase::Placement, &["continents", "world", "two-data-centres"][..placements]);
        mode
    }

    fn enter(&mut self, name: &str, entry: &Entry) {
        self.does(&format!("{name} = {entry:?}"), |lab| lab.enter_setting(Side::A, name, entry, true));
    }

    fn add(&mut self, newcomer: Newcomer) {
        let city = pick(&mut self.random, &CITIES);
        let place = Place::Named(city.to_owned());
        self.does(&format!("add a {newcomer:?} in {city}"), |lab| lab.add(Side::A, newcomer, &place));
    }

    fn move_a_site(&mut self) {
        let sites = self.run().occupied_sites();
        let (site, city) = (pick(&mut self.random, &sites), pick(&mut self.random, &CITIES));
        self.does(&format!("move {site:?} to {city}"), |lab| lab.move_to(Side::A, Target::Site(site), city));
    }

    /// Watches x, or sometimes a key of the workload. Returns two different clients.
    fn start_watching(&mut self) -> [ClientId; 2] {
        let key = if self.random.chance(0.8) { Key::QUIET } else { Key(5) };
        self.does(&format!("watch {key}"), |lab| lab.workspace.watch(key));
        let count = self.run().frame.clients.len() as u64;
        let first = self.random.below(count);
        [first, first + 1 + self.random.below(count - 1)].map(|index| ClientId((index % count) as u16))
    }

    fn send(&mut self, client: ClientId, is_write: bool, ms: u64) {
        let call = calls_for(self.run(), self.lab.workspace.watched())[usize::from(!is_write)];
        self.does(&format!("{client:?}: {:?}", call.kind()), |lab| lab.send_watched(client, call));
        self.wait(ms);
    }

    fn act(&mut self, action: Action) {
        self.log.push(format!("{action:?} at {} ms", self.run().session.now().as_ms()));
        self.lab.act(action);
    }

    fn isolate(&mut self, node: NodeId) {
        self.act(Action::Site(self.run().site_of(node.into()).unwrap_or(SiteId(0)), SiteAction::CutOff));
    }

    fn any_node(&mut self) -> NodeId {
        let members = self.run().members();
        pick(&mut self.random, &members)
    }

    fn any_fault(&mut self) -> Action {
        let [any, other] = [(); 2].map(|()| self.any_node());
        let (run, random) = (self.lab.run(Side::A), &mut self.random);
        let node = run.leader().filter(|_| random.chance(0.5)).unwrap_or(any);
        let site = run.site_of(node.into()).unwrap_or(SiteId(0));
        match random.below(22) {
            0..5 => Action::Site(site, SiteAction::CutOff),
            5..9 if node != other => Action::Cut(node.into(), other.into()),
            9..11 if node != other => Action::CutOneWay(other.into(), node.into()),
            11..13 => Action::Pause(node),
            13 => Action::Wipe(node),
            14 => Action::SetNetwork(LinkQuality { loss: 0.4, ..run.scenario_now().network }),
            15 => Action::Cut(ClientId(0).into(), run.frame.clients[0].home.into()),
            16 | 17 => {
                let sites: Vec<_> = run
                    .occupied_sites()
                    .into_iter()
                    .filter(|other| *other == site || random.chance(0.3))
                    .collect();
                let (inside, outside): (Vec<_>, Vec<_>) = run
                    .names
                    .endpoints()
                    .into_iter()
                    .partition(|end| run.site_of(*end).is_some_and(|own| sites.contains(&own)));
                if outside.is_empty() {
                    Action::Crash(node)
                } else {
                    Action::Partition(vec![inside, outside])
                }
            }
            _ => Action::Crash(node),
        }
    }

    fn faults(&mut self, fewest: u64, most: u64) {
        for left in (0..fewest + self.random.below(most - fewest + 1)).rev() {
            let ms = if left == 0 { 3_600 } else { pick(&mut self.random, &[200, 1_200, 2_600, 5_000]) };
            let fault = self.any_fault();
            self.act(fault);
            self.watch_for(ms, left == 0);
        }
    }

    fn repairs(&mut self) -> Vec<Action> {
        let present = self.run().frame.nodes.iter().filter(|node| self.run().is_present(node.id.into()));
        let stopped = present.filter_map(|node| match node.status {
            NodeStatus::Up => None,
            NodeStatus::Down => Some(Action::Restart(node.id)),
            NodeStatus::Paused => Some(Action::Resume(node.id)),
        });
        let mut repairs: Vec<Action> = stopped.collect();
        repairs.insert(self.random.below(repairs.len() as u64 + 1) as usize, Action::HealAll);
        repairs
    }

    fn repair(&mut self) {
        let repairs = self.repairs();
        for (left, repair) in (0..repairs.len()).rev().zip(repairs) {
            self.act(repair);
            self.watch_for(if left == 0 { 3_000 } else { 600 }, left == 0);
        }
    }
}
