//! Injects planned faults into a run: it waits for each fault's trigger, picks the target, and records the
//! resulting step.

use netsplit_scenario::model::Step;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::faults::plan::fault_at_node;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, Key, MessageId, NodeId, SiteId};
use netsplit_sim::observe::activity::ActivityKind;
use netsplit_sim::protocol::Fault;
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Span;
use netsplit_sim::trace::{EventKind, RESPONSE};

use super::{PlannedFault, Target, Trigger, one_of};
use crate::fault_search::{EVENTS, FaultSearcher, FaultType};

/// Kinds of event are numbered. A message's kind is its label, and a note's kind is its index plus this
/// offset.
const NOTES: usize = 256;

pub(super) struct Injector<'a> {
    searcher: &'a FaultSearcher,
    pub(super) session: Session,
    pub(super) steps: Vec<(Step, PlannedFault)>,
    /// The actions that would repair the faults that are still in effect.
    repairs: Vec<Action>,
    /// The type and the target of each fault so far, in order.
    victims: Vec<(FaultType, NodeId)>,
    /// The number of occurrences of each kind of event, and the number of trace events that have been
    /// counted.
    seen: ([u32; 2 * NOTES], usize),
}

impl<'a> Injector<'a> {
    pub(super) fn new(searcher: &'a FaultSearcher, session: Session) -> Self {
        Self {
            searcher,
            session,
            steps: Vec::new(),
            repairs: Vec::new(),
            victims: Vec::new(),
            seen: ([0; 2 * NOTES], 0),
        }
    }

    fn events_left(&self) -> u64 {
        EVENTS.saturating_sub(self.session.cluster().totals().events)
    }

    pub(super) fn wait(&mut self, span: Span) {
        if self.events_left() > 0 {
            self.session.advance(self.session.now() + span, self.events_left());
            // If the event budget ran out, this finishes the current instant, and the run ends there.
            self.session.seek(self.session.now(), u64::MAX);
        }
    }

    pub(super) fn inject(&mut self, planned: &PlannedFault) {
        self.wait(planned.wait);
        let actor = self.watch_for(planned.trigger);
        self.wait(planned.delay);
        let random = &mut stream(planned.seed, Purpose::Hunt, 0, 0);
        let Some(fault_type) = planned.fault_type else {
            if !self.repairs.is_empty() {
                let repair = self.repairs.remove(random.below(self.repairs.len() as u64) as usize);
                self.act(repair, *planned);
            }
            return;
        };
        let mut frame = Frame::default();
        self.session.frame(&mut frame);
        let node = self.victim(fault_type, planned.target, actor, &frame, random);
        let injected = match fault_type {
            FaultType::Fault(fault) => self.fault(fault, node, planned.isolates, &frame, random),
            FaultType::ByHand => self.operator_action(node, &frame, random).map(|action| (action, None)),
        };
        if let Some((action, repair)) = injected {
            self.victims.push((fault_type, node));
            self.act(action, *planned);
            self.repairs.extend(repair.filter(|repair| !self.repairs.contains(repair)));
        }
    }

    /// Repairs every remaining fault, unless the run would then have more than `most` steps. Returns whether
    /// it repaired anything.
    pub(super) fn repair_all(&mut self, most: usize) -> bool {
        let planned = PlannedFault::repair(self.searcher.timescales.longest());
        let repairs = std::mem::take(&mut self.repairs);
        let fits = !repairs.is_empty() && self.steps.len() + repairs.len() <= most;
        if fits {
            repairs.into_iter().for_each(|repair| self.act(repair, planned));
        }
        fits
    }

    /// Stops the clients. It also limits each client's number of operations in `start`, so that a replay
    /// needs no extra steps to stop them.
    pub(super) fn stop_clients(&mut self, start: &mut Scenario) {
        for (id, client) in (0..).map(ClientId).zip(&mut start.clients) {
            let history = self.session.cluster().history();
            let alone = history.operations.iter().filter(|one| one.client == id && one.query.is_none());
            let queries = history.queries.iter().filter(|one| one.client == id);
            match alone.count() + queries.count() {
                0 if client.pace.is_absent() => {}
                // A limit of 0 means no limit.
                0 => client.pace = Pace::Silent,
                started => client.operations = Some(started as u32),
            }
            let _ = self.session.edit().act(Action::SetPace(id, Pace::Silent));
        }
    }

