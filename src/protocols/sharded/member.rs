//! A type-erased replica of one shard, so that a single `Sharded` can host replicas of any protocol.

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::digest::Digest;
use netsplit_sim::durable::Durable;
use netsplit_sim::frame::Leaderless;
use netsplit_sim::observe::basis::Basis;
use netsplit_sim::observe::caption::{Caption, Lane};
use netsplit_sim::protocol::{
    About, Carries, Commands, Configuration, Described, Environment, Fates, InnerEffects, Parameter, Range,
    Token,
};
use netsplit_sim::sharding::Membership;

use super::about::{OWN_MESSAGES, OWN_NOTES, OWN_TIMERS};
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;
use crate::supervision::{Standing, Supervision};

/// The functions that the sharding layer needs from a protocol. There is one for each shardable protocol.
pub(crate) struct Family {
    pub about: fn() -> About,
    /// See [`Guarantees::contract`].
    pub contract: fn(&Configuration, u16) -> Contract,
    /// Creates a replica, either empty or from initial data.
    pub make: Make,
    /// See [`Portable::sealed_by`].
    pub sealed_by: fn(&Configuration, u16) -> u16,
    /// See [`Portable::allows`].
    pub allows: fn(u8) -> bool,
    /// See [`Portable::supervision`].
    pub supervision: fn(&Configuration) -> Option<Supervision>,
    /// Merges two parcels of the same part.
    pub merge: fn(&Parcel, &Parcel) -> Parcel,
}

