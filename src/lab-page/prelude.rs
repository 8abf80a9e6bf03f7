//! What nearly every component needs.

pub(crate) use netsplit_lab::compare::To;
pub(crate) use netsplit_lab::panel::Panel;
pub(crate) use netsplit_lab::selection::Selected;
pub(crate) use netsplit_lab::stage::Target;
pub(crate) use netsplit_lab::{Lab, describe, units};
pub(crate) use netsplit_sim::ids::{ClientId, EventId, Key, NodeId, OpId};
pub(crate) use netsplit_sim::time::Time;
pub(crate) use yew::prelude::*;

pub(crate) use crate::live::{Live, LiveProps};
pub(crate) use crate::tab::Tab;
pub(crate) use crate::texts;
