//! A leaderless store with quorums, after Dynamo (DeCandia et al., *Dynamo: Amazon's Highly Available Key-value
//! Store*, SOSP 2007, sections 4.3 to 4.7; the quorums are Gifford's, *Weighted Voting for Replicated Data*, SOSP
//! 1979).
//!
//! Each key is on N nodes, its **preference list**: clockwise on a ring from a hash of the key (4.3). Any node may
//! take any request: it becomes the **coordinator** of that operation. A write goes to all N replicas; the client is
//! answered when W of them have it on disk. A read asks all N, and is answered with what the first R replies say
//! together. A coordinator may also ask no more replicas than it waits for, and the rest only when those are silent;
//! Cassandra does that for reads. It then prefers the nearest replicas (`nearness`), and avoids those that don't respond (`detector`).
//!
//! **Versions.** With *timestamps*, a write gets its coordinator's clock as its version and the newest wins, always:
//! last write wins, by timestamp and then by node. A slow clock makes a write that loses against older ones,
//! acknowledged or not. With *version vectors* (4.4) a write supersedes what its client has seen, which the client
//! tells by the token of its last answer, and nothing else. Concurrent writes stay side by side as **siblings**; a
//! read finds them all, and the next write of a client that has read them resolves them. Dynamo's plain vectors can't
//! tell two writes through one node from one after the other; so every write is a **dot** of its own (Preguiça et al.
//! 2012, see [`crate::parts::version_vector`]). A dot is made by a node of the key's list; other nodes pass the write
//! on to one.
//!
//! When R + W > N every read quorum meets every write quorum, so a read that begins after a write was acknowledged
//! sees that write or a newer one. That alone is **not** linearizable: a write that has reached one replica may be
//! seen by one read and missed by a later one. [`crate::atomic_register`] closes that gap.
//!
//! **Read repair** (section 5): when all replies are in, or time is up, the coordinator sends what they say together
//! to the replicas that showed less. **Blocking** read repair is Cassandra's: the coordinator repairs only the read's quorum, and
//! responds once that is done. If any two read quorums overlap, successive reads then never go backwards.
//!
//! **Sloppy quorum and hinted handoff** (4.6): when a node of the list is silent, the next node on the ring stands
//! in: it keeps the write apart from its own copies, with a hint that names the owner, and counts towards W. It hands
//! the write over when the owner answers again, and only then forgets it. Then R + W > N promises nothing: a read may
//! ask the owners while the write is with the stand-ins.
//!
//! **Coordinator hints** are Cassandra's form of hinted handoff, and need no fallback node. When the coordinator times out,
//! it keeps a hint for each replica that hasn't stored the write. These hints don't count towards W, so quorums still overlap.
//!
//! **Levels.** A client's read or write level replaces R or W for its requests with one, a majority or all of the N replicas.
//!
//! **Anti-entropy** (4.7): from time to time each node compares a Merkle tree of the keys that both hold with another
//! node, goes down where the trees differ, and the two exchange what differs. So a key that nobody reads is repaired
//! too.
//!
//! **Deletes** write a tombstone, which replicas may discard after a while (`tombstones`). **Commit wait** makes timestamps
//! follow real time as long as the clocks' error is bounded (`commit_wait`).
//!
//! **Sites.** An operation may also wait for a majority of the replicas in the coordinator's region, or for one in every region
//! (`levels`). Then a client that stays at one site reads what was written there; what was written elsewhere may still be on
//! its way.
//!
//! When fewer than W (or R) answer in time, the coordinator has to choose. It may *refuse*: a write's outcome is then
//! **unknown**, as some replicas may have it, and it says so; a read has no effect and is refused outright. Or it may
//! *accept* what it could reach: that keeps it available, but read and write quorums no longer overlap. Neither choice
//! makes it linearizable. Each node can be given its own.
//!
//! **Repeated requests.** A coordinator remembers the writes that it began, so one that reaches it twice stays one
//! write. A client that asks another node makes a second write of the same value. With timestamps that may come back
//! over a newer one; stores of this kind give the problem to their clients, and it is outside of the contract. With
//! vectors it is another dot: two siblings of one operation count as one, and what remains is that the second
//! attempt, when it comes late, shows the value again beside what superseded it. Nothing is lost.
//!
//! The algorithm is in this file, which has the replica's side, and in `reading.rs` and `writing.rs`, which have the
//! coordinator's. `content.rs` merges versions, and `hinted_handoff.rs` and `anti_entropy.rs` repair replicas.
//!
//! Where this deviates from Dynamo: vectors are never truncated; a key has at most 16 siblings, and a write that
//! would make another is refused; and membership is fixed.
//! Compare-and-set, additions and sets are refused, as quorums of this kind can't decide or merge them.

