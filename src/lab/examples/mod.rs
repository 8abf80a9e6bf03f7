//! The built-in runs of the lab. Each is interesting at once and says what to try.

mod split;
mod systems;

use crate::texts::examples as texts;

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::ParameterValue::{Choice, Count};
use netsplit_scenario::model::{Client, Node, ParameterValue, ProtocolChoice, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId, SiteId};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{LinkQuality, Mix, Pace, Position};
use netsplit_sim::sites::Together;
use netsplit_sim::time::{Span, Time};

pub struct Example {
    pub title: &'static str,
    note: &'static str,
    /// The speed at first, in milliseconds of the run per second.
    pub ms_per_second: u64,
    run: fn() -> Scenario,
}

impl Example {
    pub fn scenario(&self) -> Scenario {
        Scenario { title: self.title.to_owned(), note: self.note.to_owned(), ..(self.run)() }
    }

    pub fn describes(&self, scenario: &Scenario) -> bool {
        scenario.note == self.note
    }

    /// Whether the note is still true of a scenario: it has the example's protocol, its nodes and all of its steps. Further
    /// steps are fine, because the note asks for them.
    pub(crate) fn is_true_of(&self, scenario: &Scenario) -> bool {
        let own = (self.run)();
        (&own.protocol, &own.partitioning, own.nodes.len())
            == (&scenario.protocol, &scenario.partitioning, scenario.nodes.len())
            && own.script.iter().all(|step| scenario.script.contains(step))
    }
}

/// The page opens with the first one.
pub const ALL: &[Example] = &[
    Example {
        title: texts::EVERY_COPY,
        note: texts::EVERY_COPY_NOTE,
        ms_per_second: 20,
        run: || triangle("primary-backup", &[("acks", Count(2))]),
    },
    Example {
        title: texts::ANSWER_FIRST,
        note: texts::ANSWER_FIRST_NOTE,
        ms_per_second: 20,
        run: answer_first,
    },
    Example {
        title: texts::QUORUM,
        note: texts::QUORUM_NOTE,
        ms_per_second: 20,
        run: || triangle("quorum", &[]),
    },
    Example { title: texts::OCEAN, note: texts::OCEAN_NOTE, ms_per_second: 20, run: across_an_ocean },
    Example { title: texts::LEADER, note: texts::LEADER_NOTE, ms_per_second: 20, run: a_leader },
    Example {
        title: texts::MAJORITY,
        note: texts::MAJORITY_NOTE,
        ms_per_second: 200,
        run: majority_without_a_leader,
    },
    Example {
        title: texts::TWO_PRIMARIES,
        note: texts::TWO_PRIMARIES_NOTE,
        ms_per_second: 500,
        run: two_primaries,
    },
    Example {
        title: texts::CONTINENTS,
        note: texts::CONTINENTS_NOTE,
        ms_per_second: 500,
        // Whichever continent is lost, a majority is left.
        run: || templates::round_robin("raft", templates::THREE_CONTINENTS, 5),
    },
    Example { title: texts::SHOPPERS, note: texts::SHOPPERS_NOTE, ms_per_second: 20, run: two_shoppers },
    split::THREE_BLOCKS,
    split::FIFTH_ON_A_RING,
    split::FIFTH_BY_MODULO,
    split::RANGE_OR_HASH,
    Example {
        title: texts::COORDINATOR_LOST,
        note: texts::COORDINATOR_LOST_NOTE,
        ms_per_second: 20,
        run: coordinator_lost,
    },
    Example {
        title: texts::THREE_CITIES,
        note: texts::THREE_CITIES_NOTE,
        ms_per_second: 500,
        run: || three_cities(2),
    },
    Example {
        title: texts::FIRST_FAILS,
        note: texts::FIRST_FAILS_NOTE,
        ms_per_second: 500,
        run: first_one_fails,
    },
    Example { title: texts::TWO_SHOPS, note: texts::TWO_SHOPS_NOTE, ms_per_second: 200, run: two_shops },
    systems::POSTGRES,
    systems::MYSQL,
    systems::CASSANDRA,
    systems::REDIS,
    systems::ETCD,
    systems::ROLLING_RESTART,
    systems::RETRY_STORM,
];

