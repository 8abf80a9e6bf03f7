//! The meters' time axis: its length, and the flags for gestures, faults and elections.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::describe::round::round_up;
use netsplit_scenario::describe::{self, Phrasing};
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::results::meters::flags::describe_move;
use crate::results::meters::flags::fault_flag;
use crate::results::meters::flags::load_flag;
use crate::state::run::Run;
use crate::state::run::changes::{Change, is_change};
use crate::state::run::side::Side;
use crate::state::run::time_scale::{LONGEST_MS, REQUESTS_IN_VIEW, SHORTEST_MS, round_trip_ms};
use crate::units;

/// Only this many of the latest flags of each kind are shown.
const FLAGS: usize = 30;

/// Ends at the playhead, once the run is long enough. Without a span it covers the whole run.
pub(super) fn axis(session: &Session, span: Option<Span>) -> Window {
    let now = session.now();
    let least =
        (REQUESTS_IN_VIEW * round_trip_ms(session.scenario(), ClientId(0))).clamp(SHORTEST_MS, LONGEST_MS);
    let span = span.unwrap_or_else(|| Span::from_ms_f64(round_up(now.as_ms().max(least))));
    let from = Time(now.0.saturating_sub(span.0));
    Window { from, to: from + span }
}

/// In percent of the axis.
pub(super) fn position(axis: Window, at: Time) -> f64 {
    100.0 * (at.as_ms() - axis.from.as_ms()) / axis.to.since(axis.from).as_ms()
}

pub(super) fn ticks(axis: Window) -> Vec<(f64, String)> {
    let step = Span::from_ms_f64(round_up(axis.to.since(axis.from).as_ms() / 4.0)).0;
    let label = |at: Time| match step {
        ..100_000_000 if axis.to.0 < 1_000_000_000 => format!("{} ms", units::tick(at.as_ms())),
        _ => format!("{} s", units::tick(at.as_ms() / 1_000.0)),
    };
    let times = (axis.from.0.div_ceil(step)..=axis.to.0 / step).map(|count| Time(count * step));
    times.map(|at| (position(axis, at), label(at))).collect()
}

/// When the script first changed the cluster, if it has by now.
pub(crate) fn first_change(session: &Session) -> Option<Time> {
    let first = session.scenario().script.iter().find(|step| is_change(&step.action))?;
    (first.at <= session.now()).then_some(first.at)
}

/// A line through the strips.
#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    /// In percent of the axis.
    pub x: f64,
    pub title: String,
    /// If not, the flag marks an action of the user or the script.
    pub is_election: bool,
}

fn flag(axis: Window, at: Time, title: String, is_election: bool) -> Flag {
    Flag { x: position(axis, at), title, is_election }
}

pub(super) fn gesture_flags(run: &Run, axis: Window) -> Vec<Flag> {
    let played = run.session.played_scenario();
    let mut flags: Vec<Flag> = Vec::new();
    for change in
        run.grouped_steps(run.session.now()).into_iter().rev().take_while(|change| change.from >= axis.from)
    {
        let Some(title) = change_title(run, &played, change) else { continue };
        let new = flag(axis, change.from, title, false);
        flags.pop_if(|later| *later == new);
        if flags.len() == FLAGS {
            break;
        }
        flags.push(new);
    }
    flags
}

/// A sharded cluster has none, because each shard's row shows its own elections.
pub(super) fn election_flags(run: &Run, axis: Window, side: Option<Side>) -> Vec<Flag> {
    if run.session.scenario().partitioning.is_some() {
        return Vec::new();
    }
    let of_takeover = |(at, node): (Time, NodeId)| {
        let title = takeover_title(run, node);
        flag(axis, at, side.map_or_else(|| title.clone(), |side| format!("{} {title}", side.letter())), true)
    };
    // The initial primary is not a takeover.
    let in_view = run.takeovers().into_iter().take_while(|(at, _)| *at >= axis.from && *at > Time::ZERO);
    in_view.take(FLAGS).map(of_takeover).collect()
}

pub(crate) fn takeover_title(run: &Run, node: NodeId) -> String {
    let name = run.place_name(node.into());
    if run.session.profile().coordinator == Coordinator::ElectedLeader {
        texts::election(name)
    } else {
        texts::failover(name)
    }
}

/// The title of a change's flag, if it has one. A drag is named after where it ends.
pub(crate) fn change_title(run: &Run, played: &Scenario, change: Change) -> Option<String> {
    let step = &played.script[change.step];
    let label = || match &step.action {
        // The map renames a site that is moved to another city.
        StepAction::Do(Action::Site(site, SiteAction::Move(to))) => describe_move(run, *site, *to),
        action => describe::step(
            &run.names,
            run.session.about(),
            action,
            Phrasing::Label(&played.placed_after(change.step)),
        ),
    };
    load_flag(run, change).or_else(|| fault_flag(run, step)).or_else(|| is_change(&step.action).then(label))
}
