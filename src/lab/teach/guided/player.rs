//! Plays a guided scene. [`netsplit_content`] decides the captions and the buttons. Here a button starts runs, adds steps to their
//! scripts and lets time pass.

use std::rc::Rc;

use netsplit_content::cluster::{Guide, RunSetup, RunUpdate};
use netsplit_content::scene::pack;
use netsplit_content::{Press, Scene};
use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use super::{Guided, Player, column, gestures, texts};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::page::outbox::Tone;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::run::time_scale;
use crate::state::workspace::Workspace;
use crate::state::workspace::earlier_step::EarlierStep;
use crate::state::workspace::saved_runs::SceneProgress;

pub(crate) const SCENES: &str = "lessons.txt";
/// Not a key of the browser's storage: the page adds an id that is stored under it to the reader's progress.
pub const ADD_PLAYED: &str = "add-played";
/// How often the measurements are updated while a run plays, in milliseconds.
const MEASURE_EVERY_MS: f64 = 120.0;

impl Guided {
    /// Opens or leaves a scene after the address has changed. Returns to the lab's own run if there is one. Otherwise the
    /// scene's run continues in the lab.
    pub(crate) fn follow_route(&mut self, workspace: &mut Workspace) {
        if let Route::Chapter { slug, .. } = workspace.page.route.clone() {
            self.open(workspace, slug.as_deref());
        } else if workspace.page.allowed().panels
            && workspace.scene.slug.is_some()
            && !workspace.restore_latest(None)
        {
            workspace.borrow_scene_run();
        }
    }

    /// Opens a scene where the user left it, or fetches the scenes first.
    fn open(&mut self, workspace: &mut Workspace, slug: Option<&str>) {
        match self.player {
            Some(player) => (player.open)(self, workspace, slug),
            None if std::mem::replace(&mut self.is_fetching, true) => {}
            None => workspace.out.push(Effect::Fetch(SCENES.to_owned())),
        }
    }

    fn open_fetched(&mut self, workspace: &mut Workspace, slug: Option<&str>) {
        if let Some(id) = slug.filter(|id| self.has_moved(id)) {
            // A presentation shows that page in a frame instead.
            if workspace.page.hosting.slide.is_none() {
                workspace.out.push(Effect::OpenScenePage(id.to_owned()));
            }
            return;
        }
        let found = self.scenes.iter().find(|scene| Some(scene.slug.as_str()) == slug).cloned();
        if slug.is_some() && found.is_none() {
            workspace.out.notify(Tone::Plain, texts::NO_SUCH_SCENE);
        }
        let Some(scene) = found.or(self.scenes.first().cloned()) else { return };
        let is_open = workspace.scene.slug.as_ref() == Some(&scene.slug) && self.current(workspace).is_some();
        let is_unfinished = |workspace: &Workspace| {
            self.current(workspace).is_some_and(|(scene, guide)| !guide.dialogue(scene).is_over())
        };
        // A class always sees a scene from its beginning, and a finished scene starts again.
        if workspace.page.hosting.slide.is_some()
            || !(is_open || workspace.restore_latest(Some(&scene.slug)) && is_unfinished(workspace))
        {
            workspace.archive_run();
            workspace.scene = SceneProgress { slug: Some(scene.slug.clone()), guide: Guide::default() };
            match workspace.scene.guide.setup(&scene) {
                Ok(setup) => _ = set_up(workspace, setup),
                Err(problems) => workspace.out.report(&problems),
            }
            workspace.clock.playing = false;
        }
        self.apply_viewpoint(workspace);
    }

    /// Stores the fetched scenes, and opens the one that the address names. `text` is `None` if fetching failed.
    pub fn receive_scenes(&mut self, workspace: &mut Workspace, text: Option<&str>) {
        self.is_fetching = false;
        match text.map(|text| pack::unpack(text, &[])) {
            Some(Ok(scenes)) => {
                self.scenes =
                    scenes.into_iter().filter(|scene| !scene.beats.is_empty()).map(Rc::new).collect();
                self.moved_ids = text.map(pack::moved_ids).unwrap_or_default();
                self.player = Some(Player {
                    open: Self::open_fetched,
                    measure: Self::measure_fetched,
                    on_blocked_gesture: Self::press_if_awaited,
                });
            }
            Some(Err(problems)) => {
                let problem = problems.first().map(ToString::to_string).unwrap_or_default();
                workspace.out.notify(Tone::Bad, texts::scenes_unreadable(&problem));
            }
            None => workspace.out.notify(Tone::Bad, texts::SCENES_NOT_LOADED),
        }
        if workspace.page.hosting.scene().is_some() && !self.scenes.is_empty() {
            self.follow_route(workspace);
        }
    }

