//! A type-erased replica of one shard, so that a single `Sharded` can host replicas of any protocol.

use netsplit_watch_macro::watched;
use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::OnceLock;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::digest::Digest;
use netsplit_sim::durable::Durable;
use netsplit_sim::frame::{Inspection, Leaderless, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::observe::caption::{Caption, Lane};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{
    About, Answer, Context, Environment, Fates, HealthCheck, InnerEffects, Label, Level, Parameter, Protocol,
    Range, Readiness, Request, TimerId, Token,
};
use netsplit_sim::sharding::Membership;
use netsplit_sim::time::Span;

use super::about::{OWN_MESSAGES, OWN_NOTES, OWN_TIMERS};
use crate::portable::{Parcels, Part, Portable};
use crate::supervision::{Standing, Supervision};

/// The functions that the sharding layer needs from a protocol. There is one for each shardable protocol.
pub(crate) struct Family {
    pub about: fn() -> About,
    /// The description of a sharded cluster that runs it.
    pub about_with_layer: fn() -> About,
    /// Creates a replica, either empty or from initial data.
    pub make: Make,
    /// See [`Portable::sealed_by`].
    pub sealed_by: fn(&[u64], u16) -> u16,
    /// See [`Portable::allows`].
    pub allows: fn(u8) -> bool,
    /// See [`Portable::supervision`].
    pub supervision: fn(&[u64]) -> Option<Supervision>,
    /// Merges two parcels of the same part.
    pub merge: fn(&Parcel, &Parcel) -> Parcel,
}

/// Creates a replica from its index, the number of members, their parameters, and its initial data with its generation.
type Make = fn(NodeId, u16, &[u64], Option<(u32, &Image)>) -> Box<dyn Member>;

/// A shard's initial data.
pub(super) type Image = OrderedMap<Part, Parcel>;

/// An exported part of a replica's state, type-erased.
#[derive(Clone)]
pub struct Parcel {
    content: Rc<dyn Any>,
    /// Parcels of a part are equal if their digests are.
    pub digest: u64,
    pub bytes: u32,
}

/// A type-erased message of a shard's protocol.
#[derive(Clone)]
pub struct Wire {
    content: Rc<dyn Any>,
    digest: u64,
    pub label: Label,
    pub is_forwarded_request: bool,
    forge: fn(&dyn Any, Value) -> Self,
    carries: fn(&dyn Any, &mut dyn FnMut(OpId)),
    caption: fn(&dyn Any) -> Option<Caption>,
}

/// The effects of a member's handler.
pub struct MemberEffects {
    /// By the receiver's index in the shard.
    pub sends: Vec<(NodeId, Wire)>,
    pub replies: Vec<(Request, Answer, Option<Token>)>,
    /// The writes that have become visible at this replica.
    pub visible: Vec<(Key, OpId)>,
    /// In the numbering of the outer protocol.
    pub notes: Vec<u8>,
    /// With the number of notes made before each.
    pub reasons: Vec<(usize, &'static str)>,
    /// With a label in the numbering of the outer protocol.
    pub timers: Vec<(Span, TimerId, u8)>,
    pub cancelled: Vec<TimerId>,
    /// Whether to sync before any of these messages leave the node.
    pub synced: bool,
    /// What happened to earlier writes.
    pub fates: Fates,
    /// Whether the replica began or ceased to lead.
    pub changed_role: bool,
}

/// A type-erased replica of one shard.
pub trait Member: Any {
    fn copied(&self) -> Box<dyn Member>;
    /// Restarts after a crash of its node.
    fn reboot(&mut self, me: NodeId, members: u16, parameters: &[u64]);
    /// See [`Durable`].
    fn synced(&mut self);
    fn lose_unsynced(&mut self);
    fn start(&mut self, environment: &mut Environment<'_>) -> MemberEffects;
    fn request(
        &mut self,
        request: Request,
        token: Option<Token>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects;
    fn message(&mut self, from: NodeId, wire: &Wire, environment: &mut Environment<'_>) -> MemberEffects;
    /// `None` if the timer is not its own.
    fn timer(&mut self, id: TimerId, environment: &mut Environment<'_>) -> Option<MemberEffects>;
    fn configure(&mut self, parameters: &[u64], environment: &mut Environment<'_>) -> MemberEffects;
    fn command(
        &mut self,
        command: u8,
        target: Option<NodeId>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects;
    /// See [`Portable::set_membership`].
    fn set_membership(&mut self, membership: Membership);
    /// See [`Portable::on_membership`].
    fn on_membership(&mut self, environment: &mut Environment<'_>) -> MemberEffects;
    fn standing(&self) -> Standing;
    /// See [`Portable::newest_leader`].
    fn newest_leader(&self) -> Option<(u64, NodeId)>;
    fn lane(&self, key: Key) -> Lane;
    fn pack(&self, part: Part) -> Option<Parcel>;
    /// See [`Portable::rank`].
    fn rank(&self) -> (u64, u64);
    /// See [`Protocol::keeps_key`].
    fn keeps_key(&self, key: Key) -> bool;
    /// See [`Protocol::forwards`].
    fn forwards(&self, call: Call, level: Level) -> bool;
    /// See [`Protocol::readiness`].
    fn readiness(&self, check: &HealthCheck) -> Readiness;
    /// See [`Portable::leads`].
    fn leads(&self) -> bool;
    /// See [`Portable::completes`].
    fn completes(&self, call: Call, reached: Nodes) -> bool;
    /// See [`Portable::path`].
    fn path(&self, call: Call) -> Option<Vec<NodeId>>;
    /// [`Protocol::leaderless`] for the group that this replica belongs to.
    fn leaderless(
        &self,
        group: &[Option<&dyn Member>],
        carries: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Option<Leaderless>;
    /// See [`Protocol::keeps`].
    fn keeps(&self, written: &Written) -> bool;
    /// See [`Protocol::remembers`].
    fn remembers(&self, written: &Written) -> bool;
    /// See [`Protocol::has_wall_clock_timers`].
    fn has_wall_clock_timers(&self) -> bool;
    fn view(&self, view: &mut ReplicaView);
    fn inspect(&self, inspection: &mut Inspection);
    fn footprint(&self) -> usize;
}

impl Clone for Box<dyn Member> {
    fn clone(&self) -> Self {
        self.copied()
    }
}

struct Live<P: Protocol> {
    replica: P,
    timers: Vec<(TimerId, P::Timer)>,
}

impl<P: Protocol> Clone for Live<P> {
    fn clone(&self) -> Self {
        Self { replica: self.replica.clone(), timers: self.timers.clone() }
    }
}

#[watched]
impl<P: Portable> Live<P> {
    /// Not generic in its handler, or it would be compiled six times for each protocol.
    fn run(
        &mut self,
        environment: &mut Environment<'_>,
        token: Option<Token>,
        handler: &dyn Fn(&mut P, &mut Context<'_, P>),
    ) -> MemberEffects {
        let (led, replica) = (self.replica.leads(), &mut self.replica);
        let effects: InnerEffects<P> = environment.within(token, |inner| handler(replica, inner));
        for (_, timer, id) in &effects.timers {
            self.timers.push((*id, *timer));
        }
        self.timers.retain(|(id, _)| !effects.cancelled.contains(id));
        let label = |timer| OWN_TIMERS + P::timer_label(timer);
        MemberEffects {
            sends: effects.sends.into_iter().map(|(to, message)| (to, wire::<P>(message))).collect(),
            replies: effects.replies,
            visible: effects.visible,
            notes: effects.notes.into_iter().map(|note| OWN_NOTES + note).collect(),
            timers: effects.timers.into_iter().map(|(after, timer, id)| (after, id, label(timer))).collect(),
            reasons: effects.reasons,
            cancelled: effects.cancelled,
            synced: effects.synced,
            fates: effects.fates,
            changed_role: self.replica.leads() != led,
        }
    }
}

#[watched]
impl<P: Portable> Member for Live<P> {
    fn copied(&self) -> Box<dyn Member> {
        Box::new(self.clone())
    }

    fn reboot(&mut self, me: NodeId, members: u16, parameters: &[u64]) {
        let disk = std::mem::take(self.replica.stable());
        *self = Self { replica: P::boot(me, members, parameters, disk), timers: Vec::new() };
    }

    fn synced(&mut self) {
        self.replica.stable().synced();
    }

    fn lose_unsynced(&mut self) {
        self.replica.stable().lose_unsynced();
    }

    fn start(&mut self, environment: &mut Environment<'_>) -> MemberEffects {
        self.run(environment, None, &P::on_start)
    }

    fn request(
        &mut self,
        request: Request,
        token: Option<Token>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects {
        self.run(environment, token, &|replica, inner| replica.on_request(request, inner))
    }

    fn message(&mut self, from: NodeId, wire: &Wire, environment: &mut Environment<'_>) -> MemberEffects {
        let message =
            wire.content.downcast_ref::<P::Message>().expect("the shards of a cluster run one protocol");
        self.run(environment, None, &|replica, inner| replica.on_message(from, message.clone(), inner))
    }

    fn timer(&mut self, id: TimerId, environment: &mut Environment<'_>) -> Option<MemberEffects> {
        let place = self.timers.iter().position(|(set, _)| *set == id)?;
        let (_, timer) = self.timers.swap_remove(place);
        Some(self.run(environment, None, &|replica, inner| replica.on_timer(timer, inner)))
    }

    fn configure(&mut self, parameters: &[u64], environment: &mut Environment<'_>) -> MemberEffects {
        self.run(environment, None, &|replica, inner| replica.on_configure(parameters, inner))
    }

    fn command(
        &mut self,
        command: u8,
        target: Option<NodeId>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects {
        self.run(environment, None, &|replica, inner| replica.on_command(command, target, inner))
    }

    fn set_membership(&mut self, membership: Membership) {
        self.replica.set_membership(membership);
    }

    fn on_membership(&mut self, environment: &mut Environment<'_>) -> MemberEffects {
        self.run(environment, None, &P::on_membership)
    }

    fn standing(&self) -> Standing {
        self.replica.standing()
    }

    fn newest_leader(&self) -> Option<(u64, NodeId)> {
        self.replica.newest_leader()
    }

    fn lane(&self, key: Key) -> Lane {
        self.replica.lane(key)
    }

    fn pack(&self, part: Part) -> Option<Parcel> {
        self.replica.pack(part).map(parcel::<P>)
    }

    fn rank(&self) -> (u64, u64) {
        self.replica.rank()
    }

    fn keeps_key(&self, key: Key) -> bool {
        self.replica.keeps_key(key)
    }

    fn forwards(&self, call: Call, level: Level) -> bool {
        self.replica.forwards(call, level)
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        self.replica.readiness(check)
    }

    fn leads(&self) -> bool {
        self.replica.leads()
    }

    fn completes(&self, call: Call, reached: Nodes) -> bool {
        self.replica.completes(call, reached)
    }

    fn path(&self, call: Call) -> Option<Vec<NodeId>> {
        self.replica.path(call)
    }

    fn leaderless(
        &self,
        group: &[Option<&dyn Member>],
        carries: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Option<Leaderless> {
        let replicas: Vec<Option<&P>> = group.iter().map(|member| member.and_then(replica_of::<P>)).collect();
        P::leaderless(&replicas, carries)
    }

    fn keeps(&self, written: &Written) -> bool {
        self.replica.keeps(written)
    }

    fn remembers(&self, written: &Written) -> bool {
        self.replica.remembers(written)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.replica.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        self.replica.inspect(inspection);
    }

    fn has_wall_clock_timers(&self) -> bool {
        self.replica.has_wall_clock_timers()
    }

    fn footprint(&self) -> usize {
        self.replica.footprint()
    }
}

/// By protocol index. A node boots from its parameters alone, so it has to look up its protocol. The table is filled at run
/// time, so that a program links only the protocols that it runs in shards.
static FAMILIES: [OnceLock<&Family>; crate::COUNT] = [const { OnceLock::new() }; crate::COUNT];

pub(super) fn register(protocol: u16, family: &'static Family) {
    let id = |about: fn() -> About| about().id;
    let registered = FAMILIES[usize::from(protocol)].get_or_init(|| family);
    debug_assert_eq!(id(registered.about), id(family.about), "the layout names another protocol");
}

pub(super) fn family(protocol: u16) -> &'static Family {
    FAMILIES[usize::from(protocol)].get().expect("building the cluster has registered its protocol")
}

fn replica_of<P: Protocol>(member: &dyn Member) -> Option<&P> {
    let member: &dyn Any = member;
    member.downcast_ref::<Live<P>>().map(|live| &live.replica)
}

fn digest(content: &impl Hash) -> u64 {
    let mut digest = Digest::default();
    content.hash(&mut digest);
    digest.finish()
}

fn wire<P: Protocol>(message: P::Message) -> Wire {
    let label = P::label(&message);
    let label = Label { kind: OWN_MESSAGES + label.kind, ..label };
    let is_forwarded_request = P::is_forwarded_request(&message);
    Wire {
        digest: digest(&message),
        label,
        is_forwarded_request,
        content: Rc::new(message),
        forge: forge::<P>,
        caption: |content| P::caption(content.downcast_ref()?),
        carries: |content, each| {
            if let Some(message) = content.downcast_ref() {
                P::carries(message, each);
            }
        },
    }
}

fn forge<P: Protocol>(content: &dyn Any, value: Value) -> Wire {
    let mut message =
        content.downcast_ref::<P::Message>().expect("the shards of a cluster run one protocol").clone();
    P::forge(&mut message, value);
    wire::<P>(message)
}

fn parcel<P: Portable>(content: P::Parcel) -> Parcel {
    Parcel { digest: digest(&content), bytes: P::bytes(&content), content: Rc::new(content) }
}

impl Wire {
    pub(super) fn caption(&self) -> Option<Caption> {
        (self.caption)(&*self.content)
    }

    pub(super) fn carries(&self, each: &mut dyn FnMut(OpId)) {
        self.label.op.into_iter().for_each(&mut *each);
        (self.carries)(&*self.content, each);
    }

    /// Replaces every value, for a Byzantine node.
    pub(super) fn forge(&mut self, value: Value) {
        let kind = self.label.kind;
        *self = (self.forge)(&*self.content, value);
        self.label.kind = kind;
    }
}

impl Hash for Wire {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

impl Hash for Parcel {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.digest.hash(state);
    }
}

impl Family {
    pub(crate) const fn of<P: Portable>() -> Self {
        Self {
            about: P::about,
            about_with_layer: super::about::<P>,
            make: make::<P>,
            sealed_by: P::sealed_by,
            allows: P::allows,
            supervision: P::supervision,
            merge: merge::<P>,
        }
    }

    /// Limits parameters to a group of this size, because a shard may have fewer replicas than another.
    pub(super) fn fitted(&self, parameters: &[u64], members: u16) -> Vec<u64> {
        let fit = |(parameter, &value): (&Parameter, &u64)| match parameter.range {
            Range::Replicas { .. } => {
                let (least, most) = parameter.range.bounds(members);
                value.clamp(least, most)
            }
            _ => value,
        };
        (self.about)().parameters.iter().zip(parameters).map(fit).collect()
    }
}

fn make<P: Portable>(
    me: NodeId,
    members: u16,
    parameters: &[u64],
    image: Option<(u32, &Image)>,
) -> Box<dyn Member> {
    let disk = match image {
        None => P::Stable::default(),
        Some((generation, image)) => {
            let typed = |parcel: &Parcel| {
                Rc::clone(&parcel.content)
                    .downcast::<P::Parcel>()
                    .expect("the shards of a cluster run one protocol")
            };
            let parcels: Parcels<P> = image.iter().map(|(part, parcel)| (*part, typed(parcel))).collect();
            P::unpack(me, members, parameters, generation, &parcels)
        }
    };
    Box::new(Live { replica: P::boot(me, members, parameters, disk), timers: Vec::new() })
}

fn merge<P: Portable>(one: &Parcel, other: &Parcel) -> Parcel {
    let typed = |parcel: &Parcel| {
        Rc::clone(&parcel.content).downcast::<P::Parcel>().expect("the shards of a cluster run one protocol")
    };
    let mut merged = (*typed(one)).clone();
    P::merge(&mut merged, &typed(other));
    parcel::<P>(merged)
}
