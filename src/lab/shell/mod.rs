//! [`Lab`] owns the features and routes between them.
//!
//! A feature is a struct with private state. Its methods take what they need: a run, the outbox, or the whole
//! [`Workspace`] if they change a run. The page calls them inside [`Lab::dispatch`]. Only an action that involves several
//! features is a method of `Lab`: see `actions`, `design`, `following`, `goals`, `stepping`, `navigation`, `frame`, `reports` and `display`.

mod actions;
mod design;
mod display;
mod downloads;
mod exits;
mod following;
mod frame;
mod goals;
mod linked_view;
mod membership;
mod navigation;
mod offers;
mod pasting;
mod reports;
mod sharding_code;
mod stepping;
pub mod still;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod unfinished_work;

pub use self::downloads::Download;
use self::downloads::{Deferred, TEACHING_TOOLS, TeachingTools};
pub use self::exits::Exit;
use self::exits::LeftAssignment;
use self::frame::Activity;
use self::sharding_code::SHARDING;
pub use self::sharding_code::provide_sharding;
use crate::check::Check;
use crate::compare::Compare;
use crate::design::Design;
use crate::design::membership::AddBar;
use crate::design::setup::timeouts;
use crate::explain::Explain;
use crate::explain::story::Story;
use crate::inspect::Inspect;
use crate::map::MapState;
use crate::results::Results;
use crate::state::State;
use crate::state::page::announcer::{Announcer, Verbosity};
use crate::state::page::effect::{Effect, Theme};
use crate::state::page::panels::PanelHeight;
use crate::state::page::route::Route;
use crate::state::page::{Mode, Page};
use crate::state::playback::later_changes::LaterChanges;
use crate::state::run::side::{PerSide, Side};
use crate::state::unfinished::Unfinished;
use crate::state::worker::jobs::Jobs;
use crate::state::workspace::saved_runs::StoredRuns;
use crate::state::workspace::{Event, Workspace};
use crate::teach::Teach;

pub struct Lab {
    pub workspace: Workspace,
    pub state: State,
    pub design: Design,
    pub inspect: Inspect,
    pub maps: PerSide<MapState>,
    pub results: Results,
    pub explain: Explain,
    pub compare: Compare,
    pub check: Check,
    pub teach: Teach,
    left_assignment: Option<LeftAssignment>,
    teaching_tools: Option<&'static TeachingTools>,
    awaits_scripting: Option<Deferred>,
    activity: Activity,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Preferences {
    pub theme: Theme,
    pub no_shortcuts: bool,
    pub all_controls: bool,
    pub panel_height: PanelHeight,
    pub verbosity: Verbosity,
    /// Whether the system asks for less motion. Then nothing plays by itself.
    pub reduced_motion: bool,
    pub cores: u8,
    /// See [`Page::is_part`].
    pub is_part: bool,
    pub stored_runs: StoredRuns,
}

/// The run of a comparison that an action is for. Without a comparison it is always run A.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum To {
    /// For the first map, the playhead, and the page as a whole.
    #[default]
    A,
    /// For the second map.
    B,
    /// The run that the panels show.
    Shown,
    /// Each run that the user has chosen to change.
    Chosen,
    /// Each run.
    Each,
}

impl To {
    /// The side that a component with this target displays.
    pub fn side(self, lab: &Lab) -> Side {
        match self {
            Self::B if lab.is_comparing() => Side::B,
            Self::A | Self::B => Side::A,
            Self::Shown | Self::Chosen | Self::Each => lab.workspace.runs.shown_side(),
        }
    }
}

impl Lab {
    /// `base` is the page's address without its fragment, and `hash` is the fragment.
    pub fn new(base: &str, hash: &str, preferences: &Preferences) -> Self {
        Self::open(base, hash, preferences, Some(&TEACHING_TOOLS))
    }

    /// Like [`Self::new`], for an address that doesn't [need](crate::state::page::downloads::Needs) the tools.
    pub fn without_teaching_tools(base: &str, hash: &str, preferences: &Preferences) -> Self {
        Self::open(base, hash, preferences, None)
    }

