//! Chooses a few requests that represent a design's load. Two requests are alike if one client sends them, and if they do the same
//! to keys that have the same replicas.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{OfferedLoad, Window};
use netsplit_sim::action::Action;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::history::{CallKind, Many};
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::setup::{ClientSetup, Home, Mix};
use netsplit_sim::time::Span;

use crate::trial::{frame, shard_map};

/// The weights come from this many requests of each client.
const DRAWS: usize = 8_192;
/// Requests with several keys have too many combinations of shards, so each client has only this many.
const MOST_QUERIES: usize = 12;

#[derive(Clone)]
pub(super) struct Probe {
    pub(super) action: Action,
    /// The index into the arrays of [`super::Played`].
    pub(super) kind: usize,
    /// It is proportional to the rate of the requests that it represents.
    pub(super) weight: f64,
    /// Whether its client asks the nodes in turn, so that it is one of as many equal probes as there are nodes.
    pub(super) takes_turns: bool,
}

/// For each key, a number that it shares with the keys of the same shard and the same replicas.
fn groups_of_keys(session: &Session) -> Vec<usize> {
    let (frame, mut numbers) = (frame(session), OrderedMap::new());
    let map = shard_map(&frame).filter(|_| session.is_sharded());
    let group = |key| {
        let foreign = frame.nodes.iter().map(|node| node.replica.foreign_keys.binary_search(&key).is_ok());
        let (place, next) =
            ((map.and_then(|map| map.owner_index(key)), foreign.collect::<Vec<_>>()), numbers.len());
        *numbers.or_insert_with(place, || next)
    };
    (0..session.scenario().keys).map(Key).map(group).collect()
}

/// The plainest writes that the protocol supports, and reads.
fn plain_mixes(session: &Session) -> [Mix; 2] {
    let (supported, none) = (session.supported_calls(), Mix::default());
    let writes = match () {
        () if supported.contains(&CallKind::Write) => Mix { write: 1, ..none },
        () if supported.contains(&CallKind::Add) => Mix { add: 1, ..none },
        () => Mix { insert: 1, ..none },
    };
    [writes, Mix { read: 1, ..none }]
}

pub(super) fn choose(session: &Session) -> Vec<Probe> {
    let (groups, window) = (groups_of_keys(session), session.now() + Span::from_s(1));
    let rates = OfferedLoad::of(session.scenario())
        .requests_in(Window { from: window, to: window + Span::from_s(1) });
    let rates = rates.filter(|rates| rates.iter().flatten().any(|rate| *rate > 0.0));
    let of_all_clients = |mix: Option<Mix>| {
        let clients = (0..).map(ClientId).zip(&session.setup().clients);
        let of_client = |(id, setup): (ClientId, &ClientSetup)| {
            // If a client waits for responses, the cluster decides its rate. As in the meters, all clients then count the same.
            let rate = rates.as_ref().map_or(1.0, |rates| rates[id.index()].iter().sum());
            let setup = ClientSetup { mix: mix.unwrap_or(setup.mix), ..setup.clone() };
            of_client(session, &groups, id, &setup, rate)
        };
        clients.filter(|(_, setup)| !setup.pace.sends_nothing()).flat_map(of_client).collect::<Vec<_>>()
    };
    // The requests for a lock or a decision depend on the earlier ones.
    let mut probes = if session.purpose() == Purpose::Store { of_all_clients(None) } else { Vec::new() };
    for (kind, mix) in plain_mixes(session).into_iter().enumerate() {
        if probes.iter().all(|probe| probe.kind != kind) {
            probes.extend(of_all_clients(Some(mix)));
        }
    }
    probes
}

fn of_client(
    session: &Session,
    groups: &[usize],
    id: ClientId,
    setup: &ClientSetup,
    rate: f64,
) -> Vec<Probe> {
    let scenario = session.scenario();
    let (mut classes, mut queries) = (OrderedMap::new(), Vec::new());
    for action in setup.requests(id, scenario.seed, scenario.keys).take(DRAWS) {
        match action {
            Action::Operate(_, call) => {
                // The writes come first, so that a read finds a value.
                let class = (call.kind() == CallKind::Read, call.kind() as u8, groups[call.key().0 as usize]);
                classes.or_insert_with(class, || (action, 0.0)).1 += 1.0;
            }
            Action::Ask(_, many) => queries.push(many),
            _ => {}
        }
    }
    let singles = classes.iter().map(|((is_read, ..), (action, count))| (action.clone(), *is_read, *count));
    let [pairs, reads]: [Vec<Many>; 2] = [false, true].map(|is_read| {
        queries.iter().copied().filter(|many| is_read != matches!(many, Many::Pair { .. })).collect()
    });
    let queries = [(pairs, false), (reads, true)].into_iter().flat_map(|(all, is_read)| {
        let typical = typical_queries(&all, groups).into_iter();
        typical.map(move |(many, count)| (Action::Ask(id, many), is_read, count))
    });
    let takes_turns = setup.home == Home::RoundRobin;
    let turns = if takes_turns { scenario.nodes.len() } else { 1 };
    let probe = |(action, is_read, count): (Action, bool, f64)| {
        let weight = rate * count / (DRAWS * turns) as f64;
        vec![Probe { action, kind: is_read.into(), weight, takes_turns }; turns]
    };
    singles.chain(queries).flat_map(probe).collect()
}

/// One query for each set of groups, with the number that it represents. If there are too many, neighbouring sets are merged.
fn typical_queries(all: &[Many], groups: &[usize]) -> Vec<(Many, f64)> {
    let mut classes = OrderedMap::new();
    // A query may read every key, so not all are classified.
    let sample = &all[..all.len().min(DRAWS / 8)];
    for many in sample {
        let mut touched = OrderedMap::new();
        many.keys(groups.len() as u32).for_each(|key| _ = touched.insert(groups[key.0 as usize], ()));
        let class: Vec<usize> = touched.keys().copied().collect();
        classes.or_insert_with((class.len(), class), || (*many, 0.0)).1 +=
            all.len() as f64 / sample.len() as f64;
    }
    let classes: Vec<(Many, f64)> = classes.values().copied().collect();
    let merged = |some: &[(Many, f64)]| (some[some.len() / 2].0, some.iter().map(|(_, count)| count).sum());
    classes.chunks(classes.len().div_ceil(MOST_QUERIES).max(1)).map(merged).collect()
}
