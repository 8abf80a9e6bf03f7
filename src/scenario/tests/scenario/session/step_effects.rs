//! Tests which script steps count as having no effect, and their descriptions.

use netsplit_scenario::Session;
use netsplit_scenario::describe::{self, Names};
use netsplit_sim::action::Action;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key, MessageId, NodeId};
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;

use crate::generate::playable;

fn looked(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

/// A look at the cluster before and after a step shows whether it changed anything. The script says the same.
#[test]
fn a_step_that_changed_nothing_says_so_and_no_other_does() {
    let (mut idle, mut busy) = (0, 0);
    for seed in 0..scaled(60) {
        let mut random = stream(seed, Purpose::Trials, 0, 0);
        let mut session = Session::new(playable(seed, "raft")).expect("valid");
        for _ in 0..40 {
            session.advance(session.now() + Span::from_ms(1 + random.below(40)), u64::MAX);
            let node = |place| NodeId(place as u16);
            let (a, b) = (random.below(3), random.below(2));
            let link = (node(a).into(), node((a + 1 + b) % 3).into());
            let sent = session.cluster().totals().messages;
            let message = MessageId((sent + 2 - random.below(sent.min(12))) as u32);
            let action = match random.below(12) {
                0 | 1 => Action::Cut(link.0, link.1),
                2 => Action::CutOneWay(link.0, link.1),
                3 => Action::Heal(link.0, link.1),
                4 => Action::HealAll,
                5 => Action::Crash(node(a)),
                6 => Action::Restart(node(a)),
                7 => Action::Pause(node(a)),
                8 => Action::Resume(node(a)),
                9 => Action::DropMessage(message),
                10 => Action::HoldMessage(message),
                _ => [Action::ReleaseMessage(message), Action::DuplicateMessage(message)][b as usize].clone(),
            };
            let before = looked(&session);
            session.edit().act(action.clone()).expect("valid");
            let changed = looked(&session) != before;
            let step =
                session.scenario().script.iter().rposition(|step| step.at <= session.now()).expect("it");
            assert_eq!(session.no_op_steps().any(|idle| idle == step), !changed, "{action:?} of {seed}");
            let plain = {
                let (names, action) =
                    (Names::of(session.scenario()), &session.scenario().script[step].action);
                describe::step(&names, session.about(), action, describe::Phrasing::Past)
            };
            assert_eq!(session.describe_step(step) == plain, changed, "{}", session.describe_step(step));
            *(if changed { &mut busy } else { &mut idle }) += 1;
        }
    }
    assert!(idle > scaled(300) && busy > scaled(300), "{idle} found nothing to do, {busy} did something");
}

#[test]
fn what_a_protocol_ignores_is_said_and_forgotten_with_its_moment() {
    let mut session = Session::new(playable(1, "primary-backup")).expect("valid");
    session.advance(Time(100_000_000), u64::MAX);
    for (node, idle) in [(0, true), (1, false)] {
        session.edit().act(Action::Command(NodeId(node), 0, None)).expect("valid");
        assert_eq!(session.no_op_steps().count() == 1, idle, "n1 leads already, and n2 does not");
        assert_eq!(
            session.describe_step(0),
            if idle {
                "gave n1 the command “Promote”, which changed nothing"
            } else {
                "asked n2 to take over as primary"
            }
        );
        session.edit().undo();
        assert_eq!(session.no_op_steps().count(), 0);
    }
}

#[test]
fn a_counter_below_zero_is_a_number() {
    let mut scenario = playable(2, "gossip");
    scenario.script.clear();
    scenario.clients.truncate(1);
    scenario.clients[0].pace = netsplit_sim::setup::Pace::Silent;
    let counter = netsplit_scenario::model::ParameterValue::Choice("pn-counter".to_owned());
    scenario.protocol.parameters = [("data".to_owned(), counter)].into();
    scenario.network = netsplit_sim::setup::LinkQuality::default();
    let mut session = Session::new(scenario).expect("valid");
    let (client, key) = (ClientId(0), Key(0));
    for (amount, is) in [(3, "3"), (-4, "−1")] {
        session.edit().act(Action::Operate(client, Call::Add { key, amount })).expect("valid");
        session.advance(session.now() + Span::from_s(1), u64::MAX);
        session.edit().act(Action::Operate(client, Call::Read { key })).expect("valid");
        session.advance(session.now() + Span::from_s(1), u64::MAX);
        let (history, names) = (session.cluster().history(), Names::of(session.scenario()));
        let read = describe::outcome(history.operations.last().expect("a read"), history, &names);
        assert!(read.starts_with(&format!("c1 read k1 = {is} after ")), "{read}");
    }
}