/// What a newcomer finds, and three other ways to begin.
pub const WELCOME: &str = texts::THREE_CITIES;
pub const BEGINNINGS: [&str; 3] = [texts::TWO_SHOPS, texts::FIRST_FAILS, texts::CONTINENTS];

/// The place of an example among [`ALL`].
pub fn place_of(title: &str) -> usize {
    ALL.iter().position(|example| example.title == title).unwrap_or(0)
}

fn at(x_km: i32, y_km: i32) -> Position {
    Position { x_km, y_km }
}

fn node(name: &str, position: Position) -> Node {
    Node { service: Span::from_us(150), ..Node::new(name, position) }
}

fn client(name: &str, position: Position) -> Client {
    Client {
        pace: Pace::Closed { think: Span::from_ms(16) },
        mix: Mix { read: 2, write: 1, ..Mix::default() },
        timeout: Span::from_ms(250),
        ..Client::new(name, position)
    }
}

fn run(
    protocol: &str,
    parameters: &[(&str, ParameterValue)],
    nodes: Vec<Node>,
    clients: Vec<Client>,
) -> Scenario {
    let parameters = parameters.iter().map(|(id, value)| ((*id).to_owned(), value.clone())).collect();
    let network = LinkQuality {
        base: Span::from_us(200),
        jitter: Jitter::Exponential { mean_ms: 0.3 },
        ..LinkQuality::default()
    };
    let protocol = ProtocolChoice { name: protocol.to_owned(), parameters };
    Scenario { seed: 7, protocol, network, nodes, clients, ..Scenario::empty("primary-backup") }
}

fn script(actions: impl IntoIterator<Item = (u64, Action)>) -> Vec<Step> {
    let step = |(ms, action)| Step { at: Time::ZERO + Span::from_ms(ms), action: StepAction::Do(action) };
    actions.into_iter().map(step).collect()
}

/// One machine on each of three continents, and a primary that waits for this many of the others.
fn three_cities(acks: u64) -> Scenario {
    let mut scenario = templates::round_robin("primary-backup", templates::THREE_CONTINENTS, 3);
    scenario.protocol.parameters.insert("acks".to_owned(), Count(acks));
    scenario
}

/// The first one goes on taking writes while its line is down, and somebody makes the second one the primary. The repair is
/// left to the reader.
fn first_one_fails() -> Scenario {
    let mut script = script([(8_300, Action::Site(SiteId(0), Together::CutOff))]);
    let takes_over = StepAction::Command { node: NodeId(1), command: "force".to_owned(), target: None };
    script.push(Step { at: Time::ZERO + Span::from_ms(8_900), action: takes_over });
    Scenario { script, ..three_cities(0) }
}

/// Three nodes some hundreds of kilometres apart, with a client near each.
fn triangle(protocol: &str, parameters: &[(&str, ParameterValue)]) -> Scenario {
    let nodes = vec![node("n1", at(0, 0)), node("n2", at(900, -120)), node("n3", at(330, 640))];
    let clients = vec![client("c1", at(-330, 170)), client("c2", at(1_190, 170)), client("c3", at(60, 900))];
    run(protocol, parameters, nodes, clients)
}

fn a_leader() -> Scenario {
    let mut scenario = triangle("raft", &[]);
    // A client that keeps writing without answers leaves entries in the log of a leader that is cut off.
    scenario.clients[0].mix = Mix { write: 1, ..Mix::default() };
    scenario.clients[0].pace = Pace::Open { per_second: 40.0 };
    scenario
}

fn answer_first() -> Scenario {
    let any = Choice("any".to_owned());
    let mut scenario = triangle("primary-backup", &[("acks", Count(0)), ("reads", any)]);
    // Far enough apart that an old value lives long enough to be read.
    let places = [at(0, 0), at(2_700, 0), at(700, 1_500)];
    scenario.nodes.iter_mut().zip(places).for_each(|(node, place)| node.position = place);
    let places = [at(-770, 0), at(3_470, 0), at(-70, 1_600)];
    scenario.clients.iter_mut().zip(places).for_each(|(client, place)| client.position = place);
    for client in &mut scenario.clients {
        client.pace = Pace::Closed { think: Span::from_ms(6) };
    }
    // With this seed c2 reads an old value within the first seconds.
    scenario.seed = 35;
    scenario
}

