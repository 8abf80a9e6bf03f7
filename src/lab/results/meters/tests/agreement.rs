//! Asserts that the meters, the clients' labels and the checkers agree with each other and with the history.
//!
//! It reads the history itself, and shares only the clients' weights with [`netsplit_scenario::metrics::meters`].

use netsplit_checkers::VerdictKind;
use netsplit_scenario::metrics::meters::{DEADLINE, Window};
use netsplit_shards::health::Period;
use netsplit_shards::health::rows::Look;
use netsplit_sim::history::{CallKind, History, Many, Operation, Outcome};
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::protocol::Promise;
use netsplit_sim::reasons::Reason;
use netsplit_sim::time::Time;

use super::weights::{weighted_mean, weights};
use crate::map::health::Trouble;
use crate::map::picture::ClientMark;
use crate::results::meters::numbers::Tone;
use crate::results::meters::numbers::{Count, Headline, Kind, Number};
use crate::results::meters::{Meter, MetersView, texts};
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;

/// Checks the lab at its current instant. It must show a single run, with its results.
pub(crate) fn assert_agree(lab: &mut Lab) {
    assert!(!lab.is_comparing(), "expected a single run");
    // While the run plays, the labels may be a few frames old.
    let was_playing = std::mem::take(&mut lab.workspace.clock.playing);
    lab.apply(|lab| lab.workspace.refresh(Side::A));
    lab.workspace.clock.playing = was_playing;

    let (view, marks) = (lab.still_meters(), lab.picture(Side::A).clients);
    let results = lab.run_mut(Side::A).session.check_results().iter();
    let results = results.map(|(name, verdict)| (*name, verdict.kind())).collect();
    let run = lab.run(Side::A);
    let history = run.session.cluster().history();
    let place = format!("{} at {} ms", run.session.about().id, run.session.now().as_ms());
    let [latency, consistency, availability] = &view.meters;
    let mut facts =
        Facts { run, history, requests: requests(history), excluded: Vec::new(), results, marks, place };
    for (headline, _) in latency.parts() {
        assert!(
            headline.excluded.is_empty() || latency.subtitle.contains("excluding"),
            "{}: {}",
            facts.place,
            latency.subtitle
        );
        facts.excluded = excluded_keys(run, headline, &facts.place);
        facts.assert_latency(headline);
    }
    facts.assert_red_clients(&view);
    facts.assert_consistency(&consistency.headline);
    facts.assert_losses(&view.counts);
    let is_troubled = !(view.counts.is_empty() && lab.map(Side::A).conflicts().is_empty());
    assert!(!is_troubled || consistency.headline.number.tone != Tone::Good, "{}", facts.place);
    match view.throughput.as_ref().filter(|_| availability.headline.number.metric.is_empty()) {
        Some(throughput) => facts.assert_served_fraction(&availability.headline.number, throughput),
        None => facts.assert_availability(&availability.headline),
    }
}

/// By key: whether the latency meter's subtitle excludes its shard. Such a shard must have an outage now, or must have had one
/// before the last change, in which it served no request of the meter's kind.
fn excluded_keys(run: &Run, latency: &Headline, place: &str) -> Vec<bool> {
    let named = latency.excluded.as_str();
    if named.is_empty() {
        return Vec::new();
    }
    let (shards, now) = (run.shards().expect("it is sharded"), run.session.now());
    let of_writes = latency.kind == Kind::Latency { of_writes: true };
    let before = run.account.windows.before.map(|window| Time(window.to.0.saturating_sub(1)));
    let outage = |key: Key| {
        let periods = run.shard_timeline.periods(key, now);
        [Some(now), before].into_iter().flatten().find_map(|at| {
            let fails = |period: &Period| period.state.fails[usize::from(of_writes)];
            let (earlier, later) = periods.split_at(periods.partition_point(|period| period.from <= at));
            let from = earlier.iter().rev().take_while(|period| fails(period)).last()?.from;
            Some(Window {
                from,
                to: later.iter().find(|period| !fails(period)).map_or(now, |period| period.from),
            })
        })
    };
    // Several shards are counted instead of named.
    let (letters, is_counted) = (named.split(" and ").collect::<Vec<_>>(), named.ends_with(" shards"));
    let mut excluded = shards.shards.iter().collect::<Vec<_>>();
    excluded.retain(|shard| {
        if is_counted { outage(shard.first).is_some() } else { letters.contains(&&*shard.label) }
    });
    assert_eq!(
        excluded.len(),
        if is_counted { numbers_in(named)[0] } else { letters.len() },
        "{place}: {named}"
    );
    let (mut keys, requests) =
        (vec![false; shards.map.owners.len()], requests(run.session.cluster().history()));
    for shard in excluded {
        let outage = outage(shard.first).unwrap_or_else(|| panic!("{place}: {} has no outage", shard.label));
        for key in (0..keys.len()).filter(|key| usize::from(shards.map.owners[*key]) == shard.place) {
            keys[key] = true;
            let mut own =
                requests.iter().filter(|one| (one.key, one.is_write) == (Some(Key(key as u32)), of_writes));
            assert!(
                !own.any(|one| one.succeeded && one.is_within(outage)),
                "{place}: {} served in {outage:?}",
                shard.label
            );
        }
    }
    keys
}

