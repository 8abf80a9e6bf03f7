//! What can be opened beside the stage and below it. **A panel is one file and its two lines here.**

use crate::prelude::*;

pub(crate) mod charts;
pub(crate) mod clients;
pub(crate) mod code;
pub(crate) mod data;
pub(crate) mod events;
pub(crate) mod hunt;
pub(crate) mod inside;
pub(crate) mod inspector;
pub(crate) mod models;
pub(crate) mod operations;
pub(crate) mod runs;
pub(crate) mod spacetime;
pub(crate) mod split;
pub(crate) mod story;
pub(crate) mod task;
pub(crate) mod words;

pub(crate) const BESIDE: &[Tab] = &[
    clients::PANEL,
    inside::PANEL,
    split::PANEL,
    models::PANEL,
    hunt::PANEL,
    runs::PANEL,
    task::PANEL,
    crate::compare::PANEL,
];

pub(crate) const BELOW: &[Tab] = &[
    spacetime::PANEL,
    operations::PANEL,
    events::PANEL,
    data::PANEL,
    code::PANEL,
    charts::PANEL,
    story::PANEL,
    words::PANEL,
];

pub(crate) fn find(list: &'static [Tab], panel: Panel) -> Option<&'static Tab> {
    list.iter().find(|entry| entry.panel == panel)
}
