//! The side effects that the page performs after a change. They are the lab's only way to affect the outside.

use crate::state::worker::Task;

use crate::state::page::job_queue::JobQueue;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    Copy(String),
    Announce(String),
    /// Move the focus to an element of this side's map.
    Focus(Side, Target),
    /// Scroll to the element with this id and give it the focus.
    Show(&'static str),
    Apply(Theme),
    Store(&'static str, String),
    Work(JobQueue, Task),
    /// Terminate this worker, even if it is busy.
    Stop(JobQueue),
    Fetch(String),
    /// Download scripting, and then call [`Lab::continue_with_scripting`](crate::Lab::continue_with_scripting).
    LoadScripting,
    Save {
        name: String,
        text: String,
    },
    SavePixels {
        name: String,
        /// A self-contained image.
        svg: String,
        width: f64,
        height: f64,
    },
    /// The new address, from `#` on.
    Address(String),
    /// The same, but in place of the current entry of the browser's history.
    ReplaceAddress(String),
    /// Leave the lab for the page of the scene with this id.
    OpenScenePage(String),
    /// Whether to use large type and high contrast.
    Projector(bool),
    FullScreen,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    /// Its name in storage and in `data-theme`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// `Auto` if no theme has that name.
    pub fn find(name: &str) -> Self {
        [Self::Light, Self::Dark].into_iter().find(|theme| theme.name() == name).unwrap_or_default()
    }

    pub fn next(self) -> Self {
        match self {
            Self::Auto => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::Auto,
        }
    }
}
