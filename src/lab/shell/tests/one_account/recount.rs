//! Counts from the raw history, the script and the simulator's own record of losses, by the manual's definitions.

use netsplit_scenario::metrics::meters::{Window, is_served};
use netsplit_scenario::model::Step;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{Call, CallKind, Many, Operation, Outcome};
use netsplit_sim::setup::{LinkQuality, Pace};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;

use super::super::*;
use crate::results::meters::tests::weights::{weighted_mean, weights};
use crate::results::status::result::serves_everyone;
use crate::state::run::Run;

pub(super) const DEADLINE: Span = Span::from_s(1);

/// Whether an action ends a fault.
type Ends = Box<dyn Fn(&Action) -> bool>;

/// One client's reads, or its writes.
#[derive(Clone, Copy, Default)]
pub(super) struct Counts {
    pub(super) in_time: u32,
    /// They failed, or took over a second.
    pub(super) unserved: u32,
    pub(super) successes: u32,
    total_ms: f64,
    /// Unserved requests from before the window, which count only if the window has no result.
    earlier: u32,
}

impl Counts {
    pub(super) fn mean_ms(self) -> Option<f64> {
        (self.successes > 0).then(|| self.total_ms / f64::from(self.successes))
    }
}

pub(super) struct Recount<'a> {
    pub(super) run: &'a Run,
    pub(super) window: Window,
    /// By client: its reads, then its writes.
    pub(super) clients: Vec<[Counts; 2]>,
    /// By client: how many of its reads can be checked, and how many of those were stale.
    pub(super) reads: Vec<(u32, u32)>,
    /// The script's steps up to the playhead that had an effect, with the nodes that their roles named.
    pub(super) steps: Vec<Step>,
}

pub(super) fn is_acknowledged_write(one: &Operation) -> bool {
    one.call.kind() != CallKind::Read && is_served(one.outcome)
}

/// Whether a step affects more than a single request.
pub(super) fn is_change(step: &Step) -> bool {
    !matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..) | Action::Skip))
}

pub(super) fn is_fault_or_repair(step: &Step) -> bool {
    use Action::*;
    match &step.action {
        StepAction::Do(Site(_, action)) => !matches!(action, SiteAction::Move(_)),
        StepAction::Do(action) => matches!(
            action,
            Cut(..)
                | CutOneWay(..)
                | Heal(..)
                | HealAll
                | Partition(_)
                | Isolate(_)
                | Crash(_)
                | CrashUnsynced(_)
                | Wipe(_)
                | Restart(_)
                | Pause(_)
                | Resume(_)
                | Slow(..)
                | SlowDisk(..)
                | SetClock(..)
                | Lie(..)
        ),
        StepAction::SetLink { quality, .. } | StepAction::SetNetwork { quality } => quality.loss.is_some(),
        _ => false,
    }
}