    /// Presses one of the scene's buttons. Returns the next scene's route, if the button leads there.
    pub(crate) fn press(&self, workspace: &mut Workspace, press: Press) -> Option<Route> {
        let scene = Rc::clone(self.current(workspace)?.0);
        if press == Press::Next {
            let following = self.scenes.iter().skip_while(|other| other.slug != scene.slug).nth(1);
            let slug = if scene.next_scene.is_empty() { &following?.slug } else { &scene.next_scene };
            return Some(Route::Chapter { number: 1, slug: Some(slug.clone()) });
        }
        // A hint about one step would take room from the map in the next.
        workspace.out.dismiss(&|notice| notice.tone == Tone::Plain);
        let before = EarlierStep::of(workspace);
        match workspace.scene.guide.press(&scene, press) {
            Ok(Some(update)) => apply(workspace, &scene, update),
            Ok(None) => {}
            Err(problems) => workspace.out.report(&problems),
        }
        let beat = |guide: &Guide| guide.dialogue(&scene).beat;
        let has_begun = before.guide == Guide::default() && before.guide != workspace.scene.guide;
        if has_begun || beat(&before.guide) != beat(&workspace.scene.guide) {
            workspace.earlier_steps.push(before);
        }
        self.apply_viewpoint(workspace);
        let sentence = workspace.scene.guide.dialogue(&scene).sentence();
        workspace.out.announce(sentence);
        None
    }

    /// Sets up the map and the meters for the beat. If it names a node, the map shows only what that node knows.
    pub(super) fn apply_viewpoint(&self, workspace: &mut Workspace) {
        let viewpoint = self.shown(workspace).and_then(|(scene, guide)| guide.viewpoint(scene));
        // If the beat is its whole run, the meters cover all of it, so that they agree with its caption.
        let is_whole = |(scene, guide): (&Rc<Scene>, &Guide)| {
            !scene.meters.is_empty() && guide.starts_at() == Time::ZERO
        };
        let is_whole = self.shown(workspace).is_some_and(is_whole);
        let mode = self.mode(workspace);
        let watches_key = mode.watches_key;
        workspace.page.hosting.set_scene(mode);
        if watches_key {
            workspace.watch(workspace.runs[Side::A].session.scenario().seat.unwrap_or(Key::QUIET));
        }
        for &side in workspace.runs.sides() {
            let run = &mut workspace.runs[side];
            run.axis_span = time_scale::axis_span(run.session.scenario()).filter(|_| !is_whole);
            // Scenes refer to shards by letter, which the ring lacks.
            (run.viewpoint, run.prefers_ring) = (viewpoint, Some(false));
            workspace.refresh(side);
        }
    }

    /// Lets the open scene measure its runs, at intervals while they play.
    pub(crate) fn measure(&mut self, workspace: &mut Workspace) {
        if let Some(player) = self.player {
            (player.measure)(self, workspace);
        }
    }

    fn measure_fetched(&mut self, workspace: &mut Workspace) {
        let Some((scene, guide)) = self.shown(workspace) else { return };
        let session = &workspace.runs[Side::A].session;
        if guide.runs_until().is_none() || workspace.runs.is_replaying() {
            return;
        }
        let (scene, now) = (Rc::clone(scene), session.now());
        let (guide, clock) = (&mut workspace.scene.guide, &mut workspace.clock);
        let mut ends = guide.advance_to(now);
        if !ends && clock.clock_ms - self.measured_ms < MEASURE_EVERY_MS {
            return;
        }
        self.measured_ms = clock.clock_ms;
        for &side in workspace.runs.sides() {
            guide.measure(&scene, &mut workspace.runs[side].session, side == Side::B);
        }
        ends |= guide.check_task(&scene);
        if ends {
            column::keep_results(&scene, guide, &mut workspace.runs[Side::A]);
        }
        let dialogue = guide.dialogue(&scene);
        if ends {
            clock.playing = false;
            workspace.out.announce(dialogue.sentence());
        }
        if dialogue.is_over() {
            self.record_played(&mut workspace.out, scene.slug.clone());
        }
    }

