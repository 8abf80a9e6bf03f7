//! The three meters: latency, consistency and availability.
//!
//! [`timeline`] chooses the windows and makes the flags, [`numbers`] turns readings into the large numbers, and [`strips`]
//! draws each client's requests over time. All measuring is done by [`netsplit_scenario::metrics::meters`], which the command line uses too.

pub mod numbers;
mod picture;
mod speech;
pub mod strips;
#[cfg(test)]
mod tests;
mod texts;
pub mod timeline;

use netsplit_scenario::metrics::meters::{Reading, Request, Window};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::time::{Span, Time};

use crate::compare::Side;
use crate::results::why::Subject;
use crate::run::Run;
use crate::shell::Lab;

use numbers::{Count, Headline, Kind};
use speech::Speech;
use strips::{Source, Strip};
use timeline::{Flag, Windows};

pub(crate) use picture::with_meters;

/// How far back the previous protocol's requests are kept, in lengths of the time axis.
const KEPT_SPANS: u64 = 30;

/// The meters' state for one run.
#[derive(Default)]
pub struct Meters {
    /// The length of the time axis; `None` if clients send only scripted requests.
    span: Option<Span>,
    /// By client.
    latencies_ms: Vec<Option<f64>>,
    /// Whether the user switched the latency meter between writes and reads.
    is_swapped: bool,
    shows_writes: bool,
    previous: Option<PreviousProtocol>,
    speech: Speech,
}

/// The same faults under the protocol that the user switched away from.
struct PreviousProtocol {
    requests: Vec<Request>,
    until: Time,
    /// [`Session::edit_revision`] after the switch. Any further change ends the comparison.
    touched: u64,
}

pub struct Meter {
    pub kind: Kind,
    pub headline: Headline,
    pub strip: Strip,
}

/// Everything that the page draws.
pub struct MetersView {
    pub axis: Window,
    /// Each with its position, in percent of the axis.
    pub ticks: Vec<(f64, String)>,
    pub flags: Vec<Flag>,
    pub meters: [Meter; 3],
    /// Lost and overwritten writes of the whole run.
    pub counts: Vec<Count>,
    /// For screen readers. It changes only when a number changes meaningfully.
    pub spoken: String,
}

impl Meters {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let mut meters = Self::default();
        meters.rescale(scenario);
        meters
    }

    pub(crate) fn rescale(&mut self, scenario: &Scenario) {
        self.span = timeline::span(scenario);
        self.shows_writes = timeline::is_read_only(scenario) == self.is_swapped;
    }

    /// Runs at every frame, so it looks only at the latest operations.
    pub(crate) fn follow(&mut self, session: &Session) {
        let (windows, clients) = (Windows::of(session, self.span), session.scenario().clients.len());
        let operations = &session.cluster().history().operations;
        let first = operations.partition_point(|operation| operation.invoked < windows.trailing.from);
        let single = operations[first..].iter().filter(|operation| operation.query.is_none());
        let requests: Vec<Request> = single.map(Request::of).collect();
        let readings =
            [windows.recent, windows.trailing].map(|window| Reading::of(&requests, clients, window));
        let latency = |client: ClientId| {
            let is_shown =
                |request: &Request| request.client == client && request.is_write == self.shows_writes;
            // A client that only reads still has a latency to show.
            let of_writes =
                if requests.iter().any(is_shown) { self.shows_writes } else { !self.shows_writes };
            let own = |reading: &Reading| reading.latency_ms(of_writes, &|other| other == client);
            readings.iter().find_map(own).map(|estimate| estimate.value)
        };
        self.latencies_ms = (0..).map(ClientId).take(clients).map(latency).collect();
    }

    pub(crate) fn axis_span(&self) -> Option<Span> {
        self.span
    }

    /// The client's recent mean latency, as the latency meter shows it.
    pub fn client_latency_ms(&self, client: ClientId) -> Option<f64> {
        self.latencies_ms.get(client.index()).copied().flatten()
    }
}

impl Run {
    /// Makes an edit. If that switches the protocol and keeps the clients, the meters compare with the old protocol.
    pub(crate) fn keep_for_comparison<T>(
        &mut self,
        scenario: Scenario,
        edit: impl FnOnce(&mut Session, Scenario) -> T,
    ) -> T {
        let (old, until) = (self.session.scenario(), self.session.now());
        let is_switch = old.protocol != scenario.protocol && old.clients == scenario.clients;
        let from =
            self.meters.span.map_or(Time::ZERO, |span| Time(until.0.saturating_sub(span.0 * KEPT_SPANS)));
        let requests = is_switch.then(|| self.session.requests(Window { from, to: until }));
        let touched = self.session.edit_revision();
        let result = edit(&mut self.session, scenario);
        if self.session.edit_revision() != touched {
            let touched = self.session.edit_revision();
            self.meters.previous = requests.map(|requests| PreviousProtocol { requests, until, touched });
        }
        result
    }

