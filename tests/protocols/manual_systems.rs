//! Each scenario in `which-of-my-systems.md` has the result that its title and its text state, before its run ends.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::{ClientId, Value};
use netsplit_tests::scripted::{notes, outcomes, seek};

const PAGE: &str = include_str!("../../docs/use/which-of-my-systems.md");

fn play(source: &str, seconds: u64) -> Session {
    let mut session = Session::new(text::parse(source).unwrap()).unwrap();
    seek(&mut session, seconds * 1_000);
    session
}

/// Plays a scenario for as long as `netsplit run` does without `--until`.
fn play_to_its_end(source: &str) -> Session {
    let mut session = Session::new(text::parse(source).unwrap()).unwrap();
    let end = session.scenario().default_end();
    session.seek(end, u64::MAX);
    session
}

/// The client of each lost write.
fn losers(session: &mut Session) -> Vec<ClientId> {
    let lost = session.lost_writes().discarded.clone();
    lost.iter().map(|lost| session.cluster().history().operations[lost.op.index()].client).collect()
}

/// The longest time between two acknowledged writes to the first ten keys.
fn assert_pause(session: &Session, seconds: std::ops::Range<f64>) {
    let all = session.cluster().history().operations.iter();
    let acknowledged = all.filter(|one| one.outcome == Outcome::Written && one.call.key().0 < 10);
    let times: Vec<f64> = acknowledged.map(|one| one.returned.unwrap().as_ms() / 1_000.0).collect();
    let pause = times.windows(2).map(|pair| pair[1] - pair[0]).fold(0.0, f64::max);
    assert!(seconds.contains(&pause), "{}: {pause} s", session.scenario().title);
}

#[test]
#[ignore = "slow"]
fn every_scenario_has_its_stated_result() {
    let blocks: Vec<_> = PAGE.split("```toml scenario file=").skip(1).collect();
    assert!(!blocks.is_empty());
    for block in blocks {
        let (name, source) = block.split("```").next().unwrap().split_once(".toml\n").unwrap();
        let mut session = play_to_its_end(source);
        let with = |old: &str, new: &str| play(&source.replace(old, new), 45);
        match name {
            "postgresql" => {
                assert!(!losers(&mut session).is_empty());
                assert_eq!(losers(&mut with("acks = 0", "acks = 1")), []);
            }
            "mysql" => assert_pause(&session, 9.5..10.5),
            "mongodb" | "redis" => {
                let losers = losers(&mut session);
                assert!(losers.len() > 10 && losers.iter().all(|client| *client == ClientId(0)), "{name}");
                assert_eq!(notes(&play(source, 19), "stepped down"), usize::from(name == "mongodb"));
            }
            "redis-cluster" => {
                assert_pause(&session, 15.0..21.0);
                assert!(!losers(&mut with("at = \"25s\"", "at = '4s'")).is_empty());
                let partition = "'partition', groups = [['m1', 'app'], ['m2', 'm3', 'r1', 'r2', 'r3']]";
                let isolated = source
                    .replace("\"crash\", node = \"m1\"", partition)
                    .replace(", { at = \"25s\", action = \"restart\", node = \"m1\" }", "")
                    .replace("home = \"m3\"", "home = 'm1', zipf = 4");
                let isolated = play(&isolated, 40);
                let writes = isolated
                    .cluster()
                    .history()
                    .operations
                    .iter()
                    .filter(|one| one.outcome == Outcome::Written);
                let last = writes.map(|one| one.invoked.as_ms()).fold(0.0, f64::max);
                assert!((15_000.0..19_500.0).contains(&last), "the isolated master served until {last} ms");
            }
            "cassandra" => {
                assert!(session.metrics().value("stale_reads").unwrap() > 0.0);
                assert_eq!(with("w = 1, r = 1", "w = 2, r = 2").metrics().value("stale_reads"), Some(0.0));
            }
            "multi-leader" => {
                assert_eq!(
                    outcomes(&session),
                    [Outcome::Written, Outcome::Written, Outcome::Read(Some(Value(2)))]
                );
                let siblings = with("\"gossip\"", "'gossip', data = 'mv-register'");
                assert_eq!(siblings.cluster().history().several, [[Value(1), Value(2)]]);
            }
            "etcd" => assert_pause(&session, 1.0..3.5),
            "kafka" => {
                // The controller has its own node, so the pause is the session timeout.
                assert_pause(&session, 8.5..9.5);
                assert_eq!(losers(&mut session), []);
                assert_pause(&with("node = \"b1\"", "node = 'b3'"), 8.5..9.5);
            }
            "prepared" => {
                let all = session.cluster().history().operations.iter();
                let mut later =
                    all.filter(|one| one.call.kind() == CallKind::Read && one.invoked.as_ms() > 1_100.0);
                assert!(later.clone().count() > 5 && later.all(|read| !read.outcome.is_success()));
            }
            _ => panic!("{name}.toml has no test"),
        }
    }
}
