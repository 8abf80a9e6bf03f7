//! The lab's state. What a person does is a method, which may leave effects for the page. What the page shows is read
//! off the state by pure functions.

pub(crate) mod choices;
pub mod navigation;
pub(crate) mod reports;
#[cfg(test)]
pub(crate) mod tests;

use netsplit_experiments::work::Task;
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_scenes::catalogue::progress;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::Time;

use crate::assignments::{self, Homework};
use crate::compare::{Compare, Runs, Side, To};
use crate::examples;
use crate::fault_search::Hunting;
use crate::geometry::Size;
use crate::guided::Chapter;
use crate::history::Histories;
use crate::jobs::evidence::Evidence;
use crate::jobs::sweep::Sweeping;
use crate::page::announcer::{Announcer, Telling};
use crate::page::effect::{Effect, Theme};
use crate::page::panels::Panel;
use crate::page::route::Route;
use crate::present::{self, Present};
use crate::results::models::Models;
use crate::run::Run;
use crate::run::selection::Target;
use crate::setup::headline::Word;
use crate::setup::random_faults::Plan;
use crate::share::Card;
use crate::texts;
use crate::workspace::branches::Branches;
use crate::workspace::clock::{Clock, SEEK};
use crate::workspace::saved_runs::{SavedRuns, StoredRuns};

const NOTICES: usize = 3;

/// A sentence for the person that stays until it is dismissed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub number: usize,
    pub tone: Tone,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Good,
    Plain,
    Bad,
    /// Something failed and can be tried again.
    Undone,
}

pub struct Shown {
    pub panel: Panel,
    pub dock: Option<Panel>,
    pub open_verdict: Option<&'static str>,
    pub spread: &'static str,
    pub watched: Key,
    /// Whether the calm lab shows more ways to play.
    pub steps: bool,
    /// The word of the headline whose choices are open.
    pub word: Option<Word>,
    /// The subject of the open “Why?” panel.
    pub why: Option<crate::results::why::Subject>,
    /// Whether dragging a shard copies it.
    pub copying: bool,
    pub choosing: bool,
}

#[derive(Default)]
pub struct Work {
    /// As far as the browser tells.
    pub cores: u8,
    /// Tasks whose worker did not load.
    pub undone: Vec<Task>,
    pub models: Models,
    pub sweeping: Sweeping,
    pub hunting: Hunting,
    pub evidence: Evidence,
    pub histories: Histories,
    pub homework: Homework,
}

pub struct Page {
    pub base: String,
    pub route: Route,
    pub theme: Theme,
    pub shortcuts: bool,
    pub(crate) reduced_motion: bool,
    pub help: bool,
    pub tools: bool,
    pub notices: Vec<Notice>,
    pub noticed: usize,
    pub announcer: Announcer,
    pub opening: Option<Opening>,
}

/// A link that is being opened. The run plays to its instant, then the hashes are compared.
#[derive(Clone, Copy, Debug)]
pub struct Opening {
    pub until: Time,
    pub hash: Option<u64>,
    /// Whether the run was open in this tab before. Then it is no news that it is the same.
    pub is_back: bool,
}

/// The code that plays guided runs comes with them, so that the lab's first screen loads without it.
#[derive(Clone, Copy)]
pub(crate) struct Player {
    pub(crate) open: fn(&mut Lab, Option<&str>),
    pub(crate) follow: fn(&mut Lab),
}

