//! Plays a card of the year on the map. The preview is a second lab, so nothing can change, store or share it in place of the
//! user's run.

use netsplit_experiments::year::with_crashes;
use netsplit_scenario::Scenario;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::{Span, Time};

use super::{Lab, Preferences};
use crate::state::page::route::{Embedded, Route};
use crate::state::run::side::Side;

/// The preview begins this long before its last crash.
const LEAD_IN: Span = Span::from_s(1);

pub(super) struct Preview {
    design: Scenario,
    order: Vec<u16>,
    pub(super) lab: Lab,
    period: [Time; 2],
}

impl Preview {
    fn new(design: &Scenario, order: &[u16], reduced_motion: bool) -> Option<Self> {
        let (scenario, [last_crash, end]) = with_crashes(design, order)?;
        let start = if reduced_motion { end } else { Time(last_crash.0.saturating_sub(LEAD_IN.0)) };
        let code = link::encode(&SharedRun { scenario, until: start, hash: None }).ok()?;
        let preferences = Preferences { reduced_motion, ..Preferences::default() };
        let mut lab =
            Lab::without_teaching_tools("", &Route::Embed(code, Embedded::Map).print(), &preferences);
        // Its map then leaves out the same labels as the user's.
        lab.workspace.page.year = Some(0);
        Some(Self { design: design.clone(), order: order.to_vec(), lab, period: [start, end] })
    }

    fn now(&self) -> Time {
        self.lab.run(Side::A).session.now()
    }
}

impl Lab {
    /// The lab whose run the map shows.
    pub fn on_map(&self) -> &Self {
        self.preview.as_ref().map_or(self, |preview| &preview.lab)
    }

    pub fn on_map_mut(&mut self) -> &mut Self {
        match self.preview {
            Some(ref mut preview) => &mut preview.lab,
            None => self,
        }
    }

    /// The fraction of the preview that has been played. `None` while the map shows the user's run.
    pub fn preview_progress(&self) -> Option<f64> {
        let preview = self.preview.as_ref()?;
        let ([start, end], now) = (preview.period, preview.now());
        Some(if now >= end { 1.0 } else { now.max(start).since(start).as_ms() / end.since(start).as_ms() })
    }

    pub(super) fn play_preview(&mut self, real_ms: f64, has_time: &mut dyn FnMut() -> bool) {
        let Some((design, order)) = self.compare.year.preview().filter(|_| self.shows_year()) else {
            self.preview = None;
            return;
        };
        if self
            .preview
            .as_ref()
            .is_none_or(|preview| (&preview.design, &preview.order[..]) != (design, order))
        {
            self.preview = Preview::new(design, order, self.page().reduced_motion).map(Box::new);
        }
        let Some(preview) = &mut self.preview else { return };
        let (has_ended, lab) = (preview.now() >= preview.period[1], &mut preview.lab);
        lab.maps[Side::A].resize(&lab.workspace, self.maps[Side::A].size());
        if has_ended {
            lab.workspace.clock.pause();
        } else if !lab.clock().playing && !lab.clock().rebuilding && !lab.run(Side::A).session.is_full() {
            lab.workspace.clock.play_at(1.0);
            lab.workspace.clock.playing = true;
        }
        // Its effects would be announcements and stored state, which belong to the user's run.
        lab.tick(real_ms, has_time);
    }
}
