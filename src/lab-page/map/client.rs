//! A client on the map: its face, its name, and its problem, its latencies, or a value that it wrote or read.

use netsplit_lab::map::health::Trouble;
use netsplit_lab::map::layout::detail::{CLIENT_LINES, FACE_ROOM, text_width};
use netsplit_lab::map::picture::{ClientMark, MapPicture};
use netsplit_lab::state::geometry::{Point, Rect};

use super::client_card::send_button;
use super::portrait::portrait;
use super::{menu_button, texts};
use crate::state::browser::platform::element_id;
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{px, rect, translate};
use crate::state::widgets::value_tile::{self, side_by_side};
use netsplit_lab::explain::stepper;

const FACE: f64 = 23.0;
const CORNER: f64 = 16.0;
const FONT_SIZE: f64 = 16.0;
const LATENCY_SIZE: f64 = 15.0;
/// Latencies are abbreviated and problems take two lines, rather than being set smaller than this. It is 11 px on a phone.
const SMALLEST_SIZE: f64 = 14.1;
const LINE: f64 = 15.5;
const TILE: f64 = 30.0;
const BUTTON: (f64, f64) = (56.0, 36.0);

pub(super) fn client(mark: &ClientMark, picture: &MapPicture, prefix: &str, handle: Option<&Handle>) -> Html {
    let endpoint = &mark.endpoint;
    let scale = if picture.is_tiled { 1.0 } else { picture.detail.client_scale() };
    let class = classes!(
        "site",
        "client",
        picture.is_tiled.then_some("tiled"),
        mark.trouble.map(Trouble::id),
        mark.trouble.map(|trouble| if trouble.is_unserved() { "troubled unserved" } else { "troubled" }),
        endpoint.selected.then_some("selected"),
        endpoint.moving.then_some("moving"),
        picture.dimmed.contains(&mark.client.into()).then_some("dimmed"),
    );
    let id = prefix.to_owned() + &element_id(Target::Endpoint(mark.client.into()));
    let (body, corner, (heading, label, reach)) = match mark.area.zip(SHARDING.get()) {
        Some((area, code)) => {
            (area.centred_on(Point::default()), area.half_height().min(15.0), (code.client)(mark, area))
        }
        None => {
            let (body, content) = content(mark, picture.detail.latency_room(picture.size));
            // Three lines of text need squarer corners.
            (body, if body.height > 2.0 * FACE { CORNER } else { FACE }, content)
        }
    };
    let area = |margin: f64| body.grown(margin);
    let button = if picture.is_tiled {
        Point::new(body.half_width(), -body.half_height())
    } else {
        Point::new(body.right() + 16.0, -10.0)
    };
    let label = match (mark.trouble, handle) {
        (Some(trouble), Some(handle)) if !mark.is_small || picture.is_tiled => {
            let (onclick, onkeydown) = handle.press_or_key(move |lab, side| {
                stepper::open(&mut lab.workspace, side, trouble.subject());
            });
            html! {
                <g class="why-button" role="button" data-why={endpoint.name.clone()} {onclick} {onkeydown}
                    tabindex={if endpoint.tab_stop { "0" } else { "-1" }} aria-label={texts::why_client(&endpoint.name, &mark.label)}>
                    { rect("reach", reach, 0.0) }{ label }
                </g>
            }
        }
        _ => html! { <g aria-hidden="true">{ label }</g> },
    };
    html! {
        <g key={id.clone()} {class} transform={format!("{} scale({scale})", translate(endpoint.at))}>
            <g {id} data-client={endpoint.name.clone()} role="button"
                data-state={(!mark.concealed).then(|| mark.trouble.map_or("ok", Trouble::id))}
                data-moved={mark.has_moved.then_some("true")}
                tabindex={if endpoint.tab_stop { "0" } else { "-1" }} aria-label={endpoint.spoken.clone()}
                aria-pressed={endpoint.selected.to_string()}>
                { rect("halo", area(3.0), corner + 3.0) }{ rect("body", area(0.0), corner) }
            </g>
            <g aria-hidden="true">{ heading }</g>
            // As many children as in a client's card, so that the focus stays when one replaces the other.
            <>
                { label }
                if let Some((label, call)) = &mark.button {
                    { send_button(mark, label, *call, Rect::new(body.right() - BUTTON.0 - 5.0, body.centre().y - BUTTON.1 / 2.0, BUTTON.0, BUTTON.1), handle) }
                }
            </>
            if let Some(handle) = handle.filter(|_| endpoint.has_menu_button) {
                { menu_button(Target::Endpoint(mark.client.into()), &endpoint.name, button, handle) }
            }
        </g>
    }
}

