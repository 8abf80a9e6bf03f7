//! The sharding panel: the key space as a bar or a ring, the nodes with their replicas, moves in progress, and metrics. Every
//! drag action also has a button.

mod drag;
pub(crate) mod texts;

use netsplit_lab::queries;
use netsplit_lab::results::checks;
use netsplit_lab::sharding::actions::toggle_shard_card;
use netsplit_lab::sharding::space::{Piece, Shape, Space, Tick, points};
use netsplit_lab::sharding::{Labelled, Load, ShardCopy, Shards};
use netsplit_lab::workspace::editing::Reach;
use netsplit_sim::action::Reshape;
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::history::Query;
use netsplit_sim::sharding::{Move, ShardState};
use netsplit_sim::sorting::InOrder;

use self::drag::Drag;
use crate::map::menu::{choices, item, single};
use crate::results::checks::CheckList;
use crate::widgets::fields::facts;
use crate::widgets::handle::act;
use crate::widgets::icons::closer;
use crate::widgets::prelude::*;
use crate::widgets::shapes::px;

pub(crate) const PANEL: Tab = Tab {
    is_there: |lab| lab.shown_run().shows_shards(),
    ..Tab::new::<ShardingPanel>(Panel::SHARDING, texts::SPLIT_TAB)
};

/// In pixels: the ring's square and its circles, the bar and its tallest tick, the narrowest panel, and about one letter.
const RING: f64 = 212.0;
const INNER: f64 = 62.0;
const OUTER: f64 = 80.0;
const BAR: f64 = 40.0;
const TALL: f64 = 16.0;
const NARROW: f64 = 250.0;
const LETTER: f64 = 7.5;
/// With more shards than this, their blocks are small.
const BLOCKS: usize = 8;
const MOVES: usize = 6;

