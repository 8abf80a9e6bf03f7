//! Plays a guided run without the lab, so that the same tests cover every stage.

use std::rc::Rc;

use netsplit_scenario::Session;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::StepAction;

use crate::cluster::{Guide, RunSetup, RunUpdate};
use crate::dialogue::Dialogue;
use crate::{Bundle, Button, Performer, Press, Scene};

pub(super) struct ClusterPlayer {
    scene: Rc<Scene>,
    guide: Guide,
    sessions: Vec<Session>,
}

impl ClusterPlayer {
    fn apply(&mut self, setup: RunSetup, actions: &[StepAction]) {
        if !setup.runs.is_empty() {
            self.sessions =
                setup.runs.iter().map(|run| Session::new(run.clone()).expect("a valid run")).collect();
        }
        for session in &mut self.sessions {
            for action in setup.missing_actions(session).iter().chain(actions) {
                session.edit().do_step(action.clone()).expect("a valid action");
            }
        }
    }
}

impl Performer for ClusterPlayer {
    fn new(scene: Rc<Scene>, _: &'static Bundle) -> Self {
        let mut player = Self { scene, guide: Guide::default(), sessions: Vec::new() };
        player.apply(player.guide.setup(&player.scene).expect("a valid scene"), &[]);
        player
    }

    fn dialogue(&self) -> Dialogue<'_> {
        self.guide.dialogue(&self.scene)
    }

    fn sentence(&self) -> String {
        self.dialogue().sentence()
    }

    fn buttons(&self) -> Vec<Button> {
        self.dialogue().buttons(Vec::new())
    }

    fn press(&mut self, press: Press) -> bool {
        match self.guide.press(&self.scene, press).expect("a valid scene") {
            Some(RunUpdate::Show(setup)) => self.apply(setup, &[]),
            Some(RunUpdate::Play { setup, actions, .. }) => {
                self.apply(setup, &actions);
                self.guide.begin(&self.scene, self.sessions[0].now());
            }
            Some(RunUpdate::SkipTo(_) | RunUpdate::Replay { .. }) => self.skip(),
            None => return false,
        }
        true
    }

    fn tick(&mut self, _: f64) -> Option<f64> {
        None
    }

    fn skip(&mut self) {
        let Some(end) = self.guide.runs_until() else { return };
        for (index, session) in self.sessions.iter_mut().enumerate() {
            session.seek(end, u64::MAX);
            self.guide.measure(&self.scene, session, index == 1);
        }
        self.guide.advance_to(end);
    }

    fn settle(&mut self) {
        self.skip();
    }

    fn link(&self) -> Option<String> {
        let session = &self.sessions[0];
        link::encode(&SharedRun { scenario: session.scenario().clone(), until: session.now(), hash: None })
            .ok()
    }
}
