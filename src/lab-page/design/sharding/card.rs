//! The controls of the selected shard: the button that splits it, and a card with a button for every other change.

use netsplit_lab::design::sharding::actions::card_button_id;
use netsplit_lab::design::sharding::band::{has_ranges, is_editable};
use netsplit_shards::{LabelledShard, Shards};
use netsplit_sim::action::Reshape;

use super::texts;
use crate::state::widgets::handle::act;
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::menu_buttons::{choices, single};
use crate::state::widgets::prelude::*;

/// `None` if nothing is selected.
pub(super) fn controls(lab: &Lab, handle: &Handle, shards: &Shards<'_>) -> Option<Html> {
    let (side, shard) = (handle.side(lab), shards.holder(shards.pointed().chosen?)?);
    let (run, is_editable) = (lab.run(side), is_editable(&lab.workspace, side));
    let split = shards.selected_split().filter(|_| is_editable && has_ranges(run));
    let deselect = handle.press(|lab, side| lab.run_mut(side).pointed.select_key(None));
    let card = if is_editable { Card { lab, handle, shards, shard }.view() } else { Html::default() };
    Some(html! {
        <div class="selection" data-chosen={shard.label.clone()}>
            if let Some(at) = split {
                <button type="button" class="pill" data-action="split-shard" onclick={handle.press(move |lab, side| lab.design.sharding.split(&mut lab.workspace, side, at))}>
                    { texts::split_at(describe::key(at)) }</button>
            }
            { card }
            { button(Icon::CLOSE, texts::DESELECT, "deselect", false, deselect) }
        </div>
    })
}

struct Card<'a> {
    lab: &'a Lab,
    handle: &'a Handle,
    shards: &'a Shards<'a>,
    shard: &'a LabelledShard<'a>,
}

impl Card<'_> {
    fn view(&self) -> Html {
        let Self { lab, handle, shards, shard } = *self;
        let side = handle.side(lab);
        let is_open = lab.design.sharding.is_card_open(side);
        html! {
            <>
                <button type="button" class="pill" id={card_button_id(side)} data-control="change-shard" aria-expanded={is_open.to_string()}
                    onclick={handle.press(move |lab, side| lab.design.sharding.show_card(side, !is_open))}>{ texts::CHANGE }</button>
                if is_open {
                    <div class="shard-card" role="group" aria-label={texts::CHANGE} onkeydown={handle.keys(|name, _| {
                        if name == "Escape" { act(|lab, _| lab.design.sharding.close_card(&mut lab.workspace)) } else { None }
                    })}>
                        if has_ranges(lab.run(side)) {
                            { for shard.first.0.checked_sub(1).and_then(|key| shards.holder(Key(key))).map(|previous| self.merge("merge-shard", previous, shard.first)) }
                            { for shards.holder(Key(shard.first.0 + shard.keys)).map(|next| self.merge("merge-next", next, next.first)) }
                        }
                        { self.replicas() }
                    </div>
                }
            </>
        }
    }

    fn merge(&self, name: &'static str, other: &LabelledShard<'_>, at: Key) -> Html {
        let onclick = self.handle.press(move |lab, side| {
            lab.design.sharding.reshape(&mut lab.workspace, side, Reshape::Merge(at));
        });
        single(name, texts::merge_with(&other.label), String::new(), false, onclick)
    }

    fn replicas(&self) -> Html {
        let (key, members) = (self.shard.first, &self.shard.shard.members);
        let others: Vec<NodeId> =
            self.shards.map.nodes.iter().copied().filter(|node| !members.contains(node)).collect();
        let move_from = |from: &NodeId| {
            let from = *from;
            self.choices("move-shard", texts::move_from(self.name(from)), &others, move |lab, side, to| {
                lab.design.sharding.assign_shard(&mut lab.workspace, side, key, Some(from), to, false);
            })
        };
        let add = move |lab: &mut Lab, side, to| {
            lab.design.sharding.assign_shard(&mut lab.workspace, side, key, None, to, true);
        };
        let remove = move |lab: &mut Lab, side, gone| {
            lab.design.sharding.remove_replica(&mut lab.workspace, side, key, gone);
        };
        html! {
            <>
                { for members.iter().map(move_from) }
                { self.choices("copy-shard", texts::ADD_REPLICA.to_owned(), &others, add) }
                if members.len() > 1 { { self.choices("remove-copy", texts::REMOVE_REPLICA.to_owned(), members, remove) } }
            </>
        }
    }

    fn name(&self, node: NodeId) -> String {
        self.lab.run(self.handle.side(self.lab)).node_name(node).to_owned()
    }

    fn choices(
        &self,
        name: &'static str,
        text: String,
        nodes: &[NodeId],
        action: impl Fn(&mut Lab, Side, NodeId) + Copy + 'static,
    ) -> Html {
        let names = &self.lab.run(self.handle.side(self.lab)).names;
        let choice = |&node: &NodeId| {
            (
                names.node(node).to_owned(),
                self.name(node),
                self.handle.press(move |lab, side| action(lab, side, node)),
            )
        };
        if nodes.is_empty() {
            html! {}
        } else {
            choices(name, text, String::new(), nodes.iter().map(choice))
        }
    }
}
