//! Partitions the network along a stroke, which a pointer draws or the keyboard moves.

use netsplit_sim::ids::Endpoint;

use super::state::Gesture;
use crate::map::stroke::{Stroke, TURNS, offset};
use crate::map::{Map, MapState, texts};
use crate::state::page::keystroke::MapKey;
use crate::state::run::selection::Target;
use crate::state::workspace::Workspace;

/// How long the map shows a button's stroke. The style sheet's animation ends before that.
const SHOWN_MS: f64 = 2_000.0;

impl MapState {
    pub fn is_cutting(&self) -> bool {
        matches!(self.hold, Gesture::Stroke(_) | Gesture::Line { .. })
    }

    pub(super) fn finish_stroke(&mut self, workspace: &mut Workspace) {
        let map = self.read(workspace);
        let actions = map.stroke().and_then(|stroke| map.sides_of(stroke));
        let actions = actions.map(|sides| map.partition_actions(&sides)).unwrap_or_default();
        self.hold = Gesture::Nothing;
        if actions.is_empty() {
            workspace.out.announce(texts::NOTHING_SEPARATED);
        }
        workspace.act_with_follow_ups(self.side, actions);
    }

    /// Starts a vertical line just to the right of the focused target.
    pub(super) fn start_line(&mut self, workspace: &mut Workspace, on: Target) {
        self.finish_drag(workspace);
        self.dismiss_menu(&mut workspace.clock);
        let map = self.read(workspace);
        let centre = match on {
            Target::Endpoint(endpoint) | Target::Link(endpoint, _) => map.centre_of(endpoint),
            Target::Site(site) => map.card(site).map(|card| card.centre()),
            Target::Message(_) => None,
        };
        let gap = map.gaps_at(0).partition_point(|gap| *gap < offset(centre.unwrap_or_default(), 0));
        let place = self.place_line(workspace, 0, gap);
        workspace.out.announce(texts::line_started(place));
    }

    pub(super) fn move_line(&mut self, workspace: &mut Workspace, turn: i32, gap: usize, key: MapKey) {
        let (turn, gap) = match key {
            MapKey::Enter => return self.finish_stroke(workspace),
            MapKey::Escape | MapKey::Cut | MapKey::Menu => return self.cancel(workspace),
            MapKey::Left => (turn, gap.saturating_sub(1)),
            MapKey::Right => (turn, gap + 1),
            MapKey::First => (turn, 0),
            MapKey::Last => (turn, usize::MAX),
            MapKey::Up => (turn - 1, gap),
            MapKey::Down => (turn + 1, gap),
        };
        let place = self.place_line(workspace, turn.clamp(-TURNS, TURNS), gap);
        workspace.out.announce(place);
    }

    /// Returns the line's place in words.
    fn place_line(&mut self, workspace: &Workspace, turn: i32, gap: usize) -> String {
        let gap = gap.min(self.read(workspace).gaps_at(turn).len().saturating_sub(1));
        self.hold = Gesture::Line { turn, gap };
        let map = self.read(workspace);
        let Some([left, right]) = map.sides_of(map.line_in_gap(turn, gap)) else {
            return texts::NOTHING_SEPARATED.to_owned();
        };
        let fewer = if left.len() < right.len() { left } else { right };
        let present = fewer.into_iter().filter(|one| map.run.is_present(*one));
        texts::line_separates(present.map(|one| map.run.place_name(one)).collect::<Vec<_>>().join(", "))
    }

    /// Shows the stroke that would have cut this endpoint off, so that a button teaches the gesture.
    pub(crate) fn show_stroke_around(&mut self, workspace: &Workspace, endpoint: Endpoint) {
        let stroke = self.read(workspace).stroke_around(endpoint);
        self.shown_stroke = stroke.map(|stroke| (stroke, workspace.clock.clock_ms + SHOWN_MS));
    }
}

impl Map<'_> {
    /// The stroke in progress.
    pub(crate) fn stroke(&self) -> Option<Stroke> {
        match self.state.hold {
            Gesture::Stroke(stroke) => Some(stroke),
            Gesture::Line { turn, gap } => Some(self.line_in_gap(turn, gap)),
            _ => None,
        }
    }
}
