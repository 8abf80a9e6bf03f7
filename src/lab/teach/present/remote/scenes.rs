//! Drives a scene or a guided scene with the remote control, by pressing its buttons until it has finished.

use netsplit_content::Press;
use netsplit_content::catalogue::slide::SCENE;

use super::BOUNCE_MS;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::teach::guided::Guided;
use crate::teach::guided::steps::can_go_back;
use crate::teach::present::list::{Kind, Slide};
use crate::teach::present::{Present, Step};

const NUMBERS: [&str; 5] = ["1", "2", "3", "4", "5"];
/// More presses than any guided scene needs to reach its end.
const MOST_PRESSES: usize = 200;

impl Present {
    pub fn is_scene_shown(&self) -> bool {
        matches!(self.kind(), Kind::Scene(_) | Kind::Guided(_))
    }

    pub(super) fn is_scene_finished(&self, workspace: &Workspace, guided: &Guided) -> bool {
        match (self.kind(), guided.current(workspace)) {
            (Kind::Scene(_), _) => self.showing.is_scene_finished,
            (_, Some((scene, guide))) => {
                let dialogue = guide.dialogue(scene);
                dialogue.is_finished(&dialogue.buttons(Vec::new()))
            }
            // If it could not be loaded, the lesson continues without it.
            (_, None) => !guided.is_fetching(),
        }
    }

    /// Called when the scenes page reports whether its scene has finished.
    pub fn set_scene_finished(&mut self, is_finished: bool) {
        self.showing.is_scene_finished = is_finished;
    }

    /// Called when the scene's page reports whether its scene has a step to go back to.
    pub fn set_scene_begun(&mut self, has_begun: bool) {
        self.showing.can_scene_go_back = has_begun;
        self.step = if has_begun { Step::Revealed } else { self.first_step() };
    }

    /// Called when the scene's page reports that its scene is a guided one. A pasted address doesn't tell.
    pub fn show_as_guided(&mut self, workspace: &mut Workspace, guided: &mut Guided, address: &str) {
        let scene =
            Slide::of_scene(address, String::new()).filter(|slide| matches!(slide.kind(), Kind::Guided(_)));
        if let Some((at, scene)) = self.at.filter(|at| *at < self.list.len()).zip(scene) {
            if self.is_from_link {
                self.list[at].code = scene.code;
            } else {
                self.change_entry(&mut workspace.out, at, |slide| slide.code = scene.code);
            }
            let step = if self.showing.skips_to_end { Step::Revealed } else { Step::Hidden };
            self.show_entry(workspace, guided, at, step);
            self.skip_guided_scene(workspace, guided);
        }
    }

    /// Points a slide at its scene's page, if the scene no longer plays in the lab. Returns whether it did.
    pub(super) fn update_moved_scene(&mut self, guided: &Guided, index: usize) -> bool {
        let Some(slide) = self.list.get_mut(index) else { return false };
        let Kind::Guided(id) = slide.kind() else { return false };
        let has_moved = guided.has_moved(id);
        if has_moved {
            slide.code = [SCENE, id].concat();
        }
        has_moved
    }

    /// Called when a scene's page is ready for keys, and when the guided scenes have been fetched.
    pub fn on_scene_loaded(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        if let Some(at) = self.at
            && self.on
            && self.update_moved_scene(guided, at)
        {
            let step = if self.showing.skips_to_end { Step::Revealed } else { Step::Hidden };
            return self.show_entry(workspace, guided, at, step);
        }
        if matches!(self.kind(), Kind::Scene(_)) && std::mem::take(&mut self.showing.skips_to_end) {
            self.showing.scene_keys.push("End");
        }
        self.skip_guided_scene(workspace, guided);
    }

    /// Plays the guided scene that the lecturer has gone back into, so that each of its steps can be gone back to.
    pub(super) fn skip_guided_scene(&mut self, workspace: &mut Workspace, guided: &mut Guided) {
        let is_loaded = matches!(self.kind(), Kind::Guided(_)) && guided.current(workspace).is_some();
        if !is_loaded || !std::mem::take(&mut self.showing.skips_to_end) {
            return;
        }
        for _ in 0..MOST_PRESSES {
            if let Some(until) = guided.current(workspace).and_then(|(_, guide)| guide.runs_until()) {
                for &side in workspace.runs.sides() {
                    workspace.runs[side].session.seek(until, u64::MAX);
                    workspace.refresh(side);
                }
                guided.measure(workspace);
                workspace.synchronize(Side::A);
            }
            if self.is_scene_finished(workspace, guided) {
                break;
            }
            self.click_in_scene(workspace, guided, None);
        }
        self.showing.bets_until_ms = None;
    }

    /// Goes back one step. Returns false if no scene is shown, or if it has no earlier step.
    pub(super) fn go_back_in_scene(&mut self, workspace: &mut Workspace, guided: &Guided) -> bool {
        match self.kind() {
            Kind::Scene(_) if self.showing.can_scene_go_back => self.showing.scene_keys.push("PageUp"),
            Kind::Guided(_) if can_go_back(workspace) => {
                guided.previous_step(workspace);
                self.step = if can_go_back(workspace) { Step::Revealed } else { self.first_step() };
            }
            _ => return false,
        }
        true
    }

    /// Advances the scene, or presses the button with this index.
    pub(super) fn click_in_scene(
        &mut self,
        workspace: &mut Workspace,
        guided: &Guided,
        button: Option<usize>,
    ) {
        if let Kind::Scene(_) = self.kind() {
            return self.showing.scene_keys.push(button.map_or("PageDown", |place| NUMBERS[place]));
        }
        let Some((scene, guide)) = guided.current(workspace) else { return };
        self.step = Step::Revealed;
        let press = {
            let dialogue = guide.dialogue(scene);
            let buttons = dialogue.buttons(Vec::new());
            button
                .map_or(dialogue.next_press(&buttons), |place| buttons.get(place).map(|button| button.press))
        };
        match press {
            // The list decides what comes next, not the chapter.
            Some(Press::Next) | None => {}
            Some(press) => _ = guided.press(workspace, press),
        }
        let asks = guided.current(workspace).is_some_and(|(scene, guide)| {
            let buttons = guide.dialogue(scene).buttons(Vec::new());
            buttons.iter().any(|button| matches!(button.press, Press::Answer(_)))
        });
        self.showing.bets_until_ms = asks.then_some(workspace.clock.clock_ms + BOUNCE_MS);
    }
}