    fn meter_source(&mut self, side: Side, axis: Window, windows: &Windows) -> Source {
        // The strips start with the state that the requests before them left.
        let lead = Span(axis.to.since(axis.from).0 / 2);
        let from = Time(axis.from.0.saturating_sub(lead.0)).min(windows.trailing.from);
        let requests = self.session.requests(Window { from, to: self.session.now() });
        let fates = self.session.lost_writes();
        let lost = fates.discarded.iter().map(|lost| Subject::LostWrite(lost.op));
        let overwritten = fates.overwritten.iter().map(|one| Subject::OverwrittenWrite(one.op));
        let gone: Vec<Subject> = lost.chain(overwritten).collect();
        let counts = numbers::counts(side, &gone);
        let operations = &self.session.cluster().history().operations;
        let in_view = |subject: Subject| {
            let request = Request::of(operations.get(operation_of(subject)?.index())?);
            request.overlaps(axis).then_some((request, subject))
        };
        Source { side, requests, gone: gone.into_iter().filter_map(in_view).collect(), counts }
    }
}

fn operation_of(subject: Subject) -> Option<OpId> {
    match subject {
        Subject::LostWrite(op) | Subject::OverwrittenWrite(op) => Some(op),
        _ => None,
    }
}

impl Lab {
    /// False while a class predicts the result, in guided scenes, and in the view of a single node.
    pub fn shows_meters(&self) -> bool {
        let is_other_view = self.present.has_other_view() && !self.present.tells_outcome();
        self.tells_aftermath() && !self.page.route.is_page() && !is_other_view
    }

    pub fn swap_meter_latency(&mut self) {
        for side in Side::BOTH.into_iter().take(1 + usize::from(self.is_comparing())) {
            self.on_side(side, |lab| {
                let run = &mut *lab.run;
                run.meters.is_swapped = !run.meters.is_swapped;
                run.meters.rescale(run.session.scenario());
                run.meters.follow(&run.session);
            });
        }
    }

    pub fn meters(&mut self) -> MetersView {
        self.on_side(Side::A, Self::meters_of_a)
    }

    fn meters_of_a(&mut self) -> MetersView {
        let (span, of_writes) = (self.run.meters.span, self.run.meters.shows_writes);
        let (now, windows) = (self.run.session.now(), Windows::of(&self.run.session, span));
        let axis = timeline::axis(&self.run.session, span);
        let mut flags = timeline::gesture_flags(&self.run, axis);
        let mut sources = Vec::new();
        let mut headlines = Vec::new();
        let is_comparing = self.is_comparing();
        for side in Side::BOTH.into_iter().take(1 + usize::from(is_comparing)) {
            self.on_side(side, |lab| {
                let source = lab.run.meter_source(side, axis, &windows);
                flags.extend(timeline::election_flags(&lab.run, axis, is_comparing.then_some(side)));
                let clients = lab.run.names.clients.len();
                headlines.push(numbers::headlines(&source, clients, &windows, of_writes));
                sources.push(source);
            });
        }
        timeline::fit_labels(&mut flags);

        let run = &mut *self.run;
        let touched = run.session.edit_revision();
        run.meters.previous.take_if(|previous| previous.touched != touched || is_comparing);
        let clients = run.names.clients.len();
        let before = match (&run.meters.previous, windows.before) {
            _ if is_comparing => None,
            (Some(previous), _) => {
                let window = Windows::until(&run.session, span, now.min(previous.until)).recent;
                Some(Reading::of(&previous.requests, clients, window))
            }
            (None, before) => {
                before.map(|window| Reading::of(&run.session.requests(window), clients, window))
            }
        };
        let mut latest = headlines.pop().expect("there is at least one run");
        match (headlines.pop(), &before) {
            (Some(of_a), _) => latest.iter_mut().zip(of_a).for_each(|(b, a)| b.put_beside(a)),
            (None, Some(before)) => {
                let label = match run.meters.previous {
                    Some(_) => texts::OLD_PROTOCOL.to_owned(),
                    None => timeline::before_label(run, before.window),
                };
                latest.iter_mut().for_each(|headline| headline.compare_with(before, &label));
            }
            (None, None) => {}
        }

        if let Some(estimate_ms) = run.estimated_write_ms().filter(|_| of_writes && !is_comparing) {
            latest[0].predict(estimate_ms, before.as_ref().filter(|_| !windows.is_settled));
        }

        let previous = run.meters.previous.as_ref().map_or(&[][..], |previous| &previous.requests);
        let drawing =
            strips::Drawing { axis, now, of_writes, scenario: run.session.scenario(), flags: &flags };
        let mut strips = drawing.draw(&sources, previous, &latest[0]).into_iter();
        let meters = latest.map(|headline| Meter {
            kind: headline.kind,
            headline,
            strip: strips.next().expect("there is a strip for each meter"),
        });
        let counts: Vec<Count> = sources.into_iter().flat_map(|source| source.counts).collect();
        let listening = self.clock.playing.then_some(self.clock.clock_ms);
        let spoken = run.meters.speech.follow(&meters, &counts, is_comparing, listening);
        MetersView { axis, ticks: timeline::ticks(axis), flags, meters, counts, spoken }
    }
}
