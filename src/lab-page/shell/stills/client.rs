//! A client in a small picture: its face, its name, what its last requests returned, and its cache.

use netsplit_content::faces::Mood;
use netsplit_geometry::text_width;
use netsplit_lab::map::health::Trouble;
use netsplit_lab::map::picture::Portrait;
use netsplit_lab::map::picture::still::StillClient;
use netsplit_lab::state::geometry::{Point, Rect, Size};
use netsplit_lab::state::run::values::{Look, ValueTile};
use netsplit_sim::history::Outcome;

use crate::map::background::card;
use crate::map::portrait::portrait;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{line, rect, text};
use crate::state::widgets::value_tile::{side_by_side, width};

const PLAIN: &str = "word";
const HEIGHT: f64 = 52.0;
const FACE: f64 = 17.0;
/// The width of the face with the name below it.
const FACE_ROOM: f64 = 44.0;
const FONT: f64 = 15.0;
const TILE: f64 = 21.0;
const LINE: f64 = 23.5;
const GAP: f64 = 4.0;
const CACHE_WIDTH: f64 = 58.0;
/// The length of the link between a client and its cache.
const CACHE_GAP: f64 = 14.0;
/// A longer problem takes two lines.
const PROBLEM_ROOM: f64 = 72.0;
/// After a longer verb, the values take the second line.
const LONGEST_VERB: f64 = 50.0;

pub(super) struct Label<'a> {
    pub(super) client: &'a StillClient,
    lines: Vec<Line<'a>>,
    /// The class of its worst result.
    alarm: Option<&'static str>,
}

struct Line<'a> {
    words: &'a str,
    class: &'static str,
    tiles: &'a [ValueTile],
}

impl<'a> Line<'a> {
    fn of_result(verb: &'a str, tiles: &'a [ValueTile]) -> Self {
        let (words, class) = match tiles.first().map(|tile| tile.look) {
            Some(Look::Old) => ("stale", "stale"),
            Some(Look::Overwritten) => ("lost", "lost"),
            _ => (verb, PLAIN),
        };
        Self { words, class, tiles }
    }

    /// Where its words end, and its values.
    fn ends(&self) -> [f64; 2] {
        let spaced = |width: f64| if width > 0.0 { width + GAP } else { 0.0 };
        let words = spaced(text_width(self.words, FONT));
        [words, words + spaced(width(self.tiles, TILE))]
    }

    fn view(&self, at: Point) -> Html {
        let [words, end] = self.ends();
        let area = Rect::new(at.x + words, at.y - TILE / 2.0, end - words - GAP, TILE);
        html! { <>{ text(self.class, at.x, at.y + 5.0, self.words) }{ side_by_side(self.tiles, area) }</> }
    }
}

impl<'a> Label<'a> {
    pub(super) fn of(client: &'a StillClient) -> Self {
        let mark = &client.mark;
        let (mut lines, alarm) = match (&client.values, mark.trouble) {
            (Some(values), _) => {
                let lines: Vec<Line<'_>> =
                    values.results.iter().map(|(verb, tiles)| Line::of_result(verb, tiles)).collect();
                let has_failed = matches!(client.outcome, Some(Outcome::Unknown(_) | Outcome::Refused(_)));
                let remark = lines.iter().rev().map(|line| line.class).find(|class| *class != PLAIN);
                (lines, has_failed.then_some("failed").or(remark))
            }
            (None, Some(trouble)) => {
                let class = match trouble {
                    Trouble::Stale(_) => "stale",
                    _ if trouble.is_unserved() => "failed",
                    _ => "lost",
                };
                let label = mark.label.as_str();
                let halves = label.split_once(' ').filter(|_| text_width(label, FONT) > PROBLEM_ROOM);
                let words = halves.map_or(vec![label], |(first, rest)| vec![first, rest]);
                (words.into_iter().map(|words| Line { words, class, tiles: &[] }).collect(), Some(class))
            }
            // Its latencies are those of the lab's meters, whose period differs from that of the page's figures.
            (None, None) if mark.portrait.mood == Mood::Glad => {
                (vec![Line { words: "served", class: "served", tiles: &[] }], None)
            }
            (None, None) => (Vec::new(), None),
        };
        if let [only] = &mut lines[..]
            && !only.tiles.is_empty()
            && text_width(only.words, FONT) > LONGEST_VERB
        {
            let tiles = std::mem::take(&mut only.tiles);
            lines.push(Line { words: "", class: PLAIN, tiles });
        }
        Self { client, lines, alarm }
    }

