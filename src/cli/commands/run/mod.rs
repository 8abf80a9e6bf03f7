//! `netsplit run`: plays a scenario and says what happened.
//!
//! As JSON: `protocol`; `revision`, which is always the newest; `seed`; `time_ns`, the instant reached; `hash`, the hash of the run there, 16 hexadecimal digits;
//! `replay`, `"verified"` or `"differs"` if a link of this revision told the hash and nothing of its run was changed, else
//! `null`; `full`, whether the record filled up before the instant; `metrics`, an object of numbers by name, `null` where
//! there was nothing to measure; and `verdicts` ([`crate::verdict`]), each with `promised`: whether the protocol guarantees it,
//! given the settings and the faults of this run. `skipped_steps` has the numbers, from 1, of the steps that were
//! skipped, and `unplayed_steps` those of the steps after the end. If a script failed, `script_error` has its `node`, `line` and `message`. With `--window`, also `window`: `from_ns`, `to_ns` and its `metrics`. With `--explain`, see [`explain`].

mod explain;
mod membership;
pub(crate) mod options;

pub(crate) mod window;

use netsplit_checkers::{Observations, Verdict};
use netsplit_scenario::describe::units;
use netsplit_scenario::describe::{self, Names};
use netsplit_scenario::export::timeline::{Entry, timeline};
use netsplit_scenario::format::upgrade::REVISION;
use netsplit_scenario::metrics::Metrics;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Metric, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;
use serde_json::{Map, Value, json};

use self::options::RunOptions;
use crate::arguments::spelled;
use crate::commands::sweep;
use crate::input::{ReadFile, open};
use crate::reply::{INCONCLUSIVE, Reply, heading, sentences, table, wrapped};
use crate::{json, verdict, warnings};

const MAIN_METRICS: [&str; 14] = [
    "operations",
    "throughput_per_s",
    "availability_by_time",
    "availability",
    "unknown_outcomes",
    "read.p50_ms",
    "read.p99_ms",
    "write.p50_ms",
    "write.p99_ms",
    "stale_reads",
    "visible_everywhere.p99_ms",
    "messages_per_operation",
    "price_per_hour",
    "price_per_million_operations",
];
/// The kinds of multi-key request, and the metrics that the summary adds for each kind that occurred.
const QUERY_KINDS: [&str; 3] = ["scan", "query_all", "pair"];
const QUERY_METRICS: [&str; 4] = ["count", "exact", "p50_ms", "p99_ms"];
const METERS: [&str; 10] = [
    "meters.decision_ms",
    "meters.write_ms",
    "meters.write_unserved_clients",
    "meters.read_ms",
    "meters.fresh_reads",
    "meters.availability",
    "by_load.decision_ms",
    "by_load.write_ms",
    "by_load.read_ms",
    "by_load.availability",
];
/// The most steps that the summary lists.
const STEPS_SHOWN: usize = 6;

struct Played {
    session: Session,
    /// Whether it is the run that its link says.
    replay: Option<&'static str>,
    /// Whether the record was full before the end.
    full: bool,
    /// Since when who leads.
    leaders: Vec<(Time, String)>,
    window: Option<Window>,
}

pub(crate) fn run(options: &RunOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let mut shared = open(&options.source, read)?;
    let until = window::until(options.until, shared.end(), options.window)?;
    let changed = options.seed.is_some() || !options.set.is_empty() || until != shared.opens_at();
    let told = shared.hash.filter(|_| !changed);
    if let Some(seed) = options.seed {
        shared.scenario.seed = seed;
    }
    sweep::set(&options.set, &mut shared.scenario)?;
    let scenario = options.explain.as_ref().map(|_| shared.scenario.clone());
    let mut session = Session::new(shared.scenario)
        .map_err(|problems| sentences(&options.source, &problems))?
        .with_thinning();
    let (leaders, full) = play(&mut session, until);
    let replay = told.map(|told| if told == session.hash() { "verified" } else { "differs" });
    let fail_on = options.fail_on.as_deref();
    let fails = fail_on.is_some_and(|on| fails(&mut session, on) || full && on == "unknown");
    let code = if fails || session.cluster().error().is_some() || replay == Some("differs") {
        1
    } else if full || fail_on.is_some_and(|check| is_unknown(&mut session, check)) {
        INCONCLUSIVE
    } else {
        0
    };
    let warning = if full {
        warnings::stopped_early(&session, until)
    } else {
        warnings::unplayed_steps(session.scenario(), until)
    };
    let mut played = Played { session, replay, full, leaders, window: options.window };
    let out = if let Some((wanted, scenario)) = options.explain.as_deref().zip(scenario) {
        explain::explain(&played.session, scenario, wanted, options.json)?
    } else if options.json {
        played.json()
    } else if options.events {
        played.story()
    } else {
        played.summary(options.metrics)
    };
    let is_numbered = played.session.scenario().has_numbered_messages();
    let notice =
        if shared.is_earlier { wrapped(&describe::earlier_version(is_numbered), 0) } else { String::new() };
    Ok(Reply { code, out, error: notice + &warning })
}