    fn open(
        base: &str,
        hash: &str,
        preferences: &Preferences,
        teaching_tools: Option<&'static TeachingTools>,
    ) -> Self {
        let page = Page {
            base: base.to_owned(),
            is_part: preferences.is_part,
            route: Route::Lab,
            theme: preferences.theme,
            shortcuts: !preferences.no_shortcuts,
            reduced_motion: preferences.reduced_motion,
            help: false,
            all_controls: preferences.all_controls,
            panel: None,
            panel_height: preferences.panel_height,
            mode: Mode::default(),
        };
        let route = Route::parse(hash);
        // Opening a link directly saves building the first example.
        let link = match &route {
            Route::Run(code) | Route::Embed(code, _) if preferences.stored_runs.number.is_none() => {
                Some(code.as_str())
            }
            _ => None,
        };
        let (workspace, is_open) = Workspace::new(page, link, &preferences.stored_runs);
        let mut lab = Self {
            workspace,
            maps: PerSide(Side::BOTH.map(MapState::new)),
            state: State {
                announcer: Announcer::new(preferences.verbosity),
                jobs: Jobs::new(preferences.cores),
                later_changes: LaterChanges::default(),
                unfinished: Unfinished::default(),
            },
            design: Design::default(),
            inspect: Inspect::default(),
            results: Results::default(),
            explain: Explain::default(),
            compare: Compare::new(preferences.cores),
            check: Check::default(),
            teach: Teach::new(preferences.cores),
            left_assignment: None,
            teaching_tools,
            awaits_scripting: None,
            activity: Activity::default(),
        };
        lab.invalidate(Side::A);
        if is_open {
            lab.workspace.page.route = route;
            lab.arrive(hash, false);
        } else {
            lab.open_address(hash, preferences.stored_runs.number);
        }
        lab.deliver_events();
        lab.workspace.record_undo_step();
        lab
    }

    /// Runs an action once for each side that it is for, and returns the effects that the page has to perform.
    pub fn dispatch(&mut self, to: To, action: &dyn Fn(&mut Self, Side)) -> Vec<Effect> {
        self.activity = Activity::default();
        let one = [to.side(self)];
        let sides = match to {
            To::Chosen => self.workspace.runs.chosen().all(),
            To::Each => self.workspace.runs.sides(),
            To::A | To::B | To::Shown => &one,
        };
        for &side in sides {
            action(self, side);
            self.deliver_events();
            if self.workspace.page.mode.scene.movable_site.is_some() && !self.is_holding() {
                self.teach.guided.on_drop(&mut self.workspace);
            }
            self.teach.guided.measure(&mut self.workspace);
            self.workspace.synchronize(side);
            self.deliver_events();
        }
        self.workspace.record_undo_step();
        self.workspace.out.take_effects()
    }

    /// Lets the features react to what has happened in the workspace. [`Self::dispatch`] and [`Self::tick`] call it.
    pub fn deliver_events(&mut self) {
        loop {
            self.workspace.page.mode.hides_results = self.teach.present.hides();
            self.workspace.page.mode.slide = self.teach.present.mode();
            self.workspace.page.mode.scene = self.teach.guided.mode(&self.workspace);
            self.workspace.refresh_outdated();
            self.workspace.page.mode.has_table = self.compare.trade.is_comparing(self.run(Side::A));
            self.workspace.page.mode.has_pin = self.compare.pin.is_shown(&self.workspace);
            self.results.replay.follow(&self.workspace);
            if self.explain.follow.route().is_none() {
                self.workspace.runs[Side::A].spotlight = None;
            }
            let events = self.workspace.take_events();
            if events.is_empty() {
                if let Some(view) = self.teach.present.take_view() {
                    self.show_linked_view(&view);
                    continue;
                }
                if self.teaching_tools.is_some_and(|tools| (tools.prepare_steps)(self)) {
                    continue;
                }
                self.workspace.page.mode.view = self.open_view();
                if !self.is_holding() {
                    self.state.later_changes.show(&mut self.workspace);
                }
                return;
            }
            // The workspace is already in its final state, so stale data is dropped before anything reads the runs.
            events.iter().for_each(|event| self.drop_stale_state(event));
            for &side in self.workspace.runs.sides() {
                if events.contains(&Event::Updated(side)) {
                    self.inspect.views[side].update(&self.workspace.runs[side]);
                    self.results.meters.update(side, &mut self.workspace.runs[side]);
                    self.explain.watch.update(side, &self.workspace.runs[side]);
                    self.maps[side].update(&mut self.workspace);
                }
                if events.contains(&Event::Refit(side)) {
                    self.maps[side].fit(&self.workspace);
                }
                if events.contains(&Event::Stepped(side)) {
                    let caption = self.caption(side);
                    self.workspace.out.announce(caption);
                }
            }
            if events.iter().any(|event| matches!(event, Event::Updated(_) | Event::Navigated)) {
                self.update_story();
            }
            for event in &events {
                match event {
                    Event::Acted(side) => self.state.later_changes.find(&self.workspace, *side),
                    Event::Blocked(gesture) => {
                        self.teach.guided.on_blocked_gesture(&mut self.workspace, gesture)
                    }
                    Event::Reverted(edit) => {
                        if let Some(tools) = self.teaching_tools {
                            (tools.revert)(self, edit);
                        }
                    }
                    Event::AssignmentReopened(code) => {
                        if let Some(tools) = self.teaching_tools {
                            (tools.open_assignment)(self, code, None, true);
                        }
                    }
                    Event::ClientClicked(client) => self.follow_client(*client),
                    &Event::ReplicaDropped { side, key, from, to } => {
                        if let Some(code) = SHARDING.get() {
                            (code.drop_replica)(
                                &mut self.design.sharding,
                                &mut self.workspace,
                                side,
                                key,
                                from,
                                to,
                            );
                        }
                    }
                    _ => {}
                }
            }
        }
    }

