//! Shorthands for the actions on run A that many tests need.

use netsplit_experiments::replication_modes::listed;
use netsplit_scenario::Scenario;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::Time;

use crate::design::setup::controls::Entry;
use crate::design::setup::headline::Phrase;
use crate::map::menu::model::Command;
use crate::shell::Lab;
use crate::state::geometry::{Point, Size};
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::editing::Reach;
use crate::{compare::side_by_side, design::setup, state::playback};

pub(crate) trait Driver {
    /// Runs an action and delivers its events. Unlike [`Lab::dispatch`], it leaves the effects in the outbox.
    fn apply<T>(&mut self, action: impl FnOnce(&mut Lab) -> T) -> T;

    fn act(&mut self, action: Action) -> bool {
        self.apply(|lab| lab.workspace.act(Side::A, action))
    }

    fn act_by_menu(&mut self, action: Action) {
        self.apply(|lab| lab.run_command(Side::A, &Command::One(action)));
    }

    fn open_example(&mut self, number: usize) {
        self.apply(|lab| setup::examples::open(&mut lab.workspace, number));
    }

    fn undo(&mut self) {
        self.apply(|lab| lab.workspace.undo());
    }

    fn redo(&mut self) {
        self.apply(|lab| lab.workspace.redo());
    }

    fn enter(&mut self, name: &str, entry: &Entry, done: bool) {
        self.apply(|lab| lab.enter_setting(Side::A, name, entry, done));
    }

    fn open_menu(&mut self, target: Target) {
        self.apply(|lab| lab.maps[Side::A].open_menu(&mut lab.workspace, target));
    }

    fn load(&mut self, scenario: Scenario) -> bool {
        self.apply(|lab| lab.workspace.load(scenario))
    }

    fn scrub(&mut self, to: Time) {
        self.apply(|lab| playback::scrub(&mut lab.workspace, Side::A, to));
    }

    fn switch_protocol(&mut self, id: &str) {
        self.apply(|lab| {
            let session = &lab.run(Side::A).session;
            if session.about().id != id {
                let mode = listed(session.scenario()).into_iter().find(|mode| mode.protocol == id);
                lab.switch_mode(Side::A, mode.expect("the protocol is listed").id);
            }
        });
    }

    /// Chooses an entry in a menu of the sentence.
    fn choose_in_sentence(&mut self, phrase: Phrase, id: &str) {
        self.apply(|lab| {
            let choices = setup::headline::choices(lab.run(Side::A), phrase);
            lab.choose_phrase(
                phrase,
                choices.iter().position(|choice| choice.id == id).expect("the menu has it"),
            );
        });
    }

    fn switch_mode(&mut self, side: Side, id: &str) {
        self.apply(|lab| lab.choose_entry(side, Phrase::Replication, id));
    }

    fn shard_by(&mut self, side: Side, id: &str) {
        self.apply(|lab| lab.choose_entry(side, Phrase::Sharding, id));
    }

    fn toggle_link(&mut self, a: Endpoint, b: Endpoint) {
        self.apply(|lab| lab.maps[Side::A].toggle_link(&mut lab.workspace, a, b));
    }

    fn set_membership(&mut self, node: NodeId, is_member: bool) {
        self.apply(|lab| {
            lab.design.sharding.set_membership(&mut lab.workspace, Side::A, Reach::BothRuns, node, is_member);
        });
    }

    fn release(&mut self, at: Point) {
        self.apply(|lab| lab.maps[Side::A].release(&mut lab.workspace, at));
    }

    fn move_pointer(&mut self, at: Point) {
        self.apply(|lab| lab.maps[Side::A].move_pointer(&mut lab.workspace, at));
    }

    fn step(&mut self) {
        self.apply(|lab| playback::step(&mut lab.workspace));
    }

    fn resize(&mut self, size: Size) {
        self.apply(|lab| lab.maps[Side::A].resize(&lab.workspace, size));
    }

    fn toggle_play(&mut self) {
        self.apply(|lab| lab.workspace.clock.toggle_play());
    }

    fn choose_speed(&mut self, speed: usize) {
        self.apply(|lab| lab.workspace.clock.choose_speed(speed));
    }

    fn start_comparison(&mut self) {
        self.apply(|lab| side_by_side::start(&mut lab.workspace));
    }
}

impl Driver for Lab {
    fn apply<T>(&mut self, action: impl FnOnce(&mut Self) -> T) -> T {
        let result = action(self);
        self.deliver_events();
        self.workspace.record_undo_step();
        result
    }
}