/// Whether one of the verdicts is such as `--fail-on` says.
fn fails(session: &mut Session, on: &str) -> bool {
    let terms = session.guarantee_status();
    session.check_results().iter().any(|(name, verdict)| is_failure(on, name, verdict, terms(name).0))
}

/// Whether `--fail-on` names a check whose result is unknown.
fn is_unknown(session: &mut Session, check: &str) -> bool {
    session
        .check_results()
        .iter()
        .any(|(name, verdict)| *name == check && matches!(verdict, Verdict::Unknown(_)))
}

fn is_failure(on: &str, name: &str, verdict: &Verdict, is_promised: bool) -> bool {
    let is_broken = matches!(verdict, Verdict::Broken(_));
    match on {
        "broken" | "violated" => is_broken,
        "unknown" => !matches!(verdict, Verdict::Holds),
        "promised" | "guaranteed" => is_broken && is_promised,
        only => is_broken && name == only,
    }
}

/// Plays to an instant, and says since when who led. Tells whether the record was full before.
fn play(session: &mut Session, until: Time) -> (Vec<(Time, String)>, bool) {
    let names = Names::of(session.scenario());
    let (mut leaders, mut frame, mut seen) = (Vec::<(Time, String)>::new(), Frame::default(), 0);
    // The first look is at time zero, when a first primary already leads.
    let mut progress = Progress::OutOfBudget;
    loop {
        let news = session.cluster().trace().since(seen);
        seen = session.cluster().trace().len();
        if news.iter().any(|event| may_change_leader(&event.kind)) {
            session.frame(&mut frame);
            let leads = frame.nodes.iter().filter(|node| node.replica.leads && node.status != Status::Down);
            let now = leads.map(|node| names.node(node.id)).collect::<Vec<_>>().join(" and ");
            // Who led for no time at all did not lead.
            leaders.pop_if(|(since, _)| *since == session.now());
            if leaders.last().map_or(!now.is_empty(), |(_, before)| *before != now) {
                leaders.push((session.now(), now));
            }
        }
        match progress {
            Progress::OutOfBudget => progress = session.advance(until, 1),
            Progress::Reached => return (leaders, false),
            Progress::TraceFull => return (leaders, true),
        }
    }
}

/// Whether a node can have begun or ceased to lead: the protocols note it, unless the node started or something was done to it.
fn may_change_leader(event: &EventKind) -> bool {
    matches!(event, EventKind::Noted { .. } | EventKind::Started { .. } | EventKind::Acted { .. })
}

/// How much a step matters if only some are shown; 0 matters most.
fn weight(action: &StepAction) -> u8 {
    match action {
        StepAction::Command { .. } => 0,
        StepAction::Do(action) => match action {
            Action::Cut(..)
            | Action::CutOneWay(..)
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::Site(..)
            | Action::Relocate(..)
            | Action::Heal(..)
            | Action::HealAll => 0,
            Action::Operate(..) | Action::Ask(..) | Action::Move(..) => 2,
            _ => 1,
        },
        _ => 1,
    }
}

