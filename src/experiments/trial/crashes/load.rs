//! Plays the same crashes under the design's own load, if the nodes that are left might not keep up with it.

use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{DEADLINE, Request};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Checkpoint, Cluster};
use netsplit_sim::ids::ClientId;
use netsplit_sim::time::{Span, Time};

use super::{Hindrance, Played, act_on, frame, has_caches, run};
use crate::trial::Failure;

/// A load is light if a single node could do the work of all, and be at most this busy.
const LIGHT: f64 = 0.4;
/// A node that is this busy may have a queue that grows slowly.
const SATURATED: f64 = 0.95;
const WINDOW: Span = Span::from_s(3);
const MOST_WINDOWS: usize = 20;

pub(super) struct Load {
    cluster: Cluster,
    settling: Span,
    /// They start the load. `None` if clients have caches, which the probes' cluster lacks.
    starts: Option<Vec<Action>>,
    /// The state after each beginning of the latest order, and the requests that were sent in its last window.
    path: Vec<(Checkpoint, Sample)>,
}

/// The arrays have the writes first, and then the reads.
#[derive(Clone, Copy, Default)]
struct Sample {
    sent: [u32; 2],
    failed: [u32; 2],
    /// The requests that were in progress at the window's end.
    backlog: u32,
    /// The largest fraction of the window in which a node was working.
    busiest: f64,
}

impl Sample {
    fn failed_fraction(&self) -> f64 {
        f64::from(self.failed[0] + self.failed[1]) / f64::from((self.sent[0] + self.sent[1]).max(1))
    }

    /// The fraction of one kind that failed, if chance can't explain why it is above `expected`.
    fn failed_beyond(&self, kind: usize, expected: f64) -> Option<f64> {
        let (sent, failed) = (f64::from(self.sent[kind]), f64::from(self.failed[kind]));
        (failed > sent * expected + 4.0 * libm::sqrt(sent * expected * (1.0 - expected)) + 2.0)
            .then_some(failed / sent)
    }
}

/// The seconds that each node has worked so far.
fn work(cluster: &Cluster) -> Vec<f64> {
    frame(cluster).nodes.iter().map(|node| node.utilisation * cluster.now().as_ms() / 1_000.0).collect()
}

/// The requests that were sent from this time on.
fn requests(cluster: &Cluster, from: Time) -> impl Iterator<Item = Request> {
    let history = cluster.history();
    let operations = &history.operations[history.operations.partition_point(|one| one.invoked < from)..];
    let queries = &history.queries[history.queries.partition_point(|one| one.invoked < from)..];
    operations
        .iter()
        .filter(|one| one.query.is_none())
        .map(Request::of)
        .chain(queries.iter().map(Request::of_query))
}

fn play_window(cluster: &mut Cluster) -> Result<Sample, Failure> {
    let (from, before) = (cluster.now(), work(cluster));
    run(cluster, WINDOW)?;
    let (now, mut sample) = (cluster.now(), Sample::default());
    for request in requests(cluster, from) {
        sample.backlog += u32::from(request.ended.is_none());
        if request.called + DEADLINE <= now {
            sample.sent[usize::from(!request.is_write)] += 1;
            sample.failed[usize::from(!request.is_write)] += u32::from(request.is_unserved_at(now));
        }
    }
    let worked = work(cluster).into_iter().zip(before).map(|(after, before)| after - before);
    Ok(Sample { busiest: worked.fold(0.0, f64::max) * 1_000.0 / WINDOW.as_ms(), ..sample })
}

impl Load {
    /// `None` if the load can't matter. The session's clients are just about to start.
    pub(super) fn if_heavy(session: &Session, settling: Span) -> Result<Option<Self>, Failure> {
        let (nodes, mut cluster) = (&session.setup().nodes, session.cluster().clone());
        let has_narrow_link = frame(&cluster).links.iter().any(|link| link.quality.bandwidth > 0);
        if !has_narrow_link && nodes.iter().all(|node| !node.takes_time()) {
            return Ok(None);
        }
        let first = play_window(&mut cluster)?;
        let is_heavy = has_narrow_link || first.busiest * nodes.len() as f64 > LIGHT;
        let clients =
            (0..).map(ClientId).zip(&session.scenario().clients).filter(|(_, one)| !one.pace.sends_nothing());
        let starts = (!has_caches(session.scenario()))
            .then(|| clients.map(|(id, one)| Action::SetPace(id, one.pace)).collect());
        Ok(is_heavy.then_some(Self { cluster, settling, starts, path: Vec::new() }))
    }

