//! The state that the map, the Node state panel and the diagram's lanes show.

use netsplit_sim::frame::{Column, Counter, EntryView, Fact, LOG_SHOWN, LogView, Shape};
use netsplit_sim::observe::caption::{Caption, Lane, Topic};
use netsplit_sim::observe::milestone::Order;

use super::message::tickets;
use super::shop::Recorded;
use super::{Apply, Broadcast, Item, SEQUENCER};
use crate::describe;
use crate::prelude::*;

impl Broadcast {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.leads = self.settings.delivery == Order::Total && self.me == SEQUENCER;
        view.role = if view.leads { "sequencer" } else { "replica" };
        view.summary = self.summary();
        view.has_own_values = self.settings.apply == Apply::Transfer;
        view.held_back.extend(self.disk.held().map(|held| held.request.op));
        self.view_keys(view);
    }

    pub(super) fn lane(&self, _key: Key) -> Lane {
        Lane {
            caption: self.lane_caption(),
            logical_time: Some(self.time()),
            snapshots: self.snapshot_labels(),
            ..Lane::default()
        }
    }

    fn lane_caption(&self) -> Option<Caption> {
        if self.settings.apply == Apply::Transfer {
            let balance = tickets(self.shop().balance);
            let Some(held) = self.disk.early.as_map().values().flatten().next() else { return Some(balance) };
            let held = if matches!(held, Item::Marker(_)) { "marker" } else { "transfer" };
            return Some(Caption::new(Topic::Vote, format!("{}, holding {held}", balance.short), "holding"));
        }
        self.answer().or_else(|| self.holding())
    }

    /// The answer to the standing query, once the node has been asked.
    fn answer(&self) -> Option<Caption> {
        let shop = Some(self.shop()).filter(|shop| shop.is_asked && self.settings.apply == Apply::Set)?;
        let Some((query, answer)) = shop.answer.filter(|(query, _)| *query == self.settings.query) else {
            return Some(Caption::new(Topic::Plain, "no answer yet", "waiting"));
        };
        let word = if answer { "yes" } else { "no" };
        Some(Caption::new(Topic::Vote, format!("{word}: {}", query.text(answer)), word))
    }

    /// This node's part of each snapshot, such as `records 8 + 2` for a balance of 8 and 2 tickets in flight.
    fn snapshot_labels(&self) -> Vec<String> {
        let label = |snapshot: &Recorded| match snapshot.channels.iter().map(|(tickets, _)| tickets).sum() {
            0u64 => format!("records {}", snapshot.balance),
            in_flight => format!("records {} + {in_flight}", snapshot.balance),
        };
        self.shop().snapshots.iter().map(label).collect()
    }

    /// The columns for transfers and for the standing query.
    fn shop_columns(&self, columns: &mut Vec<Column>) {
        let (shop, text) = (self.shop(), |text: String| Fact::new(text, Shape::None));
        let counters = |title, counts: &mut dyn Iterator<Item = Option<u64>>| {
            let counter = |(node, count): (u16, Option<u64>)| {
                Some(Counter { node: NodeId(node), life: 0, count: count?.into() })
            };
            Fact::new(title, Shape::Counters((0..).zip(counts).filter_map(counter).collect()))
        };
        if self.settings.apply == Apply::Transfer {
            let meaning = "The tickets that this node has now. All nodes together start with 20.";
            columns.push(Column::new(
                "Balance",
                meaning,
                self.lane_caption().map(|caption| text(caption.text)),
            ));
            let mut facts = Vec::new();
            if let Some(last) = shop.snapshots.last() {
                facts.push(text(format!("#{}: balance {}", shop.snapshots.len(), last.balance)));
                let others = (0..).zip(&last.channels);
                let mut channels = others.map(|(from, (tickets, _))| (from != self.me.0).then_some(*tickets));
                facts.push(counters("in flight from", &mut channels));
                let missing = last.channels.iter().filter(|(_, has_marker)| !has_marker).count();
                facts.push(text(if missing == 0 {
                    "complete".to_owned()
                } else {
                    format!("markers missing: {missing}")
                }));
            }
            let meaning = "This node’s part of the latest snapshot: its recorded balance, and the tickets that were in flight to it.";
            columns.push(Column::new("Snapshot", meaning, facts));
        } else if self.settings.apply == Apply::Set {
            let meaning = "The answer to the standing query, once the node has been asked.";
            columns.push(Column::new("Answer", meaning, self.answer().map(|caption| text(caption.text))));
            let meaning = "The shops that this node knows to be closed, each with its number of sales.";
            let closed = counters("", &mut shop.peers.iter().map(|peer| peer.closed));
            columns.push(Column::new("Closed shops", meaning, [closed]));
        }
    }

    /// A caption such as `holding v2`, while the hold-back queue isn't empty.
    fn holding(&self) -> Option<Caption> {
        let mut held = self.disk.held();
        let mut caption = held.next()?.caption("holding");
        match (held.next(), held.len()) {
            (None, _) => {}
            (Some(second), 0) => caption.text = second.caption(&format!("{} and", caption.text)).text,
            (Some(_), others) => caption.text = format!("{} and {} more", caption.text, others + 1),
        }
        // In its value's colour, a held message would look delivered.
        Some(Caption::new(Topic::Vote, caption.text, "holding"))
    }

    fn held_back(&self) -> usize {
        self.disk.held().len() + self.disk.early.as_map().values().flatten().count()
    }

    fn summary(&self) -> Vec<Column> {
        let fact = match self.held_back() {
            0 => Fact::new("none held back", Shape::None),
            messages => Fact::new("holds back", Shape::HeldBack(messages)),
        };
        let meaning = "A message that arrives too early waits in the hold-back queue.";
        vec![Column::new("Held back", meaning, [fact])]
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        let (log, time) = (&self.disk.journal.log, self.time());
        inspection.fields.push(("delivered", log.len().to_string()));
        inspection.fields.push(("held back", self.held_back().to_string()));
        if self.settings.retransmit {
            inspection.fields.push(("unacknowledged messages", self.disk.outbox.len().to_string()));
        }
        let held = self.disk.held().map(|update| (update.request.op, update.request.call));
        let hidden = (log.len() + held.len()).saturating_sub(LOG_SHOWN);
        let entries = (1..).zip(log.iter().copied().chain(held)).skip(hidden);
        inspection.log = Some(LogView {
            entries: entries
                .map(|(index, (op, call))| EntryView {
                    index,
                    term: None,
                    op: Some(op),
                    text: describe::call(call),
                })
                .collect(),
            committed: log.len() as u64,
            applied: log.len() as u64,
            commit_rule: match self.settings.delivery {
                Order::Immediate => "A node delivers a message as soon as it arrives.",
                Order::Fifo => {
                    "A node holds a message back until it has delivered the sender’s earlier messages."
                }
                Order::Causal => {
                    "A node holds a message back until it has delivered every message that the sender had delivered."
                }
                Order::Total => {
                    "A node holds a message back until it has delivered every message with a lower number."
                }
            },
            ..LogView::default()
        });
        self.shop_columns(&mut inspection.columns);
        let meaning = "A [Lamport clock] adds 1 at each event. When a message arrives, it first catches up with the message’s timestamp.";
        let lamport = Fact::new(time.lamport.to_string(), Shape::None);
        inspection.columns.push(Column::new("Lamport clock", meaning, [lamport]));
        let counters = (0..).zip(time.vector).map(|(node, count)| Counter {
            node: NodeId(node),
            life: 0,
            count: count.into(),
        });
        let meaning = "A [vector clock] counts the events of each node that this node knows about.";
        let vector = Fact::new("", Shape::Counters(counters.collect()));
        inspection.columns.push(Column::new("Vector clock", meaning, [vector]));
    }
}
