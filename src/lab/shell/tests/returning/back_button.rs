//! The Back button, and reloading the page.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::tab::Tab;
use super::*;
use crate::design::setup::headline::{self, Phrase};
use crate::shell::tests::driver::Driver;
use crate::state::page::outbox::Tone;
use crate::state::playback::branches;
use crate::state::workspace::saved_runs::SceneProgress;
use crate::teach::guided::player::open_in_lab;
use crate::{compare::all_modes, compare::side_by_side};

impl Tab {
    fn scripts(&mut self) -> [usize; 2] {
        Side::BOTH.map(|side| self.lab.run(side).session.scenario().script.len())
    }

    fn both(&mut self) -> [u64; 2] {
        Side::BOTH.map(|side| self.lab.run(side).session.hash())
    }

    /// Presses the first button this many times, and plays the beat each time.
    fn walk(&mut self, times: usize) {
        for _ in 0..times {
            let (scene, guide) = self.lab.teach.guided.current(&self.lab.workspace).expect("a scene is open");
            let press = guide.dialogue(scene).buttons(Vec::new())[0].press;
            self.does(|lab| lab.apply(|lab| lab.press_scene_button(press)));
            while self.lab.workspace.clock.playing {
                frames(&mut self.lab, 20);
            }
        }
    }

    fn visit(&self) -> SceneProgress {
        self.lab.workspace.scene.clone()
    }

    /// The state that the user would notice losing.
    fn seen(&mut self) -> (u64, Time, Time, bool, bool, Vec<(String, usize)>) {
        let session = &self.lab.run(Side::A).session;
        let tree = self.lab.workspace.branches.tree();
        let tree = tree.iter().map(|(branch, depth)| (branch.name.clone(), *depth)).collect();
        (
            session.hash(),
            session.now(),
            session.horizon(),
            session.changes().can_undo(),
            session.changes().can_redo(),
            tree,
        )
    }
}

/// A crash, a fork, and a cut that is undone.
fn build(tab: &mut Tab) {
    tab.play(400);
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(1))));
    tab.play(400);
    tab.does(|lab| lab.apply(|lab| branches::fork(&mut lab.workspace, Side::A)));
    tab.does(|lab| _ = lab.act(Action::Isolate(NodeId(2).into())));
    tab.does(|lab| _ = lab.act(Action::HealAll));
    tab.does(|lab| lab.undo());
}

#[test]
fn back_restores_the_previous_run() {
    let mut tab = Tab::new();
    build(&mut tab);
    let first = tab.seen();
    tab.does(|lab| lab.open_example(2));
    assert!(
        !tab.lab.run(Side::A).session.changes().can_undo() && tab.lab.workspace.branches.tree().is_empty()
    );
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    let second = tab.seen();
    let link = lab().workspace.own_route().expect("short").print();
    tab.follow(&link);
    tab.follow("#/evidence");
    tab.back();
    tab.back();
    assert_eq!(tab.seen(), second);
    tab.back();
    assert_eq!(tab.seen(), first);
    tab.does(|lab| lab.redo());
    assert!(matches!(script(&tab.lab)[..], [_, _, StepAction::Do(Action::HealAll)]));
    tab.does(|lab| lab.apply(|lab| branches::switch(&mut lab.workspace, 0)));
    assert_eq!(script(&tab.lab).len(), 1);
}

#[test]
fn back_leaves_a_run_from_the_table_of_all_modes() {
    let mut tab = Tab::new();
    let measured = tab.lab.run(Side::A).session.link().expect("short");
    build(&mut tab);
    let own = tab.seen();
    tab.does(|lab| all_modes::open_cell(&mut lab.workspace, Side::A, &measured, Time::ZERO));
    assert_ne!(tab.seen(), own);
    tab.back();
    assert_eq!(tab.seen(), own);
}

#[test]
fn an_example_that_is_chosen_again_is_another_run() {
    let mut tab = Tab::new();
    tab.does(|lab| lab.apply(|lab| branches::fork(&mut lab.workspace, Side::A)));
    let first = tab.seen();
    tab.does(|lab| lab.open_example(0));
    assert!(tab.lab.workspace.branches.tree().is_empty());
    tab.back();
    assert_eq!(tab.seen(), first);
}

