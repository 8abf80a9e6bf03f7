//! The stack of views, which says what the lab shows. It holds only the user's choices, which undo and links need. Everything
//! that is derived from them belongs to the view's [`Work`](crate::explain::work::Work).
//!
//! The [`Workspace`](crate::state::workspace::Workspace) opens and closes the views, because that involves the clock and the host.

mod designs;
mod explanation;
mod kind;
mod year;

use std::rc::Rc;

use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

pub use self::designs::Designs;
pub(crate) use self::designs::{Goal, last_change};
pub use self::explanation::{Choice, Start};
pub(crate) use self::explanation::{Explanation, Request, Spotlight, Steps};
pub(crate) use self::kind::Module;
pub use self::kind::{Kind, Traits};
pub use self::year::{REPAIRS, SITE_UPTIMES, UPTIMES, YearChoice};
use crate::state::page::suffix::Suffix;
use crate::state::run::Run;

#[derive(Clone, Debug, PartialEq)]
pub enum View {
    /// The meters also show when the stack has nothing else. They are on it only if the user has chosen them over a trend.
    Meters,
    Table(Rc<Designs>),
    Trend,
    Year(YearChoice),
    Watch(Key),
}

impl View {
    pub fn kind(&self) -> Kind {
        match self {
            Self::Meters => Kind::Meters,
            Self::Table(_) => Kind::Table,
            Self::Trend => Kind::Trend,
            Self::Year(_) => Kind::Year,
            Self::Watch(_) => Kind::Watch,
        }
    }
}

/// The setting that is pinned below the map.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pinned {
    /// The name of its control.
    pub(crate) name: String,
    /// A link's own stops, plots and period.
    pub(crate) options: Suffix,
    /// The value when it was pinned, which stays on the slider. `None` until the setting has been found in the run.
    pub(crate) first: Option<f64>,
}

/// The part of the views that Undo restores.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Stack {
    /// The lowest first, and each kind at most once.
    pub(in crate::state) views: Vec<View>,
    pub(in crate::state) pin: Option<Pinned>,
}

#[derive(Default)]
pub struct Views {
    /// Every action keeps the stack for undo, so it is shared until it changes.
    pub(in crate::state) stack: Rc<Stack>,
    /// It lies over the top view, and takes the column.
    pub(in crate::state) explanation: Option<Explanation>,
    /// A view, and the row of it that plays on the map.
    pub(in crate::state) preview: Option<(Kind, usize)>,
    /// Whether a view has paused the run.
    pub(in crate::state) resumes: bool,
    /// Where the playhead was before an explanation moved it.
    pub(in crate::state) returns_to: Option<Time>,
}

impl Views {
    /// A run with requests for `x` opens by watching it, whether it comes from an example, a file or a link.
    pub(in crate::state) fn of_new_run(run: &Run) -> Self {
        let mut views = Self::default();
        if run.uses_quiet_key() {
            views.raise(View::Watch(Key::QUIET));
        }
        views
    }

    pub(in crate::state) fn stack_mut(&mut self) -> &mut Stack {
        Rc::make_mut(&mut self.stack)
    }

    /// The view of this kind, even if it is covered or has to wait.
    pub fn get(&self, kind: Kind) -> Option<&View> {
        self.stack.views.iter().find(|view| view.kind() == kind)
    }

    pub fn has(&self, kind: Kind) -> bool {
        self.get(kind).is_some() || self.explanation() == Some(kind)
    }

    pub fn explanation(&self) -> Option<Kind> {
        self.explanation.as_ref().map(Explanation::kind)
    }

    pub(in crate::state) fn raise(&mut self, view: View) {
        self.remove(view.kind());
        self.stack_mut().views.push(view);
    }

    pub(in crate::state) fn remove(&mut self, kind: Kind) {
        if self.get(kind).is_some() {
            self.stack_mut().views.retain(|view| view.kind() != kind);
        }
        self.preview.take_if(|(of, _)| *of == kind);
    }

    /// Changes the choices of an open view, and leaves it where it is on the stack.
    pub(crate) fn update(&mut self, new: View) {
        if let Some(view) = self.stack_mut().views.iter_mut().find(|view| view.kind() == new.kind()) {
            *view = new;
        }
    }

    pub(crate) fn pin(&self) -> Option<&Pinned> {
        self.stack.pin.as_ref()
    }

    pub(crate) fn set_pin(&mut self, pin: Pinned) {
        self.stack_mut().pin = Some(pin);
    }

    pub(crate) fn designs(&self) -> Option<&Rc<Designs>> {
        if let Some(View::Table(designs)) = self.get(Kind::Table) { Some(designs) } else { None }
    }

    pub fn year(&self) -> Option<&YearChoice> {
        if let Some(View::Year(choice)) = self.get(Kind::Year) { Some(choice) } else { None }
    }

    pub(in crate::state) fn key(&self) -> Option<Key> {
        if let Some(View::Watch(key)) = self.get(Kind::Watch) { Some(*key) } else { None }
    }

    pub(crate) fn steps(&self) -> Option<&Steps> {
        if let Some(Explanation::Steps(steps)) = &self.explanation { Some(steps) } else { None }
    }

    pub(crate) fn steps_mut(&mut self) -> Option<&mut Steps> {
        if let Some(Explanation::Steps(steps)) = &mut self.explanation { Some(steps) } else { None }
    }

    pub(crate) fn request(&self) -> Option<&Request> {
        if let Some(Explanation::Request(request)) = &self.explanation { Some(request) } else { None }
    }

    pub(crate) fn request_mut(&mut self) -> Option<&mut Request> {
        if let Some(Explanation::Request(request)) = &mut self.explanation { Some(request) } else { None }
    }

    /// It is set while a request of a sharded cluster is followed.
    pub(crate) fn spotlight(&self) -> Option<&Spotlight> {
        self.request()?.spotlight.as_ref()
    }

    /// The indices in the shard map of the highlighted shards. The other shards are dimmed. `None` dims nothing.
    pub(crate) fn lit_shards<'a>(&'a self, run: &'a Run) -> Option<&'a [usize]> {
        self.spotlight()
            .map(|spotlight| &spotlight.shards[..])
            .or_else(|| Some(run.lit_key()?.shard.as_slice()))
    }

    /// The keys that get a marker on the bar and the ring.
    pub(crate) fn marked_keys<'a>(&'a self, run: &'a Run) -> &'a [Key] {
        let watched = run.lit_key().map_or(&[][..], |values| std::slice::from_ref(&values.history.key));
        self.spotlight().map_or(watched, |spotlight| &spotlight.keys)
    }
}