mod about;
mod anti_entropy;
mod captions;
mod commit_wait;
mod content;
mod contract;
mod detector;
mod disk;
mod flaws;
mod hinted_handoff;
mod levels;
mod message;
mod nearness;
mod portable;
pub(crate) mod profile;
mod reading;
mod ring;
mod settings;
mod tombstones;
mod view;
mod writing;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::ClientId;
use netsplit_sim::regions::Regions;

use crate::parts::flow::is_congested;
use crate::parts::merkle::Merkle;
use crate::prelude::*;

pub use about::{Note, Refusal, Timer};
use anti_entropy::Comparison;
use commit_wait::Delayed;
pub use content::{Content, Sibling, Siblings};
use detector::Silent;
pub use disk::Disk;
pub use flaws::Flaw;
use hinted_handoff::Handoff;
pub use message::{Kind, Message};
use nearness::Distance;
pub use portable::Parcel;
use reading::Read;
pub use settings::{Contacted, MissedQuorum, ReadRepair, Rules, Scope, Settings, Sloppy, Versions};
use writing::{Asker, Relay, Write};

/// For timers that check the clock again when they fire. On a fast clock, a shorter one could fire without any time passing.
const SHORTEST_WAIT: Span = Span::from_us(1);

#[derive(Clone)]
pub struct Quorum {
    me: NodeId,
    nodes: u16,
    rules: Rules,
    regions: Regions,

    disk: Disk,

    // Operations that this node coordinates or passed on; lost in a crash.
    writes: OrderedMap<OpId, Write>,
    reads: OrderedMap<OpId, Read>,
    relays: OrderedMap<OpId, Relay>,
    delayed: OrderedMap<OpId, Delayed>,

    /// The replicas that have been asked, and haven't responded since.
    silent: OrderedMap<NodeId, Silent>,
    distances: OrderedMap<NodeId, Distance>,

    /// The owners that this node keeps hints for.
    handoffs: OrderedMap<NodeId, Handoff>,

    /// Merkle trees of its copies, rebuilt from the disk.
    trees: Option<Merkle>,
    compare_timer: Option<TimerId>,
    /// The next nodes to compare with, in reverse order.
    peers: Vec<NodeId>,
    last_comparison: Option<Comparison>,
}

#[watched]
impl Quorum {
    /// The key's preference list.
    fn list(&self, key: Key) -> impl Iterator<Item = NodeId> + use<> {
        ring::list(ring::start(key, self.nodes), self.rules.n, self.nodes, &self.regions)
    }

    fn holds(&self, node: NodeId, key: Key) -> bool {
        ring::covers(ring::start(key, self.nodes), node, self.rules.n, self.nodes, &self.regions)
    }

    fn sync(&self, context: &mut Context<'_, Self>) {
        if self.rules.flaw != Flaw::ConfirmsBeforeSync {
            context.sync();
        }
    }

    fn merge(&self, held: Option<&Content>, other: &Content) -> Content {
        let by_counter = self.rules.flaw == Flaw::ComparesCountersOnly;
        held.map_or_else(|| other.clone(), |held| held.merged(other, self.rules.versions, by_counter))
    }

