//! The three meters: latency, consistency and availability. [`throughput`] adds a fourth while the load matters.
//!
//! The run's account chooses the windows. [`timeline`] makes the flags, [`numbers`] turns readings into the large numbers, [`pairing`]
//! compares them with earlier ones, and [`strips`] draws each client's requests over time. [`purpose`] adapts the meters to
//! broadcast and consensus. All measuring is done by [`netsplit_scenario::metrics::meters`], which the command line uses too.

mod clients;
mod flags;
mod folding;
mod latency;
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

use netsplit_scenario::metrics::meters::{OfferedLoad, Reading, Request, Window};
use netsplit_sim::ids::{ClientId, Key, OpId};
use netsplit_sim::time::{Span, Time};

use crate::map::picture::ClientLatency;
use crate::state::run::Run;
use crate::state::run::account::windows::Windows;
use crate::state::run::causes::Subject;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::Workspace;
use crate::state::workspace::runs::Runs;
use clients::Clients;
use numbers::{Count, Headline, Kind, Tone};
use sharding_code::SHARDING;
use shards::ByShard;
use speech::Speech;
use strips::{Source, Strip};
use timeline::Flag;

pub(crate) use picture::with_meters;

pub struct Meter {
    pub kind: Kind,
    pub title: &'static str,
    /// Says which quantity the number is, such as `mean of writes`.
    pub subtitle: String,
    pub headline: Headline,
    /// The latency of reads, if the run has both kinds of request. `headline` is then the latency of writes, and has the warning.
    pub reads: Option<Headline>,
    /// The word that tells `headline` from `reads`.
    caption: &'static str,
    pub strip: Strip,
}

impl Meter {
    /// The period of the availability's number, such as `last 3 s`.
    pub fn period(&self) -> Option<String> {
        let numbers::Number { window, estimate, .. } = &self.headline.number;
        let seconds = libm::round(window.to.since(window.from).as_ms() / 100.0).max(1.0) / 10.0;
        (self.kind == Kind::Availability && estimate.is_some())
            .then(|| texts::last_seconds(crate::units::tick(seconds)))
    }

    fn new(headline: Headline, strip: Strip) -> Self {
        let [_, title, subtitle] = headline.kind.words();
        Self {
            kind: headline.kind,
            title,
            subtitle: subtitle.to_owned(),
            headline,
            reads: None,
            caption: "",
            strip,
        }
    }

    fn add_reads(&mut self, reads: Headline) {
        if self.headline.warning.is_empty() {
            self.headline.warning.clone_from(&reads.warning);
        }
        (self.subtitle, self.caption, self.reads) = (texts::MEAN.to_owned(), texts::WRITES, Some(reads));
    }

    /// Its one or two numbers, each with its caption. A single number has none.
    pub fn parts(&self) -> impl Iterator<Item = (&Headline, &'static str)> {
        std::iter::once((&self.headline, self.caption))
            .chain(self.reads.iter().map(|reads| (reads, texts::READS)))
    }

    fn name_excluded_shards(&mut self) {
        let excluded =
            self.parts().map(|(headline, _)| headline.excluded.clone()).find(|shards| !shards.is_empty());
        if let Some(shards) = excluded {
            self.subtitle = texts::excluding(&self.subtitle, shards);
        }
    }

    /// Fresh reads are no good news while acknowledged writes are in conflict or gone.
    fn qualify(&mut self, sources: &[Source], runs: &Runs) {
        let Headline { number, other, .. } = &mut self.headline;
        // In a comparison, the other number is run A's.
        let numbers = std::iter::once(number).chain(other.as_mut());
        for (number, source) in numbers.zip(sources.iter().rev()) {
            let is_doomed = runs[source.side].account.damage.doomed.is_some();
            if number.tone == Tone::Good
                && (is_doomed || !source.counts.is_empty() || !source.conflict.is_empty())
            {
                number.tone = Tone::Qualified;
            }
        }
        // A comparison keeps its percentages, because its two runs share one subtitle.
        let has_conflict = matches!(sources, [only] if !only.conflict.is_empty());
        let number = &mut self.headline.number;
        if has_conflict && number.tone == Tone::Qualified && number.unit == "%" {
            (number.text, number.unit, number.tone) = (texts::CONFLICT.to_owned(), "", Tone::Failed);
            texts::BETWEEN_WRITES.clone_into(&mut self.subtitle);
            // A percentage from before would suggest that there were no conflicts then.
            self.headline.other = None;
        }
    }
}