    fn cache(&self) -> Option<&[ValueTile]> {
        Some(&self.client.values.as_ref()?.cache.as_ref()?.tiles)
    }

    fn face_room(&self) -> f64 {
        FACE_ROOM.max(text_width(&self.client.mark.endpoint.name, FONT) + 12.0)
    }

    fn body_width(&self) -> f64 {
        self.face_room() + self.lines.iter().map(|line| line.ends()[1] + 2.0).fold(0.0, f64::max)
    }

    pub(super) fn size(&self) -> Size {
        Size {
            width: self.body_width() + self.cache().map_or(0.0, |_| CACHE_GAP + CACHE_WIDTH),
            height: HEIGHT,
        }
    }

    /// The line to its node. It starts at the cache, because reads ask the cache first.
    pub(super) fn link(&self, area: Rect) -> Html {
        let from = self.cache().map_or(area, |_| cache_area(area));
        let class = if self.client.is_cut { "uses severed" } else { "uses" };
        html! { if let Some(node) = self.client.node { { line(class, from.centre(), nearest(node.grown(-12.0), from.centre())) } } }
    }

    pub(super) fn view(&self, area: Rect) -> Html {
        let (body, mark) = (Rect { width: self.body_width(), ..area }, &self.client.mark);
        let mood = match self.alarm {
            Some("stale") => Mood::Startled,
            Some(_) => Mood::Sad,
            None if self.lines.is_empty() || self.client.outcome == Some(Outcome::Pending) => Mood::Calm,
            None => Mood::Glad,
        };
        let (name, middle) = (&mark.endpoint.name, body.x + self.face_room() / 2.0 + 1.0);
        let first = body.centre().y - LINE * (self.lines.len() as f64 - 1.0) / 2.0;
        let row = |(index, line): (usize, &Line<'_>)| {
            line.view(Point::new(body.x + self.face_room() + 1.0, first + LINE * index as f64))
        };
        html! {
            <>
                if let Some(tiles) = self.cache() {
                    { line("uses", body.centre(), cache_area(area).centre()) }
                    { cache(tiles, cache_area(area)) }
                }
                <g class={classes!("person", self.alarm.map(|alarm| format!("is-{alarm}")))}>
                    { rect("label", body, 12.0) }
                    { portrait(Portrait { mood, ..mark.portrait }, Point::new(middle, body.y + FACE - 1.0), FACE) }
                    { text("who", middle - text_width(name, FONT) / 2.0, body.bottom() - 4.5, name) }
                    { for self.lines.iter().enumerate().map(row) }
                </g>
            </>
        }
    }
}

fn cache_area(label: Rect) -> Rect {
    Rect { x: label.right() - CACHE_WIDTH, width: CACHE_WIDTH, ..label }
}

fn cache(tiles: &[ValueTile], area: Rect) -> Html {
    let values =
        Rect::around(Point::new(area.centre().x, area.bottom() - 14.0), width(tiles, TILE) / 2.0, TILE / 2.0);
    html! { <><g class="plate">{ card(area, "cache") }</g>{ side_by_side(tiles, values) }</> }
}

/// The point of an area that is nearest to another point.
pub(super) fn nearest(area: Rect, to: Point) -> Point {
    Point::new(to.x.min(area.right()).max(area.x), to.y.min(area.bottom()).max(area.y))
}