struct ShardingView<'a> {
    handle: &'a Handle,
    lab: &'a Lab,
    sharding: Shards<'a>,
    load: Load,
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
    let (Some(sharding), Some(about)) = (Shards::shown(lab.shown_run()), lab.shown_run().scheme()) else {
        return html! {};
    };
    let load = Load::of(lab.shown_run().session.cluster().history(), sharding.map, lab.shown_run().frame.now);
    let space = Space::of(sharding.map, about.ordered, &load);
    let view = ShardingView { handle, lab, sharding, load, space };
    let (shape, caption) = match view.space.shape {
        Shape::Ranges => ("ranges", texts::RANGES),
        Shape::Ring => ("ring", texts::RING),
        Shape::Owners => ("owners", texts::OWNERS),
    };
    let version = view.sharding.map.version;
    html! {
        <div class="split" data-map-version={version.to_string()} data-space={shape}
            onpointerdown={drag_handler(drag::down)} onpointermove={drag_handler(drag::moved)} onpointerup={drag_handler(drag::up)}
            onpointercancel={drag_handler(drag::cancel)} ondblclick={handle.listen(drag::cut)}>
            <p class="split-head"><b>{ about.title }</b><span class="unit">{ texts::map_version(version) }</span></p>
            if view.space.shape == Shape::Ring { { view.ring() } } else { { view.bar() } }
            <p class="small">{ caption }</p>
            { heat(view.load.most) }
            <CheckList handle={handle.clone()} brief=true />
            if let Some(why) = lab.sharding.refusal(lab.shown_run(), lab.shown_side()) { <p class="refusal" role="alert" data-refused="true">{ why }</p> }
            { for view.sharding.shards.iter().filter(|shard| view.sharding.is_chosen(shard)).map(|shard| view.card(shard)) }
            { view.nodes() }
            { view.moves() }
            { metrics(lab) }
            { query_list(lab, handle) }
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

/// A point on the ring. `share` is a fraction of a full turn, clockwise from the top.
fn on_ring(share: f64, radius: f64) -> (f64, f64) {
    let angle = std::f64::consts::TAU * share;
    (RING / 2.0 + libm::sin(angle) * radius, RING / 2.0 - libm::cos(angle) * radius)
}

fn arc(&Piece { from, to, .. }: &Piece) -> String {
    // A full circle as one arc would end where it begins, and draw nothing.
    let to = to.min(from + 0.9999);
    let large = u8::from(to - from > 0.5);
    let ((ax, ay), (bx, by)) = (on_ring(from, OUTER), on_ring(to, OUTER));
    let ((cx, cy), (dx, dy)) = (on_ring(to, INNER), on_ring(from, INNER));
    format!(
        "M{ax:.1} {ay:.1}A{OUTER} {OUTER} 0 {large} 1 {bx:.1} {by:.1}L{cx:.1} {cy:.1}A{INNER} {INNER} 0 {large} 0 {dx:.1} {dy:.1}z"
    )
}

fn heat(most: f64) -> Html {
    html! {
        <p class="heat small" data-metric="shard_load_scale" data-value={most.to_string()}>
            <span>{ "0" }</span>
            <svg width="70" height="10" aria-hidden="true">
                { for (0..6).map(|step| html! {
                    <rect class={format!("heat-{step} area")} x={(step * 12).to_string()} y="0" width="12" height="10" />
                }) }
            </svg>
            <span>{ if most > 0.0 { units::tick(most) } else { units::NO_SAMPLE.to_owned() } }{ texts::OPERATIONS_PER_SECOND }</span>
        </p>
    }
}

impl ShardingView<'_> {
    fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<&str> = nodes.iter().map(|node| self.lab.shown_run().names.node(*node)).collect();
        names.join(", ")
    }

    /// Wraps a shard's drawing, from the bar or the ring, in the attributes and handlers that both need.
    fn shard(&self, shard: &Labelled<'_>, drawing: Html) -> Html {
        let Self { handle, sharding, load, .. } = self;
        let (key, members) = (shard.first, &shard.shard.members);
        let (owners, up) = (self.names(members), self.running(shard));
        let (reach, running) = match up {
            0 => ("none", texts::NO_REPLICA_UP.to_owned()),
            up if up == members.len() => ("all", String::new()),
            up => ("some", texts::replicas_up(up, members.len())),
        };
        let spoken = texts::shard_spoken(
            &shard.label,
            &owners,
            units::count(shard.keys.into(), "key"),
            units::three_digits(load.by_shard[shard.place]),
            running,
        );
        let chosen = sharding.is_chosen(shard);
        let class = classes!(
            "shard",
            format!("heat-{}", load.heat(shard.place)),
            sharding.is_lit(shard).then_some("lit"),
            chosen.then_some("chosen"),
            (up == 0).then_some("unreadable"),
        );
        let (onclick, onkeydown) =
            handle.press_or_key(move |lab, side| toggle_shard_card(lab.run_mut(side), key));
        html! {
            <g key={shard.shard.id.0} {class} role="button" tabindex="0" aria-label={spoken}
                aria-pressed={chosen.to_string()} data-shard={shard.label.clone()}
                data-owner={owners} data-keys={shard.keys.to_string()} data-reach={reach}
                data-drag={format!("shard:{}", key.0)}
                onpointerenter={point(handle, Some(key))} onpointerleave={point(handle, None)} onfocus={point(handle, Some(key))} onblur={point(handle, None)}
                {onclick} {onkeydown}>
                { drawing }
            </g>
        }
    }

    fn running(&self, shard: &Labelled<'_>) -> usize {
        let serves = |node: &&NodeId| {
            let copy = self.sharding.view(**node, shard.shard.id);
            self.lab.shown_run().frame.nodes[node.index()].status == Status::Up
                && copy.is_some_and(|copy| copy.state == ShardState::Serving)
        };
        shard.shard.members.iter().filter(serves).count()
    }

    fn is_tick_lit(&self, tick: &Tick) -> bool {
        self.sharding.at(tick.shard).is_some_and(|shard| self.sharding.is_lit(shard))
    }

    fn bar(&self) -> Html {
        let Self { sharding, space, .. } = self;
        let ranges = space.shape == Shape::Ranges;
        let tick = |tick: &Tick| {
            let x = at(tick.at);
            let class = if self.is_tick_lit(tick) { "tick lit" } else { "tick" };
            html! { <line {class} x1={x.clone()} x2={x} y1={px(BAR + 4.0)} y2={px(BAR + 7.0 + (TALL - 3.0) * tick.tall)} /> }
        };
        html! {
            <svg class="space" data-bar="true" data-splits={ranges.then_some("true")} width="100%" height={px(BAR + TALL + 8.0)} role="group"
                aria-label={texts::the_keys(units::count(sharding.shards.len() as u64, "shard"))}>
                { for space.pieces.iter().filter_map(|piece| Some(self.bar_piece(piece, sharding.at(piece.shard)?))) }
                <g class="ticks" aria-hidden="true" data-keys={sharding.map.owners.len().to_string()}>{ for space.ticks.iter().map(tick) }</g>
                { for sharding.shards.iter().filter(|shard| ranges && shard.first.0 > 0).map(|shard| self.split_point(shard)) }
            </svg>
        }
    }

    fn bar_piece(&self, piece: &Piece, shard: &Labelled<'_>) -> Html {
        let owners = self.names(&shard.shard.members);
        let width = (piece.to - piece.from) * NARROW - 4.0;
        let fits = |text: &str| width >= text.chars().count() as f64 * LETTER;
        let labelled = fits(&shard.label);
        let named = labelled && fits(&owners);
        let middle = at((piece.from + piece.to) / 2.0);
        let (x, width) = (at(piece.from), at(piece.to - piece.from));
        self.shard(shard, html! {
            <>
                <rect class="area" x={x.clone()} y="1" width={width.clone()} height={px(BAR)} />
                if self.running(shard) == 0 { <rect class="hatched" {x} y="1" {width} height={px(BAR)} /> }
                if labelled { <text class="label" x={middle.clone()} y={if named { "18" } else { "26" }}>{ shard.label.clone() }</text> }
                // A space between the two texts, for screen readers.
                { " " }
                if named { <text class="owners" x={middle} y="34">{ owners }</text> }
            </>
        })
    }

    fn split_point(&self, shard: &Labelled<'_>) -> Html {
        let Self { handle, lab, sharding, .. } = self;
        let key = shard.first;
        let held = lab.sharding.drag(lab.shown_side()).filter(|shift| shift.from == key);
        let now = held.map_or(key, |shift| shift.to);
        let (least, most) = sharding.room(key);
        let before = sharding.holder(Key(key.0 - 1)).map_or("", |before| &before.label);
        let spoken = texts::split_point(&shard.label, describe::key(now), before);
        let x = at(f64::from(now.0) / sharding.map.owners.len() as f64);
        let onkeydown = handle.keys(move |sign, shift| {
            let far = if shift { 10 } else { 1 };
            match sign {
                "ArrowLeft" | "ArrowDown" => {
                    act(move |lab, side| lab.sharding.nudge_split_point(&mut lab.workspace, side, key, -far))
                }
                "ArrowRight" | "ArrowUp" => {
                    act(move |lab, side| lab.sharding.nudge_split_point(&mut lab.workspace, side, key, far))
                }
                "Enter" => act(|lab, side| lab.sharding.drop_split_point(&mut lab.workspace, side)),
                "Escape" => act(|lab, side| lab.sharding.cancel_drag(side)),
                "Delete" | "Backspace" => {
                    act(move |lab, side| lab.sharding.reshape(&mut lab.workspace, side, Reshape::Merge(key)))
                }
                _ => None,
            }
        });
        html! {
            <g key={format!("split-{}", key.0)} class={if held.is_some() { "split-point held" } else { "split-point" }} role="slider" tabindex="0"
                aria-label={spoken} aria-valuenow={(now.0 + 1).to_string()}
                aria-valuemin={(least.0 + 1).to_string()} aria-valuemax={(most.0 + 1).to_string()}
                aria-valuetext={texts::begins_at(describe::key(now))}
                data-split={(key.0 + 1).to_string()} data-drag={format!("split:{}", key.0)} {onkeydown}
                onblur={handle.on(|lab, side, _: FocusEvent| lab.sharding.drop_split_point(&mut lab.workspace, side))}>
                <line class="reach" x1={x.clone()} x2={x.clone()} y1="0" y2={px(BAR + 2.0)} />
                <line class="cut-line" x1={x.clone()} x2={x.clone()} y1="0" y2={px(BAR + 2.0)} />
                if held.is_some() { <text class="held-at" x={x} y={px(BAR + TALL + 6.0)}>{ describe::key(now) }</text> }
            </g>
        }
    }

    fn ring(&self) -> Html {
        let Self { sharding, space, .. } = self;
        let (points, keys) = (points(sharding.map), sharding.map.owners.len());
        let shard = |shard: &Labelled<'_>| {
            let mine = || space.pieces.iter().filter(|piece| piece.shard == shard.place);
            let path: String = mine().map(arc).collect();
            // The label goes into the widest piece, if it fits.
            let widest = mine().max_by(|a, b| (a.to - a.from).total_cmp(&(b.to - b.from)));
            let label = widest.filter(|piece| piece.to - piece.from >= 0.03).map(|piece| {
                let (x, y) = on_ring((piece.from + piece.to) / 2.0, (INNER + OUTER) / 2.0);
                html! { <text class="label" x={px(x)} y={px(y + 4.0)}>{ shard.label.clone() }</text> }
            });
            self.shard(shard, html! { <><path class="area" d={path} />{ for label }</> })
        };
        let ticks = |lit: bool| -> String {
            let some = space.ticks.iter().filter(|tick| self.is_tick_lit(tick) == lit);
            let tick = |tick: &Tick| {
                let ((x1, y1), (x2, y2)) =
                    (on_ring(tick.at, INNER - 3.0), on_ring(tick.at, INNER - 7.0 - 12.0 * tick.tall));
                format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}")
            };
            some.map(tick).collect()
        };
        let nodes = self.lab.shown_run().frame.nodes.iter().map(|node| node.id);
        let lit: Vec<NodeId> = nodes.filter(|node| sharding.is_node_lit(*node)).collect();
        let point = |&(share, node, named): &(f64, NodeId, bool)| {
            let ((x1, y1), (x2, y2)) = (on_ring(share, OUTER), on_ring(share, OUTER + 6.0));
            let (x, y) = on_ring(share, OUTER + 18.0);
            html! {
                <>
                    <line class={if lit.contains(&node) { "point lit" } else { "point" }} x1={px(x1)} y1={px(y1)} x2={px(x2)} y2={px(y2)} />
                    if named { <text class="point-name" x={px(x)} y={px(y + 4.0)}>{ self.names(&[node]) }</text> }
                </>
            }
        };
        html! {
            <svg class="space ring" viewBox={format!("0 0 {RING} {RING}")} width={px(RING)} height={px(RING)} role="group"
                aria-label={texts::the_ring(units::count(sharding.shards.len() as u64, "shard"), points.len())}>
                { for sharding.shards.iter().map(shard) }
                <g aria-hidden="true" class="ticks" data-keys={keys.to_string()}><path class="tick" d={ticks(false)} /><path class="tick lit" d={ticks(true)} /></g>
                <g aria-hidden="true">{ for points.iter().map(point) }</g>
                <text class="centre" x={px(RING / 2.0)} y={px(RING / 2.0 + 4.0)}>{ units::count(keys as u64, "key") }</text>
            </svg>
        }
    }

    /// The selected shard's card, with every action on it, for users who would rather not drag.
    fn card(&self, shard: &Labelled<'_>) -> Html {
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

    fn nodes(&self) -> Html {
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
                    if lab.shown_run().frame.nodes.iter().all(is_inside) { <p class="nothing">{ texts::NOBODY_STANDS_BY }</p> }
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
            Status::Up if keeps_map => texts::KEEPS_THE_MAP,
            Status::Up => "",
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
    fn copy(&self, copy: &ShardCopy, node: NodeId, large: bool) -> Html {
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

    fn moves(&self) -> Html {
        let moves = &self.sharding.map.moves;
        html! {
            <div class="moves" data-moves={moves.len().to_string()}>
                <h3>{ texts::MOVING_NOW }</h3>
                if moves.is_empty() { <p class="nothing">{ texts::NOTHING_MOVES }</p> }
                <ul>{ for moves.iter().take(MOVES).map(|shard_move| self.shard_move(shard_move)) }</ul>
                if moves.len() > MOVES { <p class="small">{ texts::and_more(moves.len() - MOVES) }</p> }
            </div>
        }
    }

    /// A shard that is moving to new nodes.
    fn shard_move(&self, shard_move: &Move) -> Html {
        let Self { sharding, .. } = self;
        let (id, new, keys) = (shard_move.to.id, &shard_move.to.members, shard_move.to.keys.len() as u32);
        let here = new.iter().map(|node| match sharding.view(*node, id).map(|copy| copy.state) {
            Some(ShardState::Arriving { have, of }) => (have, of),
            Some(ShardState::Serving | ShardState::Sealed) => (keys, keys),
            None => (0, keys),
        });
        let (have, of) = here.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
        let progress = if shard_move.sealing || (of > 0 && have >= of) {
            texts::STOPPING_OLD.to_owned()
        } else {
            texts::place_of(units::grouped(have.into()), units::count(of.into(), "key"))
        };
        let old = shard_move.from.iter().filter_map(|id| sharding.map.shard(*id));
        let mut old: Vec<NodeId> = old.flat_map(|shard| shard.members.clone()).collect();
        old.put_in_order();
        old.dedup();
        let without = |some: &[NodeId], others: &[NodeId]| {
            let rest: Vec<NodeId> = some.iter().copied().filter(|node| !others.contains(node)).collect();
            self.names(if rest.is_empty() { some } else { &rest })
        };
        let (leaving, joining) = (without(&old, new), without(new, &old));
        let way =
            if leaving == joining { texts::rebuilt_on(joining) } else { format!("{leaving} → {joining}") };
        let label = sharding.replaced(shard_move).filter(|_| shard_move.from.len() == 1);
        let what = label.map_or_else(|| units::count(keys.into(), "key"), str::to_owned);
        let share = f64::from(have) / f64::from(of.max(1));
        html! {
            <li key={id.0} data-move={id.0.to_string()} data-have={have.to_string()} data-of={of.to_string()}>
                <span><b>{ what }</b>{ ": " }{ way }</span>
                <span class="unit">{ progress }</span>
                <svg class="progress" width="100%" height="4" aria-hidden="true">
                    <rect class="whole" x="0" y="0" width="100%" height="4" /><rect x="0" y="0" width={at(share)} height="4" /></svg>
            </li>
        }
    }
}

/// Such as `k1 to k15`, or `k3, k9 and 4 more`.
fn describe_keys(keys: &[Key]) -> String {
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

fn metrics(lab: &Lab) -> Html {
    let Some(measured) = lab.shown_run().session.sharding_in(&lab.shown_run().frame) else { return html! {} };
    let (balance, moved) = (measured.balance, measured.moved);
    // Without any load there is nothing to balance.
    let loaded = |value: f64| (balance.max_over_mean > 0.0).then_some(value);
    let changed = |value: u64| moved.since.map(|_| value as f64);
    let down = |nodes: usize| measured.available_down.get(nodes - 1).copied();
    html! {
        <table class="split-figures"><tbody>{ for [
            ("load_max_over_mean", texts::BUSIEST, loaded(balance.max_over_mean), "", texts::BUSIEST_MEANS),
            ("load_variation", texts::VARIATION, loaded(balance.variation), "", texts::VARIATION_MEANS),
            ("keys_moved", texts::KEYS_MOVED, changed(moved.keys), "count", texts::KEYS_MOVED_MEANS),
            ("keys_moved_least", texts::LEAST_MOVED, changed(moved.least_keys), "count", texts::LEAST_MOVED_MEANS),
            ("bytes_moved", texts::BYTES_MOVED, changed(moved.bytes), "bytes", texts::BYTES_MOVED_MEANS),
            ("keys_available", texts::KEYS_AVAILABLE, Some(measured.available), "share", texts::KEYS_AVAILABLE_MEANS),
            ("keys_available_down_1", texts::WITH_ONE_DOWN, down(1), "share", texts::WITH_ONE_DOWN_MEANS),
            ("keys_available_down_2", texts::WITH_TWO_DOWN, down(2), "share", texts::WITH_TWO_DOWN_MEANS),
        ].map(|(name, title, value, unit, meaning)| html! {
            <tr key={name}><th scope="row" title={meaning}>{ title }</th>
                <td data-metric={name} data-value={value.map(|value| value.to_string())}>{ checks::text(value, unit) }</td></tr>
        }) }</tbody></table>
    }
}

fn query_list(lab: &Lab, handle: &Handle) -> Html {
    let side = lab.shown_side();
    let client = lab.setup.client(side).unwrap_or(ClientId(0));
    let history = lab.shown_run().session.cluster().history();
    let (latest, about) = (queries::latest(history), lab.shown_run().session.about());
    let row = |query: &&Query| {
        html! {
            <li key={query.id.0} data-query={query.id.0.to_string()} data-kind={query.many.name()} data-state={queries::state(query)}
                data-shards={query.shards.to_string()} data-done={query.done.to_string()} data-parts={query.parts.to_string()}>
                <span>{ format!("{}: {}", lab.shown_run().names.client(query.client), queries::request(query.many)) }</span>
                <i>{ queries::outcome(query, history, about) }</i>
            </li>
        }
    };
    html! {
        <div class="asks">
            <h3>{ texts::QUERY_KEYS }</h3>
            <div class="items">{ for lab.map(side).queries(client).into_iter().map(|one| item(lab, one, handle)) }</div>
            if latest.is_empty() { <p class="nothing">{ texts::NO_QUERIES }</p> }
            <ol>{ for latest.iter().map(row) }</ol>
        </div>
    }
}

#[cfg(test)]
mod tests;
