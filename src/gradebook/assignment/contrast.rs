//! Solutions side by side for the next lecture: where their machines stand, and what runs tell them apart by.

use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::NodeId;

use super::judge::{MEASURED, accidents, with_accident};
use super::marks::idea;
use super::{Trial, open};

/// For each run. The page waits for them, so a very busy cluster goes without its figures.
const EVENTS: u64 = 200_000;
/// As many as fit on a wall.
const SITES: usize = 5;
const CLIENTS: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    /// The protocol, then its choices.
    pub idea: Vec<String>,
    /// Each client, and its median write in milliseconds when nothing fails.
    pub writes: Vec<(String, Option<f64>)>,
    /// Without sites, each machine is one.
    pub sites: Vec<Site>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Site {
    pub name: String,
    pub machines: usize,
    /// Whether anybody can write once the site is lost.
    pub writes_without: Option<bool>,
}

/// `None` if the link can't be read.
pub fn solution(link: &str) -> Option<Solution> {
    let cluster = open(link).ok()?;
    let mut calm = tried(&cluster, &[]);
    let writes = cluster.clients.iter().take(CLIENTS).map(|client| {
        let median = calm.as_mut().and_then(|calm| measured(calm, &format!("write.{}.p50_ms", client.name)));
        (client.name.clone(), median)
    });
    let site = |(name, lost): (&str, Vec<NodeId>)| Site {
        name: name.to_owned(),
        machines: lost.len(),
        writes_without: tried(&cluster, &lost)
            .map(|mut run| measured(&mut run, "write.success_share") > Some(0.0)),
    };
    let sites = accidents(Trial::AnySite, &cluster).into_iter().filter(|(_, machines)| !machines.is_empty());
    Some(Solution {
        idea: idea(&cluster),
        writes: writes.collect(),
        sites: sites.take(SITES).map(site).collect(),
    })
}

/// As in the trials of a task. `None` if the run didn't get to its end.
fn tried(cluster: &Scenario, lost: &[NodeId]) -> Option<Session> {
    let mut session = Session::new(with_accident(cluster, lost)).ok()?;
    (session.advance(MEASURED[1], EVENTS) == Progress::Reached).then_some(session)
}

fn measured(run: &mut Session, name: &str) -> Option<f64> {
    Window::since(run, MEASURED[0]).value(name)?.number()
}