/// An operation or a query.
struct Request {
    client: ClientId,
    /// `None` for a query.
    key: Option<Key>,
    is_write: bool,
    called: Time,
    ended: Option<Time>,
    succeeded: bool,
    /// It succeeded, or its client learned that consensus chose another value.
    is_served: bool,
    is_forged: bool,
}

impl Request {
    fn is_within(&self, window: Window) -> bool {
        self.called >= window.from && self.ended.is_some_and(|ended| ended <= window.to)
    }
}

fn requests(history: &History) -> Vec<Request> {
    let single = history.operations.iter().filter(|one| one.query.is_none()).map(|one| Request {
        client: one.client,
        key: Some(one.call.key()),
        is_write: one.call.kind() != CallKind::Read,
        called: one.invoked,
        ended: one.returned,
        succeeded: one.outcome.is_success(),
        is_served: is_served(one),
        is_forged: is_forged(history, one),
    });
    let queries = history.queries.iter().map(|query| Request {
        client: query.client,
        key: None,
        is_write: matches!(query.many, Many::Pair { .. }),
        called: query.invoked,
        ended: query.returned,
        succeeded: query.is_exact(),
        is_served: query.is_exact(),
        is_forged: history
            .operations
            .iter()
            .any(|one| one.query == Some(query.id) && is_forged(history, one)),
    });
    single.chain(queries).collect()
}

fn is_served(operation: &Operation) -> bool {
    operation.outcome.is_success() || operation.outcome == Outcome::Refused(Reason::AlreadyChosen)
}

fn is_forged(history: &History, read: &Operation) -> bool {
    match read.outcome {
        Outcome::Read(value) => value.is_some_and(|value| value.is_forged()),
        Outcome::Values(several) => history.values(several).iter().any(|value| value.is_forged()),
        _ => false,
    }
}

/// Whether the read returned a value although a later write had been acknowledged. This needs no versions.
fn is_certainly_stale(history: &History, read: &Operation) -> bool {
    let Outcome::Read(Some(value)) = read.outcome else { return false };
    let mut writes = history.operations.iter().filter(|one| {
        (one.call.key(), one.call.kind(), one.outcome) == (read.call.key(), CallKind::Write, Outcome::Written)
    });
    let Some(source) = writes.clone().find(|write| write.call.writes() == Some(value)) else { return false };
    writes
        .any(|write| source.returned_event < write.invoked_event && write.returned_event < read.invoked_event)
}

