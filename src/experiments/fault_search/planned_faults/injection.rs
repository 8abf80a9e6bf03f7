//! Turns blows into steps, by watching the run.

use netsplit_scenario::model::Step;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::faults::plan::befall;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, Key, MessageId, NodeId, SiteId};
use netsplit_sim::observe::activity::What;
use netsplit_sim::protocol::Fault;
use netsplit_sim::random::{Purpose, Random, stream};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::Together;
use netsplit_sim::time::Span;
use netsplit_sim::trace::{EventKind, RESPONSE};

use super::{Blow, Moment, Target, one_of};
use crate::fault_search::{EVENTS, Hunt, Means};

/// A kind of event is a message's label, or this plus a note.
const NOTES: usize = 256;

pub(super) struct Striker<'a> {
    hunt: &'a Hunt,
    pub(super) session: Session,
    pub(super) steps: Vec<(Step, Blow)>,
    /// What would undo the faults that last.
    repairs: Vec<Action>,
    /// Who has suffered what, in order.
    victims: Vec<(Means, NodeId)>,
    /// How often each kind of message and each note has come, and in how many events.
    seen: ([u32; 2 * NOTES], usize),
}

impl<'a> Striker<'a> {
    pub(super) fn new(hunt: &'a Hunt, session: Session) -> Self {
        Self {
            hunt,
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
            // Out of events: the run ends at this instant.
            self.session.seek(self.session.now(), u64::MAX);
        }
    }

    pub(super) fn strike(&mut self, blow: &Blow) {
        self.wait(blow.wait);
        let actor = self.watch_for(blow.moment);
        self.wait(blow.late);
        let random = &mut stream(blow.dice, Purpose::Hunt, 0, 0);
        let Some(means) = blow.means else {
            if !self.repairs.is_empty() {
                let repair = self.repairs.remove(random.below(self.repairs.len() as u64) as usize);
                self.act(repair, *blow);
            }
            return;
        };
        let mut frame = Frame::default();
        self.session.frame(&mut frame);
        let node = self.victim(means, blow.target, actor, &frame, random);
        let struck = match means {
            Means::Fault(fault) => self.fault(fault, node, blow.isolates, &frame, random),
            Means::ByHand => self.by_hand(node, &frame, random).map(|action| (action, None)),
        };
        if let Some((action, repair)) = struck {
            self.victims.push((means, node));
            self.act(action, *blow);
            self.repairs.extend(repair.filter(|repair| !self.repairs.contains(repair)));
        }
    }

    /// Returns whether there was something to repair, in no more than `most` steps in all.
    pub(super) fn repair_all(&mut self, most: usize) -> bool {
        let blow = Blow::repair(self.hunt.tempo.longest());
        let repairs = std::mem::take(&mut self.repairs);
        let fits = !repairs.is_empty() && self.steps.len() + repairs.len() <= most;
        if fits {
            repairs.into_iter().for_each(|repair| self.act(repair, blow));
        }
        fits
    }

    /// `start` gets a limit on each client's operations, which does the same without any steps.
    pub(super) fn stop_clients(&mut self, start: &mut Scenario) {
        for (id, client) in (0..).map(ClientId).zip(&mut start.clients) {
            let history = self.session.cluster().history();
            let alone = history.operations.iter().filter(|one| one.client == id && one.query.is_none());
            let queries = history.queries.iter().filter(|one| one.client == id);
            client.operations = Some((alone.count() + queries.count()) as u32);
            let _ = self.session.act(Action::SetPace(id, Pace::Silent));
        }
    }

    fn act(&mut self, action: Action, blow: Blow) {
        if self.session.act(action).is_ok() {
            let now = self.session.now();
            let step = self.session.scenario().script.iter().rfind(|step| step.at <= now);
            self.steps.extend(step.map(|step| (step.clone(), blow)));
        }
    }