    fn update_story(&mut self) {
        let repair = self.explain.watch.next_repair(self.run(Side::A));
        self.explain.story.update(&self.workspace, &|run| self.explain.watch.steps(run), repair);
    }

    fn drop_stale_state(&mut self, event: &Event) {
        if matches!(event, Event::Replaced | Event::ComparisonStarted | Event::Navigated) {
            self.explain.story = Story::default();
            self.design.add_bar = AddBar::default();
            self.explain.stepper.dismiss();
        }
        if matches!(event, Event::Rewritten(_) | Event::ComparisonStarted | Event::Navigated) {
            self.state.later_changes.withdraw(&mut self.workspace.out);
        }
        if matches!(event, Event::Replaced | Event::Rewritten(_) | Event::Acted(_)) {
            timeouts::withdraw_outdated_offer(&mut self.workspace);
        }
        match *event {
            Event::Replaced => {
                self.reset(Side::A);
                self.compare.trade.reset();
                self.design.headline.dismiss_menu();
                self.explain.follow.dismiss();
                (self.results.checks, self.results.replay, self.explain.watch, self.compare.pin) =
                    Default::default();
            }
            Event::ComparisonStarted => {
                self.reset(Side::B);
                (self.inspect.views[Side::B], self.compare.titles) = Default::default();
                self.invalidate(Side::B);
            }
            Event::KeptB => {
                self.maps.0.swap(0, 1);
                self.maps[Side::A].become_a();
                self.inspect.views.0.swap(0, 1);
                self.design.setup.keep_b();
                self.results.meters.keep_b();
                self.explain.story.invalidate();
                self.explain.watch.invalidate(Side::A, &self.workspace.runs[Side::A]);
            }
            Event::Rewritten(side) => {
                self.explain.stepper.dismiss();
                self.invalidate(side);
            }
            Event::Navigated => {
                self.maps[Side::A].forget_menu();
                self.explain.follow.dismiss();
            }
            Event::ScreenCleared => {
                self.maps[Side::A].forget_menu();
                self.teach.share.dismiss();
            }
            Event::Acted(_) => {
                self.explain.watch.forget_future(&self.workspace.runs[Side::A]);
                self.explain.story.on_gesture();
            }
            Event::Updated(_)
            | Event::Refit(_)
            | Event::Stepped(_)
            | Event::Reverted(_)
            | Event::AssignmentReopened(_)
            | Event::Blocked(_)
            | Event::ClientClicked(_)
            | Event::ReplicaDropped { .. } => {}
        }
    }

    /// The side has a different run.
    fn reset(&mut self, side: Side) {
        self.maps[side] = self.maps[Side::A].same_view(side);
        self.inspect.views[side].spacetime.reset();
        self.design.setup.reset(side);
        self.results.meters.reset(side);
        self.teach.share.invalidate();
    }

    /// The side's run has a different past.
    fn invalidate(&mut self, side: Side) {
        if side == Side::B && !self.is_comparing() {
            return;
        }
        let run = &self.workspace.runs[side];
        self.maps[side].invalidate(run);
        self.inspect.views[side].invalidate();
        self.design.setup.invalidate(side, run);
        self.design.sharding.invalidate(side);
        self.results.meters.invalidate(side);
        self.design.load_controls.cancel_drag();
        self.explain.why.invalidate(side);
        self.explain.story.invalidate();
        self.explain.watch.invalidate(side, run);
        self.explain.follow.invalidate(&self.workspace.runs[Side::A]);
    }
}