/// The page reads all of it ([`crate::shell::choices`]) and changes it only by methods.
pub struct Lab {
    pub(crate) run: Runs,
    pub(crate) clock: Clock,
    pub(crate) shown: Shown,
    pub(crate) work: Work,
    pub(crate) page: Page,
    /// The guided runs, and how far the visitor has got.
    pub(crate) chapter: Chapter,
    pub(crate) player: Option<Player>,
    pub(crate) plan: Plan,
    /// Counts gestures. All changes of one gesture are undone together.
    pub(crate) group: u64,
    /// The built-in example that the run started from, unless it has become another.
    pub(crate) example: Option<usize>,
    pub(crate) share: Option<Card>,
    pub(crate) branches: Branches,
    pub(crate) saved: SavedRuns,
    pub(crate) compare: Compare,
    pub(crate) present: Present,
    pub(crate) why_visit: Option<crate::results::why::Visit>,
    pub(crate) replay: Option<crate::results::replay::Replay>,
    pub(crate) effects: Vec<Effect>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preferences {
    pub theme: Theme,
    pub no_shortcuts: bool,
    pub all_tools: bool,
    pub telling: Telling,
    /// Whether the system asks for less motion. Then nothing plays by itself.
    pub reduced_motion: bool,
    pub cores: u8,
    pub left: StoredRuns,
}

type Change<'a> = &'a dyn Fn(&mut Session) -> Result<(), Problem>;

impl Lab {
    /// `base` is the page's address without its fragment, and `hash` is the fragment.
    pub fn new(base: &str, hash: &str, preferences: &Preferences) -> Self {
        let size = Size { width: 600.0, height: 480.0 };
        let route = Route::parse(hash);
        // With a link, nobody sees the example.
        let opened = match &route {
            Route::Run(code) | Route::Embed(code, _) if preferences.left.number.is_none() => {
                Session::open(code).ok()
            }
            _ => None,
        };
        let (run, opening) = match opened {
            Some((session, until, hash)) => {
                (Run::of(session, size), Some(Opening { until, hash, is_back: false }))
            }
            None => {
                let example = Run::new(examples::ALL[0].scenario(), size);
                (example.expect("the built-in example is valid"), None)
            }
        };
        let watched = run.first_key();
        let mut lab = Self {
            run: Runs::new(run),
            clock: Clock::new(!preferences.reduced_motion),
            shown: Shown {
                panel: Panel::OVERVIEW,
                dock: None,
                open_verdict: None,
                spread: crate::charts::choice::SPREADS[1].0,
                watched,
                steps: false,
                word: None,
                why: None,
                copying: false,
                choosing: false,
            },
            work: Work { cores: preferences.cores, ..Work::default() },
            page: Page {
                base: base.to_owned(),
                route: Route::Lab,
                theme: preferences.theme,
                shortcuts: !preferences.no_shortcuts,
                reduced_motion: preferences.reduced_motion,
                help: false,
                tools: preferences.all_tools,
                notices: Vec::new(),
                noticed: 0,
                announcer: Announcer::new(preferences.telling),
                opening: None,
            },
            chapter: Chapter::default(),
            player: None,
            plan: Plan::default(),
            group: 0,
            example: Some(0),
            share: None,
            branches: Branches::default(),
            saved: SavedRuns::new(&preferences.left),
            compare: Compare::default(),
            present: Present::default(),
            why_visit: None,
            replay: None,
            effects: Vec::new(),
        };
        lab.refresh();
        lab.fit();
        lab.play_at_its_speed();
        lab.tell_number();
        if let Some(opening) = opening {
            lab.play_to(opening);
            lab.page.route = route;
        } else {
            lab.come_back(hash, preferences.left.number);
        }
        lab
    }

    pub fn is_playing(&self) -> bool {
        self.clock.playing
    }

    pub fn is_rebuilding(&self) -> bool {
        self.clock.rebuilding
    }

    /// Every action of a person goes through here. Returns what the page has to do.
    pub fn does(&mut self, to: To, what: &dyn Fn(&mut Self)) -> Vec<Effect> {
        if self.is_comparing() && !self.compare.busy {
            return self.does_compared(to, what);
        }
        what(self);
        self.follow_scene();
        std::mem::take(&mut self.effects)
    }

    /// Whether only the map and the meters are shown. Everything else appears on request.
    pub fn is_calm(&self) -> bool {
        self.page.route.is_lab() && !self.page.tools && !self.present.on
    }

    pub fn toggle_tools(&mut self) {
        self.page.tools = !self.page.tools;
        self.shown.panel = Panel::OVERVIEW;
        let stored = if self.page.tools { "all" } else { "few" };
        self.effects.push(Effect::Store("netsplit.tools", stored.to_owned()));
    }

    pub fn toggle_shortcuts(&mut self) {
        self.page.shortcuts = !self.page.shortcuts;
        let stored = if self.page.shortcuts { "on" } else { "off" };
        self.effects.push(Effect::Store("netsplit.shortcuts", stored.to_owned()));
    }

