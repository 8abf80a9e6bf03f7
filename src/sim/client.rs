//! Clients: they start operations at their pace, turn to a node, wait, try again, and give up.

mod cache;
pub(crate) mod failover;
mod retry_policy;

pub(crate) use self::cache::Kept;
use self::retry_policy::RetryPolicy;
use crate::action::Action;
use crate::cluster::Routing;
use crate::collections::ordered::OrderedMap;
use crate::history::{Call, Many, QueryId};
use crate::ids::{ClientId, Key, NodeId, OpId, Value};
use crate::network::Network;
use crate::protocol::{Answer, SessionToken, Token};
use crate::random::{Growing, Purpose, Random, Zipf, stream};
use crate::setup::{ClientSetup, Home, KeyPick, Pace, keys_of_tenant, tenant_of_key};
use crate::time::{Span, Time};

/// How often one operation may be sent on to another node before its client just waits.
const REDIRECTS: u8 = 16;

#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) op: OpId,
    pub(crate) attempt: u8,
    pub(crate) node: NodeId,
    /// The node that the client chose for this attempt, before any redirect.
    pub(crate) chosen: NodeId,
    /// When this attempt began.
    pub(crate) sent: Time,
    /// Whether the client started it by itself. Only then does its end start the next one.
    pub(crate) own: bool,
    /// What the store had handed out for this key when the operation was called.
    pub(crate) token: Option<Token>,
    /// Of a client that asks all nodes: who has answered, and what.
    pub(crate) answers: Vec<(NodeId, Answer)>,
    redirects: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Start {
    One(Call),
    Several(Many),
}

#[derive(Clone, Debug)]
enum Pick {
    Keys(Zipf),
    Next(u32),
    /// First a tenant, then one of its keys.
    Tenants(u32, Zipf),
    /// Like `Tenants`, but one of them grows.
    Growing(u32, Growing),
}

/// Operations waiting to be sent as one message.
#[derive(Clone, Debug)]
pub(crate) struct Gathering {
    pub(crate) number: u32,
    pub(crate) operations: Vec<OpId>,
}

#[derive(Clone, Debug)]
pub(crate) struct Client {
    pub(crate) setup: ClientSetup,
    pub(crate) pace: Pace,
    /// Changes with the pace, so that old ticks are ignored.
    pub(crate) generation: u32,
    pub(crate) waiting: Vec<Waiting>,
    /// Pending queries, and whether the client started them by itself.
    pub(crate) asking: Vec<(QueryId, bool)>,
    pub(crate) last: Option<OpId>,
    pub(crate) restraint: RetryPolicy,
    pub(crate) routing: Routing,
    started: u32,
    turn: u16,
    /// Operations started in this round of a job.
    in_round: u32,
    pub(crate) gathering: OrderedMap<NodeId, Gathering>,
    gatherings: u32,
    random: Random,
    keys: u32,
    pick: Pick,
    /// The last value seen of each key: what a compare-and-set expects, and what a removal takes out.
    seen: OrderedMap<Key, Value>,
    /// Empty without [`ClientSetup::cache`].
    cache: OrderedMap<Key, Kept>,
    /// The latest token for each key.
    tokens: OrderedMap<Key, Token>,
    /// Sent with every request whose key has no token of its own.
    pub(crate) session: SessionToken,
    /// Where the cluster sent this client's reads, and its other operations, the last time.
    leaders: [Option<NodeId>; 2],
    /// Where the cluster said that a key is kept: its own map, right until the cluster says otherwise.
    pub(crate) routes: OrderedMap<(Key, usize), NodeId>,
}

impl Client {
    pub(crate) fn new(seed: u64, id: ClientId, keys: u32, setup: ClientSetup) -> Self {
        let pick = match setup.keys {
            KeyPick::Uniform => Pick::Keys(Zipf::new(keys, 0.0)),
            KeyPick::Zipf { exponent } => Pick::Keys(Zipf::new(keys, exponent)),
            KeyPick::Sequential => Pick::Next(0),
            KeyPick::Tenants { tenants, exponent } => {
                let tenants = tenants.clamp(1, keys);
                Pick::Tenants(tenants, Zipf::new(tenants, exponent))
            }
            KeyPick::Growing { tenants, doubling } => {
                let tenants = tenants.clamp(1, keys);
                Pick::Growing(tenants, Growing::new(tenants, doubling))
            }
        };
        Self {
            pace: setup.pace,
            generation: 0,
            waiting: Vec::new(),
            asking: Vec::new(),
            last: None,
            restraint: RetryPolicy::new(seed, id),
            routing: Routing::default(),
            started: 0,
            turn: 0,
            in_round: 0,
            gathering: OrderedMap::new(),
            gatherings: 0,
            random: stream(seed, Purpose::Workload, id.0, 0),
            keys,
            pick,
            seen: OrderedMap::new(),
            cache: OrderedMap::new(),
            tokens: OrderedMap::new(),
            session: SessionToken::default(),
            leaders: [None; 2],
            routes: OrderedMap::new(),
            setup,
        }
    }

