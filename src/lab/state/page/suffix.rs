//! Reads and writes the end of a link, such as `?raft&tab=events&node=2`. It names the modules that the run needs, and the view
//! that was open. A reader skips the parts that it doesn't know, so new parts don't break older builds.

use std::fmt::{Display, Write};

use netsplit_scenario::model::limits;
use netsplit_sim::time::Time;

/// The number of the followed operation.
pub(crate) const REQUEST: &str = "request";
/// The load's controls are open.
pub(crate) const LOAD: &str = "load";
/// Share opens when the run has reached the link's moment. Only other pages write it.
pub(crate) const SHARE: &str = "share";
/// The open panel, or [`NO_TAB`].
pub(crate) const TAB: &str = "tab";
pub(crate) const NO_TAB: &str = "none";
/// The open panel has taken the map's place.
pub(crate) const FULL: &str = "full";
/// The subject that the stepper explains.
pub(crate) const WHY: &str = "why";
/// The number of the stepper's step. After a comma, the moment up to which it has steps, unless that is the link's.
pub(crate) const STEP: &str = "step";
/// The step on which a slide ends: its number, and its moment.
pub(crate) const LAST_STEP: &str = "last";
/// The code of the design that the table compares the run with, and the table's period in nanoseconds.
pub(crate) const BEFORE: &str = "before";
pub(crate) const PERIOD: &str = "period";
/// The name of the setting that is pinned below the map.
pub(crate) const PIN: &str = "pin";
/// The values of its slider, the plots of its trend, and the trend's period in milliseconds.
pub(crate) const STOPS: &str = "stops";
pub(crate) const PLOTS: &str = "plots";
pub(crate) const OVER: &str = "over";
/// Whether the column shows its trend, the meters or the table.
pub(crate) const COLUMN: &str = "column";
pub(crate) const TREND_COLUMN: &str = "trend";
pub(crate) const METERS_COLUMN: &str = "meters";
/// The table of two designs, or the meters until there is one.
pub(crate) const TABLE_COLUMN: &str = "table";
/// The year is open, and each node is up this percentage of the time.
pub(crate) const YEAR: &str = "year";
/// The same for each site, and the time that a repair takes.
pub(crate) const SITE_UPTIME: &str = "site-uptime";
pub(crate) const REPAIR: &str = "repair";
/// The code of the design that the year compares the run with. Without it, that is one node.
pub(crate) const PREVIOUS: &str = "previous";
/// The row of the top view that plays on the map, such as the year's card with this many failed nodes.
pub(crate) const PREVIEW: &str = "preview";
/// The runs of a comparison that the controls change and the panels show.
pub(crate) const SIDE: &str = "side";
/// The selected node.
pub(crate) const NODE: &str = "node";
/// The watched key: a number, [`QUIET_KEY`] or [`NO_KEY`].
pub(crate) const KEY: &str = "key";
pub(crate) const QUIET_KEY: &str = "x";
pub(crate) const NO_KEY: &str = "none";
/// The key that is selected on the bar or the ring.
pub(crate) const SELECTED_KEY: &str = "selected-key";
/// A key of the selected shard.
pub(crate) const SELECTED_SHARD: &str = "selected-shard";

/// A part with two values: its name, the value for `false`, and the value for `true`.
pub(crate) type Switch = (&'static str, &'static str, &'static str);

pub(crate) const RING: Switch = ("show", "shards", "ring");
pub(crate) const CUTS_OFF_LEADER: Switch = ("fault", "own", "leader");
pub(crate) const ALL_COLUMNS: Switch = ("columns", "main", "all");
pub(crate) const BY_CLIENT: Switch = ("meters", "shard", "client");

/// The parts, without the question mark before them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Suffix(pub(crate) String);

impl Suffix {
    pub(crate) fn of(address: &str) -> Self {
        Self(address.split_once('?').map_or("", |(_, parts)| parts).to_owned())
    }

    /// Each part's name and value. The value of a flag is empty.
    fn parts(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.split('&').map(|part| part.split_once('=').unwrap_or((part, "")))
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.parts().find(|(found, _)| *found == name).map(|(_, value)| value)
    }

    /// Links count nodes and keys from 1, as their names do. `None` unless the index is below `count`.
    pub(crate) fn index(&self, name: &str, count: usize) -> Option<usize> {
        self.get(name)?.parse::<usize>().ok()?.checked_sub(1).filter(|index| *index < count)
    }

    /// Both parts of [`STEP`].
    pub(crate) fn step(&self) -> Option<(usize, Option<Time>)> {
        self.number_and_time(STEP)
    }

    pub(crate) fn number_and_time(&self, name: &str) -> Option<(usize, Option<Time>)> {
        let (number, end) = self.get(name).map(|value| value.split_once(',').unwrap_or((value, "")))?;
        Some((number.parse().ok()?, end.parse().ok().map(Time).filter(|end| *end <= limits::TIME)))
    }

    pub(crate) fn switch(&self, (name, off, on): Switch) -> Option<bool> {
        self.get(name).filter(|value| [off, on].contains(value)).map(|value| value == on)
    }

    pub(crate) fn add_flag(&mut self, name: &str) {
        if !self.0.is_empty() {
            self.0.push('&');
        }
        self.0.push_str(name);
    }

    pub(crate) fn add(&mut self, name: &str, value: &dyn Display) {
        self.add_flag(name);
        // Writing to a string can't fail.
        let _ = write!(self.0, "={value}");
    }

    pub(crate) fn add_index(&mut self, name: &str, index: Option<usize>) {
        if let Some(index) = index {
            self.add(name, &(index + 1));
        }
    }

    pub(crate) fn add_switch(&mut self, (name, off, on): Switch, is_on: Option<bool>) {
        if let Some(is_on) = is_on {
            self.add(name, &if is_on { on } else { off });
        }
    }

    pub(crate) fn without(&self, names: &[&str]) -> Self {
        self.filter(&|name| !names.contains(&name))
    }

    pub(crate) fn only(&self, names: &[&str]) -> Self {
        self.filter(&|name| names.contains(&name))
    }

    fn filter(&self, keeps: &dyn Fn(&str) -> bool) -> Self {
        let mut kept = Self::default();
        for (part, (name, _)) in self.0.split('&').zip(self.parts()) {
            if !name.is_empty() && keeps(name) {
                kept.add_flag(part);
            }
        }
        kept
    }

    /// Leaves out the parts that need the lab's tools, which an embed doesn't have.
    pub(crate) fn for_embed(&self) -> Self {
        self.without(&[REQUEST, LOAD, TAB, FULL, ALL_COLUMNS.0, CUTS_OFF_LEADER.0])
    }

    /// The end of an address. `modules` is empty, or a suffix that starts with its question mark.
    pub(crate) fn after(&self, modules: &str) -> String {
        let separator = match (self.0.is_empty(), modules.is_empty()) {
            (true, _) => "",
            (false, true) => "?",
            (false, false) => "&",
        };
        format!("{modules}{separator}{}", self.0)
    }
}
