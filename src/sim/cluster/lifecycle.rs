//! Starts, crashes, pauses and resumes a node.

use super::Cluster;
use crate::ids::{EventId, NodeId};
use crate::node::Work;
use crate::observe::activity::ActivityKind;
use crate::observe::lost_writes::LossKind;
use crate::replicas::Task;
use crate::trace::DropCause;

impl Cluster {
    pub(super) fn start(&mut self, id: NodeId, cause: EventId) {
        let node = &mut self.state.nodes[id.index()];
        node.runs = true;
        self.state.replicas.boot(id);
        if self.state.is_absent(id) {
            self.touch(id);
        } else {
            self.handle_task(id, cause, None, Task::Start);
        }
    }

    pub(super) fn crash(&mut self, id: NodeId, loses_unsynced: bool, cause: EventId) {
        if self.state.nodes[id.index()].runs {
            self.stop(id, loses_unsynced, cause);
            self.record_status(id);
        }
    }

    /// Like a crash, but it isn't recorded as the start of an outage.
    pub(super) fn stop(&mut self, id: NodeId, loses_unsynced: bool, cause: EventId) {
        let node = &mut self.state.nodes[id.index()];
        if !node.runs {
            return;
        }
        self.reasons.extend(self.state.replicas.unfinished(id).map(|reason| (cause, reason)));
        self.state.replicas.crash(id, loses_unsynced);
        node.runs = false;
        node.paused = false;
        node.interrupt();
        node.is_flushing = false;
        let line: Vec<Work> = node.ready.drain(..).chain(node.line.drain(..)).collect();
        for (handled, effects) in std::mem::take(&mut node.held) {
            for (_, letter, _) in effects.sends {
                self.state.replicas.discard(letter);
            }
            // The handler's changes reach the disk, even though its messages are never sent.
            if !loses_unsynced {
                self.record_milestones(id, handled, effects.milestones, 0);
            }
        }
        self.touch(id);
        self.note(id, ActivityKind::Crashed);
        for work in line {
            match work {
                Work::Message { slot } => self.drop_flight(slot, DropCause::NodeDown),
                Work::Command { cause, .. } => {
                    self.idle.push(cause);
                    self.reasons.push((cause, "the node crashed before it could do that"));
                }
                _ => {}
            }
        }
        for slot in 0..self.state.timers.len() {
            if self.state.timers[slot].as_ref().is_some_and(|timer| timer.node == id) {
                self.state.timers[slot] = None;
                self.state.timer_slots.free(slot as u32);
            }
        }
        if loses_unsynced {
            self.look_for_losses(id, cause, LossKind::Unsynced);
        }
    }

    pub(super) fn pause(&mut self, id: NodeId) {
        let node = &mut self.state.nodes[id.index()];
        if node.runs && !node.paused {
            node.paused = true;
            node.interrupt();
            self.note(id, ActivityKind::Stopped);
            self.record_status(id);
        }
    }

    pub(super) fn resume(&mut self, id: NodeId) {
        let node = &mut self.state.nodes[id.index()];
        if !node.paused {
            return;
        }
        node.paused = false;
        // Interrupted work starts again from the beginning.
        if node.is_flushing {
            self.flush(id);
        }
        self.record_status(id);
        self.serve(id);
    }
}