    /// The time until its next operation; `None` if it starts none.
    pub(crate) fn gap(&mut self) -> Option<Span> {
        if self.setup.operations.is_some_and(|most| self.started >= most) {
            return None;
        }
        let gap = match self.pace {
            Pace::Silent | Pace::Absent => None,
            Pace::Closed { think } => Some(think),
            Pace::Open { per_second } if per_second > 0.0 => {
                Some(Span::from_ms_f64(self.random.exponential(1_000.0 / per_second)))
            }
            Pace::Open { .. } => None,
            // It computes between two rounds. Within a round it goes on at once.
            Pace::Job { accesses, compute } if self.in_round >= accesses => {
                self.in_round = 0;
                Some(compute)
            }
            Pace::Job { .. } => Some(Span::ZERO),
        };
        // An answer from the cache takes no time, so a client that never paused would stop the clock.
        let least = if self.setup.cache > Span::ZERO { Span::from_us(1) } else { Span::ZERO };
        // So would one whose breaker refuses at once.
        let least = if self.restraint.is_open() && self.pace.waits() { Span::from_ms(1) } else { least };
        gap.map(|gap| gap.max(least))
    }

    pub(crate) fn new_round(&mut self) {
        self.in_round = 0;
    }

    /// `fresh` is a value that was never written.
    pub(crate) fn next_start(&mut self, fresh: Value, now: Time) -> Start {
        self.started += 1;
        self.in_round += 1;
        let key = self.draw_key(now);
        let mix = self.setup.mix;
        let weights = [
            mix.read,
            mix.write,
            mix.cas,
            mix.add,
            mix.insert,
            mix.remove,
            mix.scan,
            mix.query_all,
            mix.pair,
            mix.delete,
        ]
        .map(u64::from);
        let mut pick = self.random.below(weights.iter().sum::<u64>().max(1));
        let kind = weights.iter().position(|&weight| {
            let here = pick < weight;
            pick = pick.saturating_sub(weight);
            here
        });
        let seen = self.seen.get(&key).copied();
        Start::One(match (kind, seen) {
            (Some(1), _) => Call::Write { key, value: fresh },
            (Some(2), from) => Call::Cas { key, from, to: fresh },
            (Some(3), _) => Call::Add { key, amount: 1 },
            (Some(4), _) => Call::Insert { key, value: fresh },
            (Some(5), Some(value)) => Call::Remove { key, value },
            (Some(6), _) => return Start::Several(Many::Scan { from: key, count: self.setup.scan_keys }),
            (Some(7), _) => return Start::Several(Many::All),
            // A store of one key has no pairs.
            (Some(8), _) if self.keys == 1 => Call::Write { key, value: fresh },
            (Some(8), _) => {
                let second = self.second_key(key, now);
                return Start::Several(Many::Pair { first: key, second });
            }
            (Some(9), _) => Call::delete(key),
            // Without a weight, and where nothing is there to be removed, it looks.
            _ => Call::Read { key },
        })
    }

    fn draw_key(&mut self, now: Time) -> Key {
        let (tenants, tenant) = match &mut self.pick {
            Pick::Keys(zipf) => return Key(zipf.draw(&mut self.random)),
            Pick::Next(next) => {
                let key = *next;
                *next = (key + 1) % self.keys;
                return Key(key);
            }
            Pick::Tenants(tenants, zipf) => (*tenants, zipf.draw(&mut self.random)),
            Pick::Growing(tenants, growing) => (*tenants, growing.draw(&mut self.random, now)),
        };
        let (first, end) = keys_of_tenant(self.keys, tenants, tenant);
        Key(first + self.random.below(u64::from(end - first)) as u32)
    }

    /// The second key of a pair, in a store of more than one.
    fn second_key(&mut self, first: Key, now: Time) -> Key {
        if self.setup.apart {
            // A pattern that knows hardly any other key has a few chances to name one.
            for _ in 0..8 {
                let second = self.draw_key(now);
                if second != first {
                    return second;
                }
            }
        } else if let Pick::Tenants(tenants, _) | Pick::Growing(tenants, _) = self.pick {
            let (start, end) = keys_of_tenant(self.keys, tenants, tenant_of_key(self.keys, tenants, first.0));
            if end - start > 1 {
                return Key(if first.0 + 1 < end { first.0 + 1 } else { start });
            }
        }
        Key((first.0 + 1) % self.keys)
    }