#[test]
fn the_chosen_number_of_replicas_survives_a_reload_and_the_back_button() {
    let choose = |tab: &mut Tab, word, id: &str| {
        let index = headline::choices(tab.lab.run(Side::A), word).iter().position(|choice| choice.id == id);
        tab.does(|lab| lab.choose_phrase(word, index.expect("the menu has it")));
    };
    for reloads in [true, false] {
        let mut tab = Tab::new();
        tab.load("#/example/three-cities");
        choose(&mut tab, Phrase::Sharding, "ring");
        tab.store();
        choose(&mut tab, Phrase::Replicas, "2");
        if reloads {
            tab.store();
            tab.reload();
        } else {
            tab.does(|lab| lab.open_example(2));
            tab.back();
        }
        choose(&mut tab, Phrase::Nodes, "6");
        choose(&mut tab, Phrase::Replication, "quorum");
        assert_eq!(tab.lab.run(Side::A).session.group_size(), 2);
    }
}

#[test]
fn a_comparison_comes_back_with_both_runs_and_their_undo() {
    let mut tab = Tab::new();
    build(&mut tab);
    tab.does(|lab| lab.start_comparison());
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    assert_eq!(tab.scripts(), [3, 3]);
    tab.follow("#/chapter/1");
    assert!(!tab.lab.is_comparing());
    tab.follow("#/evidence");
    tab.back();
    tab.back();
    assert!(tab.lab.is_comparing());
    tab.does(|lab| lab.undo());
    assert_eq!(tab.scripts(), [2, 2]);
    tab.does(|lab| lab.apply(|lab| lab.workspace.end_comparison(Side::A)));
    assert_eq!(tab.lab.workspace.branches.tree().len(), 2);
    assert!(tab.lab.run(Side::A).session.changes().can_undo());
}

#[test]
fn back_restores_a_comparison_that_was_ended() {
    for keep in Side::BOTH {
        let mut tab = Tab::new();
        build(&mut tab);
        tab.does(|lab| lab.start_comparison());
        tab.does(|lab| lab.apply(|lab| side_by_side::apply_preset(&mut lab.workspace, 0)));
        tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
        let before = tab.both();
        tab.does(|lab| lab.apply(|lab| lab.workspace.end_comparison(keep)));
        assert!(!tab.lab.is_comparing());
        assert_eq!(tab.lab.run(Side::A).session.hash(), before[usize::from(keep == Side::B)]);
        tab.does(|lab| _ = lab.act(Action::HealAll));
        let stays = tab.seen();
        let address = tab.address();
        let number = tab.number;
        tab.back();
        assert!(tab.lab.is_comparing());
        assert_eq!(tab.both(), before);
        tab.does(|lab| lab.undo());
        assert_eq!(tab.scripts(), [2, 2]);
        tab.does(|lab| lab.apply(|lab| lab.open_address(&address, number)));
        assert!(!tab.lab.is_comparing() && tab.seen() == stays);
    }
}

#[test]
fn back_restores_a_comparison_that_a_branch_replaced() {
    let mut tab = Tab::new();
    build(&mut tab);
    tab.does(|lab| lab.start_comparison());
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    tab.does(|lab| lab.apply(|lab| branches::switch(&mut lab.workspace, 0)));
    assert!(!tab.lab.is_comparing() && script(&tab.lab).len() == 1);
    tab.back();
    assert_eq!(tab.scripts(), [3, 3]);
}

#[test]
fn a_comparison_is_there_after_a_reload_with_its_undo() {
    let mut tab = Tab::new();
    build(&mut tab);
    tab.does(|lab| lab.start_comparison());
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    tab.does(|lab| lab.apply(|lab| side_by_side::apply_preset(&mut lab.workspace, 0)));
    tab.does(|lab| _ = lab.act(Action::Restart(NodeId(0))));
    tab.does(|lab| lab.undo());
    tab.store();
    // The address follows the playhead, and the stored runs do not.
    tab.play(200);
    let before = tab.both();
    tab.reload();
    assert_eq!(tab.both(), before);
    assert!(
        !tab.lab.workspace.out.notices().iter().any(|notice| notice.tone == Tone::Bad),
        "the replay is verified"
    );
    tab.does(|lab| lab.redo());
    assert_eq!(tab.scripts(), [4, 4]);
    assert!(!tab.lab.workspace.can_redo());
    tab.does(|lab| lab.undo());
    tab.does(|lab| lab.undo());
    assert!(
        tab.scripts() == [3, 3] && side_by_side::is_same_run(&tab.lab.workspace.runs),
        "only B was changed"
    );
    tab.does(|lab| lab.undo());
    assert_eq!(tab.scripts(), [2, 2]);
    assert!(!tab.lab.workspace.can_undo(), "what A was before is no part of the comparison");
    // A change that only the address holds becomes one more undo step.
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(2))));
    tab.reload();
    assert_eq!(tab.scripts(), [3, 3]);
    tab.does(|lab| lab.apply(|lab| lab.workspace.end_comparison(Side::B)));
    assert!(tab.lab.run(Side::A).session.changes().can_undo());
}

