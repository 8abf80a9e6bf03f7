//! The page around the runs: its address, its panels, the user's preferences, and the effects that it has to perform.

pub mod announcer;
pub(crate) mod texts;

pub mod effect;
pub mod emphasis;
pub mod job_queue;
pub mod keystroke;
pub mod outbox;
pub mod panels;
pub mod route;

use netsplit_scenes::catalogue::embed::EMBED_QUERY;

use effect::{Effect, Theme};
use outbox::Outbox;
use panels::Panel;
use route::Route;

pub struct Page {
    /// The page's address without its fragment.
    pub base: String,
    pub route: Route,
    pub theme: Theme,
    pub shortcuts: bool,
    pub(crate) reduced_motion: bool,
    /// Whether the help dialog is open.
    pub help: bool,
    /// Whether the user chose the layout with all tools.
    pub tools: bool,
    /// The open tool panel.
    pub panel: Panel,
    /// The open view below the map.
    pub dock: Option<Panel>,
    /// Whether the simple layout shows the buttons for single steps.
    pub steps: bool,
    pub(crate) mode: Mode,
}

/// Restrictions that one feature puts on the others. They read them here, so that they don't depend on that feature.
#[derive(Default)]
pub(crate) struct Mode {
    pub(crate) is_presenting: bool,
    /// A class is still predicting the result.
    pub(crate) hides_results: bool,
    /// The open guided scene has asked the user to try something, so every gesture is allowed.
    pub(crate) scene_allows_gestures: bool,
    /// The code of the open assignment.
    pub(crate) assignment: Option<String>,
}

impl Page {
    /// Whether only the map and the meters are shown. Everything else appears on request.
    pub fn is_simple(&self) -> bool {
        self.route.is_lab() && !self.tools && !self.mode.is_presenting
    }

    /// The code of the open assignment. Assignments are shown only in the lab.
    pub(crate) fn assignment(&self) -> Option<&str> {
        self.mode.assignment.as_deref().filter(|_| self.route.is_lab())
    }

    /// Whether the page is embedded in another one.
    pub fn is_embedded(&self) -> bool {
        self.route.is_embed() || self.base.ends_with(EMBED_QUERY)
    }

    /// The full address of a route.
    pub fn address(&self, route: &Route) -> String {
        format!("{}{}", self.base, route.print())
    }

    pub fn toggle_tools(&mut self, out: &mut Outbox) {
        self.tools = !self.tools;
        self.panel = Panel::OVERVIEW;
        out.push(Effect::Store("netsplit.tools", if self.tools { "all" } else { "few" }.to_owned()));
    }

    pub fn toggle_shortcuts(&mut self, out: &mut Outbox) {
        self.shortcuts = !self.shortcuts;
        out.push(Effect::Store("netsplit.shortcuts", if self.shortcuts { "on" } else { "off" }.to_owned()));
    }

    pub fn choose_theme(&mut self, theme: Theme, out: &mut Outbox) {
        self.theme = theme;
        out.push(Effect::Apply(theme));
        out.push(Effect::Store("netsplit.theme", theme.name().to_owned()));
    }

    /// Opens a panel and scrolls to it.
    pub fn open_panel(&mut self, panel: Panel, out: &mut Outbox) {
        self.panel = panel;
        out.push(Effect::Show("inside"));
    }

    pub fn is_docked(&self, view: Panel) -> bool {
        self.dock == Some(view)
    }

    /// Opens a view or closes it, and scrolls to the result, which may be off screen on a phone.
    pub fn show_view(&mut self, view: Option<Panel>, out: &mut Outbox) {
        self.dock = view;
        if self.is_simple() {
            out.push(Effect::Show(if view.is_some() { "dock" } else { "stage" }));
        }
    }

    pub fn toggle_view(&mut self, view: Panel) {
        self.dock = if self.is_docked(view) { None } else { Some(view) };
    }
}
