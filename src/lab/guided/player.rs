//! Guided runs on the lab's cluster. [`netsplit_scenes`] decides what is said and what can be pressed. Here a press
//! starts runs, adds steps to their scripts and lets time pass. Only the gesture that a beat waits for does anything:
//! everything else can be done in the lab. Only while people have a task, they may do what they like.

use std::rc::Rc;

use netsplit_scenes::catalogue::progress;
use netsplit_scenes::cluster::{Guide, RunUpdate};
use netsplit_scenes::scene::read;
use netsplit_scenes::{Press, Scene};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::Time;

use crate::compare::Side;
use crate::guided::Visit;
use crate::page::effect::Effect;
use crate::page::route::Route;
use crate::shell::{Lab, Player, Tone};
use crate::texts;
use crate::units::SPEEDS;

pub(crate) const SCENES: &str = "lessons.txt";
/// How often the measures are updated while a run plays, in milliseconds.
const LOOK_EVERY_MS: f64 = 120.0;

impl Lab {
    /// Shows a guided run, as far as the visitor had got in it.
    pub(crate) fn open_scene(&mut self, slug: Option<&str>) {
        match self.player {
            Some(player) => (player.open)(self, slug),
            None if std::mem::replace(&mut self.chapter.fetching, true) => {}
            None => self.effects.push(Effect::Fetch(SCENES.to_owned())),
        }
    }

    fn open_fetched_scene(&mut self, slug: Option<&str>) {
        let found = self.chapter.scenes.iter().find(|scene| Some(scene.slug.as_str()) == slug).cloned();
        if slug.is_some() && found.is_none() {
            self.notice(Tone::Plain, texts::NO_SUCH_GUIDED_RUN);
        }
        let Some(scene) = found.or(self.chapter.scenes.first().cloned()) else { return };
        let is_there = self.chapter.visit.slug.as_ref() == Some(&scene.slug) && self.chapter.open().is_some();
        // A scene that was over starts again.
        let goes_on =
            |lab: &Self| lab.chapter.open().is_some_and(|(scene, guide)| !guide.dialogue(scene).is_over());
        // A class sees it from its beginning.
        if self.present.on || !(is_there || self.bring_back_latest(Some(&scene.slug)) && goes_on(self)) {
            self.leave_behind();
            self.start_scene(&scene);
        }
        self.show_through_eyes();
    }

    /// Brings back the lab's own run. If there was none, the guided run goes on in the lab, and a copy of it stays as
    /// it is.
    pub(crate) fn leave_chapter(&mut self) {
        if self.chapter.visit.slug.is_some() && !self.bring_back_latest(None) {
            self.lend();
        }
    }

    pub fn open_in_lab(&mut self) {
        self.lend();
        self.tell_address();
    }

    fn lend(&mut self) {
        self.leave_behind();
        self.chapter.lent = Some((self.saved.open(), self.touched()));
    }

    /// Takes in the guided runs once they are fetched, and shows the one that the address names.
    pub fn take_scenes(&mut self, text: Option<&str>) {
        self.chapter.fetching = false;
        match text.map(read::unpack) {
            Some(Ok(scenes)) => {
                let here = scenes.into_iter().filter(|scene| !scene.beats.is_empty());
                self.chapter.scenes = here.map(Rc::new).collect();
                self.player =
                    Some(Player { open: Self::open_fetched_scene, follow: Self::follow_fetched_scene });
            }
            Some(Err(problems)) => {
                let problem = problems.first().map(ToString::to_string).unwrap_or_default();
                self.notice(Tone::Bad, texts::guided_runs_unreadable(&problem));
            }
            None => self.notice(Tone::Bad, texts::GUIDED_RUNS_NOT_LOADED),
        }
        if let Route::Chapter { slug, .. } = self.page.route.clone()
            && !self.chapter.scenes.is_empty()
        {
            self.open_scene(slug.as_deref());
        }
    }