fn across_an_ocean() -> Scenario {
    let mut scenario = triangle("primary-backup", &[("acks", Count(1))]);
    scenario.nodes[1].position = at(5_570, 0);
    scenario.nodes[2].position = at(900, 2_100);
    let places = [at(-1_150, 500), at(6_400, 1_750), at(-550, 2_250)];
    for (client, position) in scenario.clients.iter_mut().zip(places) {
        (client.position, client.timeout) = (position, Span::from_ms(500));
    }
    scenario
}

/// n1 is down while the others write, and comes back when it is the only one that they can reach.
fn majority_without_a_leader() -> Scenario {
    let others = [("n2", at(0, 0)), ("n3", at(900, 0)), ("n4", at(900, 660)), ("n5", at(0, 660))];
    let nodes = [("n1", at(450, 330))].into_iter().chain(others).map(|(name, place)| node(name, place));
    let pace = Pace::Closed { think: Span::from_ms(60) };
    let clients = vec![Client { pace, ..client("c1", at(-330, 170)) }];
    let mut scenario = run("raft", &[], nodes.collect(), clients);
    scenario.network.jitter = Jitter::NONE;
    let cut = |a: u16, b: u16| Action::Cut(NodeId(a).into(), NodeId(b).into());
    let cuts = (1..5).flat_map(|a| (a + 1..5).map(move |b| (1_000, cut(a, b))));
    let crash = (500, Action::Crash(NodeId(0)));
    let rest = [(2_000, Action::Restart(NodeId(0))), (5_000, Action::HealAll)];
    scenario.script = script([crash].into_iter().chain(cuts).chain(rest));
    scenario
}

/// c2 writes only before and during the cut, so the lost write is never replaced.
fn two_primaries() -> Scenario {
    let (automatic, off) = (Choice("automatic".to_owned()), Choice("off".to_owned()));
    let parameters = [("acks", Count(0)), ("failover", automatic), ("epochs", off)];
    let mut scenario = triangle("primary-backup", &parameters);
    scenario.network.jitter = Jitter::NONE;
    scenario.clients.truncate(2);
    let [reader, writer] = &mut scenario.clients[..] else { return scenario };
    reader.pace = Pace::Closed { think: Span::from_ms(200) };
    reader.mix = Mix { read: 1, ..Mix::default() };
    writer.pace = Pace::Closed { think: Span::from_ms(900) };
    writer.mix = Mix { write: 1, ..Mix::default() };
    writer.operations = Some(3);
    let (node, client) = (|node| Endpoint::from(NodeId(node)), |client| Endpoint::from(ClientId(client)));
    let groups = vec![vec![node(0), client(0)], vec![node(1), node(2), client(1)]];
    scenario.script = script([(1_200, Action::Partition(groups)), (3_000, Action::HealAll)]);
    scenario
}

fn two_shoppers() -> Scenario {
    let mut scenario = triangle("quorum", &[("versions", Choice("vectors".to_owned()))]);
    for (client, write) in scenario.clients.iter_mut().zip([1, 1, 0]) {
        client.pace = Pace::Closed { think: Span::from_ms(40) };
        client.mix = Mix { read: 1, write, ..Mix::default() };
    }
    scenario
}

/// The two shops of the start page, in which the last seat is still free.
fn two_shops() -> Scenario {
    let shop = |name, x_km| Node::new(name, at(x_km, 0));
    let person = |name, x_km| Client { pace: Pace::Silent, ..Client::new(name, at(x_km, 300)) };
    let parameters = [
        ("r", Count(1)),
        ("w", Count(1)),
        ("anti_entropy", Choice("on".to_owned())),
        ("interval", ParameterValue::Time(Span::from_ms(400))),
    ];
    let parameters = parameters.into_iter().map(|(id, value)| (id.to_owned(), value)).collect();
    let tokyo = 9_560;
    Scenario {
        protocol: ProtocolChoice { name: "quorum".to_owned(), parameters },
        keys: 12,
        nodes: vec![shop("London", 0), shop("Tokyo", tokyo)],
        clients: vec![person("Ada", 0), person("Chie", tokyo)],
        seat: Some(Key(6)),
        ..Scenario::empty("quorum")
    }
}

