//! Works out the outcome strip: how the run stands at the end of the window, for each position of a handle.

use netsplit_checkers::Verdict;
use netsplit_diagram::edit::Grip;
use netsplit_diagram::outcomes::{Outcome, Stretch, Tone, sample};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::frame::{Frame, Leaderless};
use netsplit_sim::time::Time;

use super::follow::Followed;
use crate::inspect::views::texts;
use crate::state::run::Run;

/// Every sample checks the whole history again, so a strip later in a run would make the drag stutter.
const MOST_EVENTS: usize = 20_000;

/// `scenario` is the one in which the grip was found. Empty if the run is too long, or has a script, whose events take too long.
pub(super) fn strip(
    run: &Run,
    scenario: &Scenario,
    grip: &Grip,
    followed: Option<Followed>,
    until: Time,
) -> Vec<Stretch> {
    let trace = run.session.cluster().trace();
    let is_short = !run.is_scripted() && trace.partition_point(|event| event.at <= until) <= MOST_EVENTS;
    let Some(Ok(mut session)) = is_short.then(|| Session::new(scenario.clone())) else { return Vec::new() };
    sample(grip.range, &mut |at| {
        if session.edit().in_group(0).replace(grip.moved(scenario, at)).is_err() {
            return Outcome::default();
        }
        // An edit can set off far more messages than the run had.
        session.seek(until, 2 * MOST_EVENTS as u64);
        outcome(&mut session, followed)
    })
}

/// A violated guarantee matters most, and then a blocked transaction. Otherwise it is the result of whatever is followed.
fn outcome(session: &mut Session, followed: Option<Followed>) -> Outcome {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    let results = session.check_results().iter();
    let violated: Vec<_> = results.filter(|(_, verdict)| matches!(verdict, Verdict::Broken(_))).collect();
    let (name, tone) = match (&violated[..], followed) {
        ([(checker, _)], _) => {
            (texts::is_violated(netsplit_checkers::title(checker).unwrap_or(checker)), Tone::Bad)
        }
        ([_, ..], _) => (texts::several_violated(violated.len()), Tone::Bad),
        ([], _) if matches!(frame.leaderless, Some(Leaderless::InDoubt { .. })) => {
            (texts::BLOCKED.to_owned(), Tone::Bad)
        }
        ([], Some(Followed::Election(_))) => match frame.leader() {
            Some(node) => (texts::leads(session.names().node(node)), Tone::Good),
            None => (texts::NO_LEADER.to_owned(), Tone::Neutral),
        },
        ([], Some(Followed::Operation(client, earlier))) => {
            let mut own = session.cluster().history().operations.iter().filter(|one| one.client == client);
            match own.nth(earlier).filter(|one| one.returned.is_some()) {
                Some(one) if one.outcome.is_success() => (texts::SUCCEEDS.to_owned(), Tone::Good),
                Some(_) => (texts::FAILS.to_owned(), Tone::Bad),
                None => (texts::STILL_WAITS.to_owned(), Tone::Neutral),
            }
        }
        ([], _) => (texts::NO_VIOLATION.to_owned(), Tone::Good),
    };
    Outcome { name, tone }
}