    fn start_scene(&mut self, scene: &Rc<Scene>) {
        self.chapter.visit = Visit { slug: Some(scene.slug.clone()), guide: Guide::default() };
        match self.chapter.visit.guide.runs(scene) {
            Ok(runs) => _ = self.begin_runs(runs),
            Err(problems) => self.complain(&problems),
        }
        self.clock.playing = false;
    }

    fn begin_runs(&mut self, runs: Vec<netsplit_scenario::Scenario>) -> bool {
        self.example = None;
        let mut runs = runs.into_iter();
        if !runs.next().is_some_and(|run| self.replace(run, |_| {})) {
            return false;
        }
        match runs.next().map(|second| self.run.beside(second)) {
            Some(Ok(second)) => self.put_beside(second),
            Some(Err(problems)) => self.complain(&problems),
            None => {}
        }
        true
    }

    pub fn go_on(&mut self, press: Press) {
        let Some((scene, _)) = self.chapter.open() else { return };
        let scene = Rc::clone(scene);
        if press == Press::Next {
            let next = self.chapter.scenes.iter().skip_while(|other| other.slug != scene.slug).nth(1);
            let next = if scene.next_scene.is_empty() {
                next.map(|next| &next.slug)
            } else {
                Some(&scene.next_scene)
            };
            if let Some(slug) = next.cloned() {
                let address = Route::Chapter { number: 1, slug: Some(slug) }.print();
                self.effects.push(Effect::Address(address.clone()));
                self.navigate(&address);
            }
            return;
        }
        match self.chapter.visit.guide.press(&scene, press) {
            Ok(Some(turn)) => self.take_turn(&scene, turn),
            Ok(None) => {}
            Err(problems) => self.complain(&problems),
        }
        self.show_through_eyes();
        let said = self.chapter.visit.guide.dialogue(&scene).sentence();
        self.say(said);
    }

    fn take_turn(&mut self, scene: &Scene, turn: RunUpdate) {
        if turn.rewinds {
            let from = self.chapter.visit.guide.starts_at();
            self.on_each_side(|lab| {
                lab.run.session.seek(from, u64::MAX);
                lab.rewritten();
            });
        } else {
            if !turn.runs.is_empty() && !self.begin_runs(turn.runs) {
                return;
            }
            for action in &turn.actions {
                self.on_each_side(|lab| {
                    if let Err(problem) = lab.run.session.do_step(action.clone()) {
                        lab.complain(&[problem]);
                    }
                    lab.refresh();
                });
            }
            self.chapter.visit.guide.begin(scene, self.run.session.now());
        }
        self.play_at(turn.speed);
        self.clock.playing = true;
    }

    pub(crate) fn on_each_side(&mut self, what: impl Fn(&mut Self)) {
        self.on_side(Side::A, &what);
        if self.is_comparing() {
            self.on_side(Side::B, &what);
        }
    }

    /// Chooses the speed nearest to this one, in seconds of the run per second.
    pub(crate) fn play_at(&mut self, speed: f64) {
        let wanted = speed * 1e9;
        let off = |index: &usize| (libm::log(SPEEDS[*index].0 as f64 / wanted).abs() * 1e6) as u64;
        self.clock.speed = (0..SPEEDS.len()).min_by_key(off).unwrap_or(0);
    }

    /// Shows only what the node sees that the beat names.
    fn show_through_eyes(&mut self) {
        let beat = self.chapter.open().and_then(|(scene, guide)| guide.viewpoint(scene));
        let guided = self.page.route.is_chapter();
        self.on_each_side(|lab| {
            let attention = &mut lab.run.ground.attention;
            (attention.eyes, attention.guided) = (beat.filter(|_| guided), guided);
            lab.refresh();
        });
    }

    /// Lets the open scene measure its runs, now and then while they play.
    pub(crate) fn follow_scene(&mut self) {
        if let Some(player) = self.player {
            (player.follow)(self);
        }
    }