    pub fn choose_telling(&mut self, name: String) {
        self.page.announcer.level = Telling::find(&name);
        self.effects.push(Effect::Store("netsplit.telling", name));
    }

    /// Takes in what the browser has stored and other tabs may have added to.
    pub fn take_stored(&mut self, stored: fn(&str) -> Option<String>) {
        let [played, once] =
            [progress::STORAGE_KEY, progress::LEGACY_STORAGE_KEY].map(|key| stored(key).unwrap_or_default());
        self.take_played(&played, &once);
        if let Some(list) = stored(present::STORED) {
            self.present.remember(&list);
        }
        self.work.homework.stored = stored(assignments::ANSWERS).unwrap_or_default();
        self.recall_answers();
    }

    pub fn choose_theme(&mut self, theme: Theme) {
        self.page.theme = theme;
        self.effects.push(Effect::Apply(theme));
        self.effects.push(Effect::Store("netsplit.theme", theme.name().to_owned()));
    }

    pub fn watch(&mut self, key: Key) {
        self.shown.watched = key;
        self.refresh();
    }

    /// Closes the panel in the calm lab. Panels lead back to the comparison, if there is one, and that leads back to
    /// the run.
    pub fn leave_panel(&mut self) {
        match self.shown.panel {
            Panel::COMPARE => self.end_comparison(Side::A),
            _ if self.is_comparing() => self.open_panel(Panel::COMPARE),
            _ => self.shown.panel = Panel::OVERVIEW,
        }
        if !self.is_comparing() {
            self.effects.push(Effect::Show("stage"));
        }
    }

    pub fn open_panel(&mut self, panel: Panel) {
        self.shown.panel = panel;
        self.effects.push(Effect::Show("inside"));
    }

    pub fn look_into(&mut self, node: Option<NodeId>) {
        if self.run.ground.menu.is_some() {
            self.show_this_side();
        }
        self.drop_menu();
        // After a menu, the panel may be out of sight.
        if self.shown.panel != Panel::INSIDE {
            self.effects.push(Effect::Show("inside"));
        }
        self.shown.panel = Panel::INSIDE;
        self.run.inspected = node;
    }

    pub fn act(&mut self, action: Action) -> bool {
        self.group += 1;
        self.act_in_group(action)
    }

    pub(crate) fn act_all(&mut self, actions: Vec<Action>) {
        for action in actions {
            self.act_in_group(action);
        }
    }

    /// Does one of several things that are undone together.
    pub(crate) fn act_in_group(&mut self, action: Action) -> bool {
        if !self.allows_action(&action) {
            return false;
        }
        let group = self.group;
        let there = self.in_other_words(&action);
        let there = |session: &mut Session| match there.clone() {
            Some(action) => session.act_grouped(group, action?),
            None => Err(Problem::general(texts::MESSAGES_DIFFER)),
        };
        self.do_on_both(&|session| session.act_grouped(group, action.clone()), &there)
    }

    /// Adds a change at the playhead to the script; in a comparison, to both scripts.
    pub(crate) fn do_now(&mut self, what: impl Fn(&mut Session) -> Result<(), Problem>) -> bool {
        self.do_on_both(&what, &what)
    }

    /// The other run of a comparison may need another change.
    fn do_on_both(&mut self, here: Change<'_>, there: Change<'_>) -> bool {
        if self.clock.rebuilding {
            // Most replays end soon enough to wait for.
            self.resume(SEEK);
            self.refresh();
        }
        if self.clock.rebuilding && self.run.is_replaying() {
            self.notice(Tone::Plain, texts::STILL_REPLAYING);
            return false;
        }
        match (here(&mut self.run.session), self.mirror(there)) {
            (Ok(()), there) => {
                let now = self.run.session.now();
                let script = &self.run.session.scenario().script;
                if let Some(step) = script.iter().rposition(|step| step.at <= now) {
                    self.say(self.run.session.describe_step(step));
                }
                self.refresh();
                if let Some(Err(problem)) = there {
                    self.only_on(true, &problem.to_string());
                }
                true
            }
            (Err(problem), Some(Ok(()))) => {
                self.only_on(false, &problem.to_string());
                true
            }
            (Err(problem), _) => {
                self.complain(&[problem]);
                false
            }
        }
    }