impl<'a> Recount<'a> {
    pub(super) fn of(run: &'a Run, window: Window) -> Self {
        let (history, count) = (run.session.cluster().history(), run.names.clients.len());
        let (mut clients, mut reads) = (vec![[Counts::default(); 2]; count], vec![(0, 0); count]);
        let single = history.operations.iter().filter(|one| one.query.is_none());
        let requests = single.clone().map(|one| {
            (one.client, one.call.kind() != CallKind::Read, one.invoked, one.returned, is_served(one.outcome))
        });
        let queries = history.queries.iter().map(|one| {
            (one.client, matches!(one.many, Many::Pair { .. }), one.invoked, one.returned, one.is_exact())
        });
        for (client, is_write, sent, ended, succeeded) in
            requests.chain(queries).filter(|one| one.2 <= window.to)
        {
            let (own, ended) =
                (&mut clients[client.index()][usize::from(is_write)], ended.filter(|at| *at <= window.to));
            let took = ended.unwrap_or(window.to).since(sent);
            let has_failed = ended.map_or(took >= DEADLINE, |at| !succeeded && at >= window.from);
            if sent < window.from {
                own.earlier += u32::from(has_failed);
            } else if ended.is_some() && succeeded {
                (own.successes, own.total_ms) = (own.successes + 1, own.total_ms + took.as_ms());
                *(if took <= DEADLINE { &mut own.in_time } else { &mut own.unserved }) += 1;
            } else {
                own.unserved += u32::from(has_failed);
            }
        }
        for own in clients.iter_mut().flatten().filter(|own| own.in_time + own.unserved == 0) {
            own.unserved = own.earlier;
        }
        let is_in_window =
            |one: &&Operation| one.invoked >= window.from && one.returned.is_some_and(|at| at <= window.to);
        for read in single
            .filter(is_in_window)
            .filter(|one| matches!(one.outcome, Outcome::Read(_) | Outcome::Values(_)))
        {
            let own = &mut reads[read.client.index()];
            *own = (own.0 + 1, own.1 + u32::from(is_stale(&history.operations, read)));
        }
        let script = run.session.played_scenario().into_owned().script.into_iter().enumerate();
        let steps = script.filter(|(_, step)| step.at <= run.session.now()).map(|(_, step)| step).collect();
        Self { run, window, clients, reads, steps }
    }

    pub(super) fn operations(&self) -> &[Operation] {
        &self.run.session.cluster().history().operations
    }

    pub(super) fn has_workload(&self) -> bool {
        !self.run.has_only_manual_requests()
    }

    /// Only plain values can be stale.
    pub(super) fn has_plain_values(&self) -> bool {
        let is_plain =
            |one: &Operation| matches!(one.call, Call::Read { .. } | Call::Write { .. } | Call::Cas { .. });
        self.run.session.has_registers() && self.operations().iter().all(is_plain)
    }

    pub(super) fn is_unserved(&self, client: ClientId) -> bool {
        self.clients[client.index()].iter().any(|own| own.unserved > 0)
    }

    /// The mean over the clients, weighted by their load.
    fn mean(&self, of_writes: Option<bool>, value: impl Fn(usize) -> Option<f64>) -> Option<f64> {
        let weights = weights(&self.run.session, self.window, self.window.to);
        let clients = (0..).map(ClientId).take(self.clients.len());
        weighted_mean(&weights, of_writes, |client| value(client.index()), clients)
    }

    /// The mean over the clients, with reads and writes in their configured shares.
    pub(super) fn availability(&self) -> Option<f64> {
        let of_client = |index: usize| {
            let own = &self.clients[index];
            let client = &self.run.session.scenario().clients[index];
            let (sent, mix) = (own.map(|one| f64::from(one.in_time + one.unserved)), client.mix);
            let writes = mix.write + mix.cas + mix.add + mix.insert + mix.remove + mix.delete + mix.pair;
            let shares = [mix.read + mix.scan + mix.query_all, writes].map(f64::from);
            let has_both = client.pace != Pace::Silent && !sent.contains(&0.0) && !shares.contains(&0.0);
            let weights = if has_both { shares } else { sent };
            let served = |kind: usize| weights[kind] * f64::from(own[kind].in_time) / sent[kind].max(1.0);
            (sent != [0.0; 2]).then(|| (served(0) + served(1)) / (weights[0] + weights[1]))
        };
        self.mean(None, of_client)
    }

    pub(super) fn fresh_reads(&self) -> Option<f64> {
        self.mean(Some(false), |client| {
            let (all, stale) = self.reads[client];
            (all > 0).then(|| 1.0 - f64::from(stale) / f64::from(all))
        })
    }

    pub(super) fn write_ms(&self) -> Option<f64> {
        self.mean(Some(true), |client| self.clients[client][1].mean_ms())
    }

    /// When each write was lost for good. The simulator doesn't record those that lose to an older write's newer timestamp.
    pub(super) fn losses(&self) -> impl Iterator<Item = Time> {
        self.run.session.cluster().losses().iter().map(|loss| loss.certain)
    }

