//! Builds the recording's messages from the events of a replay, and works out which operation caused each one.

use std::collections::BTreeMap;

use netsplit_scenario::describe;
use netsplit_sim::cluster::{Cluster, Observed};
use netsplit_sim::history::History;
use netsplit_sim::ids::{Endpoint, EventId, Key, MessageId, Value};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{About, Answer};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind, REQUEST};

use super::Message;
use crate::texts;

/// The messages since the replay began, including those before the window, because they may be causes.
#[derive(Clone, Default)]
pub(super) struct Messages {
    pub(super) all: Vec<Message>,
    /// How many messages were sent since the recording's origin.
    pub(super) counted: usize,
    /// That count for each sender, receiver and kind.
    counts: BTreeMap<(Endpoint, Endpoint, &'static str), u32>,
    /// The messages before this index haven't changed since the last call of [`Messages::take_changed`].
    unchanged: usize,
}

impl Messages {
    fn find(&mut self, id: MessageId) -> Option<&mut Message> {
        let index = self.all.binary_search_by_key(&id, |message| message.id).ok()?;
        self.unchanged = self.unchanged.min(index);
        self.all.get_mut(index)
    }

    /// The messages from the first one that is new or has changed since the last call.
    pub(super) fn take_changed(&mut self) -> &[Message] {
        &self.all[std::mem::replace(&mut self.unchanged, self.all.len())..]
    }

    /// Counts the messages from a new origin, and forgets those that had ended before `kept_from`.
    pub(super) fn move_origin(&mut self, origin: Time, kept_from: Time) {
        let old = std::mem::take(self).all;
        let recent = old.len().saturating_sub(LOOK_BACK);
        for (index, message) in old.into_iter().enumerate() {
            let ended = message.deliveries.last().map(|(at, _)| *at).or(message.lost.map(|(at, _)| at));
            if index >= recent || ended.is_none_or(|at| at >= kept_from) {
                let is_counted = message.sent >= origin;
                self.push(message, is_counted);
            }
        }
    }

    fn push(&mut self, mut message: Message, is_counted: bool) {
        message.nth = is_counted.then(|| {
            let count = self.counts.entry((message.from, message.to, message.kind)).or_default();
            *count += 1;
            *count
        });
        self.counted += usize::from(is_counted);
        self.all.push(message);
    }

    /// `is_counted` tells whether an edit at the recording's origin could address a message that is sent now.
    pub(super) fn follow(
        &mut self,
        (cluster, about): (&Cluster, &About),
        (id, event): (EventId, &Event),
        observed: &[Observed],
        is_counted: bool,
    ) {
        match event.kind {
            EventKind::Sent { .. } => {
                let Some(mut message) = sent(cluster, about, id, observed) else { return };
                self.inherit(&mut message, cluster, event.cause);
                self.push(message, is_counted);
            }
            EventKind::Delivered { message, .. } | EventKind::Dropped { message, .. } => {
                // The replay began while this message was in flight.
                if self.find(message).is_none()
                    && let Some(earlier) = sent(cluster, about, event.cause, &[])
                {
                    let index = self.all.partition_point(|other| other.id < message);
                    self.all.insert(index, Message { due: event.at, ..earlier });
                }
                let Some(message) = self.find(message) else { return };
                match event.kind {
                    EventKind::Dropped { why, .. } => message.lost = Some((event.at, why)),
                    _ => message.deliveries.push((event.at, id)),
                }
            }
            _ => {}
        }
    }

    /// Marks a delivered message as one that changed its receiver's role.
    pub(super) fn had_effect(&mut self, id: MessageId) {
        if let Some(message) = self.find(id) {
            message.is_routine = false;
        }
    }

