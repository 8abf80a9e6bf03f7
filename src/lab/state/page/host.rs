//! Says who hosts the lab, and what that allows. Hosts combine: a slide presents a run, a scene or an assignment.
//!
//! The route decides the [`Host`], and only `teach` sets the rest. The other folders ask for an [`Allowed`].

use netsplit_gradebook::assignment::Terms;
use netsplit_scenario::Scenario;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, NodeId, SiteId};

use super::route::Route;

#[derive(Default)]
pub enum Host {
    #[default]
    Lab,
    /// A run in another site's page.
    Embed,
    /// A guided scene.
    Scene(SceneMode),
    /// A page without the map, such as a puzzle or the history checker.
    Page,
    /// A second lab, which plays a row of a view on the first lab's map.
    Preview,
}

impl Host {
    pub(crate) fn of(route: &Route) -> Self {
        match route {
            Route::Embed(..) => Self::Embed,
            Route::Chapter { .. } => Self::Scene(SceneMode::default()),
            Route::Evidence | Route::History => Self::Page,
            _ if route.is_task_page() => Self::Page,
            _ => Self::Lab,
        }
    }
}

#[derive(Default)]
pub struct Hosting {
    pub host: Host,
    /// Whether the lab plays one part of a scene, in a frame of that scene's page.
    pub is_part: bool,
    /// `None` outside a presentation.
    pub(crate) slide: Option<SlideMode>,
    pub(crate) assignment: AssignmentMode,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Allowed {
    /// The tabs, the sentence above the map, and the buttons that open and close views.
    pub tools: bool,
    /// Panels, a second run, and opening other runs. A slide has these too.
    pub panels: bool,
    /// Anything that shows what a fault has done.
    pub results: bool,
    /// A headline in the result's column. A slide's captions may tell the story instead.
    pub headline: bool,
    /// Comparing the design with other designs.
    pub designs: bool,
    /// Watching a key.
    pub values: bool,
    /// Roles, load and latency on the map, and changes of the nodes and shards. A scene leaves out what it doesn't explain.
    pub details: bool,
    /// Otherwise a scene accepts only the gestures that it is waiting for.
    pub gestures: bool,
    /// Whether the user controls playback. A scene or a presentation has its own stops.
    pub playback: bool,
    /// Notices and captions that report no problem.
    pub remarks: bool,
    /// Storing and undoing the user's own work, and leaving for another page.
    pub own_work: bool,
}

impl Hosting {
    pub fn allowed(&self) -> Allowed {
        let (scene, is_slide, slide) = (self.scene(), self.slide.is_some(), self.slide.unwrap_or_default());
        let panels = matches!(self.host, Host::Lab);
        let has_own_run = panels || matches!(self.host, Host::Embed);
        let results = scene.is_none() && !slide.hides_results;
        let headline = results && !slide.has_captions;
        Allowed {
            tools: panels && !is_slide,
            panels,
            results,
            headline,
            designs: has_own_run && headline,
            values: has_own_run && !is_slide || slide.watches_key || scene.is_some_and(|one| one.watches_key),
            details: scene.is_none(),
            gestures: scene.is_none_or(|scene| scene.allows_gestures),
            playback: (has_own_run || matches!(self.host, Host::Preview)) && !is_slide,
            remarks: !is_slide,
            own_work: !is_slide,
        }
    }

    pub fn scene(&self) -> Option<&SceneMode> {
        if let Host::Scene(scene) = &self.host { Some(scene) } else { None }
    }

    /// Does nothing unless a scene is the host.
    pub(crate) fn set_scene(&mut self, mode: SceneMode) {
        if let Host::Scene(scene) = &mut self.host {
            *scene = mode;
        }
    }
}

/// The open guided scene's effect on the map.
#[derive(Default)]
pub struct SceneMode {
    /// The user has a task, so every gesture is allowed.
    pub(crate) allows_gestures: bool,
    /// The site that the user has been asked to drag.
    pub(crate) movable_site: Option<SiteId>,
    /// The node that the user may crash, which takes its menu.
    pub(crate) crashable_node: Option<NodeId>,
    pub(crate) watches_key: bool,
    /// The beat is about latency, so the map marks the round trip that writes wait for.
    pub(crate) shows_limit: bool,
    /// The clients have buttons only for the requests that the scene is waiting for.
    pub(crate) requests: Vec<(ClientId, Call)>,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct SlideMode {
    /// The class is still predicting the result.
    pub(crate) hides_results: bool,
    /// The nodes' rates and queues may be the answer to the question.
    pub(crate) hides_load: bool,
    pub(crate) hides_map: bool,
    /// Captions tell the story, in place of the result's column.
    pub(crate) has_captions: bool,
    /// The slide's link names a key to watch. Lists from before slides had a view never watch one.
    pub(crate) watches_key: bool,
}

type CheckRules = fn(&Terms, &Scenario, Scenario) -> Result<Scenario, String>;

/// The rest outlasts `code`, because Undo may reopen the assignment.
#[derive(Default)]
pub(crate) struct AssignmentMode {
    /// The code of the open assignment.
    pub(crate) code: Option<String>,
    /// Today's code of an assignment, and the code in an older format that it was opened with.
    pub(crate) older_code: Option<[String; 2]>,
    /// Its terms and its starting cluster, if it is a design.
    pub(crate) rules: Option<(Terms, Scenario)>,
    /// The check of a student's cluster against the rules. It is a pointer, so that the first download doesn't contain it.
    pub(crate) check_rules: Option<CheckRules>,
    /// If it is a puzzle, the link of the student's run.
    pub(crate) puzzle_run: Option<String>,
}
