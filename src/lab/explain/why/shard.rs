//! Explains why a shard doesn't serve every request, or what it has lost.

use netsplit_shards::health::State;
use netsplit_shards::health::{Cause, Condition};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};

use super::texts;
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::fault::Fault;
use crate::state::run::causes::faults::Faults;
use crate::units;

/// The most faults that an explanation shows for one shard.
const FAULTS: usize = 4;

/// `None` if the shard that owns the key is healthy.
pub(super) fn explain_shard(run: &Run, key: Key) -> Option<Finding> {
    let shards = run.shards()?;
    let shard = shards.holder(key)?;
    let health =
        run.shard_health.shards.get(shard.place).filter(|health| health.condition != Condition::Working)?;
    let (state, members, label) = (&health.state, &shard.shard.members, &shard.label);
    let role = run.shard_leader_word().unwrap_or_default();
    let running: Vec<NodeId> =
        members.iter().copied().filter(|node| run.frame.nodes[node.index()].status == Status::Up).collect();
    let keys = units::count(shard.keys.into(), texts::KEY);
    let (title, effect) = match (state.condition, state.fails) {
        (Condition::Unavailable, _) => (texts::shard_is_unavailable(label, keys), texts::SERVES_NOTHING),
        (Condition::Partial, [_, true]) => (texts::shard_is_read_only(label, keys), texts::SERVES_ONLY_READS),
        (Condition::Partial, [true, _]) => {
            (texts::shard_is_unreadable(label, keys), texts::SERVES_ONLY_WRITES)
        }
        (Condition::Partial, _) => (texts::shard_serves_partly(label), texts::SERVES_PARTLY),
        _ => (texts::shard_is_at_risk(label), texts::SERVES_WITH_FEWER),
    };
    let (needed, all) = (members.len() / 2 + 1, members.len());
    let says = match (state.cause, &running[..]) {
        _ if state.condition == Condition::AtRisk && state.is_repairing => texts::WHY_REPAIR.to_owned(),
        _ if state.condition == Condition::AtRisk => texts::WHY_AT_RISK.to_owned(),
        (Cause::NoMajority, [alone]) => {
            texts::why_not_alone(role, needed, all, run.place_name((*alone).into()))
        }
        (Cause::NoMajority, _) => texts::why_no_majority(role, needed, all),
        (Cause::Election, _) => texts::why_election(role),
        (Cause::NoLeader, _) => texts::why_no_leader(role),
        (Cause::NoBackup, _) => texts::WHY_NO_BACKUP.to_owned(),
        (Cause::NoQuorum, _) => texts::WHY_NO_QUORUM.to_owned(),
        (Cause::Down, _) => texts::WHY_DOWN.to_owned(),
        (Cause::CutOff, _) => texts::WHY_CUT_OFF.to_owned(),
        (Cause::Unstable, _) => texts::why_unstable(role),
        (Cause::Handover | Cause::Starting | Cause::None, _) => texts::WHY_HANDOVER.to_owned(),
    };
    let periods = run.shard_timeline.periods(key, run.session.now()).iter().rev();
    let since = periods.take_while(|period| period.state.condition == state.condition).last()?.from;
    let mut bars: Vec<Bar> =
        shard_faults(run, members, state).into_iter().map(|fault| Bar::of_fault(run, fault)).collect();
    bars.dedup_by(|later, earlier| earlier.step.covers(&later.step));
    let step = Step::state(run.session.now(), Fact::Told(texts::shard_does(label, effect)));
    let step = Step { place: running.first().map(|node| [(*node).into(); 2]), ..step };
    let look = if state.condition == Condition::AtRisk { Look::Stale } else { Look::Failed };
    bars.push(Bar { from: since, ..Bar::new(step, look) });
    let is_working =
        |place: usize| place != shard.place && run.shard_health.condition(place) <= Condition::AtRisk;
    let has_working = shards.shards.iter().any(|other| is_working(other.place));
    let terms =
        if has_working && state.condition > Condition::AtRisk { texts::OTHER_SHARDS_SERVE } else { "" };
    Some(Finding { title, bars, says, terms: terms.to_owned(), ..Finding::default() })
}

/// The faults on those links.
fn shard_faults(run: &Run, members: &[NodeId], state: &State) -> Vec<Fault> {
    let (faults, mut found) = (Faults::now(run), Vec::<Fault>::new());
    for [a, b] in run.shard_links(members, state).into_iter().filter(|[a, b]| !run.reaches(*a, *b)) {
        let is_new =
            |fault: &Fault| found.len() < FAULTS && found.iter().all(|known| known.kind != fault.kind);
        let fault = faults.between(a, b).filter(is_new);
        found.extend(fault);
    }
    found
}
