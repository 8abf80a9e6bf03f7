//! Draws the key space as a bar or a ring, with each shard coloured by its load.

use netsplit_lab::sharding::actions::toggle_shard_card;
use netsplit_shards::LabelledShard;
use netsplit_shards::space::{Piece, Shape, Tick, points};
use netsplit_sim::action::Reshape;

use super::{ShardingView, at, point, texts};
use crate::widgets::handle::act;
use crate::widgets::prelude::*;
use crate::widgets::shapes::px;

/// The side of the ring's square. All lengths are in pixels.
const RING: f64 = 212.0;
/// The ring's inner and outer radius.
const INNER: f64 = 62.0;
const OUTER: f64 = 80.0;
/// The height of the bar.
const BAR: f64 = 40.0;
/// The height of the bar's tallest tick.
const TALL: f64 = 16.0;
/// The width of the narrowest panel.
const NARROW: f64 = 250.0;
/// The approximate width of one character.
const LETTER: f64 = 7.5;

impl ShardingView<'_> {
    pub(super) fn bar(&self) -> Html {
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

    fn bar_piece(&self, piece: &Piece, shard: &LabelledShard<'_>) -> Html {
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

    fn split_point(&self, shard: &LabelledShard<'_>) -> Html {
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
            let nudge =
                |by| act(move |lab, side| lab.sharding.nudge_split_point(&mut lab.workspace, side, key, by));
            match sign {
                "ArrowLeft" | "ArrowDown" => nudge(-far),
                "ArrowRight" | "ArrowUp" => nudge(far),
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

    pub(super) fn ring(&self) -> Html {
        let Self { sharding, space, .. } = self;
        let (points, keys) = (points(sharding.map), sharding.map.owners.len());
        let shard = |shard: &LabelledShard<'_>| {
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

    /// Wraps a shard's drawing, from the bar or the ring, in the attributes and handlers that both need.
    fn shard(&self, shard: &LabelledShard<'_>, drawing: Html) -> Html {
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

    fn is_tick_lit(&self, tick: &Tick) -> bool {
        self.sharding.at(tick.shard).is_some_and(|shard| self.sharding.is_lit(shard))
    }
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

/// The legend of the load colours.
pub(super) fn heat(most: f64) -> Html {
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
