//! The current step's picture on the map: the numbers of the steps so far, and either the votes of an election or the values
//! of a key.

use netsplit_content::faces::Mood;
use netsplit_sim::frame::Status;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::Endpoint;

use super::{Stepper, texts, values, votes};
use crate::describe;
use crate::explain::finding::step::{Fact, Step};
use crate::explain::story::Story;
use crate::map::Map;
use crate::map::health::{ReplicaState, Trouble, client_label};
use crate::map::layout::detail::Detail;
use crate::map::picture::MapPicture;
use crate::map::picture::election::{Ring, StepNumber};
use crate::state::geometry::{Point, Rect};

/// More numbers than this would crowd the map.
const MOST_NUMBERS: usize = 5;

/// Draws the tally that slow motion holds.
pub(crate) fn draw_held_tally(story: &Story, map: Map<'_>, picture: &mut MapPicture) {
    if let Some(round) = story.held_round(map.workspace).filter(|_| !picture.is_tiled && !map.run.is_watched)
    {
        votes::draw(map, round, picture);
    }
}

impl Stepper {
    pub(super) fn draw_step(&self, map: Map<'_>, picture: &mut MapPicture) {
        let Some((finding, index)) = self.current() else { return };
        let current = &finding.steps[index];
        let shows_key = values::draw(map, &self.values, &finding.steps[index..], picture);
        if map.run.session.now() == current.at && !picture.is_tiled && !shows_key {
            match current.round() {
                Some(round) => votes::draw(map, round, picture),
                None => point_out(map, current, picture),
            }
        }
        // An old term makes sense only beside the leader's.
        if picture.nodes.iter().any(|mark| mark.term.is_some()) {
            for mark in picture.nodes.iter_mut().filter(|mark| mark.leads) {
                mark.term = votes::term(map.run, mark.node);
            }
        }
        // Beside a watched key's values, the numbers would look like values too.
        let mut places = Vec::new();
        for step in
            finding.steps[..=index].iter().rev().take(MOST_NUMBERS).filter(|_| map.run.values.is_none())
        {
            let is_shown = |place: &[Endpoint; 2]| {
                place.iter().all(|end| {
                    let is_left_out = shows_key && picture.dimmed.contains(end);
                    map.is_drawn(*end) && !is_left_out && !(picture.hides_clients && end.client().is_some())
                })
            };
            let Some(place) = step.place.filter(|place| is_shown(place) && !places.contains(place)) else {
                continue;
            };
            places.push(place);
            let on_node = on_node(map, place, picture);
            let beside = area(map, place, picture);
            let (at, beside) = (
                on_node.unwrap_or(Point::new(beside.x - 8.0, beside.y + 8.0)),
                on_node.is_none().then_some(beside),
            );
            picture.steps.push(StepNumber { beside, at, number: step.number, is_fault: step.is_fault });
        }
    }
}

/// Makes the cards say what the step says.
fn point_out(map: Map<'_>, step: &Step, picture: &mut MapPicture) {
    let node = picture.nodes.iter_mut().find(|mark| Some(mark.node) == step.node());
    match (&step.fact, node) {
        (Fact::TimedOut { .. }, node) => {
            // It has already started its next timer.
            if let Some(mark) = node.filter(|mark| mark.shown.is_none()) {
                mark.ring =
                    Some(Ring { left: 0.0, ms: "0".to_owned(), is_candidate: false, covers_state: true });
                let line = if picture.detail == Detail::Cards { &mut mark.label } else { &mut mark.badge };
                texts::TIMED_OUT.clone_into(line);
            }
            votes::clear(picture);
        }
        (Fact::Lost(all), Some(mark)) if mark.shown.is_none() && mark.status == Status::Up => {
            let writes = all.iter().filter(|one| one.node == mark.node).count();
            (mark.state, mark.label, mark.ring) = (
                Some(ReplicaState::Diverged(writes)),
                if writes == 1 { texts::WRITE_LOST } else { texts::WRITES_LOST }.to_owned(),
                None,
            );
        }
        _ => {}
    }
    let (request, trouble) = (step.request().and_then(|op| map.run.operation(op)), step.detail.trouble);
    let is_shown =
        |one: &&Operation| map.run.values.is_none() && (trouble.is_some() || one.outcome.is_success());
    let Some(request) = request.filter(is_shown) else { return };
    for mark in &mut picture.clients {
        if mark.client != request.client {
            picture.dimmed.push(mark.client.into());
            continue;
        }
        let kind = describe::call_kind(request.call.kind());
        (mark.label, mark.portrait.mood) = match trouble {
            None => (texts::succeeded(kind), Mood::Glad),
            Some(Trouble::TimedOut(_)) => (texts::request_timed_out(kind), Mood::Sad),
            Some(Trouble::Refused(_)) => (texts::was_refused(kind), Mood::Sad),
            Some(trouble) => (client_label(map, mark.client, trouble), Mood::Startled),
        };
        (mark.trouble, mark.latency) = (trouble, Vec::new());
    }
}

/// The place for the number of a node that shares its card. Beside the card, it would seem to belong to the nearest node.
fn on_node(map: Map<'_>, [a, b]: [Endpoint; 2], picture: &MapPicture) -> Option<Point> {
    map.card_of(a).filter(|_| a == b && !map.is_its_site(a))?;
    let (mark, radius) = (picture.nodes.iter().find(|mark| a == mark.node.into())?, picture.detail.radius());
    Some(match map.tile_area(a) {
        Some(tile) => Point::new(tile.x + 4.0, tile.y + 4.0),
        None => mark.endpoint.at - ((radius + 14.0).min(mark.cell.side - 4.0), 0.8 * radius),
    })
}

/// A node or a client, or else the cross or the middle of a link.
fn area(map: Map<'_>, [a, b]: [Endpoint; 2], picture: &MapPicture) -> Rect {
    if a == b {
        return map.outline(a);
    }
    let joins = |ends: [Endpoint; 2]| map.is_with(ends[0], a) && map.is_with(ends[1], b);
    let links = picture.links.iter().filter(|link| joins([link.a, link.b]) || joins([link.b, link.a]));
    let cross = links.filter_map(|link| link.cross).next();
    Rect::around(cross.unwrap_or_else(|| map.curve(a, b).at(0.5)), 15.0, 15.0)
}
