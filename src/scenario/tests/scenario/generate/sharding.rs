//! Random shardings, and what can be done with them.

use netsplit_protocols::partitioning;
use netsplit_scenario::model::{Block, Parameters, Partitioning, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::history::Many;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::protocol::Settings as _;
use proptest::collection::btree_map;
use proptest::prelude::*;
use proptest::sample::subsequence;

/// The parameters of a scheme.
fn known(scheme: &str) -> Vec<Parameter> {
    let own = partitioning::find(scheme).map(|entry| (entry.about)().parameters);
    ShardSettings::parameters().into_iter().chain(own.unwrap_or_default()).collect()
}

/// Those of them that leave the number of copies and the controller as they are.
fn others(scheme: &str) -> Vec<Parameter> {
    known(scheme)
        .into_iter()
        .filter(|parameter| !["replicas", "controllers"].contains(&parameter.id))
        .collect()
}

/// A scheme with some parameters and blocks, and which nodes stand by.
pub(super) fn partitioning(
    nodes: usize,
    keys: u32,
) -> impl Strategy<Value = (Partitioning, Vec<bool>)> + use<> {
    let spares = proptest::collection::vec(any::<bool>(), nodes).prop_map(|mut spares| {
        spares[0] = false;
        spares
    });
    (0..partitioning::ALL.len(), spares).prop_flat_map(move |(scheme, spares)| {
        let about = (partitioning::ALL[scheme].about)();
        let inside: Vec<NodeId> =
            spares.iter().enumerate().filter(|(_, spare)| !**spare).map(|(n, _)| NodeId(n as u16)).collect();
        let owners = (0..=inside.len()).prop_flat_map(move |count| subsequence(inside.clone(), count));
        // The key of the map is the first key of a block, so they are in order.
        let blocks = btree_map(0..keys, owners, 0..5).prop_map(move |blocks| {
            let blocks = blocks.into_iter().filter(|_| about.ordered);
            let mut blocks: Vec<Block> = blocks.map(|(first, owners)| Block { first, owners }).collect();
            if let Some(block) = blocks.first_mut() {
                block.first = 0;
            }
            blocks
        });
        (super::parameters(&known(about.id), nodes), blocks, Just(spares)).prop_map(
            move |(parameters, blocks, spares)| {
                let scheme = about.id.to_owned();
                (Partitioning { scheme, parameters, blocks }, spares)
            },
        )
    })
}

/// Actions that need sharded data; none without it.
pub(super) fn actions(
    partitioning: Option<&Partitioning>,
    nodes: usize,
    clients: usize,
    keys: u32,
) -> Vec<BoxedStrategy<StepAction>> {
    let Some(partitioning) = partitioning else { return Vec::new() };
    let node = || (0..nodes as u16).prop_map(NodeId);
    let key = || 0..keys;
    let names: Vec<NodeId> = (0..nodes as u16).map(NodeId).collect();
    let owners = (1..=nodes).prop_flat_map(move |count| subsequence(names.clone(), count));
    let mut any = vec![
        node().prop_map(|node| StepAction::Do(Action::Reshape(Reshape::Join(node)))).boxed(),
        key().prop_map(|key| StepAction::Do(Action::Reshape(Reshape::Split(Key(key))))).boxed(),
        key().prop_map(|key| StepAction::Do(Action::Reshape(Reshape::Merge(Key(key))))).boxed(),
        (key(), key())
            .prop_map(|(from, to)| StepAction::Do(Action::Reshape(Reshape::Shift(Key(from), Key(to)))))
            .boxed(),
        (key(), owners)
            .prop_map(|(key, owners)| StepAction::Do(Action::Reshape(Reshape::Assign(Key(key), owners))))
            .boxed(),
        // With fewer copies the protocol's parameters would have other bounds.
        super::parameters(&others(&partitioning.scheme), nodes)
            .prop_map(|partitioning| StepAction::Configure {
                node: None,
                parameters: Parameters::new(),
                partitioning,
            })
            .boxed(),
    ];
    if nodes > 1 {
        let other = || (1..nodes as u16).prop_map(NodeId);
        any.push(other().prop_map(|node| StepAction::Do(Action::Reshape(Reshape::Leave(node)))).boxed());
        any.push(other().prop_map(|node| StepAction::Do(Action::Reshape(Reshape::Remove(node)))).boxed());
    }
    if clients > 0 {
        let client = || (0..clients as u16).prop_map(ClientId);
        any.push(client().prop_map(|client| StepAction::Do(Action::Ask(client, Many::All))).boxed());
        any.push(
            (client(), key(), 1u32..=1_000)
                .prop_map(|(client, key, count)| {
                    StepAction::Do(Action::Ask(client, Many::Scan { from: Key(key), count }))
                })
                .boxed(),
        );
        if keys > 1 {
            any.push(
                (client(), key(), 1..keys)
                    .prop_map(move |(client, first, further)| {
                        StepAction::Do(Action::Ask(
                            client,
                            Many::Pair { first: Key(first), second: Key((first + further) % keys) },
                        ))
                    })
                    .boxed(),
            );
        }
    }
    any
}
