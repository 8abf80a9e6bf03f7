//! Records, draws and edits runs of every protocol.

mod drawing;
mod editing;

use netsplit_scenario::format::{read, toml_tree};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::ids::{Key, NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use crate::outcomes::{Outcome, sample};
use crate::timestamps::stamp;
use crate::view::{Bands, Follow};
use crate::{Recorder, Recording, Scope, View, follow, narration};

const PROTOCOLS: [&str; 8] =
    ["single", "primary-backup", "quorum", "abd", "gossip", "raft", "masking", "two-phase-commit"];
const WRITE: &str = r#"{ at_ms = 1010, action = "write", client = "Ada", value = 1 }"#;
const READ: &str = r#"{ at_ms = 1200, action = "read", client = "Bo" }"#;

fn ms(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

fn source(protocol: &str, script: &[&str]) -> String {
    format!(
        r#"keys = 3
        protocol = {{ name = "{protocol}" }}
        nodes = [{{ name = "London" }}, {{ name = "Cairo", y_km = 3000 }}, {{ name = "Rome", x_km = 1500 }}]
        clients = [{{ name = "Ada", x_km = -900, pace = {{ kind = "silent" }} }}, {{ name = "Bo", y_km = 4000, pace = {{ kind = "silent" }} }}]
        script = [{}]"#,
        script.join(", ")
    )
}

fn parse(text: &str) -> Scenario {
    toml_tree::read(text).and_then(|tree| read::scenario(&tree)).expect("a valid scenario")
}

fn scenario(protocol: &str, script: &[&str]) -> Scenario {
    parse(&source(protocol, script))
}

/// The same cluster, with clients that each send this many requests a second.
fn busy(per_second: u32) -> Scenario {
    let pace = format!(r#"{{ kind = "open", per_second = {per_second} }}"#);
    parse(&source("quorum", &[]).replace(r#"{ kind = "silent" }"#, &pace))
}

/// A run with a diagram of its time from 1,000 to 1,400 ms, or of another window.
struct Shown {
    session: Session,
    recording: Recording,
    view: View,
}

impl Shown {
    fn new(scenario: Scenario) -> Self {
        Self::between(scenario, ms(1000), ms(1400))
    }

    fn between(scenario: Scenario, from: Time, to: Time) -> Self {
        let mut session = Session::new(scenario).expect("a valid scenario");
        session.advance(to, u64::MAX);
        let recording = Recorder::record(&session, Scope { from, key: Key(0), has_details: true }, to);
        let view = View {
            to,
            now: to,
            zero: from,
            lanes: View::lanes_for(&recording),
            has_cards: true,
            has_timers: true,
            ..View::default()
        };
        Self { session, recording, view }
    }

    fn captions(&self) -> Vec<&str> {
        self.view.arrows(&self.recording).map(|message| message.caption.text.as_str()).collect()
    }
}

#[test]
fn recording_in_pieces_gives_the_same_and_leaves_the_run_alone() {
    for protocol in PROTOCOLS {
        let shown = Shown::new(scenario(protocol, &[WRITE, READ]));
        let hash = shown.session.hash();
        let mut recorder = Recorder::new(&shown.session, shown.recording.scope);
        (1000..=1400).step_by(25).for_each(|at| recorder.advance(&shown.session, ms(at)));
        assert_eq!(recorder.recording(), &shown.recording, "{protocol}");
        assert!(shown.captions().contains(&"write v1"), "{protocol}");
        assert_eq!(shown.session.hash(), hash);
    }
}

#[test]
fn a_recorder_whose_window_moved_gives_the_same_as_a_new_one() {
    let crash = r#"{ at_ms = 1100, action = "crash", node = "London" }"#;
    for protocol in PROTOCOLS {
        let whole = Shown::between(scenario(protocol, &[WRITE, crash, READ]), ms(900), ms(1600));
        let (session, scope) = (&whole.session, whole.recording.scope);
        let mut recorder = Recorder::new(session, scope);
        for (from, to) in [(950, 1030), (1020, 1150), (1100, 1190), (1210, 1600)] {
            recorder = recorder.moved_to(session, ms(from)).expect("the window moves forward");
            recorder.advance(session, ms(to));
            let new = Recorder::record(session, Scope { from: ms(from), ..scope }, ms(to));
            // The two may remember different timers from before the window.
            let [moved, new] = [recorder.recording().clone(), new].map(|mut recording| {
                recording.timers.retain(|timer| timer.cancelled.unwrap_or(timer.due) >= ms(from));
                recording
            });
            assert_eq!(moved, new, "{protocol} from {from} ms");
        }
        assert!(recorder.moved_to(session, ms(1000)).is_none(), "it can't go back");
    }
}

#[test]
fn following_an_operation_leaves_only_its_messages() {
    let mut shown = Shown::new(scenario("abd", &[WRITE, READ]));
    shown.view.follow = Follow::Operation(OpId(1));
    assert_eq!(shown.captions()[..5], ["read", "read", "read", "has v1", "has v1"]);
    assert!(!shown.captions().contains(&"write v1"));
    let (from, to) = follow::operation_window(&shown.session, OpId(1)).expect("it was called");
    assert!(from < ms(1200) && shown.view.arrows(&shown.recording).all(|message| message.end() < to));
}

#[test]
fn the_response_to_a_read_of_a_counter_shows_its_number() {
    let add = r#"{ at_ms = 1010, action = "add", client = "Ada", amount = 5 }"#;
    let shown = Shown::new(scenario("single", &[add, READ]));
    assert_eq!(shown.captions().last(), Some(&"5"));
}

#[test]
fn a_transaction_is_one_bar_with_its_votes_and_locks() {
    let pair = r#"{ at_ms = 1010, action = "pair", client = "Ada", first = 2, second = 3 }"#;
    let mut shown = Shown::new(scenario("two-phase-commit", &[pair]));
    shown.view.follow = Follow::Operation(OpId(1));
    assert_eq!(shown.recording.operations.len(), 1);
    for caption in ["prepare", "vote yes", "commit", "ack"] {
        assert_eq!(shown.captions().iter().filter(|own| **own == caption).count(), 2, "{caption}");
    }
    let last = |node: usize| {
        shown.view.band(&shown.recording, shown.recording.states[node].last().expect("a state")).texts
    };
    assert!(last(1)[0] == "committed" && last(2)[0] == "committed");
    assert!(shown.recording.state(NodeId(2), Time::MAX).values[0].0.starts_with("k3 = v"));
    let locks: Vec<_> = shown.recording.states[1].iter().map(|state| state.locks.len()).collect();
    assert_eq!(locks, [0, 1, 0]);
}

#[test]
fn an_election_shows_its_votes_and_roles_and_heartbeats_are_no_arrows() {
    let first = r#"{ at_ms = 0, action = "set-timeout", node = "London", timer = "Election", after_ms = 1 }"#;
    let whole = Shown::new(scenario("raft", &[first]));
    assert!(whole.captions().is_empty() && !whole.recording.messages.is_empty());
    let [election] = follow::elections(&whole.session)[..] else { panic!("expected one election") };
    let (from, to) = follow::election_window(&whole.session, election);
    let mut shown = Shown::between(scenario("raft", &[first]), from, to);
    (shown.view.follow, shown.view.bands) = (Follow::Election, Bands::Roles);
    let captions = shown.captions();
    assert!(captions.contains(&"vote for me, term 1") && captions.contains(&"yes, term 1"), "{captions:?}");
    let events = narration::events(&shown.recording, &shown.view).join("\n");
    let place = |words| events.find(words).unwrap_or_else(|| panic!("{words} in {events}"));
    assert!(place(": candidate, term 1") < place("receives “yes, term 1”"));
    assert!(place("receives “yes, term 1”") < place(": leader, term 1"));
}

#[test]
fn vectors_order_events_as_the_arrows_do_and_lamport_timestamps_agree() {
    let shown = Shown::new(scenario("quorum", &[WRITE, &READ.replace("1200", "1012")]));
    let messages: Vec<_> = shown.view.arrows(&shown.recording).collect();
    let events = stamp(&shown.recording, &shown.view);
    let mut concurrent = 0;
    for (index, first) in events.iter().enumerate() {
        let mut reached = vec![first];
        for later in &events[index + 1..] {
            let received = messages
                .iter()
                .find(|message| message.deliveries.iter().any(|(_, event)| Some(*event) == later.event));
            let follows = reached.iter().any(|one| {
                one.lane == later.lane
                    || received.is_some_and(|message| (message.from, message.sent) == (one.lane, one.at))
            });
            assert_eq!(follows, first.happened_before(later));
            assert_eq!(later.past, later.time.vector);
            if follows {
                assert!(first.time.lamport < later.time.lamport);
                reached.push(later);
            } else {
                concurrent += 1;
            }
        }
    }
    assert!(concurrent > 0);
}

#[test]
fn a_strip_finds_each_change_to_within_a_five_hundredth_of_its_range() {
    let name =
        |at: Time| ["abort", "blocked", "commit"][usize::from(at >= ms(301)) + usize::from(at >= ms(322))];
    let stretches =
        sample((ms(0), ms(1000)), &mut |at| Outcome { name: name(at).to_owned(), ..Outcome::default() });
    let names: Vec<_> = stretches.iter().map(|stretch| stretch.outcome.name.as_str()).collect();
    assert_eq!(names, ["abort", "blocked", "commit"]);
    assert!(
        (ms(301)..ms(303)).contains(&stretches[1].from) && (ms(322)..ms(324)).contains(&stretches[2].from)
    );
    assert_eq!(stretches[2].to, ms(1000));
}
