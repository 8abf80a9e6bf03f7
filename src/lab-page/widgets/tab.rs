//! [`Tab`] describes a panel. Each panel declares one, and [`crate::shell::panels`] lists them.

use netsplit_lab::Lab;
use netsplit_lab::page::panels::Panel;
use yew::{BaseComponent, Html, html};

use crate::widgets::handle::{Handle, HandleProps};

/// A panel's tab label, heading and description.
pub(crate) type TabTexts = [&'static str; 3];

pub(crate) struct Tab {
    /// Also its name in `data-control`.
    pub(crate) panel: Panel,
    pub(crate) title: &'static str,
    pub(crate) shows: &'static str,
    pub(crate) says: &'static str,
    pub(crate) is_there: fn(&Lab) -> bool,
    pub(crate) view: View,
}

pub(crate) type View = fn(&Handle) -> Html;

pub(crate) fn view<C: BaseComponent<Properties = HandleProps>>(handle: &Handle) -> Html {
    html! { <C handle={handle.clone()} /> }
}

impl Tab {
    /// A panel that is always available.
    pub(crate) const fn new<C: BaseComponent<Properties = HandleProps>>(
        panel: Panel,
        [title, shows, says]: TabTexts,
    ) -> Self {
        Self { panel, title, shows, says, is_there: |_| true, view: view::<C> }
    }
}