fn mean(values: impl Iterator<Item = f64>) -> Option<f64> {
    let values: Vec<f64> = values.collect();
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

/// The whole numbers in a text such as `writes 56%, reads 75%`.
fn numbers_in(text: &str) -> Vec<usize> {
    let digits = text.replace(',', "");
    digits.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect()
}

struct Facts<'a> {
    run: &'a Run,
    history: &'a History,
    requests: Vec<Request>,
    /// By key: whether the latency meter says that it leaves out its shard.
    excluded: Vec<bool>,
    results: Vec<(&'static str, VerdictKind)>,
    marks: Vec<ClientMark>,
    /// Starts the message of a failed assertion.
    place: String,
}

impl Facts<'_> {
    fn clients(&self) -> impl Iterator<Item = ClientId> {
        self.marks.iter().map(|mark| mark.client)
    }

    fn result(&self, property: Promise) -> Option<VerdictKind> {
        self.results.iter().find(|(name, _)| *name == property.checker()).map(|(_, kind)| *kind)
    }

    fn assert_value(&self, number: &Number, expected: Option<f64>) {
        let is_close = match (number.value(), expected) {
            (Some(shown), Some(expected)) => (shown - expected).abs() < 1e-6,
            (shown, expected) => shown == expected,
        };
        assert!(is_close, "{}: the history gives {expected:?} for {number:?}", self.place);
    }

    /// A refusal has no latency.
    fn latency_ms(&self, client: ClientId, of_writes: bool, window: Window) -> Option<f64> {
        let own = self.requests.iter().filter(|one| (one.client, one.is_write) == (client, of_writes));
        let is_excluded =
            |one: &Request| one.key.is_some_and(|key| self.excluded.get(key.0 as usize) == Some(&true));
        let measured = own.filter(|one| one.succeeded && one.is_within(window) && !is_excluded(one));
        mean(measured.filter_map(|one| Some(one.ended?.since(one.called).as_ms())))
    }

    /// Each latency is a mean over the clients. One that lacks a client of the other is in brackets.
    fn assert_latency(&self, headline: &Headline) {
        let kind = headline.kind;
        let Kind::Latency { of_writes } = kind else { panic!("the first meter is {kind:?}") };
        if headline.is_estimate {
            return;
        }
        let mut shown = vec![&headline.number];
        shown.extend(&headline.other);
        shown.retain(|number| number.tone == Tone::Latency);
        let has = |number: &Number, client| self.latency_ms(client, of_writes, number.window).is_some();
        for number in &shown {
            // The earlier mean may leave out the clients that are unserved now.
            let samples = |client| self.latency_ms(client, of_writes, number.window);
            let weights = weights(&self.run.session, number.window, number.window.to);
            let is_of_all = weighted_mean(&weights, Some(of_writes), samples, self.clients())
                .zip(number.value())
                .is_some_and(|(a, b)| (a - b).abs() < 1e-6);
            let is_matched = number.metric.is_empty() && number.is_partial && !is_of_all;
            let clients = self.clients().filter(|client| !is_matched || has(&headline.number, *client));
            self.assert_value(number, weighted_mean(&weights, Some(of_writes), samples, clients));
            let lacks = |client| !has(number, client) && shown.iter().any(|other| has(other, client));
            assert!(number.is_partial || !self.clients().any(lacks), "{}: {number:?}", self.place);
        }
        // The clients' labels on the map include every shard.
        if headline.is_measuring || !headline.excluded.is_empty() {
            return;
        }
        for ClientMark { client, latency, .. } in self.marks.iter().filter(|mark| !mark.latency.is_empty()) {
            let Some(ms) = self.latency_ms(*client, of_writes, headline.reading.window) else { continue };
            let is_shown = latency.iter().any(|one| one.of_writes == of_writes && (one.ms - ms).abs() < 1e-6);
            assert!(is_shown, "{}: the history gives {ms} ms for {client:?}: {latency:?}", self.place);
        }
    }

    /// The meter counts the red clients. A client is red only if a request failed or is overdue, and always if its last one failed.
    /// But while some shard serves the client, it turns red only after a dozen failures in a row. Until then the shard's row shows them.
    fn assert_red_clients(&self, view: &MetersView) {
        let latency = &view.meters[0].headline;
        let (place, now, mut red) = (&self.place, self.run.session.now(), 0);
        for ClientMark { client, trouble, label, latency, .. } in &self.marks {
            if let Some(Subject::Unserved(op)) = trouble.map(Trouble::subject) {
                let request = &self.history.operations[op.index()];
                let is_unserved = match request.returned {
                    Some(_) => !is_served(request),
                    None => now.since(request.invoked) >= DEADLINE,
                };
                assert!(request.client == *client && is_unserved, "{place}: “{label}” for {request:?}");
                assert!(latency.is_empty(), "{place}: {client:?} is red, but shows {latency:?}");
                red += 1;
            } else if !self.run.has_only_manual_requests() {
                let ended = || {
                    self.history
                        .operations
                        .iter()
                        .filter(|one| one.client == *client && one.returned.is_some())
                };
                let last = [ended().next_back(), ended().max_by_key(|one| one.returned_event)];
                let has_failed =
                    last.iter().all(|one| one.is_some_and(|one| !is_served(one))) && last[0] == last[1];
                // A failure from before the latest change says nothing about now.
                let is_recent = |one: &&Operation| one.returned >= Some(self.run.account.windows.recent.from);
                if let Some(failed) = last[0].filter(|_| has_failed).filter(is_recent) {
                    let mut shards = self.run.shard_health.shards.iter();
                    let has_shard =
                        shards.any(|shard| shard.state.unserved.iter().any(|set| !set.contains(*client)));
                    let is_partly_served = has_shard && ended().rev().take(12).any(is_served);
                    assert!(is_partly_served, "{place}: {client:?} is not red after {failed:?}");
                    self.assert_row_shows(failed, view);
                }
            }
        }
        let counted = if latency.warning.ends_with("unserved") { numbers_in(&latency.warning)[0] } else { 0 };
        assert_eq!(counted, red, "{place}: the meter says “{}”", latency.warning);
    }

    fn assert_row_shows(&self, failed: &Operation, MetersView { axis, by_shard, .. }: &MetersView) {
        let known = failed.returned.expect("it has ended").min(failed.invoked + DEADLINE);
        if known < axis.from {
            return;
        }
        let x = 100.0 * known.since(axis.from).as_ms() / axis.to.since(axis.from).as_ms();
        let shards = self.run.shards().expect("it is sharded");
        let first = shards.holder(failed.call.key()).map(|shard| shard.first);
        let (_, rows) = &by_shard.as_ref().expect("it is sharded")[0];
        // The last row may sum up the shards that have none of their own.
        let row = rows.iter().find(|row| row.key == first || row.key.is_none()).expect("the shard has a row");
        let mut failures = row.bands.iter().filter(|band| band.look == Look::Failures);
        let is_shown = failures.any(|band| (band.x - 1e-6..=band.x + band.width + 1e-6).contains(&x));
        assert!(is_shown, "{}: {failed:?} is not at {x} in {row:?}", self.place);
    }

    fn assert_consistency(&self, Headline { number, warning, reading, .. }: &Headline) {
        let (place, window) = (&self.place, reading.window);
        let forged =
            self.requests.iter().filter(|one| one.is_forged && one.succeeded && one.is_within(window));
        let forged = forged.count();
        let shown = if warning.contains(texts::FORGED_READ) { numbers_in(warning)[0] } else { 0 };
        assert_eq!(shown, forged, "{place}: “{warning}”");
        for mark in &self.marks {
            if let Some(Trouble::Forged(op)) = mark.trouble {
                assert!(
                    is_forged(self.history, &self.history.operations[op.index()]),
                    "{place}: {op:?} is genuine"
                );
            }
        }
        let properties = self.run.session.purpose().properties();
        if !properties.is_empty() {
            let is_violated = properties.iter().any(|one| self.result(*one) == Some(VerdictKind::Broken));
            return self.assert_value(number, Some(f64::from(is_violated)));
        }
        let Some(estimate) = reading.fresh_reads() else { return };
        assert_eq!(number.value() == Some(1.0), estimate.value == 1.0, "{place}");
        let is_counted = |read: &&Operation| {
            read.query.is_none()
                && read.version.is_some()
                && read.invoked >= window.from
                && read.returned.is_some()
        };
        let is_wrong =
            |read: &&Operation| is_forged(self.history, read) || is_certainly_stale(self.history, read);
        let is_labelled =
            |read: &&Operation| self.marks.iter().any(|mark| mark.trouble == Some(Trouble::Stale(read.id)));
        let reads = || self.history.operations.iter().filter(is_counted);
        let at_least = reads().filter(|read| is_wrong(read) || is_labelled(read)).count();
        let not_fresh = libm::round((1.0 - estimate.value) * f64::from(estimate.samples)) as usize;
        assert!(not_fresh >= at_least, "{place}: {at_least} reads are stale or forged, but {number:?}");
        if let Some(read) = reads().find(is_wrong) {
            assert_ne!(self.result(Promise::Linearizable), Some(VerdictKind::Holds), "{place}: {read:?}");
        }
    }

    fn assert_losses(&self, counts: &[Count]) {
        let count =
            |metric| counts.iter().find(|count| count.metric == metric).map_or(0, |count| count.count);
        let (mut lost, mut overwritten) = (0, 0);
        for mark in &self.marks {
            match mark.trouble {
                Some(Trouble::Lost { writes, .. }) => lost += writes,
                Some(Trouble::Overwritten { writes, .. }) => overwritten += writes,
                _ => {}
            }
        }
        let (place, all_lost) = (&self.place, count("thrown_away_writes"));
        assert!(lost <= all_lost && overwritten <= count("overwritten_writes"), "{place}: {counts:?}");
        if all_lost > 0 {
            assert_ne!(self.result(Promise::NoLostWrites), Some(VerdictKind::Holds), "{place}: {counts:?}");
        }
    }

    /// Beside the throughput meter, availability has its window. Every failure counts, and only a request
    /// that had no timely response in the window may count as one.
    fn assert_served_fraction(&self, number: &Number, throughput: &Meter) {
        let (window, now) = (number.window, self.run.session.now());
        assert_eq!(window, throughput.headline.number.window, "{}", self.place);
        let sent = || self.requests.iter().filter(|one| (window.from..window.to).contains(&one.called));
        let may_succeed = |one: &Request| {
            (one.is_served || one.ended.is_none()) && one.ended.unwrap_or(now).since(one.called) <= DEADLINE
        };
        let has_ended = |one: &Request| one.ended.is_some_and(|ended| ended < window.to);
        let least = mean(sent().map(|one| f64::from(may_succeed(one) && has_ended(one))));
        let most = mean(sent().map(|one| f64::from(may_succeed(one))));
        assert!((least..=most).contains(&number.value()), "{}: {number:?}", self.place);
    }

    /// The total is the mean over the clients, and lies between its parts.
    fn assert_availability(&self, Headline { number, warning, .. }: &Headline) {
        let Window { from, to } = number.window;
        let score = |one: &Request| match one.ended {
            None => (to.since(one.called) >= DEADLINE).then_some(0.0),
            Some(ended) if one.is_served => {
                (one.called >= from).then(|| f64::from(ended.since(one.called) <= DEADLINE))
            }
            Some(ended) => (ended >= from).then_some(0.0),
        };
        let own = |client: ClientId| {
            let [reads, writes] = [false, true].map(|is_write| {
                let all =
                    || self.requests.iter().filter(|one| (one.client, one.is_write) == (client, is_write));
                let sent: Vec<f64> = all().filter(|one| one.called >= from).filter_map(score).collect();
                if sent.is_empty() { all().filter_map(score).collect() } else { sent }
            });
            let netsplit_scenario::model::Client { mix, pace, .. } =
                self.run.session.scenario().clients[client.index()];
            let of_reads = f64::from(mix.read + mix.scan + mix.query_all);
            let of_writes =
                f64::from(mix.write + mix.cas + mix.add + mix.insert + mix.remove + mix.delete + mix.pair);
            match mean(reads.iter().copied()).zip(mean(writes.iter().copied())) {
                Some((reads, writes))
                    if pace != netsplit_sim::setup::Pace::Silent && of_reads * of_writes > 0.0 =>
                {
                    Some((reads * of_reads + writes * of_writes) / (of_reads + of_writes))
                }
                _ => mean(reads.into_iter().chain(writes)),
            }
        };
        let weights = weights(&self.run.session, number.window, to);
        self.assert_value(number, weighted_mean(&weights, None, own, self.clients()));
        if let [writes, reads] = numbers_in(warning)[..] {
            let (total, parts) = (numbers_in(&number.text)[0], writes.min(reads)..=writes.max(reads));
            assert!(parts.contains(&total), "{}: {total}% with {warning}", self.place);
        }
    }
}