    /// Adds a scene or a level to the reader's progress.
    pub(crate) fn record_played(&mut self, out: &mut Outbox, name: String) {
        if !self.played.contains(&name) {
            self.played.push(name.clone());
            out.push(Effect::Store(ADD_PLAYED, name));
        }
    }

    /// How far the runs may play: to the end of the beat, or not at all while the scene waits for a button.
    pub(crate) fn play_limit(&self, workspace: &Workspace) -> Time {
        let now = workspace.runs[Side::A].session.now();
        self.shown(workspace)
            .map_or(Time::MAX, |(_, guide)| guide.runs_until().map_or(now, |until| until.max(now)))
    }
}

/// Continues the scene's run in the lab.
pub fn open_in_lab(workspace: &mut Workspace) {
    workspace.borrow_scene_run();
    workspace.push_address();
}

/// Returns false if the first run is invalid.
pub(super) fn start_runs(workspace: &mut Workspace, runs: Vec<Scenario>) -> bool {
    workspace.example = None;
    let mut runs = runs.into_iter();
    if !runs.next().is_some_and(|run| workspace.replace(run)) {
        return false;
    }
    if let Some(second) = runs.next().and_then(|second| workspace.build(second)) {
        workspace.compare_with(second);
    }
    true
}

/// Returns false if the first run is invalid.
fn set_up(workspace: &mut Workspace, mut setup: RunSetup) -> bool {
    if !setup.runs.is_empty() && !start_runs(workspace, std::mem::take(&mut setup.runs)) {
        return false;
    }
    act(workspace, &setup.missing_actions(&workspace.runs[Side::A].session));
    true
}

pub(super) fn act(workspace: &mut Workspace, actions: &[StepAction]) {
    for action in actions {
        for &side in workspace.runs.sides() {
            if let Err(problem) = workspace.runs[side].session.edit().do_step(action.clone()) {
                workspace.out.report(&[problem]);
            }
            workspace.refresh(side);
        }
    }
}

/// Makes the changes that a press asks for.
fn apply(workspace: &mut Workspace, scene: &Scene, update: RunUpdate) {
    match update {
        RunUpdate::Show(setup) => {
            set_up(workspace, setup);
            workspace.clock.playing = false;
        }
        RunUpdate::Play { setup, mut actions, speed } => {
            gestures::keep_own_move(workspace, &mut actions);
            if set_up(workspace, setup) {
                act(workspace, &actions);
                workspace.scene.guide.begin(scene, workspace.runs[Side::A].session.now());
                play(workspace, speed);
            }
        }
        RunUpdate::Replay { speed } => {
            let from = workspace.scene.guide.starts_at();
            for &side in workspace.runs.sides() {
                workspace.runs[side].session.seek(from, u64::MAX);
                workspace.invalidate(side);
            }
            play(workspace, speed);
        }
        RunUpdate::SkipTo(end) => {
            for &side in workspace.runs.sides() {
                workspace.seek(side, end);
            }
        }
    }
}

pub(super) fn play(workspace: &mut Workspace, speed: f64) {
    workspace.clock.play_at(speed);
    workspace.clock.playing = true;
}

#[cfg(test)]
mod tests {
    use netsplit_content::scene::{BET, Cue, Stage, read};
    use netsplit_experiments::replication_modes;
    use netsplit_scenario::format::toml_tree;
    use netsplit_scenario::model::Coordinates;
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::{ClientId, NodeId, OpId, SiteId};
    use netsplit_sim::sites::SiteAction;

    use super::*;
    use crate::design::setup::{headline, relocation};
    use crate::shell::tests::{packed_scenes, page};
    use crate::shell::{Lab, To};
    use crate::state::page::keystroke::MapKey;
    use crate::state::run::causes::Subject;
    use crate::state::run::selection::Target;
    use crate::teach::guided::column::Reading;
    use crate::{Preferences, compare::trade};

    /// The maximum numbers of words and buttons on screen at once.
    const WORDS: usize = 25;
    const CONTROLS: usize = 6;

