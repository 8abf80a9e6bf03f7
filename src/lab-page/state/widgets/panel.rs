//! [`PanelView`] describes a panel. Each panel declares one, and [`crate::shell::panels`] lists them.

use netsplit_lab::Lab;
use netsplit_lab::state::page::panels::Panel;
use yew::{BaseComponent, Html, html};

use crate::state::widgets::handle::{Handle, HandleProps};

/// A panel's name, and a sentence that says what it is for.
pub(crate) type PanelTexts = [&'static str; 2];

pub(crate) struct PanelView {
    pub(crate) panel: Panel,
    pub(crate) title: &'static str,
    pub(crate) purpose: &'static str,
    pub(crate) is_there: fn(&Lab) -> bool,
    pub(crate) view: View,
}

pub(crate) type View = fn(&Handle) -> Html;

pub(crate) fn view<C: BaseComponent<Properties = HandleProps>>(handle: &Handle) -> Html {
    html! { <C handle={handle.clone()} /> }
}

impl PanelView {
    /// A panel that is always available.
    pub(crate) const fn new<C: BaseComponent<Properties = HandleProps>>(
        panel: Panel,
        texts: PanelTexts,
    ) -> Self {
        Self::with_view(panel, texts, view::<C>)
    }

    pub(crate) const fn with_view(panel: Panel, [title, purpose]: PanelTexts, view: View) -> Self {
        Self { panel, title, purpose, is_there: |_| true, view }
    }
}
