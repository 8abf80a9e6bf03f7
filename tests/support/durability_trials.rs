//! Checks that `no-lost-writes` can be trusted: if it holds at some moment, then repairing every fault and playing on loses
//! none of the writes so far. That is so for any settings, so these trials add faults that the contract doesn't cover.

use netsplit_scenario::metrics::lost_writes::{LostWrites, WritesAtRisk, is_acknowledged};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::frame::Frame;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Fault;
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::time::{Span, Time};

use crate::trials::{Subject, Trial, TrialStep};
use crate::{membership_trials, sharded_trials};

const FAULTS_END: Time = Time(2_500_000_000);
/// How many moments of a run are checked.
const MOMENTS: usize = 5;
/// How long the repaired cluster plays on.
const AFTERMATH: Span = Span::from_s(2);

/// How many moments had each result.
#[derive(Clone, Copy, Debug, Default)]
pub struct Moments {
    pub held: usize,
    pub at_risk: usize,
}

/// Every protocol by itself, with each sharding scheme, and with a controller.
#[must_use]
pub fn subjects() -> Vec<(String, Subject)> {
    let plain =
        netsplit_protocols::ALL.iter().map(|entry| ((entry.about)().id.to_owned(), Subject::from(entry)));
    plain.chain(sharded_trials::subjects()).chain(membership_trials::subjects()).collect()
}

/// # Errors
/// Describes a write that was lost even though the check held.
pub fn trial(subject: &Subject, seed: u64) -> Result<Moments, String> {
    let mut random = stream(seed, Purpose::Faults, 17, 0);
    let mut trial = Trial::new(subject, seed);
    add_faults(&mut trial, &mut random);
    let mut moments: Vec<Time> = (0..MOMENTS).map(|_| moment(&trial, &mut random)).collect();
    moments.sort();

    let mut cluster = trial.build(subject);
    let mut script = trial.script.iter().peekable();
    let mut at_risk = WritesAtRisk::default();
    let mut counts = Moments::default();
    for moment in moments {
        while let Some((at, step)) = script.next_if(|(at, _)| *at <= moment) {
            cluster.run_until(*at, u64::MAX);
            for action in step.actions(&cluster) {
                cluster.act(&action);
            }
        }
        cluster.run_until(moment, u64::MAX);
        let lost = lost(&cluster);
        if !lost.discarded.is_empty() {
            break;
        }
        at_risk.update(&cluster, &frame(&cluster), &lost);
        let failure =
            |what: String| format!("seed {seed}, at {moment:?}, {:?}: {what}", trial.parameters.values);
        let mut afresh = WritesAtRisk::default();
        afresh.update(&cluster, &frame(&cluster), &lost);
        if afresh.risks != at_risk.risks {
            return Err(failure("the result depends on when it was asked for before".to_owned()));
        }
        if !at_risk.risks.is_empty() {
            counts.at_risk += 1;
        } else if let Some(op) = lost_after_repair(&cluster, &trial) {
            return Err(failure(format!("{:?} is lost", cluster.history().operations[op.index()])));
        } else {
            counts.held += 1;
        }
    }
    Ok(counts)
}

/// Half of the moments closely follow a step, because its consequences don't show yet.
fn moment(trial: &Trial, random: &mut Random) -> Time {
    if random.below(2) == 0 {
        return Time(random.below(FAULTS_END.0));
    }
    let steps = trial.script.partition_point(|(at, _)| *at < FAULTS_END);
    let (at, _) = trial.script[random.below(steps as u64) as usize];
    at + Span::from_ms(random.below(60))
}

fn add_faults(trial: &mut Trial, random: &mut Random) {
    let kinds = [Fault::Cut, Fault::Crash, Fault::UnsyncedCrash, Fault::Wipe, Fault::ClockSkew];
    let faults = kinds.map(|fault| FaultRate { fault, per_minute: 90.0 * random.unit(), nodes: None });
    let plan = FaultPlan {
        seed: random.bits(),
        faults: faults.into_iter().filter(|_| random.below(2) == 0).collect(),
        lasting: Span::from_ms(100 + random.below(900)),
        from: Time::ZERO,
        until: FAULTS_END,
    };
    let actions = plan.actions(&trial.setup);
    trial.script.extend(actions.into_iter().map(|(at, action)| (at, TrialStep::Act(action))));
    let attack = if random.below(2) == 0 { TrialStep::IsolateLeader } else { TrialStep::CrashLeader };
    trial.script.push((Time(random.below(FAULTS_END.0)), attack));
    trial.script.sort_by_key(|(at, _)| *at);
}

/// One of the writes so far that is discarded, or on no disk, once every fault is repaired.
fn lost_after_repair(before: &Cluster, trial: &Trial) -> Option<OpId> {
    let mut cluster = before.clone();
    let nodes = || (0..trial.setup.nodes.len() as u16).map(NodeId);
    let mut repairs = vec![Action::HealAll, Action::SetNetwork(trial.setup.network)];
    repairs.extend(TrialStep::ReleaseHeld.actions(&cluster));
    for node in nodes() {
        repairs.extend([Action::Restart(node), Action::Resume(node), Action::Lie(node, None)]);
        repairs.extend([Action::Slow(node, 1), Action::SlowDisk(node, Span::ZERO)]);
    }
    repairs.iter().for_each(|action| cluster.act(action));
    cluster.run_until(cluster.now() + AFTERMATH, u64::MAX);

    let writes = before.history().operations.iter().filter(|operation| is_acknowledged(operation));
    // A replica that merges values needs only the latest write. A log has to keep them all.
    let merges = frame(before)
        .nodes
        .iter()
        .any(|node| node.replica.merges_by_timestamp || node.replica.forgets_deletes);
    let writes: Vec<OpId> =
        writes.filter(|write| !(merges && is_replaced(write, before))).map(|write| write.id).collect();
    let on_no_disk = nodes().fold(writes.clone(), |writes, node| cluster.lacks_among(node, &writes));
    let mut discarded = lost(&cluster).discarded.into_iter().map(|write| write.op);
    discarded.find(|op| writes.contains(op)).or(on_no_disk.first().copied())
}

/// Whether a later write with a newer version has taken this one's place.
fn is_replaced(write: &Operation, cluster: &Cluster) -> bool {
    let replaces = |later: &Operation| {
        is_acknowledged(later)
            && later.call.key() == write.call.key()
            && later.invoked_event > write.returned_event
            && later.version > write.version
    };
    cluster.history().operations[write.id.index()..].iter().any(replaces)
}

fn lost(cluster: &Cluster) -> LostWrites {
    let mut lost = LostWrites::default();
    lost.update(cluster);
    lost
}

fn frame(cluster: &Cluster) -> Frame {
    let mut frame = Frame::default();
    cluster.frame(&mut frame);
    frame
}
