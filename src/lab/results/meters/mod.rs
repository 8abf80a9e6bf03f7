//! The three meters: latency, consistency and availability. [`throughput`] adds a fourth while the load matters.
//!
//! [`timeline`] chooses the windows and makes the flags, [`numbers`] turns readings into the large numbers, [`pairing`]
//! compares them with earlier ones, and [`strips`] draws each client's requests over time. [`purpose`] adapts the meters to
//! broadcast and consensus. All measuring is done by [`netsplit_scenario::metrics::meters`], which the command line uses too.

pub mod numbers;
mod pairing;
pub(crate) mod picture;
mod purpose;
pub(crate) mod sharding_code;
pub mod shards;
pub(crate) mod speech;
pub mod strips;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
pub(crate) mod throughput;
pub mod timeline;
mod under_load;

use netsplit_scenario::metrics::meters::{Reading, Request, Window};
use netsplit_sim::history::History;
use netsplit_sim::ids::{ClientId, Key, OpId};
use netsplit_sim::time::{Span, Time};

use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::side::{PerSide, Side};
use crate::workspace::clock::Clock;
use crate::workspace::runs::Runs;
use numbers::{Count, Headline, Kind};
use sharding_code::SHARDING;
use shards::ByShard;
use speech::Speech;
use strips::{Source, Strip};
use timeline::{Flag, Windows};

pub(crate) use picture::with_meters;

pub struct Meter {
    pub kind: Kind,
    pub title: &'static str,
    /// Says which quantity the number is, such as `mean of writes`.
    pub subtitle: String,
    pub headline: Headline,
    pub strip: Strip,
}

impl Meter {
    fn new(headline: Headline, strip: Strip) -> Self {
        let [_, title, subtitle] = headline.kind.words();
        Self { kind: headline.kind, title, subtitle: subtitle.to_owned(), headline, strip }
    }

    /// Fresh reads are no good news while acknowledged writes are in conflict or gone.
    fn qualify(&mut self, sources: &[Source]) {
        let Headline { number, other, .. } = &mut self.headline;
        // In a comparison, the other number is run A's.
        let numbers = std::iter::once(number).chain(other.as_mut().map(|(other, _)| other));
        for (number, source) in numbers.zip(sources.iter().rev()) {
            if number.tone == "good" && !(source.counts.is_empty() && source.conflict.is_empty()) {
                number.tone = "qualified";
            }
        }
    }

    /// Whether this is the consistency meter with nothing to report. It then makes room for the throughput meter.
    pub fn is_dispensable(&self, counts: &[Count]) -> bool {
        let Headline { number, other, warning, .. } = &self.headline;
        let mut numbers = other.iter().map(|(other, _)| other).chain([number]);
        self.kind == Kind::Consistency
            && numbers.all(|number| matches!(number.tone, "good" | "none"))
            && warning.is_empty()
            && counts.is_empty()
            && !self.strip.has_marks()
    }

    /// Says that its numbers leave out some shards, so that they are no longer metrics of the command line.
    fn exclude(&mut self, shards: &str, is_comparing: bool) {
        // In a comparison, a warning takes the place of the subtitle.
        if is_comparing && !self.headline.warning.is_empty() {
            self.headline.warning = texts::both_excluding(&self.headline.warning, shards);
        } else {
            self.subtitle = texts::excluding(&self.subtitle, shards);
        }
        self.headline.number.metric.clear();
        self.headline.other.iter_mut().for_each(|(number, _)| number.metric.clear());
        self.strip
            .labels
            .iter_mut()
            .flat_map(|label| &mut label.number)
            .for_each(|number| number.metric.clear());
    }
}

/// The problems on one run's map, which its meters must not contradict.
#[derive(Default)]
pub(crate) struct MapProblems {
    /// The number of red clients.
    pub(crate) unserved_clients: usize,
    pub(crate) conflicts: Vec<Key>,
}

/// Everything that the page draws.
pub struct MetersView {
    pub axis: Window,
    /// Each with its position, in percent of the axis.
    pub ticks: Vec<(f64, String)>,
    pub flags: Vec<Flag>,
    pub meters: [Meter; 3],
    /// It goes above the others.
    pub throughput: Option<Meter>,
    /// `None` without sharding.
    pub by_shard: Option<ByShard>,
    /// Lost and overwritten writes of the whole run.
    pub counts: Vec<Count>,
    /// For screen readers. It changes only when a number changes meaningfully.
    pub spoken: String,
    /// Whether a meter can't finish measuring because the run is paused.
    pub offers_play: bool,
}

