//! A “Break it” puzzle without the rest of its scene, as an assignment uses it.

use std::rc::Rc;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};

use super::DiagramPlayer;
use super::setup::Drags;
use crate::player::bundle::COURSE;
use crate::player::playthrough::Performer;
use crate::scene::Scene;

/// Far more than a diagram has arrows. It limits the work for a forged submission.
const MOST_EDITS: usize = 100;

pub struct Puzzle {
    /// The caption that explains which rule is missing.
    pub introduction: String,
    /// At the beat with the goal, before any edit.
    start: DiagramPlayer,
}

impl Puzzle {
    /// `None` if the scene has no puzzle.
    pub fn new(scene: Scene) -> Option<Self> {
        let beats = scene.beats.len();
        let mut start = DiagramPlayer::start(Rc::new(scene), &COURSE).ok()?;
        start.settle();
        let introduction = start.sentence();
        for _ in 0..2 * beats {
            if start.setup().is_puzzle {
                return Some(Self { introduction, start });
            }
            let press = start.dialogue().next_press(&start.buttons())?;
            start.press(press);
            start.settle();
        }
        None
    }

    pub fn start(&self) -> &DiagramPlayer {
        &self.start
    }

    /// Replays a submitted run. `None` if it differs from the puzzle in a way that the diagram doesn't offer.
    pub fn play(&self, run: &Scenario) -> Option<DiagramPlayer> {
        let given = self.start.scenario();
        let is_same_cluster =
            (&run.protocol, &run.nodes, &run.clients) == (&given.protocol, &given.nodes, &given.clients);
        if !is_same_cluster || run.script.len() > given.script.len() + MOST_EDITS {
            return None;
        }
        let mut others: Vec<&Step> = run.script.iter().filter(|step| !edits_a_message(step)).collect();
        for (index, step) in given.script.iter().enumerate().filter(|(_, step)| !edits_a_message(step)) {
            let is_it =
                |own: &&Step| own.action == step.action && (own.at == step.at || self.can_move(index, own));
            others.remove(others.iter().position(is_it)?);
        }
        others.is_empty().then(|| self.start.with_script(run.script.clone()))?
    }

    fn can_move(&self, index: usize, moved: &Step) -> bool {
        let setup = self.start.setup();
        setup.handles.iter().any(|handle| {
            let range = handle.range.0.max(setup.scope.from)..=handle.range.1.min(setup.view.to);
            handle.drags == Drags::Step(index) && range.contains(&moved.at)
        })
    }
}

fn edits_a_message(step: &Step) -> bool {
    matches!(step.action, StepAction::EditMessage { nth: Some(_), .. })
}
