//! Fits a scenario's faults into the comparison's schedule.
//!
//! The faults are those of the last period with a cut, a crash or a pause, without the repairs that ended it. They keep their order,
//! and are squeezed into two seconds if necessary.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::fault_spans::{self, Fault, FaultSpan, fault_spans};
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Client, Home, Role, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};

use super::{WINDOW, texts};

/// The most time between the first fault and the last, which is at the start of the window.
const LEAD_IN: Span = Span::from_s(2);
/// The window includes its end, so the repairs come just after it.
const REPAIRED: Time = Time(WINDOW.to.0 + 1_000_000);

fn spans(base: &Scenario, steps: &[Step]) -> Vec<FaultSpan> {
    let mut spans = fault_spans(&Scenario { script: steps.to_vec(), ..base.clone() });
    spans.retain(|span| span.from < span.to);
    spans
}

fn is_repair(step: &Step) -> bool {
    matches!(&step.action, StepAction::Do(action) if fault_spans::is_repair(action)) && !is_condition(step)
}

/// Whether a step changes how a running node behaves, rather than beginning or ending an outage.
fn is_condition(step: &Step) -> bool {
    matches!(
        step.action,
        StepAction::Do(Action::SetClock(..) | Action::Slow(..) | Action::SlowDisk(..) | Action::Lie(..))
    )
}

/// The latest outage, and the nodes' final conditions. If endpoints have changed sites, all steps happen at the same instant,
/// because the earlier cuts don't fit the final map.
pub(super) fn schedule(
    base: &Scenario,
    steps: Vec<Step>,
    has_relocation: bool,
    notes: &mut Vec<String>,
) -> Vec<Step> {
    let count = |steps: &[Step]| steps.iter().filter(|step| !is_repair(step)).count();
    let all = count(&steps);
    let (conditions, others): (Vec<Step>, Vec<Step>) = steps.into_iter().partition(is_condition);
    let mut steps = latest_outage(base, others);
    let (first, last) =
        steps.first().zip(steps.last()).map(|(first, last)| (first.at, last.at)).unwrap_or_default();
    let speed_up = if has_relocation { u64::MAX } else { last.since(first).0.div_ceil(LEAD_IN.0).max(1) };
    for step in &mut steps {
        step.at = Time(WINDOW.from.0 - last.since(step.at).0 / speed_up);
    }
    if spans(base, &conditions).iter().any(|span| span.to == Time::MAX) {
        steps.extend(conditions.into_iter().map(|step| Step { at: WINDOW.from, ..step }));
    }
    notes.extend((count(&steps) < all).then(|| texts::SKIPS_EARLIER_FAULTS.to_owned()));
    steps
}

/// The steps of the last period with a cut, a crash or a pause, without the repairs that ended it.
fn latest_outage(base: &Scenario, mut steps: Vec<Step>) -> Vec<Step> {
    let spans = spans(base, &steps);
    let Some(end) = spans.iter().map(|span| span.to).max() else { return Vec::new() };
    let mut start = spans.iter().map(|span| span.from).max().unwrap_or(end);
    while let Some(span) = spans.iter().find(|span| span.from < start && start < span.to) {
        start = span.from;
    }
    steps.retain(|step| (start..end).contains(&step.at));
    steps.drain(..steps.iter().take_while(|step| is_repair(step)).count());
    while end < Time::MAX && steps.last().is_some_and(is_repair) {
        steps.pop();
    }
    steps
}

/// A node's site, unless it has all the nodes.
pub(super) fn separate_site(base: &Scenario, node: NodeId) -> Option<SiteId> {
    base.site_of(node.into()).filter(|site| base.nodes_at(*site).count() < base.nodes.len())
}

/// The clients whose home a node is, unless that is all of them. The other side would then have no client to serve, so
/// instead they keep all of their links.
pub(super) fn clients_cut_off_with(base: &Scenario, node: NodeId) -> Vec<Endpoint> {
    let present =
        || (0..).map(ClientId).zip(&base.clients).filter(|(_, client)| !client.pace.sends_nothing());
    let is_at_home = |(id, client): &(ClientId, &Client)| match client.home {
        Home::Node(home) => home == node,
        Home::RoundRobin => false,
        Home::Nearest => {
            let km = |other: &NodeId| base.distance_km((*id).into(), (*other).into());
            (0..base.nodes.len() as u16).map(NodeId).min_by(|a, b| km(a).total_cmp(&km(b))) == Some(node)
        }
    };
    let own: Vec<Endpoint> = present().filter(is_at_home).map(|(id, _)| id.into()).collect();
    if own.len() < present().count() { own } else { Vec::new() }
}

pub(super) fn cut_off(base: &Scenario, node: NodeId) -> Step {
    let action = match separate_site(base, node) {
        Some(site) => Action::Site(site, SiteAction::CutOff),
        None => {
            let (clients, mut others) = (clients_cut_off_with(base, node), Names::of(base).endpoints());
            others.retain(|end| match end.node() {
                Some(other) => other != node,
                None => !clients.is_empty() && !clients.contains(end),
            });
            Action::Partition(vec![[node.into()].into_iter().chain(clients).collect(), others])
        }
    };
    Step { at: WINDOW.from, action: StepAction::Do(action) }
}

/// The steps that reconnect the replicas after the window.
pub(super) fn repairs(base: &Scenario, faults: &[Step]) -> Vec<Step> {
    let repair = |span: FaultSpan| {
        let node = span
            .endpoint
            .and_then(|one| if Role::of(one).is_some() { Some(Role::OldLeader.id()) } else { one.node() });
        let action = match span.fault {
            Fault::Cut => Action::HealAll,
            Fault::Down => Action::Restart(node?),
            Fault::Paused => Action::Resume(node?),
            _ => return None,
        };
        (span.to == Time::MAX).then_some(Step { at: REPAIRED, action: StepAction::Do(action) })
    };
    spans(base, faults).into_iter().filter_map(repair).collect()
}