impl MetersView {
    /// Replaces “measuring…”, because nothing is measured while the run is paused.
    pub(crate) fn show_pause(&mut self) {
        for Meter { headline, .. } in self.meters.iter_mut().chain(&mut self.throughput) {
            self.offers_play |= headline.is_measuring;
            if headline.status == texts::MEASURING {
                headline.status = texts::PAUSED;
            }
        }
    }

    /// Adds a flag at a moment, with its line through the strips. It takes precedence over the other flags' labels.
    pub fn mark(&mut self, at: Time, title: &str) {
        if (self.axis.from..=self.axis.to).contains(&at) {
            let x = timeline::add_mark(&mut self.flags, self.axis, at, title);
            self.meters
                .iter_mut()
                .chain(&mut self.throughput)
                .for_each(|meter| meter.strip.paths.push(("moment", format!("M{x:.2} 0V100"))));
        }
    }
}

fn operation_of(subject: Subject) -> Option<OpId> {
    match subject {
        Subject::LostWrite(op) | Subject::OverwrittenWrite(op) => Some(op),
        _ => None,
    }
}

#[derive(Default)]
pub struct Meters {
    runs: PerSide<RunMeters>,
    speech: Speech,
    /// Whether the meters of a sharded cluster have a row and a line for each client. `None` until the user chooses.
    is_by_client: Option<bool>,
}

#[derive(Default)]
struct RunMeters {
    /// By client.
    latencies_ms: Vec<Option<f64>>,
    /// By client: the latest of the requests that its latency is the mean of.
    measured: Vec<Option<OpId>>,
    /// Whether the user switched the latency meter between writes and reads.
    is_swapped: bool,
    shows_writes: bool,
}

impl RunMeters {
    /// Runs at every frame, so it looks only at the latest operations.
    fn update(&mut self, run: &Run) {
        let session = &run.session;

        let (windows, clients) = (Windows::of(run, run.axis_span), session.scenario().clients.len());
        let History { operations, queries, .. } = session.cluster().history();
        let first = operations.partition_point(|operation| operation.invoked < windows.trailing.from);
        let single = operations[first..].iter().filter(|operation| operation.query.is_none());
        let queries = &queries[queries.partition_point(|query| query.invoked < windows.trailing.from)..];
        let requests: Vec<Request> =
            single.map(Request::of).chain(queries.iter().map(Request::of_query)).collect();
        let readings =
            [windows.recent, windows.trailing].map(|window| Reading::of(&requests, clients, window));
        let latency = |client: ClientId| {
            let is_shown =
                |request: &Request| request.client == client && request.is_write == self.shows_writes;
            // A client that only reads still has a latency to show.
            let of_writes =
                if requests.iter().any(is_shown) { self.shows_writes } else { !self.shows_writes };
            let own = |reading: &Reading| reading.latency_ms(of_writes, &|other| other == client);
            let measured = requests.iter().filter(|one| {
                (one.client, one.is_write) == (client, of_writes) && one.succeeded && !one.is_outvoted
            });
            (readings.iter().find_map(own).map(|estimate| estimate.value), measured.map(|one| one.op).max())
        };
        (self.latencies_ms, self.measured) = (0..).map(ClientId).take(clients).map(latency).unzip();
    }
}

impl Meters {
    /// Call it when a side's run is replaced.
    pub(crate) fn reset(&mut self, side: Side) {
        self.runs[side] = RunMeters::default();
        if side == Side::A {
            self.speech = Speech::default();
        }
    }

    pub(crate) fn keep_b(&mut self) {
        self.runs.0.swap(0, 1);
        self.speech = Speech::default();
    }

    /// Call it when the run has a new scenario.
    pub(crate) fn invalidate(&mut self, side: Side, run: &Run) {
        let meters = &mut self.runs[side];
        meters.shows_writes = timeline::is_read_only(run.session.scenario()) == meters.is_swapped;
    }

