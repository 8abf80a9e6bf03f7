//! A primary that steps down without a majority, is demoted late, or is never demoted.

use netsplit_protocols::guarantees::Guarantees;
use netsplit_protocols::primary_backup::{Command, Demotion, FailoverMode, Note, Settings, WithoutMajority};
use netsplit_sim::action::Action;
use netsplit_sim::history::Outcome;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};

use super::{N1, N2, N3, Play, defaults};

fn asynchronous_failover() -> Settings {
    Settings { acks: 0, failover: FailoverMode::Automatic, ..defaults() }
}

/// Cuts n1 off from 100 ms to 1 s. Its client writes every 100 ms until 3 s.
fn isolate_primary(settings: Settings) -> Play {
    let mut play = Play::new(3, settings);
    play.until(100).cut_off(N1, 3);
    for tenth in 1..30 {
        if tenth == 10 {
            play.until(1_000).act(Action::HealAll);
        }
        play.until(100 * tenth + 80).write(0, tenth);
    }
    play.until(4_000);
    play
}

fn stepped_down_between(play: &Play, from_ms: u64, to_ms: u64) -> bool {
    let [from, to] = [from_ms, to_ms].map(|ms| Time::ZERO + Span::from_ms(ms));
    matches!(play.noted(N1, Note::SteppedDown)[..], [at] if (from..to).contains(&at))
}

#[test]
fn the_later_a_primary_is_demoted_the_more_writes_are_lost() {
    let cases = [
        (Settings { without_majority: WithoutMajority::StepsDown, ..asynchronous_failover() }, 350, 2),
        (Settings { demote_after: Span::from_ms(0), ..asynchronous_failover() }, 1_000, 9),
        (Settings { demote_after: Span::from_ms(1_000), ..asynchronous_failover() }, 2_000, 19),
    ];
    for (settings, demoted_ms, lost) in cases {
        let play = isolate_primary(settings);
        assert!(stepped_down_between(&play, demoted_ms, demoted_ms + 60), "{settings:?}");
        assert_eq!(play.cluster.losses().len(), lost, "{settings:?}");
        assert_eq!(play.nodes(), [(false, Some(29)), (true, Some(29)), (false, Some(29))], "{settings:?}");
    }
}

#[test]
fn with_manual_demotion_there_are_two_primaries_until_an_operator_acts() {
    let mut play = isolate_primary(Settings { demotion: Demotion::Manual, ..asynchronous_failover() });
    assert_eq!(play.nodes(), [(true, Some(29)), (true, None), (false, None)]);
    assert_eq!((play.noted(N1, Note::WasReplaced).len(), play.cluster.losses().len()), (1, 0));
    play.command(N1, Command::Demote).until(5_000);
    assert_eq!(play.nodes(), [(false, None), (true, None), (false, None)]);
    assert_eq!(play.cluster.losses().len(), 29);
    let settings = Settings { failover: FailoverMode::Automatic, demotion: Demotion::Manual, ..defaults() };
    let promises = settings.contract(3).promises;
    assert!(promises.contains(&Promise::NoLostWrites) && !promises.contains(&Promise::Converges));
}

#[test]
fn switching_to_automatic_demotion_demotes_a_replaced_primary() {
    let mut play = isolate_primary(Settings { demotion: Demotion::Manual, ..asynchronous_failover() });
    play.configure(asynchronous_failover()).until(4_500);
    assert!(stepped_down_between(&play, 4_000, 4_010));
}

#[test]
fn a_replaced_primary_that_needs_a_backup_acknowledges_nothing() {
    let mut play = Play::new(
        3,
        Settings { acks: 1, failover: FailoverMode::Automatic, demotion: Demotion::Manual, ..defaults() },
    );
    play.until(100).cut_off(N1, 3).until(1_000).act(Action::HealAll);
    let (old, new) = (play.until(1_200).write(0, 1), play.write(1, 2));
    let read = play.until(1_300).read(0);
    play.until(2_000);
    assert_eq!(play.outcome(new), Outcome::Written);
    assert!(!play.outcome(old).is_success() && !play.outcome(read).is_success());
}

#[test]
fn a_primary_steps_down_to_vote_even_with_manual_demotion() {
    let mut play = Play::new(2, Settings { demotion: Demotion::Manual, ..defaults() });
    play.until(50).write(0, 7);
    play.until(100).command(N2, Command::Promote).until(500);
    assert_eq!(play.nodes(), [(false, Some(7)), (true, Some(7))]);
}

#[test]
fn a_primary_that_stepped_down_is_replaced_once_a_majority_is_back() {
    let mut play = Play::new(
        3,
        Settings {
            failover: FailoverMode::Automatic,
            without_majority: WithoutMajority::StepsDown,
            ..defaults()
        },
    );
    play.until(100).act(Action::Crash(N2)).act(Action::Crash(N3)).until(1_000);
    assert!(stepped_down_between(&play, 350, 410));
    let write = play.act(Action::Restart(N3)).until(2_000).write(0, 7);
    assert_eq!(play.until(2_200).outcome(write), Outcome::Written);
}
