//! A node on the map: its disc with its state, its role, and the crown of a leader.

use netsplit_lab::map::health::ReplicaState;
use netsplit_lab::map::layout::cards::SIGN;
use netsplit_lab::map::layout::detail::{BELOW_NAMELESS_DISC, Detail, Extent, text_width};
use netsplit_lab::map::picture::{Housing, MapPicture, NodeMark, joined};
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_shards::load::{LABELLED_BAR, NodeLoad};
use netsplit_shards::tile::Tile;
use netsplit_shards_page::load;

use super::{election, menu_button, summary, texts, values};
use crate::map::background::card;
use crate::state::browser::platform::element_id;
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, fitted, rect, symbol, text, translate};

pub(super) const CROWN: &str = "M-12 0l-2-15 8 7 6-10 6 10 8-7-2 15z";
pub(super) const CHECK: &str = "M-9.5 0l7 7.5 12.5-15";
pub(super) const CROSS: &str = "M-8-8l16 16m0-16l-16 16";
const WAVE: &str = "M-11 2q5.5-10 11-2t11-2";
const WARNING: &str = "M0-11v13M0 10.5v.1";
const PAUSE: &str = "M-5-9v18M5-9v18";
/// The awning below a shop's sign.
const AWNING: &str = "M-53-1a10.6 5 0 0 0 21.2 0a10.6 5 0 0 0 21.2 0a10.6 5 0 0 0 21.2 0a10.6 5 0 0 0 21.2 0a10.6 5 0 0 0 21.2 0z";
pub(super) const CENTRE: Point = Point { x: 0.0, y: 0.0 };

pub(super) fn node(mark: &NodeMark, picture: &MapPicture, prefix: &str, handle: Option<&Handle>) -> Html {
    let (endpoint, radius) = (&mark.endpoint, picture.detail.radius());
    let state = if shows_overload(mark) { Some("overloaded") } else { mark.state.map(ReplicaState::id) };
    let class = classes!(
        "site",
        if picture.is_tiled { "tiled" } else { "node" },
        (picture.detail != Detail::Cards).then_some("compact"),
        (picture.detail == Detail::Dots).then_some("disc"),
        mark.vote.as_ref().map(|vote| vote.slot.id()).or(state),
        mark.leads.then_some("leads"),
        mark.shown.as_ref().map(|_| "with-value"),
        endpoint.selected.then_some("selected"),
        endpoint.moving.then_some("moving"),
        mark.standing_by.then_some("standing-by"),
        mark.lit.then_some("lit"),
        picture.dimmed.contains(&mark.node.into()).then_some("dimmed"),
    );
    let id = prefix.to_owned() + &element_id(Target::Endpoint(mark.node.into()));
    let corner = match &mark.tile {
        Some(tile) => Point::new(tile.shape.width / 2.0 - 6.0, -tile.shape.height / 2.0 - 4.0),
        // Beside the disc, it would cover the values.
        None if mark.shown.is_some() => {
            let header = if mark.housing == Housing::Shared { 0.0 } else { SIGN / 2.0 };
            Point::new(mark.cell.side + 4.0, -mark.cell.above - header)
        }
        None => Point::new(radius + 20.0, 8.0 - radius),
    };
    let tile = mark.tile.as_deref().zip(SHARDING.get());
    let own_card = Extent { above: mark.cell.above + SIGN, ..mark.cell }.around(CENTRE);
    html! {
        <g key={id.clone()} {class} transform={translate(endpoint.at)}>
            // Outside the button, because a button's label would have to repeat all of its visible text.
            <>{ for tile.map(|(tile, code)| (code.tile)(mark, tile)) }</>
            <g {id} data-node={endpoint.name.clone()} role="button" data-state={mark.state.map(ReplicaState::id)}
                data-voted={mark.vote.as_ref().and_then(|vote| vote.candidate.clone())}
                data-leads={mark.leads.to_string()} data-values={mark.values.to_string()}
                data-standing-by={mark.standing_by.then_some("true")}
                tabindex={if endpoint.tab_stop { "0" } else { "-1" }} aria-label={endpoint.spoken.clone()}
                aria-pressed={endpoint.selected.to_string()}>
                if mark.housing == Housing::Card { { card(own_card, "") } }
                if let Some((tile, _)) = tile {
                    { tile_halo(tile) }
                } else if mark.shown.is_some() {
                    { rect("halo", Rect::around(CENTRE, mark.cell.side - 2.0, radius + 4.0), 8.0) }
                } else {
                    { circle("halo", CENTRE, radius + 4.5) }{ circle("body", CENTRE, radius) }
                }
            </g>
            // The label says all this already; a screen reader need not read it twice.
            if picture.detail != Detail::Dots && !picture.is_tiled {
                <g aria-hidden="true">
                    if mark.shown.is_none() { { face(mark, picture.detail) } }
                    { for mark.ring.iter().map(|ring| election::ring(ring, picture.detail)) }
                    { words(mark, picture) }
                    { summary::lines(mark, picture) }
                    { rank(mark, picture.detail) }
                    { load(mark, picture) }
                </g>
            }
            <>{ for mark.shown.iter().map(|shown| values::at_node(mark, shown, picture.detail)) }</>
            if let Some(handle) = handle.filter(|_| endpoint.has_menu_button) {
                { menu_button(Target::Endpoint(mark.node.into()), &endpoint.name, corner, handle) }
            }
        </g>
    }
}

