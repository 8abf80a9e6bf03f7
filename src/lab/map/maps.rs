//! The maps of both sides, and their reactions to the workspace's events.

use std::ops::{Index, IndexMut};

use super::MapState;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::{Event, Workspace};

pub struct Maps(PerSide<MapState>);

impl Default for Maps {
    fn default() -> Self {
        Self(PerSide(Side::BOTH.map(MapState::new)))
    }
}

impl Maps {
    pub(crate) fn drop_stale(&mut self, workspace: &Workspace, event: &Event) {
        if let Some(side) = event.replaced() {
            self[side] = self[Side::A].same_view(side);
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self[side].invalidate(&workspace.runs[side]);
        }
        match event {
            Event::KeptB => {
                self.0.0.swap(0, 1);
                self[Side::A].become_a();
            }
            Event::Navigated | Event::ScreenCleared => self[Side::A].forget_menu(),
            _ => {}
        }
    }
}

impl Index<Side> for Maps {
    type Output = MapState;

    fn index(&self, side: Side) -> &MapState {
        &self.0[side]
    }
}

impl IndexMut<Side> for Maps {
    fn index_mut(&mut self, side: Side) -> &mut MapState {
        &mut self.0[side]
    }
}
