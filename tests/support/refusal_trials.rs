//! Checks that a refused operation never takes effect. That holds even for a protocol whose other guarantees end with retries or
//! duplicated messages, so these trials add both.

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::NodeId;
use netsplit_sim::random::{Purpose, stream};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use crate::trials::{Subject, Trial, TrialStep};

/// Returns how many updates were refused.
///
/// # Errors
/// Describes a refused operation that took effect.
pub fn trial(subject: &Subject, seed: u64) -> Result<usize, String> {
    let (mut trial, mut random) = (Trial::new(subject, seed), stream(seed, Purpose::Faults, 16, 0));
    // A coordinator that gives up just after its client has retried refuses while the retry is in progress.
    let timeout = Span::from_ms(40 + random.below(80));
    let about = (subject.about)();
    for (parameter, value) in about.parameters.iter().zip(&mut trial.parameters.values) {
        if parameter.id == "timeout" && about.id != "raft" {
            *value = timeout.0;
        }
    }
    for client in &mut trial.setup.clients {
        (client.retries, client.timeout) = (2, Span::from_ms(random.below(3) * 10) + timeout);
    }
    if random.below(2) == 0 {
        (trial.setup.network.duplicate, trial.setup.network.reorder) = (0.02, 0.2);
    }
    let nodes = trial.setup.nodes.len() as u16;
    for _ in 0..3 {
        let (node, at) = (NodeId(random.below(nodes.into()) as u16), Time(random.below(1_500_000_000)));
        let cuts = (0..nodes)
            .filter(|other| *other != node.0)
            .map(|other| Action::Cut(node.into(), NodeId(other).into()));
        trial.script.extend(cuts.map(|cut| (at, TrialStep::Act(cut))));
        trial.script.push((at + Span::from_ms(random.below(900)), TrialStep::Act(Action::HealAll)));
    }
    trial.script.sort_by_key(|(at, _)| *at);
    let cluster = trial.run(subject);
    if let Some(sentence) = refused_but_applied(&cluster) {
        return Err(format!("seed {seed}, {:?}: {sentence}", trial.parameters.values));
    }
    let updates = cluster.history().operations.iter().filter(|one| !matches!(one.call, Call::Read { .. }));
    Ok(updates.filter(|one| matches!(one.outcome, Outcome::Refused(_))).count())
}

pub(crate) fn refused_but_applied(cluster: &Cluster) -> Option<String> {
    cluster.trace().kept().iter().find_map(|event| {
        let EventKind::Visible { node, op, .. } = event.kind else { return None };
        let operation = &cluster.history().operations[op.index()];
        matches!(operation.outcome, Outcome::Refused(_)).then(|| format!("{node:?} applied {operation:?}"))
    })
}