/// The outline that shows the focus, and takes the clicks on the tile.
fn tile_halo(tile: &Tile) -> Html {
    let (half_width, half_height) = (tile.shape.width / 2.0 + 2.0, tile.shape.height / 2.0 + 2.0);
    rect("halo", Rect::around(Point::default(), half_width, half_height), 9.0)
}

/// The content of the disc: a number of writes, or a symbol.
fn face(mark: &NodeMark, detail: Detail) -> Html {
    let (radius, has_words) = (detail.radius(), detail == Detail::Cards);
    let sign = |d| symbol("glyph", d, CENTRE, radius / Detail::Cards.radius());
    let figure = |words: &str| {
        let size = radius.min(1.7 * radius / text_width(words, 1.0));
        fitted("figure", size * 0.34, words, size, f64::MAX)
    };
    if let Some(vote) = &mark.vote {
        return election::sign(vote.slot).map(sign).unwrap_or_default();
    }
    match mark.state {
        _ if mark.is_hidden => figure("?"),
        _ if mark.ring.as_ref().is_some_and(|ring| ring.covers_state) => Html::default(),
        _ if shows_overload(mark) => sign(WARNING),
        Some(ReplicaState::Paused) => sign(PAUSE),
        None => Html::default(),
        Some(ReplicaState::UpToDate) => sign(CHECK),
        Some(ReplicaState::Lagging) => sign(WAVE),
        Some(ReplicaState::Down) => sign(CROSS),
        Some(ReplicaState::Unreachable) => figure("?"),
        Some(ReplicaState::Disagrees) => figure("≠"),
        Some(ReplicaState::Uncommitted(writes)) => figure(&format!("+{writes}")),
        // Without a label, only the minus sign distinguishes it from a diverged replica for users who can't see the colour.
        Some(ReplicaState::Behind(writes)) if !has_words => figure(&format!("−{writes}")),
        Some(ReplicaState::Behind(writes) | ReplicaState::Diverged(writes)) => figure(&writes.to_string()),
    }
}

