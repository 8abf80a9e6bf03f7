//! Compares the design with other designs. The table of two designs, the trend and the year are views.

pub mod all_modes;
pub mod pin;
pub mod side_by_side;
mod source;
pub mod sweep;
pub mod trade;
pub mod year;

use crate::state::page::suffix::{self, Suffix};
use crate::state::worker::tried::Requester;
use crate::state::workspace::{Event, Workspace};
use all_modes::AllModes;
use pin::Pin;
use side_by_side::titles::Titles;
use sweep::ParameterSweep;
use trade::Trade;

#[derive(Default)]
pub struct Compare {
    pub trade: Trade,
    pub pin: Pin,
    pub(crate) titles: Titles,
    pub all_modes: AllModes,
    pub sweep: ParameterSweep,
}

impl Compare {
    pub(crate) fn drop_stale(&mut self, workspace: &mut Workspace, event: &Event) {
        match event {
            Event::Replaced | Event::KeptB => (self.trade, self.pin) = Default::default(),
            Event::ComparisonStarted => self.titles = Titles::default(),
            Event::Acted(_) | Event::Rewritten(_) => trade::follow_edit(workspace),
            Event::TrialsFailed(Requester::Trade) => self.trade.on_failure(),
            _ => {}
        }
    }

    pub(crate) fn add_modes_to_link(&self, workspace: &Workspace, view: &mut Suffix) {
        if workspace.page.shows_all_modes() {
            view.add_switch(suffix::CUTS_OFF_LEADER, self.all_modes.cuts_off_leader.then_some(true));
            view.add_switch(suffix::ALL_COLUMNS, self.all_modes.shows_all_columns.then_some(true));
        }
    }

    pub(crate) fn open_linked_modes(&mut self, view: &Suffix) {
        self.all_modes.cuts_off_leader = view.switch(suffix::CUTS_OFF_LEADER) == Some(true);
        self.all_modes.shows_all_columns = view.switch(suffix::ALL_COLUMNS) == Some(true);
    }
}
