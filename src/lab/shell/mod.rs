//! [`Lab`] owns the folders' state, and routes between them.
//!
//! Each folder has one struct for its features, and handles the workspace's events itself: see `events`. Its methods take what
//! they need from the folders before it. The page calls them inside [`Lab::dispatch`]. Only an action that involves several
//! folders, or that opens an address, is a method of `Lab`.

mod actions;
mod design;
mod display;
mod downloads;
mod escape;
mod events;
mod exits;
mod experiments;
mod following;
mod frame;
mod handing_out;
mod linked_view;
mod membership;
mod navigation;
mod offers;
mod pasting;
mod preview;
mod reports;
mod sharding_code;
mod slides;
pub mod still;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod unfinished_work;
mod views;

pub use self::downloads::Download;
use self::downloads::{Deferred, TEACHING_TOOLS, TeachingTools};

pub use self::escape::Escape;
use self::frame::Activity;
pub use self::sharding_code::provide_sharding;
pub use self::views::{provide_tool_views, provide_watch};
use crate::check::Check;
use crate::compare::Compare;
use crate::design::Design;
use crate::explain::Explain;
use crate::explain::work::Works;
use crate::inspect::Inspect;
use crate::map::Maps;
use crate::results::Results;
use crate::state::State;
use crate::state::page::Page;
use crate::state::page::announcer::Verbosity;
use crate::state::page::effect::{Effect, Theme};
use crate::state::page::host::Hosting;
use crate::state::page::panels::PanelHeight;
use crate::state::page::route::Route;
use crate::state::page::suffix::Suffix;
use crate::state::run::side::Side;
use crate::state::workspace::saved_runs::StoredRuns;
use crate::state::workspace::trials::Trials;
use crate::state::workspace::{Event, Workspace};
use crate::teach::Teach;

pub struct Lab {
    pub workspace: Workspace,
    pub works: Works,
    pub state: State,
    pub design: Design,
    pub inspect: Inspect,
    pub maps: Maps,
    pub results: Results,
    pub explain: Explain,
    pub compare: Compare,
    pub check: Check,
    pub teach: Teach,
    teaching_tools: Option<&'static TeachingTools>,
    awaits_scripting: Option<Deferred>,
    /// The action that hands out the assignment once the lecturer has chosen its cluster.
    awaits_cluster: Option<Deferred>,
    activity: Activity,
    preview: Option<Box<preview::Preview>>,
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
    /// See [`Hosting::is_part`].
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

    /// Like [`Self::new`], for an address that doesn't [need](crate::state::downloads::Needs) the tools.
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
            hosting: Hosting { is_part: preferences.is_part, ..Hosting::default() },
            route: Route::Lab,
            theme: preferences.theme,
            shortcuts: !preferences.no_shortcuts,
            reduced_motion: preferences.reduced_motion,
            help: false,
            all_controls: preferences.all_controls,
            panel: None,
            panel_height: preferences.panel_height,

            view: Suffix::default(),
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
            works: Works::default(),
            maps: Maps::default(),
            state: State::new(preferences.cores, preferences.verbosity),
            design: Design::default(),
            inspect: Inspect::default(),
            results: Results::default(),
            explain: Explain::default(),
            compare: Compare::default(),
            check: Check::default(),
            teach: Teach::new(preferences.cores),
            teaching_tools,
            awaits_scripting: None,
            awaits_cluster: None,
            activity: Activity::default(),
            preview: None,
        };
        lab.workspace.trials = Trials::new(preferences.cores);
        lab.drop_stale(&Event::Rewritten(Side::A));
        if is_open {
            lab.workspace.page.set_route(route);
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
            let is_holding = self.is_holding();
            self.teach.after_action(&mut self.workspace, is_holding);
            self.workspace.synchronize(side);
            self.deliver_events();
        }
        self.workspace.record_undo_step();
        self.workspace.out.take_effects()
    }
}