    fn follow_fetched_scene(&mut self) {
        let Some((scene, guide)) = self.chapter.open() else { return };
        if !self.page.route.is_chapter() || guide.runs_until().is_none() || self.run.session.is_replaying() {
            return;
        }
        let (scene, now) = (Rc::clone(scene), self.run.session.now());
        let mut ends = self.chapter.visit.guide.advance_to(now);
        if !ends && self.clock.clock_ms - self.chapter.looked_ms < LOOK_EVERY_MS {
            return;
        }
        self.chapter.looked_ms = self.clock.clock_ms;
        let mut guide = std::mem::take(&mut self.chapter.visit.guide);
        guide.measure(&scene, &mut self.run.session, false);
        if self.is_comparing() {
            self.on_side(Side::B, |lab| guide.measure(&scene, &mut lab.run.session, true));
        }
        ends |= guide.check_task(&scene);
        let talk = guide.dialogue(&scene);
        let (sentence, is_over) = (talk.sentence(), talk.is_over());
        drop(talk);
        self.chapter.visit.guide = guide;
        if ends {
            self.clock.playing = false;
            self.say(sentence);
        }
        if is_over && !self.chapter.played.contains(&scene.slug) {
            self.chapter.played.push(scene.slug.clone());
            self.effects.push(Effect::Store(progress::STORAGE_KEY, self.chapter.played.join(" ")));
        }
    }

    /// Adds the scenes that the browser remembers as played. Other tabs add to the list too.
    pub fn take_played(&mut self, stored: &str, once: &str) {
        let mut names = progress::read(stored, once);
        names.extend(std::mem::take(&mut self.chapter.played));
        for name in names {
            if !self.chapter.played.contains(&name) {
                self.chapter.played.push(name);
            }
        }
    }

    /// How far the runs may play now: to the end of the beat.
    pub(crate) fn scene_limit(&self, target: Time) -> Time {
        let open = self.chapter.open().filter(|_| self.page.route.is_chapter());
        match open.map(|(_, guide)| guide.runs_until()) {
            Some(Some(until)) => target.min(until.max(self.run.session.now())),
            // It waits for a press.
            Some(None) => self.run.session.now(),
            None => target,
        }
    }

    /// Whether a gesture may change the run. In a guided run, the one that the beat waits for presses its button, and
    /// all others do nothing.
    pub(crate) fn is_free(&mut self, gesture: &Action) -> bool {
        if !self.page.route.is_chapter() {
            return true;
        }
        let Some((scene, guide)) = self.chapter.open() else { return false };
        if guide.is_task(scene) {
            return true;
        }
        if guide.pending_actions(scene).iter().any(|wanted| answers(gesture, wanted)) {
            self.go_on(Press::Go);
        } else if guide.runs_until().is_none() {
            self.notice(Tone::Plain, texts::FOLLOW_THE_BUTTONS);
        }
        false
    }
}

