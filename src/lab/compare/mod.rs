//! Compares the design with other designs.

pub mod all_modes;
pub mod pin;
pub mod side_by_side;
mod source;
pub mod sweep;
pub mod trade;
pub mod year;

use crate::state::page::suffix::{self, Suffix};
use crate::state::run::side::Side;
use crate::state::workspace::{Event, Workspace};
use all_modes::AllModes;
use pin::Pin;
use side_by_side::titles::Titles;
use sweep::ParameterSweep;
use trade::Trade;
use year::Year;

#[derive(Default)]
pub struct Compare {
    pub trade: Trade,
    pub pin: Pin,
    pub year: Year,
    pub(crate) titles: Titles,
    pub all_modes: AllModes,
    pub sweep: ParameterSweep,
}

impl Compare {
    pub(crate) fn drop_stale(&mut self, workspace: &mut Workspace, event: &Event) {
        match event {
            Event::Replaced => {
                self.trade.reset();
                (self.pin, self.year, workspace.page.year) = Default::default();
            }
            Event::ComparisonStarted => self.titles = Titles::default(),
            _ => {}
        }
    }

    /// Whether the table of two designs, a trend or the year is open, so that the headline is about that.
    pub(crate) fn has_table(&self, workspace: &Workspace) -> bool {
        self.trade.is_comparing(&workspace.runs[Side::A])
            || workspace.shows_year()
            || self.pin.shows_trend(workspace)
    }

    /// Adds the table of two designs, the pinned setting and the year, which embeds and slides show too.
    pub(crate) fn add_designs_to_link(&self, workspace: &Workspace, view: &mut Suffix) {
        self.trade.add_to_link(&workspace.runs[Side::A], view);
        self.pin.add_to_link(view);
        self.year.add_to_link(workspace, view);
    }

    pub(crate) fn add_modes_to_link(&self, workspace: &Workspace, view: &mut Suffix) {
        if workspace.page.shows_all_modes() {
            view.add_switch(suffix::CUTS_OFF_LEADER, self.all_modes.cuts_off_leader.then_some(true));
            view.add_switch(suffix::ALL_COLUMNS, self.all_modes.shows_all_columns.then_some(true));
        }
    }

    pub(crate) fn open_link(&mut self, workspace: &mut Workspace, view: &Suffix) {
        self.trade.open_link(&workspace.runs[Side::A], view);
        self.pin.open_link(view);
        self.year.open_link(workspace, view);
        if workspace.page.route.is_lab() {
            self.all_modes.cuts_off_leader = view.switch(suffix::CUTS_OFF_LEADER) == Some(true);
            self.all_modes.shows_all_columns = view.switch(suffix::ALL_COLUMNS) == Some(true);
        }
    }
}
