//! The tool panels under the map: their names, and their height. The page has a component for each. This crate knows only their
//! names.

use super::effect::Effect;
use super::outbox::Outbox;

/// The name is also the value of `data-view`, so it never changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Panel(pub &'static str);

impl Panel {
    pub const NODE_STATE: Self = Self("inside");
    pub const SPACE_TIME: Self = Self("spacetime");
    pub const OPERATIONS: Self = Self("operations");
    pub const EVENTS: Self = Self("events");
    /// The code that handled the selected event.
    pub const CODE: Self = Self("code");
    pub const BOOKMARKS: Self = Self("story");
    pub const RESULTS: Self = Self("clients");
    /// The consistency models that the run satisfies.
    pub const MODELS: Self = Self("models");
    pub const METRICS: Self = Self("metrics");
    pub const FAULT_SEARCH: Self = Self("hunt");
    pub const SWEEP: Self = Self("runs");
    pub const ALL_MODES: Self = Self("modes");
    pub const COMPARE: Self = Self("compare");
    pub const SETUP: Self = Self("setup");
    pub const ASSIGNMENT: Self = Self("task");
    pub const GRADING: Self = Self("grades");

    /// The panels that a link can open: all but the instructor's.
    pub const LINKED: [Self; 14] = [
        Self::NODE_STATE,
        Self::SPACE_TIME,
        Self::OPERATIONS,
        Self::EVENTS,
        Self::CODE,
        Self::BOOKMARKS,
        Self::RESULTS,
        Self::MODELS,
        Self::METRICS,
        Self::FAULT_SEARCH,
        Self::SWEEP,
        Self::ALL_MODES,
        Self::COMPARE,
        Self::SETUP,
    ];

    /// The names of former panels, which links still use, each with the panel that has its content.
    pub const MERGED: [(&str, Self); 4] = [
        ("data", Self::NODE_STATE),
        ("words", Self::NODE_STATE),
        ("split", Self::METRICS),
        ("charts", Self::METRICS),
    ];
}

/// The height of the open panel, as a percentage of the window's. `None` until the user chooses one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PanelHeight(Option<u8>);

impl PanelHeight {
    pub const STORED: &str = "netsplit.panel-height";
    pub const LOWEST: u8 = 20;
    const USUAL: u8 = 42;
    /// A sharded map also needs room for its headline and its bar, and a comparison for its titles.
    const BELOW_SHARDS: u8 = 28;
    const BELOW_COMPARED_SHARDS: u8 = 21;
    /// A taller panel would leave the map too little room to be read, so it replaces the map.
    const TALLEST_WITH_MAP: u8 = 58;
    const STEP: i16 = 4;
    pub(crate) const FULL: Self = Self(Some(100));

    pub fn new(percent: f64) -> Self {
        let percent = (percent as u8).max(Self::LOWEST);
        if percent > Self::TALLEST_WITH_MAP { Self::FULL } else { Self(Some(percent)) }
    }

    /// The height below a sharded map.
    pub(crate) fn below_shards(self, is_comparing: bool) -> Self {
        Self(self.0.or(Some(if is_comparing { Self::BELOW_COMPARED_SHARDS } else { Self::BELOW_SHARDS })))
    }

    pub fn percent(self) -> u8 {
        self.0.unwrap_or(Self::USUAL)
    }

    pub fn is_full(self) -> bool {
        self == Self::FULL
    }

    /// One step taller or lower, for the arrow keys.
    #[must_use]
    pub fn step(self, is_taller: bool) -> Self {
        if self.is_full() && !is_taller {
            return Self(Some(Self::TALLEST_WITH_MAP));
        }
        Self::new((i16::from(self.percent()) + if is_taller { Self::STEP } else { -Self::STEP }).into())
    }

    #[must_use]
    pub fn toggled(self) -> Self {
        if self.is_full() { Self::default() } else { Self::FULL }
    }

    /// The full height isn't stored, so that the next visit shows the map.
    pub(super) fn store(self, out: &mut Outbox) {
        if !self.is_full() {
            out.push(Effect::Store(
                Self::STORED,
                self.0.map(|percent| percent.to_string()).unwrap_or_default(),
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_height_is_usable_or_full() {
        for percent in [f64::NAN, -5.0, 0.0, 19.9] {
            assert_eq!(PanelHeight::new(percent).percent(), PanelHeight::LOWEST);
        }
        assert_eq!(PanelHeight::new(50.4).percent(), 50);
        assert!(PanelHeight::new(59.0).is_full() && PanelHeight::new(1e9).is_full());
    }

    #[test]
    fn the_arrow_keys_reach_both_ends_and_come_back() {
        let repeat = |from: PanelHeight, is_taller| (0..20).fold(from, |height, _| height.step(is_taller));
        let tallest = repeat(PanelHeight::default(), true);
        assert!(tallest.is_full() && !tallest.step(false).is_full());
        assert_eq!(repeat(tallest, false).percent(), PanelHeight::LOWEST);
    }
}