    /// Merges content into this node's own copy.
    fn keep(&mut self, key: Key, content: &Content, context: &mut Context<'_, Self>) {
        let held = self.disk.copies.get(&key);
        let merged = self.merge(held, content);
        if let Some(held) = held.filter(|held| *held != content) {
            content.dropped_unseen(held, &merged, |op, by| context.overwrites(op, by, true));
            held.dropped_unseen(content, &merged, |op, by| context.overwrites(op, by, false));
        }
        if held == Some(&merged) {
            return;
        }
        for cell in merged.cells() {
            if !held.is_some_and(|held| held.holds(cell.op)) {
                context.visible(key, cell.op);
            }
        }
        let values_before = held.map_or(0, |held| held.cells().count());
        match (values_before, merged.cells().count()) {
            (0 | 1, 2..) => context.note(Note::SiblingsCreated),
            (2.., 1) => context.note(Note::SiblingsResolved),
            _ => {}
        }
        if let Some(trees) = &mut self.trees {
            let before = held.map_or(0, |held| held.digest(key));
            trees.change(ring::start(key, self.nodes), key, before, merged.digest(key));
        }
        let was_undeleted = self.is_undeleted(key);
        self.disk.copies.insert(key, merged);
        self.sync(context);
        if !was_undeleted {
            self.report_undelete(key, context);
        }
        self.expire(key, context);
    }
}

