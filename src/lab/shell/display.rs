//! Shortcuts for reading the lab, and the content that is put together from more than one feature.

use netsplit_checkers::Verdict;
use netsplit_gradebook::assignment::Assignment;

use super::downloads::TeachingTools;
use super::{Lab, Preferences, To};

use crate::design::sharding::actions::SplitDrag;
use crate::design::sharding::band;

use crate::inspect::views::Views;
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::results::meters::MetersView;
use crate::results::status::Status;
use crate::results::status::result::Headline;
use crate::state::page::Page;
use crate::state::page::panels::Panel;
use crate::state::playback::caption;
use crate::state::run::Run;
use crate::state::run::selection::Pointed;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::clock::Clock;
use crate::teach::present::list::{self, View};

impl Lab {
    pub fn page(&self) -> &Page {
        &self.workspace.page
    }

    pub fn clock(&self) -> &Clock {
        &self.workspace.clock
    }

    pub fn is_comparing(&self) -> bool {
        self.workspace.runs.is_comparing()
    }

    pub fn run(&self, side: Side) -> &Run {
        &self.workspace.runs[side]
    }

    pub fn run_mut(&mut self, side: Side) -> &mut Run {
        &mut self.workspace.runs[side]
    }

    /// The side that the panels show.
    pub fn shown_side(&self) -> Side {
        self.workspace.runs.shown_side()
    }

    pub fn shown_run(&self) -> &Run {
        self.run(self.shown_side())
    }

    pub fn shown_views(&self) -> &Views {
        &self.inspect.views[self.shown_side()]
    }