    fn act(&mut self, action: Action, planned: PlannedFault) {
        if self.session.edit().act(action).is_ok() {
            let now = self.session.now();
            let step = self.session.scenario().script.iter().rfind(|step| step.at <= now);
            self.steps.extend(step.map(|step| (step.clone(), planned)));
        }
    }

    /// Advances the run until the trigger occurs, and returns the node that caused it. It gives up after
    /// twice the longest timescale.
    fn watch_for(&mut self, trigger: Trigger) -> Option<NodeId> {
        let has_disks = self.session.scenario().nodes.iter().any(|node| node.fsync > Span::ZERO);
        let trigger = if trigger == Trigger::Flush && !has_disks { Trigger::Write } else { trigger };
        let mut passed = Vec::new();
        let mut first_after = |passes: u8, events: Vec<(usize, NodeId)>| {
            events.into_iter().find_map(|(kind, node)| {
                if !passed.contains(&kind) {
                    passed.push(kind);
                }
                (passed.len() > usize::from(passes)).then_some(node)
            })
        };
        let end = self.session.now() + self.searcher.timescales.longest() * 2;
        self.rare_events();
        while trigger != Trigger::Any && self.events_left() > 0 && self.session.now() < end {
            let cluster = self.session.cluster();
            let (events, steps) = (cluster.trace().len(), cluster.activity().nodes.end());
            if !self.session.step() {
                break;
            }
            let cluster = self.session.cluster();
            let mut new = cluster.trace().since(events).iter().map(|event| event.kind);
            let actor = match trigger {
                Trigger::Any => None,
                Trigger::Write => {
                    new.find_map(
                        |kind| if let EventKind::Visible { node, .. } = kind { Some(node) } else { None },
                    )
                }
                Trigger::Response => new.find_map(|kind| {
                    if let EventKind::Sent { from, label: RESPONSE, .. } = kind { from.node() } else { None }
                }),
                Trigger::Flush => cluster
                    .activity()
                    .nodes
                    .since(steps)
                    .iter()
                    .find(|step| matches!(step.what, ActivityKind::Flushing { .. }))
                    .map(|step| step.node),
                Trigger::RareEvent(passes) => first_after(passes, self.rare_events()),
                Trigger::RareUnicast(passes) => {
                    let mut rare = self.rare_events();
                    rare.retain(|(kind, _)| *kind < NOTES);
                    if rare.len() == 1 { first_after(passes, rare) } else { None }
                }
            };
            if actor.is_some() {
                return actor;
            }
        }
        None
    }

    /// Counts the new events. For each one of a rare kind, it returns the kind and the node that caused it.
    fn rare_events(&mut self) -> Vec<(usize, NodeId)> {
        let (trace, (counts, known)) = (self.session.cluster().trace(), &mut self.seen);
        let few = (4 * self.session.scenario().nodes.len()).max(trace.len() / 200) as u32;
        let mut rare = Vec::new();
        for event in trace.since(*known) {
            let (kind, node) = match event.kind {
                EventKind::Sent { from, to, label, .. } if to.node().is_some() => {
                    (usize::from(label), from.node())
                }
                EventKind::Noted { node, note } => (NOTES + usize::from(note), Some(node)),
                _ => continue,
            };
            counts[kind] += 1;
            rare.extend(node.filter(|_| counts[kind] <= few).map(|node| (kind, node)));
        }
        *known = trace.len();
        rare
    }

    fn victim(
        &self,
        fault_type: FaultType,
        target: Target,
        actor: Option<NodeId>,
        frame: &Frame,
        random: &mut Random,
    ) -> NodeId {
        let leading = frame.nodes.iter().filter(|node| node.status == Status::Up && node.replica.leads);
        let leader = leading.max_by_key(|node| node.replica.term).map(|node| node.id);
        let aimed = match target {
            Target::Actor => actor,
            Target::Leader => leader.or(actor),
            Target::Same => self.victims.last().map(|(_, node)| *node),
            Target::Any => None,
        };
        let node = aimed.unwrap_or_else(|| any_node(frame, random));
        let mut hit: Vec<NodeId> =
            self.victims.iter().filter(|(of, _)| *of == fault_type).map(|(_, node)| *node).collect();
        hit.sort_unstable();
        hit.dedup();
        if hit.len() < self.most(fault_type) || hit.contains(&node) { node } else { one_of(random, &hit) }
    }