    pub(crate) fn update(&mut self, side: Side, run: &Run) {
        self.runs[side].update(run);
    }

    /// Each client's recent mean latency, as the latency meter shows it.
    pub(crate) fn latencies_ms(&self, side: Side) -> &[Option<f64>] {
        &self.runs[side].latencies_ms
    }

    /// The latest of the requests that a client's latency is the mean of.
    pub(crate) fn measured_request(&self, side: Side, client: ClientId) -> Option<OpId> {
        *self.runs[side].measured.get(client.index())?
    }

    pub fn show_by_client(&mut self, is_by_client: bool) {
        self.is_by_client = Some(is_by_client);
    }

    /// Whether the meters have a row for each client. `None` until the user chooses.
    pub(crate) fn chosen_rows(&self) -> Option<bool> {
        self.is_by_client
    }

    /// Whether the latency meter shows writes. `None` unless the user has switched it.
    pub(crate) fn chosen_latency(&self) -> Option<bool> {
        let meters = &self.runs[Side::A];
        meters.is_swapped.then_some(meters.shows_writes)
    }

    pub(crate) fn choose_latency(&mut self, runs: &Runs, of_writes: bool) {
        if self.runs[Side::A].shows_writes != of_writes {
            self.swap_latency(runs);
        }
    }

    /// Switches the latency meter between writes and reads.
    pub fn swap_latency(&mut self, runs: &Runs) {
        for &side in runs.sides() {
            self.runs[side].is_swapped ^= true;
            self.invalidate(side, &runs[side]);
            self.update(side, &runs[side]);
        }
    }

