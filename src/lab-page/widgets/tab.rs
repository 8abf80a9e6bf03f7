//! How a panel is listed: each file in `panels` declares one `Tab`, and `panels.rs` lists them.

use netsplit_lab::Lab;
use netsplit_lab::page::panels::Panel;
use yew::{BaseComponent, Html, html};

use crate::widgets::handle::{Handle, HandleProps};

/// What a panel or a view is called on its tab, its heading, and what it is for.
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
    /// A panel that is always there.
    pub(crate) const fn new<C: BaseComponent<Properties = HandleProps>>(
        panel: Panel,
        [title, shows, says]: TabTexts,
    ) -> Self {
        Self { panel, title, shows, says, is_there: |_| true, view: view::<C> }
    }
}
