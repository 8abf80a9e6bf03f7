//! Masking quorums: a register that outvotes nodes that lie (Malkhi and Reiter, *Byzantine Quorum Systems*, STOC 1997
//! and Distributed Computing 11(4), 1998).
//!
//! A node that may do anything, and lie too, is called **Byzantine**. If it answered for the others, it could say what
//! it likes. So here a client asks every node itself, and goes by what several of them say ([`weighing`]). All that a
//! node does is to say what it holds, and to keep what a client brings if that is newer.
//!
//! Of n nodes f may lie. An operation goes on once a **quorum** has answered: more than (n + 2f) / 2 nodes. Any two
//! quorums share at least 2f + 1, so a read meets f + 1 honest nodes that have the last write. A value counts if f + 1
//! nodes say the same, for f liars can't do that. And the honest nodes alone have to be a quorum, or the liars could
//! hold up everything by saying nothing. That takes **n > 4f** (section 4, corollary 4.4).
//!
//! With fewer nodes it works only if nobody can make up a value, because the client that wrote it has **signed** it.
//! Then one honest node with the last write is enough, a quorum is more than (n + f) / 2 nodes, and it takes **n > 3f**
//! (section 5.1, corollary 5.5: *dissemination* quorums).
//!
//! Where this deviates: the paper's read takes the newest value with f + 1 votes. While somebody writes, that can be an
//! old one, because the votes for the newer ones are split. Here a read also counts the nodes that know something newer.
//! If these are more than f, one of them is honest, and the read asks again. And before it answers it brings what it
//! found to a quorum, as in [`crate::atomic_register`]. So this register is linearizable, where the paper's is *safe*:
//! right only when nobody writes at the same time. The paper's reads come up empty where no value has enough votes;
//! here they are refused, after some more tries.

mod about;
mod contract;
mod flaws;
pub(crate) mod profile;
mod view;
mod weighing;

use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::ids::{NodeId, Value};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Ballot, Context, Label, Protocol, Request, Weighed};
use netsplit_watch_macro::watched;

use crate::parts::store::Store;

pub use contract::{calls, contract};
pub use flaws::Flaw;
use weighing::{Rule, brought};

#[derive(Clone)]
pub struct Masking {
    rule: Rule,
    disk: Store,
}

/// Nodes send each other nothing, and wait for nothing.
#[derive(Clone, Copy, Debug, Hash)]
pub enum Nothing {}

#[watched]
impl Protocol for Masking {
    type Message = Nothing;
    type Timer = Nothing;
    type Stable = Store;

    const ASKS_ALL: bool = true;

    fn about() -> About {
        about::about()
    }

    fn boot(_me: NodeId, nodes: u16, parameters: &[u64], disk: Store) -> Self {
        Self { rule: Rule::new(parameters, nodes), disk }
    }

    fn stable(&mut self) -> &mut Store {
        &mut self.disk
    }

    /// Keeps what the client brings, or says what there is.
    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let key = request.call.key();
        let held = self.disk.get(key);
        let token = context.token();
        let answer = match brought(token.as_deref()) {
            Some(cell) => {
                if held.is_none_or(|held| cell.version > held.version) {
                    self.disk.put(key, cell);
                    if self.rule.flaw != Flaw::AnswersBeforeSync {
                        context.sync();
                    }
                    context.visible(key, cell.op);
                }
                Answer::Written(cell.version)
            }
            None => Answer::Read(held.map(|held| (held.value, held.version))),
        };
        // The client knows by its token which question this answers.
        match token {
            Some(token) => context.reply_with(request, answer, token),
            None => context.reply(request, answer),
        }
    }

    fn weigh(ballot: &Ballot<'_>) -> Option<Weighed> {
        weighing::weigh(ballot)
    }

    fn on_message(&mut self, _from: NodeId, message: Nothing, _context: &mut Context<'_, Self>) {
        match message {}
    }

    fn on_timer(&mut self, timer: Nothing, _context: &mut Context<'_, Self>) {
        match timer {}
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.rule = Rule::new(parameters, self.rule.nodes);
    }

    fn forge(message: &mut Nothing, _forged: Value) {
        match *message {}
    }

    fn label(message: &Nothing) -> Label {
        match *message {}
    }

    fn timer_label(timer: Nothing) -> u8 {
        match timer {}
    }

    fn view(&self, view: &mut ReplicaView) {
        view.role = "replica";
        self.disk.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        self.fill_inspection(inspection);
    }

    fn keeps(&self, written: &Written) -> bool {
        self.disk.get(written.key).is_some_and(|held| held.version >= written.version)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.footprint()
    }
}
