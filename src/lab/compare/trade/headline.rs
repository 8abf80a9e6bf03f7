//! The headline after a change of design, which has the gain and then the price, and the headline after a drag.

use super::difference::{Effect, Measure, Pair, tenths};
use super::drag::Drag;
use super::headings::capitalized;
use super::offer::{self, gain_for};
use super::two_designs::Shown;
use super::{Trade, texts};
use crate::map::Map;
use crate::results::status::claim::Claim;
use crate::results::status::damage::other_losses;
use crate::results::status::result::{Headline, has_fresh_reads, serves_everyone};
use crate::results::status::steady::round_trip;
use crate::results::status::{Status, Tone, texts as status_texts};
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::views::{Designs, Goal};
use crate::state::worker::tried::StaleCause;
use crate::state::workspace::Workspace;

/// `live` is the headline of the run by itself. A problem that it names always stays.
pub(super) fn of_table(
    workspace: &Workspace,
    designs: &Designs,
    measured: Option<&Shown>,
    live: Headline,
) -> Headline {
    let run = &workspace.runs[Side::A];
    // An assignment's headline is about its goals.
    let (now, is_free) = (run.session.now(), workspace.page.assignment().is_none());
    match measured.map(|shown| Pair::of(&shown.outcomes)) {
        _ if now < designs.changed => live,
        Some(pair) if is_free && !pair.after.is_counting(now) => {
            verdict(run, pair, designs.goal, live.status)
        }
        Some(pair) => {
            let removed = pair.all(Effect::Gain).into_iter().find_map(|gain| good_news(run, pair, gain));
            Headline { gain: removed.map_or(live.gain, str::to_owned), ..live }
        }
        None if is_free && !is_problem(run, &live.status) && !run.account.has_had_faults() => {
            Headline::from(Status { why: live.status.why, ..Status::new(Tone::Plain, texts::COMPARING) })
        }
        None => live,
    }
}

impl Trade {
    /// Says what a recent drag has changed, unless the run's own headline names a problem.
    pub(crate) fn explain_drag(&self, map: Map<'_>, live: Headline) -> Headline {
        let is_current = self.revision == Some(map.run.session.changes().revision());
        let drag = self.drag.as_ref().filter(|_| {
            is_current
                && !is_problem(map.run, &live.status)
                && map.drag().is_none()
                && map.recent_drag().is_some()
        });
        drag.and_then(|drag| after_drag(map, drag, &live.status)).map_or(live, Headline::from)
    }
}

/// A pause that has ended is red too, but it is no longer a problem.
fn is_problem(run: &Run, status: &Status) -> bool {
    matches!(status.tone, Tone::Lost | Tone::Failed | Tone::Stale)
        && (run.account.worst() != Consequence::Pause || run.frame.leaderless.is_some())
}

fn tone(measure: Measure) -> Tone {
    match measure {
        Measure::Lost => Tone::Lost,
        Measure::Failed | Measure::Throughput => Tone::Failed,
        Measure::Stale => Tone::Stale,
        Measure::WriteTime | Measure::ReadTime | Measure::VisibleTime => Tone::Latency,
        _ => Tone::Plain,
    }
}

fn sentence(clause: &str) -> String {
    texts::sentence(capitalized(clause))
}

