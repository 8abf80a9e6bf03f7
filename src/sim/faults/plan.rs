//! Generates random faults as ordinary actions. The user chooses their kinds, their rates and their mean
//! duration. A seed determines when and where each fault occurs, and how long it lasts. The lab offers these
//! plans, and the tests use them to check every protocol's contract.
//!
//! For nodes with a mean time between failures and a mean time to repair, see [`super::random_failures`].

use crate::action::{Action, Lie};
use crate::collections::sorting::InOrder;
use crate::ids::{ClientId, Endpoint, NodeId};
use crate::protocol::Fault;
use crate::random::{Purpose, Random, stream};
use crate::setup::{LinkQuality, Setup};
use crate::sites::{SiteAction, site_of};
use crate::time::{Span, Time};

/// A plan of random faults. Everything is repaired at `until`.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultPlan {
    /// The seed of the faults. It is separate from the run's seed, so that either can vary without the other.
    pub seed: u64,
    pub faults: Vec<FaultRate>,
    /// The mean duration of a fault. Durations are exponentially distributed.
    pub lasting: Span,
    /// Faults start after this time.
    pub from: Time,
    /// Every remaining fault is repaired at this time.
    pub until: Time,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FaultRate {
    /// This is never [`Fault::Retry`], because retries are up to the clients.
    pub fault: Fault,
    /// The mean rate in the whole cluster. The intervals between faults are exponentially distributed.
    pub per_minute: f64,
    /// The maximum number of distinct nodes that this fault affects, or `None` for no limit. It doesn't apply
    /// to message loss, duplication and reordering.
    pub nodes: Option<u16>,
}

/// The maximum number of faults of one kind in a plan. It is far more than a person could follow.
pub const MOST_FAULTS: usize = 500;

impl FaultPlan {
    /// The plan's actions, sorted by time. Every fault ends by `until`.
    pub fn actions(&self, setup: &Setup) -> Vec<(Time, Action)> {
        let mut actions = Vec::new();
        for rate in &self.faults {
            // Each kind has its own random stream, so adding or removing a kind doesn't change the others.
            let mut random = stream(self.seed, Purpose::Faults, rate.fault as u16, 1);
            let most = rate.nodes.unwrap_or(u16::MAX);
            let victims = Victims::draw(&mut random, setup.nodes.len() as u16, most);
            let mut at = self.from;
            for _ in 0..MOST_FAULTS {
                let gap = if rate.per_minute > 0.0 { 60_000.0 / rate.per_minute } else { break };
                at += Span::from_ms_f64(random.exponential(gap));
                if at >= self.until {
                    break;
                }
                let lasts = Span::from_ms_f64(random.exponential(self.lasting.as_ms()));
                let ends = (at + lasts).min(self.until);
                if let Some((begin, end)) = fault(rate.fault, &mut random, setup, &victims) {
                    actions.push((at, begin));
                    actions.extend(end.into_iter().map(|action| (ends, action)));
                }
            }
        }
        actions.put_in_order_by_key(|(at, _)| *at);
        actions
    }
}

/// Draws a fault of this kind at this node. Returns the action that starts it, and the actions that end it.
pub fn fault_at_node(
    kind: Fault,
    node: NodeId,
    random: &mut Random,
    setup: &Setup,
) -> Option<(Action, Vec<Action>)> {
    fault(kind, random, setup, &Victims(vec![node]))
}

struct Victims(Vec<NodeId>);

impl Victims {
    fn draw(random: &mut Random, nodes: u16, most: u16) -> Self {
        let mut all: Vec<NodeId> = (0..nodes).map(NodeId).collect();
        for i in (1..all.len()).rev() {
            all.swap(i, random.below(i as u64 + 1) as usize);
        }
        all.truncate(usize::from(most));
        Self(all)
    }

    fn one(&self, random: &mut Random) -> Option<NodeId> {
        (!self.0.is_empty()).then(|| self.0[random.below(self.0.len() as u64) as usize])
    }
}

