//! A card for each node, in the cluster or standing by, with a block for each replica that it holds.

use netsplit_lab::sharding::actions::toggle_shard_card;
use netsplit_lab::workspace::editing::Reach;
use netsplit_shards::ShardReplica;
use netsplit_shards::space::Shape;
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::sharding::ControllerRole;

use super::{ShardingView, at, point, texts};
use crate::widgets::handle::act;
use crate::widgets::prelude::*;

/// With more shards than this, their blocks are small.
const BLOCKS: usize = 8;

impl ShardingView<'_> {
    pub(super) fn nodes(&self) -> Html {
        let Self { handle, lab, sharding, space, .. } = self;
        let large = sharding.shards.len() <= BLOCKS && space.shape == Shape::Ranges;
        let is_inside = |node: &NodeFrame| sharding.map.nodes.contains(&node.id);
        let zone = |inside: bool| {
            let frame = &lab.shown_run().frame;
            let nodes = frame.nodes.iter().filter(|node| is_inside(node) == inside);
            let (listed, more) = lab.shown_run().listed(nodes.map(|node| node.id));
            let cards = listed.iter().map(|node| self.node(&frame.nodes[node.index()], inside, large));
            html! { <>{ for cards }{ for more.map(|more| html! { <p class="small">{ more }</p> }) }</> }
        };
        html! {
            <>
                <div class="zone-head">
                    <h3>{ texts::IN_THE_CLUSTER }</h3>
                    <button type="button" class="text" data-control="copying" aria-pressed={lab.sharding.is_copying().to_string()}
                        onclick={handle.press(|lab, _| lab.sharding.set_copying(!lab.sharding.is_copying()))}>
                        { if lab.sharding.is_copying() { texts::DRAGGING_COPIES } else { texts::DRAGGING_MOVES } }</button>
                </div>
                <div class={if large { "zone blocks" } else { "zone" }} data-inside="true" data-drop="inside"
                    data-view={if large { "blocks" } else { "many" }}>{ zone(true) }</div>
                <h3>{ texts::STANDING_BY_HEADING }</h3>
                <div class="zone" data-inside="false" data-drop="outside">
                    { zone(false) }
                    if lab.shown_run().frame.nodes.iter().all(is_inside) { <p class="nothing">{ texts::NO_STANDBY_NODES }</p> }
                </div>
            </>
        }
    }

    fn node(&self, frame: &NodeFrame, inside: bool, large: bool) -> Html {
        let Self { handle, lab, sharding, .. } = self;
        let (node, name) = (frame.id, lab.shown_run().names.node(frame.id).to_owned());
        let view = frame.replica.sharding.as_ref();
        let keeps_map = view.is_some_and(|view| view.keeps_map);
        let behind = view.map(|view| view.map.version).filter(|version| *version < sharding.map.version);
        let copies = sharding.copies(node);
        let bytes: u64 =
            copies.iter().filter_map(|copy| sharding.view(node, copy.id)).map(|copy| copy.bytes).sum();
        let state = match frame.status {
            Status::Down => texts::CRASHED,
            Status::Paused => texts::PAUSED,
            Status::Up if !inside => texts::STANDING_BY,
            Status::Up => match view.and_then(|view| view.controller) {
                Some(ControllerRole::Only) => texts::ONLY_CONTROLLER,
                Some(ControllerRole::Leader) => texts::CONTROLLER_LEADER,
                Some(ControllerRole::Follower) => texts::CONTROLLER,
                None => "",
            },
        };
        let (verb, reshape) = match frame.status {
            _ if !inside => (texts::JOIN, "join"),
            Status::Down => (texts::REMOVE, "remove"),
            Status::Up | Status::Paused => (texts::LEAVE, "leave"),
        };
        let class = classes!(
            "node-card",
            sharding.is_node_lit(node).then_some("lit"),
            (frame.status != Status::Up).then_some("down")
        );
        let point = |node| handle.on(move |lab, side, _: PointerEvent| lab.run_mut(side).pointed.node = node);
        html! {
            <div key={node.0} {class} data-drop={format!("node:{}", node.0)} data-card={name.clone()}
                onpointerenter={point(Some(node))} onpointerleave={point(None)}>
                <div class="card-head">
                    <span class="grip" data-drag={format!("node:{}", node.0)}><b>{ name.clone() }</b>
                        if !state.is_empty() { <span class="unit">{ " " }{ state }</span> }</span>
                    if !keeps_map {
                        <button type="button" data-reshape={reshape} data-of={name.clone()} aria-label={format!("{verb}: {name}")}
                            onclick={handle.press(move |lab, side| lab.sharding.set_membership(&mut lab.workspace, side, Reach::BothRuns, node, !inside))}>{ verb }</button>
                    }
                </div>
                <div class="copies">
                    { for copies.iter().map(|copy| self.copy(copy, node, large)) }
                    if copies.is_empty() && inside { <span class="nothing">{ texts::HOLDS_NOTHING }</span> }
                </div>
                if !copies.is_empty() {
                    <span class="unit bytes" data-metric={format!("bytes.{name}")} data-value={bytes.to_string()}>
                        { texts::bytes(units::grouped(bytes as f64)) }
                        if let Some(version) = behind { { texts::knows_map(version) } }
                    </span>
                }
            </div>
        }
    }

    /// A node's replica of a shard.
    fn copy(&self, copy: &ShardReplica, node: NodeId, large: bool) -> Html {
        let Self { handle, sharding, load, .. } = self;
        let (key, share, owner) = (copy.key, copy.share, self.names(&[node]));
        let class = classes!(
            "copy-block",
            copy.state,
            format!("heat-{}", copy.place.map_or(0, |place| load.heat(place))),
            copy.lit.then_some("lit"),
            copy.leads.then_some("leads"),
            large.then_some("large"),
        );
        let state = match copy.state {
            "serving" if copy.leads => texts::LEADS.to_owned(),
            "serving" => String::new(),
            "sealed" => texts::SEALED.to_owned(),
            "arriving" => texts::arriving(units::percent(share.unwrap_or_default())),
            _ => texts::NOT_HERE_YET.to_owned(),
        };
        let bytes = sharding.view(node, copy.id).map_or(0, |view| view.bytes);
        let spoken = texts::replica_spoken(&copy.label, state, units::grouped(bytes as f64));
        // A replica that is still arriving can't be moved again.
        let can_move = copy.place.is_some_and(|place| sharding.map.shards[place].members.contains(&node));
        let drop = move |sign: &str, _| match sign {
            "Delete" | "Backspace" => {
                act(move |lab, side| lab.sharding.remove_replica(&mut lab.workspace, side, key, node))
            }
            _ => None,
        };
        html! {
            <button type="button" key={copy.id.0} {class} data-copy={copy.state} data-shard={copy.label.clone()} data-owner={owner.clone()}
                data-drag={can_move.then(|| format!("shard:{}:{}", key.0, node.0))}
                aria-label={texts::spoken_on(&spoken, &owner)} title={spoken}
                onpointerenter={point(handle, Some(key))} onpointerleave={point(handle, None)} onfocus={point(handle, Some(key))} onblur={point(handle, None)}
                onclick={handle.press(move |lab, side| toggle_shard_card(lab.run_mut(side), key))}
                onkeydown={handle.keys(drop)}>
                { copy.label.clone() }
                if let Some(share) = share {
                    <svg class="progress" width="100%" height="3" aria-hidden="true"><rect x="0" y="0" height="3" width={at(share)} /></svg>
                }
            </button>
        }
    }
}