    /// Plays on until such a moment, and says who acts in it. It gives up after the cluster's longest timer, twice over.
    fn watch_for(&mut self, moment: Moment) -> Option<NodeId> {
        let has_disks = self.session.scenario().nodes.iter().any(|node| node.fsync > Span::ZERO);
        let moment = if moment == Moment::Flush && !has_disks { Moment::Write } else { moment };
        let mut passed = Vec::new();
        let mut first_after = |passes: u8, events: Vec<(usize, NodeId)>| {
            events.into_iter().find_map(|(kind, node)| {
                if !passed.contains(&kind) {
                    passed.push(kind);
                }
                (passed.len() > usize::from(passes)).then_some(node)
            })
        };
        let end = self.session.now() + self.hunt.tempo.longest() * 2;
        self.rare_events();
        while moment != Moment::Any && self.events_left() > 0 && self.session.now() < end {
            let cluster = self.session.cluster();
            let (events, steps) = (cluster.trace().len(), cluster.activity().nodes.end());
            if !self.session.step() {
                break;
            }
            let cluster = self.session.cluster();
            let mut new = cluster.trace().since(events).iter().map(|event| event.kind);
            let actor = match moment {
                Moment::Any => None,
                Moment::Write => {
                    new.find_map(
                        |kind| if let EventKind::Visible { node, .. } = kind { Some(node) } else { None },
                    )
                }
                Moment::Answer => new.find_map(|kind| {
                    if let EventKind::Sent { from, label: RESPONSE, .. } = kind { from.node() } else { None }
                }),
                Moment::Flush => cluster
                    .activity()
                    .nodes
                    .since(steps)
                    .iter()
                    .find(|step| step.what == What::Flushing)
                    .map(|step| step.node),
                Moment::Stir(passes) => first_after(passes, self.rare_events()),
                Moment::Word(passes) => {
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

    /// Counts the new events. Returns those of a rare kind: that kind, and who acted.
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
        means: Means,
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
            Target::Anybody => None,
        };
        let node = aimed.unwrap_or_else(|| any_node(frame, random));
        let mut hit: Vec<NodeId> =
            self.victims.iter().filter(|(of, _)| *of == means).map(|(_, node)| *node).collect();
        hit.sort_unstable();
        hit.dedup();
        if hit.len() < self.most(means) || hit.contains(&node) { node } else { one_of(random, &hit) }
    }

    fn most(&self, means: Means) -> usize {
        self.hunt.means.iter().find(|(one, _)| *one == means).map_or(0, |(_, most)| *most)
    }

    /// The fault, and its repair if it lasts.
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
        let flying: Vec<MessageId> = frame
            .flights
            .iter()
            .filter(|one| one.held.is_none() && (one.from == me || one.to == me))
            .map(|one| one.message)
            .collect();
        let message = (self.hunt.quarry.aims && !flying.is_empty() && random.below(2) == 0)
            .then(|| one_of(random, &flying));
        let takes_site = !isolates
            && !scenario.sites.is_empty()
            && self.most(Means::Fault(fault)) == usize::MAX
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
            (Fault::Cut, _) if takes_site => (Action::Site(site, Together::CutOff), Some(Action::HealAll)),
            (Fault::Crash, _) if takes_site => {
                (Action::Site(site, Together::Lose), Some(Action::Site(site, Together::BringBack)))
            }
            // Its clients still reach it.
            (Fault::Cut, _) if !others.is_empty() && (isolates || random.below(2) == 0) => {
                (Action::Partition(vec![vec![me], others]), Some(Action::HealAll))
            }
            _ => {
                let (action, mut repairs) = befall(fault, node, random, self.session.setup())?;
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

    fn by_hand(&self, node: NodeId, frame: &Frame, random: &mut Random) -> Option<Action> {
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
        // A promotion only does harm at a node that doesn't lead, so it is not aimed.
        Some(match commands.get(command)?.target {
            true => Action::Command(node, command as u8, Some(any_node(frame, random))),
            false => Action::Command(any_node(frame, random), command as u8, None),
        })
    }
}

fn any_node(frame: &Frame, random: &mut Random) -> NodeId {
    NodeId(random.below(frame.nodes.len() as u64) as u16)
}