    pub fn map(&self, side: Side) -> Map<'_> {
        self.maps[side].read(&self.workspace)
    }

    /// Such as `20× slower`, while slow motion plays.
    pub fn slowdown(&self) -> Option<String> {
        self.explain.slowdown(&self.workspace, &self.works)
    }

    pub fn assignment(&self) -> Option<&Assignment> {
        self.teach.assignments.current(self.page())
    }

    /// The code that shows the missed goals. A drag is about to change them, and has estimates of its own to show.
    fn goal_marks(&self) -> Option<&'static TeachingTools> {
        self.teaching_tools.filter(|_| !self.maps[Side::A].is_dragging())
    }

    /// The map as the page draws it.
    pub fn picture(&self, side: Side) -> MapPicture {
        self.picture_with(side, |_| {})
    }

    /// `adjust` changes the picture before its labels are placed.
    pub(super) fn picture_with(&self, side: Side, adjust: fn(&mut MapPicture)) -> MapPicture {
        let (map, front) = (self.map(side), self.workspace.front());
        let mut picture = map.picture(self.results.meters.latencies(side));
        if front.traits().replaces_marks {
            self.works.of(front).inspect(|work| work.draw(side, map, &mut picture));
        } else {
            self.add_marks(side, &mut picture);
        }
        adjust(&mut picture);
        map.place_labels(&mut picture);
        picture
    }

    /// Draws the top view, the story, the explanation and the missed goals, in that order.
    fn add_marks(&self, side: Side, picture: &mut MapPicture) {
        let (map, explanation) = (self.map(side), self.workspace.views.explanation());
        self.works.of(self.workspace.top()).inspect(|work| work.draw(side, map, picture));
        self.explain.story.draw(map, explanation.is_some(), picture);
        match explanation {
            Some(kind) => _ = self.works.of(kind).inspect(|work| work.draw(side, map, picture)),
            None => {
                _ = self
                    .teaching_tools
                    .inspect(|tools| (tools.draw_tally)(&self.explain.story, map, picture));
            }
        }
        if let Some(tools) = self.goal_marks() {
            (tools.mark_map)(self, side, picture);
        }
    }

    /// The map at the moment of the question, as large as the lab's map is now. It replays the run, so keep the result.
    pub fn map_at_question(&self) -> Option<MapPicture> {
        // A slide's link opens at its question.
        let address = list::route(self.teach.present.entry()?).print();
        let (mut copy, size) = (Self::new("", &address, &Preferences::default()), self.maps[Side::A].size());
        copy.dispatch(To::A, &|copy, _| {
            copy.workspace.runs[Side::A].resume(u64::MAX);
            copy.workspace.refresh(Side::A);
            copy.maps[Side::A].resize(&copy.workspace, size);
        });
        (!copy.run(Side::A).session.is_replaying()).then(|| copy.picture(Side::A))
    }

    /// The state of the band that a moving pointer changes, so that the page can tell when to draw it again.
    pub fn pointing(&self, side: Side) -> (Pointed, Option<SplitDrag>) {
        (self.run(side).pointed, self.design.sharding.drag(side))
    }

    /// The band's answer to what the user follows, points at or has selected.
    pub fn band_feedback(&self, side: Side) -> Option<netsplit_shards::headline::Headline> {
        // The followed request's route already says where the selected key lives.
        let of_view = self.works.of(self.workspace.front()).and_then(|work| work.band(self.run(side)));
        of_view.or_else(|| band::location(&self.workspace, side))
    }

    pub fn has_caption(&self, side: Side) -> bool {
        caption::is_shown(&self.workspace, side, self.maps[side].pointed_message())
    }

    pub fn caption(&self, side: Side) -> String {
        caption::caption(&self.workspace, side, self.maps[side].pointed_message())
    }

    fn status_of_view(&self, side: Side) -> Option<Status> {
        self.works.of(self.workspace.top())?.status(&self.workspace, side)
    }

    pub fn status(&mut self, side: Side) -> Option<Status> {
        let mut status = self
            .status_of_view(side)
            .or_else(|| self.explain.status(&mut self.workspace, side, &self.maps[side]))?;
        if let Some(tools) = self.goal_marks() {
            (tools.mark_status)(self, &mut status);
        }
        Some(status)
    }

    /// The top view's headline, or else that of run A.
    pub fn result_headline(&mut self) -> Option<Headline> {
        let status = self.status(Side::A)?;
        let live = Headline::new(self.run(Side::A), status);
        Some(match (self.works.of(self.workspace.top()), self.teaching_tools) {
            (Some(work), _) => work.headline(&self.workspace, live),
            (None, Some(tools)) => (tools.explain_drag)(self, live),
            (None, None) => live,
        })
    }

    /// False during a gesture, and for the captions of scenes and views, which announce themselves.
    pub fn announces_status(&self) -> bool {
        let has_caption = self.page().hosting.scene().is_some() || self.status_of_view(Side::A).is_some();
        !has_caption && !self.is_holding() && !self.clock().rebuilding
    }

    /// False while a class predicts the result, in guided scenes, and from the viewpoint of one node.
    pub fn shows_meters(&self) -> bool {
        let is_other_view = self.teach.present.has_other_view()
            && (!self.teach.present.shows_outcome() || self.teach.present.showing().view == View::Meters);
        let has_results = self.workspace.shows_results(self.shown_side())
            || !self.teach.guided.meters(&self.workspace).is_empty();
        has_results && self.page().has_map() && !is_other_view
    }

    /// Whether the table of all modes is the main view. An explanation takes precedence.
    pub fn shows_modes_table(&self) -> bool {
        self.page().shows_all_modes() && self.workspace.views.explanation().is_none()
    }

    /// Whether a scene's diagram fills the lab. It then takes the meters' room too, since a scene has too few requests for them.
    pub fn shows_scene_diagram(&self) -> bool {
        let is_full = self.page().is_open(Panel::SPACE_TIME) && self.page().panel_height.is_full();
        is_full
            && self.inspect.views[Side::A].spacetime.filter.is_from_scene()
            && self.workspace.views.explanation().is_none()
            && !self.is_comparing()
    }

    /// The number of guarantees that the run has violated so far.
    pub fn violated_guarantees(&mut self, side: Side) -> usize {
        let results = self.workspace.runs[side].session.check_results();
        results.iter().filter(|(_, verdict)| matches!(verdict, Verdict::Broken(_))).count()
    }

    /// The meters on the page.
    pub fn meters_view(&mut self) -> MetersView {
        let mut view = self.still_meters();
        if let Some(tools) = self.goal_marks() {
            (tools.mark_meters)(self, &mut view);
        }
        if !self.clock().playing && self.page().allowed().playback {
            view.offer_play();
        }
        view
    }

    /// The meters for a saved picture, which says nothing about playback.
    pub(crate) fn still_meters(&mut self) -> MetersView {
        let estimate_ms = self.map(Side::A).estimated_write_ms();
        let mut conflicts = PerSide::default();
        self.workspace.runs.sides().iter().for_each(|&side| conflicts[side] = self.map(side).conflicts());
        let with_throughput = self.workspace.shows_load();
        self.results.meters.view(&mut self.workspace, estimate_ms, &conflicts, with_throughput)
    }

    /// A title for each run of a comparison. A guided scene has its own. `None` without a comparison.
    pub fn side_titles(&mut self) -> Option<[String; 2]> {
        match self.teach.guided.current(&self.workspace).map(|(scene, _)| scene.sides.as_slice()) {
            Some([a, b]) if self.is_comparing() => Some([a.clone(), b.clone()]),
            _ => match self.teaching_tools {
                Some(tools) => (tools.side_titles)(self),
                // The bar above the maps is about to load them.
                None => self.is_comparing().then(|| Side::BOTH.map(|side| side.letter().to_owned())),
            },
        }
    }

    /// The HTML that embeds the run or the guided scene in another page, while the share card is open.
    pub fn snippet(&self, side: Side) -> Option<String> {
        let scene = self.teach.guided.shown(&self.workspace).map(|(scene, _)| &**scene);
        self.teach.share.snippet(
            self.run(side),
            self.page(),
            scene,
            self.explain.story.has_recovery(&self.workspace),
        )
    }
}
