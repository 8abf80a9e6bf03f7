//! The meters' time axis: its length, the windows that the numbers cover, and the flags for gestures, faults and elections.

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::describe::round::round_up;
use netsplit_scenario::describe::{self, Phrasing};
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::texts;
use crate::run::Run;
use crate::run::changes::{Change, is_change};
use crate::run::side::Side;
use crate::run::time_scale::{LONGEST_MS, REQUESTS_IN_VIEW, SHORTEST_MS, round_trip_ms};
use crate::units;

/// Only this many of the latest flags of each kind are shown.
const FLAGS: usize = 30;
/// The most letters of a title that fit above an earlier number.
const SHORT_TITLE: usize = 15;
/// The width of a letter of a flag, in percent of the axis.
const LETTER: f64 = 2.5;
/// The same on an upright phone and on a phone on its side, each with the class of a label that doesn't fit there.
const LETTERS_OF_SHORT_AXES: [(f64, &str); 2] = [(4.4, "crowded-if-short"), (6.8, "crowded-if-tiny")];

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

pub(super) struct Windows {
    /// Since the last change, and at most half of the axis.
    pub(super) recent: Window,
    /// Like `recent`, but it includes the time before the last change. It stops at the change before that one, because
    /// requests from an even earlier state would bring back results that the meters had already left behind.
    pub(super) trailing: Window,
    /// Up to the last change.
    pub(super) before: Option<Window>,
    /// Whether `recent` is long enough for every client to have sent something.
    pub(super) is_settled: bool,
}

impl Windows {
    pub(super) fn of(run: &Run, span: Option<Span>) -> Self {
        Self::until(run, span, run.session.now())
    }

    pub(super) fn until(run: &Run, span: Option<Span>, now: Time) -> Self {
        let Some(Span(span)) = span else {
            let whole = Window { from: Time::ZERO, to: now };
            return Self { recent: whole, trailing: whole, before: None, is_settled: true };
        };
        let up_to =
            |to: Time, since: Time| Window { from: since.max(Time(to.0.saturating_sub(span / 2))), to };
        let mut changes = cluster_changes(run, now);
        let (mut first, last) =
            changes.pop().map_or((Time::ZERO, Time::ZERO), |change| (change.from, change.to));
        // The time between two changes in quick succession is too short to measure, so the earlier number is from before both.
        while let Some(change) = changes.pop_if(|change| first.since(change.to).0 < span / 10) {
            first = change.from;
        }
        let earlier = changes.last().map_or(Time::ZERO, |change| change.to);
        Self {
            recent: up_to(now, last),
            trailing: up_to(now, earlier),
            before: (first.0 >= span / 10).then(|| up_to(first, earlier)),
            is_settled: now.since(last).0 >= span * 3 / 20,
        }
    }
}

/// When the script first changed the cluster, if it has by now.
pub(crate) fn first_change(session: &Session) -> Option<Time> {
    let first = session.scenario().script.iter().find(|step| is_change(&step.action))?;
    (first.at <= session.now()).then_some(first.at)
}

/// The changes up to a moment that affect more than a single request or message.
fn cluster_changes(run: &Run, until: Time) -> Vec<Change> {
    let mut changes = run.grouped_steps(until);
    changes.retain(|change| is_change(&run.session.scenario().script[change.step].action));
    changes
}

#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    /// In percent of the axis.
    pub x: f64,
    pub title: String,
    /// As much of the title as fits.
    pub label: String,
    /// If not, the flag marks an action of the user or the script.
    pub is_election: bool,
    /// Whether its label is in the upper of the two rows.
    pub is_raised: bool,
}

impl Flag {
    /// The class that hides its label on an axis so short that a later label of `flags` would cover it.
    pub fn crowding(&self, flags: &[Self]) -> Option<&'static str> {
        let is_covered = |letter: f64| {
            let own = extent_with(letter, self.x, &self.label);
            flags.iter().any(|other| {
                other.x > self.x
                    && other.is_raised == self.is_raised
                    && !other.label.is_empty()
                    && overlap(own, extent_with(letter, other.x, &other.label))
            })
        };
        LETTERS_OF_SHORT_AXES.iter().find(|(letter, _)| is_covered(*letter)).map(|(_, class)| *class)
    }
}

fn flag(axis: Window, at: Time, title: String, is_election: bool) -> Flag {
    Flag { x: position(axis, at), label: title.clone(), title, is_election, is_raised: is_election }
}

