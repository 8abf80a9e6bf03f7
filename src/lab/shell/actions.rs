//! The user's actions that involve more than one feature.

use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::Lab;
use crate::design::setup::headline::Phrase;
use crate::design::setup::{protocol, relocation};
use crate::explain::following;
use crate::map::menu::model::Command;
use crate::results::meters::with_meters;
use crate::state::geometry::Point;
use crate::state::on_demand::Opaque;
use crate::state::page::panels::Panel;
use crate::state::page::saved_picture::Picture;
use crate::state::run::causes::Subject;
use crate::state::run::selection::{Selected, Target};
use crate::state::run::side::Side;
use crate::state::views::{Kind, Start};
use crate::state::workspace::runs::Sides;
use crate::teach::share::handout::{self, Handout};
use crate::teach::share::pictures::{self, DrawMap};
use crate::{compare::side_by_side, state::playback};

impl Lab {
    /// A pointer went down on a map.
    pub fn press_map(&mut self, side: Side, on: Option<Target>, at: Point, touch: bool) {
        self.design.headline.dismiss_menu();
        self.maps[side].press(&mut self.workspace, on, at, touch);
    }

    /// Closes the menus and the Share card, and leaves the focus where it is.
    pub fn dismiss_menus(&mut self) {
        self.design.headline.dismiss_menu();
        self.teach.share.dismiss();
        for side in [Side::A, Side::B] {
            self.maps[side].dismiss_menu(&mut self.workspace.clock);
        }
    }

    /// Performs the command of a menu item. For an item with several choices, the page passes the chosen one.
    pub fn run_command(&mut self, side: Side, command: &Command) {
        // A watched key and a ticket shop show a request in their own way.
        let shows_requests = self.workspace.is_watching() || self.run(side).has_shops();
        if let Command::One(request @ (Action::Ask(client, _) | Action::Operate(client, _))) = command
            && (matches!(request, Action::Ask(..)) || !shows_requests)
            && self.maps[side].menu().is_some()
            && self.workspace.can_show(Kind::Request)
        {
            return following::act_and_follow(&mut self.workspace, &mut self.maps, *client, request.clone());
        }
        let (map, workspace) = (&mut self.maps[side], &mut self.workspace);
        if let Command::One(_) | Command::All(_) = command {
            map.close_menu(workspace);
        }
        match command {
            Command::One(Action::Reshape(change)) => {
                self.design.sharding.reshape(workspace, side, change.clone());
            }
            Command::One(action) => _ = workspace.act(side, action.clone()),
            Command::All(actions) => workspace.act_all(side, actions.clone()),
            Command::Inspect(node) => self.inspect_node(side, Some(*node)),
            Command::GoInside(site) => map.go_inside(workspace, Some(*site)),
            Command::GoTo(event) => playback::go_to(workspace, side, *event),
            Command::OneOf(_) => {}
        }
    }

    /// Opens the first of a tab's panels, or closes the tab if it is open. A running comparison comes first in its tab.
    pub fn toggle_tab(&mut self, panels: &[Panel]) {
        let workspace = &mut self.workspace;
        // Steps hide the open panel, and the playhead stays at the moment that they explained.
        let was_hidden = workspace.front().traits().has_steps;
        if was_hidden {
            workspace.drop_explanation();
        }
        let first = panels.iter().find(|panel| (**panel == Panel::COMPARE) == workspace.runs.is_comparing());
        match (workspace.page.panel.filter(|open| panels.contains(open)), first.or(panels.first())) {
            (Some(open), _) if was_hidden => workspace.page.open_panel(open, &mut workspace.out),
            (Some(_), _) => workspace.page.panel = None,
            (None, Some(first)) => workspace.page.open_panel(*first, &mut workspace.out),
            (None, None) => {}
        }
    }

    /// Switches to another panel of the open tab. The one for two runs starts a comparison.
    pub fn choose_panel(&mut self, panel: Panel) {
        if panel == Panel::COMPARE && !self.is_comparing() {
            side_by_side::start(&mut self.workspace);
        } else {
            self.workspace.page.panel = Some(panel);
        }
    }

    /// Selects a node, or nothing, and opens the State panel.
    pub fn inspect_node(&mut self, side: Side, node: Option<NodeId>) {
        let (map, workspace) = (&mut self.maps[side], &mut self.workspace);
        if map.menu().is_some() {
            side_by_side::show_side(workspace, side);
        }
        map.dismiss_menu(&mut workspace.clock);
        if !workspace.page.is_open(Panel::NODE_STATE) {
            workspace.page.open_panel(Panel::NODE_STATE, &mut workspace.out);
        }
        workspace.runs[side].select(node.map(|node| Selected::Target(Target::Endpoint(node.into()))));
    }

    /// Moves the target of a menu to a site or a city.
    pub fn move_to(&mut self, side: Side, target: Target, place: &str) {
        self.maps[side].close_menu(&mut self.workspace);
        relocation::move_to(&mut self.workspace, side, target, place);
    }

