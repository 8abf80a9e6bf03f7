//! Keeps the followed request's trace up to date with the playhead, and advances the run until the request has ended.

use netsplit_scenario::model::{Lock, limits};
use netsplit_scenario::request_trace::{Fate, RequestTrace};
use netsplit_shards::route::Route;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::{Span, Time};

use super::choose::{Identity, NotFound, choose};
use super::{Follow, Followed, arrows, caption, texts};
use crate::explain::work::Work;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::Choice;
use crate::state::workspace::Workspace;
use crate::units;

/// How far the run is advanced to wait for a request or for its response.
const LONGEST_WAIT: Span = Span::from_s(60);
/// A message that hasn't arrived this long after the request's end is no longer watched.
const LONGEST_FLIGHT: Span = Span::from_s(10);
/// The number of instants that are played between two looks at the frame's budget.
const SLICE: u32 = 64;

impl Follow {
    /// Does one frame's work. `has_time` returns whether this frame may do more.
    pub(super) fn track(&mut self, workspace: &mut Workspace, has_time: &mut dyn FnMut() -> bool) {
        if workspace.runs.is_replaying() {
            return self.derive(&workspace.runs[Side::A]);
        }
        let was_busy = self.choice.is_some() || self.deadline.is_some();
        let before = workspace.runs[Side::A].session.now();
        let result = self.pursue(&mut workspace.runs[Side::A], has_time);
        if workspace.runs[Side::A].session.now() != before {
            workspace.refresh(Side::A);
        }
        self.derive(&workspace.runs[Side::A]);
        if let Err(reason) = result {
            let tone = if matches!(self.choice, Some(Choice::Linked(_))) { Tone::Bad } else { Tone::Plain };
            (self.choice, self.deadline) = (None, None);
            workspace.out.notify(tone, reason);
            if self.request.is_none() {
                workspace.close_explanation();
            }
        } else if was_busy && self.deadline.is_none() {
            let run = &workspace.runs[Side::A];
            let caption::Caption { main, detail } = self.caption(run);
            let headline = self.band(run).map_or_else(String::new, |headline| headline.title + ". ");
            workspace.out.announce(format!("{headline}{main} {detail}"));
        }
    }

    /// Moves the playhead to the end of the request, forwards or back.
    pub fn go_to_end(&mut self, workspace: &mut Workspace) {
        let Some(request) = self.request else { return };
        let run = &workspace.runs[Side::A];
        if let Some(end) = request.find(run).and_then(|operation| operation.returned) {
            if workspace.allows(Side::A, Lock::Time) {
                workspace.seek(Side::A, end);
            }
        } else {
            self.wait(run);
            workspace.clock.pause();
        }
    }

    /// Resolves the user's choice, and advances the run as far as that needs. An error is the text of a notice.
    fn pursue(&mut self, run: &mut Run, has_time: &mut dyn FnMut() -> bool) -> Result<(), String> {
        let mut played = 0_u32;
        loop {
            self.resolve(run)?;
            let Some(deadline) = self.deadline else { return Ok(()) };
            if self.choice.is_none() && self.request.is_none_or(|request| is_over(run, request)) {
                self.deadline = None;
                return Ok(());
            }
            if !play_next_instant(run, deadline) {
                let until = units::playhead(run.session.now());
                return Err(match self.choice {
                    _ if run.script_error().is_some() => texts::script_failed_at(until),
                    Some(_) => texts::no_request_until(until),
                    None => texts::no_end_until(until),
                });
            }
            played += 1;
            if (played.is_multiple_of(SLICE) || run.is_scripted()) && !has_time() {
                return Ok(());
            }
        }
    }

    fn resolve(&mut self, run: &Run) -> Result<(), String> {
        let Some(choice) = &self.choice else { return Ok(()) };
        match choose(run, choice, self.request) {
            Ok(operation) => {
                let waits = matches!(choice, Choice::Sent(_) | Choice::Next);
                (self.request, self.choice) = (Some(Identity::of(run, operation)), None);
                (self.followed, self.derived_at) = (Followed::Searching, None);
                if waits {
                    self.wait(run);
                }
            }
            Err(NotFound::NotYet) if self.deadline.is_none() => self.wait(run),
            Err(NotFound::NotYet) => {}
            Err(NotFound::Never(reason)) => return Err(reason),
        }
        Ok(())
    }

    fn wait(&mut self, run: &Run) {
        let from = self.request.map_or(Time::ZERO, |request| request.invoked).max(run.session.now());
        self.deadline = Some((from + LONGEST_WAIT).min(limits::TIME));
    }

    /// Brings `followed` up to the playhead.
    fn derive(&mut self, run: &Run) {
        let (session, Some(request)) = (&run.session, self.request) else { return };
        let moment = (session.now(), session.cluster().trace().len());
        let is_current = self.derived_at.is_some_and(|(at, events)| {
            let is_later = session.seek_target() > at;
            (at, events) == moment && !session.is_replaying() || is_later && self.is_final(at)
        });
        if is_current {
            return;
        }
        self.followed = match request.find(run) {
            _ if session.is_replaying() => Followed::Searching,
            Some(operation) => RequestTrace::of(session.cluster(), operation.id)
                .map_or(Followed::Discarded(operation.id), |trace| Followed::Traced(Box::new(trace))),
            None if is_over(run, request) => Followed::Gone,
            None => Followed::NotSent,
        };
        self.derived_at = (!session.is_replaying()).then_some(moment);
        (self.route, self.bystanders) = (None, Vec::new());
        if let Followed::Traced(trace) = &self.followed {
            self.route = Route::of(session, trace, &mut self.recorder);
            self.bystanders = bystanders(run, trace, self.route.as_ref());
        }
    }

    /// Whether playing on can't change a trace that was derived at this time.
    fn is_final(&self, at: Time) -> bool {
        let Followed::Traced(trace) = &self.followed else { return false };
        let has_landed = |fate: Fate| matches!(fate, Fate::Handled { .. } | Fate::Lost { .. });
        !trace.is_pending()
            && (trace.hops.iter().all(|hop| has_landed(hop.fate)) || at > trace.end + LONGEST_FLIGHT)
    }
}

/// Whether the request has ended, or the playhead has passed the time of its call without it.
fn is_over(run: &Run, request: Identity) -> bool {
    let now = run.session.now();
    match request.find(run) {
        Some(operation) => operation.returned.is_some(),
        None => now > request.invoked || now == request.invoked && !run.session.is_mid_instant(),
    }
}

/// Returns false at the deadline, or if the run can't continue.
fn play_next_instant(run: &mut Run, deadline: Time) -> bool {
    let (session, now) = (&run.session, run.session.now());
    let script = &session.scenario().script;
    let step = script.get(script.partition_point(|step| step.at <= now)).map(|step| step.at);
    let next = session.cluster().next_at().into_iter().chain(step).fold(deadline, Time::min);
    now < deadline && run.session.advance(next.max(now), u64::MAX) == Progress::Reached
}

fn bystanders(run: &Run, trace: &RequestTrace, route: Option<&Route>) -> Vec<Endpoint> {
    let ends = arrows::routes(run, trace).into_iter().flat_map(|route| [route.from, route.to]);
    let places = trace.parts.iter().map(|part| part.place);
    let mut involved: Vec<Endpoint> = ends.chain(places).chain([trace.operation.client.into()]).collect();
    involved.extend(route.iter().flat_map(|route| &route.roles).map(|(node, _)| Endpoint::from(*node)));
    run.names.endpoints().into_iter().filter(|endpoint| !involved.contains(endpoint)).collect()
}