const FIRST: &str = "#/chapter/1/light-floor";
const SECOND: &str = "#/chapter/1/refuse-or-accept";

#[test]
fn each_guided_scene_resumes_where_it_was_left() {
    let mut tab = Tab::new();
    tab.follow(FIRST);
    let untouched = tab.visit();
    tab.walk(3);
    let done = (tab.visit(), tab.seen());
    assert_ne!(done.0, untouched);
    tab.follow(SECOND);
    tab.walk(1);
    let other = tab.visit();
    tab.back();
    assert_eq!((tab.visit(), tab.seen()), done, "by Back");
    tab.follow(SECOND);
    assert_eq!(tab.visit(), other);
    tab.follow(FIRST);
    assert_eq!((tab.visit(), tab.seen()), done, "by its address");
    tab.store();
    tab.reload();
    assert_eq!((tab.visit(), tab.seen().0), (done.0.clone(), done.1.0), "after a reload");
    tab.follow(SECOND);
    assert_eq!(tab.visit(), other);
}

#[test]
fn the_lab_restores_its_own_run_after_a_guided_scene() {
    let mut tab = Tab::new();
    build(&mut tab);
    let own = tab.seen();
    tab.follow(FIRST);
    // The runs in between don't use up slots among the saved ones.
    tab.walk(4);
    let guided = (tab.visit(), tab.seen());
    tab.follow("#/lab");
    assert_eq!(tab.seen(), own);
    tab.does(|lab| lab.redo());
    tab.does(|lab| lab.undo());
    tab.back();
    assert_eq!((tab.visit(), tab.seen()), guided);
    tab.store();
    tab.reload();
    tab.follow("#/lab");
    assert_eq!(tab.seen(), own, "after a reload");
    // In the lab the guided scene continues, and Back leads to the scene.
    tab.back();
    tab.does(|lab| lab.apply(|lab| open_in_lab(&mut lab.workspace)));
    assert!(tab.lab.workspace.page.allowed().panels && tab.seen().0 == guided.1.0);
    tab.back();
    tab.follow("#/lab");
    assert_eq!(tab.seen(), own, "nothing was done to the other");
    tab.back();
    tab.does(|lab| lab.apply(|lab| open_in_lab(&mut lab.workspace)));
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    tab.back();
    assert_eq!((tab.visit(), tab.seen().0), (guided.0, guided.1.0));
}

#[test]
fn a_lab_without_a_run_of_its_own_has_the_guided_one() {
    let mut tab = Tab::new();
    tab.load(FIRST);
    tab.walk(2);
    let guided = (tab.visit(), tab.seen());
    tab.follow("#/lab");
    assert_eq!(tab.seen(), guided.1);
    tab.follow(SECOND);
    let other = tab.seen();
    tab.follow("#/lab");
    assert_eq!(tab.seen(), other, "to look is not to build");
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    let own = tab.seen();
    tab.follow(FIRST);
    assert_eq!((tab.visit(), tab.seen()), guided);
    tab.follow("#/lab");
    assert_eq!(tab.seen(), own);
}

#[test]
fn a_reload_restores_the_runs() {
    let mut tab = Tab::new();
    build(&mut tab);
    let first = tab.seen();
    tab.does(|lab| lab.open_example(2));
    tab.play(200);
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    tab.store();
    tab.play(200);
    let second = tab.seen();
    tab.reload();
    assert_eq!(tab.seen(), second);
    assert!(
        !tab.lab.workspace.out.notices().iter().any(|notice| notice.tone == Tone::Bad),
        "the replay is verified"
    );
    tab.does(|lab| lab.undo());
    assert!(script(&tab.lab).is_empty());
    tab.back();
    assert_eq!(tab.seen(), first);
}

#[test]
fn the_newer_of_the_address_and_the_stored_run_wins() {
    let mut tab = Tab::new();
    tab.play(200);
    let old = tab.address();
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(0))));
    tab.store();
    let crashed = tab.seen();
    tab.load(&old);
    assert_eq!(tab.seen(), crashed, "the address had not followed yet");
    tab.does(|lab| _ = lab.act(Action::Restart(NodeId(0))));
    tab.reload();
    assert_eq!(script(&tab.lab).len(), 2, "what is stored had not followed yet");
    tab.does(|lab| lab.undo());
    assert_eq!(tab.seen().0, crashed.0);
    // If storage is forbidden or holds something else, the address has to be enough.
    for runs in ["", "run", "run 1 0 0 nonsense\n"] {
        tab.runs = runs.to_owned();
        tab.reload();
        assert_eq!(tab.seen().0, crashed.0);
        assert!(!tab.lab.run(Side::A).session.changes().can_undo());
    }
}
