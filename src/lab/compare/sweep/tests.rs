//! Tests the sweep's presets. The panel and its workers are tested in `netsplit-lab-page`.

use netsplit_experiments::sweep::Sweep;
use netsplit_scenario::model::{Overrides, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use super::presets;
use crate::design::setup::controls::Entry;
use crate::shell::tests::driver::Driver;
use crate::state::examples::{self, WELCOME, place_of};
use crate::state::run::side::Side;
use crate::{Lab, Preferences};

fn example(id: &str) -> Lab {
    let mut lab = Lab::new("", "#/lab", &Preferences::default());
    lab.open_example(place_of(id));
    lab
}

fn start(lab: &mut Lab, id: &str) -> Sweep {
    let preset = presets::ALL.iter().find(|preset| preset.id == id).expect("it is a preset");
    lab.compare.sweep.choose_preset(&lab.workspace.runs[Side::A], preset);
    lab.compare.sweep.start(&mut lab.workspace, Side::A);
    assert_eq!(lab.compare.sweep.problem(), "", "{id} on {}", lab.run(Side::A).title());
    lab.compare.sweep.runs().expect("it has started").sweep.clone()
}

/// The chosen metric for each value of the parameter, with the first seed.
fn curve(sweep: &Sweep) -> Vec<f64> {
    let play = |job| sweep.play(job).ok()?.values[0];
    (0..sweep.cells()).map(|job| play(job).expect("it is measured")).collect()
}

#[test]
#[ignore = "slow"]
fn every_preset_starts_on_every_example() {
    for id in examples::ALL.iter().map(|example| example.id) {
        let mut lab = example(id);
        for preset in &presets::ALL {
            let plan = start(&mut lab, preset.id).plan().clone();
            assert_eq!((&*plan.axes[0].knob, &*plan.measures[0]), (preset.knob, preset.measure), "{id}");
        }
    }
}

#[test]
fn the_presets_show_their_trade_offs_and_leave_the_run_alone() {
    let mut lab = example(WELCOME);
    assert!(lab.act(Action::Crash(NodeId(2))), "a fault, which the presets leave out");
    let before = lab.run(Side::A).session.scenario().clone();
    for id in ["w", "acks"] {
        let ms = curve(&start(&mut lab, id));
        assert!(ms.len() == 3 && ms[0] + 10.0 < ms[1] && ms[1] + 10.0 < ms[2], "{id}: {ms:?}");
    }
    let stale = curve(&start(&mut lab, "r"));
    assert!(stale[0] > 0.0 && stale[2] == 0.0, "with W = 1, only R = N overlaps every write: {stale:?}");
    let available = curve(&start(&mut lab, "loss"));
    assert!(available[0] == 1.0 && available[4] < 0.9, "{available:?}");
    assert_eq!(lab.run(Side::A).session.scenario(), &before);
}

#[test]
fn a_change_to_the_network_is_kept_but_does_not_override_the_parameter() {
    let mut lab = example(WELCOME);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    let mut network = scenario.network;
    (network.stretch, network.loss) = (3.0, 0.9);
    let action = StepAction::SetNetwork { quality: Overrides::full(&network) };
    scenario.script.push(netsplit_scenario::model::Step { at: netsplit_sim::time::Time::ZERO, action });
    assert!(lab.load(scenario));
    let sweep = start(&mut lab, "loss");
    assert_eq!(sweep.scenario_of(0).network.stretch, 3.0);
    assert_eq!(curve(&sweep)[0], 1.0);
}

#[test]
fn idle_clients_get_a_workload_and_the_note_says_so() {
    let mut lab = example("two-shops");
    assert_eq!(curve(&start(&mut lab, "w")).len(), 2);
    assert!(lab.compare.sweep.runs().is_some_and(|runs| runs.note.contains("10 requests per second")));
}

#[test]
fn the_form_returns_to_the_run_in_the_lab() {
    let mut lab = example(WELCOME);
    start(&mut lab, "w");
    lab.compare.sweep.leave_preset();
    assert!(lab.compare.sweep.find("w").is_none() && lab.compare.sweep.find("acks").is_some());
    start(&mut lab, "w");
    lab.open_example(place_of("leader-and-followers"));
    lab.compare.sweep.fit(&lab.workspace.runs[Side::A].session);
    assert!(lab.compare.sweep.preset().is_none() && lab.compare.sweep.find("w").is_none());
}

#[test]
fn flat_throughput_is_explained_and_rises_with_a_capacity_and_shards() {
    let mut lab = example(WELCOME);
    let run = &lab.workspace.runs[Side::A];
    lab.compare.sweep.fill(run, "sweep-knob", "nodes".to_owned());
    assert_eq!(lab.compare.sweep.capacity_remark(), None);
    lab.compare.sweep.fill(run, "sweep-measure", presets::THROUGHPUT.to_owned());
    assert!(lab.compare.sweep.capacity_remark().is_some());
    let preset = presets::ALL.iter().find(|preset| preset.id == presets::SHARDS).expect("it is a preset");
    lab.compare.sweep.set_capacity(run, preset);
    assert_eq!(lab.compare.sweep.capacity_remark(), None);
    lab.compare.sweep.fill(run, "sweep-seconds", "2".to_owned());
    lab.compare.sweep.start(&mut lab.workspace, Side::A);
    let rates = curve(&lab.compare.sweep.runs().expect("it has started").sweep);
    assert!(rates.len() == 6 && rates.windows(2).all(|pair| pair[1] > pair[0] + 100.0), "{rates:?}");
}

#[test]
fn a_sweep_reaches_the_last_step_unless_it_is_shortened() {
    let file = "protocol = { name = 'quorum' }
        nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }]
        clients = [{ name = 'app' }]
        script = [{ at = '25s', action = 'crash', node = 'b' }]";
    let mut lab = example(WELCOME);
    assert!(lab.load(netsplit_scenario::format::text::parse(file).expect("it is valid")));
    let run = &lab.workspace.runs[Side::A];
    lab.compare.sweep.fit(&run.session);
    assert_eq!(lab.compare.sweep.seconds(), "35");
    for (seconds, unplayed) in [("25", 0), ("24", 1)] {
        lab.compare.sweep.fill(&lab.workspace.runs[Side::A], "sweep-seconds", seconds.to_owned());
        lab.compare.sweep.start(&mut lab.workspace, Side::A);
        assert_eq!(lab.compare.sweep.runs().expect("it has started").sweep.unplayed_steps(), unplayed);
    }
}

#[test]
fn a_preset_outlasts_a_move_of_the_playhead_but_not_an_edit() {
    let mut lab = crate::shell::tests::played(1_000);
    lab.enter("acks", &Entry::Number(1.0), true);
    assert!(matches!(lab.run(Side::A).session.scenario().script[0].action, StepAction::Configure { .. }));
    lab.compare.sweep.choose_preset(&lab.workspace.runs[Side::A], &presets::ALL[0]);
    lab.workspace.seek(Side::A, Time::ZERO);
    lab.compare.sweep.fit(&lab.workspace.runs[Side::A].session);
    assert!(lab.compare.sweep.preset().is_some());
    lab.enter("acks", &Entry::Number(0.0), true);
    lab.compare.sweep.fit(&lab.workspace.runs[Side::A].session);
    assert!(lab.compare.sweep.preset().is_none());
}