/// Creates a replica from its index, the number of members, their settings, and its initial data with its generation.
type Make = fn(NodeId, u16, &Configuration, Option<(u32, &Image)>) -> Box<dyn Member>;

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
    pub bases: Vec<(usize, Basis)>,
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
    fn reboot(&mut self, me: NodeId, members: u16, configuration: &Configuration);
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
    fn configure(
        &mut self,
        configuration: &Configuration,
        environment: &mut Environment<'_>,
    ) -> MemberEffects;
    fn command(
        &mut self,
        command: u8,
        target: Option<NodeId>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects;
    /// See [`Portable::set_membership`].
    fn set_membership(&mut self, membership: Membership);
    /// See [`Portable::set_isolated`].
    fn set_isolated(&mut self, is_isolated: bool);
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
    /// See [`Portable::forwards`].
    fn forwards(&self, call: Call, level: Level) -> bool;
    /// See [`Protocol::readiness`].
    fn readiness(&self, check: &HealthCheck) -> Readiness;
    /// See [`Portable::leads`].
    fn leads(&self) -> bool;
    /// See [`Portable::completes`].
    fn completes(&self, call: Call, reached: Nodes) -> bool;
    /// See [`Portable::path`].
    fn path(&self, call: Call) -> Option<Vec<NodeId>>;
    /// [`Drawing::leaderless`] for the group that this replica belongs to.
    fn leaderless(&self, group: &[Option<&dyn Member>], carries: Carries<'_>) -> Option<Leaderless>;
    /// See [`Protocol::keeps`].
    fn keeps(&self, written: &Written, place: Place) -> bool;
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
        let label = |timer: P::Timer| OWN_TIMERS + timer.kind();
        MemberEffects {
            sends: effects.sends.into_iter().map(|(to, message)| (to, wire::<P>(message))).collect(),
            replies: effects.replies,
            visible: effects.visible,
            notes: effects.notes.into_iter().map(|note| OWN_NOTES + note).collect(),
            timers: effects.timers.into_iter().map(|(after, timer, id)| (after, id, label(timer))).collect(),
            reasons: effects.reasons,
            bases: effects.bases,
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

    fn reboot(&mut self, me: NodeId, members: u16, configuration: &Configuration) {
        let disk = std::mem::take(self.replica.disk());
        *self = Self {
            replica: P::boot(me, members, &P::Settings::read(configuration), disk),
            timers: Vec::new(),
        };
    }

    fn synced(&mut self) {
        self.replica.disk().synced();
    }

    fn lose_unsynced(&mut self) {
        self.replica.disk().lose_unsynced();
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

    fn configure(
        &mut self,
        configuration: &Configuration,
        environment: &mut Environment<'_>,
    ) -> MemberEffects {
        let settings = P::Settings::read(configuration);
        self.run(environment, None, &|replica, inner| replica.on_order(Order::Configure(&settings), inner))
    }

    fn command(
        &mut self,
        command: u8,
        target: Option<NodeId>,
        environment: &mut Environment<'_>,
    ) -> MemberEffects {
        self.run(environment, None, &|replica, inner| {
            if let Some(command) = P::Command::at(command) {
                replica.on_order(Order::Command(command, target), inner);
            }
        })
    }

    fn set_membership(&mut self, membership: Membership) {
        self.replica.set_membership(membership);
    }

    fn set_isolated(&mut self, is_isolated: bool) {
        self.replica.set_isolated(is_isolated);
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
        (P::DRAWING.lane)(&self.replica, key)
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

    fn leaderless(&self, group: &[Option<&dyn Member>], carries: Carries<'_>) -> Option<Leaderless> {
        let replicas: Vec<Option<&P>> = group.iter().map(|member| member.and_then(replica_of::<P>)).collect();
        (P::DRAWING.leaderless)(&replicas, carries)
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        self.replica.keeps(written, place)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.replica.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        (P::DRAWING.inspect)(&self.replica, inspection);
    }

    fn footprint(&self) -> usize {
        self.replica.footprint()
    }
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
    let label = message.label();
    let label = Label { kind: OWN_MESSAGES + label.kind, ..label };
    let is_forwarded_request = message.is_forwarded_request();
    Wire {
        digest: digest(&message),
        label,
        is_forwarded_request,
        content: Rc::new(message),
        forge: forge::<P>,
        caption: |content| content.downcast_ref::<P::Message>()?.caption(),
        carries: |content, each| {
            if let Some(message) = content.downcast_ref::<P::Message>() {
                message.carries(each);
            }
        },
    }
}

fn forge<P: Protocol>(content: &dyn Any, value: Value) -> Wire {
    let mut message =
        content.downcast_ref::<P::Message>().expect("the shards of a cluster run one protocol").clone();
    message.forge(value);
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
            about: About::of::<P>,
            contract: |configuration, members| P::Settings::read(configuration).contract(members),
            make: make::<P>,
            sealed_by: |configuration, members| P::sealed_by(&P::Settings::read(configuration), members),
            allows: |command| P::Command::at(command).is_none_or(P::allows),
            supervision: |configuration| P::supervision(&P::Settings::read(configuration)),
            merge: merge::<P>,
        }
    }

    /// Limits settings to a group of this size, because a shard may have fewer replicas than another. The result has no regions.
    pub(super) fn fitted(&self, configuration: &Configuration, members: u16) -> Configuration {
        let fit = |(parameter, &value): (&Parameter, &u64)| match parameter.range {
            Range::Replicas { .. } => {
                let (least, most) = parameter.range.bounds(members);
                value.clamp(least, most)
            }
            _ => value,
        };
        (self.about)().parameters.iter().zip(&configuration.values).map(fit).collect::<Vec<_>>().into()
    }
}

fn make<P: Portable>(
    me: NodeId,
    members: u16,
    configuration: &Configuration,
    image: Option<(u32, &Image)>,
) -> Box<dyn Member> {
    let settings = P::Settings::read(configuration);
    let disk = match image {
        None => P::Disk::default(),
        Some((generation, image)) => {
            let typed = |parcel: &Parcel| {
                Rc::clone(&parcel.content)
                    .downcast::<P::Parcel>()
                    .expect("the shards of a cluster run one protocol")
            };
            let parcels: Parcels<P> = image.iter().map(|(part, parcel)| (*part, typed(parcel))).collect();
            P::unpack(me, members, &settings, generation, &parcels)
        }
    };
    Box::new(Live { replica: P::boot(me, members, &settings, disk), timers: Vec::new() })
}

fn merge<P: Portable>(one: &Parcel, other: &Parcel) -> Parcel {
    let typed = |parcel: &Parcel| {
        Rc::clone(&parcel.content).downcast::<P::Parcel>().expect("the shards of a cluster run one protocol")
    };
    let mut merged = (*typed(one)).clone();
    P::merge(&mut merged, &typed(other));
    parcel::<P>(merged)
}