    const WITH_CHART: &str = r#"
        stage = "cluster"
        title = "Does distance matter?"
        [run]
        protocol = { name = "single" }
        nodes = [{ name = "Oslo", x_km = 1000 }]
        clients = [{ name = "Ada", pace = { kind = "open", per_second = 50 } }]
        [curves]
        title = "Latency"
        x = "km"
        y = "ms"
        series = [{ name = "reads", points = [{ x = 1000, y = "read.p50_ms@near" }, { x = 2000, y = "read.p50_ms@far" }] }]
        [[beats]]
        name = "near"
        press = "Start"
        lasts_ms = 1000
        [[beats]]
        name = "far"
        change = { nodes = [{ name = "Oslo", x_km = 2000 }] }
        bet = [{ say = "Yes", right = "read.p50_ms@far > read.p50_ms@near" }]
        lasts_ms = 1000
    "#;

    fn open(slug: &str) -> Lab {
        open_from(slug, &packed_scenes(Stage::Cluster))
    }

    fn open_from(slug: &str, text: &str) -> Lab {
        let mut lab =
            Lab::new("https://example.org/", &format!("#/chapter/1/{slug}"), &Preferences::default());
        let effects = lab.tick(0.0, &mut || true);
        assert!(effects.contains(&Effect::Fetch(SCENES.to_owned())));
        lab.dispatch(To::A, &|lab, _| lab.teach.guided.receive_scenes(&mut lab.workspace, Some(text)));
        lab
    }

    fn watch(lab: &mut Lab) {
        for _ in 0..20_000 {
            if !lab.workspace.clock.playing && !lab.workspace.clock.rebuilding {
                return;
            }
            lab.tick(50.0, &mut || true);
        }
        panic!("it never stops");
    }

    /// The sentence, the buttons, and whether the scene is over.
    fn offered(lab: &Lab) -> (String, Vec<Press>, bool) {
        let (scene, guide) = lab.teach.guided.current(&lab.workspace).expect("a scene is open");
        let dialogue = guide.dialogue(scene);
        let buttons = dialogue.buttons(Vec::new());
        let (sentence, place) = (dialogue.sentence(), &scene.slug);
        let words = sentence.split_whitespace().count();
        assert!((1..=WORDS).contains(&words), "{place}: {words} words in {sentence:?}");
        assert!(buttons.len() <= CONTROLS && !sentence.contains(['{', '}']), "{place}: {sentence:?}");
        (sentence, buttons.iter().map(|button| button.press).collect(), dialogue.is_over())
    }

    #[test]
    #[ignore = "slow"]
    fn every_guided_scene_can_be_played_by_its_buttons_and_its_claims_hold() {
        for scene in open("").teach.guided.scenes() {
            for choice in 0..2 {
                let mut lab = open(&scene.slug);
                while !offered(&lab).2 {
                    let (sentence, presses, _) = offered(&lab);
                    let presses: Vec<Press> =
                        presses.into_iter().filter(|press| *press != Press::Again).collect();
                    // Tries every setting before the scene continues.
                    let press = match presses.first() {
                        Some(Press::Answer(_)) => presses[choice % presses.len()],
                        Some(Press::Try(_)) => {
                            let dialogue = lab.workspace.scene.guide.dialogue(scene);
                            dialogue.next_press(&dialogue.buttons(Vec::new())).expect("a way on")
                        }
                        Some(press) => *press,
                        None => panic!("{}: nothing to press at {sentence:?}", scene.slug),
                    };
                    lab.dispatch(To::A, &|lab, _| lab.press_scene_button(press));
                    // The claims must also hold for a reader who skips every animation.
                    if choice == 1 {
                        lab.dispatch(To::A, &|lab, _| lab.press_scene_button(Press::Skip));
                    }
                    watch(&mut lab);
                }
                let (_, guide) = lab.teach.guided.current(&lab.workspace).expect("a scene is open");
                let dialogue = guide.dialogue(scene);
                for claim in scene.beats.iter().flat_map(|beat| &beat.claims) {
                    let mut measured = Vec::new();
                    claim.measures(&mut |measure| {
                        measured.push((measure.to_string(), (dialogue.measured)(measure)));
                    });
                    assert!(dialogue.holds(claim), "{}: {measured:?}", scene.slug);
                }
                for text in &scene.why {
                    let told = dialogue.render(text);
                    assert!(!told.contains(['{', '…']), "{}: {told}", scene.slug);
                }
                assert!(lab.teach.guided.played().contains(&scene.slug), "{}", scene.slug);
            }
        }
    }

