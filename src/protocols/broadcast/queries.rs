//! A standing query about the set of sold seats in k1 (Hellerstein and Alvaro, *Keeping CALM: When Distributed Consistency Is
//! Easy*, CACM 2020, Theorem 1).
//!
//! "At least two sold" is monotonic: no further sale can make it false, so a node says yes without coordination. "Seat 7 unsold"
//! isn't, so a yes is final only once every shop has closed and all its sales have been delivered. A "closed" message carries
//! the shop's number of sales, because it may overtake them.

use netsplit_sim::observe::milestone::Milestone;

use super::{Apply, Body, Broadcast, Flaw, Note, Query};
use crate::prelude::*;

const SEAT: Value = Value(7);

impl Query {
    /// The answer in words.
    pub(super) fn text(self, answer: bool) -> &'static str {
        match (self, answer) {
            (Self::TwoSold, _) => "at least two sold",
            (_, true) => "seat 7 unsold",
            (_, false) => "seat 7 sold",
        }
    }
}

#[watched]
impl Broadcast {
    /// Tells the other nodes that this shop will sell nothing more.
    pub(super) fn close(&mut self, context: &mut Context<'_, Self>) {
        let (me, sales) = (self.me, self.shop().sales);
        self.shop_mut().peers[me.index()].closed = Some(sales);
        let time = self.tick(None, context);
        for to in self.others() {
            self.send(to, &time, Body::Closed(sales), context);
        }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.shop().peers[self.me.index()].closed.is_some()
    }

    /// Answers the query, if the node has been asked and knows enough. Runs after every event.
    pub(super) fn update_answer(&mut self, context: &mut Context<'_, Self>) {
        if !self.shop().is_asked || self.settings.apply != Apply::Set {
            return;
        }
        let is_unsold = self.disk.merged.get(&(Apply::Set, Key(0), SEAT)).is_none();
        let answer = match self.settings.query {
            Query::TwoSold if self.cells(Key(0)).nth(1).is_none() => return,
            Query::TwoSold => true,
            Query::UnsoldAfterClosing if is_unsold && !self.has_all_sales() => return,
            Query::Unsold | Query::UnsoldAfterClosing => is_unsold,
        };
        let query = self.settings.query;
        if self.shop().answer != Some((query, answer)) {
            self.shop_mut().answer = Some((query, answer));
            context.sync();
            context.note(Note::Answered);
            let (answer, is_final) = (query.text(answer), query != Query::Unsold);
            context.milestone(Milestone::Answered { query: query as u8, answer, is_final });
        }
    }

    /// Whether every shop has closed, and all its sales have been delivered here.
    fn has_all_sales(&self) -> bool {
        let mut shops =
            self.shop().peers.iter().rev().skip(usize::from(self.settings.flaw == Flaw::OverlooksOneShop));
        shops.all(|shop| {
            shop.closed.is_some_and(|sales| shop.sales >= sales || self.settings.flaw == Flaw::AnswersEarly)
        })
    }
}
