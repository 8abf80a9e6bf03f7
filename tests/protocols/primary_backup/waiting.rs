//! The settings that decide how long a request waits: key locks, a backup's delayed apply, and each client's levels.

use netsplit_protocols::primary_backup::{AckAfter, Command, FailoverMode, ReadAt, Settings};
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{Key, OpId, Value};
use netsplit_sim::protocol::{Level, Promise};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::{N1, N2, N3, Play, defaults, room};

/// Each message takes a millisecond, and the rest takes much less.
fn hops(play: &Play, op: OpId) -> u64 {
    let operation = &play.cluster.history().operations[op.index()];
    assert!(operation.outcome.is_success(), "{operation:?}");
    operation.returned.expect("it succeeded").since(operation.invoked).as_ms() as u64
}

#[test]
fn with_key_locks_writes_to_one_key_take_turns_and_other_keys_do_not_wait() {
    for (locks, expected) in [(false, [4, 4, 4, 4]), (true, [4, 6, 8, 4])] {
        let mut setup = room(3);
        setup.nodes.iter_mut().for_each(|node| (node.fsync, node.service) = (Span::ZERO, Span::ZERO));
        let mut play = Play::of(&setup, Settings { acks: 1, key_locks: locks, ..defaults() });
        play.until(50);
        let writes = [(0, 1), (0, 2), (0, 3), (1, 4)]
            .map(|(key, value)| play.ask(0, Call::Write { key: Key(key), value: Value(value) }));
        let read = play.until(51).read(0);
        play.until(300);
        assert_eq!(writes.map(|op| hops(&play, op)), expected, "locks {locks}");
        assert_eq!((hops(&play, read), play.outcome(read)), (2, Outcome::Read(None)), "reads take no lock");
        assert_eq!(play.nodes()[0].1, Some(3));
    }
}

#[test]
fn a_write_that_is_flushed_but_not_applied_is_durable_but_invisible() {
    for (ack_after, waited, seen) in [(AckAfter::Flush, 4, None), (AckAfter::Apply, 54, Some(Value(7)))] {
        let mut play = Play::new(
            2,
            Settings { reads: ReadAt::Any, apply_delay: Span::from_ms(50), ack_after, ..defaults() },
        );
        let write = play.until(50).write(0, 7);
        let read = play.until(51 + waited).read(1);
        play.until(300);
        assert_eq!((hops(&play, write), play.outcome(read)), (waited, Outcome::Read(seen)));
    }
    let mut play = Play::new(2, Settings { acks: 0, apply_delay: Span::from_ms(5_000), ..defaults() });
    play.until(50).write(0, 7);
    play.until(100).act(Action::Crash(N1)).command(N2, Command::Force);
    let read = play.until(110).read(1);
    assert_eq!(play.until(200).outcome(read), Outcome::Read(Some(Value(7))));
}

#[test]
fn compaction_keeps_the_entries_that_a_backup_has_not_applied() {
    let mut play = Play::new(2, Settings { apply_delay: Span::from_ms(2_000), ..defaults() });
    for step in 0..400 {
        play.until(50 + 3 * step).ask(0, Call::Add { key: Key(0), amount: 1 });
    }
    assert_eq!(play.until(2_000).nodes(), [(true, Some(400)), (false, None)]);
    assert_eq!(play.until(4_000).nodes(), [(true, Some(400)), (false, Some(400))]);
}

/// Three nodes, and three clients of the primary with these write levels.
fn writers(levels: [Level; 3], acks: u16) -> Play {
    let mut setup = room(3);
    let home = setup.clients[0].home;
    for (client, level) in setup.clients.iter_mut().zip(levels) {
        (client.home, client.write_level, client.timeout) = (home, level, Span::from_s(2));
    }
    Play::of(&setup, Settings { acks, ..defaults() })
}