    #[test]
    fn a_partition_is_made_once_and_before_the_question_about_it() {
        let mut lab = open("refuse-or-accept");
        let steps = [Press::Go, Press::Go, Press::Answer(0)].map(|press| {
            lab.dispatch(To::A, &|lab, _| lab.press_scene_button(press));
            watch(&mut lab);
            lab.workspace.runs[Side::A].session.scenario().script.len()
        });
        assert_eq!(steps, [0, 1, 1]);
    }

    #[test]
    fn a_badge_explains_itself_without_stopping_the_scene() {
        let mut lab = open("strong-against-eventual");
        lab.dispatch(To::A, &|lab, _| lab.press_scene_button(Press::Go));
        crate::explain::stepper::open(&mut lab.workspace, Side::B, Subject::OverwrittenWrite(OpId(0)));
        assert!(lab.workspace.clock.playing && lab.subject().is_none());
        assert!(lab.workspace.out.notices().iter().any(|notice| notice.text.contains("concurrent write")));
    }

    #[test]
    fn a_chart_appears_only_after_the_prediction() {
        let (file, tree) = ("chart.toml".to_owned(), toml_tree::read(WITH_CHART).expect("valid TOML"));
        let scene = read::scene(&file, &tree, &[]).expect("a valid scene");
        let mut lab =
            open_from("chart", &pack::for_stage([&pack::SceneFile { file, tree, scene }], Stage::Cluster));
        let points = [Press::Go, Press::Go, Press::Answer(0)].map(|press| {
            lab.dispatch(To::A, &|lab, _| lab.press_scene_button(press));
            watch(&mut lab);
            lab.teach.guided.plot(&lab.workspace).map(|plot| plot.taken)
        });
        assert_eq!(points, [None, None, Some(2)]);
        assert_eq!(lab.workspace.runs[Side::A].names.nodes, ["Oslo"]);
    }

    #[test]
    fn every_scene_asks_for_predictions_and_reveals_each() {
        for scene in open("").teach.guided.scenes() {
            let bets = scene.beats.iter().filter(|beat| matches!(beat.cue, Cue::Bet(_))).count();
            let told =
                scene.beats.iter().filter(|beat| beat.say.iter().any(|say| say.text.contains(BET))).count();
            assert!(bets > 0 && bets == told, "{}: {bets} bets, told {told} times", scene.slug);
        }
    }

    /// Returns the caption once the scene waits again.
    fn after(lab: &mut Lab, action: impl Fn(&mut Lab)) -> String {
        lab.dispatch(To::A, &|lab, _| action(lab));
        watch(lab);
        offered(lab).0
    }

    fn go(lab: &mut Lab) -> String {
        after(lab, |lab| lab.press_scene_button(Press::Go))
    }

    fn click_link(lab: &mut Lab, a: u16, b: u16) -> String {
        after(lab, |lab| {
            lab.maps[Side::A].toggle_link(&mut lab.workspace, NodeId(a).into(), NodeId(b).into());
        })
    }

    /// Clicks the client's only button.
    fn write(lab: &mut Lab, client: u16) -> String {
        let buttons = lab.map(Side::A).client_values(ClientId(client)).expect("x is watched").buttons;
        let [(label, call)] = &buttons[..] else { panic!("{buttons:?}") };
        assert!(offered(lab).0.contains(&format!("“{label}”")), "{label}");
        after(lab, |lab| lab.send_watched(ClientId(client), *call))
    }

    /// The numbers in the column.
    fn figures(lab: &Lab) -> Vec<String> {
        let (scene, guide) = lab.teach.guided.current(&lab.workspace).expect("a scene is open");
        let cells = match column::reading(scene, guide) {
            Some(Reading::Meter { row, has_before, .. }) => row.cells[usize::from(!has_before)..].to_vec(),
            Some(Reading::Table { rows, .. }) => rows.into_iter().flat_map(|row| row.cells).collect(),
            None => Vec::new(),
        };
        cells.iter().map(|cell| format!("{} {}", cell.text, cell.note).trim().to_owned()).collect()
    }

