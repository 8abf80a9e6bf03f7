//! Says what limits throughput, and whether adding a node has helped.

use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::metrics::meters::throughput::Throughput;
use netsplit_scenario::model::StepAction;
use netsplit_shards::load::bottleneck::Bottleneck;
use netsplit_shards::load::bottleneck::Cause;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::NodeId;

use super::claim::Claim;
use super::sharding_code::SHARDING;
use super::{Status, Tone, texts};
use crate::results::meters::throughput;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::overload::Overload;
use crate::units;

/// The last change to the cluster, and its effect.
struct Effect {
    /// Such as `Adding n5`.
    change: String,
    added: Option<NodeId>,
    before: Throughput,
    now: Throughput,
    /// Whether a client waits for each response, so that a faster cluster is also offered more requests.
    has_closed_loop: bool,
}

impl Effect {
    /// Open-loop clients set the rate themselves, so unless the lower rate fell short of theirs, a difference is chance.
    fn has_changed_throughput(&self) -> bool {
        let lower = if self.now.served < self.before.served { &self.now } else { &self.before };
        self.now.differs_from(&self.before) && (self.has_closed_loop || lower.falls_short())
    }
}

/// `None` during a fault, and unless a node is overloaded or a change has just affected throughput. `other` is the status
/// that it would replace.
pub(super) fn status(run: &mut Run, other: Option<&Status>) -> Option<Status> {
    let now = run.session.now();
    let is_worse = other.is_some_and(|other| matches!(other.tone, Tone::Lost | Tone::Stale));
    if is_worse || run.frame.leaderless.is_some() || Faults::during(run, now, now).start().is_some() {
        return None;
    }
    match SHARDING.get() {
        Some(code) => (code.explain_load)(run, other),
        // Until the analysis has loaded, the other sentences would blame something else.
        None => run
            .has_overloaded_node()
            .then(|| Status::new(Tone::Failed, texts::A_NODE_IS_OVERLOADED).claiming(Claim::Outage)),
    }
}

pub(super) fn explain(run: &mut Run, other: Option<&Status>) -> Option<Status> {
    let effect = effect(run);
    let Some(overload) = run.overload() else {
        let is_calm = |effect: &Effect| {
            other.is_none() || effect.has_changed_throughput() && run.account.unserved_clients() == 0
        };
        return Some(
            without_overload(run, &effect.filter(is_calm)?)?.about(other.and_then(|other| other.why)),
        );
    };
    let refused = run.load.nodes[overload.bottleneck.node.index()].first_refused;
    let why = refused.map(Subject::Unserved).or(other.and_then(|other| other.why));
    let (tone, text, detail) = match effect {
        Some(effect) if effect.has_changed_throughput() => {
            (Tone::Plain, difference(&effect), texts::still_overloaded(&overload.reason))
        }
        Some(Effect { change, added: Some(node), .. }) => {
            let is_empty = overload.bottleneck.without_shard == Some(node);
            let reason = if is_empty { texts::IT_HAS_NO_SHARD } else { &overload.reason };
            (Tone::Failed, texts::didnt_help(change, reason), overload.advice.clone())
        }
        // The black button tries shards and more nodes. “Why?” still has the advice.
        _ if overload.needs_scaling => (Tone::Failed, limit(run, &overload), String::new()),
        _ => (Tone::Failed, limit(run, &overload), overload.advice.clone()),
    };
    Some(Status { detail, why, ..Status::new(tone, text).claiming(Claim::Outage) })
}

fn limit(run: &Run, Overload { bottleneck, reason, .. }: &Overload<'_>) -> String {
    let is_alone = matches!(bottleneck.cause, Cause::HotShard { has_replicas: false, .. });
    match potential_throughput(run, bottleneck).filter(|_| is_alone) {
        Some(rate) => texts::could_serve(bottleneck.members, rate, reason),
        None => texts::is_overloaded(reason),
    }
}

fn difference(Effect { change, before, now, .. }: &Effect) -> String {
    let [from, to] = [before.served, now.served].map(units::grouped);
    if now.served > before.served {
        texts::raised(change, from, to)
    } else {
        texts::lowered(change, from, to)
    }
}

fn without_overload(run: &Run, effect: &Effect) -> Option<Status> {
    let text = if effect.has_changed_throughput() {
        difference(effect)
    } else if effect.added.is_some() && !effect.before.has_failures && !effect.now.has_failures {
        texts::had_enough(&effect.change)
    } else {
        return None;
    };
    let detail = texts::busiest_node(units::rounded_percent(run.load.busiest(), 0));
    Some(Status { detail, ..Status::new(Tone::Plain, text) })
}

/// `None` until the keys have moved and the meter has measured the result.
fn effect(run: &mut Run) -> Option<Effect> {
    let (recent, before) = throughput::settled_windows(run)?;
    if run.shard_map().is_some_and(|map| !map.moves.is_empty()) {
        return None;
    }
    let now = run.session.now();
    let measure = |run: &mut Run, window: Window| Throughput::of(&run.session.requests(window), window, now);
    let name = |node: NodeId| run.node_name(node);
    let last = run.last_change();
    let (change, added) = match run.session.scenario().script.iter().rfind(|step| step.at == last)?.action {
        StepAction::Do(Action::Reshape(Reshape::Join(node))) => (texts::adding(name(node)), Some(node)),
        StepAction::Do(Action::Reshape(Reshape::Leave(node))) => (texts::removing(name(node)), None),
        StepAction::Do(Action::Reshape(Reshape::Split(_))) => (texts::THE_SPLIT.to_owned(), None),
        StepAction::Do(Action::Reshape(Reshape::Assign(..) | Reshape::Shift(..))) => {
            (texts::THE_MOVE.to_owned(), None)
        }
        _ => return None,
    };
    let before = measure(run, before?);
    let has_closed_loop = run.paces_before(now).iter().any(|pace| pace.waits());
    Some(Effect { change, added, before, now: measure(run, recent), has_closed_loop })
}

/// The rate that the cluster would serve if every member served as much as its overloaded node does, such as `1,000`.
fn potential_throughput(run: &Run, bottleneck: &Bottleneck) -> Option<String> {
    let load = &run.load.nodes[bottleneck.node.index()];
    let rate = bottleneck.members as f64 * load.served / load.busy.filter(|busy| *busy > 0.0)?;
    let is_more = rate > 1.1 * run.load.nodes.iter().map(|node| node.served).sum::<f64>();
    // Two significant digits, because it is an estimate.
    let unit = libm::pow(10.0, libm::floor(libm::log10(rate.max(10.0))) - 1.0);
    is_more.then(|| units::grouped(libm::round(rate / unit) * unit))
}