/// n1 crashes when both votes are on their way to it.
fn coordinator_lost() -> Scenario {
    let mut scenario = triangle("two-phase-commit", &[("again", ParameterValue::Time(Span::from_ms(50)))]);
    (scenario.keys, scenario.network.jitter) = (3, Jitter::NONE);
    scenario.clients[0].pace = Pace::Silent;
    let pair = Action::Ask(ClientId(0), Many::Pair { first: Key(1), second: Key(2) });
    let n1 = NodeId(0);
    scenario.script = script([(60, pair), (69, Action::Crash(n1)), (400, Action::Restart(n1))]);
    scenario
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_checkers::Verdict;
    use netsplit_scenario::Session;
    use netsplit_sim::cluster::Progress;
    use netsplit_sim::frame::{Frame, Leaderless, Status};
    use netsplit_sim::trace::EventKind;

    use crate::geometry::Size;
    use crate::{Lab, Preferences};

    #[test]
    fn every_example_is_a_valid_scenario_with_a_hint() {
        for example in ALL {
            let scenario = example.scenario();
            assert_eq!(scenario.title, example.title);
            assert!(scenario.note.ends_with(['.', '?']), "{}", example.title);
            if let Err(problems) = netsplit_scenario::build(&scenario) {
                panic!("{}: {problems:?}", example.title);
            }
        }
    }

    #[test]
    fn on_a_phone_nothing_covers_anything() {
        let mut lab = Lab::new("", "#/lab", &Preferences::default());
        lab.resize(Size { width: 390.0, height: 359.0 });
        let mut covered = Vec::new();
        for (number, example) in ALL.iter().enumerate() {
            lab.choose_example(number);
            lab.fit();
            let (run, endpoints) = (&lab.run, lab.run.names.endpoints());
            for (place, one) in endpoints.iter().enumerate() {
                for other in &endpoints[..place] {
                    if run.footprint(*one).overlap(&run.footprint(*other)) > 1.0 {
                        let [one, other] = [one, other].map(|endpoint| run.names.endpoint(*endpoint));
                        covered.push(format!("{}: {other} covers {one}", example.title));
                    }
                }
            }
        }
        assert!(covered.is_empty(), "{}", covered.join("\n"));
    }

    fn played(scenario: Scenario) -> Session {
        let mut session = Session::new(scenario).expect("an example is valid");
        while session.advance(Time::ZERO + Span::from_s(7), 100_000) == Progress::OutOfBudget {}
        session
    }

    #[test]
    fn two_primaries_lose_a_write_and_epochs_prevent_it() {
        let broken = |session: &mut Session| {
            let verdicts = session.check_results();
            verdicts
                .iter()
                .any(|(id, verdict)| *id == "no-lost-writes" && matches!(verdict, Verdict::Broken(_)))
        };
        assert!(broken(&mut played(two_primaries())));
        let mut with_epochs = two_primaries();
        with_epochs.protocol.parameters.remove("epochs");
        assert!(!broken(&mut played(with_epochs)));
    }

    #[test]
    fn a_majority_is_without_a_leader_until_the_links_are_mended() {
        let mut session = Session::new(majority_without_a_leader()).expect("an example is valid");
        let mut frame = Frame::default();
        let mut why = |ms| {
            session.seek(Time::ZERO + Span::from_ms(ms), u64::MAX);
            session.frame(&mut frame);
            let leads = frame.nodes.iter().any(|node| node.replica.leads && node.status == Status::Up);
            (leads, frame.leaderless)
        };
        assert_eq!(why(900), (true, None));
        let nobody = Leaderless::NoMajority { reached: 1, needed: 3, members: 5 };
        assert_eq!(why(1_900), (false, Some(nobody)));
        let old = Leaderless::OldLog { node: NodeId(0), newer: NodeId(1) };
        for ms in (2_100..5_000).step_by(100) {
            assert_eq!(why(ms), (false, Some(old)), "at {ms} ms");
        }
        assert_eq!(why(6_500), (true, None));
    }

    #[test]
    fn two_nodes_that_work_wait_for_a_coordinator_that_does_not() {
        let mut session = Session::new(coordinator_lost()).expect("an example is valid");
        let mut frame = Frame::default();
        let mut why = |ms| {
            session.seek(Time::ZERO + Span::from_ms(ms), u64::MAX);
            session.frame(&mut frame);
            frame.leaderless
        };
        let [coordinator, node, other] = [0, 1, 2].map(NodeId);
        let stuck = Some(Leaderless::InDoubt { node, other: Some(other), coordinator });
        assert_eq!([68, 70, 399, 480].map(&mut why), [None, stuck, stuck, None]);
    }

    #[test]
    fn who_waits_for_a_backup_says_so_and_nobody_takes_over_by_themselves() {
        let why = |action| {
            let mut session = Session::new(ALL[0].scenario()).expect("an example is valid");
            session.seek(Time(500_000_000), u64::MAX);
            session.act(action).expect("possible");
            let mut frame = Frame::default();
            session.frame(&mut frame);
            frame.leaderless
        };
        let (n1, n3) = (NodeId(0), NodeId(2));
        assert_eq!(why(Action::Crash(n1)), Some(Leaderless::ByHand));
        assert_eq!(why(Action::Crash(n3)), Some(Leaderless::Waits { leader: n1, reached: 1, needed: 2 }));
        assert_eq!(
            why(Action::Cut(n1.into(), n3.into())),
            Some(Leaderless::Waits { leader: n1, reached: 1, needed: 2 })
        );
        assert_eq!(why(Action::Cut(NodeId(1).into(), n3.into())), None);
    }

    /// The example asks people to watch this.
    #[test]
    fn a_leader_that_was_cut_off_throws_away_what_it_could_not_commit() {
        let example =
            ALL.iter().find(|example| example.title == "A leader and two followers").expect("there");
        for cut_ms in (1_000..2_000).step_by(100) {
            let mut session = Session::new(example.scenario()).expect("an example is valid");
            session.seek(Time::ZERO + Span::from_ms(cut_ms), u64::MAX);
            let mut frame = Frame::default();
            session.frame(&mut frame);
            let leader = frame.nodes.iter().find(|node| node.replica.leads).expect("elected").id;
            for other in frame.nodes.iter().filter(|node| node.id != leader) {
                session.act(Action::Cut(leader.into(), other.id.into())).expect("possible");
            }
            session.seek(Time::ZERO + Span::from_ms(cut_ms + 1_000), u64::MAX);
            session.act(Action::HealAll).expect("possible");
            session.seek(Time::ZERO + Span::from_ms(cut_ms + 1_500), u64::MAX);
            let notes = &session.cluster().about().notes;
            let cuts_off = |kind| {
                matches!(kind, EventKind::Noted { node, note }
                if node == leader && notes[usize::from(note)].name == "cut off a conflict")
            };
            assert!(
                session.cluster().trace().kept().iter().any(|event| cuts_off(event.kind)),
                "cut at {cut_ms} ms"
            );
        }
    }

    #[test]
    fn a_quorum_of_one_reads_old_values() {
        let old = |r, w| {
            let mut session = played(triangle("quorum", &[("r", Count(r)), ("w", Count(w))]));
            session
                .check_results()
                .iter()
                .any(|(id, verdict)| *id == "linearizable" && matches!(verdict, Verdict::Broken(_)))
        };
        assert!(!old(2, 2));
        assert!(old(1, 1));
    }

    #[test]
    fn two_shoppers_leave_siblings() {
        let session = played(two_shoppers());
        let made = session.cluster().about().notes.iter().position(|note| note.name == "siblings made");
        let made = made.map(|note| note as u8);
        let seen = |kind| matches!(kind, EventKind::Noted { note, .. } if Some(note) == made);
        assert!(session.cluster().trace().kept().iter().any(|event| seen(event.kind)));
    }
}
