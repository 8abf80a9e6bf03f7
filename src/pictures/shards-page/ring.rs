//! Draws the hash ring as SVG, in the units of its layout.

use std::f64::consts::TAU;

use netsplit_shards::health::Condition;
use netsplit_shards::names::Colour;
use netsplit_shards::ring::{Arc, KeyDot, Label, Point, Ring, SMALLEST_TEXT, Swatch, Transfer, VirtualNode};
use yew::prelude::*;

use crate::px;

/// The owner provides the `svg` element, and its listeners.
pub fn view(ring: &Ring) -> Html {
    let zero = line(ring.at(0.0, 0.0), ring.at(0.0, ring.reach + 20.0));
    let leaders: String = ring.leaders.iter().map(|(from, to)| line(*from, *to)).collect();
    let points = ring.points.iter().map(|point| match ring.disc {
        Some(radius) => disc(ring, point, radius),
        None => tick(ring, point),
    });
    html! {
        <g class="ring" data-ring="">
            { path("ring-line".into(), zero + &leaders, 1.2) }
            { arcs(ring) }
            <g>{ ring.transfers.iter().map(|one| transfer(ring, one)).collect::<Html>() }</g>
            { walk(ring) }
            <g>{ points.collect::<Html>() }</g>
            <g>{ ring.keys.iter().filter(|dot| dot.is_drawn).map(key).collect::<Html>() }</g>
            <g>{ ring.labels.iter().map(label).collect::<Html>() }</g>
        </g>
    }
}

fn pair(point: Point) -> String {
    format!("{:.1} {:.1}", point.x, point.y)
}

fn line(from: Point, to: Point) -> String {
    format!("M{}L{}", pair(from), pair(to))
}

/// In two halves, because one SVG arc can't be a full circle.
fn bow(ring: &Ring, from: f64, to: f64, outside: f64) -> String {
    let [start, middle, end] =
        [from, f64::midpoint(from, to), to].map(|position| pair(ring.at(position, outside)));
    let bend = format!("A{0:.1} {0:.1} 0 0 {1} ", ring.radius + outside, u8::from(to > from));
    format!("M{start}{bend}{middle}{bend}{end}")
}

fn path(class: Classes, d: String, width: f64) -> Html {
    html! { <path {class} {d} stroke-width={px(width)} /> }
}

fn circle(class: Classes, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={px(at.x)} cy={px(at.y)} r={px(radius)} /> }
}

fn text(class: Classes, at: Point, size: f64, words: &str) -> Html {
    html! { <text {class} x={px(at.x)} y={px(at.y + 0.33 * size)} font-size={px(size)}>{ words.to_owned() }</text> }
}

fn hue(colour: Option<Colour>) -> &'static str {
    colour.map_or("grey", Colour::class)
}

fn health(condition: Condition) -> Option<&'static str> {
    match condition {
        Condition::Unavailable => Some("unavailable"),
        Condition::Partial => Some("partial"),
        Condition::Working | Condition::AtRisk => None,
    }
}

/// Neighbours that look the same are one path, because a ring may have thousands of arcs.
fn arcs(ring: &Ring) -> Html {
    let look = |arc: &Arc| {
        (arc.colour, arc.previous.map(|(_, colour)| colour), health(arc.condition), arc.is_lit, arc.is_dimmed)
    };
    let stretch = |same: &[Arc]| {
        let (arc, to) = (&same[0], same[same.len() - 1].to);
        let (moves, dimmed) = (arc.previous.is_some(), arc.is_dimmed.then_some("dimmed"));
        let class = classes!(
            "ring-arc",
            hue(arc.colour),
            health(arc.condition),
            dimmed,
            moves.then_some("moving"),
            arc.is_lit.then_some("lit")
        );
        let previous = arc.previous.map(|(_, colour)| {
            path(
                classes!("ring-previous", hue(colour), dimmed),
                bow(ring, arc.from, to, 0.75 * ring.reach + 6.0),
                6.0,
            )
        });
        html! { <>{ path(class, bow(ring, arc.from, to, 0.0), ring.reach * if moves { 1.5 } else { 1.0 }) }{ previous }</> }
    };
    html! { <g>{ ring.arcs.chunk_by(|one, next| look(one) == look(next)).map(stretch).collect::<Html>() }</g> }
}

