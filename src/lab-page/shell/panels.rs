//! Lists the panels beside the map and the views below it. To add one, declare its [`Tab`] in its feature's folder and list it
//! here.

use crate::widgets::prelude::*;

pub(crate) const BESIDE: &[Tab] = &[
    crate::results::panel::PANEL,
    crate::views::node_state::PANEL,
    crate::sharding::PANEL,
    crate::results::models::PANEL,
    crate::fault_search::PANEL,
    crate::jobs::sweep::PANEL,
    crate::assignments::teacher::PANEL,
    crate::compare::PANEL,
];

pub(crate) const BELOW: &[Tab] = &[
    crate::views::spacetime::PANEL,
    crate::views::operations::PANEL,
    crate::views::events::PANEL,
    crate::views::replicas::PANEL,
    crate::views::code::PANEL,
    crate::charts::panel::PANEL,
    crate::playback::bookmarks::PANEL,
    crate::views::glossary::PANEL,
];

pub(crate) fn find(list: &'static [Tab], panel: Panel) -> Option<&'static Tab> {
    list.iter().find(|entry| entry.panel == panel)
}
