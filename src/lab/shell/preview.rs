//! Plays a row of the top view on the map. The preview is a second lab, so nothing can change, store or share it in place of the
//! user's run.

use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::{Span, Time};

use super::{Lab, Preferences};
use crate::explain::work::PreviewRun;
use crate::state::page::host::Host;
use crate::state::page::route::{Embedded, Route};
use crate::state::run::side::Side;

/// The preview begins this long before the moment that matters.
const LEAD_IN: Span = Span::from_s(1);

pub(super) struct Preview {
    row: usize,
    run: PreviewRun,
    pub(super) lab: Lab,
    period: [Time; 2],
}

impl Preview {
    fn new(row: usize, run: PreviewRun, reduced_motion: bool) -> Option<Self> {
        let [moment, end] = run.period;
        let start = if reduced_motion { end } else { Time(moment.0.saturating_sub(LEAD_IN.0)) };
        let code =
            link::encode(&SharedRun { scenario: run.scenario.clone(), until: start, hash: None }).ok()?;
        let preferences = Preferences { reduced_motion, ..Preferences::default() };
        let mut lab =
            Lab::without_teaching_tools("", &Route::Embed(code, Embedded::Map).print(), &preferences);
        lab.workspace.page.hosting.host = Host::Preview;
        Some(Self { row, run, lab, period: [start, end] })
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

    /// If the view `has_changed`, the row may have another run now.
    pub(super) fn play_preview(
        &mut self,
        has_changed: bool,
        real_ms: f64,
        has_time: &mut dyn FnMut() -> bool,
    ) {
        let Some(row) = self.workspace.preview() else {
            self.preview = None;
            return;
        };
        self.preview.take_if(|preview| preview.row != row);
        if has_changed || self.preview.is_none() {
            let run = self.works.of(self.workspace.top()).and_then(|work| work.preview(row));
            if run.as_ref() != self.preview.as_ref().map(|preview| &preview.run) {
                self.preview =
                    run.and_then(|run| Preview::new(row, run, self.page().reduced_motion)).map(Box::new);
            }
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
