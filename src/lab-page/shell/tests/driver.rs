//! Shorthands for the actions on run A that many tests need.

use netsplit_lab::design::setup;
use netsplit_lab::map::menu::model::Command;
use netsplit_lab::shell::Lab;
use netsplit_lab::state::geometry::Size;
use netsplit_lab::state::run::side::Side;
use netsplit_sim::action::Action;

pub(crate) trait Driver {
    /// Runs an action and delivers its events. Unlike [`Lab::dispatch`], it leaves the effects in the outbox.
    fn apply<T>(&mut self, action: impl FnOnce(&mut Lab) -> T) -> T;

    fn act_by_menu(&mut self, action: Action) {
        self.apply(|lab| lab.run_command(Side::A, &Command::One(action)));
    }

    fn open_example(&mut self, number: usize) {
        self.apply(|lab| setup::examples::open(&mut lab.workspace, number));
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
}

impl Driver for Lab {
    fn apply<T>(&mut self, action: impl FnOnce(&mut Self) -> T) -> T {
        let result = action(self);
        self.deliver_events();
        self.workspace.record_undo_step();
        result
    }
}
