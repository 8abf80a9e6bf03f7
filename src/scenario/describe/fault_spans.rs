//! Derives from a script the time spans in which a fault was active.

use std::borrow::Cow;
use std::collections::BTreeSet;

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, EndpointKind};
use netsplit_sim::sites::{SiteAction, closest_neighbour, links_after_move};
use netsplit_sim::time::{Span, Time};

pub use crate::describe::impairments::Impairments;
use crate::describe::texts;
use crate::model::names::Names;
use crate::model::{Role, Scenario, StepAction};

/// Whether an action ends a fault.
pub fn is_repair(action: &Action) -> bool {
    match action {
        Action::Partition(groups) => groups.len() < 2,
        Action::Heal(..)
        | Action::HealAll
        | Action::Restart(_)
        | Action::Resume(_)
        | Action::Slow(_, 1)
        | Action::SlowDisk(_, Span::ZERO)
        | Action::SetClock(_, 0, 0)
        | Action::Lie(_, None)
        | Action::Site(_, SiteAction::Rejoin | SiteAction::BringBack) => true,
        _ => false,
    }
}

/// Whether an action starts a fault of a node or a link.
pub fn is_fault(action: &Action) -> bool {
    let is_of_faults = matches!(
        action,
        Action::Cut(..)
            | Action::CutOneWay(..)
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::Crash(_)
            | Action::CrashUnsynced(_)
            | Action::Wipe(_)
            | Action::Pause(_)
            | Action::Slow(..)
            | Action::SlowDisk(..)
            | Action::SetClock(..)
            | Action::Lie(..)
            | Action::Site(_, SiteAction::CutOff | SiteAction::Lose)
    );
    is_of_faults && !is_repair(action)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultCategory {
    Cut,
    Down,
    /// A node is paused, or slow.
    Paused,
    /// Message loss, wrong clocks and Byzantine nodes.
    Other,
}

impl FaultCategory {
    /// Its class in style sheets, and its name.
    pub fn class_and_label(self) -> (&'static str, &'static str) {
        match self {
            Self::Cut => ("cut", texts::LINKS_CUT),
            Self::Down => ("down", texts::NODE_DOWN),
            Self::Paused => ("paused", texts::NODE_PAUSED),
            Self::Other => ("odd", texts::OTHER_FAULT),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Cut,
    Down,
    Paused,
    Slow,
    SlowDisk,
    Clock,
    Lies,
    Loss,
    Duplicate,
    Reorder,
}

impl Fault {
    /// Its category, and the text that follows the endpoint's name.
    fn category_and_text(self) -> (FaultCategory, &'static str) {
        match self {
            Self::Cut => (FaultCategory::Cut, texts::LINKS_CUT),
            Self::Down => (FaultCategory::Down, texts::DOWN),
            Self::Paused => (FaultCategory::Paused, texts::PAUSED),
            Self::Slow => (FaultCategory::Paused, texts::SLOW),
            Self::SlowDisk => (FaultCategory::Paused, texts::SLOW_DISK),
            Self::Clock => (FaultCategory::Other, texts::CLOCK_SKEWED),
            Self::Lies => (FaultCategory::Other, texts::BYZANTINE),
            Self::Loss => (FaultCategory::Other, texts::MESSAGES_LOST),
            Self::Duplicate => (FaultCategory::Other, texts::MESSAGES_DUPLICATED),
            Self::Reorder => (FaultCategory::Other, texts::MESSAGES_REORDERED),
        }
    }
}

/// A span of time in which a fault was active.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultSpan {
    pub from: Time,
    /// [`Time::MAX`] if it never ends.
    pub to: Time,
    pub category: FaultCategory,
    /// The span ends when exactly this fault is repaired.
    pub fault: Fault,
    /// `None` for a fault of the network or of a link.
    pub endpoint: Option<Endpoint>,
    pub text: String,
}

/// Pass [`crate::PlayedRun::played_scenario`], so that the spans name real nodes wherever those are known.
pub fn fault_spans(scenario: &Scenario) -> Vec<FaultSpan> {
    let names = Names::of(scenario);
    let endpoints = names.endpoints();
    let mut spans = Vec::new();
    let mut tracker = CutTracker::new(scenario, &endpoints);
    let (mut began, mut links) = (Time::ZERO, Impairments::new(scenario));
    for step in &scenario.script {
        let was_cut = !tracker.cuts.is_empty();
        // Until the node is known, a repair of the old leader ends the fault of the leader.
        let each = tracker.apply(&step.action.with_roles(&|_| Some(Role::Leader.id())));
        match (was_cut, !tracker.cuts.is_empty()) {
            (false, true) => began = step.at,
            (true, false) => spans.push(cut_span(began, step.at)),
            _ => {}
        }
        each.iter().for_each(|action| track_node(&mut spans, &names, step.at, action));
        if matches!(step.action, StepAction::SetLink { .. } | StepAction::SetNetwork { .. }) {
            links.apply(&step.action);
            for (fault, excess) in links.by_fault() {
                open_or_close(&mut spans, &names, (fault, None), step.at, excess > 0.0);
            }
        }
    }
    if !tracker.cuts.is_empty() {
        spans.push(cut_span(began, Time::MAX));
    }
    spans.put_in_order_by_key(|span| (span.category, span.from));
    spans
}

/// The first cut of a link, in either direction, that is in force during a period: the index of the step that
/// began it, and when it ends.
pub fn cut_during(scenario: &Scenario, [a, b]: [Endpoint; 2], from: Time, to: Time) -> Option<(usize, Time)> {
    let endpoints = Names::of(scenario).endpoints();
    let (mut tracker, mut began) = (CutTracker::new(scenario, &endpoints), None);
    for (index, step) in scenario.script.iter().enumerate() {
        tracker.apply(&step.action.with_roles(&|_| Some(Role::Leader.id())));
        match (tracker.cuts.contains(&(a.min(b), a.max(b))), began) {
            (_, None) if step.at > to => break,
            (true, None) => began = Some(index),
            (false, Some(began)) if step.at > from => return Some((began, step.at)),
            (false, _) => began = None,
            (true, Some(_)) => {}
        }
    }
    began.map(|began| (began, Time::MAX))
}

fn cut_span(from: Time, to: Time) -> FaultSpan {
    let (trouble, what) = Fault::Cut.category_and_text();
    FaultSpan { from, to, category: trouble, fault: Fault::Cut, endpoint: None, text: what.to_owned() }
}

/// Links that are cut in at least one direction, with their ends in order.
pub type Cuts = BTreeSet<(Endpoint, Endpoint)>;

/// Follows a script step by step, and keeps the cuts among some endpoints.
pub struct CutTracker<'a> {
    /// The scenario with each endpoint at its site after the steps so far.
    placed: Cow<'a, Scenario>,
    endpoints: &'a [Endpoint],
    pub cuts: Cuts,
    /// The nodes and clients that haven't joined yet.
    absent: Vec<Endpoint>,
    /// A newcomer, its neighbour, and an endpoint that it is cut from for as long as that neighbour is.
    inherited: Vec<[Endpoint; 3]>,
}

impl<'a> CutTracker<'a> {
    pub fn new(scenario: &'a Scenario, endpoints: &'a [Endpoint]) -> Self {
        let is_absent = |one: &Endpoint| match one.kind() {
            EndpointKind::Node(id) => {
                scenario.partitioning.is_none()
                    && scenario.nodes.get(id.index()).is_some_and(|node| node.spare)
            }
            EndpointKind::Client(id) => {
                scenario.clients.get(id.index()).is_some_and(|client| client.pace.is_absent())
            }
        };
        let absent = endpoints.iter().copied().filter(is_absent).collect();
        Self { placed: Cow::Borrowed(scenario), endpoints, cuts: Cuts::new(), absent, inherited: Vec::new() }
    }

    /// The cuts that a newcomer inherits from its nearest neighbour, as it does in the simulator.
    fn arrive(&mut self, new: Endpoint) -> Vec<StepAction> {
        let (cuts, site) = (&self.cuts, self.placed.site_of(new));
        let is_cut = |a: Endpoint, b: Endpoint| cuts.contains(&(a.min(b), a.max(b)));
        let is_remote = |one| site.is_none() || self.placed.site_of(one) != site;
        let present: Vec<Endpoint> =
            self.endpoints.iter().copied().filter(|one| !self.absent.contains(one)).collect();
        let neighbour = closest_neighbour(
            &present,
            &|one| is_remote(one).then(|| self.placed.distance_km(new, one)),
            &is_cut,
        );
        let mut inherited = Vec::new();
        if let Some(neighbour) = neighbour {
            for &other in self.endpoints.iter().filter(|other| is_cut(neighbour, **other)) {
                inherited.push(StepAction::Do(Action::Cut(new, other)));
                self.inherited.push([new, neighbour, other]);
            }
        }
        self.absent.retain(|one| *one != new);
        inherited
    }

    /// Applies the next step, and returns it as actions on single nodes and links.
    pub fn apply(&mut self, step: &StepAction) -> Vec<StepAction> {
        let mut each = match *step {
            StepAction::Do(Action::Reshape(Reshape::Join(id))) if self.absent.contains(&id.into()) => {
                self.arrive(id.into())
            }
            StepAction::Do(Action::SetPace(id, _)) if self.absent.contains(&id.into()) => {
                self.arrive(id.into())
            }
            StepAction::Do(Action::Relocate(moved, site)) if self.placed.site_of(moved) != Some(site) => {
                let is_cut = |a: Endpoint, b: Endpoint| self.cuts.contains(&(a.min(b), a.max(b)));
                let links = links_after_move(moved, &self.placed.members(site), self.endpoints, &is_cut);
                self.placed.to_mut().put_at(moved, site);
                links.into_iter().map(StepAction::Do).collect()
            }
            _ => self.placed.expand_sites(step),
        };
        each.iter().for_each(|action| update_cuts(&mut self.cuts, self.endpoints, action));
        self.inherited.retain(|&[new, neighbour, other]| {
            let lasts = self.cuts.contains(&(neighbour.min(other), neighbour.max(other)));
            if !lasts {
                self.cuts.remove(&(new.min(other), new.max(other)));
            }
            lasts
        });
        for absent in &self.absent {
            self.endpoints
                .iter()
                .for_each(|other| _ = self.cuts.remove(&(*absent.min(other), *absent.max(other))));
            each.retain(|action| {
                !matches!(step, StepAction::Do(Action::Site(..))) || action.endpoints() != [*absent]
            });
        }
        each
    }
}

/// Brings the cuts among these endpoints up to date with an action: see [`Scenario::expand_sites`].
pub(crate) fn update_cuts(cuts: &mut Cuts, endpoints: &[Endpoint], action: &StepAction) {
    let StepAction::Do(action) = action else { return };
    let pair = |a: &Endpoint, b: &Endpoint| (*a.min(b), *a.max(b));
    match action {
        Action::Cut(a, b) | Action::CutOneWay(a, b) => _ = cuts.insert(pair(a, b)),
        Action::Isolate(endpoint) => {
            cuts.extend(
                endpoints.iter().filter(|other| *other != endpoint).map(|other| pair(endpoint, other)),
            );
        }
        Action::Heal(a, b) => _ = cuts.remove(&pair(a, b)),
        Action::HealAll => cuts.clear(),
        Action::Partition(groups) => {
            let group = |endpoint: &Endpoint| groups.iter().position(|group| group.contains(endpoint));
            let members: Vec<_> = groups.iter().flatten().map(|member| (member, group(member))).collect();
            for (place, (a, of_a)) in members.iter().enumerate() {
                for (b, of_b) in &members[place + 1..] {
                    if of_a == of_b {
                        cuts.remove(&pair(a, b));
                    } else {
                        cuts.insert(pair(a, b));
                    }
                }
            }
        }
        _ => {}
    }
}

fn track_node(spans: &mut Vec<FaultSpan>, names: &Names, at: Time, action: &StepAction) {
    let StepAction::Do(action) = action else { return };
    let (node, fault, begins) = match action {
        Action::Crash(node) | Action::CrashUnsynced(node) | Action::Wipe(node) => {
            // A crash also ends a pause.
            if let Some(paused) = open_span(spans, (Fault::Paused, Some((*node).into()))) {
                paused.to = at;
            }
            (node, Fault::Down, true)
        }
        Action::Restart(node) => (node, Fault::Down, false),
        Action::Pause(node) if open_span(spans, (Fault::Down, Some((*node).into()))).is_some() => return,
        Action::Pause(node) => (node, Fault::Paused, true),
        Action::Resume(node) => (node, Fault::Paused, false),
        Action::Slow(node, times) => (node, Fault::Slow, *times > 1),
        Action::SlowDisk(node, delay) => (node, Fault::SlowDisk, *delay > Span::ZERO),
        Action::SetClock(node, ahead_ns, drift_ppm) => {
            (node, Fault::Clock, *ahead_ns != 0 || *drift_ppm != 0)
        }
        Action::Lie(node, how) => (node, Fault::Lies, how.is_some()),
        _ => return,
    };
    open_or_close(spans, names, (fault, Some((*node).into())), at, begins);
}

fn open_span(spans: &mut [FaultSpan], of: (Fault, Option<Endpoint>)) -> Option<&mut FaultSpan> {
    spans.iter_mut().find(|span| span.to == Time::MAX && (span.fault, span.endpoint) == of)
}

fn open_or_close(
    spans: &mut Vec<FaultSpan>,
    names: &Names,
    of: (Fault, Option<Endpoint>),
    at: Time,
    begins: bool,
) {
    match open_span(spans, of) {
        Some(span) if !begins => span.to = at,
        None if begins => {
            let (fault, endpoint) = of;
            let (trouble, what) = fault.category_and_text();
            let text = endpoint
                .map_or_else(|| what.to_owned(), |endpoint| texts::of_node(names.endpoint(endpoint), what));
            spans.push(FaultSpan { from: at, to: Time::MAX, category: trouble, fault, endpoint, text });
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use crate::model::Step;
    use netsplit_sim::ids::NodeId;

    use super::*;

    fn scripted(steps: Vec<(u64, StepAction)>) -> Scenario {
        let script = steps.into_iter().map(|(at, action)| Step { at: Time(at), action }).collect();
        Scenario { script, ..Scenario::default() }
    }

    #[test]
    fn a_band_lasts_from_the_first_cut_to_the_last_heal() {
        let scenario = scripted(vec![
            (10, StepAction::Do(Action::Cut(NodeId(0).into(), NodeId(1).into()))),
            (20, StepAction::Do(Action::CutOneWay(NodeId(2).into(), NodeId(0).into()))),
            (30, StepAction::Do(Action::Heal(NodeId(1).into(), NodeId(0).into()))),
            (40, StepAction::Do(Action::HealAll)),
            (50, StepAction::Do(Action::Isolate(NodeId(1).into()))),
        ]);
        let spans: Vec<_> = fault_spans(&scenario).iter().map(|span| (span.from.0, span.to.0)).collect();
        assert_eq!(spans, [(10, 40), (50, u64::MAX)]);
    }

    #[test]
    fn nodes_have_their_own_bands() {
        let n2 = || NodeId(1);
        let scenario = scripted(vec![
            (5, StepAction::Do(Action::Pause(n2()))),
            (10, StepAction::Do(Action::Crash(n2()))),
            (20, StepAction::Do(Action::Restart(n2()))),
        ]);
        let spans = fault_spans(&scenario);
        let spans: Vec<_> = spans.iter().map(|span| (span.text.as_str(), span.from.0, span.to.0)).collect();
        assert_eq!(spans, [("n2 down", 10, 20), ("n2 paused", 5, 10)]);
    }

    #[test]
    fn slow_nodes_wrong_clocks_lies_and_a_bad_network_have_bands() {
        let n2 = || NodeId(1);
        let loss = |share| StepAction::SetNetwork {
            quality: crate::model::Overrides { loss: Some(share), ..Default::default() },
        };
        let clock = |ahead_ns| StepAction::Do(Action::SetClock(n2(), ahead_ns, 0));
        let lie = Some(netsplit_sim::action::Lie::TwoFaced);
        let scenario = scripted(vec![
            (1, StepAction::Do(Action::Slow(n2(), 10))),
            (2, clock(5)),
            (3, StepAction::Do(Action::Lie(n2(), lie))),
            (4, loss(0.2)),
            (5, loss(0.3)),
            (6, loss(0.0)),
            (7, StepAction::Do(Action::Slow(n2(), 1))),
            (8, clock(0)),
            (9, StepAction::Do(Action::Wipe(n2()))),
            (10, StepAction::Do(Action::Restart(n2()))),
        ]);
        let spans = fault_spans(&scenario);
        let spans: Vec<_> = spans.iter().map(|span| (span.text.as_str(), span.from.0, span.to.0)).collect();
        let for_ever = u64::MAX;
        assert_eq!(
            spans,
            [
                ("n2 down", 9, 10),
                ("n2 slow", 1, 7),
                ("n2 clock skewed", 2, 8),
                ("n2 Byzantine", 3, for_ever),
                ("messages lost", 4, 6)
            ]
        );
    }
}
