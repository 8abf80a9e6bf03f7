//! The coordinator's side of a read: it fetches the key from the replicas, responds with the newest value or
//! the siblings, and repairs stale replicas.

use netsplit_sim::collections::node_set::Nodes;

use super::commit_wait::Delayed;
use super::content::Content;
use super::levels::Level;
use super::writing::Asker;
use super::{Flaw, Message, Note, Quorum, ReadRepair, Timer, Versions};
use crate::prelude::*;

#[derive(Clone)]
pub(super) struct Read {
    request: Request,
    replies: Vec<(NodeId, Option<Content>)>,
    asked: Nodes,
    /// With blocking read repair, once a quorum has replied: the replicas of that quorum that haven't stored its result yet.
    stale: Option<Nodes>,
    answered: bool,
    deadline: TimerId,
    silence: Option<TimerId>,
}

impl Read {
    /// Whether a reply contained this write.
    pub(super) fn found(&self, written: &Written) -> bool {
        let mut found = self.replies.iter().filter_map(|(_, content)| content.as_ref());
        self.request.call.key() == written.key && found.any(|content| content.keeps(written))
    }
}

#[watched]
impl Quorum {
    pub(super) fn read(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let (op, key) = (request.op, request.call.key());
        if self.reads.contains_key(&op) || self.delayed.contains_key(&op) {
            return;
        }
        let level = self.rules.level(request);
        if !self.can_coordinate(level, key) {
            return context.reply(request, Answer::Refused(Reason::NoLocalReplica));
        }
        let mut asked = Nodes::default();
        let mut replies = Vec::new();
        if self.holds(self.me, key) {
            asked.insert(self.me);
            replies.push((self.me, self.local(key)));
        }
        let may_ask_more = self.rules.reads_minimum() || self.rules.is_sloppy();
        let deadline = context.set_timer(self.rules.timeout, Timer::ReadDeadline(op));
        let silence = may_ask_more.then(|| context.set_timer(self.rules.silence, Timer::Silence(op)));
        self.reads
            .insert(op, Read { request, replies, asked, stale: None, answered: false, deadline, silence });
        let first = if self.rules.reads_minimum() { level } else { Level::Any(self.rules.n) };
        self.send_fetches(op, first, context);
        self.ask_fallbacks(op, self.need_fallbacks(level, key, context).count() as usize, context);
        self.finish_read(op, context);
    }

    /// Sends `Fetch` to more nodes of the preference list, until enough have been asked for `level`. Returns
    /// whether it sent any.
    fn send_fetches(&mut self, op: OpId, level: Level, context: &mut Context<'_, Self>) -> bool {
        let Some(read) = self.reads.get(&op) else { return false };
        let (mut asked, before) = (read.asked, read.asked);
        let key = read.request.call.key();
        for node in self.next_replicas(op, level, key, asked, false, context) {
            asked.insert(node);
            context.send(node, Message::Fetch(op, key));
        }
        if let Some(read) = self.reads.get_mut(&op) {
            read.asked = asked;
        }
        asked != before
    }

    pub(super) fn fetched(
        &mut self,
        op: OpId,
        content: Option<Content>,
        from: NodeId,
        context: &mut Context<'_, Self>,
    ) {
        if let Some(read) = self.reads.get_mut(&op)
            && read.stale.is_none()
            && read.replies.iter().all(|(node, _)| *node != from)
        {
            read.replies.push((from, content));
            self.finish_read(op, context);
        }
    }

    pub(super) fn finish_read(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(read) = self.reads.get(&op) else { return };
        let own = usize::from(
            self.rules.flaw == Flaw::CountsItselfTwice
                && read.replies.iter().any(|(node, _)| *node == self.me),
        );
        let enough = match self.rules.level(read.request) {
            Level::Any(r) => read.replies.len() + own >= usize::from(r),
            level => {
                let mut replied = Nodes::default();
                read.replies.iter().for_each(|(node, _)| _ = replied.insert(*node));
                self.is_enough(level, read.request.call.key(), replied)
            }
        };
        if !read.answered && enough && self.is_quorum_repaired(op, context) {
            if let Some(read) = self.reads.get_mut(&op) {
                read.answered = true;
            }
            self.answer_read(op, context);
        }
        let Some(read) = self.reads.get(&op) else { return };
        if read.answered && (read.stale.is_some() || read.replies.len() >= read.asked.count() as usize) {
            context.cancel_timer(read.deadline);
            self.close_read(op, context);
        }
    }

    /// Whether the read may respond. The first call starts a blocking read repair, if that is on.
    fn is_quorum_repaired(&mut self, op: OpId, context: &mut Context<'_, Self>) -> bool {
        if self.reads[&op].stale.is_none() && self.rules.repair == ReadRepair::Blocking {
            let Read { request, replies, .. } = self.reads[&op].clone();
            let stale = self.repair(request.call.key(), &replies, Some(op), context);
            self.reads.get_mut(&op).expect("the read is still open").stale = Some(stale);
        }
        self.reads[&op].stale.is_none_or(|stale| stale.is_empty())
    }