impl Played {
    fn json(&mut self) -> String {
        let observations = self.observations();
        let Self { session, replay, full, window, .. } = self;
        let by_name = |metrics: &[Metric]| -> Map<String, Value> {
            metrics.iter().map(|metric| (metric.name.clone(), metric.value.into())).collect()
        };
        let metrics = by_name(session.metrics().list());
        let terms = session.guarantee_status();
        let with_terms = |(name, verdict): &(&str, Verdict)| {
            let mut json = verdict::json(name, verdict, verdict.sentence(), &observations);
            json["promised"] = terms(name).0.into();
            json
        };
        let verdicts: Vec<Value> = session.check_results().iter().map(with_terms).collect();
        let mut json = json!({
            "protocol": session.about().id,
            "flaw": session.flaw_so_far().map(|flaw| flaw.id),
            "revision": REVISION,
            "seed": session.scenario().seed,
            "time_ns": session.now().0,
            "hash": format!("{:016x}", session.hash()),
            "replay": replay,
            "full": full,
            "skipped_steps": session.skipped_steps().map(|step| step + 1).collect::<Vec<_>>(),
            "unplayed_steps": session.scenario().steps_after(session.now()).map(|step| step + 1).collect::<Vec<_>>(),
            "metrics": metrics,
            "verdicts": verdicts,
        });
        let mut refusals: Vec<Value> = session
            .refusals()
            .map(|refusal| json!({ "step": refusal.step + 1, "reason": refusal.reason }))
            .collect();
        refusals.reverse();
        if !refusals.is_empty() {
            json["refused_steps"] = refusals.into();
        }
        if let Some(error) = session.cluster().error() {
            let node = session.name_of(error.node.into());
            json["script_error"] = json!({ "node": node, "line": error.line, "message": error.message });
        }
        if let Some(window) = *window {
            let metrics = by_name(&session.window_metrics(window));
            json["window"] = json!({ "from_ns": window.from.0, "to_ns": window.to.0, "metrics": metrics });
        }
        json::print(json)
    }

    /// What the clients saw, with their names.
    fn observations(&self) -> Observations {
        let observations = Observations::from_history(self.session.cluster().history());
        Observations { sessions: Names::of(self.session.scenario()).clients, ..observations }
    }

    /// What matters, on one screen; `all` lists every metric.
    fn summary(&mut self, all: bool) -> String {
        let mut out = self.title();
        out.push_str(&moments("Script", &self.steps()));
        let or_none =
            |(at, who): &(Time, String)| (*at, if who.is_empty() { "none" } else { who }.to_owned());
        out.push_str(&moments("Leaders", &self.leaders.iter().map(or_none).collect::<Vec<_>>()));
        let notes = membership::notes(&self.session);
        if !notes.is_empty() {
            out.push_str(&heading("Membership"));
            notes.iter().for_each(|note| out.push_str(&wrapped(note, 2)));
        }
        out.push_str(&heading("Guarantees"));
        let overwritten = self.session.lost_writes().overwritten.len() as u64;
        let results = self.session.check_results().to_vec();
        for (name, verdict) in &results {
            if *name == Promise::NoLostWrites.checker() && overwritten > 0 {
                out.push_str(&verdict::with_reservation(name, verdict, &describe::overwritten(overwritten)));
            } else {
                out.push_str(&verdict::text(name, verdict, verdict.sentence()));
            }
            if let Verdict::Broken(witness) = verdict {
                out.push_str(&wrapped(&self.session.expectation_of(name, witness), 6));
            }
        }
        out.push_str(&heading(if all { "Metrics" } else { "Metrics (--metrics prints them all)" }));
        let metrics = self.session.metrics();
        let row = |metric: &Metric| {
            let (number, unit) = written(metric)?;
            let (title, unit) = (metric.title.clone(), unit.to_owned());
            Some(if all { vec![metric.name.clone(), number, unit, title] } else { vec![title, number, unit] })
        };
        let rows = if all {
            metrics.list().iter().filter_map(row).collect()
        } else {
            main_metrics(metrics).filter_map(row).collect()
        };
        out.push_str(&table(&align_numbers(rows)));
        if let Some(window) = self.window {
            out.push_str(&heading(&format!(
                "Meters from {} to {}",
                spelled(window.from),
                spelled(window.to)
            )));
            let metrics = self.session.window_metrics(window);
            let shown = metrics.iter().filter(|metric| all || METERS.contains(&metric.name.as_str()));
            out.push_str(&table(&align_numbers(shown.filter_map(row).collect())));
        }
        out
    }

    /// The steps so far, or those that matter most, and how many more there are.
    fn steps(&self) -> Vec<(Time, String)> {
        let (now, script) = (self.session.now(), &self.session.scenario().script);
        let mut steps: Vec<usize> = (0..script.len()).filter(|step| script[*step].at <= now).collect();
        let more = steps.len().saturating_sub(STEPS_SHOWN);
        let refused = self.session.refusals().map(|refusal| refusal.step);
        let skipped: Vec<usize> = self.session.skipped_steps().chain(refused).collect();
        steps.sort_by_key(|step| (!skipped.contains(step), weight(&script[*step].action)));
        steps.truncate(STEPS_SHOWN);
        steps.sort_unstable();
        let tell = |step: usize| {
            let refusal = self.session.refusals().find(|refusal| refusal.step == step);
            let remark =
                refusal.map(|refusal| format!(" (refused, because {})", refusal.reason)).unwrap_or_default();
            (script[step].at, self.session.describe_step(step) + &remark)
        };
        let mut told: Vec<_> = steps.into_iter().map(tell).collect();
        if let (Some((_, last)), 1..) = (told.last_mut(), more) {
            last.push_str(&format!("\n{:>12}  and {more} more: --events lists them all", ""));
        }
        told
    }

