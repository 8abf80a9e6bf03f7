//! Runs a protocol from outside the registry. `write_all` is a frozen copy of the manual's example.

mod write_all;

use netsplit_protocols::Entry;
use netsplit_scenario::Session;
use netsplit_scenario::edit::templates;
use netsplit_sim::action::Action;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;

static PROTOCOLS: [Entry; 1] =
    [Entry::unshardable::<write_all::WriteAll>(0, write_all::contract, write_all::calls)];

fn writes_in_a_second(session: &mut Session) -> usize {
    let from = session.now();
    session.advance(from + Span::from_s(1), u64::MAX);
    let operations = session.cluster().history().operations.iter();
    operations.filter(|one| one.invoked > from && one.outcome == Outcome::Written).count()
}

#[test]
fn an_outsiders_protocol_runs_and_is_checked() {
    let cost = &write_all::profile::PROFILE.write_costs[0];
    let measured = netsplit_scenario::message_cost::measure(&PROTOCOLS[0], 3, cost.parameters).unwrap();
    assert_eq!(measured.counted(cost.counted), (cost.expected)(3) as f64);

    let scenario = templates::round_robin("write-all", templates::ONE_REGION, 3);
    let mut session = Session::with_protocols(&PROTOCOLS, scenario).unwrap();
    assert!(writes_in_a_second(&mut session) > 10);
    session.act(Action::Crash(NodeId(1))).unwrap();
    assert_eq!(writes_in_a_second(&mut session), 0);
    assert!(
        session
            .check_results()
            .iter()
            .any(|(name, result)| *name == "linearizable" && result.name() == "holds")
    );
}