    /// Opens or closes the menu of a phrase of the sentence.
    pub fn toggle_phrase(&mut self, word: Phrase) {
        if self.design.headline.toggle_menu(word, &mut self.workspace.out) {
            self.maps[Side::A].dismiss_menu(&mut self.workspace.clock);
        }
    }

    /// Opens the failure that the search found, and replays it in the stepper.
    pub fn replay_failure(&mut self) {
        if let Some(checker) = self.check.fault_search.open_failure(&mut self.workspace) {
            // The features have to drop their state of the old run before the replay starts.
            self.deliver_events();
            let start = if self.page().reduced_motion { Start::Answer } else { Start::Replay };
            self.workspace.open_steps(Side::A, Some(Subject::Violation(checker)), start);
        }
    }

    /// Switches to the weaker replication that the last search suggests, and searches again.
    pub fn search_weaker_mode(&mut self, side: Side) {
        let mode = self.check.fault_search.search().and_then(|search| search.weaker_mode);
        if mode.is_some_and(|mode| protocol::choose_mode(&mut self.workspace, side, mode)) {
            self.check.fault_search.start(&mut self.workspace, side, self.state.jobs.cores());
        }
    }

    /// Chooses the runs that the controls change.
    pub fn choose_sides(&mut self, sides: Sides) {
        self.workspace.runs.choose(sides);
        self.design.setup.drop_draft(Side::A);
    }

    pub fn show_test(&mut self, goal: usize) {
        self.teach.show_test(&mut self.workspace, &mut self.results.replay, goal);
    }

    pub fn follow_victim(&mut self) {
        self.teach.follow_victim(&mut self.workspace, &mut self.maps);
    }

    pub fn return_to_design(&mut self) {
        self.teach.return_to_design(&mut self.workspace, &mut self.results.replay);
    }

    /// Adds a class's most different solutions to the presentation.
    pub fn present_solutions(&mut self) {
        self.teach.present.add_slide(&mut self.workspace.out, self.teach.assignments.solutions_slide());
        self.teach.present.set_preparing(true);
    }

    /// Saves the map with its meters. `format` is `svg` or `png`.
    pub fn save_map(&mut self, side: Side, format: &str, draw: DrawMap) {
        let picture = self.map_picture(side, draw);
        self.workspace.out.push(picture.save(&format!(".{format}")));
    }

    /// Saves the space-time diagram as a slide. `format` is `svg` or `png`.
    pub fn save_diagram(&mut self, side: Side, format: &str) {
        self.inspect.update_diagram(&self.workspace, side);
        let witness = crate::inspect::violation(&mut self.workspace, side)
            .map(|(_, witness)| witness)
            .unwrap_or_default();
        let picture =
            pictures::of_diagram(&self.workspace.runs[side], &self.inspect.views[side].spacetime, witness);
        self.workspace.out.push(picture.save(&format!("-space-time.{format}")));
    }

    pub fn pause(&mut self) {
        self.workspace.clock.playing = false;
    }

    /// The picture that goes with a copied link: the table of all modes if it is open and complete, or else the map.
    pub fn shared_picture(&mut self, side: Side, draw: DrawMap) -> Picture {
        if self.shows_modes_table() && self.compare.all_modes.is_complete(&self.workspace) {
            self.compare.all_modes.picture(self.run(side))
        } else {
            self.map_picture(side, draw)
        }
    }

    /// The map with its meters.
    pub fn map_picture(&mut self, side: Side, draw: DrawMap) -> Picture {
        let (mut picture, mut flights) = (self.picture(side), Vec::new());
        let width = picture.size.width - 2.0 * pictures::BAR_MARGIN;
        picture.key_space = self.design.sharding.bar(&self.workspace, side, width).map(Opaque::new);
        self.map(side).flights(&mut flights);
        picture.keep_off_texts(&mut flights);
        let (map, size) = pictures::of_stage(
            draw,
            self.run(side),
            &self.workspace.views,
            self.workspace.shows_results(side),
            &picture,
            &flights,
        );
        let (svg, size) =
            if self.shows_meters() { with_meters(&map, size, &self.still_meters()) } else { (map, size) };
        pictures::with_caption(&self.workspace, side, &svg, size)
    }

    /// `key` has each mark on the map, and its meaning.
    pub fn save_handout(&mut self, side: Side, draw: DrawMap, key: &[(&str, &str)]) {
        self.inspect.update_diagram(&self.workspace, side);
        let (picture, workspace) = (self.picture(side), &self.workspace);
        let (run, page) = (&workspace.runs[side], &workspace.page);
        let effect = if let Some(assignment) = self.teach.assignments.current(page) {
            let (lines, address) =
                (self.teach.assignments.handout_lines(page), page.address(&page.route_for_students()));
            Handout { lines, address, draw, key }.of_assignment(
                &assignment.start,
                &self.maps[side],
                workspace,
            )
        } else {
            let (lines, address) =
                (handout::describe_run(run, page), workspace.address().unwrap_or_default());
            Some(Handout { lines, address, draw, key }.of_run(
                run,
                &workspace.views,
                &picture,
                &self.inspect.views[side].spacetime,
            ))
        };
        self.workspace.out.extend(effect);
    }
}