    pub(super) fn repaired(&mut self, op: OpId, digest: u64, from: NodeId, context: &mut Context<'_, Self>) {
        // An earlier attempt of the same read may have repaired the replica with an older value.
        let awaited = self
            .reads
            .get(&op)
            .and_then(|read| Some(self.merge_replies(&read.replies)?.digest(read.request.call.key())));
        if let Some(Read { stale: Some(stale), .. }) =
            self.reads.get_mut(&op).filter(|_| awaited == Some(digest))
        {
            *stale = stale.iter().filter(|node| *node != from).collect();
            self.finish_read(op, context);
        }
    }

    /// Responds to the client with the merged replies.
    fn answer_read(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(read) = self.reads.get(&op) else { return };
        let found = self.merge_replies(&read.replies);
        let answer = Content::answer(found.as_ref());
        let token = (self.rules.versions == Versions::Vectors)
            .then(|| found.map(|content| content.seen()).unwrap_or_default().to_token());
        self.commit_wait(Delayed { asker: Asker::Client, request: read.request, answer, token }, context);
    }

    fn merge_replies(&self, replies: &[(NodeId, Option<Content>)]) -> Option<Content> {
        let contents = replies.iter().filter_map(|(_, content)| content.as_ref());
        contents.fold(None, |sum: Option<Content>, content| Some(self.merge(sum.as_ref(), content)))
    }

    pub(super) fn read_deadline(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(read) = self.reads.get(&op) else { return };
        if !read.answered {
            context.note(Note::TimedOut);
            if self.rules.accepts() {
                self.answer_read(op, context);
            } else {
                context.reply(read.request, Answer::Refused(Reason::NoReadQuorum));
            }
        }
        self.close_read(op, context);
    }

    /// Runs when replicas are slow to reply. It asks the rest of the preference list or, if all of it has
    /// been asked and quorums are sloppy, fallback nodes.
    pub(super) fn read_silence(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(read) = self.reads.get_mut(&op) else { return };
        read.silence = None;
        if read.answered || read.stale.is_some() {
            return;
        }
        let silent = (read.asked.count() as usize).saturating_sub(read.replies.len());
        let more = self.send_fetches(op, Level::Any(self.rules.n), context)
            || (self.rules.is_sloppy() && self.ask_fallbacks(op, silent, context));
        if let Some(read) = self.reads.get_mut(&op).filter(|_| more) {
            read.silence = Some(context.set_timer(self.rules.silence, Timer::Silence(op)));
        }
        self.finish_read(op, context);
    }

    /// Asks one fallback node for each of the `silent` nodes. Returns whether it asked any.
    fn ask_fallbacks(&mut self, op: OpId, silent: usize, context: &mut Context<'_, Self>) -> bool {
        let Some(read) = self.reads.get(&op).filter(|_| silent > 0) else { return false };
        let key = read.request.call.key();
        let mut next =
            self.trusted_first(self.fallback_nodes(key).filter(|&node| !read.asked.contains(node)), context);
        next.truncate(silent);
        let own = next.contains(&self.me).then(|| self.local(key));
        let Some(read) = self.reads.get_mut(&op) else { return false };
        for &node in &next {
            read.asked.insert(node);
            if node != self.me {
                context.send(node, Message::Fetch(op, key));
            }
        }
        if let Some(content) = own {
            read.replies.push((self.me, content));
        }
        next.iter().for_each(|node| self.expect_response(*node, context));
        !next.is_empty()
    }

    /// Ends a read once all replies have arrived or it has timed out. If read repair is on, this sends the
    /// merged result to the stale replicas.
    fn close_read(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(read) = self.reads.remove(&op) else { return };
        if let Some(silence) = read.silence {
            context.cancel_timer(silence);
        }
        if self.rules.repair == ReadRepair::On {
            self.repair(read.request.call.key(), &read.replies, None, context);
        }
    }

    /// Sends the merged replies to the replicas that showed less, and returns those other than this node.
    fn repair(
        &mut self,
        key: Key,
        replies: &[(NodeId, Option<Content>)],
        blocks: Option<OpId>,
        context: &mut Context<'_, Self>,
    ) -> Nodes {
        let Some(best) = self.merge_replies(replies) else { return Nodes::default() };
        let is_stale = |(node, content): &&(NodeId, Option<Content>)| {
            content.as_ref() != Some(&best) && self.holds(*node, key)
        };
        let stale: Vec<NodeId> = replies.iter().filter(is_stale).map(|(node, _)| *node).collect();
        for &node in &stale {
            if node == self.me {
                self.keep(key, &best, context);
            } else {
                context.send(node, Message::Repair { key, content: best.clone(), blocks });
            }
        }
        if !stale.is_empty() {
            context.note(Note::ReadRepaired);
        }
        stale.into_iter().filter(|node| *node != self.me).collect()
    }

    /// This node's copy of a key, merged with its hints for that key.
    pub(super) fn local(&self, key: Key) -> Option<Content> {
        let own = self.disk.copies.get(&key).cloned();
        if self.disk.hints.as_map().is_empty() {
            return own;
        }
        let hints = self.disk.hints.as_map().iter().filter(|((_, of), _)| *of == key);
        hints.fold(own, |sum, (_, hint)| Some(self.merge(sum.as_ref(), &hint.content)))
    }
}
