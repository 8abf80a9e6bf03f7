//! Changing the cluster.

pub mod load;
pub mod membership;
pub mod setup;
pub mod sharding;
pub(crate) mod sharding_code;

use crate::state::run::side::Side;
use crate::state::workspace::{Event, Workspace};
use load::LoadControls;
use membership::AddBar;
use setup::Setup;
use setup::headline::Headline;
use setup::timeouts;
use sharding::actions::Sharding;
use sharding_code::SHARDING;

#[derive(Default)]
pub struct Design {
    pub setup: Setup,
    pub headline: Headline,
    pub sharding: Sharding,
    pub load_controls: LoadControls,
    pub add_bar: AddBar,
}

impl Design {
    pub(crate) fn drop_stale(&mut self, workspace: &mut Workspace, event: &Event) {
        if event.changes_subject() {
            self.add_bar = AddBar::default();
        }
        if matches!(event, Event::Replaced | Event::Rewritten(_) | Event::Acted(_)) {
            timeouts::withdraw_outdated_offer(workspace);
        }
        if let Some(side) = event.replaced() {
            self.setup.reset(side);
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self.setup.invalidate(side, &workspace.runs[side]);
            self.sharding.invalidate(side);
            self.load_controls.cancel_drag();
        }
        match event {
            Event::Replaced => self.headline.dismiss_menu(),
            Event::KeptB => self.setup.keep_b(),
            _ => {}
        }
    }

    pub(crate) fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        if let (&Event::ReplicaDropped { side, key, from, to }, Some(code)) = (event, SHARDING.get()) {
            (code.drop_replica)(&mut self.sharding, workspace, side, key, from, to);
        }
    }

    pub(crate) fn tick(&mut self, workspace: &mut Workspace, side: Side) {
        workspace.runs[side].find_bottleneck();
        self.setup.report_nodes_without_faults(workspace);
        if let Some(code) = SHARDING.get() {
            (code.tick)(&mut self.sharding, workspace, side);
        }
    }
}
