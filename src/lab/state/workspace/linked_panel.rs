//! The open panel and the selection in a link.

use netsplit_sim::ids::{Key, NodeId};

use super::Workspace;
use super::runs::Sides;
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::selection::{Selected, Target};
use crate::state::run::side::Side;

/// The panels that a slide keeps. The others are controls, or need more width than the column beside the map has.
const SLIDE_PANELS: [Panel; 4] = [Panel::ALL_MODES, Panel::NODE_STATE, Panel::RESULTS, Panel::COMPARE];

impl Workspace {
    pub(crate) fn add_panel_to_link(&self, view: &mut Suffix) {
        let panel = self.page.panel.filter(|panel| Panel::LINKED.contains(panel));
        if panel != self.runs.is_comparing().then_some(Panel::COMPARE) {
            view.add(suffix::TAB, &panel.map_or(suffix::NO_TAB, |panel| panel.0));
        }
        if panel.is_some() && self.page.panel_height.is_full() {
            view.add_flag(suffix::FULL);
        }
    }

    pub(crate) fn add_selection_to_link(&self, view: &mut Suffix) {
        let run = &self.runs[self.runs.shown_side()];
        for (sides, name, _) in Sides::ALL {
            if self.runs.is_comparing() && sides == self.runs.chosen() && sides != Sides::default() {
                view.add(suffix::SIDE, &name);
            }
        }
        view.add_index(suffix::NODE, run.selected_node().map(NodeId::index));
        let selection = if run.pointed.chose_shard { suffix::SELECTED_SHARD } else { suffix::SELECTED_KEY };
        view.add_index(selection, run.pointed.chosen.map(|key| key.0 as usize));
    }

    pub(crate) fn open_linked_panel(&mut self, view: &Suffix) {
        if view.get(suffix::LOAD).is_some() {
            self.runs[Side::A].load_view.asked = Some(true);
        }
        let is_named = |panel: &Panel| view.get(suffix::TAB) == Some(panel.0);
        let applies = |panel: &Panel| *panel != Panel::COMPARE || self.runs.is_comparing();
        let has_tools = self.page.has_tools();
        let fits = |panel: &Panel| has_tools || SLIDE_PANELS.contains(panel);
        let panel = Panel::LINKED.into_iter().find(is_named).filter(applies).filter(fits);
        // Slides never showed any of the former panels.
        let merged = Panel::MERGED.into_iter().find(|(name, _)| has_tools && is_named(&Panel(name)));
        let panel = panel.or(merged.map(|(_, panel)| panel));
        if panel.is_some() || view.get(suffix::TAB) == Some(suffix::NO_TAB) {
            self.page.panel = panel;
        }
        if let Some(panel) = panel.filter(|_| has_tools && view.get(suffix::FULL).is_some()) {
            self.page.panel_height = PanelHeight::FULL;
            // A phone keeps the map, and has the panel below it.
            self.page.open_panel(panel, &mut self.out);
        }
        for (sides, name, _) in Sides::ALL {
            if view.get(suffix::SIDE) == Some(name) {
                self.runs.choose(sides);
            }
        }
    }

    pub(crate) fn open_linked_selection(&mut self, view: &Suffix) {
        let side = self.runs.shown_side();
        let keys = self.runs[side].session.scenario().keys as usize;
        let key = |name| view.index(name, keys).map(|index| Key(index as u32));
        let run = &mut self.runs[side];
        if let Some(index) = view.index(suffix::NODE, run.names.nodes.len()) {
            run.select(Some(Selected::Target(Target::Endpoint(NodeId(index as u16).into()))));
        }
        if run.session.scenario().partitioning.is_some() {
            match (key(suffix::SELECTED_SHARD), key(suffix::SELECTED_KEY)) {
                (Some(key), _) => run.pointed.select_shard(key),
                (None, key) => run.pointed.select_key(key),
            }
        }
        if let Some(shows_ring) = view.switch(suffix::RING) {
            for &side in self.runs.sides() {
                self.runs[side].prefers_ring = Some(shows_ring);
                self.refit(side);
            }
        }
    }

    /// A phone has the link's panel below its first screen. It stays at the top if the link opens something else there.
    pub(crate) fn scroll_to_linked_panel(&mut self, view: &Suffix) {
        let has = |name| view.get(name).is_some();
        let is_subject = has(suffix::TAB)
            && ![suffix::REQUEST, suffix::WHY, suffix::STEP, suffix::SHARE].into_iter().any(has);
        if let Some(panel) = self.page.panel.filter(|_| is_subject && self.page.has_tools()) {
            self.page.open_panel(panel, &mut self.out);
        }
    }
}