    fn title(&self) -> String {
        let session = &self.session;
        let scenario = session.scenario();
        let title = if scenario.title.is_empty() { session.about().title } else { &scenario.title };
        let replay = match self.replay {
            Some("verified") => ", same as the shared run",
            Some(_) => ", DIFFERENT FROM THE SHARED RUN",
            None => "",
        };
        let full = if self.full || session.cluster().error().is_some() {
            wrapped(&format!("The run stopped early, because {}", warnings::stop_reason(session)), 0)
        } else {
            String::new()
        };
        let flaw = session
            .flaw_so_far()
            .map_or_else(String::new, |flaw| format!("With a deliberate flaw: {}.\n", flaw.title));
        format!(
            "{title}\n{}: {}, {}; seed {}, {}; run {:016x}{replay}\n{flaw}{full}",
            session.about().title,
            units::count(scenario.nodes.len() as u64, "node"),
            units::count(scenario.clients.len() as u64, "client"),
            scenario.seed,
            units::playhead(session.now()),
            session.hash(),
        )
    }

    /// Lists the clients' operations, the faults and the protocol's notes, each with its time. Messages are left out,
    /// unless the protocol gives them logical timestamps.
    fn story(&self) -> String {
        let (session, cluster) = (&self.session, self.session.cluster());
        let names = Names::of(session.scenario());
        let mut out = self.title();
        out.push('\n');
        let mut add =
            |at: Time, words: String| out.push_str(&format!("{:>12}  {words}\n", units::playhead(at)));
        for entry in timeline(cluster) {
            let (id, event) = match entry {
                Entry::Event(id, event) => (id, event),
                Entry::Tick(tick) => {
                    add(tick.at, describe::tick(&tick, &names));
                    continue;
                }
            };
            let words = match event.kind {
                EventKind::Sent { .. }
                | EventKind::Delivered { .. }
                | EventKind::Dropped { .. }
                | EventKind::TimerFired { .. } => continue,
                EventKind::Acted { index } => {
                    let step = session.step_of(index);
                    let words = step.map_or_else(String::new, |step| {
                        format!("the script {}", session.describe_step(step))
                    });
                    describe::with_reason(words, id, cluster)
                }
                _ => describe::event(id, cluster, session.about(), &names),
            };
            add(event.at, words);
        }
        out
    }
}

/// The metrics of the summary.
fn main_metrics(metrics: &Metrics) -> impl Iterator<Item = &Metric> {
    let occurred = QUERY_KINDS.into_iter().filter(|kind| metrics.value(&format!("{kind}.count")) > Some(0.0));
    let of_queries = occurred.flat_map(|kind| QUERY_METRICS.map(|metric| format!("{kind}.{metric}")));
    MAIN_METRICS.map(str::to_owned).into_iter().chain(of_queries).filter_map(|name| metrics.get(&name))
}

/// A heading and what happened when; nothing if nothing did.
fn moments(title: &str, all: &[(Time, String)]) -> String {
    if all.is_empty() {
        return String::new();
    }
    let line = |(at, words): &(Time, String)| format!("{:>12}  {words}\n", units::playhead(*at));
    heading(title) + &all.iter().map(line).collect::<String>()
}

/// A metric's number and unit for a person; none where nothing was measured.
fn written(metric: &Metric) -> Option<(String, &'static str)> {
    let value = metric.value?;
    Some(match metric.unit {
        "share" => (format!("{:.2}", value * 100.0), "%"),
        "ms" => (format!("{value:.3}"), "ms"),
        "count" if value.fract() == 0.0 => (format!("{value}"), ""),
        "count" => (format!("{value:.2}"), ""),
        unit @ ("per hour" | "per million") => (units::price(value), unit),
        unit => (format!("{value:.2}"), unit),
    })
}

/// Puts the numbers of the second column under each other.
fn align_numbers(mut rows: Vec<Vec<String>>) -> Vec<Vec<String>> {
    let width = rows.iter().map(|row| row[1].chars().count()).max().unwrap_or(0);
    for row in &mut rows {
        row[1] = format!("{:>width$}", row[1]);
    }
    rows
}

#[cfg(test)]
mod tests;