    /// Continues from the probes' cluster after its tour, so that both have the same leader.
    pub(super) fn start_from(&mut self, toured: &Cluster) {
        if let Some(starts) = &self.starts {
            (self.cluster, self.path) = (toured.clone(), Vec::new());
            starts.iter().for_each(|start| self.cluster.act(start));
        }
    }

    /// Plays the last crash of an order, and corrects the probes' result if more of the load fails.
    pub(super) fn play(&mut self, order: &[u16], played: &mut Played) -> Result<(), Failure> {
        if order.is_empty() && !self.path.is_empty() {
            self.path.truncate(1);
        } else {
            self.path.truncate(order.len());
            let sample = self.crash(order, played)?;
            self.path.push((self.cluster.checkpoint(), sample));
        }
        let sample = self.path[order.len()].1;
        // Otherwise more requests have failed for another reason, such as another winner of an election.
        let has_limit = sample.busiest >= SATURATED || order.is_empty() || self.has_narrow_link();
        let mut is_overloaded = false;
        for kind in [0, 1].into_iter().filter(|_| has_limit) {
            let of_all = Sample {
                sent: [sample.sent[0] + sample.sent[1]; 2],
                failed: [sample.failed[0] + sample.failed[1]; 2],
                ..sample
            };
            // Without requests of this kind, the probes represent requests that would wait in the same queues.
            let own = if sample.sent[kind] > 0 { sample } else { of_all };
            if let Some(failed) = own.failed_beyond(kind, played.failed[kind]) {
                (played.failed[kind], is_overloaded) = (failed, true);
                played.hindrance = (kind == 0).then_some(Hindrance::Overload).or(played.hindrance);
            }
        }
        if order.len() == 1 && is_overloaded && !self.recovers(order[0])? {
            played.hindrance = Some(Hindrance::NoRecovery);
        }
        Ok(())
    }

    fn has_narrow_link(&self) -> bool {
        frame(&self.cluster).links.iter().any(|link| link.quality.bandwidth > 0)
    }

    fn crash(&mut self, order: &[u16], played: &Played) -> Result<Sample, Failure> {
        let (Some(nodes), Some((parent, earlier))) = (order.last(), self.path.last()) else {
            return self.settle();
        };
        self.cluster.restore(parent);
        // A further crash never helps.
        if earlier.failed_fraction() == 1.0 || played.failed == [1.0; 2] {
            return Ok(*earlier);
        }
        act_on(&mut self.cluster, *nodes, Action::Crash);
        self.settle()
    }

    /// Plays until the queues have stopped growing, or have made the requests fail.
    fn settle(&mut self) -> Result<Sample, Failure> {
        run(&mut self.cluster, self.settling)?;
        let mut earlier = play_window(&mut self.cluster)?;
        for _ in 1..MOST_WINDOWS {
            if earlier.failed_fraction() == 1.0 {
                break;
            }
            let later = play_window(&mut self.cluster)?;
            let is_growing = f64::from(later.backlog) > 1.2 * f64::from(earlier.backlog) + 5.0;
            let fails_steadily = earlier.failed_fraction() > 0.0
                && (later.failed_fraction() - earlier.failed_fraction()).abs() < 0.05;
            earlier = later;
            if !is_growing && (later.busiest < SATURATED || fails_steadily) {
                break;
            }
        }
        Ok(earlier)
    }

    /// Retries can keep a cluster overloaded after its node is back. Its year then depends on what people do about that.
    fn recovers(&mut self, nodes: u16) -> Result<bool, Failure> {
        let healthy = self.path[0].1.failed_fraction();
        if healthy > 0.1 {
            return Ok(true);
        }
        act_on(&mut self.cluster, nodes, Action::Restart);
        for _ in 0..2 * MOST_WINDOWS {
            if play_window(&mut self.cluster)?.failed_fraction() < healthy + 0.1 {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