#[test]
fn each_client_waits_for_its_own_write_level() {
    for acks in 0..3 {
        let mut play = writers([Level::All, Level::Majority, Level::One], acks);
        play.until(10).act(Action::Crash(N2)).act(Action::Crash(N3)).until(50);
        let writes = [0, 1, 2].map(|client| play.write(client, u64::from(client) + 1));
        let done = |play: &mut Play, ms| {
            play.until(ms);
            writes.map(|op| play.outcome(op) == Outcome::Written)
        };
        assert_eq!(done(&mut play, 300), [false, false, true], "acks {acks}");
        assert_eq!(done(play.act(Action::Restart(N2)), 900), [false, true, true], "acks {acks}");
        assert_eq!(done(play.act(Action::Restart(N3)), 1_500), [true; 3], "acks {acks}");
        assert!(play.broken(&[Promise::Converges]).is_empty());
    }
}

#[test]
fn a_retry_is_not_acknowledged_because_a_weaker_write_committed_it() {
    for (level, restarts) in [(Level::Default, false), (Level::Default, true), (Level::All, true)] {
        let mut setup = room(2);
        setup.clients[0].write_level = Level::One;
        let strong = &mut setup.clients[1];
        (strong.write_level, strong.retries) = (level, 20);
        let mut play = Play::of(&setup, Settings { acks: 1, ..defaults() });
        let strong = play.until(10).act(Action::Crash(N2)).write(1, 1);
        let weak = play.until(300).write(0, 2);
        if restarts {
            play.until(350).act(Action::Crash(N1)).act(Action::Restart(N1));
        }
        play.until(1_500);
        assert_eq!(
            [weak, strong].map(|op| play.outcome(op)),
            [Outcome::Written, Outcome::Pending],
            "{level:?}"
        );
        assert_eq!(play.act(Action::Restart(N2)).until(3_000).outcome(strong), Outcome::Written);
    }
}

#[test]
fn a_read_at_one_is_local_and_a_read_at_majority_asks_the_primary() {
    for reads in [ReadAt::Primary, ReadAt::Any, ReadAt::Unconfirmed] {
        let mut setup = room(3);
        (setup.clients[1].read_level, setup.clients[2].read_level) = (Level::One, Level::Majority);
        let mut play = Play::of(&setup, Settings { failover: FailoverMode::Automatic, reads, ..defaults() });
        let (local, confirmed) = (play.until(60).read(1), play.read(2));
        play.until(300);
        assert_eq!([local, confirmed].map(|op| hops(&play, op)), [2, 5], "reads {reads:?}");
    }
}

#[test]
fn raising_acks_does_not_acknowledge_a_write_that_no_backup_has() {
    let mut play = writers([Level::Majority; 3], 0);
    let write = play.until(10).act(Action::Crash(N2)).act(Action::Crash(N3)).write(0, 1);
    play.until(100).configure(Settings { acks: 1, ..defaults() });
    assert_eq!(play.until(500).outcome(write), Outcome::Pending);
}

#[test]
fn a_flood_of_weak_writes_does_not_starve_a_strong_one() {
    let mut setup = room(3);
    (setup.clients[0].write_level, setup.clients[0].pace) = (Level::One, Pace::Open { per_second: 2_000.0 });
    setup.clients[1].timeout = Span::from_s(1);
    setup.network.base = Span::from_ms(75);
    let mut play = Play::of(&setup, Settings { acks: 1, ..defaults() });
    let write = play.until(1_000).write(1, 1_000_000);
    assert!(hops(play.until(2_100), write) < 400);
}

#[test]
fn a_slow_apply_delays_each_write_but_does_not_limit_throughput() {
    let mut setup = room(2);
    (setup.clients[0].pace, setup.clients[0].timeout) = (Pace::Open { per_second: 300.0 }, Span::from_s(2));
    let mut play = Play::of(
        &setup,
        Settings { apply_delay: Span::from_ms(500), ack_after: AckAfter::Apply, ..defaults() },
    );
    play.until(4_000);
    assert!((0..900).all(|op| (500..520).contains(&hops(&play, OpId(op)))));
}

#[test]
fn a_write_keeps_its_lock_until_its_own_level_is_met() {
    let mut setup = room(2);
    setup.clients[0].write_level = Level::All;
    let mut play = Play::of(&setup, Settings { acks: 0, key_locks: true, ..defaults() });
    let writes = [play.until(50).write(0, 1), play.write(0, 2)];
    play.until(300);
    assert_eq!(writes.map(|op| hops(&play, op)), [4, 6]);
}
