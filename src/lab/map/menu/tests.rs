//! Delaying replication from a link's menu.

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use crate::Lab;
use crate::map::health::tests::{running, world};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::geometry::Size;
use crate::state::run::side::Side;

/// Chooses an item in the menu of Ashburn–Tokyo. Returns false if there is no such item.
fn choose(lab: &mut Lab, name: &str) -> bool {
    let menu = lab.map(Side::A).link_menu(NodeId(0).into(), NodeId(2).into());
    let Some(item) = menu.items.iter().find(|item| item.name == name) else { return false };
    lab.apply(|lab| lab.run_command(Side::A, &item.command));
    true
}

fn labels(lab: &mut Lab) -> Vec<String> {
    lab.resize(Size { width: 820.0, height: 490.0 });
    let delayed = lab.picture(Side::A).links.into_iter().filter(|link| link.delay.is_some());
    delayed.map(|link| format!("{}: {}", link.id, link.label.expect("it has a label").1)).collect()
}

#[test]
fn a_delay_is_one_change_that_slows_synchronous_writes_but_not_reads() {
    let mut lab = running(world("primary-backup", &[("acks", "2")]));
    assert!(choose(&mut lab, "delay-replication"));
    play_on(&mut lab, 3_000);
    assert_eq!(labels(&mut lab), ["n1-n3: replication delayed by 300 ms"]);
    let chie = &lab.results.meters.latencies(Side::A)[2];
    assert!(chie[0].ms < 120.0 && chie[1].ms > 500.0, "{chie:?}");
    let flags: Vec<String> = lab.meters_view().flags.into_iter().map(|flag| flag.title).collect();
    assert_eq!(flags, ["Delay replication"]);
    assert_eq!(lab.run(Side::A).changes().len(), 1);
    lab.undo();
    settle(&mut lab);
    assert!(labels(&mut lab).is_empty());
}

#[test]
fn a_delay_from_a_file_has_a_label_and_can_be_removed() {
    let mut scenario = world("primary-backup", &[("acks", "0"), ("reads", "any")]);
    let (from, to, edit) = (NodeId(0).into(), NodeId(2).into(), MessageEdit::Delay(Span::from_ms(300)));
    let action = StepAction::EditMessage { from, to, kind: "append".to_owned(), nth: None, edit };
    scenario.script.push(Step { at: Time::ZERO, action });
    let mut lab = running(scenario);
    assert_eq!(labels(&mut lab), ["n1-n3: replication delayed by 300 ms"]);
    assert!(!choose(&mut lab, "delay-replication") && choose(&mut lab, "restore-replication"));
    assert!(labels(&mut lab).is_empty());
}

#[test]
fn a_comparison_delays_both_runs() {
    let mut lab = running(world("gossip", &[]));
    lab.start_comparison();
    settle(&mut lab);
    assert!(choose(&mut lab, "delay-replication"));
    assert_eq!(Side::BOTH.map(|side| lab.run(side).replication_delays().len()), [4, 4]);
}

#[test]
fn a_single_copy_has_no_replication_to_delay() {
    assert!(!choose(&mut running(world("single", &[])), "delay-replication"));
}
