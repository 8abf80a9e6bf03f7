//! The card of the selected shard: its keys, replicas and load, and a button for each change.

use netsplit_lab::sharding::actions::toggle_shard_card;
use netsplit_shards::LabelledShard;
use netsplit_shards::space::Shape;
use netsplit_sim::action::Reshape;

use super::{ShardingView, texts};
use crate::map::menu::{choices, single};
use crate::widgets::icons::closer;
use crate::widgets::prelude::*;
use crate::widgets::tables::facts;

impl ShardingView<'_> {
    /// The selected shard's card, with every action on it, for users who would rather not drag.
    pub(super) fn card(&self, shard: &LabelledShard<'_>) -> Html {
        let Self { handle, sharding, load, space, .. } = self;
        let (key, members, up) = (shard.first, &shard.shard.members, self.running(shard));
        let keys: Vec<Key> = sharding.map.held(shard.shard.id).collect();
        let others: Vec<NodeId> =
            sharding.map.nodes.iter().copied().filter(|node| !members.contains(node)).collect();
        let ordered = space.shape == Shape::Ranges;
        let change = |name, text: &str, hint, change: Reshape| {
            single(
                name,
                text.to_owned(),
                hint,
                false,
                handle.press(move |lab, side| lab.sharding.reshape(&mut lab.workspace, side, change.clone())),
            )
        };
        let mut rows = vec![
            (texts::KEYS_OF_SHARD.to_owned(), format!("{} ({})", describe_keys(&keys), keys.len())),
            (texts::ON_NODES.to_owned(), self.names(members)),
            (texts::LOAD.to_owned(), texts::per_second(units::three_digits(load.by_shard[shard.place]))),
        ];
        if up < members.len() {
            rows.push((texts::REPLICAS_UP.to_owned(), texts::place_of(up, members.len())));
        }
        let move_from = |from: NodeId| {
            let text = texts::move_from(self.names(&[from]));
            self.choices("move-shard", text, &others, move |lab, side, to| {
                lab.sharding.assign_shard(&mut lab.workspace, side, key, Some(from), to, false);
            })
        };
        let middle = keys.get(keys.len() / 2).copied().filter(|_| ordered && keys.len() > 1);
        html! {
            <section class="chosen-shard" aria-label={texts::shard(&shard.label)} data-chosen={shard.label.clone()}>
                <header><h3>{ texts::shard(&shard.label) }</h3>
                    { closer(None, handle.press(move |lab, side| toggle_shard_card(lab.run_mut(side), key))) }</header>
                { facts(rows) }
                <div class="items">
                    { for members.iter().copied().map(move_from) }
                    { self.choices("copy-shard", texts::ADD_REPLICA.to_owned(), &others, move |lab, side, to| lab.sharding.assign_shard(&mut lab.workspace, side, key, None, to, true)) }
                    if members.len() > 1 {
                        { self.choices("remove-copy", texts::REMOVE_REPLICA.to_owned(), members, move |lab, side, gone| lab.sharding.remove_replica(&mut lab.workspace, side, key, gone)) }
                    }
                    if let Some(middle) = middle {
                        { change("split-shard", texts::SPLIT_IN_MIDDLE, texts::new_range(describe::key(middle)), Reshape::Split(middle)) }
                    }
                    if ordered && key.0 > 0 { { change("merge-shard", texts::MERGE, texts::WITH_RANGE_BEFORE.to_owned(), Reshape::Merge(key)) } }
                </div>
            </section>
        }
    }

    fn choices(
        &self,
        name: &'static str,
        text: String,
        nodes: &[NodeId],
        action: impl Fn(&mut Lab, Side, NodeId) + Copy + 'static,
    ) -> Html {
        let choice = |&node: &NodeId| {
            (self.names(&[node]), self.handle.press(move |lab, side| action(lab, side, node)))
        };
        if nodes.is_empty() {
            html! {}
        } else {
            choices(name, text, String::new(), nodes.iter().map(choice))
        }
    }
}

/// Such as `k1 to k15`, or `k3, k9 and 4 more`.
pub(super) fn describe_keys(keys: &[Key]) -> String {
    let follow = keys.windows(2).all(|pair| pair[1].0 == pair[0].0 + 1);
    let name = |key: &Key| describe::key(*key);
    match keys {
        [] => texts::NO_KEY.to_owned(),
        [one] => name(one),
        [first, .., last] if follow => texts::keys_to(name(first), name(last)),
        [first, second] => texts::keys_and(name(first), name(second)),
        [first, second, rest @ ..] => texts::keys_and_more(name(first), name(second), rest.len()),
    }
}
