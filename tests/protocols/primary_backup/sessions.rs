//! Reads with a session token: which replica serves them, and which faults end their guarantees.

use netsplit_protocols::guarantees::Guarantees;
use netsplit_protocols::primary_backup::{Command, Epochs, FailoverMode, ReadAt, Settings};
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Key, Value};
use netsplit_sim::protocol::{LogPosition, Promise, SessionToken};
use netsplit_sim::setup::Home;
use netsplit_sim::time::Span;
use netsplit_tests::scripted::{self, call, delay, fault, outcomes, seek, violation};

use super::{N1, N2, N3, Play, defaults, room};

const BOTH: [Promise; 2] = [Promise::ReadYourWrites, Promise::MonotonicReads];
const FIRST: Outcome = Outcome::Read(Some(Value(1)));
const NOTHING: Outcome = Outcome::Read(None);

/// Plays steps while n3 gets the first write only after a second.
fn with_lagging_backup(settings: &str, steps: &[String]) -> Session {
    let protocol = format!("name = 'primary-backup', resend_ms = 5000, {settings}");
    let lag = delay("Append", 1, 3, 1_000).replace("at_ms = 0", "at_ms = 50");
    let mut session = scripted::session_with_keys(&protocol, 3, 2, &[&[lag], steps].concat());
    seek(&mut session, 2_000);
    session
}

/// How many messages each operation waited for.
fn hops(session: &Session) -> Vec<u64> {
    let operations = session.cluster().history().operations.iter();
    operations.map(|one| one.returned.expect("it has ended").since(one.invoked).0 / 10_000_000).collect()
}

/// The first client asks n1, n2 and n3 in turn.
fn roaming(settings: Settings) -> Play {
    let mut setup = room(3);
    setup.clients[0].home = Home::RoundRobin;
    Play::of(&setup, Settings { reads: ReadAt::Session, ..settings })
}

#[test]
fn a_token_keeps_the_highest_position_in_each_log() {
    let mut token = SessionToken::default();
    for (log, epoch, index) in [(1, 0, 9), (2, 0, 4), (1, 1, 3), (1, 0, 12), (2, 0, 2)] {
        token.merge(&SessionToken::at(log, LogPosition::new(epoch, index)));
    }
    let expected = [Some(LogPosition::new(1, 3)), Some(LogPosition::new(0, 4)), None];
    assert_eq!([1, 2, 3].map(|log| token.position(log)), expected);
}

#[test]
fn a_reader_that_moves_between_replicas_never_goes_back() {
    let sharded = "partitioning = { scheme = 'round-robin', replicas = 3 }";
    for (sharding, mix) in [("", "read = 1"), (sharded, "read = 1, scan = 1")] {
        for (reads, holds) in [("any", false), ("session", true)] {
            let source = format!(
                "protocol = {{ name = 'primary-backup', acks = 0, reads = '{reads}' }}
                {sharding}
                nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]
                links = [{{ between = ['n1', 'n3'], base_ms = 250 }}]
                clients = [
                    {{ name = 'author', home = 'n1', mix = {{ write = 1 }} }},
                    {{ name = 'reader', home = 'round-robin', mix = {{ {mix} }} }},
                ]"
            );
            let mut session = Session::new(text::parse(&source).expect("a valid file")).expect("valid");
            seek(&mut session, 10_000);
            let checker = Promise::MonotonicReads.checker();
            assert_eq!(violation(&mut session, checker).is_none(), holds, "{source}");
            assert_eq!(session.guarantee_status()(checker).0, holds, "{source}");
        }
    }
}

#[test]
fn a_backup_forwards_reads_of_every_key_until_it_has_caught_up() {
    let other_key = format!("{}, key = 2", call(200, "read", 3));
    let steps = [call(100, "write", 3), other_key, call(300, "read", 3), call(1_500, "read", 3)];
    let session = with_lagging_backup("acks = 0, reads = 'session'", &steps);
    assert_eq!(outcomes(&session), [Outcome::Written, NOTHING, FIRST, FIRST]);
    assert_eq!(hops(&session), [3, 3, 3, 2]);
}

#[test]
fn another_client_can_still_read_a_stale_value() {
    let session =
        with_lagging_backup("acks = 0, reads = 'session'", &[call(100, "write", 1), call(200, "read", 3)]);
    assert_eq!(outcomes(&session), [Outcome::Written, NOTHING]);
}

#[test]
fn a_wiped_primary_serves_a_client_whose_write_it_has_lost() {
    let steps =
        [call(100, "write", 1), fault(200, "wipe", 1), fault(300, "restart", 1), call(400, "read", 1)];
    let session = with_lagging_backup("acks = 0, reads = 'session'", &steps);
    assert_eq!(outcomes(&session), [Outcome::Written, NOTHING]);
    assert!(!session.guarantee_status()(Promise::ReadYourWrites.checker()).0);
}

#[test]
fn a_write_from_before_the_switch_to_session_reads_is_read() {
    let slow = Settings { apply_delay: Span::from_ms(1_000), ..defaults() };
    let mut play = Play::new(3, slow);
    play.until(10).write(2, 1);
    let read = play.until(50).configure(Settings { reads: ReadAt::Session, ..slow }).read(2);
    assert_eq!(play.until(100).outcome(read), FIRST);
}

