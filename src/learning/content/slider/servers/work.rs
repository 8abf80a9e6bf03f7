//! Follows what each server is working on, from the kernel's record of activity.

use netsplit_scenario::Session;
use netsplit_sim::observe::activity::ActivityKind;
use netsplit_sim::time::Time;

#[derive(Default)]
pub(in crate::slider) struct Work {
    /// How many steps of the record have been counted.
    counted: usize,
    pub(super) servers: Vec<ServerWork>,
}

#[derive(Clone, Default)]
pub(super) struct ServerWork {
    pub(super) waiting: usize,
    /// When each of the messages in progress was started.
    pub(super) started: Vec<Time>,
    pub(super) is_flushing: bool,
    /// The number of operations in the last message, which a flush then writes.
    pub(super) operations: usize,
    /// How many messages it has processed so far.
    pub(super) from_clients: u32,
    pub(super) from_servers: u32,
}

impl Work {
    pub(in crate::slider) fn update(&mut self, session: &Session) {
        self.servers.resize(session.setup().nodes.len(), ServerWork::default());
        let steps = &session.cluster().activity().nodes;
        for step in steps.since(self.counted) {
            let server = &mut self.servers[step.node.index()];
            match step.what {
                ActivityKind::Came => server.waiting += 1,
                ActivityKind::Began => {
                    server.waiting = server.waiting.saturating_sub(1);
                    server.started.push(step.at);
                }
                ActivityKind::Served { place, operations } => {
                    if usize::from(place) < server.started.len() {
                        server.started.remove(place.into());
                    }
                    server.operations = operations.into();
                    server.from_clients += u32::from(operations > 0);
                    server.from_servers += u32::from(operations == 0);
                }
                ActivityKind::Flushing { .. } => server.is_flushing = true,
                ActivityKind::Flushed => server.is_flushing = false,
                ActivityKind::Stopped => {
                    server.waiting += server.started.drain(..).len();
                    server.is_flushing = false;
                }
                ActivityKind::Crashed => *server = ServerWork::default(),
            }
        }
        self.counted = steps.end();
    }
}