    /// Whether last-write-wins has replaced any write.
    pub(super) fn has_overwrites(&self) -> bool {
        !self.run.session.cluster().overwrites().is_empty()
    }

    /// Each fault that the script has begun and not ended, and a test for the actions that end it.
    pub(super) fn active_faults(&self) -> Vec<(String, Ends)> {
        let (mut all, setup) = (Vec::<(String, Ends)>::new(), self.run.session.setup());
        for node in self.run.frame.nodes.iter().filter(|node| self.run.is_present(node.id.into())) {
            let (id, first) = (node.id, &setup.nodes[node.id.index()]);
            let has_exact_clock = (first.clock_skew_ns, first.clock_drift_ppm) == (0, 0);
            let faults = [
                (node.status == Status::Down, Action::Restart(id)),
                (node.status == Status::Paused, Action::Resume(id)),
                (node.slow > 1, Action::Slow(id, 1)),
                (node.disk_delay > Span::ZERO, Action::SlowDisk(id, Span::ZERO)),
                (node.clock_ahead_ns != 0 && has_exact_clock, Action::SetClock(id, 0, 0)),
                (node.lie.is_some(), Action::Lie(id, None)),
            ];
            for (_, end) in faults.into_iter().filter(|(is_active, _)| *is_active) {
                all.push((format!("{end:?}"), Box::new(move |action| *action == end)));
            }
        }
        let endpoints = self.run.names.endpoints();
        let present = || endpoints.iter().copied().filter(|one| self.run.is_present(*one));
        for link in present().flat_map(|a| {
            present().filter_map(move |b| self.run.session.cluster().link(a, b).filter(|_| a < b))
        }) {
            let (a, b, usual) = (link.a, link.b, setup.network.loss);
            // The map doesn't draw the link from a client to another node than its own.
            let home = b.client().map(|client| self.run.frame.clients[client.index()].home);
            let is_harmless =
                home.is_some_and(|home| self.run.reaches(home.into(), b)) && serves_everyone(self.run);
            if !self.run.is_connected(a, b) && !is_harmless {
                all.push((format!("the cut of {a}–{b}"), Box::new(|action| *action == Action::HealAll)));
            }
            if link.quality.loss > usual && setup.links.iter().all(|own| own.quality.loss <= usual) {
                let ends = move |action: &Action| match *action {
                    Action::SetNetwork(LinkQuality { loss, .. }) => loss == usual,
                    Action::SetLink(one, other, LinkQuality { loss, .. }) => {
                        loss == usual && [[a, b], [b, a]].contains(&[one, other])
                    }
                    _ => false,
                };
                all.push((format!("the loss on {a}–{b}"), Box::new(ends)));
            }
        }
        all
    }
}

/// Whether it missed a write that was acknowledged before it began, and that has a higher version than its value or
/// began after that value was acknowledged. A write that ended before the value's own write began doesn't count.
pub(super) fn is_stale(all: &[Operation], read: &Operation) -> bool {
    let is_known = |one: &&Operation| {
        one.call.key() == read.call.key()
            && matches!(one.outcome, Outcome::Written | Outcome::Swapped)
            && one.version.is_some()
    };
    let writes: Vec<&Operation> = all.iter().filter(is_known).collect();
    let writes = || writes.iter().copied();
    // After a wipe, two writes can have the same version.
    let has_its_value = |one: &&Operation| matches!(read.outcome, Outcome::Read(found @ Some(_)) if one.call.writes() == found);
    let source = writes().find(has_its_value).or_else(|| writes().find(|one| one.version == read.version));
    let known = source.filter(|one| one.version == read.version && one.returned_event < read.returned_event);
    let is_older = |one: &Operation| known.is_some_and(|source| one.returned_event < source.invoked_event);
    writes().filter(|one| one.returned_event < read.invoked_event && !is_older(one)).any(|one| {
        one.version > read.version || source.is_some_and(|source| source.returned_event < one.invoked_event)
    })
}