pub(super) fn gesture_flags(run: &Run, axis: Window) -> Vec<Flag> {
    let played = run.session.played_scenario();
    let mut flags: Vec<Flag> = Vec::new();
    for change in
        run.grouped_steps(run.session.now()).into_iter().rev().take_while(|change| change.from >= axis.from)
    {
        let Some(title) = title(run, &played, change) else { continue };
        let new = flag(axis, change.from, title, false);
        // Two equal flags in the same place would only repeat the label.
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
    let is_elected = run.session.profile().coordinator == Coordinator::ElectedLeader;
    let of_takeover = |(at, node): (Time, NodeId)| {
        let name = run.place_name(node.into());
        let title = if is_elected { texts::election(name) } else { texts::failover(name) };
        flag(axis, at, side.map_or_else(|| title.clone(), |side| format!("{} {title}", side.letter())), true)
    };
    // The initial primary is not a takeover.
    let in_view = run.takeovers().into_iter().take_while(|(at, _)| *at >= axis.from && *at > Time::ZERO);
    in_view.take(FLAGS).map(of_takeover).collect()
}

/// Moves, shortens or drops labels that would overlap. An election gives way to a gesture, and otherwise the earlier flag does.
pub(super) fn fit_labels(flags: &mut Vec<Flag>) {
    // A promotion by hand is one event, not two.
    let gestures: Vec<f64> = flags.iter().filter(|flag| !flag.is_election).map(|flag| flag.x).collect();
    flags.retain(|flag| !flag.is_election || gestures.iter().all(|x| (x - flag.x).abs() > 0.1));
    flags.put_in_order_by(|a, b| b.x.total_cmp(&a.x));
    // By row: the extents of the labels that have been placed.
    let mut taken: [Vec<(f64, f64)>; 2] = Default::default();
    for is_election in [false, true] {
        for flag in flags.iter_mut().filter(|flag| flag.is_election == is_election) {
            let rows = [is_election, !is_election];
            let mut options = [flag.title.as_str(), first_word(&flag.title)]
                .into_iter()
                .flat_map(|label| rows.map(|row| (label, row)));
            let fits = |(label, row): &(&str, bool)| {
                !taken[usize::from(*row)].iter().any(|other| overlap(*other, extent(flag.x, label)))
            };
            let Some((label, row)) = options.find(fits).map(|(label, row)| (label.to_owned(), row)) else {
                flag.label.clear();
                continue;
            };
            taken[usize::from(row)].push(extent(flag.x, &label));
            (flag.label, flag.is_raised) = (label, row);
        }
    }
}

/// The left and right edge of a label. A label at x% is shifted left by x% of its width, so that it stays within the axis.
fn extent(x: f64, label: &str) -> (f64, f64) {
    extent_with(LETTER, x, label)
}

fn extent_with(letter: f64, x: f64, label: &str) -> (f64, f64) {
    let width = letter * (label.chars().count() + 2) as f64;
    (x - width * x / 100.0, x + width * (1.0 - x / 100.0))
}

fn overlap(a: (f64, f64), b: (f64, f64)) -> bool {
    a.0 < b.1 && b.0 < a.1
}

/// Adds a flag in the upper row, and shortens or drops the labels that it would cover. Returns its position.
pub(super) fn add_mark(flags: &mut Vec<Flag>, axis: Window, at: Time, title: &str) -> f64 {
    let mark = flag(axis, at, title.to_owned(), true);
    let x = mark.x;
    let is_covered = |flag: &Flag| flag.is_raised && overlap(extent(flag.x, &flag.label), extent(x, title));
    for flag in flags.iter_mut().filter(|flag| is_covered(flag)) {
        flag.label = first_word(&flag.label).to_owned();
        if is_covered(flag) {
            flag.label.clear();
        }
    }
    flags.push(mark);
    x
}

/// In a comparison, this includes the side's letter before the word.
fn first_word(title: &str) -> &str {
    let end = title.char_indices().find(|(index, letter)| *index > 1 && matches!(letter, ' ' | ':'));
    &title[..end.map_or(title.len(), |(index, _)| index)]
}

/// Such as `before Crash n2`, so that readers know which flag the earlier number belongs to. A longer title is cut to its first
/// word, and gets its time if an earlier flag starts with the same word.
pub(super) fn before_label(run: &Run, window: Window) -> String {
    let played = run.session.played_scenario();
    let changes = cluster_changes(run, run.session.now());
    let (earlier, later) = changes.split_at(changes.partition_point(|change| change.from < window.to));
    let title_of = |change: &Change| title(run, &played, *change);
    let Some((at, title)) = later.iter().find_map(|change| Some((change.from, title_of(change)?))) else {
        return String::new();
    };
    let word = first_word(&title);
    if title.matches(' ').count() == 1 && title.chars().count() <= SHORT_TITLE {
        texts::before(&title)
    } else if earlier.iter().rev().filter_map(title_of).take(FLAGS).any(|other| first_word(&other) == word) {
        texts::before(texts::change_at(word, units::span(at.since(Time::ZERO))))
    } else {
        texts::before(word)
    }
}

/// The title of a change's flag, if it has one. A drag is named after where it ends.
fn title(run: &Run, played: &Scenario, change: Change) -> Option<String> {
    let step = &played.script[change.step];
    let label = || match &step.action {
        // The map renames a site that is moved to another city.
        StepAction::Do(Action::Site(site, SiteAction::Move(to))) => run.describe_move(*site, *to),
        action => describe::step(
            &run.names,
            run.session.about(),
            action,
            Phrasing::Label(&played.placed_after(change.step)),
        ),
    };
    run.load_flag(change).or_else(|| run.fault_flag(step)).or_else(|| is_change(&step.action).then(label))
}
