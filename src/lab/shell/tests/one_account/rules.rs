//! The rules that every screen has to follow, and their exceptions.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::metrics::meters::is_served;
use netsplit_scenario::model::Step;
use netsplit_shards::health::Condition;
use netsplit_shards::health::rows::Look;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::time::Span;

use super::super::*;
use super::recount::{
    Counts, DEADLINE, Recount, is_acknowledged_write, is_change, is_fault_or_repair, is_stale,
};
use super::screen::{Gauge, Row, Screen, claims, on_phone, problems, unserved_clients};
use crate::explain::finding::step::Fact;
use crate::results::meters::numbers::Tone;
use crate::results::status::Tone as Mood;
use crate::results::status::claim::Claim;
use crate::state::run::account::pauses::Scope;
use Check::{Exception, Holds, NoCase, Violated};

pub(super) enum Check {
    NoCase,
    Holds,
    /// With its reason.
    Exception(&'static str),
    Violated(String),
}

impl Check {
    pub(super) fn that(holds: bool, otherwise: impl FnOnce() -> String) -> Self {
        if holds { Holds } else { Violated(otherwise()) }
    }
}

/// The last argument is the screen before the last frames.
type Rule = fn(&Screen, &Recount<'_>, Option<&Screen>) -> Check;

pub(super) const RULES: [(&str, Rule); 27] = [
    ("1a. the numbers share a window that ends now and spans no change", one_window),
    ("1b. the meters equal their recount", meters_are_right),
    ("1c. the cards' latencies equal their recount", latencies_are_right),
    ("1d. the window is as long as the last change and the last pause allow", window_is_long_enough),
    ("2. a card is red exactly if its client has an unserved request", red_cards),
    ("3. availability is 100% exactly if no card is red", full_availability),
    ("4a. the caption mentions unserved requests exactly if a card is red", caption_names_red_cards),
    ("4b. the caption covers every red card", caption_covers_red_cards),
    ("5. without a successful write there is no write latency", no_latency_in_an_outage),
    ("6a. a card shows a stale read exactly if there is one", stale_cards),
    ("6b. a stale read is one by the textbook", staleness_fits_the_textbook),
    ("7a. consistency isn't green after a loss", not_green_after_a_loss),
    ("7b. no meter improves while a card is red", no_false_improvement),
    ("8a. the caption starts with the worst consequence", worst_comes_first),
    ("8b. a loss is still mentioned after a later fault", losses_are_remembered),
    ("9. the counts of lost writes agree", counts_agree),
    ("10a. every fault and repair has a step", story_is_complete),
    ("10b. playing on changes no step's number or time", story_is_stable),
    ("10c. a takeover's cause is listed before it", takeovers_have_causes),
    ("10d. the story starts at a fault that no other fault has just preceded", story_starts_at_first_fault),
    ("11. a pause ends at the first acknowledged write that was sent after a fault", pauses_end_at_a_write),
    ("12. there is one numbering, and a node has one name", one_numbering_and_one_name),
    ("13a. each active fault has a button that ends it", faults_have_buttons),
    ("15. a pre-vote is called a pre-vote everywhere", pre_votes_agree),
    ("16. the meter doesn't deny reads that the cards time", reads_are_not_denied),
    ("17. the headline's good news is true", gains_are_true),
    ("20. a shard whose requests keep failing isn't green", failing_shards_are_red),
];
pub(super) const OFFERS_ARE_KEPT: &str = "13b. an accepted offer gives the totals on its label";
pub(super) const TABLES_ARE_RIGHT: &str = "18. the table and its headline equal their recount";
pub(super) const PANELS_KEEP_UP: &str = "19. the panels show the lab's latest state";
pub(super) const SAME_BY_LINK: &str = "14. the link shows the same screen";

const NO_WORKLOAD: &str =
    "except: without a workload, the meters cover the whole run and a card its client's latest request";
const RATES: &str =
    "except: under load, availability is a fraction of the offered rate, which needs a longer window";
const WATCHING: &str =
    "except: while a key is watched, the caption and the cards are about the user's own requests";
const EXPLAINS_A_CHANGE: &str = "except: ordinary stale reads don't interrupt a note, the table of two designs, or the effect of the user's drag or new node";
const NOT_PLAIN: &str = "except: counters, sets, deletes and broadcasts have no stale reads to recount";

fn require(holds: bool, what: impl FnOnce() -> String) -> Check {
    if holds { Holds } else { Violated(what()) }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric())
}

/// The number in front of some words, such as ` acknowledged write`.
fn number_before(text: &str, phrase: &str) -> Option<usize> {
    text[..text.find(phrase)?].rsplit(' ').next()?.replace(',', "").parse().ok()
}

fn is_close(shown: Option<f64>, counted: Option<f64>) -> bool {
    shown.zip(counted).map_or(shown == counted, |(shown, counted)| (shown - counted).abs() < 1e-6)
}

/// The quantity that a metric of the meters measures, however it weights the clients.
fn quantity(metric: &str) -> Option<&str> {
    metric.strip_prefix("meters.").or_else(|| metric.strip_prefix("by_load."))
}

fn one_window(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (window, gauges) =
        (recount.window, screen.latency.iter().chain([&screen.consistency, &screen.availability]));
    let mut measured = gauges.filter(|gauge| quantity(&gauge.now.metric).is_some());
    let spans = |step: &&Step| is_change(step) && step.at > window.from;
    match recount.steps.iter().find(spans) {
        _ if measured.any(|gauge| gauge.now.window != window) => Violated("The windows differ.".to_owned()),
        _ if !recount.has_workload() => Exception(NO_WORKLOAD),
        Some(step) => Violated(format!("It spans {step:?}.")),
        None => require(window.to == screen.now && window.to.since(window.from) <= Span::from_s(6), || {
            format!("{window:?}")
        }),
    }
}

fn window_is_long_enough(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (Some(axis), from) = (recount.run.axis_span, recount.window.from) else { return NoCase };
    let changed = recount.steps.iter().rfind(|step| is_change(step)).map_or(Time::ZERO, |step| step.at);
    let ends_pause = |write: &Operation| {
        is_acknowledged_write(write) && (write.invoked == from || write.returned == Some(from))
    };
    let is_explained = from <= changed.max(Time(screen.now.0.saturating_sub(axis.0 * 3 / 10)))
        || recount.steps.iter().any(is_fault_or_repair) && recount.operations().iter().any(ends_pause)
        || recount.run.takeovers().last().is_some_and(|(first_election, _)| from <= *first_election);
    require(is_explained, || format!("It starts at {from:?}."))
}

fn meters_are_right(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let counted = [
        ("write_ms", recount.write_ms()),
        ("weighted_availability", recount.availability()),
        (
            if recount.has_plain_values() { "weighted_fresh_reads" } else { "unchecked" },
            recount.fresh_reads(),
        ),
    ];
    let gauges = || screen.latency.iter().chain([&screen.consistency, &screen.availability]);
    let wrong = counted.iter().find(|(metric, value)| {
        gauges()
            .any(|gauge| quantity(&gauge.now.metric) == Some(*metric) && !is_close(gauge.now.value(), *value))
    });
    require(wrong.is_none(), || format!("The recount is {wrong:?}."))
}

fn latencies_are_right(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let mut check = NoCase;
    let network_loss = recount.steps.iter().rev().find_map(|step| match &step.action {
        StepAction::SetNetwork { quality } => quality.loss,
        _ => None,
    });
    // A link that is set to lose no more than the whole network does has no fault of its own.
    let is_setting = |step: &Step| {
        !is_fault_or_repair(step)
            || matches!(&step.action, StepAction::SetLink { quality, .. } if quality.loss <= network_loss)
    };
    // A refused proposal has no latency.
    for card in screen.cards.iter().filter(|_| recount.run.session.purpose() != Purpose::Consensus) {
        for shown in &card.latency {
            check = match recount.clients[card.client.index()][usize::from(shown.of_writes)].mean_ms() {
                None if incident_start(screen).is_none()
                    || recount.steps.iter().rfind(|step| is_change(step)).is_none_or(is_setting) =>
                {
                    Exception(
                        "except: after a drag or a setting, a card keeps its latency until it has a new one",
                    )
                }
                counted if is_close(Some(shown.ms), counted) => Holds,
                counted => {
                    return Violated(format!(
                        "{} shows {shown:?}, but the recount is {counted:?}.",
                        card.name
                    ));
                }
            };
        }
    }
    check
}

fn red_cards(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    match screen.cards.iter().find(|card| card.is_red() != recount.is_unserved(card.client)) {
        Some(_) if !recount.has_workload() => Exception(NO_WORKLOAD),
        Some(card) => Violated(format!("{}’s card is wrong.", card.name)),
        None if screen.has_red_card() => Holds,
        None => NoCase,
    }
}

fn full_availability(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let number = &screen.availability.now;
    match number.value().is_some_and(|value| value < 1.0) == screen.has_red_card() {
        true => require(!(screen.has_red_card() && number.text == "100"), || "It is rounded up.".to_owned()),
        false if !recount.has_workload() => Exception(NO_WORKLOAD),
        false if number.metric.is_empty() && screen.shows_load => Exception(RATES),
        false if screen.cards.len() < recount.clients.len() && !screen.has_red_card() => {
            Exception("except: a client that was removed has no card, but its last requests still count")
        }
        false => Violated("They disagree.".to_owned()),
    }
}

fn caption_names_red_cards(screen: &Screen, _: &Recount<'_>, _: Option<&Screen>) -> Check {
    let named = unserved_clients(&screen.status);
    let is_wrong = screen.cards.iter().any(|card| !card.is_red() && named.contains(&card.client));
    match (!named.is_empty(), screen.has_red_card()) {
        _ if is_wrong => Violated("It names a client that is served.".to_owned()),
        (true, true) => Holds,
        (false, false) => NoCase,
        (false, true) if screen.is_watching => Exception(WATCHING),
        _ => Violated("The caption and the cards disagree.".to_owned()),
    }
}

fn caption_covers_red_cards(screen: &Screen, _: &Recount<'_>, _: Option<&Screen>) -> Check {
    if !screen.has_red_card() || screen.is_watching {
        return NoCase;
    }
    let named = unserved_clients(&screen.status);
    let unnamed = screen.cards.iter().find(|card| card.is_red() && !named.contains(&card.client));
    require(unnamed.is_none(), || format!("It leaves out {}.", unnamed.unwrap().name))
}

/// The recount's definition follows the product's, so this checks both against real time alone. A read is certainly stale if
/// a whole write came between its value's write and itself. It is certainly fresh if its value's write began after all other
/// writes that began before the read ended.
fn staleness_fits_the_textbook(_: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (all, mut check) = (recount.operations(), NoCase);
    let is_checked = |one: &&Operation| recount.window.contains(one.invoked) && one.query.is_none();
    if !recount.has_plain_values() {
        return NoCase;
    }
    for read in all.iter().filter(is_checked).take(50) {
        let Outcome::Read(value @ Some(_)) = read.outcome else { continue };
        let writes =
            || all.iter().filter(|one| one.call.key() == read.call.key() && one.call.writes().is_some());
        let sources: Vec<&Operation> = writes().filter(|write| write.call.writes() == value).collect();
        let &[source] = &sources[..] else { continue };
        let precedes = |first: &Operation, second: &Operation| {
            first.outcome.is_success() && first.returned_event < second.invoked_event
        };
        let must_be_stale = writes().any(|write| precedes(source, write) && precedes(write, read));
        let must_be_fresh = writes()
            .filter(|write| write.id != source.id && write.invoked_event < read.returned_event)
            .all(|write| precedes(write, source) && precedes(source, read));
        if must_be_stale || must_be_fresh && precedes(source, read) {
            if is_stale(all, read) != must_be_stale {
                return Violated(format!("This read is misjudged: {read:?}"));
            }
            check = Holds;
        }
    }
    check
}

fn no_latency_in_an_outage(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let writes = || recount.clients.iter().map(|[_, writes]| writes);
    let Some(latency) = &screen.latency else { return NoCase };
    if writes().any(|own| own.successes > 0) || writes().all(|own| own.unserved == 0) {
        return NoCase;
    }
    let (warning, has_rates) = (&screen.availability.warning, screen.availability.now.metric.is_empty());
    let has_zero = has_rates || warning.is_empty() || warning.starts_with("writes 0%");
    require(latency.now.unit.is_empty() && has_zero, || "The meters show successful writes.".to_owned())
}

fn stale_cards(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let is_stale = |client: ClientId| recount.reads[client.index()].1 > 0;
    // A card has room for one problem, and these are worse.
    let cards = || screen.cards.iter().filter(|card| matches!(card.state, "ok" | "stale"));
    let (number, has_stale) = (&screen.consistency.now, cards().any(|card| card.state == "stale"));
    match cards().find(|card| (card.state == "stale") != is_stale(card.client)) {
        Some(_) if !recount.has_workload() => Exception(NO_WORKLOAD),
        Some(_) if !recount.has_plain_values() => Exception(NOT_PLAIN),
        Some(_) if screen.is_watching => Exception(WATCHING),
        Some(card) => Violated(format!("{}’s card is wrong.", card.name)),
        None if has_stale && quantity(&number.metric).is_some() => {
            require(number.value() < Some(1.0) && number.text != "100", || "Consistency is 100%.".to_owned())
        }
        None => NoCase,
    }
}

fn not_green_after_a_loss(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let number = &screen.consistency.now;
    if recount.losses().next().is_none() && !matches!(screen.status.claim, Some(Claim::WillBeLost(..)))
        || quantity(&number.metric).is_none()
    {
        return NoCase;
    }
    require(number.tone != Tone::Good, || "It is green.".to_owned())
}

fn no_false_improvement(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let shown = |gauge: &Gauge| {
        let value = |text: &str| text.replace(',', "").parse::<f64>().ok();
        value(&gauge.before.as_ref()?.text).zip(value(&gauge.now.text))
    };
    let is_fresher = shown(&screen.consistency).is_some_and(|(before, now)| now > before);
    if !screen.has_red_card() {
        let is_early = is_fresher && screen.consistency.is_measuring;
        return if is_early {
            Violated("Consistency improves before a request can be overdue.".to_owned())
        } else {
            NoCase
        };
    }
    // A latency may fall only if both numbers are about the same clients.
    let is_faster = screen.latency.as_ref().is_some_and(|gauge| {
        let Some(before) = gauge.before.as_ref().filter(|before| !before.metric.is_empty()) else {
            return false;
        };
        let earlier = Recount::of(recount.run, before.window);
        let is_missing =
            |(old, new): (&[Counts; 2], &[Counts; 2])| old[1].successes > 0 && new[1].successes == 0;
        shown(gauge).is_some_and(|(before, now)| now < before)
            && earlier.clients.iter().zip(&recount.clients).any(is_missing)
    });
    require(!is_fresher && !is_faster, || format!("Fresher: {is_fresher}, faster: {is_faster}."))
}

fn story_start(screen: &Screen) -> Option<Time> {
    Some(screen.story.as_ref()?.1.first()?.at)
}

/// When the story's latest incident began.
fn incident_start(screen: &Screen) -> Option<Time> {
    story_start(screen).map(|start| screen.incident.unwrap_or(start))
}

fn worst_comes_first(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (claim, mood) = (&screen.status.claim, screen.status.tone);
    let is_overwrite = matches!(claim, Some(Claim::Overwritten { .. }));
    // These are the worst, and `counts_agree` checks that a loss is real.
    let is_loss =
        matches!(claim, Some(Claim::Violated(_) | Claim::Forged(_))) || mood == Mood::Lost && !is_overwrite;
    let has_loss = incident_start(screen).is_some_and(|start| recount.losses().any(|at| at >= start));
    let is_outage = matches!(claim, Some(Claim::Unserved(..) | Claim::Outage));
    let has_stale = screen.cards.iter().any(|card| card.state == "stale");
    let is_on_phone = || {
        problems(&screen.status)
            .any(|problem| screen.on_phone.contains(&on_phone(&problem.clause(recount.run))))
    };
    match () {
        () if is_loss => require(!screen.has_red_card() || screen.is_watching || is_on_phone(), || {
            format!("A phone doesn't say who is unserved: {}", screen.on_phone)
        }),
        () if !has_loss && !screen.has_red_card() && !has_stale => NoCase,
        () if has_loss && !screen.is_watching => Violated("It should start with the loss.".to_owned()),
        () if screen.is_watching => require(!has_loss, || "It hides the loss.".to_owned()),
        () if is_outage => Holds,
        () if matches!(claim, Some(Claim::Overwritten { were_apart: true, .. }))
            && recount.has_overwrites() =>
        {
            Holds
        }
        () if screen.has_red_card() => Violated("It should start with the unserved clients.".to_owned()),
        () if mood == Mood::Stale => Holds,
        () if screen.has_table && incident_start(screen).is_none() => Exception(EXPLAINS_A_CHANGE),
        () if !recount.steps.iter().rfind(|step| is_change(step)).is_some_and(is_fault_or_repair) => {
            Exception(EXPLAINS_A_CHANGE)
        }
        () => Violated("It should start with the stale reads.".to_owned()),
    }
}

fn losses_are_remembered(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    if !incident_start(screen).is_some_and(|start| recount.losses().any(|at| at < start)) {
        NoCase
    } else if screen.is_watching {
        Exception(WATCHING)
    } else {
        require(claims(&screen.status).any(|claim| matches!(claim, Claim::LostEarlier(_))), || {
            "It has forgotten the loss.".to_owned()
        })
    }
}

fn counts_agree(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (caption, (meter, hook), counted) = (&screen.caption, screen.lost, recount.losses().count());
    let (mut now, mut earlier) = (0, 0);
    for claim in claims(&screen.status) {
        match *claim {
            Claim::Lost { count, .. } => now += count,
            Claim::LostEarlier(count) => earlier += count,
            _ => {}
        }
    }
    let on_cards: usize = screen
        .cards
        .iter()
        .filter_map(|card| number_before(card.label.strip_prefix("lost ")?, " write"))
        .sum();
    let steps = screen.story.iter().flat_map(|(_, all)| all);
    let in_story: usize = steps.map(|row| if let Fact::Lost(all) = &row.fact { all.len() } else { 0 }).sum();
    if meter < counted || meter > counted && !recount.has_overwrites() || hook < meter {
        Violated(format!("The meter has {meter} and the hook {hook}, but the recount is {counted}."))
    } else if meter == 0 {
        if now + earlier + on_cards + in_story > 0 {
            Violated("Nothing was lost.".to_owned())
        } else {
            NoCase
        }
    } else if screen.is_watching {
        Exception(WATCHING)
    } else {
        // A story may reach back to an earlier incident.
        let has_story = incident_start(screen).is_some();
        let agree =
            now + earlier == meter && on_cards <= now && (!has_story || (now..=meter).contains(&in_story));
        require(agree && !caption.contains("No acknowledged"), || {
            format!(
                "Now {now}, earlier {earlier}, on the meter {meter}, on cards {on_cards}, in the story {in_story}."
            )
        })
    }
}

fn story_is_complete(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let Some((_, rows)) = &screen.story else { return NoCase };
    let mut steps = recount.steps.iter().filter(|step| is_fault_or_repair(step));
    let Some(start) = story_start(screen) else {
        // Any other change ends the story once service is steady, and a repair may have had nothing to repair.
        // In the ticket shops, a purchase is such a change.
        let last = recount.steps.iter().rfind(|step| is_change(step) || recount.run.has_shops());
        let is_fault = last.is_some_and(|step| {
            matches!(step.action, StepAction::Do(Action::Crash(_) | Action::Pause(_) | Action::Isolate(_)))
        });
        return if is_fault { Violated("There is no story.".to_owned()) } else { NoCase };
    };
    let missing = steps.find(|step| step.at >= start && rows.iter().all(|row| row.at != step.at));
    let is_numbered =
        (1..).zip(rows).all(|(number, row)| row.number == number) && rows.is_sorted_by_key(|row| row.at);
    require(missing.is_none() && is_numbered, || format!("Missing: {missing:?}"))
}

fn story_starts_at_first_fault(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let Some(start) = story_start(screen) else { return NoCase };
    let is_just_before = |step: &&Step| {
        step.at < start
            && start.since(step.at) < recount.run.scaled(Span::from_s(3))
            && matches!(
                step.action,
                StepAction::Do(Action::Crash(_) | Action::Pause(_) | Action::Isolate(_) | Action::Cut(..))
            )
    };
    let earlier = recount.steps.iter().find(is_just_before);
    require(earlier.is_none() && recount.steps.iter().any(|step| step.at == start), || {
        format!("It starts at {start:?}, after {earlier:?}.")
    })
}

fn story_is_stable(screen: &Screen, recount: &Recount<'_>, earlier: Option<&Screen>) -> Check {
    let Some((earlier, ((_, old), (_, new)))) =
        earlier.and_then(|one| Some((one, one.story.as_ref().zip(screen.story.as_ref())?)))
    else {
        return NoCase;
    };
    let is_kept = |row: &Row| new.iter().any(|other| (other.number, other.at) == (row.number, row.at));
    let has_changed = recount.steps.iter().any(|step| is_change(step) && step.at > earlier.now);
    match old.iter().find(|row| !is_kept(row)) {
        _ if old.is_empty() || screen.now < earlier.now => NoCase,
        None => Holds,
        // The script has begun another incident, or ended this one.
        Some(_) if has_changed && new.first().is_none_or(|first| first.at > earlier.now) => NoCase,
        Some(row) => Violated(format!("This step has changed: {row:?}")),
    }
}

fn takeovers_have_causes(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let Some((_, all)) = &screen.story else { return NoCase };
    let Some(takeover) = all.iter().rfind(|row| matches!(row.fact, Fact::TookOver(_) | Fact::Promoted(_)))
    else {
        return NoCase;
    };
    let old = recount.run.leader_at(Time(takeover.at.0 - 1));
    let since = recount
        .run
        .takeovers()
        .into_iter()
        .map(|(at, _)| at)
        .find(|at| *at < takeover.at)
        .unwrap_or_default();
    let stops_it = |step: &&Step| {
        (since.max(all[0].at)..=takeover.at).contains(&step.at)
            && matches!(step.action, StepAction::Do(Action::Crash(node) | Action::Pause(node) | Action::Wipe(node)) if Some(node) == old)
    };
    let Some(cause) = recount.steps.iter().rfind(stops_it) else { return NoCase };
    require(all.iter().any(|row| row.at == cause.at && row.number < takeover.number), || {
        format!("It lacks {cause:?}.")
    })
}

fn pauses_end_at_a_write(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let mut check = NoCase;
    for row in screen.story.iter().flat_map(|(_, all)| all) {
        let Fact::Resumed(_, scopes) = &row.fact else { continue };
        if matches!(scopes[0], Scope::Shard(_)) {
            continue;
        }
        let writer =
            recount.operations().iter().find(|one| one.returned_event == row.event).map(|one| one.client);
        let is_included = |client: ClientId| scopes[0] == Scope::Cluster || Some(client) == writer;
        let first_after = |fault: Time| {
            let later =
                recount.operations().iter().filter(|one| one.invoked > fault && is_included(one.client));
            later.filter(|one| is_acknowledged_write(one)).map(|one| one.returned_event).min()
        };
        let mut faults = recount.steps.iter().filter(|step| is_fault_or_repair(step));
        if !faults.any(|fault| first_after(fault.at) == Some(row.event)) {
            return Violated(format!("No pause ends at {row:?}."));
        }
        check = Holds;
    }
    check
}

fn one_numbering_and_one_name(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (run, rows) = (recount.run, screen.story.iter().flat_map(|(shown, _)| shown));
    let is_alone = |node: &NodeId| {
        let site = |node: NodeId| run.frame.membership.get(node.index()).filter(|_| run.has_sites());
        let mut others =
            run.frame.nodes.iter().filter(|other| other.id != *node && run.is_present(other.id.into()));
        run.is_present((*node).into())
            && site(*node).is_some()
            && others.all(|other| site(other.id) != site(*node))
    };
    let renamed: Vec<&str> = run
        .frame
        .nodes
        .iter()
        .map(|node| node.id)
        .filter(is_alone)
        .map(|node| run.names.node(node))
        .collect();
    let is_move =
        |step: &Step| matches!(step.action, StepAction::Do(Action::Relocate(..) | Action::Reshape(_)));
    // The steps have the names that the map showed at their time, and a node that joins or leaves a city changes those.
    let stays = |_: &&Row| !recount.steps.iter().any(is_move);
    let mut texts = [&screen.caption, &screen.present]
        .into_iter()
        .chain(rows.filter(stays).map(|row| &row.text))
        .chain(screen.cards.iter().map(|card| &card.label))
        .chain(screen.repairs.iter().map(|(label, _)| label));
    let is_note = |text: &String| text.trim() == run.session.scenario().note;
    let wrong = texts.find(|text| {
        !is_note(text)
            && words(text)
                .any(|word| renamed.contains(&word) && run.names.sites.iter().all(|site| site != word))
    });
    require(!screen.has_stray_number && wrong.is_none(), || {
        format!("A stray number: {}, and the name in {wrong:?}", screen.has_stray_number)
    })
}

fn faults_have_buttons(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let (faults, actions) =
        (recount.active_faults(), || screen.repairs.iter().flat_map(|(_, actions)| actions));
    match faults.iter().find(|(_, ends)| !actions().any(ends)) {
        Some((fault, _)) => Violated(format!("No button for {fault}.")),
        None if !faults.is_empty() => Holds,
        None if screen.repairs.is_empty() => NoCase,
        None => Violated(format!("There is nothing to repair: {:?}", screen.repairs)),
    }
}

fn pre_votes_agree(screen: &Screen, _: &Recount<'_>, _: Option<&Screen>) -> Check {
    if !screen.caption.contains("pre-votes") || screen.tally.is_empty() {
        return NoCase;
    }
    let is_vote = screen.present.contains("collecting votes");
    // While the stepper holds a round of voting, the cards show the votes in place of the roles.
    let mut labels = screen.roles.iter().chain([&screen.tally]);
    require(!is_vote && labels.any(|label| label.contains("pre")), || format!("{:?}", screen.roles))
}

fn reads_are_not_denied(screen: &Screen, _: &Recount<'_>, _: Option<&Screen>) -> Check {
    let times_reads = screen.cards.iter().flat_map(|card| &card.latency).any(|latency| !latency.of_writes);
    let Gauge { status, is_measuring, .. } = &screen.consistency;
    if times_reads && !status.is_empty() && !is_measuring {
        require(!status.contains("no reads"), || (*status).to_owned())
    } else {
        NoCase
    }
}

fn gains_are_true(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let gain = &screen.gain;
    if gain.is_empty() {
        return NoCase;
    }
    let is_unserved = screen.cards.iter().any(|card| recount.is_unserved(card.client));
    let is_stale = recount.has_plain_values() && recount.reads.iter().any(|reads| reads.1 > 0);
    let has_loss = incident_start(screen).is_some_and(|start| recount.losses().any(|at| at >= start));
    let claims = [("is served", is_unserved), ("fresh", is_stale), ("is lost", has_loss)];
    let wrong = claims.into_iter().find(|(word, is_wrong)| gain.contains(word) && *is_wrong);
    require(wrong.is_none(), || format!("The recount disagrees about {wrong:?}."))
}

/// Clients need a few seconds to notice a crash, so this looks at the requests that were sent well after the last change.
fn failing_shards_are_red(screen: &Screen, recount: &Recount<'_>, _: Option<&Screen>) -> Check {
    let Some(map) = recount.run.shard_map() else { return NoCase };
    let changed = recount.steps.iter().rfind(|step| is_change(step)).map_or(Time::ZERO, |step| step.at);
    let from = screen.window().from.max(changed + Span::from_s(3));
    let mut check = NoCase;
    for row in &screen.shards {
        let owner = row.key.and_then(|key| map.owner_index(key));
        let has_result = |one: &&Operation| one.invoked >= from && one.invoked + DEADLINE <= screen.now;
        let all = recount.run.session.cluster().history().operations.iter().filter(has_result);
        let own: Vec<&Operation> = all.filter(|one| map.owner_index(one.call.key()) == owner).collect();
        let is_in_time = |one: &&&Operation| {
            one.returned.is_some_and(|at| at <= one.invoked + DEADLINE) && is_served(one.outcome)
        };
        let failed = own.len() - own.iter().filter(is_in_time).count();
        if failed >= 3 && 2 * failed > own.len() {
            let has_red_ground =
                row.bands.iter().any(|band| matches!(band.look, Look::Partial | Look::Unavailable));
            if row.condition < Condition::Partial || !has_red_ground {
                return Violated(format!("{failed} of {} requests failed: {}", own.len(), row.spoken));
            }
            check = Holds;
        }
    }
    check
}