#[test]
fn the_primary_waits_for_an_uncommitted_write_that_the_client_has_read() {
    let mut play = roaming(Settings { acks: 2, resend: Span::from_ms(20), ..defaults() });
    play.until(10).act(Action::Cut(N1.into(), N2.into())).write(0, 1);
    let reads = [20, 30, 40].map(|ms| play.until(ms).read(0));
    play.until(60);
    assert_eq!(reads.map(|read| play.outcome(read)), [NOTHING, FIRST, Outcome::Pending]);
    assert_eq!(play.act(Action::HealAll).until(150).outcome(reads[2]), FIRST);
}

#[test]
fn a_replaced_primary_does_not_serve_a_client_of_the_new_one() {
    let mut play = roaming(Settings { failover: FailoverMode::Automatic, ..defaults() });
    play.until(10).read(0);
    play.act(Action::Cut(N1.into(), N2.into())).act(Action::Cut(N1.into(), N3.into()));
    let write = play.until(1_000).write(0, 1);
    play.until(1_020).act(Action::Operate(ClientId(0), Call::Read { key: Key(1) }));
    let read = play.until(1_040).read(0);
    play.until(1_060);
    assert_eq!([write, read].map(|op| play.outcome(op)), [Outcome::Written, Outcome::Pending]);
    assert_eq!(play.act(Action::HealAll).until(1_230).outcome(read), FIRST);
}

#[test]
fn a_failover_that_loses_a_write_does_not_block_its_client() {
    for epochs in [Epochs::On, Epochs::Off] {
        let mut play = roaming(Settings { acks: 0, epochs, ..defaults() });
        play.until(10).act(Action::Cut(N1.into(), N2.into())).act(Action::Cut(N1.into(), N3.into()));
        play.write(0, 1);
        play.until(20).act(Action::Crash(N1)).command(N2, Command::Promote);
        let read = play.until(100).read(0);
        assert_eq!(play.until(150).outcome(read), NOTHING);
    }
}

#[test]
fn the_guarantees_depend_on_the_failover() {
    for (acks, failover, expected) in [
        (0, FailoverMode::Manual, [true, true]),
        (1, FailoverMode::Manual, [true, true]),
        (0, FailoverMode::Automatic, [false, false]),
        (1, FailoverMode::Automatic, [true, false]),
        (1, FailoverMode::Controller, [false, false]),
        (2, FailoverMode::Controller, [true, false]),
    ] {
        let mut contract = Settings { reads: ReadAt::Session, acks, failover, ..defaults() }.contract(3);
        assert_eq!(BOTH.map(|one| contract.promises.contains(&one)), expected, "{acks}, {failover:?}");
        assert!(!contract.promises.contains(&Promise::Linearizable));
        contract.after(Command::Force as u8);
        assert!(BOTH.iter().all(|one| !contract.promises.contains(one)));
    }
}

#[test]
fn a_switch_or_a_controller_that_can_lose_writes_ends_the_guarantees() {
    let switch = |to| format!("{{ at_ms = 50, action = 'configure', parameters = {{ reads = '{to}' }} }}");
    for (settings, step, is_guaranteed) in [
        ("reads = 'session'", String::new(), true),
        ("reads = 'session'", switch("primary"), false),
        ("reads = 'primary'", switch("session"), false),
        ("reads = 'session', in_sync = 'on'", String::new(), false),
    ] {
        let source = format!(
            "protocol = {{ name = 'primary-backup', {settings} }}
            nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}]
            clients = [{{ name = 'c1', write_level = 'one' }}]
            script = [{step}]"
        );
        let mut session = Session::new(text::parse(&source).expect("a valid file")).expect("valid");
        seek(&mut session, 100);
        assert_eq!(
            BOTH.map(|one| session.guarantee_status()(one.checker()).0),
            [is_guaranteed; 2],
            "{source}"
        );
    }
}

/// With a controller, a handover seals only the primary, so n4 keeps serving its old replica.
#[test]
fn a_backup_that_missed_a_move_does_not_serve_a_client_of_the_new_shard() {
    for (reads, at_old_backup) in [("any", NOTHING), ("session", FIRST)] {
        let source = format!(
            "keys = 1
            protocol = {{ name = 'primary-backup', failover = 'controller', reads = '{reads}' }}
            partitioning = {{ scheme = 'directory', replicas = 2 }}
            nodes = [{{ name = 'n1' }}, {{ name = 'n2' }}, {{ name = 'n3' }}, {{ name = 'n4' }}]
            clients = [{{ name = 'c1', home = 'round-robin', timeout_ms = 9000, pace = {{ kind = 'silent' }} }}]
            script = [
                {{ at_ms = 1000, action = 'assign', key = 1, owners = ['n1', 'n4'] }},
                {{ at_ms = 3000, action = 'cut', between = ['n1', 'n4'] }},
                {{ at_ms = 3000, action = 'cut', between = ['n2', 'n4'] }},
                {{ at_ms = 3000, action = 'cut', between = ['n3', 'n4'] }},
                {{ at_ms = 4000, action = 'assign', key = 1, owners = ['n2', 'n3'] }},
                {{ at_ms = 8000, action = 'write', client = 'c1' }},
                {{ at_ms = 8100, action = 'read', client = 'c1' }},
                {{ at_ms = 8200, action = 'read', client = 'c1' }},
                {{ at_ms = 8300, action = 'read', client = 'c1' }},
                {{ at_ms = 9000, action = 'heal-all' }},
            ]"
        );
        let mut session = Session::new(text::parse(&source).expect("a valid file")).expect("valid");
        seek(&mut session, 12_000);
        assert_eq!(outcomes(&session), [Outcome::Written, FIRST, FIRST, at_old_backup], "{reads}");
    }
}