    fn skip_to(lab: &mut Lab, words: &str) {
        while !offered(lab).0.contains(words) {
            assert!(!offered(lab).2, "{words}");
            go(lab);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn the_reader_buys_drags_and_cuts_and_each_number_counts_the_requests_on_the_map() {
        let lab = &mut open("cut-link");
        write(lab, 0);
        assert_eq!(figures(lab), ["96"]);
        go(lab);
        let sydney = Coordinates { latitude: -33.9, longitude: 151.2 };
        let caption = after(lab, |lab| {
            assert!(lab.workspace.act(Side::A, Action::Site(SiteId(2), SiteAction::Move(sydney))));
        });
        assert!(caption.contains("in Sydney, that trip is no shorter"), "{caption}");
        assert_eq!(figures(lab), ["96", "170"]);
        let asked = go(lab);
        assert_eq!(click_link(lab, 0, 1), asked);
        assert_eq!(lab.run(Side::A).cut_links().count(), 0);
        assert_eq!(click_link(lab, 0, 2), asked);
        assert!(click_link(lab, 1, 2).starts_with("No message"));
        let shown = [(); 4].map(|()| {
            go(lab);
            figures(lab).join(", ")
        });
        assert_eq!(shown, ["", "2 of 2 failed", "1 stale", "2 of 2 failed, 0, 0, 1 stale, stalled, 0.2"]);
    }

    #[test]
    #[ignore = "slow"]
    fn a_shop_in_siberia_is_near_no_city() {
        let lab = &mut open("cut-link");
        skip_to(lab, "Drag Chie’s shop");
        let siberia = SiteAction::Move(Coordinates { latitude: 65.0, longitude: 100.0 });
        let caption = after(lab, |lab| assert!(lab.workspace.act(Side::A, Action::Site(SiteId(2), siberia))));
        assert!(caption.contains("With Chie’s shop there, that trip is shorter"), "{caption}");
    }

    #[test]
    #[ignore = "slow"]
    fn only_the_shop_that_the_caption_names_moves_and_it_can_join_another() {
        let lab = &mut open("cut-link");
        skip_to(lab, "Drag Chie’s shop");
        let (asked, [london, cairo, tokyo]) = (offered(lab).0, [0, 1, 2].map(SiteId));
        let paris = SiteAction::Move(Coordinates { latitude: 48.9, longitude: 2.4 });
        let chie = Action::Relocate(ClientId(2).into(), london);
        for refused in [Action::Site(cairo, paris), Action::Relocate(NodeId(1).into(), tokyo), chie] {
            assert_eq!(after(lab, |lab| assert!(!lab.workspace.act(Side::A, refused.clone()))), asked);
        }
        let caption = after(lab, |lab| relocation::merge_sites(&mut lab.workspace, Side::A, tokyo, london));
        assert!(caption.contains("in London, that trip is shorter"), "{caption}");
        assert!(!lab.run(Side::A).is_occupied(tokyo));
    }

    #[test]
    fn a_scene_offers_no_menu_that_it_would_refuse() {
        let (lab, node) = (&mut open("cut-link"), Target::Endpoint(NodeId(2).into()));
        for target in [Target::Site(SiteId(2)), node, Target::Link(NodeId(0).into(), NodeId(2).into())] {
            after(lab, |lab| lab.maps[Side::A].open_menu(&mut lab.workspace, target));
            assert_eq!(lab.maps[Side::A].menu(), None);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn the_lab_offers_the_design_that_the_scene_tries_and_then_the_button_that_it_names() {
        let scene = &mut open("cut-link");
        skip_to(scene, "Click “Keep serving”");
        let lab = &mut page(&scene.workspace.own_route().expect("short enough").print());
        assert_eq!(trade::tests::offered(lab), "Keep serving");
        trade::tests::press(lab);
        go(scene);
        let design = |lab: &Lab| replication_modes::words(&lab.run(Side::A).session).0.to_owned();
        assert_eq!(design(lab), design(scene));

        skip_to(scene, "every rule has a price");
        let (story, guide) = scene.teach.guided.current(&scene.workspace).expect("a scene is open");
        let route = column::lab_route(story, guide, scene.run(Side::A)).expect("it leads to the lab");
        let lab = &mut page(&route.print());
        assert_eq!(trade::tests::offered(lab), "Keep reads fresh");
        assert!(lab.workspace.out.notices().is_empty());
        let sentence = format!("{:?}", headline::parts(lab.run(Side::A), lab.page()));
        assert!(sentence.contains("in London, Cairo and Tokyo"), "{sentence}");
    }

    #[test]
    fn a_leader_is_cut_off_link_by_link_and_the_election_is_drawn() {
        let lab = &mut open("leader");
        go(lab);
        assert!(click_link(lab, 0, 2).starts_with("Cut off the leader"));
        let reaches = |node| lab.run(Side::A).is_connected(NodeId(0).into(), NodeId(node).into());
        assert_eq!([1, 2].map(reaches), [true, false]);
        assert!(click_link(lab, 0, 1).starts_with("London is cut off"));
        write(lab, 0);
        go(lab);
        assert!(!lab.picture(Side::A).votes.is_empty());
        go(lab);
        assert!(write(lab, 1).contains("committed and acknowledged"));
    }

    #[test]
    fn a_stroke_counts_if_it_cuts_what_the_scene_asks_for() {
        let stroke = |lab: &mut Lab, moves: &[MapKey]| {
            after(lab, |lab| {
                for key in [&[MapKey::Cut], moves, &[MapKey::Enter]].concat() {
                    let on = Target::Endpoint(NodeId(0).into());
                    lab.maps[Side::A].press_key(&mut lab.workspace, on, key, false);
                }
            })
        };
        let lab = &mut open("cut-link");
        skip_to(lab, "Click both");
        assert!(stroke(lab, &[MapKey::Last]).starts_with("No message"));
        let lab = &mut open("leader");
        go(lab);
        assert!(stroke(lab, &[MapKey::Last]).starts_with("Cut off the leader"));
        let reaches = |node| lab.run(Side::A).is_connected(NodeId(2).into(), NodeId(node).into());
        assert_eq!([0, 1].map(reaches), [false, true]);
        assert!(stroke(lab, &[MapKey::First]).starts_with("London is cut off"));
    }

    #[test]
    fn the_user_writes_on_both_sides_and_heals() {
        let lab = &mut open("both-sides");
        write(lab, 0);
        click_link(lab, 0, 1);
        write(lab, 0);
        write(lab, 1);
        go(lab);
        after(lab, |lab| lab.press_scene_button(Press::Answer(0)));
        assert_eq!(lab.workspace.runs[Side::A].lost_writes().overwritten.len(), 1);
        go(lab);
        assert!(click_link(lab, 0, 1).contains("as siblings"));
    }

    #[test]
    #[ignore = "slow"]
    fn every_scene_resumes_at_every_step_with_its_run_and_its_earlier_steps() {
        let seen = |lab: &mut Lab| {
            watch(lab);
            let hashes: Vec<u64> = lab.workspace.runs.all().map(|run| run.session.hash()).collect();
            (offered(lab), hashes, lab.teach.guided.place(&lab.workspace))
        };
        let packed = packed_scenes(Stage::Cluster);
        let reopened = |slug: &str, place: &str, is_revisit| {
            let mut lab = open_from(slug, &packed);
            lab.dispatch(To::A, &|lab, _| lab.teach.guided.resume(&mut lab.workspace, place, is_revisit));
            lab
        };
        for scene in open("").teach.guided.scenes() {
            let mut lab = open_from(&scene.slug, &packed);
            let start = seen(&mut lab);
            while !offered(&lab).2 {
                let dialogue = lab.workspace.scene.guide.dialogue(scene);
                let press = dialogue.next_press(&dialogue.buttons(Vec::new())).expect("a way on");
                drop(dialogue);
                lab.dispatch(To::A, &|lab, _| lab.press_scene_button(press));
                let playing = lab.teach.guided.place(&lab.workspace).expect("short");
                let ended = seen(&mut lab);
                for place in [&playing, ended.2.as_ref().expect("short")] {
                    assert_eq!(seen(&mut reopened(&scene.slug, place, true)), ended, "{}", scene.slug);
                }
            }
            let end = lab.teach.guided.place(&lab.workspace).expect("short");
            for (place, is_revisit) in
                [(&*end, false), (&format!("9{end}"), true), (&format!("{end};x"), true)]
            {
                assert_eq!(seen(&mut reopened(&scene.slug, place, is_revisit)), start, "{}", scene.slug);
            }
        }
    }

    #[test]
    fn a_run_from_before_a_scene_was_rewritten_is_not_continued() {
        let lab = &mut open("leader");
        let first = offered(lab).0;
        go(lab);
        let mut old = lab.run(Side::A).session.scenario().clone();
        old.title = "How long is a cluster down when its leader crashes?".to_owned();
        assert!(lab.workspace.replace(old));
        assert_eq!(after(lab, |lab| lab.teach.guided.follow_route(&mut lab.workspace)), first);
    }
}
