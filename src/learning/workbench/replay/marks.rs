//! Links arrows and lines: the tags beside the arrows, and the marked lines in the editor.

use netsplit_diagram::record::Message;
use netsplit_scenario::describe;
use netsplit_scripting::journal::{Cause, Change};
use netsplit_sim::ids::MessageId;
use serde::Serialize;

use super::relevance::is_same_send;
use super::{Replay, Selection};
use crate::texts;

/// More tags would hide the arrows.
const MAX_ARROW_TAGS: usize = 5;
const MAX_TAGS_PER_LINE: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    pub line: u32,
    pub tone: Tone,
    pub is_selected: bool,
    /// Such as `n3 → Chie: empty`. It may be empty.
    pub tag: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Tone {
    Plain,
    /// The line of the error, of the response that violates the guarantee, or of the handler that didn't respond.
    Bad,
}

impl Replay {
    /// The messages that explain the failure, with their lines. The witness's responses come first.
    fn explaining(&self) -> impl Iterator<Item = (MessageId, u32)> {
        let relevance = &self.played.relevance;
        let others = relevance.messages.iter().filter(|id| !relevance.responses.contains(id));
        let ids = relevance.responses.iter().rev().chain(others).filter(|_| self.finding().is_some());
        ids.filter_map(|id| Some((*id, self.played.line_of(*id)?)))
    }

    /// Each response has a tag, and so has one arrow of every other line. A selection replaces them.
    pub(super) fn arrow_tags(&self) -> Vec<(MessageId, String)> {
        let mut tagged: Vec<(MessageId, u32)> = Vec::new();
        let mut chosen = self.sent_by_selection();
        if let Some(Selection::Message(id)) = self.selection {
            chosen.push(id);
        }
        let chosen = chosen.into_iter().filter_map(|id| Some((id, self.played.line_of(id)?)));
        for (id, line) in chosen.chain(self.explaining().filter(|_| self.selection.is_none())) {
            if self.played.relevance.responses.contains(&id) || tagged.iter().all(|(_, other)| *other != line)
            {
                tagged.push((id, line));
            }
        }
        tagged.into_iter().take(MAX_ARROW_TAGS).map(|(id, line)| (id, texts::line(line))).collect()
    }

    /// Their numbers are those of the tested code.
    pub(crate) fn marks(&self) -> Vec<Mark> {
        let played = &self.played;
        let (selected_lines, selected_messages) = match self.selection {
            Some(Selection::Line(line)) => (vec![line], Vec::new()),
            Some(Selection::Message(id)) => {
                (played.line_of(id).or_else(|| played.handler_of(id)).into_iter().collect(), vec![id])
            }
            Some(Selection::Event(index)) => (self.lines_of_event(index), self.sent_by_selection()),
            None => Default::default(),
        };
        let error_line = self.finding().and_then(|finding| finding.line);
        let unanswered = self.unanswered();
        let bad_line = error_line
            .or(unanswered.as_ref().map(|(line, _)| *line))
            .or_else(|| played.line_of(played.relevance.blamed?));
        let (explaining, last_store): (Vec<_>, _) = (self.explaining().collect(), self.last_store());
        let mut lines: Vec<u32> = explaining
            .iter()
            .map(|(_, line)| *line)
            .chain(selected_lines.iter().copied())
            .chain(bad_line)
            .chain(last_store.as_ref().map(|(line, _)| *line))
            .collect();
        lines.sort_unstable();
        lines.dedup();
        let mark = |line: u32| {
            let is_own = |id: &MessageId| played.line_of(*id) == Some(line);
            let mut ids: Vec<MessageId> = selected_messages.iter().copied().filter(is_own).collect();
            if ids.is_empty() {
                ids = explaining.iter().map(|(id, _)| *id).filter(is_own).collect();
                ids.sort_unstable();
            }
            Mark {
                line,
                tone: if bad_line == Some(line) { Tone::Bad } else { Tone::Plain },
                is_selected: selected_lines.contains(&line),
                tag: match (&unanswered, &last_store) {
                    _ if error_line == Some(line) => texts::ERROR.to_owned(),
                    (Some((handler, tag)), _) if *handler == line => tag.clone(),
                    (_, Some((stored_on, tag))) if *stored_on == line && ids.is_empty() => tag.clone(),
                    _ => self.line_tag(&ids),
                },
            }
        };
        lines.into_iter().map(mark).collect()
    }

    /// The line of the handler that left a client waiting, and its tag.
    fn unanswered(&self) -> Option<(u32, String)> {
        let request = self.played.message(self.played.relevance.unanswered?)?;
        let [node, client] = [request.to, request.from].map(|end| self.played.recording.names.endpoint(end));
        Some((self.played.handler_of(request.id)?, texts::unanswered(node, client)))
    }

    /// The line on which the node that gave the wrong response last stored the key, and its tag. That response is often only
    /// the symptom of a mistake on this line.
    fn last_store(&self) -> Option<(u32, String)> {
        let (played, journal) = (&self.played, &self.played.journal);
        let earlier = &journal.turns[..=journal.message(played.relevance.blamed?)?.turn];
        let (node, shown) = (earlier.last()?.node, describe::key(played.recording.scope.key));
        let mut is_synced = false;
        for turn in earlier.iter().rev().filter(|turn| turn.node == node) {
            is_synced |= turn.changes.iter().any(|(change, _)| *change == Change::Sync);
            let is_store =
                |change: &Change| matches!(change, Change::Set { is_store: true, key, .. } if *key == shown);
            if let Some((_, line)) = turn.changes.iter().rfind(|(change, _)| is_store(change)) {
                let name = played.recording.names.node(node);
                let tag = if is_synced {
                    texts::last_store(name, &shown)
                } else {
                    texts::unsynced_store(name, &shown)
                };
                return Some(((*line)?, tag));
            }
            // A sync after a restart doesn't save an earlier change.
            is_synced &= turn.cause != Cause::Start;
        }
        None
    }

    /// Describes a line's last sends. A broadcast counts as one, and only responses are worth a second.
    fn line_tag(&self, ids: &[MessageId]) -> String {
        let names = &self.played.recording.names;
        let messages: Vec<&Message> = ids.iter().filter_map(|id| self.played.message(*id)).collect();
        let sends: Vec<_> = messages.chunk_by(|a, b| is_same_send(a, b)).collect();
        let most = if messages.iter().all(|one| one.to.client().is_some()) { MAX_TAGS_PER_LINE } else { 1 };
        let tag = |send: &&[&Message]| {
            let receiver = |one: &&Message| {
                let name = names.endpoint(one.to);
                if one.lost.is_some() && one.deliveries.is_empty() {
                    texts::lost_for(name)
                } else {
                    name.to_owned()
                }
            };
            let receivers: Vec<String> = send.iter().take(3).map(receiver).collect();
            texts::arrow(names.endpoint(send[0].from), receivers.join(", "), &send[0].caption.text)
        };
        sends[sends.len().saturating_sub(most)..].iter().map(tag).collect::<Vec<_>>().join(" · ")
    }
}
