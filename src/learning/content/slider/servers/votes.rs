//! Counts the servers' responses to the latest read, and draws them as votes.

use netsplit_scenario::Session;
use netsplit_sim::cluster::Observed;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{NodeId, OpId, Value};
use netsplit_sim::protocol::Answer;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::Moment;
use super::cluster::LINE;
use super::values::Writes;
use crate::slider::texts;
use crate::theatre::shape::{Shape, circle, text};

const DOT_WIDTH: f64 = 11.0;

pub(in crate::slider) struct Vote {
    op: OpId,
    from: NodeId,
    arrives: Time,
    value: Option<Value>,
}

impl Vote {
    /// The trace doesn't keep a message's content, so this plays a copy of the run.
    pub(in crate::slider) fn all(session: &Session, until: Time) -> Vec<Self> {
        let mut replay = session.replay_from(Time::ZERO);
        replay.cluster.take_observed();
        while session.step_replay(&mut replay, until) {}
        let observed = replay.cluster.take_observed();
        let votes =
            replay.cluster.trace().kept().iter().filter_map(|event| {
                let EventKind::Delivered { message: delivered, from, .. } = event.kind else { return None };
                observed.iter().find_map(|one| match one {
                    Observed::Message {
                        message, op: Some(op), answer: Some(Answer::Read(found)), ..
                    } if *message == delivered => Some(Self {
                        op: *op,
                        from: from.node()?,
                        arrives: event.at,
                        value: found.map(|(value, _)| value),
                    }),
                    _ => None,
                })
            });
        votes.collect()
    }
}

/// One line for each value, in the top right corner, with a dot for each server that reported it.
pub(super) fn draw(moment: &Moment<'_>, writes: &Writes<'_>, width: f64) -> Vec<Shape> {
    let operations = &moment.session.cluster().history().operations;
    let read = operations.iter().rfind(|one| matches!(one.call, Call::Read { .. })).map(|one| one.id);
    let arrived =
        moment.votes.iter().filter(|vote| Some(vote.op) == read && vote.arrives <= moment.frame.now);
    let mut tally: Vec<(Option<Value>, usize)> = Vec::new();
    for vote in
        moment.frame.nodes.iter().filter_map(|node| arrived.clone().rfind(|vote| vote.from == node.id))
    {
        match tally.iter_mut().find(|(value, _)| *value == vote.value) {
            Some((_, count)) => *count += 1,
            None => tally.push((vote.value, 1)),
        }
    }
    let left = width - DOT_WIDTH * moment.frame.nodes.len() as f64;
    let mut shapes = Vec::new();
    for (line, (value, count)) in tally.into_iter().enumerate() {
        let (name, class, dot) = match value {
            Some(value) if value.is_forged() => (texts::FAKE.to_owned(), "sv-bad sv-end", "sv-lie"),
            Some(_) => (texts::version(writes.number_of(value)), "sv-name sv-end", "sv-useful"),
            None => (texts::EMPTY.to_owned(), "sv-name sv-end", "sv-useful"),
        };
        let y = 14.0 + LINE * line as f64;
        let label = if count == 1 { texts::one_vote(name) } else { texts::votes(name, count) };
        shapes.push(text(class, (left - 9.0, y), label));
        shapes.extend((0..count).map(|index| circle(dot, (left + DOT_WIDTH * index as f64, y - 4.5), 4.5)));
    }
    shapes
}
