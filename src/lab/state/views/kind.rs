//! Lists the views and explanations, with the traits by which the rest of the lab treats them. No feature asks for another
//! feature's view by name, except to open it or to get the watched key.

use crate::state::page::suffix::{self, Suffix};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Meters,
    /// The table of two designs.
    Table,
    /// The trend of the pinned setting.
    Trend,
    Year,
    /// A watched key.
    Watch,
    /// The steps of “Why?”, an explanation.
    Steps,
    /// A followed request, an explanation.
    Request,
}

/// The download that a link waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Module {
    First,
    Watch,
    Tools,
}

#[derive(Clone, Copy)]
pub struct Traits {
    /// The run stays paused until it closes.
    pub pauses: bool,
    /// It doesn't depend on the playhead, so the time bar and the load's controls make way, and a slide needs no playing.
    pub is_timeless: bool,
    /// The pinned slider shows with it, and a change of design opens the table.
    pub has_slider: bool,
    /// It has the button that offers a better design.
    pub has_offers: bool,
    /// Its figures are of whole trials, so the map and the status leave out those that would compete with them.
    pub compares_designs: bool,
    /// It moves the playhead through steps, which the arrow keys and the remote turn. It hides the open panel.
    pub has_steps: bool,
    /// Its marks take the place of all others on the map.
    pub replaces_marks: bool,
    pub(crate) module: Module,
    /// Its parts of a link. The first one opens it.
    pub(crate) parts: &'static [&'static str],
}

impl Kind {
    pub const ALL: [Self; 7] =
        [Self::Meters, Self::Table, Self::Trend, Self::Year, Self::Watch, Self::Steps, Self::Request];

    pub fn traits(self) -> Traits {
        use suffix::*;
        let plain = Traits {
            pauses: false,
            is_timeless: false,
            has_slider: false,
            has_offers: false,
            compares_designs: false,
            has_steps: false,
            replaces_marks: false,
            module: Module::Tools,
            parts: &[],
        };
        let of_designs = Traits { compares_designs: true, ..plain };
        match self {
            Self::Meters => Traits { has_slider: true, has_offers: true, module: Module::First, ..plain },
            Self::Table => {
                Traits { has_slider: true, has_offers: true, parts: &[BEFORE, PERIOD], ..of_designs }
            }
            Self::Trend => {
                Traits { has_slider: true, parts: &[PIN, COLUMN, STOPS, PLOTS, OVER], ..of_designs }
            }
            Self::Year => Traits {
                pauses: true,
                is_timeless: true,
                parts: &[YEAR, SITE_UPTIME, REPAIR, PREVIOUS, PREVIEW],
                ..of_designs
            },
            Self::Watch => Traits { module: Module::Watch, parts: &[KEY], ..plain },
            // The run's map is worth showing while the steps load.
            Self::Steps => Traits {
                pauses: true,
                has_steps: true,
                module: Module::First,
                parts: &[STEP, WHY, LAST_STEP],
                ..plain
            },
            Self::Request => Traits { pauses: true, replaces_marks: true, parts: &[REQUEST], ..plain },
        }
    }

    /// The kinds that a link opens.
    pub(crate) fn in_link(view: &Suffix) -> impl Iterator<Item = Self> {
        let value = |kind: &Self| view.get(kind.traits().parts.first()?);
        Self::ALL.into_iter().filter(move |kind| value(kind).is_some_and(|value| value != suffix::NO_KEY))
    }
}
