//! The sharding panel: the key space as a bar or a ring, the nodes with their replicas, moves in progress, and metrics. Every
//! drag action also has a button.

pub(crate) mod band;
mod card;
mod drag;
mod key_space;
mod metrics;
mod moves;
mod nodes;
mod queries;
pub(crate) mod texts;

use netsplit_shards::space::{Shape, Space};
use netsplit_shards::{LabelledShard, Shards, demand::Demand};
use netsplit_sim::frame::Status;
use netsplit_sim::sharding::ShardState;

use self::drag::Drag;
use crate::results::checks::CheckList;
use crate::widgets::prelude::*;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.shown_run().shows_shards(),
    ..PanelView::new::<ShardingPanel>(Panel::SHARDING, texts::SHARDS_TAB)
};

struct ShardingView<'a> {
    handle: &'a Handle,
    lab: &'a Lab,
    sharding: Shards<'a>,
    load: Demand,
    space: Space,
}

#[component]
fn ShardingPanel(HandleProps { handle }: &HandleProps) -> Html {
    let held = use_mut_ref(|| None::<Drag>);
    let drag_handler = |action: fn(&mut Option<Drag>, &PointerEvent, &Handle)| {
        let held = held.clone();
        handle.listen(move |handle, event| action(&mut held.borrow_mut(), &event, handle))
    };
    let lab = &*handle.read();
    let (Some(sharding), Some(about)) = (lab.shown_run().shards(), lab.shown_run().scheme()) else {
        return html! {};
    };
    let load =
        Demand::of(lab.shown_run().session.cluster().history(), sharding.map, lab.shown_run().frame.now);
    let space = Space::of(sharding.map, about.ordered, &load);
    let view = ShardingView { handle, lab, sharding, load, space };
    let (shape, caption) = match view.space.shape {
        Shape::Ranges => ("ranges", texts::RANGES),
        Shape::Ring => ("ring", texts::RING),
        Shape::Owners => ("owners", texts::OWNERS),
    };
    let version = view.sharding.map.version;
    html! {
        <div class="split columns" data-map-version={version.to_string()} data-space={shape}
            onpointerdown={drag_handler(drag::down)} onpointermove={drag_handler(drag::moved)} onpointerup={drag_handler(drag::up)}
            onpointercancel={drag_handler(drag::cancel)} ondblclick={handle.listen(drag::cut)}>
            <div>
                <p class="split-head"><b>{ about.title }</b><span class="unit">{ texts::map_version(version) }</span></p>
                if view.space.shape == Shape::Ring { { view.ring() } } else { { view.bar() } }
                <p class="small">{ caption }</p>
                { key_space::heat(view.load.most) }
                { for view.sharding.shards.iter().filter(|shard| view.sharding.is_chosen(shard)).map(|shard| view.card(shard)) }
                <CheckList handle={handle.clone()} brief=true />
            </div>
            <div>
                if let Some(why) = lab.sharding.refusal(lab.shown_side()) { <p class="refusal" role="alert" data-refused="true">{ why }</p> }
                { view.nodes() }
                { view.moves() }
                { metrics::table(lab) }
                { queries::list(lab, handle) }
            </div>
            <div class="ghost" aria-hidden="true" hidden=true></div>
        </div>
    }
}

fn point<E: Clone + 'static>(handle: &Handle, key: Option<Key>) -> Callback<E> {
    handle.on(move |lab, side, _| lab.run_mut(side).pointed.shard = key)
}

fn at(share: f64) -> String {
    format!("{:.3}%", share * 100.0)
}

impl ShardingView<'_> {
    fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<&str> = nodes.iter().map(|node| self.lab.shown_run().names.node(*node)).collect();
        names.join(", ")
    }

    fn running(&self, shard: &LabelledShard<'_>) -> usize {
        let serves = |node: &&NodeId| {
            let copy = self.sharding.view(**node, shard.shard.id);
            self.lab.shown_run().frame.nodes[node.index()].status == Status::Up
                && copy.is_some_and(|copy| copy.state == ShardState::Serving)
        };
        shard.shard.members.iter().filter(serves).count()
    }
}

#[cfg(test)]
mod tests;
