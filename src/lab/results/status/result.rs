//! The lab's headline: the status, after any good news that is the point of the fault.

use netsplit_sim::time::Time;

use super::{Status, Tone, texts};
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::account::incident::ChangeKind;
use crate::state::workspace::clock::Clock;

/// A problem stays on the screen for at least this long, in milliseconds of real time.
const SHORTEST_MS: f64 = 1_000.0;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// It comes first. Empty if there is none.
    pub gain: String,
    pub status: Status,
    /// Whether the status starts with the price of a change of design, which is as large as the gain.
    pub has_price: bool,
}

impl From<Status> for Headline {
    fn from(status: Status) -> Self {
        Self { status, ..Self::default() }
    }
}

/// False until every client has had the time to fail.
pub(crate) fn serves_everyone(run: &Run) -> bool {
    let account = &run.account;
    let is_measured = account.windows.is_settled && run.axis_span.is_some();
    is_measured
        && account.unserved_clients() == 0
        && run.frame.leaderless.is_none()
        && account.reading.availability(None).is_some()
}

pub(crate) fn has_fresh_reads(run: &Run) -> bool {
    run.account.windows.is_settled
        && run.account.reading.fresh_reads().is_some_and(|fresh| fresh.value == 1.0)
}

impl Headline {
    pub(crate) fn new(run: &Run, status: Status) -> Self {
        let is_masked = run.account.worst() == Consequence::Calm
            && status.tone != Tone::Latency
            && !run.session.is_sharded()
            && !run.is_watched
            && run.incident().changes.last().is_some_and(|(_, kind)| *kind == ChangeKind::Fault)
            && serves_everyone(run);
        if !is_masked {
            return status.into();
        }
        let gain = if has_fresh_reads(run) { texts::SERVED_AND_FRESH } else { texts::SERVED };
        Self { gain: gain.to_owned(), ..Status { tone: Tone::Plain, ..status }.into() }
    }
}

/// Keeps a short problem on the screen until it can be read.
#[derive(Default)]
pub struct Hold {
    shown: Headline,
    /// The real time from which its tone has been shown.
    since_ms: f64,
    /// The edit revision and the playhead.
    moment: (u64, Time),
}

fn severity(tone: Tone) -> u8 {
    match tone {
        Tone::Plain | Tone::Latency => 0,
        Tone::Stale => 1,
        Tone::Failed => 2,
        Tone::Lost => 3,
    }
}

impl Hold {
    /// Returns the headline to show. A worse one, a gesture and a pause take effect immediately.
    pub fn follow(&mut self, latest: Headline, run: &Run, clock: &Clock) -> Headline {
        let (revision, now) = (run.session.changes().revision(), run.session.now());
        let is_playing_on = clock.playing && revision == self.moment.0 && now >= self.moment.1;
        let is_milder = severity(latest.status.tone) < severity(self.shown.status.tone);
        if !(is_playing_on && is_milder && clock.clock_ms < self.since_ms + SHORTEST_MS) {
            if latest.status.tone != self.shown.status.tone {
                self.since_ms = clock.clock_ms;
            }
            (self.shown, self.moment) = (latest, (revision, now));
        }
        self.shown.clone()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::action::Action;
    use netsplit_sim::ids::NodeId;

    use super::*;
    use crate::Lab;
    use crate::compare::trade::tests::{press, try_remedies};
    use crate::explain::why::tests::{SYNCHRONOUS, TOKYO, isolate, three_cities};
    use crate::results::meters::numbers::Kind;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::play_on;
    use crate::state::run::side::Side;

    fn result(lab: &mut Lab) -> (&'static str, Option<Kind>) {
        let (Headline { gain, status, .. }, view) =
            (lab.result_headline().expect("results are shown"), lab.meters_view());
        (gain.leak(), lab.results.meters.large(lab.run(Side::A), &view, status.tone, false))
    }

    #[test]
    fn a_masked_cut_is_good_news_once_every_client_has_had_the_time_to_fail() {
        let mut lab = three_cities(SYNCHRONOUS);
        assert_eq!(result(&mut lab), ("", None));
        lab.toggle_link(NodeId(1).into(), NodeId(2).into());
        play_on(&mut lab, 500);
        assert_eq!(result(&mut lab).0, "");
        play_on(&mut lab, 3_000);
        assert_eq!(result(&mut lab), ("Everyone is served with fresh reads.", Some(Kind::Availability)));
    }

    #[test]
    fn a_trade_starts_with_its_gain_and_the_large_meter_follows_the_headline() {
        let mut lab = three_cities(SYNCHRONOUS);
        isolate(&mut lab, TOKYO, 2_000);
        assert_eq!(result(&mut lab), ("", Some(Kind::Availability)));
        for expected in [("Everyone is served.", Kind::Consistency), ("Reads are fresh.", Kind::Availability)]
        {
            try_remedies(&mut lab);
            press(&mut lab);
            assert_eq!(result(&mut lab), (expected.0, Some(expected.1)));
        }
        lab.results.meters.open(&lab.workspace.runs[Side::A], Kind::Consistency);
        assert_eq!(result(&mut lab).1, Some(Kind::Consistency));
        lab.act(Action::Crash(NodeId(2)));
        play_on(&mut lab, 2_000);
        assert_eq!(result(&mut lab).1, Some(Kind::Availability));
    }

    #[test]
    fn a_problem_lasts_a_second_unless_a_worse_one_follows_or_the_run_pauses() {
        let (mut lab, mut hold) = (three_cities(SYNCHRONOUS), Hold::default());
        let steps = [
            (0.0, true, Tone::Stale, Tone::Stale),
            (100.0, true, Tone::Failed, Tone::Failed),
            (1_000.0, true, Tone::Plain, Tone::Failed),
            (1_200.0, true, Tone::Stale, Tone::Stale),
            (1_300.0, false, Tone::Plain, Tone::Plain),
        ];
        for (ms, is_playing, tone, expected) in steps {
            (lab.workspace.clock.clock_ms, lab.workspace.clock.playing) = (ms, is_playing);
            let latest = Headline::from(Status::new(tone, ""));
            assert_eq!(
                hold.follow(latest, lab.run(Side::A), lab.clock()).status.tone,
                expected,
                "at {ms} ms"
            );
        }
    }
}
