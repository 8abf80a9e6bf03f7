//! Checks the predictions in pictures and tables of faulty runs against what happens later.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_logs::{Logs, State};
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::{EntryView, NodeFrame};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Fault;
use netsplit_sim::time::{Span, Time};
use netsplit_test_seeds::scaled;

use super::{lab, n, play_to};
use crate::Lab;
use crate::state::run::Run;
use crate::state::run::side::Side;

/// When everything is repaired.
pub(crate) const HEALED: Time = Time(6_000_000_000);

/// An example with these random faults, played for some seconds.
pub(crate) fn faulty(example: usize, seed: u64, faults: &[Fault]) -> Lab {
    let mut lab = lab();
    let rate = |fault: &Fault| FaultRate { fault: *fault, per_minute: 12.0, nodes: None };
    let plan = FaultPlan {
        seed,
        faults: faults.iter().map(rate).collect(),
        lasting: Span::from_ms(700),
        from: Time(500_000_000),
        until: HEALED,
    };
    let mut scenario = crate::state::examples::ALL[example].scenario();
    scenario.seed = seed;
    scenario.script.clear();
    let scenario = scenario.with_faults(&plan).expect("it has room");
    *lab.run_mut(Side::A) = Run::new(scenario).expect("it is valid");
    lab
}

#[test]
#[ignore = "slow"]
fn values_that_are_held_at_the_same_time_differ_in_colour() {
    let (mut several, mut far) = (0, 0);
    for (example, seed) in (0..6).flat_map(|example| (0..8).map(move |seed| (example, seed))) {
        let mut lab = faulty(example, seed, &[Fault::Cut, Fault::Crash, Fault::Pause]);
        for look in 1..200 {
            play_to(&mut lab, Time(look * 33_000_000));
            let held = lab.run(Side::A).frame.nodes.iter().flat_map(|node| &node.replica.keys);
            let held = held.filter(|held| held.key == lab.workspace.watched());
            let mut hues = BTreeMap::new();
            for (value, hue) in
                held.map(|held| (crate::describe::value(held.value), lab.run(Side::A).versions.hue(held.op)))
            {
                assert_eq!(*hues.entry(value.clone()).or_insert(hue), hue, "{value} has one colour");
            }
            let different: BTreeSet<u8> = hues.values().copied().collect();
            assert_eq!(different.len(), hues.len(), "{hues:?} in example {example}, seed {seed}");
            several += usize::from(hues.len() > 1);
            let numbers = hues.keys().filter_map(|value| value.strip_prefix('v')?.parse::<u64>().ok());
            let (least, most) =
                numbers.fold((u64::MAX, 0), |(least, most), one| (least.min(one), most.max(one)));
            far += usize::from(most.saturating_sub(least) > 14);
        }
    }
    assert!(several > 500 && far > 50, "{several}, {far}");
}

fn logs(lab: &Lab) -> Vec<(NodeId, EntryView, State)> {
    let nodes: Vec<&NodeFrame> = lab.run(Side::A).frame.nodes.iter().collect();
    let logs = Logs::of(&lab.run(Side::A).session, &nodes);
    let cells = (1..=logs.end()).flat_map(|index| (0..).map(NodeId).zip(logs.row(index)));
    cells.filter_map(|(node, cell)| cell.map(|(entry, state)| (node, entry.clone(), state))).collect()
}

fn leads(lab: &Lab) -> Option<(u64, NodeId)> {
    let leads = lab.run(Side::A).frame.nodes.iter().filter(|node| node.replica.leads);
    leads.filter_map(|node| Some((node.replica.term?, node.id))).max()
}

#[test]
#[ignore = "slow"]
fn exactly_the_entries_marked_as_doomed_are_discarded() {
    let (mut gone, mut stayed) = (0, 0);
    for seed in 0..scaled(60) {
        // Half of the time there is an election, otherwise failover is manual.
        let by_hand = seed % 2 == 0;
        let mut lab = faulty(if by_hand { 1 } else { 4 }, seed, if by_hand { &[] } else { &[Fault::Cut] });
        if by_hand {
            let mut scenario = lab.run(Side::A).session.scenario().clone();
            let cut = |other| StepAction::Do(Action::Cut(n(1), n(other)));
            let force = StepAction::Command { node: NodeId(1), command: "force".to_owned(), target: None };
            let steps = [(2_500 + 50 * seed, cut(2)), (2_500 + 50 * seed, cut(3)), (5_600, force)];
            let steps = steps.into_iter().map(|(ms, action)| Step { at: Time(ms * 1_000_000), action });
            scenario.script =
                steps.chain([Step { at: HEALED, action: StepAction::Do(Action::HealAll) }]).collect();
            scenario.script.sort_by_key(|step| step.at);
            *lab.run_mut(Side::A) = Run::new(scenario).expect("it is valid");
        }
        play_to(&mut lab, Time(HEALED.0 - 1));
        let (before, led) = (logs(&lab), leads(&lab));
        play_to(&mut lab, Time(HEALED.0 + 300_000_000));
        // A new leader may bring another log.
        if leads(&lab) != led || before.iter().any(|(_, _, state)| *state == State::Conflicts) {
            continue;
        }
        let after = logs(&lab);
        let compacted = |node| lab.run(Side::A).session.inspect(node).log.map_or(0, |log| log.compacted);
        for (node, entry, state) in
            before.into_iter().filter(|(node, entry, _)| entry.index > compacted(*node))
        {
            let is_there = after.iter().any(|(of, other, _)| *of == node && *other == entry);
            assert_eq!(is_there, state == State::Agrees, "{entry:?} of {node:?}, seed {seed}");
            *(if is_there { &mut stayed } else { &mut gone }) += 1;
        }
    }
    assert!(gone > scaled(100) && stayed > scaled(1_000), "{gone} gone, {stayed} there");
}
