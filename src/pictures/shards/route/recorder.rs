//! Replays a query on a copy of the run, to see when its coordinator had each part. The messages don't show that for a shard that
//! the coordinator holds itself.

use netsplit_protocols::sharded::Sharded;
use netsplit_scenario::Session;
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::session::Replay;
use netsplit_sim::history::{Query, QueryId};
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::trace::{Event, EventKind};

/// Keep it while a request is pending, so that each frame continues the same replay. Drop it if the run's past changes.
#[derive(Default)]
pub struct Recorder {
    replay: Option<(QueryId, Replay)>,
    gathered: Vec<Option<EventId>>,
}

impl Recorder {
    /// For each part of a query, the event in which the coordinator got its response. The last parts have none, because the
    /// coordinator forgets the query in that same event.
    pub(super) fn gathered(
        &mut self,
        session: &Session,
        trace: &RequestTrace,
        query: &Query,
    ) -> &[Option<EventId>] {
        let end = if trace.is_pending() {
            session.cluster().trace().len()
        } else {
            query.returned_event.index() + 1
        };
        self.replay.take_if(|(id, replay)| *id != query.id || replay.cluster.trace().len() > end);
        let (_, replay) = self.replay.get_or_insert_with(|| {
            self.gathered = vec![None; query.parts as usize];
            (query.id, session.replay_from(query.invoked))
        });
        loop {
            let before = replay.cluster.trace().len();
            if before >= end || !session.step_replay(replay, trace.end) {
                break;
            }
            let mut events = replay.cluster.trace().numbered(before);
            if let Some((event, _)) = events.find(|(_, event)| is_handled_by(event, query.node))
                && event > query.invoked_event
                && let Some(coordinator) = replay.cluster.replica::<Sharded>(query.node)
            {
                for (part, gathered) in (query.first.0..).map(OpId).zip(&mut self.gathered) {
                    if gathered.is_none() && coordinator.has_gathered(query.id, part) {
                        *gathered = Some(event);
                    }
                }
            }
        }
        if !trace.is_pending() {
            // The copy is as large as the run.
            self.replay = None;
        }
        &self.gathered
    }
}

fn is_handled_by(event: &Event, handler: NodeId) -> bool {
    match event.kind {
        EventKind::Delivered { to, .. } => to == handler.into(),
        EventKind::TimerFired { node, .. } => node == handler,
        _ => false,
    }
}
