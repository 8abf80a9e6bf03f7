//! The view that a link carries in its suffix: the open tab, the selection, and the other choices that
//! decide what its recipient sees. Only choices that differ from the default are written, and invalid values are ignored.

use netsplit_sim::ids::{Key, NodeId};

use super::Lab;
use crate::explain::follow::Choice;
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::route::{Embedded, Route};
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::selection::{Selected, Target};
use crate::state::run::side::Side;
use crate::state::workspace::runs::Sides;

/// The panels that a slide keeps. The others are controls, or need more width than the column beside the map has.
const SLIDE_PANELS: [Panel; 4] = [Panel::ALL_MODES, Panel::NODE_STATE, Panel::RESULTS, Panel::COMPARE];

impl Lab {
    pub(super) fn open_view(&self) -> Suffix {
        let (mut view, workspace, run) = (Suffix::default(), &self.workspace, self.shown_run());
        if self.run(Side::A).has_opened_load() {
            view.add_flag(suffix::LOAD);
        }
        if let Some(op) = self.explain.follow.operation() {
            view.add(suffix::REQUEST, &op.0);
        }
        self.compare.trade.add_to_link(self.run(Side::A), &mut view);
        self.compare.pin.add_to_link(&mut view);
        // A presentation or a scene decides what it shows, and may be hiding a result.
        if !workspace.page.has_tools() {
            return view;
        }
        let panel = workspace.page.panel.filter(|panel| Panel::LINKED.contains(panel));
        if panel != self.is_comparing().then_some(Panel::COMPARE) {
            view.add(suffix::TAB, &panel.map_or(suffix::NO_TAB, |panel| panel.0));
        }
        if panel.is_some() && workspace.page.panel_height.is_full() {
            view.add_flag(suffix::FULL);
        }
        if let Some(tools) = self.teaching_tools.filter(|_| panel == Some(Panel::SPACE_TIME)) {
            (tools.add_diagram_to_link)(self, &mut view);
        }
        self.explain.stepper.add_to_link(&mut view);
        for (sides, name, _) in Sides::ALL {
            if self.is_comparing() && sides == workspace.runs.chosen() && sides != Sides::default() {
                view.add(suffix::SIDE, &name);
            }
        }
        view.add_index(suffix::NODE, run.selected_node().map(NodeId::index));
        match workspace.chosen_key() {
            Some(Key::QUIET) => view.add(suffix::KEY, &suffix::QUIET_KEY),
            None if self.run(Side::A).uses_quiet_key() => view.add(suffix::KEY, &suffix::NO_KEY),
            key => view.add_index(suffix::KEY, key.map(|key| key.0 as usize)),
        }
        let selection = if run.pointed.chose_shard { suffix::SELECTED_SHARD } else { suffix::SELECTED_KEY };
        view.add_index(selection, run.pointed.chosen.map(|key| key.0 as usize));
        if workspace.page.shows_all_modes() {
            view.add_switch(suffix::CUTS_OFF_LEADER, self.compare.all_modes.cuts_off_leader.then_some(true));
            view.add_switch(suffix::ALL_COLUMNS, self.compare.all_modes.shows_all_columns.then_some(true));
        }
        view.add_switch(suffix::RING, run.prefers_ring);
        view.add_switch(suffix::BY_CLIENT, self.results.meters.chosen_rows().filter(|_| run.shows_shards()));
        view
    }