/// A problem in one line, or in two if it would be too small to read.
fn problem_lines(label: &str, room: f64) -> Vec<&str> {
    match label.split_once(' ').filter(|_| text_width(label, SMALLEST_SIZE) > room) {
        Some((first, rest)) => vec![first, rest],
        None => vec![label],
    }
}

/// The label's outline, then the face with the name and the latencies, the problem, and the area that explains the problem.
/// The text gets at most `room`.
fn content(mark: &ClientMark, room: f64) -> (Rect, (Html, Html, Rect)) {
    let (name, has_latencies) =
        (&mark.endpoint.name, mark.trouble.is_none() && !mark.is_small && !mark.latency.is_empty());
    let mut latencies: Vec<[String; 2]> =
        mark.latency.iter().filter(|_| has_latencies).map(|one| one.words(room / SMALLEST_SIZE)).collect();
    let mut problem = Vec::new();
    let tiles = if mark.is_small { &[][..] } else { &mark.tiles };
    if has_latencies && !mark.label.is_empty() {
        // Any other label takes the line of the reads.
        latencies.drain(..latencies.len() - 1);
        latencies.insert(0, [mark.label.clone(), String::new()]);
    } else if !mark.is_small && !mark.label.is_empty() {
        problem = problem_lines(&mark.label, room);
    }
    let ems = latencies
        .iter()
        .map(|words| text_width(&words.concat(), 1.0))
        .chain(problem.iter().map(|line| text_width(line, 1.05)));
    let ems = ems.fold(1.0, f64::max);
    let size = if has_latencies { LATENCY_SIZE } else { FONT_SIZE }.min(room / ems).max(SMALLEST_SIZE);
    let (width, lines) =
        ((ems * size).max(text_width(name, FONT_SIZE)), (latencies.len() + problem.len()) as f64);
    let tiles_width = if tiles.is_empty() { 0.0 } else { value_tile::width(tiles, TILE) };
    // Arrows end at the edge of the largest label.
    let width = if tiles.is_empty() { width } else { room.max(width + tiles_width + 8.0) };
    let width = width + if mark.button.is_some() { BUTTON.0 + 4.0 } else { 0.0 };
    let height = (LINE * (lines + 1.0) + 5.5).max(2.0 * FACE);
    let body =
        Rect::around(Point::new(0.0, CLIENT_LINES.1 / 2.0), f64::midpoint(width, FACE_ROOM), height / 2.0);
    let (x, top) = (body.x + 2.0 * FACE + 2.0, body.centre().y - LINE * lines / 2.0 + 5.0);
    let line = |index: usize, content: Html| html! { <tspan x={px(x)} y={px(top + LINE * (index + 1) as f64)}>{ content }</tspan> };
    let latency = |(index, [start, now]): (usize, [String; 2])| {
        line(index, html! { <>{ start }<tspan class="latency">{ now }</tspan></> })
    };
    let heading = html! {
        <>
            { portrait(mark.portrait, Point::new(body.x + FACE - 2.0, body.centre().y), FACE) }
            if mark.has_cache {
                <g class="cache-mark" transform={translate(Point::new(body.x + 2.0, body.centre().y + FACE - 6.0))}>
                    <title>{ texts::HAS_CACHE }</title>
                    <path d="M-8-6v12c0 4 16 4 16 0v-12c0-4-16-4-16 0c0 4 16 4 16 0M-8 0c0 4 16 4 16 0" />
                </g>
            }
            <text translate="no" class="at-start" x={px(x)} y={px(top)} font-size={px(FONT_SIZE)}>{ name.clone() }</text>
            { side_by_side(tiles, Rect::new(body.right() - tiles_width - 9.0, body.centre().y - TILE / 2.0, tiles_width, TILE)) }
            if has_latencies { <text translate="no" class="latencies at-start" font-size={px(size)}>{ for latencies.into_iter().enumerate().map(latency) }</text> }
        </>
    };
    let words = |(index, words): (usize, &&str)| {
        line(index, html! { <>{ (*words).to_owned() }{ (index + 1 < problem.len()).then_some(" ") }</> })
    };
    let label = html! { if !problem.is_empty() { <text class="outcome at-start" font-size={px(size)}>{ for problem.iter().enumerate().map(words) }</text> } };
    // It extends below the label, so that it is large enough for a finger.
    (body, (heading, label, Rect::new(x, top + 3.0, width + 4.0, 34.0)))
}
