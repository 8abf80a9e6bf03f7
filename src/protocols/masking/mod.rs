//! Masking quorums: a register that tolerates Byzantine nodes by outvoting them (Malkhi and Reiter,
//! *Byzantine Quorum Systems*, STOC 1997 and Distributed Computing 11(4), 1998).
//!
//! A **Byzantine** node can behave arbitrarily, which includes lying. No node can be trusted to coordinate,
//! so the client contacts every node itself and compares the responses. A node only reports its value, or
//! stores a client's value if that is newer.
//!
//! Up to f of the n nodes may be Byzantine. Each phase of an operation waits for a **quorum** of more than
//! (n + 2f) / 2 nodes. Any two quorums share at least 2f + 1 nodes, so a read reaches f + 1 honest nodes that
//! have the last write. The client trusts a value that f + 1 nodes report, because at least one of them is
//! honest. The honest nodes must also form a quorum by themselves, or the Byzantine nodes could block every
//! operation by not responding. That requires **n > 4f** (section 4, corollary 4.4).
//!
//! Fewer nodes are enough if clients **sign** their values, so that no node can forge one. Then a read needs
//! only one honest node with the last write, a quorum is more than (n + f) / 2 nodes, and the requirement is
//! **n > 3f** (section 5.1, corollary 5.5: *dissemination* quorums).
//!
//! Most of the algorithm runs in the client, and is in [`client`]. The node's side is `on_request` in this
//! file.
//!
//! Deviations from the paper:
//!
//! - The paper's read returns the newest value with f + 1 votes. During a concurrent write that value can be
//!   stale, because the votes for newer values are split. Here a read also counts the nodes that report a
//!   newer version. If there are more than f, at least one is honest, so the read retries.
//! - Before a read returns a value, it writes the value back to a quorum, as in [`crate::atomic_register`].
//!   So this register is linearizable, whereas the paper's is only *safe*: a read is correct if no write is
//!   concurrent with it.
//! - If no value has enough votes, the paper's read returns nothing. Here it retries, and is eventually
//!   refused.

mod about;
mod client;
mod contract;
mod flaws;
pub(crate) mod profile;
mod settings;
mod view;

use crate::parts::store::Store;
use crate::prelude::*;

pub use about::Refusal;
pub use flaws::Flaw;
pub use settings::{Settings, Values};

use client::{Rule, cell_from_token};

#[derive(Clone)]
pub struct Masking {
    rule: Rule,
    disk: Store,
}

#[watched]
impl Protocol for Masking {
    type Settings = Settings;
    type Message = Never;
    type Timer = Never;
    type Note = Never;
    type Command = Never;
    type Disk = Store;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> = Abilities { weigh: Some(client::weigh), ..Abilities::NONE };
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, ..Drawing::NONE };

    fn boot(_me: NodeId, nodes: u16, settings: &Settings, disk: Store) -> Self {
        Self { rule: Rule::new(*settings, nodes), disk }
    }

    fn disk(&mut self) -> &mut Store {
        &mut self.disk
    }

    /// Stores the value in the client's token if it is newer. If the token has no value, reports this node's
    /// copy.
    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let key = request.call.key();
        let held = self.disk.get(key);
        let token = context.token();
        let answer = match cell_from_token(token.as_deref()) {
            Some(cell) => {
                if held.is_none_or(|held| cell.version > held.version) {
                    self.disk.put(key, cell);
                    if self.rule.flaw != Flaw::AnswersBeforeSync {
                        context.sync();
                    }
                    // A client that colluding nodes have fooled writes their value back, but no operation wrote that.
                    if cell.value != Value::FORGED_TOGETHER {
                        context.visible(key, cell.op);
                    }
                }
                Answer::Written(cell.version)
            }
            None => Answer::Read(held.map(|held| (held.value, held.version))),
        };
        // Echo the token, so that the client can tell which round this response belongs to.
        match token {
            Some(token) => context.reply_with(request, answer, token),
            None => context.reply(request, answer),
        }
    }

    /// Nodes never contact each other.
    fn on_message(&mut self, _from: NodeId, _message: Never, _context: &mut Context<'_, Self>) {}

    fn on_timer(&mut self, _timer: Never, _context: &mut Context<'_, Self>) {}

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.rule = Rule::new(*settings, self.rule.nodes);
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        view.role = "replica";
        view.byzantine_limit = Some(self.rule.limit);
        self.disk.view(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.disk.get(written.key).is_some_and(|held| held.version >= written.version)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.footprint()
    }
}
