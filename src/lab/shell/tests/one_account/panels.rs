//! Plays frames as the page does. It draws the panels only now and then, and holds a short problem in the headline, so what
//! the user sees may be older than the lab's state.

use super::super::*;
use super::rules::Check;
use crate::compare::trade::table::Table;
use crate::results::status::result::{Headline, Hold};

pub(super) const FRAME_MS: f64 = 100.0;
const PANELS_EVERY_MS: f64 = 200.0;
/// A problem is held for a second, and the panels are drawn up to a fifth of a second later.
const LONGEST_HOLD_MS: f64 = 1_200.0;

#[derive(Debug, PartialEq)]
struct Drawn {
    is_playing: bool,
    headline: Option<Headline>,
    table: Option<Table>,
    button: Option<String>,
}

pub(super) struct Panels {
    hold: Hold,
    drawn: Drawn,
    drawn_ms: f64,
    news: u64,
    /// Each headline that the lab had when the panels were drawn, with the real time.
    headlines: Vec<(f64, Headline)>,
    problem: Option<String>,
}

fn latest(lab: &mut Lab) -> Drawn {
    Drawn {
        is_playing: lab.clock().playing,
        headline: lab.result_headline(),
        table: lab.table(),
        button: lab.compare.trade.offer().map(|offer| offer.label.clone()),
    }
}

impl Panels {
    pub(super) fn of(lab: &mut Lab) -> Self {
        let (hold, drawn) = (Hold::default(), latest(lab));
        Self {
            hold,
            drawn,
            drawn_ms: lab.clock().clock_ms,
            news: lab.news(),
            headlines: Vec::new(),
            problem: None,
        }
    }

    fn draw(&mut self, lab: &mut Lab) {
        lab.take_snapshot();
        (self.drawn, self.drawn_ms, self.news) = (latest(lab), lab.clock().clock_ms, lab.news());
        let Some(headline) = self.drawn.headline.take() else { return };
        self.headlines.push((self.drawn_ms, headline.clone()));
        let shown = self.hold.follow(headline, lab.run(Side::A), lab.clock());
        if !self
            .headlines
            .iter()
            .any(|(ms, earlier)| *earlier == shown && self.drawn_ms - ms <= LONGEST_HOLD_MS)
        {
            self.problem = Some(format!("This headline is held too long: {shown:?}"));
        }
        self.drawn.headline = Some(shown);
    }

    pub(super) fn frame(&mut self, lab: &mut Lab) {
        lab.workspace.clock.paces_snapshots = true;
        lab.tick(FRAME_MS, &mut || true);
        let is_due = lab.is_animating() && lab.clock().clock_ms - self.drawn_ms >= PANELS_EVERY_MS;
        if lab.has_changed() || is_due || self.news != lab.news() {
            self.draw(lab);
        }
        // The regular redraws have ended.
        if !lab.is_animating() && self.drawn != latest(lab) {
            self.problem =
                Some(format!("The panels still show {:?}, and not {:?}.", self.drawn, latest(lab)));
        }
    }

    /// Draws the panels once more, so that the other rules see what the user sees next.
    pub(super) fn finish(mut self, lab: &mut Lab) -> Check {
        self.draw(lab);
        lab.workspace.clock.paces_snapshots = false;
        self.problem.map_or(Check::Holds, Check::Violated)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::trade::tests::try_remedies;
    use crate::explain::why::tests::{SYNCHRONOUS, TOKYO, isolate, three_cities};

    #[test]
    fn the_panels_are_drawn_when_a_replay_ends_and_pauses() {
        let mut lab = three_cities(SYNCHRONOUS);
        isolate(&mut lab, TOKYO, 2_000);
        try_remedies(&mut lab);
        lab.workspace.page.reduced_motion = false;
        lab.apply(Lab::accept_trade);
        let mut panels = Panels::of(&mut lab);
        while lab.clock().playing {
            // The regular redraw mustn't hide a missing one.
            (panels.drawn_ms, panels.news) = (f64::MAX, lab.news());
            panels.frame(&mut lab);
        }
        assert!(
            panels.drawn.table.as_ref().is_some_and(|table| !table.is_counting) && !panels.drawn.is_playing
        );
    }
}
