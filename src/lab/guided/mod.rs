//! The guided runs, and how far the visitor has got in the open one.

pub mod player;

use std::rc::Rc;

use netsplit_scenes::Scene;
use netsplit_scenes::cluster::Guide;

use crate::charts::formula_plot::{Plot, curves};

/// With more machines than this, the stage leaves out details.
const CROWD: usize = 12;

#[derive(Default)]
pub struct Chapter {
    /// Empty until they are fetched.
    pub scenes: Vec<Rc<Scene>>,
    pub(crate) fetching: bool,
    pub(crate) visit: Visit,
    /// A guided run that goes on in the lab, with the number of its changes by then. Until somebody changes it there,
    /// it is not the lab's own run.
    pub(crate) lent: Option<(u64, u64)>,
    pub played: Vec<String>,
    pub(crate) looked_ms: f64,
}

/// How far the visitor has got in a guided run. It is saved with the run; a run of the lab has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Visit {
    pub(crate) slug: Option<String>,
    pub(crate) guide: Guide,
}

impl Chapter {
    pub fn open(&self) -> Option<(&Rc<Scene>, &Guide)> {
        let scene = self.scenes.iter().find(|scene| Some(&scene.slug) == self.visit.slug.as_ref())?;
        self.visit.guide.fits(scene).then_some((scene, &self.visit.guide))
    }

    pub fn is_crowded(&self) -> bool {
        self.open().is_some_and(|(scene, _)| scene.names.nodes.len() > CROWD)
    }

    /// What the beats measured so far, beside its formula, if the scene has such a chart and a point is known.
    pub fn plot(&self) -> Option<Plot> {
        let (scene, guide) = self.open()?;
        let talk = guide.dialogue(scene);
        // Before the bet it would give the answer away.
        talk.is_past_bet().then_some(())?;
        let number =
            |measure: &_| guide.is_settled(scene, measure).then(|| (talk.measured)(measure)?.number())?;
        let plot = curves(scene.curves.as_ref()?, &|sum| sum.value(&number));
        (plot.taken > 0).then_some(plot)
    }
}
