//! The page around the runs: its address, its panels, the user's preferences, and the effects that it has to perform.

pub mod announcer;
pub(crate) mod texts;

pub mod effect;
pub mod emphasis;
pub mod host;
pub mod job_queue;
pub mod keystroke;
pub mod menu_keys;
pub mod outbox;
pub mod panels;
pub mod route;
pub mod saved_picture;
pub(crate) mod suffix;
pub(crate) mod work;

use netsplit_gradebook::assignment::{Permission, Terms};
use netsplit_scenario::Scenario;

use netsplit_content::catalogue::embed::EMBED_QUERY;

use crate::state::run::selection::Target;
use effect::{Effect, Theme};
use host::{Allowed, Host, Hosting};
use outbox::Outbox;
use panels::{Panel, PanelHeight};
use route::Route;
use suffix::Suffix;

/// The address of another page of the site, given relative to the site's root. The lab is one folder below that.
pub fn site_address(path: &str) -> String {
    if path.starts_with("http") { path.to_owned() } else { format!("../{path}") }
}

/// The lab's address without a fragment. `validation/` runs the same program, but its links should lead to `lab/`.
pub fn lab_base(address: &str) -> String {
    let page = address.split('#').next().unwrap_or_default();
    let root = page.trim_end_matches("index.html").strip_suffix("validation/");
    root.map_or_else(|| page.to_owned(), |root| format!("{root}lab/"))
}

pub struct Page {
    /// The lab's address without its fragment.
    pub base: String,
    /// Change it with [`Self::set_route`], which also sets the host.
    pub route: Route,
    pub hosting: Hosting,
    pub theme: Theme,
    pub shortcuts: bool,
    pub reduced_motion: bool,
    /// Whether the help dialog is open.
    pub help: bool,
    /// Whether the user has asked for the controls that the first screen leaves out, such as single steps and zoom buttons.
    pub all_controls: bool,
    /// The open tool panel.
    pub panel: Option<Panel>,
    pub panel_height: PanelHeight,
    /// The open view, which the run's address carries.
    pub(crate) view: Suffix,
}

impl Page {
    pub(crate) fn set_route(&mut self, route: Route) {
        (self.hosting.host, self.route) = (Host::of(&route), route);
    }

    pub fn allowed(&self) -> Allowed {
        self.hosting.allowed()
    }

    /// See [`Allowed::tools`].
    pub fn has_tools(&self) -> bool {
        self.allowed().tools
    }

    /// False while another page takes the lab's place.
    pub fn has_map(&self) -> bool {
        !matches!(self.hosting.host, Host::Page)
    }

    /// A scene offers no menu whose entries it would all refuse.
    pub(crate) fn has_menu(&self, target: Target) -> bool {
        let crashable = self.hosting.scene().and_then(|scene| scene.crashable_node);
        self.allowed().gestures || crashable.is_some_and(|node| target == Target::Endpoint(node.into()))
    }

    pub fn shows_all_controls(&self) -> bool {
        self.all_controls || !self.has_tools()
    }

    /// The code of the open assignment. Assignments are shown only in the lab, or on the page of a puzzle or an exercise.
    pub(crate) fn assignment(&self) -> Option<&str> {
        self.hosting.assignment.code.as_deref().filter(|_| self.allowed().panels || self.route.is_task_page())
    }

    /// Whether the instructor is setting up the open assignment.
    pub fn is_setting_up(&self) -> bool {
        self.assignment().is_some() && self.is_open(Panel::ASSIGNMENT)
    }

    /// The route that students get. An unedited assignment keeps the code that it was opened with.
    pub(crate) fn route_for_students(&self) -> Route {
        let code = self.hosting.assignment.code.as_deref().unwrap_or_default();
        let older = self.hosting.assignment.older_code.as_ref().filter(|[current, _]| current == code);
        Route::Assignment(older.map_or(code, |[_, older]| older).to_owned(), None)
    }

    /// Whether one of the instructor's two panels is open.
    pub fn is_teaching(&self) -> bool {
        self.is_open(Panel::ASSIGNMENT) || self.is_open(Panel::GRADING)
    }

    /// The terms and the starting cluster that limit a student's changes. A lecturer who sets up or presents isn't limited.
    pub(crate) fn rules(&self) -> Option<&(Terms, Scenario)> {
        let applies = self.assignment().is_some() && !self.is_teaching() && self.hosting.slide.is_none();
        self.hosting.assignment.rules.as_ref().filter(|_| applies)
    }

    /// The cluster that the students of the open assignment start with.
    pub fn assignment_start(&self) -> Option<&Scenario> {
        self.hosting.assignment.rules.as_ref().map(|(_, start)| start)
    }

    pub fn forbids(&self, permission: Permission) -> bool {
        self.rules().is_some_and(|(terms, _)| !terms.permits(permission))
    }

    /// See [`Terms::undo_side_effects`].
    pub(crate) fn undo_side_effects(&self, scenario: &mut Scenario) {
        if let Some((terms, start)) = self.rules() {
            terms.undo_side_effects(start, scenario);
        }
    }

    /// Whether the page is embedded in another one.
    pub fn is_embedded(&self) -> bool {
        self.hosting.is_part
            || matches!(self.hosting.host, Host::Embed | Host::Preview)
            || self.base.ends_with(EMBED_QUERY)
    }

    /// The full address of another page of the site. `None` if no other device can open it, as in the single file.
    pub fn public_address(&self, path: &str) -> Option<String> {
        let (root, _) = self.base.split('?').next()?.rsplit_once("/lab/")?;
        root.starts_with("http").then(|| format!("{root}/{path}"))
    }

    /// The full address of a route.
    pub fn address(&self, route: &Route) -> String {
        format!("{}{}", self.base, route.print())
    }

    pub fn toggle_all_controls(&mut self, out: &mut Outbox) {
        self.all_controls = !self.all_controls;
        out.push(Effect::Store("netsplit.tools", if self.all_controls { "all" } else { "few" }.to_owned()));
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

    pub fn is_open(&self, panel: Panel) -> bool {
        self.panel == Some(panel)
    }

    /// An assignment has no such table, because the table would open runs that its rules forbid.
    pub fn shows_all_modes(&self) -> bool {
        self.is_open(Panel::ALL_MODES) && self.allowed().panels && self.assignment().is_none()
    }

    /// Opens a panel and scrolls to it, because it may be off screen on a phone.
    pub fn open_panel(&mut self, panel: Panel, out: &mut Outbox) {
        self.panel = Some(panel);
        out.push(Effect::Show("panel"));
    }

    pub fn close_panel(&mut self, out: &mut Outbox) {
        self.panel = None;
        out.push(Effect::Show("stage"));
    }

    pub fn resize_panel(&mut self, height: PanelHeight, out: &mut Outbox) {
        self.panel_height = height;
        height.store(out);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Lab, Preferences};

    #[test]
    fn links_made_on_the_validation_page_lead_to_the_lab() {
        for page in ["lab/#/history", "validation/", "validation/index.html#/evidence"] {
            assert_eq!(lab_base(&format!("https://host/validation/{page}")), "https://host/validation/lab/");
        }
    }

    #[test]
    fn only_a_hosted_site_has_public_addresses() {
        let ticket = |base| Lab::new(base, "", &Preferences::default()).page().public_address("ticket.html");
        for base in ["https://host/lab/lab/", "https://host/lab/lab/index.html?from=/lab/"] {
            assert_eq!(ticket(base).as_deref(), Some("https://host/lab/ticket.html"));
        }
        assert_eq!(ticket("file:///lab/netsplit.html?lab/"), None);
    }
}
