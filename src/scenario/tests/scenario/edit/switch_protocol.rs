//! The same scenario under another protocol.

use netsplit_scenario::format::text;
use netsplit_scenario::model::{ParameterValue, Parameters, ProtocolChoice, Step, StepAction};
use netsplit_scenario::{Scenario, Session, build};
use netsplit_sim::action::Action;
use netsplit_sim::ids::MessageId;
use netsplit_sim::time::Time;
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::generate;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(300)))]

    #[test]
    fn everything_but_the_protocol_stays(
        scenario in generate::scenario(),
        protocol in 0..netsplit_protocols::ALL.len(),
    ) {
        let entry = &netsplit_protocols::ALL[protocol];
        prop_assume!(scenario.partitioning.is_none() || entry.sharded.is_some());
        let id = (entry.about)().id;
        let (other, dropped) = scenario.with_protocol(id);
        prop_assert!(build(&other).is_ok(), "{:?}", build(&other).err());
        prop_assert_eq!(&other.protocol.name, id);
        if id == scenario.protocol.name {
            prop_assert_eq!(&other, &scenario);
            prop_assert!(dropped.is_empty());
        }
        // Between a protocol that splits the keys by itself and one that does not, more is lost.
        let splits = |id: &str| netsplit_protocols::find(id).is_some_and(|entry| (entry.about)().transactions);
        if splits(id) != splits(&scenario.protocol.name) {
            prop_assert_eq!(&other.links, &scenario.links);
            return Ok(());
        }
        // Only steps that depend on the old protocol may be dropped. All other steps are kept.
        let can_go = |action: &StepAction| matches!(
            action,
            StepAction::Configure { .. }
                | StepAction::Command { .. }
                | StepAction::EditMessage { .. }
                | StepAction::SetTimeout { .. }
                | StepAction::Do(Action::DropMessage(..))
                | StepAction::Do(Action::DuplicateMessage(..))
                | StepAction::Do(Action::HoldMessage(..))
                | StepAction::Do(Action::ReleaseMessage(..))
        );
        prop_assert!(dropped.iter().all(|step| can_go(&step.action)));
        let rest = |scenario: &Scenario| {
            scenario.script.iter().filter(|step| !can_go(&step.action)).cloned().collect::<Vec<_>>()
        };
        prop_assert_eq!(rest(&other), rest(&scenario));
        let (protocol, script) = (scenario.protocol.clone(), scenario.script.clone());
        prop_assert_eq!(Scenario { protocol, script, ..other }, scenario);
    }
}

fn scenario(body: &str) -> Scenario {
    let head = "seed = 9\n[protocol]\nname = \"primary-backup\"\nacks = 2\nresend_ms = 70\n[[nodes]]\nname = \"n1\"\n\
                [[nodes]]\nname = \"n2\"\n[[nodes]]\nname = \"n3\"\n[[clients]]\nname = \"c1\"\n";
    text::parse(&format!("{head}{body}")).expect("valid")
}

#[test]
fn what_makes_no_sense_there_is_named() {
    let scenario = scenario(
        "[[script]]\nat_ms = 1\naction = \"crash\"\nnode = \"n2\"\n\
         [[script]]\nat_ms = 2\naction = \"configure\"\nparameters = { acks = 1, reads = \"any\" }\n\
         [[script]]\nat_ms = 3\naction = \"hold-message\"\nmessage = 17\n\
         [[script]]\nat_ms = 4\naction = \"restart\"\nnode = \"n2\"\n",
    );
    let (other, dropped) = scenario.with_protocol("quorum");
    assert!(other.protocol.parameters.is_empty(), "{:?}", other.protocol);
    assert_eq!(other.seed, 9);
    let step = |ms: u64, action| Step { at: Time(ms * 1_000_000), action };
    let parameters: Parameters = [
        ("acks".to_owned(), ParameterValue::Count(1)),
        ("reads".to_owned(), ParameterValue::Choice("any".to_owned())),
    ]
    .into();
    let gone = [
        step(2, StepAction::Configure { node: None, parameters, partitioning: Parameters::new() }),
        step(3, StepAction::Do(Action::HoldMessage(MessageId(17)))),
    ];
    assert_eq!(dropped, gone);
    let stays = [&scenario.script[0], &scenario.script[3]];
    assert_eq!(other.script.iter().collect::<Vec<_>>(), stays);
}

#[test]
fn a_protocol_keeps_what_its_card_promises_whatever_was_set_for_the_one_before() {
    for before in netsplit_protocols::ALL {
        let about = (before.about)();
        let plain = |id: &str| ProtocolChoice::named(id);
        let mut scenario = Scenario { protocol: plain(about.id), ..Scenario::default() };
        // Every setting at its other end.
        for parameter in &about.parameters {
            let (least, most) = parameter.range.bounds(3);
            let is_least = parameter.range.default_value(3) == least;
            scenario.protocol.set(parameter, if is_least { most } else { least }, 3);
        }
        for entry in netsplit_protocols::ALL.iter().filter(|entry| (entry.about)().id != about.id) {
            let id = (entry.about)().id;
            let session = Session::new(scenario.with_protocol(id).0).expect("valid");
            let card = (entry.contract)(&entry.lab_parameters(3).into(), 3);
            assert_eq!(session.contract(), card, "{id} after {}", about.id);
        }
    }
}

#[test]
fn a_protocol_that_nobody_knows_is_complained_about_by_the_one_door() {
    let (other, dropped) = scenario("").with_protocol("paxos-made-of-cheese");
    assert!(dropped.is_empty());
    let problems = build(&other).err().expect("unknown");
    assert_eq!(problems.len(), 1);
    assert!(problems[0].to_string().contains("found \"paxos-made-of-cheese\""), "{}", problems[0]);
}