    /// Gathers an operation. Returns whether there are enough now to send, and the gathering's number if this is its
    /// first.
    pub(crate) fn gather(&mut self, op: OpId, node: NodeId) -> (bool, Option<u32>) {
        let most = usize::from(self.setup.batch);
        let next = self.gatherings;
        let gathering =
            self.gathering.or_insert_with(node, || Gathering { number: next, operations: Vec::new() });
        gathering.operations.push(op);
        let is_first = gathering.operations.len() == 1;
        self.gatherings += u32::from(is_first);
        (gathering.operations.len() >= most, is_first.then_some(next))
    }

    pub(crate) fn may_start(&self) -> bool {
        self.setup.operations.is_none_or(|most| self.started < most)
    }

    /// The node to ask if no other is known to be better.
    pub(crate) fn home(&self, nearest: NodeId) -> NodeId {
        match self.setup.home {
            Home::Node(node) => node,
            Home::Nearest => nearest,
            Home::RoundRobin => NodeId(self.turn),
        }
    }

    /// The entry of [`Self::routes`] for an operation. Reads have their own, because a primary may be down while a backup serves them.
    pub(crate) fn route_of(call: Call) -> (Key, usize) {
        (call.key(), leader_slot(call))
    }

    /// The node to which the cluster last redirected an operation like this one.
    pub(crate) fn redirected_to(&self, call: Call) -> Option<NodeId> {
        self.routes.get(&Self::route_of(call)).copied().or(self.leaders[leader_slot(call)])
    }

    pub(crate) fn begin(&mut self, op: OpId, call: Call, node: NodeId, own: bool, sent: Time) {
        let token = self.tokens.get(&call.key()).cloned().or_else(|| self.session.clone().into_token());
        self.waiting.push(Waiting {
            op,
            attempt: 0,
            node,
            chosen: node,
            sent,
            own,
            token,
            answers: Vec::new(),
            redirects: 0,
        });
    }

    /// The cluster sends an operation to another node; `false` if it has ended or was sent on too often. The client
    /// remembers the node for this key, or else for all reads or all other operations.
    pub(crate) fn redirect(&mut self, op: OpId, call: Call, to: NodeId, this_key: bool) -> bool {
        let Some(waiting) = self.waiting.iter_mut().find(|waiting| waiting.op == op) else { return false };
        if waiting.redirects == REDIRECTS {
            return false;
        }
        waiting.redirects += 1;
        waiting.node = to;
        if this_key {
            self.routes.insert(Self::route_of(call), to);
        } else {
            self.leaders[leader_slot(call)] = Some(to);
        }
        true
    }

    /// No answer came, so the known leader may be gone.
    pub(crate) fn doubt_leader(&mut self, call: Call) {
        self.leaders[leader_slot(call)] = None;
    }

    /// A node has said that it can't serve a request, so earlier redirects to it no longer hold.
    pub(crate) fn forget_redirects_to(&mut self, node: NodeId, call: Call) {
        for leader in &mut self.leaders {
            leader.take_if(|leader| *leader == node);
        }
        let route = Self::route_of(call);
        if self.routes.get(&route) == Some(&node) {
            self.routes.remove(&route);
        }
    }

    pub(crate) fn keep_token(&mut self, key: Key, token: Token) {
        let session = SessionToken::from_token(Some(&token));
        if session.is_empty() {
            self.tokens.insert(key, token);
        } else {
            self.session.merge(&session);
        }
    }

    /// For clients that ask the nodes in turn.
    pub(crate) fn advance_turn(&mut self, network: &Network) {
        self.turn = network.next_listed(NodeId(self.turn)).0;
    }

    pub(crate) fn saw(&mut self, key: Key, value: Option<Value>) {
        match value.and_then(Value::live) {
            Some(value) => self.seen.insert(key, value),
            None => self.seen.remove(&key),
        };
    }

    /// An element was removed from a set.
    pub(crate) fn saw_removed(&mut self, key: Key, value: Value) {
        if self.seen.get(&key) == Some(&value) {
            self.seen.remove(&key);
        }
    }

    /// Removes an operation from the list.
    pub(crate) fn finish(&mut self, op: OpId) -> Option<Waiting> {
        let place = self.waiting.iter().position(|waiting| waiting.op == op)?;
        self.last = Some(op);
        Some(self.waiting.remove(place))
    }
}

impl ClientSetup {
    /// Draws requests from this client's mix and keys, as the actions that would send them.
    pub fn requests(&self, id: ClientId, seed: u64, keys: u32) -> impl Iterator<Item = Action> + use<> {
        let mut client = Client::new(seed, id, keys, self.clone());
        std::iter::repeat_with(move || match client.next_start(Value::FRESH, Time::ZERO) {
            Start::One(call) => Action::Operate(id, call),
            Start::Several(many) => Action::Ask(id, many),
        })
    }
}

/// Reads may be served elsewhere than the rest, so the cluster's word on where is kept apart.
fn leader_slot(call: Call) -> usize {
    usize::from(!matches!(call, Call::Read { .. }))
}