/// The gain in a few words, if the design has removed a consequence of the incident and the screen shows that too.
fn good_news(run: &Run, pair: Pair<'_>, gain: Measure) -> Option<&'static str> {
    let totals = pair.after.totals();
    let (is_true, words) = match gain {
        // A loss that needs the trial's repair was never on the screen.
        Measure::Lost => (
            totals.lost() == 0
                && pair.before.screen.worst <= Consequence::Overwrite
                && run.account.worst() > Consequence::Overwrite,
            texts::NOTHING_IS_LOST,
        ),
        Measure::Failed => (
            pair.before.screen.unserved_clients() > 0
                && pair.after.screen.unserved_clients() == 0
                && serves_everyone(run),
            status_texts::SERVED,
        ),
        Measure::Stale => (totals.stale == Some(0) && has_fresh_reads(run), texts::FRESH),
        _ => return None,
    };
    (is_true && pair.has_incident()).then_some(words)
}

fn verdict(run: &Run, pair: Pair<'_>, goal: Option<Goal>, live: Status) -> Headline {
    let (gains, prices) = (pair.all(Effect::Gain), pair.all(Effect::Price));
    let gain = goal.and_then(|goal| gain_for(goal, pair)).or(gains.first().copied());
    let words = gain
        .map(|gain| good_news(run, pair, gain).map_or_else(|| sentence(&pair.clause(gain)), str::to_owned));
    let price = prices.first().copied();
    if let Some(change) =
        throughput_change(pair).filter(|_| run.has_overloaded_node() && live.tone == Tone::Failed)
    {
        // The overload remains, so it only explains the number.
        let other = prices.iter().find(|price| !matches!(price, Measure::Throughput | Measure::Nodes));
        let named = other
            .into_iter()
            .chain(prices.iter().filter(|price| **price == Measure::Replicas && Some(*price) != other));
        let more: Vec<String> = named.map(|price| sentence(&pair.clause(*price))).collect();
        let text = match run.overload().filter(|_| pair.before.screen.is_overloaded) {
            Some(overload) => texts::still_overloaded(overload.reason),
            None => live.text.clone(),
        };
        let status = Status { text, ..live };
        return Headline { gain: change, status: status.after(&more.join(" ")), has_price: false };
    }
    if is_problem(run, &live) {
        // The problem on the screen takes the place of a price of the same kind.
        let other =
            price.filter(|price| tone(*price) != live.tone).map(|price| sentence(&pair.clause(price)));
        let (first, more) = match (words, price, other) {
            (Some(words), None, _) => (words, no_price(pair).to_owned()),
            (Some(words), _, other) => (words, other.unwrap_or_default()),
            (None, None, _) => (texts::NO_DIFFERENCE.to_owned(), String::new()),
            (None, _, None) => (texts::NO_GAIN.to_owned(), String::new()),
            (None, _, Some(other)) => (other, texts::NO_GAIN.to_owned()),
        };
        return Headline { gain: first, status: live.after(&more), has_price: false };
    }
    let is_about_writes = price.or(gain) == Some(Measure::WriteTime) && live.tone == Tone::Latency;
    let explanation = match () {
        () if pair.has_incident() || is_about_writes => explanation(&live),
        () if gain.is_some() || price.is_some_and(|price| tone(price) != Tone::Plain) => "",
        () if price == Some(Measure::Nodes) => texts::NODES_MAY_MATTER,
        () => texts::MAY_MATTER,
    };
    let mut status = match price {
        None if gain.is_none() => Status::new(Tone::Plain, explanation),
        None => Status::new(Tone::Plain, texts::lead(no_price(pair), explanation)),
        Some(price) => Status::new(tone(price), price_with_cause(pair, &prices, explanation)),
    };
    // Fewer replicas mean less work, which is part of the gain.
    if pair.after.replicas < pair.before.replicas && price != Some(Measure::Replicas) {
        status = status.after(&sentence(&pair.clause(Measure::Replicas)));
    }
    let why = live.why;
    status = status.and_detail(if pair.has_incident() { live } else { other_losses(run) });
    let race = run.account.damage.raced.first().filter(|_| price == Some(Measure::Lost));
    status.why = race.copied().map(Subject::OverwrittenWrite).or(why);
    let without_gain = if price.is_some() { texts::NO_GAIN } else { texts::NO_DIFFERENCE };
    Headline { gain: words.unwrap_or(without_gain.to_owned()), status, has_price: gain.or(price).is_some() }
}

/// A count in the table may have risen, although by too little to rule out chance.
fn no_price(pair: Pair<'_>) -> &'static str {
    let [old, new] = pair.both(|outcome| outcome.totals());
    let has_risen = new.lost() > old.lost()
        || new.stale_reads() > old.stale_reads()
        || new.failed > old.failed && pair.is_shown(Measure::Failed);
    if has_risen { texts::NO_CLEAR_PRICE } else { texts::NO_PRICE }
}

/// More nodes are compared with linear growth, unless the load is too low to show it.
fn throughput_change(pair: Pair<'_>) -> Option<String> {
    let Pair { before, after } = pair;
    if !pair.is_shown(Measure::Throughput) {
        None
    } else if pair.shows_growth() && before.throughput > 0.0 {
        Some(texts::scales(
            tenths(after.throughput / before.throughput),
            tenths(after.nodes as f64 / before.nodes as f64),
        ))
    } else {
        pair.effect(Measure::Throughput).map(|_| sentence(&pair.clause(Measure::Throughput)))
    }
}

/// The run's own sentence, unless it has nothing to say yet.
fn explanation(live: &Status) -> &str {
    if live.claim == Some(Claim::NoRecentWrite) { "" } else { &live.text }
}

/// The worst price with the cause that its trial has found, or else followed by `explanation`.
fn price_with_cause(pair: Pair<'_>, prices: &[Measure], explanation: &str) -> String {
    let stale_cause = pair.after.screen.stale_cause.map(|cause| match cause {
        StaleCause::Cache => texts::BECAUSE_OF_CACHE,
        StaleCause::Lag => texts::BECAUSE_OF_LAG,
    });
    let are_races = pair.after.totals().raced == pair.after.totals().lost();
    let mut clause = pair.clause(prices[0]);
    let cause = match prices {
        _ if pair.has_incident() => None,
        // Replication lag also leaves the time for a race.
        [Measure::Lost, Measure::Stale, ..]
            if are_races && pair.after.screen.stale_cause == Some(StaleCause::Lag) =>
        {
            clause = texts::and(clause, pair.clause(Measure::Stale));
            stale_cause
        }
        [Measure::Lost, ..] if are_races => Some(texts::BECAUSE_OF_RACES),
        [Measure::Stale, ..] => stale_cause,
        _ => None,
    };
    match cause {
        Some(cause) => texts::lead_because(capitalized(&clause), cause),
        None => texts::lead(sentence(&clause), explanation),
    }
}

/// Names what the drag has changed. `None` if it has changed nothing.
fn after_drag(map: Map<'_>, drag: &Drag, live: &Status) -> Option<Status> {
    let pair = drag.pair()?;
    let real = |measure: Measure| {
        pair.effect(measure).filter(|_| pair.is_shown(measure)).map(|effect| (measure, effect))
    };
    let stale = real(Measure::Stale).map(|_| sentence(&pair.clause(Measure::Stale)));
    let basis = texts::with_and_without(offer::describe(drag.period));
    let mut waits = Vec::new();
    let (tone, text, detail) = match [Measure::WriteTime, Measure::ReadTime].into_iter().find_map(real) {
        Some((measure, effect)) => {
            let requests =
                capitalized(if measure == Measure::WriteTime { texts::WRITES } else { texts::READS });
            let lead = if effect == Effect::Price {
                texts::are_slower(requests)
            } else {
                texts::are_faster(requests)
            };
            let trip = map.changed_trip(effect == Effect::Price).filter(|_| measure == Measure::WriteTime);
            let cause = trip.map(|trip| round_trip(map.run, trip));
            waits = trip.iter().map(|trip| trip.wait).collect();
            let text = match cause {
                Some(cause) if effect == Effect::Price => {
                    let (first, rest) = cause.split_at(cause.ceil_char_boundary(1));
                    texts::lead_because(lead, first.to_lowercase() + rest)
                }
                Some(cause) => texts::lead(sentence(&lead), cause),
                // A round trip that hasn't changed explains nothing.
                None if measure == Measure::WriteTime && live.waits.is_empty() => {
                    texts::lead(sentence(&lead), explanation(live))
                }
                None => texts::lead(sentence(&lead), ""),
            };
            (Tone::Latency, text, stale.map(|stale| format!("{stale} {basis}")).unwrap_or_default())
        }
        None if real(Measure::VisibleTime).is_some() => {
            let rest = format!("{} {}", texts::REQUESTS_ARE_UNCHANGED, stale.unwrap_or_default());
            (Tone::Latency, texts::lead(sentence(&pair.clause(Measure::VisibleTime)), rest.trim_end()), basis)
        }
        None => (Tone::Stale, texts::lead(stale?, texts::REQUESTS_ARE_UNCHANGED), basis),
    };
    Some(Status { text, tone, waits, ..live.clone() }.after(&detail))
}