fn words(mark: &NodeMark, picture: &MapPicture) -> Html {
    let (name, Extent { side, above, .. }) = (mark.endpoint.name.as_str(), mark.cell);
    let queue = if mark.queue > 1 && mark.load.is_none() { texts::queued(mark.queue) } else { String::new() };
    if picture.detail != Detail::Cards {
        let has_badge = mark.shown.as_ref().is_some_and(|shown| shown.sets.contains(&true));
        let note = if mark.has_crown || has_badge { "" } else { &queue };
        let label = match mark.housing {
            _ if mark.cell.below <= BELOW_NAMELESS_DISC => Html::default(),
            // The card's header has its name.
            Housing::Site => fitted("badge", 28.0, &mark.badge, 12.0, 2.0 * side + 14.0),
            _ => html! { <g translate="no">{ text("name", 0.0, 28.0, name) }</g> },
        };
        return html! { <>{ label }{ text("queue", 0.0, -19.0, note) }</> };
    }
    let label = if shows_overload(mark) { "" } else { &mark.label };
    let has_header = mark.housing == Housing::Card;
    let parts = [if mark.housing == Housing::Shared { name } else { "" }, &mark.badge, &queue];
    // A long role drops the dots before its font shrinks.
    let is_long =
        netsplit_lab::map::layout::detail::text_width(&joined(&parts, " · "), 13.0) > 2.0 * side - 8.0;
    let role = joined(&parts, if is_long { " " } else { " · " });
    html! {
        <>
            if has_header { <g translate="no">{ fitted("title", -above - 7.0, name, 16.0, 2.0 * side) }</g> }
            if mark.housing != Housing::Shared && picture.has_shops { { symbol("awning", AWNING, Point::new(0.0, -above), side / 53.0) } }
            if let Some((label, look)) = mark.shown.as_ref().and_then(|shown| shown.label.as_ref()) {
                <g class={classes!("value-label", look.id())}>{ fitted("", 42.0, label, 15.5, 2.0 * side - 8.0) }</g>
            } else { { fitted("state", 42.0, label, 14.5, 2.0 * side - 8.0) } }
            { fitted("badge", if label.is_empty() && mark.shown.is_none() { 50.0 } else { 58.0 }, &role, 13.0, 2.0 * side - 8.0) }
        </>
    }
}

/// The crown and the term, on top of the card or the disc.
fn rank(mark: &NodeMark, detail: Detail) -> Html {
    let (y, scale) = match (detail, mark.housing) {
        (Detail::Cards, Housing::Card | Housing::Site) => (-mark.cell.above - SIGN - 2.0, 1.0),
        (Detail::Cards, Housing::Shared) => (-detail.radius() - 3.0, 0.85),
        _ => (-detail.radius() - 1.0, 0.62),
    };
    let term = mark.term.as_deref().filter(|_| detail == Detail::Cards).unwrap_or_default();
    let (left, right) = match (mark.has_crown, term.is_empty()) {
        (true, false) => (-text_width(term, 13.0) / 2.0 - 2.0, 15.0),
        _ => (0.0, 0.0),
    };
    html! {
        <>
            if mark.has_crown { { symbol("crown", CROWN, Point::new(left, y), scale) } }
            { text("term", right, y - 2.0, term) }
        </>
    }
}

/// An overload takes the place of the tick, and of the uncommitted writes that a busy node nearly always has.
fn shows_overload(mark: &NodeMark) -> bool {
    matches!(mark.state, Some(ReplicaState::UpToDate | ReplicaState::Uncommitted(_)))
        && mark.vote.is_none()
        && mark.shown.is_none()
        && mark.load.as_ref().is_some_and(NodeLoad::is_at_limit)
}

/// A bar along the bottom of the node. Without a row of its own, it is too thin for a label.
fn load(mark: &NodeMark, picture: &MapPicture) -> Html {
    let (Some(load), Extent { side, below, .. }) = (&mark.load, mark.cell) else { return Html::default() };
    let (half, bottom, height) = match (picture.detail == Detail::Cards, picture.has_load_rows) {
        (true, true) => (side - 7.0, below - 6.0, 22.0),
        (true, false) => (side - 7.0, below - 1.0, 4.0),
        // The card of its site is wider than the disc's cell.
        (false, true) => {
            (side + if mark.housing == Housing::Site { 12.5 } else { -1.0 }, below - 1.0, LABELLED_BAR)
        }
        (false, false) => (side - 7.0, below + 4.0, 4.0),
    };
    load::bar(load, Rect::new(-half, bottom - height, 2.0 * half, height))
}