    /// Call it when the runs of a link have been opened, and their events delivered.
    pub(super) fn show_linked_view(&mut self, view: &Suffix) {
        self.workspace.report_earlier_link(view.get(suffix::REQUEST).or(view.get(suffix::WHY)).is_some());
        self.compare.trade.open_link(&self.workspace.runs[Side::A], view);
        self.compare.pin.open_link(view);
        if self.page().route.is_lab() {
            self.open_linked_tools(view);
        }
        let is_diagram = view.get(suffix::TAB) == Some(Panel::SPACE_TIME.0)
            || matches!(self.page().route, Route::Embed(_, Embedded::Diagram));
        if let Some(tools) = self.teaching_tools.filter(|_| is_diagram) {
            (tools.show_linked_diagram)(self, view);
        }
        let (side, workspace) = (self.shown_side(), &mut self.workspace);
        let keys = workspace.runs[side].session.scenario().keys as usize;
        let key = |name| view.index(name, keys).map(|index| Key(index as u32));
        match (view.get(suffix::KEY), key(suffix::KEY)) {
            (Some(suffix::NO_KEY), _) => workspace.choose_key(None),
            (Some(suffix::QUIET_KEY), _) => workspace.watch(Key::QUIET),
            (_, Some(key)) => workspace.watch(key),
            _ => {}
        }
        let run = &mut workspace.runs[side];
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
            for &side in workspace.runs.sides() {
                workspace.runs[side].prefers_ring = Some(shows_ring);
                workspace.refit(side);
            }
        }
        if let Some(is_by_client) = view.switch(suffix::BY_CLIENT) {
            self.results.meters.show_by_client(is_by_client);
        }
        self.explain.stepper.open_link(&mut self.workspace, view);
    }

    fn open_linked_tools(&mut self, view: &Suffix) {
        let workspace = &mut self.workspace;
        if view.get(suffix::LOAD).is_some() {
            workspace.runs[Side::A].load_view.asked = Some(true);
        }
        let is_named = |panel: &Panel| view.get(suffix::TAB) == Some(panel.0);
        let applies = |panel: &Panel| *panel != Panel::COMPARE || workspace.runs.is_comparing();
        let has_tools = workspace.page.has_tools();
        let fits = |panel: &Panel| has_tools || SLIDE_PANELS.contains(panel);
        let panel = Panel::LINKED.into_iter().find(is_named).filter(applies).filter(fits);
        // Slides never showed any of the former panels.
        let merged = Panel::MERGED.into_iter().find(|(name, _)| has_tools && is_named(&Panel(name)));
        let panel = panel.or(merged.map(|(_, panel)| panel));
        if panel.is_some() || view.get(suffix::TAB) == Some(suffix::NO_TAB) {
            workspace.page.panel = panel;
        }
        if let Some(panel) = panel.filter(|_| has_tools && view.get(suffix::FULL).is_some()) {
            workspace.page.panel_height = PanelHeight::FULL;
            // A phone keeps the map, and has the panel below it.
            workspace.page.open_panel(panel, &mut workspace.out);
        }
        for (sides, name, _) in Sides::ALL {
            if view.get(suffix::SIDE) == Some(name) {
                workspace.runs.choose(sides);
            }
        }
        self.teach.share.open_after_replay(has_tools && view.get(suffix::SHARE).is_some());
        self.compare.all_modes.cuts_off_leader = view.switch(suffix::CUTS_OFF_LEADER) == Some(true);
        self.compare.all_modes.shows_all_columns = view.switch(suffix::ALL_COLUMNS) == Some(true);
        self.follow_linked_request(view);
    }

    /// A phone has the link's panel below its first screen. It stays at the top if the link opens something else there.
    pub(super) fn scroll_to_linked_panel(&mut self, view: &Suffix) {
        let has = |name| view.get(name).is_some();
        let is_subject = has(suffix::TAB)
            && ![suffix::REQUEST, suffix::WHY, suffix::STEP, suffix::SHARE].into_iter().any(has);
        if let Some(panel) = self.page().panel.filter(|_| is_subject && self.page().has_tools()) {
            self.workspace.page.open_panel(panel, &mut self.workspace.out);
        }
    }

    /// Opens the followed request or the stepper of a slide, when the presentation has come to it.
    pub(super) fn explain_slide(&mut self) {
        let Some(view) = self.teach.present.take_explanation(&self.workspace) else { return };
        self.explain.follow.dismiss();
        self.deliver_events();
        self.follow_linked_request(&view);
        self.explain.stepper.open_link(&mut self.workspace, &view);
        if view.get(suffix::BEFORE).is_some() {
            self.compare.trade.open_link(&self.workspace.runs[Side::A], &view);
        }
    }

    fn follow_linked_request(&mut self, view: &Suffix) {
        if let Some(number) = view.get(suffix::REQUEST) {
            self.follow_request(Choice::Linked(number.to_owned()));
        }
    }
}
