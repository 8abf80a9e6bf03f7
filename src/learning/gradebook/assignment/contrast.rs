//! Compares students' solutions for a lecture: where their nodes are, how fast their writes are, and which
//! failures they survive.

use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::NodeId;

use super::marks::protocol_summary;
use super::trials::{MEASURED, failure_cases, with_failure};
use super::{Trial, open};

/// The event budget for each run. The runs block the page, so a very busy cluster is shown without metrics.
const EVENTS: u64 = 200_000;
/// The number of sites and clients is limited to what fits in the projector view.
const SITES: usize = 5;
const CLIENTS: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    /// The protocol's name, followed by its settings.
    pub idea: Vec<String>,
    /// Each client's name, and its median write latency in milliseconds when nothing fails.
    pub writes: Vec<(String, Option<f64>)>,
    /// The sites that have nodes. If the cluster has no sites, each node counts as one.
    pub sites: Vec<Site>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Site {
    pub name: String,
    pub machines: usize,
    /// Whether any client can still write after this site fails.
    pub writes_without: Option<bool>,
}

/// Measures the solution in a link, or returns `None` if the link can't be decoded.
pub fn solution(link: &str) -> Option<Solution> {
    let cluster = open(link).ok()?;
    let mut calm = run_trial(&cluster, &[]);
    let writes = cluster.clients.iter().take(CLIENTS).map(|client| {
        let median = calm.as_mut().and_then(|calm| measured(calm, &format!("write.{}.p50_ms", client.name)));
        (client.name.clone(), median)
    });
    let site = |(name, lost): (&str, Vec<NodeId>)| Site {
        name: name.to_owned(),
        machines: lost.len(),
        writes_without: run_trial(&cluster, &lost)
            .map(|mut run| measured(&mut run, "write.success_share") > Some(0.0)),
    };
    let sites =
        failure_cases(Trial::AnySite, &cluster).into_iter().filter(|(_, machines)| !machines.is_empty());
    Some(Solution {
        idea: protocol_summary(&cluster),
        writes: writes.collect(),
        sites: sites.take(SITES).map(site).collect(),
    })
}

/// Runs a cluster as in an assignment's trial. Returns `None` if the run didn't reach its end.
fn run_trial(cluster: &Scenario, lost: &[NodeId]) -> Option<Session> {
    let mut session = Session::new(with_failure(cluster, lost)).ok()?;
    (session.advance(MEASURED[1], EVENTS) == Progress::Reached).then_some(session)
}

fn measured(run: &mut Session, name: &str) -> Option<f64> {
    Window::since(run, MEASURED[0]).value(name)?.number()
}