    fn inherit(&mut self, message: &mut Message, cluster: &Cluster, cause: EventId) {
        let (mut operations, mut is_routine, mut is_repeat) = (Vec::new(), false, false);
        match cluster.trace().get(cause.index()).map(|event| event.kind) {
            Some(EventKind::Delivered { message: earlier, .. }) => {
                if let Some(earlier) = self.find(earlier) {
                    operations.clone_from(&earlier.operations);
                    is_routine = earlier.is_routine;
                    is_repeat = earlier.is_repeat
                        && earlier.from == message.to
                        && message.caption.topic != Topic::Plain;
                }
            }
            Some(EventKind::Asked { query }) => {
                operations.extend(cluster.history().queries.get(query.0 as usize).map(|query| query.first));
            }
            Some(EventKind::TimerFired { .. }) if message.caption.topic != Topic::Routine => {
                let is_same = |other: &&Message| {
                    (other.from, other.to, other.kind) == (message.from, message.to, message.kind)
                };
                let last = self.all.iter().rev().take(LOOK_BACK).find(is_same);
                if let Some(last) = last.filter(|last| last.caption == message.caption) {
                    operations.clone_from(&last.operations);
                    is_repeat = true;
                }
            }
            _ => {}
        }
        if message.operations.is_empty() {
            message.operations = operations;
        }
        message.is_repeat = is_repeat;
        message.is_routine = match message.caption.topic {
            Topic::Routine => message.operations.is_empty(),
            Topic::Acknowledgement => is_routine,
            Topic::Plain | Topic::Vote | Topic::Refusal => false,
        };
    }
}

/// How many messages are searched for an earlier copy of a request.
const LOOK_BACK: usize = 200;

/// The message that an event sent. `None` for any other event.
fn sent(cluster: &Cluster, about: &About, id: EventId, observed: &[Observed]) -> Option<Message> {
    let event = cluster.trace().get(id.index())?;
    let EventKind::Sent { message, from, to, label } = event.kind else { return None };
    let details = observed.iter().find_map(|one| match one {
        Observed::Message { message: own, op, caption, answer } if *own == message => {
            Some((*op, caption.clone(), answer.as_ref()))
        }
        _ => None,
    });
    let (op, caption, answer) = details.unwrap_or_default();
    let history = cluster.history();
    let call = op.and_then(|op| history.operations.get(op.index())).map(|operation| operation.call);
    let kind = describe::message_kind(label, about);
    let caption = caption.or_else(|| call.filter(|_| label == REQUEST).map(Caption::request));
    let caption = caption.or_else(|| Some(response(answer?, history, call?.key())));
    let caption = caption.unwrap_or_else(|| Caption::word(Topic::Plain, kind));
    // A message that is lost immediately has no arrival time, so its arrow gets the slope of the link.
    let fastest = || event.at + cluster.link(from, to).map(|link| link.floor).unwrap_or_default();
    let due: Time = cluster.arrivals(message).min().unwrap_or_else(fastest);
    Some(Message {
        id: message,
        from,
        to,
        kind,
        nth: None,
        operations: caption.operations.iter().copied().chain(op).collect(),
        caption,
        is_routine: false,
        is_repeat: false,
        sent: event.at,
        sent_event: id,
        due,
        deliveries: Vec::new(),
        lost: None,
    })
}

fn response(answer: &Answer, history: &History, key: Key) -> Caption {
    let word = |text: &str| Caption::word(Topic::Plain, text);
    match answer {
        Answer::Read(None | Some((Value::TOMBSTONE, _))) => word(texts::EMPTY),
        Answer::Read(Some((value, _))) => {
            Caption { value: Some(*value), ..word(&super::stored_value(history, key, *value)) }
        }
        Answer::Values(values) => {
            word(&describe::values(&values.iter().map(|(value, _)| *value).collect::<Vec<_>>()))
        }
        Answer::Written(_) | Answer::Swapped(_) => word(texts::OK),
        Answer::NotSwapped => word(texts::FAILED),
        Answer::Refused(_) | Answer::RefusedAttempt(_) => word(texts::REFUSED),
        Answer::Unknown(_) => word(texts::UNKNOWN),
        Answer::Redirect(_) | Answer::Moved(_) => word(texts::REDIRECT),
    }
}