/// Returns the action that starts a fault, and the actions that end it, or `None` if the fault has no
/// possible target.
fn fault(
    fault: Fault,
    random: &mut Random,
    setup: &Setup,
    victims: &Victims,
) -> Option<(Action, Vec<Action>)> {
    let share = 0.02 + random.unit() * 0.25;
    let worse = |quality: LinkQuality| match fault {
        Fault::Loss => Some(LinkQuality { loss: share, ..quality }),
        Fault::Duplication => Some(LinkQuality { duplicate: share, ..quality }),
        Fault::Reordering => Some(LinkQuality { reorder: share, ..quality }),
        _ => None,
    };
    if let Some(quality) = worse(setup.network) {
        // The fault affects the whole network. But that would overwrite the settings of individual links, so
        // if there are any, it affects one of those links instead.
        if setup.links.is_empty() {
            return Some((Action::SetNetwork(quality), vec![Action::SetNetwork(setup.network)]));
        }
        let link = setup.links[random.below(setup.links.len() as u64) as usize];
        let begin = Action::SetLink(link.a, link.b, worse(link.quality)?);
        return Some((begin, vec![Action::SetLink(link.a, link.b, link.quality)]));
    }
    if fault == Fault::Retry {
        return None;
    }
    let node = victims.one(random)?;
    // A whole site may fail only if every node is a possible victim.
    let has_all_nodes = victims.0.len() == setup.nodes.len();
    let site = site_of(&setup.sites, &setup.nodes, &setup.clients, node.into());
    if let Some(site) = site.filter(|_| has_all_nodes && random.below(3) == 0) {
        let both = |begin, end| Some((Action::Site(site, begin), vec![Action::Site(site, end)]));
        match fault {
            Fault::Cut => return both(SiteAction::CutOff, SiteAction::Rejoin),
            Fault::Crash => return both(SiteAction::Lose, SiteAction::BringBack),
            _ => {}
        }
    }
    let setup_of_node = &setup.nodes[node.index()];
    let (skew, drift) = (setup_of_node.clock_skew_ns, setup_of_node.clock_drift_ppm);
    let reset = Action::SetClock(node, skew, drift);
    let (begin, end) = match fault {
        Fault::Cut if random.below(3) == 0 => {
            let groups = halves(random, setup, node.into())?;
            let heal = groups[0].iter().flat_map(|&a| groups[1].iter().map(move |&b| Action::Heal(a, b)));
            let heal = heal.collect();
            return Some((Action::Partition(groups), heal));
        }
        Fault::Cut if random.below(2) == 0 => {
            let others = endpoints(setup).into_iter().filter(|&endpoint| endpoint != node.into());
            let heal = others.map(|other| Action::Heal(node.into(), other)).collect();
            return Some((Action::Isolate(node.into()), heal));
        }
        Fault::Cut | Fault::OneWayCut => {
            let others: Vec<Endpoint> =
                endpoints(setup).into_iter().filter(|&endpoint| endpoint != node.into()).collect();
            if others.is_empty() {
                return None;
            }
            let other = others[random.below(others.len() as u64) as usize];
            let heal = Action::Heal(node.into(), other);
            match (fault, random.below(2)) {
                (Fault::Cut, _) => (Action::Cut(node.into(), other), heal),
                (_, 0) => (Action::CutOneWay(node.into(), other), heal),
                _ => (Action::CutOneWay(other, node.into()), heal),
            }
        }
        Fault::Crash => (Action::Crash(node), Action::Restart(node)),
        Fault::UnsyncedCrash => (Action::CrashUnsynced(node), Action::Restart(node)),
        Fault::Wipe => (Action::Wipe(node), Action::Restart(node)),
        Fault::Pause => (Action::Pause(node), Action::Resume(node)),
        Fault::Slow => (Action::Slow(node, 2 + random.below(30) as u32), Action::Slow(node, 1)),
        Fault::ClockSkew => {
            let ahead_ns = random.below(1_000_000_000) as i64 - 500_000_000;
            (Action::SetClock(node, ahead_ns, drift), reset)
        }
        Fault::ClockDrift => {
            let drift_ppm = random.below(400_000) as i32 - 200_000;
            (Action::SetClock(node, skew, drift_ppm), reset)
        }
        Fault::Lie => {
            let lie = Lie::ALL[random.below(Lie::ALL.len() as u64) as usize];
            (Action::Lie(node, Some(lie)), Action::Lie(node, None))
        }
        Fault::Loss | Fault::Duplication | Fault::Reordering | Fault::Retry => return None,
    };
    Some((begin, vec![end]))
}

fn endpoints(setup: &Setup) -> Vec<Endpoint> {
    let nodes = (0..setup.nodes.len()).map(|n| Endpoint::from(NodeId(n as u16)));
    nodes.chain((0..setup.clients.len()).map(|c| Endpoint::from(ClientId(c as u16)))).collect()
}

/// Splits the endpoints at random into two non-empty groups. If they all land in one group, `alone` moves to
/// the other.
fn halves(random: &mut Random, setup: &Setup, alone: Endpoint) -> Option<Vec<Vec<Endpoint>>> {
    let mut groups = vec![Vec::new(), Vec::new()];
    for endpoint in endpoints(setup) {
        groups[random.below(2) as usize].push(endpoint);
    }
    if let Some(empty) = groups.iter().position(Vec::is_empty) {
        groups[1 - empty].retain(|&endpoint| endpoint != alone);
        groups[empty].push(alone);
    }
    groups.iter().all(|side| !side.is_empty()).then_some(groups)
}