    fn most(&self, fault_type: FaultType) -> usize {
        self.searcher.fault_types.iter().find(|(one, _)| *one == fault_type).map_or(0, |(_, most)| *most)
    }

    /// The action that injects a fault, and the action that repairs it, if it needs one.
    fn fault(
        &self,
        fault: Fault,
        node: NodeId,
        isolates: bool,
        frame: &Frame,
        random: &mut Random,
    ) -> Option<(Action, Option<Action>)> {
        let scenario = self.session.scenario();
        let me = Endpoint::from(node);
        let in_flight: Vec<MessageId> = frame
            .flights
            .iter()
            .filter(|one| one.held.is_none() && (one.from == me || one.to == me))
            .map(|one| one.message)
            .collect();
        let message = (self.searcher.options.aims && !in_flight.is_empty() && random.below(2) == 0)
            .then(|| one_of(random, &in_flight));
        let takes_site = !isolates
            && !scenario.sites.is_empty()
            // The repair of a site would miss a node that has left the site since the fault.
            && !scenario.has_relocation()
            && self.most(FaultType::Fault(fault)) == usize::MAX
            && random.below(3) == 0;
        let site = SiteId(scenario.nodes[node.index()].region);
        let others: Vec<Endpoint> =
            frame.nodes.iter().map(|other| other.id.into()).filter(|other| *other != me).collect();
        Some(match (fault, message) {
            (Fault::Loss, Some(message)) => (Action::DropMessage(message), None),
            (Fault::Duplication, Some(message)) => (Action::DuplicateMessage(message), None),
            (Fault::Reordering, Some(message)) => {
                (Action::HoldMessage(message), Some(Action::ReleaseMessage(message)))
            }
            (Fault::Cut, _) if takes_site => (Action::Site(site, SiteAction::CutOff), Some(Action::HealAll)),
            (Fault::Crash, _) if takes_site => {
                (Action::Site(site, SiteAction::Lose), Some(Action::Site(site, SiteAction::BringBack)))
            }
            // The node is cut off from the other nodes, but its clients can still reach it.
            (Fault::Cut, _) if !others.is_empty() && (isolates || random.below(2) == 0) => {
                (Action::Partition(vec![vec![me], others]), Some(Action::HealAll))
            }
            _ => {
                let (mut action, mut repairs) = fault_at_node(fault, node, random, self.session.setup())?;
                if let (Fault::ClockSkew, Action::SetClock(_, ahead_ns, _), Some(most)) =
                    (fault, &mut action, self.searcher.max_skew)
                {
                    // A protocol that tolerates some skew is most likely to fail at the limit.
                    *ahead_ns = ahead_ns.signum() * most.0 as i64;
                }
                (
                    action,
                    if matches!(fault, Fault::Cut | Fault::OneWayCut) {
                        Some(Action::HealAll)
                    } else {
                        repairs.pop()
                    },
                )
            }
        })
    }

    fn operator_action(&self, node: NodeId, frame: &Frame, random: &mut Random) -> Option<Action> {
        if self.session.layout().is_some() {
            let key = Key(random.below(u64::from(self.session.scenario().keys)) as u32);
            let changes = [
                Reshape::Join(any_node(frame, random)),
                Reshape::Leave(node),
                Reshape::Remove(node),
                Reshape::Split(key),
            ];
            return changes.into_iter().nth(one_of(random, &[0, 0, 1, 1, 2, 3])).map(Action::Reshape);
        }
        let commands = &self.session.about().commands;
        let command = random.below(commands.len() as u64) as usize;
        // A promotion only does harm at a node that isn't the leader, so a command without a target goes to a
        // random node.
        Some(match commands.get(command)?.target {
            true => Action::Command(node, command as u8, Some(any_node(frame, random))),
            false => Action::Command(any_node(frame, random), command as u8, None),
        })
    }
}

fn any_node(frame: &Frame, random: &mut Random) -> NodeId {
    NodeId(random.below(frame.nodes.len() as u64) as u16)
}
