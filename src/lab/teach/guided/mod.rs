//! Guided scenes that play on the lab's cluster.

pub mod column;
mod gestures;
pub mod player;
pub mod steps;
pub(crate) mod texts;

use std::rc::Rc;

use netsplit_content::Scene;
use netsplit_content::cluster::Guide;
use netsplit_sim::action::Action;

use crate::inspect::charts::formula_plot::{Plot, curves};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::saved_runs::SceneProgress;

/// With more nodes than this, the map fades its links.
const CROWD: usize = 12;

#[derive(Default)]
pub struct Guided {
    /// Empty until they are fetched.
    scenes: Vec<Rc<Scene>>,
    /// The ids of scenes that now play on a page of their own, separated by spaces.
    moved_ids: String,
    is_fetching: bool,
    /// Set once the scenes are fetched.
    player: Option<Player>,
    /// The slugs of the scenes that were played to their end during this visit.
    played: Vec<String>,
    measured_ms: f64,
}

/// The code that plays scenes is reached only through these pointers, so the lab's first download doesn't contain it.
#[derive(Clone, Copy)]
struct Player {
    open: fn(&mut Guided, &mut Workspace, Option<&str>),
    measure: fn(&mut Guided, &mut Workspace),
    on_blocked_gesture: fn(&Guided, &mut Workspace, &Action),
}

impl Guided {
    /// The scene that the open run belongs to, and the progress in it.
    pub fn current<'a>(&'a self, workspace: &'a Workspace) -> Option<(&'a Rc<Scene>, &'a Guide)> {
        let SceneProgress { slug, guide } = &workspace.scene;
        let scene = self.scenes.iter().find(|scene| Some(&scene.slug) == slug.as_ref())?;
        // A stored run can be from before the scene was rewritten.
        let has_its_run = workspace.runs[Side::A].session.scenario().title == scene.title;
        (has_its_run && guide.fits(scene)).then_some((scene, guide))
    }

    /// Like [`Self::current`], but only while the scene's page is shown.
    pub fn shown<'a>(&'a self, workspace: &'a Workspace) -> Option<(&'a Rc<Scene>, &'a Guide)> {
        self.current(workspace).filter(|_| workspace.page.hosting.scene().is_some())
    }

    pub fn scenes(&self) -> &[Rc<Scene>] {
        &self.scenes
    }

    pub fn played(&self) -> &[String] {
        &self.played
    }

    pub(crate) fn has_moved(&self, id: &str) -> bool {
        self.moved_ids.split(' ').any(|moved| moved == id) && self.scenes.iter().all(|scene| scene.slug != id)
    }

    pub(crate) fn is_fetching(&self) -> bool {
        self.is_fetching
    }

    pub fn is_crowded(&self, workspace: &Workspace) -> bool {
        self.shown(workspace).is_some() && workspace.runs[Side::A].names.nodes.len() > CROWD
    }

    /// The names of the meters that the scene asks for. No single node knows what they measure.
    pub fn meters<'a>(&'a self, workspace: &'a Workspace) -> &'a [String] {
        let shown = self.shown(workspace).filter(|_| workspace.runs[Side::A].viewpoint.is_none());
        shown.map_or(&[], |(scene, _)| &scene.meters)
    }

    /// The chart of the beats' measurements and their formula. `None` if the scene has no such chart, or no point is known yet.
    pub fn plot(&self, workspace: &Workspace) -> Option<Plot> {
        let (scene, guide) = self.current(workspace)?;
        let dialogue = guide.dialogue(scene);
        // Before the user's prediction, it would give the answer away.
        dialogue.is_past_bet().then_some(())?;
        let number =
            |measure: &_| guide.is_settled(scene, measure).then(|| (dialogue.measured)(measure)?.number())?;
        let plot = curves(scene.curves.as_ref()?, &|expression| expression.value(&number));
        (plot.taken > 0).then_some(plot)
    }
}
