//! Exports a run as a log for ShiViz (Beschastnikh, Wang, Brun and Ernst 2016), which draws it as a space-time diagram.
//!
//! Each node and each client is a host. Each of their events is two lines: the host with its vector clock (Fidge 1988;
//! Mattern 1989), and what happened. An event increments its host's own entry, and handling a message merges the sender's
//! clock. So one clock is below another exactly if the first event can have influenced the second. Events without a host
//! are left out: messages that are lost, held or released, and steps of the script. A local event that a node counts on its
//! own logical clocks has an entry too.
//!
//! The log begins with the regular expression that ShiViz parses it with, and an empty line in place of one that separates
//! several runs. Names of nodes and clients are letters, digits and hyphens, and need no escaping.

use std::collections::BTreeMap;
use std::fmt::Write;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::{Endpoint, MessageId};
use netsplit_sim::trace::EventKind;

use crate::Session;
use crate::export::timeline::{Entry, Tick, TickKind, timeline};
use crate::export::transcript::event_text;

/// The regular expression that ShiViz parses the log with.
const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

pub fn log(session: &Session) -> String {
    let name = |endpoint: Endpoint| session.name_of(endpoint).to_owned();
    let cluster = session.cluster();
    let about = session.about();
    let mut hosts = Hosts::default();
    let mut sent: BTreeMap<MessageId, Vec<u32>> = BTreeMap::new();
    let mut text = format!("{PARSER}\n\n");
    for entry in timeline(cluster) {
        let (endpoint, at, kind) = match entry {
            Entry::Event(_, event) => (host(&event.kind, cluster), event.at, Some(event.kind)),
            Entry::Tick(Tick { node, at, kind: TickKind::Local, .. }) => (Some(node.into()), at, None),
            // The trace has the sends and the receipts.
            Entry::Tick(_) => continue,
        };
        let Some(endpoint) = endpoint else { continue };
        let index = hosts.index(endpoint, &name);
        if let Some(EventKind::Delivered { message, .. }) = kind
            && let Some(known) = sent.get(&message)
        {
            hosts.merge(index, known);
        }
        hosts.tick(index);
        let clock = &hosts.clocks[index];
        if let Some(EventKind::Sent { message, .. }) = kind {
            sent.insert(message, clock.clone());
        }
        let known = clock.iter().enumerate().filter(|(_, ticks)| **ticks > 0);
        let places = known.map(|(host, ticks)| format!("\"{}\": {ticks}", hosts.names[host]));
        let clock: Vec<String> = places.collect();
        let ms = format!("{}.{:06}", at.0 / 1_000_000, at.0 % 1_000_000);
        let what = match kind {
            Some(kind) => event_text(&kind, about, cluster, &name),
            None => format!("{}  local event", name(endpoint)),
        };
        // Writing to a string can't fail.
        let _ = write!(text, "{} {{{}}}\n{what}, at {ms} ms\n", hosts.names[index], clock.join(", "));
    }
    text
}

/// The node or client to which an event happens.
fn host(kind: &EventKind, cluster: &Cluster) -> Option<Endpoint> {
    let history = cluster.history();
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

/// The hosts, with their vector clocks.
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

    /// Merges another clock into the host's.
    fn merge(&mut self, host: usize, known: &[u32]) {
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
