//! Scatters a multi-key query to every shard that has some of its keys, and gathers the responses that arrive before the
//! deadline. The more shards a query needs, the likelier it is that one of them is slow
//! (Dean and Barroso, *The Tail at Scale*, 2013).

use std::rc::Rc;

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::{Ask, SessionToken};
use netsplit_sim::sharding::ShardId;

use super::message::{Job, Message, asker};
use super::{Note, Sharded, Timer};
use crate::prelude::*;

/// A query that waits for its parts.
#[derive(Clone, Debug)]
pub(super) struct Query {
    ask: Ask,
    pub(super) answers: OrderedMap<OpId, Answer>,
    shards: u32,
    /// The positions that came with the responses.
    session: SessionToken,
}

#[watched]
impl Sharded {
    pub(super) fn ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        let query = ask.query;
        if self.queries.contains_key(&query) {
            return;
        }
        let map = Rc::clone(&self.disk.records.map);
        let parts: Vec<Request> =
            ask.parts.iter().map(|part| Request { client: asker(self.me), ..*part }).collect();
        let shard = |part: &Request| map.owner(part.call.key()).map(|shard| shard.id);
        let shards = parts.iter().filter_map(shard).collect::<OrderedSet<ShardId>>().len() as u32;
        self.queries.insert(
            query,
            Query { ask, answers: OrderedMap::new(), shards, session: SessionToken::default() },
        );
        context.set_timer(self.layout.settings.deadline, Timer::Deadline(query));
        // This node's own parts wait in its queue, so that the other shards don't wait for them.
        let queues_own = context.has_service_time();
        let session = SessionToken::from_token(context.token().as_ref());
        for job in self.by_shard(Job::Parts(parts, session)) {
            if queues_own && job.key().is_some_and(|key| self.keeps_key(key)) {
                context.send(self.me, Message::Forward { job, version: map.version });
            } else {
                self.dispatch(job, false, context);
            }
        }
        self.tell_if_complete(query, context);
    }

    pub(super) fn take_parts(
        &mut self,
        answers: Vec<(OpId, Answer)>,
        session: &SessionToken,
        context: &mut Context<'_, Self>,
    ) {
        for (op, answer) in answers {
            let asks = |query: &&mut Query| query.ask.parts.iter().any(|part| part.op == op);
            let Some(query) = self.queries.values_mut().find(asks) else { continue };
            let id = query.ask.query;
            query.answers.or_insert_with(op, || answer);
            query.session.merge(session);
            self.tell_if_complete(id, context);
        }
    }

    fn tell_if_complete(&mut self, id: QueryId, context: &mut Context<'_, Self>) {
        if self.queries.get(&id).is_some_and(|query| query.answers.len() == query.ask.parts.len()) {
            self.tell(id, context);
        }
    }

    pub(super) fn deadline(&mut self, id: QueryId, context: &mut Context<'_, Self>) {
        if self.queries.contains_key(&id) {
            context.note(Note::PartialAnswer);
            self.tell(id, context);
        }
    }

    fn tell(&mut self, id: QueryId, context: &mut Context<'_, Self>) {
        if let Some(query) = self.queries.remove(&id) {
            let told = query.ask.told(query.answers.into_iter().collect(), query.shards);
            context.tell_in_session(told, query.session);
        }
    }
}
