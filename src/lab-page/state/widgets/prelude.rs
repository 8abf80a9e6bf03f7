//! The imports that nearly every component needs.

pub(crate) use netsplit_lab::state::page::panels::Panel;
pub(crate) use netsplit_lab::state::run::selection::Selected;
pub(crate) use netsplit_lab::state::run::selection::Target;
pub(crate) use netsplit_lab::{Lab, Side, To, describe, units};
pub(crate) use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId};
pub(crate) use netsplit_sim::time::Time;
pub(crate) use yew::prelude::*;

pub(crate) use crate::state::widgets::handle::{Handle, HandleProps};
pub(crate) use crate::state::widgets::panel::PanelView;
