//! A run as a log for ShiViz (Beschastnikh, Wang, Brun and Ernst 2016), which draws it as a space-time diagram.
//!
//! Each node and each client is a host. Each of their events is two lines: the host with its vector clock (Fidge 1988;
//! Mattern 1989), and what happened. An event adds one to its host's own place, and handling a message merges the
//! sender's clock. So one clock is below another exactly if the first event can have influenced the second. What happens
//! to no host is left out: messages that are lost, held or released, and steps of the script.
//!
//! The log begins with the expression by which ShiViz takes it apart, and an empty line in place of one that separates
//! several runs. Names of nodes and clients are letters, digits and hyphens, and need no escaping.

use std::collections::BTreeMap;
use std::fmt::Write;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::{Endpoint, MessageId};
use netsplit_sim::trace::EventKind;

use crate::Session;
use crate::export::transcript::words;

/// With this expression ShiViz takes the log apart.
const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

pub fn log(session: &Session) -> String {
    let name = |endpoint: Endpoint| session.name_of(endpoint).to_owned();
    let machine = session.cluster();
    let about = session.about();
    let mut hosts = Hosts::default();
    let mut sent: BTreeMap<MessageId, Vec<u32>> = BTreeMap::new();
    let mut text = format!("{PARSER}\n\n");
    for event in machine.trace().kept() {
        let Some(endpoint) = host(&event.kind, machine) else { continue };
        let index = hosts.index(endpoint, &name);
        if let EventKind::Delivered { message, .. } = event.kind
            && let Some(known) = sent.get(&message)
        {
            hosts.learn(index, known);
        }
        hosts.tick(index);
        let clock = &hosts.clocks[index];
        if let EventKind::Sent { message, .. } = event.kind {
            sent.insert(message, clock.clone());
        }
        let known = clock.iter().enumerate().filter(|(_, ticks)| **ticks > 0);
        let places = known.map(|(host, ticks)| format!("\"{}\": {ticks}", hosts.names[host]));
        let clock: Vec<String> = places.collect();
        let ms = format!("{}.{:06}", event.at.0 / 1_000_000, event.at.0 % 1_000_000);
        let what = words(&event.kind, about, machine, &name);
        // Writing to a string can't fail.
        let _ = write!(text, "{} {{{}}}\n{what}, at {ms} ms\n", hosts.names[index], clock.join(", "));
    }
    text
}

/// The node or client to which an event happens.
fn host(kind: &EventKind, machine: &Cluster) -> Option<Endpoint> {
    let history = machine.history();
    Some(match *kind {
        EventKind::Sent { from, .. } => from,
        EventKind::Delivered { to, .. } => to,
        EventKind::TimerFired { node, .. }
        | EventKind::Visible { node, .. }
        | EventKind::Started { node }
        | EventKind::Noted { node, .. }
        | EventKind::Hiccup { node, .. } => node.into(),
        EventKind::Invoked { op } | EventKind::Retried { op, .. } | EventKind::Returned { op } => {
            history.operations[op.index()].client.into()
        }
        EventKind::Asked { query } | EventKind::Told { query } => {
            history.queries[query.0 as usize].client.into()
        }
        EventKind::Dropped { .. }
        | EventKind::Held { .. }
        | EventKind::Released { .. }
        | EventKind::Acted { .. } => return None,
    })
}

/// With their vector clocks.
#[derive(Default)]
struct Hosts {
    indices: BTreeMap<Endpoint, usize>,
    names: Vec<String>,
    clocks: Vec<Vec<u32>>,
}

impl Hosts {
    fn index(&mut self, endpoint: Endpoint, name: &dyn Fn(Endpoint) -> String) -> usize {
        if let Some(&index) = self.indices.get(&endpoint) {
            return index;
        }
        self.names.push(name(endpoint));
        self.clocks.push(Vec::new());
        self.indices.insert(endpoint, self.names.len() - 1);
        self.names.len() - 1
    }

    /// Takes over what another clock knows.
    fn learn(&mut self, host: usize, known: &[u32]) {
        let clock = &mut self.clocks[host];
        clock.resize(clock.len().max(known.len()), 0);
        for (own, other) in clock.iter_mut().zip(known) {
            *own = (*own).max(*other);
        }
    }

    fn tick(&mut self, host: usize) {
        let clock = &mut self.clocks[host];
        clock.resize(clock.len().max(host + 1), 0);
        clock[host] += 1;
    }
}