/// Everything that the page draws.
pub struct MetersView {
    pub axis: Window,
    /// Each with its position, in percent of the axis.
    pub ticks: Vec<(f64, String)>,
    pub flags: Vec<Flag>,
    /// The position and the label of a slide's moment.
    pub moment: Option<(f64, &'static str)>,
    /// The heading of the first column, or `None` in a comparison.
    pub before: Option<&'static str>,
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
    /// The meter of the first goal that a design misses.
    pub missed: Option<Kind>,
}

impl MetersView {
    /// Call it while the run is paused.
    pub(crate) fn offer_play(&mut self) {
        let mut parts = self.meters.iter().chain(&self.throughput).flat_map(Meter::parts);
        self.offers_play = parts.any(|(headline, _)| headline.is_measuring);
    }

    /// Labels a moment, and draws its line through the strips.
    pub fn mark(&mut self, at: Time, title: &'static str) {
        if self.axis.contains(at) {
            let x = timeline::position(self.axis, at);
            self.moment = Some((x, title));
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
    runs: PerSide<Clients>,
    speech: Speech,
    /// Whether the meters of a sharded cluster have a row for each client. `None` until the user chooses.
    is_by_client: Option<bool>,
    /// The meter that the user has opened, and the edit revision at that time.
    opened: Option<(Kind, u64)>,
}

impl Meters {
    /// Call it when a side's run is replaced.
    pub(crate) fn reset(&mut self, side: Side) {
        self.runs[side] = Clients::default();
        if side == Side::A {
            (self.speech, self.opened) = Default::default();
        }
    }

    pub(crate) fn keep_b(&mut self) {
        self.runs.0.swap(0, 1);
        self.speech = Speech::default();
    }

    /// Call it when the run has a new scenario.
    pub(crate) fn invalidate(&mut self, side: Side) {
        self.runs[side].invalidate();
    }

    pub(crate) fn update(&mut self, side: Side, run: &mut Run) {
        self.runs[side].update(run);
    }

    /// Each client's recent mean latencies.
    pub(crate) fn latencies(&self, side: Side) -> &[Vec<ClientLatency>] {
        &self.runs[side].latencies
    }

    /// The latest of the writes that a client's label measures, or else of the reads.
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

    /// `estimate_ms` is the write latency that a drag in progress predicts.
    pub(crate) fn view(
        &mut self,
        workspace: &mut Workspace,
        estimate_ms: Option<f64>,
        conflicts: &PerSide<Vec<Key>>,
        with_throughput: bool,
    ) -> MetersView {
        let is_about_load = workspace.is_about_load();
        let Workspace { runs, clock, .. } = workspace;
        let (a, is_comparing) = (&runs[Side::A], runs.is_comparing());
        let (span, now) = (a.axis_span, a.session.now());
        let (windows, axis) = (a.account.windows, timeline::axis(&a.session, span));
        let rates = Windows::for_rates(a, now);
        let mut flags = timeline::gesture_flags(a, axis);
        let (code, mut bases) = (SHARDING.get(), under_load::Bases::default());
        let (mut sources, mut headlines) = (Vec::new(), Vec::new());
        for &side in runs.sides() {
            let run = &mut runs[side];
            let source = source(run, side, axis, &conflicts[side]);
            flags.extend(timeline::election_flags(run, axis, is_comparing.then_some(side)));
            let mut own = [Kind::Consistency, Kind::Availability]
                .map(|kind| numbers::headline(kind, &source, &run.session.scenario().clients));
            bases[side] = code
                .filter(|_| is_about_load)
                .and_then(|code| (code.remeasure)(&mut own[1], run, side, &rates));
            headlines.push(own);
            sources.push(source);
        }

        let run = &mut runs[Side::A];
        let before = windows.before.filter(|_| !is_comparing);
        let before = before
            .map(|window| Reading::by_load(&run.session.requests(window), run.session.scenario(), window));
        let [mut consistency, mut availability] = headlines.pop().expect("there is at least one run");
        if let Some([consistency_of_a, availability_of_a]) = headlines.pop() {
            consistency.put_beside(consistency_of_a);
            availability.put_beside(availability_of_a);
        } else if let Some(before) = &before {
            let clients = &run.session.scenario().clients;
            consistency.compare_with(before, clients);
            consistency.withhold_false_gain();
            match bases[Side::A].as_mut().and_then(|basis| basis.before.take()) {
                Some(number) => availability.compare_with_fraction(number),
                None => availability.compare_with(before, clients),
            }
        }
        let kinds = latency::kinds(runs, &sources).iter();
        let mut latencies: Vec<_> =
            kinds.map(|kind| latency::measure(*kind, runs, &sources, before.as_ref())).collect();
        if let Some(estimate_ms) = estimate_ms.filter(|_| latencies[0].of_writes && !is_comparing) {
            let before = before.as_ref().filter(|_| !windows.is_settled);
            latencies[0].headline.predict(estimate_ms, before);
        }

        let drawing = strips::Drawing { axis, now, scenario: runs[Side::A].placed(), flags: &flags };
        let mut strips = drawing.draw(&sources, &latencies).into_iter();
        let mut latencies = latencies.into_iter().map(|latency| latency.headline);
        let latest = [latencies.next().expect("at least one kind is shown"), consistency, availability];
        let mut meters =
            latest.map(|headline| Meter::new(headline, strips.next().expect("each meter has a strip")));
        if let Some(reads) = latencies.next() {
            meters[0].add_reads(reads);
        }
        purpose::adapt(&mut meters, runs, axis);
        meters[1].qualify(&sources, runs);
        meters[0].name_excluded_shards();
        // The ring has no letters that the rows could refer to.
        let is_by_client = self.is_by_client.unwrap_or_else(|| runs[Side::A].shows_ring());
        let by_shard = code.and_then(|code| (code.by_shard)(runs, axis, &bases, is_by_client));
        let throughput = code
            .filter(|_| with_throughput)
            .map(|code| (code.throughput)(runs, &sources, &rates, axis, &flags));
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
            moment: None,
            before: (!is_comparing).then_some(texts::BEFORE),
            meters,
            throughput,
            by_shard,
            counts,
            spoken,
            offers_play: false,
            missed: None,
        }
    }
}

fn source(run: &mut Run, side: Side, axis: Window, conflicts: &[Key]) -> Source {
    let (windows, unserved_clients) = (run.account.windows, run.account.unserved_clients());
    // The strips start with the state that the requests before them left.
    let lead = Span(axis.to.since(axis.from).0 / 2);
    let from = Time(axis.from.0.saturating_sub(lead.0)).min(windows.trailing.from).min(windows.recent.from);
    let now = run.session.now();
    let requests = run.session.requests(Window { from, to: now });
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
    let conflict = match *conflicts {
        [] => String::new(),
        [key] => texts::conflict(run.shown_key(key)),
        _ => texts::conflicts(conflicts.len()),
    };
    let gone = gone.into_iter().filter_map(in_view).collect();
    let readings = numbers::readings(&requests, run.session.scenario(), &windows);
    let load = OfferedLoad::of(run.session.scenario());
    Source { side, requests, readings, load, windows, gone, counts, unserved_clients, conflict }
}
