//! Flaws that wrap a protocol: a node that finds its disk empty, a response that comes too early, and a read without a token.

use netsplit_protocols::prelude::*;
use netsplit_protocols::profile::Profile;
use netsplit_protocols::{
    Entry, atomic_register, gossip, primary_backup, quorum, raft, single_copy, two_phase_commit,
};
use netsplit_sim::protocol::Ask;

use super::Bug;
use crate::trials::Subject;

/// Each flaw in every protocol that it can affect.
pub(super) fn bugs() -> Vec<Bug> {
    fn of<P: Protocol<Settings: Guarantees>>() -> [Bug; 2] {
        [bug::<P, Amnesia>(), bug::<P, Eager>()]
    }
    let mut untracked = bug::<primary_backup::PrimaryBackup, UntrackedReads>();
    untracked.subject.has_sessions = true;
    [
        of::<single_copy::SingleCopy>(),
        of::<primary_backup::PrimaryBackup>(),
        of::<quorum::Quorum>(),
        of::<atomic_register::AtomicRegister>(),
        of::<raft::Raft>(),
        of::<two_phase_commit::TwoPhaseCommit>(),
    ]
    .into_iter()
    .flatten()
    // Gossip answers at once anyway, so for it the second is no flaw.
    .chain([bug::<gossip::Gossip, Amnesia>(), untracked])
    .collect()
}

fn bug<P: Protocol<Settings: Guarantees>, F: Flaw>() -> Bug {
    let entry = Entry::unshardable::<Mutant<P, F>>(0, &Profile::DEFAULT);
    Bug { name: F::NAME, subject: Subject { by_hand: false, ..Subject::from(&entry) } }
}

/// What is broken about a [`Mutant`].
pub(super) trait Flaw: Clone + 'static {
    /// Its name in messages of tests.
    const NAME: &'static str;
    /// Whether a restarted node finds its disk empty.
    const FORGETS: bool;
    /// Whether a write is acknowledged before anything is done about it.
    const ACKNOWLEDGES_EARLY: bool;
    /// Whether a node that serves a read immediately leaves out its token.
    const DROPS_READ_TOKENS: bool = false;
}

/// A restarted node finds its disk empty.
#[derive(Clone)]
pub(super) struct Amnesia;

impl Flaw for Amnesia {
    const NAME: &'static str = "a restarted node finds its disk empty";
    const FORGETS: bool = true;
    const ACKNOWLEDGES_EARLY: bool = false;
}

/// A write is acknowledged before anything is done about it.
#[derive(Clone)]
pub(super) struct Eager;

impl Flaw for Eager {
    const NAME: &'static str = "a write is acknowledged before anything is done about it";
    const FORGETS: bool = false;
    const ACKNOWLEDGES_EARLY: bool = true;
}

/// A session token covers its client's writes, but not its reads.
#[derive(Clone)]
pub(super) struct UntrackedReads;

impl Flaw for UntrackedReads {
    const NAME: &'static str = "a read doesn’t advance the session token";
    const FORGETS: bool = false;
    const ACKNOWLEDGES_EARLY: bool = false;
    const DROPS_READ_TOKENS: bool = true;
}

/// A protocol with a flaw.
#[derive(Clone)]
pub(super) struct Mutant<P, F> {
    inner: P,
    flaw: std::marker::PhantomData<F>,
}

impl<P: Protocol, F: Flaw> Mutant<P, F> {
    fn inner<R>(
        &mut self,
        context: &mut Context<'_, Self>,
        handler: impl FnOnce(&mut P, &mut Context<'_, P>) -> R,
    ) -> R {
        let inner = &mut self.inner;
        context.as_inner(|context| handler(inner, context))
    }
}

impl<P: Protocol, F: Flaw> Protocol for Mutant<P, F> {
    type Settings = P::Settings;
    type Message = P::Message;
    type Timer = P::Timer;
    type Note = P::Note;
    type Command = P::Command;
    type Disk = P::Disk;

    const NAME: Name = P::NAME;
    const ABILITIES: Abilities<Self> =
        Abilities { transactions: P::ABILITIES.transactions, ..Abilities::NONE };
    const DRAWING: Drawing<Self> = Drawing {
        inspect: |mutant, inspection| (P::DRAWING.inspect)(&mutant.inner, inspection),
        ..Drawing::NONE
    };

    fn boot(me: NodeId, nodes: u16, settings: &P::Settings, disk: P::Disk) -> Self {
        let disk = if F::FORGETS { P::Disk::default() } else { disk };
        Self { inner: P::boot(me, nodes, settings, disk), flaw: std::marker::PhantomData }
    }

    fn disk(&mut self) -> &mut P::Disk {
        self.inner.disk()
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.inner(context, P::on_start);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if F::DROPS_READ_TOKENS && matches!(request.call, Call::Read { .. }) {
            let token = context.token();
            let effects = context.environment().within(token, |inner| self.inner.on_request(request, inner));
            for (to, message) in effects.sends {
                context.send(to, message);
            }
            for (request, answer, _) in effects.replies {
                context.reply(request, answer);
            }
            return;
        }
        if F::ACKNOWLEDGES_EARLY && !matches!(request.call, Call::Read { .. } | Call::Cas { .. }) {
            // The client takes the first answer and ignores the true one.
            let version = Version { counter: 0, node: NodeId(0) };
            context.reply(request, Answer::Written(version));
        }
        self.inner(context, |inner, context| inner.on_request(request, context));
    }

    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        self.inner(context, |inner, context| inner.on_ask(ask, context));
    }

    fn on_message(&mut self, from: NodeId, message: P::Message, context: &mut Context<'_, Self>) {
        self.inner(context, |inner, context| inner.on_message(from, message, context));
    }

    fn on_timer(&mut self, timer: P::Timer, context: &mut Context<'_, Self>) {
        self.inner(context, |inner, context| inner.on_timer(timer, context));
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        let order = match order {
            Order::Configure(settings) => Order::Configure(settings),
            Order::Command(command, target) => Order::Command(command, target),
            Order::Reshape(number, change) => Order::Reshape(number, change),
        };
        self.inner(context, |inner, context| inner.on_order(order, context));
    }

    fn view(&self, view: &mut ReplicaView) {
        self.inner.view(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        self.inner.keeps(written, place)
    }

    fn footprint(&self) -> usize {
        self.inner.footprint()
    }
}