fn transfer(ring: &Ring, transfer: &Transfer) -> Html {
    let outside = ring.reach + 6.0;
    let behind = transfer.to + (9.0 / (TAU * ring.radius)).copysign(transfer.from - transfer.to);
    let tip = ring.at(transfer.to, outside);
    let head = [outside - 4.0, outside + 4.0].map(|side| line(ring.at(behind, side), tip)).concat();
    path(
        classes!("ring-transfer", hue(transfer.colour)),
        bow(ring, transfer.from, transfer.to, outside) + &head,
        2.2,
    )
}

/// The path from the key in focus to the next virtual node.
fn walk(ring: &Ring) -> Html {
    let Some((key, from, to)) = ring.walk else { return Html::default() };
    let dot = &ring.keys[key.0 as usize];
    let way = line(dot.at, ring.at(from, 0.0)) + &bow(ring, from, to, 0.0);
    html! { <g class="ring-walk">{ path(Classes::new(), way, 2.5) }{ circle(Classes::new(), dot.at, dot.radius + 4.0) }</g> }
}

fn state(point: &VirtualNode, kind: &'static str) -> Classes {
    classes!(
        kind,
        hue(point.colour),
        point.is_down.then_some("down"),
        point.has_left.then_some("left"),
        point.is_lit.then_some("lit")
    )
}

fn disc(ring: &Ring, point: &VirtualNode, radius: f64) -> Html {
    let at = ring.at(point.position, 0.0);
    let size = (0.88 * radius).max(SMALLEST_TEXT).min(3.3 * radius / point.name.chars().count() as f64);
    html! { <g class={state(point, "ring-point")}>{ circle(Classes::new(), at, radius) }{ text(Classes::new(), at, size, &point.name) }</g> }
}

fn tick(ring: &Ring, point: &VirtualNode) -> Html {
    let (half, width) =
        if point.is_lit { (0.9, 4.0) } else { (0.7, if ring.points.len() > 60 { 1.2 } else { 3.0 }) };
    let [inner, outer] = [-half, half].map(|side| ring.at(point.position, side * ring.reach));
    path(state(point, "ring-tick"), line(inner, outer), width)
}

/// An unavailable key is a cross, so that colour isn't the only signal.
fn key(dot: &KeyDot) -> Html {
    let movement = if dot.is_waiting { Some("leaving") } else { dot.moves.then_some("arrived") };
    let class = classes!(
        "key-dot",
        hue(dot.colour),
        movement,
        health(dot.condition),
        dot.is_dimmed.then_some("dimmed")
    );
    if dot.condition != Condition::Unavailable {
        return circle(class, dot.at, dot.radius - 0.8);
    }
    let half = 0.8 * dot.radius;
    let stroke = |down: f64| {
        line(
            Point { x: dot.at.x - half, y: dot.at.y - down },
            Point { x: dot.at.x + half, y: dot.at.y + down },
        )
    };
    path(class, stroke(half) + &stroke(-half), 2.4)
}

fn label(label: &Label) -> Html {
    let class = classes!(
        "ring-label",
        label.class,
        label.colour.map(|_| "coloured"),
        label.colour.map(Colour::class)
    );
    let Some(swatch) = label.swatch else { return text(class, label.at, label.size, &label.text) };
    let at = |indent: f64| Point { x: label.left() + indent, y: label.at.y };
    let (kind, width) = if swatch.is_previous { ("previous", 6.0) } else { ("new", 13.0) };
    html! {
        <g class="ring-legend">
            { path(classes!(kind, hue(swatch.colour)), line(at(0.0), at(Swatch::LENGTH)), width) }
            { text(class, at(Swatch::INDENT), label.size, &label.text) }
        </g>
    }
}