/// Whether a gesture does what the beat asks for: cutting one of several links is enough, and a move may go anywhere.
fn answers(gesture: &Action, wanted: &Action) -> bool {
    let parts = |a: &Endpoint, b: &Endpoint| match wanted {
        Action::Cut(c, d) | Action::CutOneWay(c, d) => (a.min(b), a.max(b)) == (c.min(d), c.max(d)),
        Action::Isolate(endpoint) => a == endpoint || b == endpoint,
        Action::Partition(groups) => {
            let side = |endpoint: &Endpoint| groups.iter().position(|group| group.contains(endpoint));
            side(a) != side(b)
        }
        _ => false,
    };
    let stops = |node: &NodeId| matches!(wanted, Action::Crash(other) | Action::CrashUnsynced(other) | Action::Wipe(other) if other == node);
    match gesture {
        Action::Cut(a, b) | Action::CutOneWay(a, b) => parts(a, b),
        Action::Crash(node) | Action::CrashUnsynced(node) | Action::Wipe(node) => stops(node),
        Action::Heal(..) | Action::HealAll => matches!(wanted, Action::Heal(..) | Action::HealAll),
        Action::Move(endpoint, _) => matches!(wanted, Action::Move(other, _) if other == endpoint),
        _ => gesture == wanted,
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use netsplit_scenes::scene::{BET, Cue, Stage};

    use super::*;
    use crate::Preferences;
    use crate::compare::To;

    /// The most words and buttons at a time.
    const WORDS: usize = 25;
    const CONTROLS: usize = 6;

    fn open(slug: &str) -> Lab {
        let mut lab =
            Lab::new("https://example.org/", &format!("#/chapter/1/{slug}"), &Preferences::default());
        let effects = lab.tick(0.0, &mut || true);
        assert!(effects.contains(&Effect::Fetch(SCENES.to_owned())));
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/scenes");
        let text = read::pack(&folder, Stage::Cluster).unwrap_or_else(|problems| panic!("{problems:?}"));
        lab.does(To::Page, &|lab| lab.take_scenes(Some(&text)));
        lab
    }

    fn watch(lab: &mut Lab) {
        for _ in 0..20_000 {
            if !lab.clock.playing && !lab.clock.rebuilding {
                return;
            }
            lab.tick(50.0, &mut || true);
        }
        panic!("it never stops");
    }

    /// The sentence, the buttons, and whether the scene is over.
    fn offered(lab: &Lab) -> (String, Vec<Press>, bool) {
        let (scene, guide) = lab.chapter.open().expect("a scene is open");
        let talk = guide.dialogue(scene);
        let buttons = talk.buttons(Vec::new());
        let (sentence, place) = (talk.sentence(), &scene.slug);
        let words = sentence.split_whitespace().count();
        assert!((1..=WORDS).contains(&words), "{place}: {words} words in {sentence:?}");
        assert!(buttons.len() <= CONTROLS && !sentence.contains(['{', '}']), "{place}: {sentence:?}");
        (sentence, buttons.iter().map(|button| button.press).collect(), talk.is_over())
    }

    #[test]
    fn every_guided_run_can_be_walked_by_its_buttons_and_keeps_its_claims() {
        for scene in open("").chapter.scenes {
            for choice in 0..2 {
                let mut lab = open(&scene.slug);
                while !offered(&lab).2 {
                    let (sentence, ways, _) = offered(&lab);
                    let ways: Vec<Press> = ways.into_iter().filter(|press| *press != Press::Again).collect();
                    // Tries every setting before the scene goes on.
                    let tries = ways.iter().filter(|press| matches!(press, Press::Try(_))).count();
                    let press = match ways.first() {
                        Some(Press::Answer(_)) => ways[choice % ways.len()],
                        Some(_) if tries > 0 => ways[choice % tries],
                        Some(press) => *press,
                        None => panic!("{}: nothing to press at {sentence:?}", scene.slug),
                    };
                    lab.does(To::Page, &|lab| lab.go_on(press));
                    watch(&mut lab);
                }
                let (_, guide) = lab.chapter.open().expect("a scene is open");
                let talk = guide.dialogue(&scene);
                for claim in scene.beats.iter().flat_map(|beat| &beat.claims) {
                    let mut measured = Vec::new();
                    claim.measures(&mut |measure| {
                        measured.push((measure.to_string(), (talk.measured)(measure)));
                    });
                    assert!(talk.holds(claim), "{}: {measured:?}", scene.slug);
                }
                for text in &scene.why {
                    let told = talk.render(text);
                    assert!(!told.contains(['{', '…']), "{}: {told}", scene.slug);
                }
                assert!(lab.chapter.played.contains(&scene.slug), "{}", scene.slug);
            }
        }
    }

    #[test]
    fn of_the_answers_to_a_bet_the_run_makes_one_right() {
        for scene in open("").chapter.scenes {
            let bets = scene.beats.iter().filter(|beat| matches!(beat.cue, Cue::Bet(_))).count();
            let told =
                scene.beats.iter().filter(|beat| beat.say.iter().any(|say| say.text.contains(BET))).count();
            assert!(bets > 0 && bets == told, "{}: {bets} bets, told {told} times", scene.slug);
        }
    }
}