#[watched]
impl Protocol for Quorum {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing {
        inspect: Self::inspect,
        lane: Self::lane,
        request_caption: captions::request,
        ..Drawing::NONE
    };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        let Settings { rules, regions } = settings.fitted(nodes);
        let mut replica = Self {
            me,
            nodes,
            rules,
            regions,
            disk,
            writes: OrderedMap::new(),
            reads: OrderedMap::new(),
            relays: OrderedMap::new(),
            delayed: OrderedMap::new(),
            silent: OrderedMap::new(),
            distances: OrderedMap::new(),
            handoffs: OrderedMap::new(),
            trees: None,
            compare_timer: None,
            peers: Vec::new(),
            last_comparison: None,
        };
        replica.build_trees();
        replica
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.schedule_handoffs(context);
        self.expire_all(context);
        self.schedule_comparison(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { .. } => self.read(request, context),
            Call::Write { value, .. } => {
                let token = context.token().filter(|_| self.rules.versions == Versions::Vectors);
                self.write(Asker::Client, request, value, token, context);
            }
            Call::Cas { .. } => {
                context.reply(request, Answer::Refused(Refusal::NoCas.reason()));
            }
            Call::Add { .. } => {
                context.reply(request, Answer::Refused(Refusal::NoIncrements.reason()));
            }
            Call::Insert { .. } | Call::Remove { .. } => {
                context.reply(request, crate::parts::state_machine::NO_SETS);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        self.end_suspicion(from, &message);
        self.measure(from, &message, context);
        match message {
            Message::Store { op, key, version, content, owner } => {
                match owner {
                    None => self.keep(key, &content, context),
                    Some(owner) => self.keep_hint(owner, key, &content, context),
                }
                context.send(from, Message::Stored(op, version));
            }
            Message::Stored(op, version) => self.stored(op, version, from, context),
            Message::Repaired(op, digest) => self.repaired(op, digest, from, context),
            Message::Fetch(op, key) => {
                let content = self.local(key);
                context.send(from, Message::Fetched(op, content));
            }
            Message::Fetched(op, content) => self.fetched(op, content, from, context),
            Message::Repair { key, content, blocks } => {
                self.keep(key, &content, context);
                if let Some(read) = blocks {
                    context.send(from, Message::Repaired(read, content.digest(key)));
                }
            }
            Message::Forward(request, token) => {
                if let Call::Write { value, .. } = request.call {
                    self.write(Asker::Node(from), request, value, token, context);
                }
            }
            Message::Forwarded(op, answer, token) => self.forwarded(op, answer, token, context),
            Message::Handoff(key, content) => {
                self.keep(key, &content, context);
                context.send(from, Message::Taken(key, content.digest(key)));
            }
            Message::Taken(key, digest) => self.taken(from, key, digest, context),
            // An earlier round's keys may still be queued on the link. A later round makes up for this one.
            Message::Trees(_) | Message::Leaves(_) if is_congested(from, self.rules.interval, context) => {}
            Message::Trees(places) => self.compare_trees(from, &places, context),
            Message::Leaves(leaves) => self.compare_leaves(from, &leaves, context),
            Message::Exchange(gives, wants) => self.exchange(from, gives, &wants, context),
        }
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::WriteDeadline(op) => self.write_deadline(op, context),
            Timer::ReadDeadline(op) => self.read_deadline(op, context),
            Timer::Silence(op) => {
                self.write_silence(op, context);
                self.read_silence(op, context);
                self.relay_silence(op, context);
            }
            Timer::Handoff(owner) => self.hand_over(owner, context),
            Timer::Compare => self.compare(context),
            Timer::Tombstone(key) => self.expire(key, context),
            Timer::CommitWait(op) => self.end_commit_wait(op, context),
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        let Order::Configure(settings) = order else { return };
        let before = self.rules;
        Settings { rules: self.rules, regions: self.regions } = settings.fitted(self.nodes);
        if before.versions != self.rules.versions {
            // Copies that get timestamps forget which dots were made; so it will make them as another.
            self.disk.life.set(0);
        }
        if before.comparison_interval() != self.rules.comparison_interval() {
            self.build_trees();
            self.schedule_comparison(context);
        }
        if before.tombstone_lifetime() != self.rules.tombstone_lifetime() {
            self.expire_all(context);
        }
        let writes: Vec<OpId> = self.writes.keys().copied().collect();
        let reads: Vec<OpId> = self.reads.keys().copied().collect();
        for op in writes {
            self.finish_write(op, context);
        }
        for op in reads {
            self.finish_read(op, context);
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        let level = self.rules.level(Request {
            op: OpId(0),
            client: ClientId(0),
            call: check.call,
            level: check.level,
        });
        let key = check.call.key();
        let peers =
            if self.rules.is_sloppy() { Nodes::first(self.nodes.into()) } else { self.list(key).collect() };
        Readiness::with_quorum(self.can_complete(level, key, check.reached), peers)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, key: Key) -> bool {
        self.holds(self.me, key)
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        if place == Place::Memory {
            // It may still be sending the write to others, or repairing stale replicas after a read.
            return self.writes.contains_key(&written.op)
                || self.reads.values().any(|read| read.found(written));
        }
        let Disk { copies, hints, handed_on, .. } = &self.disk;
        let for_others = hints.as_map().iter().filter(|((_, key), _)| *key == written.key);
        let kept = copies.get(&written.key).into_iter().chain(handed_on.get(&written.key));
        kept.chain(for_others.map(|(_, hint)| &hint.content)).any(|content| content.keeps(written))
            || self.disk.expired.get(&written.key).is_some_and(|expired| expired.keeps(written))
                && !self.is_undeleted(written.key)
    }

    fn footprint(&self) -> usize {
        let siblings = |content: &Content| match content {
            Content::Stamped(_) => 80,
            Content::Siblings(_) => 80 + content.bytes() as usize * 2,
        };
        let copies: usize =
            self.disk.copies.as_map().values().chain(self.disk.expired.as_map().values()).map(siblings).sum();
        let hints: usize = self.disk.hints.as_map().values().map(|hint| 24 + siblings(&hint.content)).sum();
        let coordinated = self.writes.len() * 260
            + (self.relays.len() + self.delayed.len()) * 140
            + self.reads.len() * (200 + usize::from(self.rules.n) * 64);
        let trees = self.trees.as_ref().map_or(0, Merkle::footprint);
        size_of::<Self>() + copies + hints + self.disk.memory.footprint() + coordinated + trees
    }
}