    /// `estimate_ms` is the write latency that a drag in progress predicts.
    pub(crate) fn view(
        &mut self,
        runs: &mut Runs,
        clock: &Clock,
        estimate_ms: Option<f64>,
        problems: &PerSide<MapProblems>,
        shows_load: bool,
    ) -> MetersView {
        let (a, of_writes, is_comparing) =
            (&runs[Side::A], self.runs[Side::A].shows_writes, runs.is_comparing());
        let (span, now) = (a.axis_span, a.session.now());
        let (windows, axis) = (Windows::of(a, span), timeline::axis(&a.session, span));
        let mut flags = timeline::gesture_flags(a, axis);
        let (code, mut bases) = (SHARDING.get(), under_load::Bases::default());
        let (mut sources, mut headlines) = (Vec::new(), Vec::new());
        for &side in runs.sides() {
            let run = &mut runs[side];
            let source = source(run, side, axis, &windows, &problems[side]);
            flags.extend(timeline::election_flags(run, axis, is_comparing.then_some(side)));
            let mut own = numbers::headlines(&source, run.names.clients.len(), &windows, of_writes);
            bases[side] = code
                .filter(|_| shows_load)
                .and_then(|code| (code.remeasure)(&mut own[2], run, side, &windows));
            headlines.push(own);
            sources.push(source);
        }
        timeline::fit_labels(&mut flags);

        let run = &mut runs[Side::A];
        let revision = run.session.edit_revision();
        run.previous_protocol.take_if(|previous| previous.revision != revision || is_comparing);
        let (clients, has_one_protocol) = (run.names.clients.len(), run.previous_protocol.is_none());
        let excluded = code
            .filter(|_| has_one_protocol)
            .and_then(|code| (code.excluded)(runs, windows.before, of_writes));
        let included = excluded.as_ref().map(|excluded| {
            let mut included = sources.clone();
            for (source, [latency, ..]) in included.iter_mut().zip(&mut headlines) {
                let run = &runs[source.side];
                excluded.remove_from(&mut source.requests, run);
                [*latency, ..] = numbers::headlines(source, run.names.clients.len(), &windows, of_writes);
            }
            included
        });
        let run = &mut runs[Side::A];
        let before = match (&run.previous_protocol, windows.before) {
            _ if is_comparing => None,
            (Some(previous), _) => {
                let window = Windows::until(run, span, now.min(previous.until)).recent;
                Some(Reading::of(&previous.requests, clients, window))
            }
            (None, before) => {
                before.map(|window| Reading::of(&run.session.requests(window), clients, window))
            }
        };
        let mut latest = headlines.pop().expect("there is at least one run");
        let mut latency_before = before.clone();
        if let Some(excluded) = excluded.as_ref().filter(|_| !is_comparing) {
            latency_before = windows.before.map(|window| {
                let mut requests = run.session.requests(window);
                excluded.remove_from(&mut requests, run);
                Reading::of(&requests, clients, window)
            });
        }
        match (headlines.pop(), &before) {
            (Some(of_a), _) => latest.iter_mut().zip(of_a).for_each(|(b, a)| b.put_beside(a)),
            (None, Some(before)) => {
                let label = match run.previous_protocol {
                    Some(_) => texts::OLD_PROTOCOL.to_owned(),
                    None => timeline::before_label(run, before.window),
                };
                latest[0].compare_with(latency_before.as_ref().unwrap_or(before), &label);
                latest[1].compare_with(before, &label);
                match bases[Side::A].as_mut().and_then(|basis| basis.before.take()) {
                    Some(number) => latest[2].compare_with_number(number, &label),
                    None => latest[2].compare_with(before, &label),
                }
            }
            (None, None) => {}
        }
        if let Some(estimate_ms) = estimate_ms.filter(|_| of_writes && !is_comparing) {
            latest[0].predict(estimate_ms, before.as_ref().filter(|_| !windows.is_settled));
        }

        let previous = run.previous_protocol.as_ref().map_or(&[][..], |previous| &previous.requests);
        // The ring has no letters that the rows could refer to.
        let is_by_client = self.is_by_client.unwrap_or_else(|| run.shows_ring());
        let drawing =
            strips::Drawing { axis, now, of_writes, scenario: run.placed(), flags: &flags, is_by_client };
        let mut strips = drawing.draw(&sources, previous, included.as_deref(), &latest[0]).into_iter();
        let mut meters =
            latest.map(|headline| Meter::new(headline, strips.next().expect("each meter has a strip")));
        purpose::adapt(&mut meters, runs, axis);
        meters[1].qualify(&sources);
        meters.iter_mut().for_each(|meter| pairing::name_coverage(meter, &runs[Side::A].names, is_comparing));
        if let Some(excluded) = excluded {
            meters[0].exclude(&excluded.names, is_comparing);
        }
        let by_shard = code.and_then(|code| (code.by_shard)(runs, axis, &windows, &bases, is_by_client));
        let throughput =
            code.filter(|_| shows_load).map(|code| (code.throughput)(runs, &sources, &windows, axis, &flags));
        let counts: Vec<Count> = sources.into_iter().flat_map(|source| source.counts).collect();
        let spoken = self.speech.follow(
            &meters,
            throughput.as_ref(),
            &counts,
            is_comparing,
            clock.playing.then_some(clock.clock_ms),
        );
        MetersView {
            axis,
            ticks: timeline::ticks(axis),
            flags,
            meters,
            throughput,
            by_shard,
            counts,
            spoken,
            offers_play: false,
        }
    }
}

fn source(run: &mut Run, side: Side, axis: Window, windows: &Windows, problems: &MapProblems) -> Source {
    // The strips start with the state that the requests before them left.
    let lead = Span(axis.to.since(axis.from).0 / 2);
    let from = Time(axis.from.0.saturating_sub(lead.0)).min(windows.trailing.from);
    let requests = run.session.requests(Window { from, to: run.session.now() });
    let losses = run.lost_writes();
    let lost = losses.discarded.iter().map(|lost| Subject::LostWrite(lost.op));
    let overwritten = losses.overwritten.iter().map(|one| Subject::OverwrittenWrite(one.op));
    let gone: Vec<Subject> = lost.chain(overwritten).collect();
    let counts = numbers::counts(side, &gone);
    let operations = &run.session.cluster().history().operations;
    let in_view = |subject: Subject| {
        let request = Request::of(operations.get(operation_of(subject)?.index())?);
        request.overlaps(axis).then_some((request, subject))
    };
    let conflict = match problems.conflicts[..] {
        [] => String::new(),
        [key] => texts::conflict(run.shown_key(key)),
        _ => texts::conflicts(problems.conflicts.len()),
    };
    let gone = gone.into_iter().filter_map(in_view).collect();
    Source { side, requests, gone, counts, unserved_clients: problems.unserved_clients, conflict }
}