    pub(crate) fn edit(&mut self, scenario: Scenario) -> bool {
        if !self.allows_change(&scenario) {
            return false;
        }
        let count = |run: &Run| (run.names.nodes.len(), run.names.clients.len());
        let before = count(&self.run);
        let group = self.group;
        match self
            .run
            .keep_for_comparison(scenario, |session, scenario| session.edit_grouped(group, scenario))
        {
            Ok(()) => {
                self.rewritten();
                if count(&self.run) != before {
                    self.fit();
                }
                true
            }
            Err(problems) => {
                self.complain(&problems);
                false
            }
        }
    }

    pub(crate) fn load(&mut self, scenario: Scenario) -> bool {
        self.replace(scenario, Self::leave_behind)
    }

    /// Starts another scenario after doing `first`, unless the scenario can't be played.
    pub(crate) fn replace(&mut self, scenario: Scenario, first: fn(&mut Self)) -> bool {
        match self.run.beside(scenario) {
            Ok(run) => {
                first(self);
                self.put_on_stage(run, Branches::default());
                true
            }
            Err(problems) => {
                self.complain(&problems);
                false
            }
        }
    }

    pub(crate) fn put_on_stage(&mut self, run: Run, branches: Branches) {
        self.drop_comparison();
        // The state of the views stays.
        let views = std::mem::take(&mut self.run.views);
        *self.run = Run { views, ..run };
        self.branches = branches;
        self.shown.watched = self.run.first_key();
        self.shown.open_verdict = None;
        self.shown.copying = false;
        self.drop_why();
        self.replay = None;
        self.page.opening = None;
        self.plan = Plan::default();
        self.shown.word = None;
        self.rewritten();
        self.fit();
        self.play_at_its_speed();
    }

    /// The run has another past, so everything that was derived from it is dropped.
    pub(crate) fn rewritten(&mut self) {
        self.run.forget_past();
        self.clock.remainder = 0.0;
        self.clock.rebuilding = true;
        if self.shown.watched.0 >= self.run.session.scenario().keys {
            self.shown.watched = Key(0);
        }
        self.refresh();
    }

    pub(crate) fn refresh(&mut self) {
        self.run.take_in(self.shown.watched);
        self.run.update_health(self.clock.playing);
        self.clock.rebuilding &= self.run.is_replaying();
        if let Some(Target::Message(message)) = self.run.ground.menu
            && !self.clock.rebuilding
            && !self.run.is_under_way(message)
        {
            self.close_menu();
        }
        let is_split = self.is_split();
        if is_split != self.run.split.was_split {
            self.run.split.was_split = is_split;
            if is_split && !self.is_calm() {
                self.shown.panel = Panel::SPLIT;
            } else if self.shown.panel == Panel::SPLIT {
                self.shown.panel = Panel::OVERVIEW;
            }
        }
    }

    pub fn ask(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    pub fn say(&mut self, text: impl Into<String>) {
        self.effects.push(Effect::Announce(text.into()));
    }

    /// Says something that stays in sight for a while.
    pub fn notice(&mut self, tone: Tone, text: impl Into<String>) {
        let text = text.into();
        self.say(text.clone());
        self.page.notices.retain(|notice| notice.text != text);
        if self.page.notices.len() >= NOTICES {
            self.page.notices.remove(0);
        }
        self.page.noticed += 1;
        self.page.notices.push(Notice { number: self.page.noticed, tone, text });
    }

    pub fn dismiss(&mut self, number: usize) {
        let is_it = |notice: &Notice| notice.number == number;
        if self.page.notices.iter().any(|notice| is_it(notice) && notice.tone == Tone::Undone) {
            self.work.undone.clear();
        }
        self.page.notices.retain(|notice| !is_it(notice));
    }

    pub fn complain(&mut self, problems: &[Problem]) {
        let mut text = problems.first().map_or_else(|| texts::IMPOSSIBLE.to_owned(), ToString::to_string);
        if problems.len() > 1 {
            text.push_str(&texts::and_more_problems(problems.len() - 1));
        }
        self.notice(Tone::Bad, text);
    }
}
