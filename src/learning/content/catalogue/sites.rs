//! Draws a cluster as a row of sites, from west to east. On a map this small, the nodes of one site would cover each other.

use std::f64::consts::TAU;

use netsplit_geometry::Rect;
use netsplit_scenario::model::{Coordinates, Scenario};
use netsplit_sim::ids::Endpoint;

use super::count;
use crate::drawings::props::card;
use crate::figures;
use crate::theatre::picture::Picture;
use crate::theatre::shape::{At, Shape, at, group, path, text};

/// In the proportions of a scene's cover.
const SIZE: (f64, f64) = (512.0, 200.0);
const MIDDLE: f64 = 100.0;
const GAP: f64 = 20.0;
/// Further clients of a site aren't drawn.
const MOST_CLIENTS: usize = 3;

#[derive(Default)]
struct Site<'a> {
    name: &'a str,
    place: Coordinates,
    nodes: usize,
    clients: Vec<&'a str>,
}

pub fn draw(scenario: &Scenario) -> Picture {
    let sites = sites(scenario);
    let column = (SIZE.0 - GAP) / sites.len() as f64;
    let middle = |index: usize| (GAP / 2.0 + column * (index as f64 + 0.5)).round();
    let mut shapes = Vec::new();
    for (index, site) in sites.iter().enumerate() {
        let (x, width) = (middle(index), (column - GAP).min(340.0).round());
        // The clients are on the left, and the nodes on the right.
        let shift = if site.nodes > 0 && !site.clients.is_empty() { width } else { 0.0 };
        let [left, right] = [x - 0.3 * shift, x + 0.18 * shift];
        shapes.extend(clients(&site.clients, left).into_iter().chain(nodes(site.nodes, right, width)));
        let labels = if site.name.is_empty() {
            vec![(left, count(site.clients.len(), "client")), (right, count(site.nodes, "node"))]
        } else {
            vec![(x, site.name.to_owned())]
        };
        shapes.extend(labels.into_iter().map(|(x, label)| text("site-name", (x, 182.0), label)));
        if let Some(next) = sites.get(index + 1) {
            let distance = format!("{:.0} km", site.place.distance_km(next.place));
            shapes.push(path("site-link", format!("M{} 42v-12H{}v12", x + 10.0, middle(index + 1) - 10.0)));
            shapes.push(text("who", ((x + column / 2.0).round(), 23.0), distance));
        }
    }
    Picture { size: SIZE, shapes }
}

/// The picture in words.
pub fn describe(scenario: &Scenario) -> String {
    let describe = |site: &Site<'_>| {
        let members = [(site.nodes, "node"), (site.clients.len(), "client")]
            .into_iter()
            .filter(|(number, _)| *number > 0);
        let members = members.map(|(number, noun)| count(number, noun)).collect::<Vec<_>>().join(" and ");
        if site.name.is_empty() { members } else { format!("{members} in {}", site.name) }
    };
    sites(scenario).iter().map(describe).collect::<Vec<_>>().join("; ")
}

/// The sites that are in use. A cluster without sites counts as one site without a name.
fn sites(scenario: &Scenario) -> Vec<Site<'_>> {
    let client = |member: Endpoint| Some(scenario.clients[member.client()?.index()].name.as_str());
    let all = scenario.site_ids().zip(&scenario.sites).map(|(id, site)| {
        let clients = scenario.members(id).into_iter().filter_map(client).collect();
        Site { name: &site.name, place: site.place, nodes: scenario.nodes_at(id).count(), clients }
    });
    let mut sites: Vec<_> = all.filter(|site| site.nodes + site.clients.len() > 0).collect();
    sites.sort_by(|a, b| a.place.longitude.total_cmp(&b.place.longitude));
    if sites.is_empty() {
        let clients = scenario.clients.iter().map(|client| client.name.as_str()).collect();
        sites.push(Site { nodes: scenario.nodes.len(), clients, ..Site::default() });
    }
    sites
}

/// One above the other.
fn clients(names: &[&str], x: f64) -> Vec<Shape> {
    let count = names.len().min(MOST_CLIENTS);
    let figure = |(index, name): (usize, &&str)| {
        let y = MIDDLE + 40.0 * (index as f64 - (count - 1) as f64 / 2.0);
        figures::face(name, index, at(x, y, if count == 1 { 0.75 } else { 0.43 }))
    };
    names.iter().take(count).enumerate().map(figure).collect()
}

/// In a ring.
fn nodes(count: usize, x: f64, width: f64) -> Vec<Shape> {
    let (radius, size) = match count {
        1 => (0.0, 62.0),
        2..=5 => (36.0, 30.0),
        _ => (42.0, 19.0),
    };
    let stretch = (width / 190.0).min(1.6);
    let place = |index: usize| {
        let angle = TAU * index as f64 / count as f64;
        ((x - stretch * radius * libm::cos(angle)).round(), (MIDDLE + radius * libm::sin(angle)).round())
    };
    let link = |index: usize| {
        let ((x1, y1), (x2, y2)) = (place(index), place(index + 1));
        path("site-link", format!("M{x1} {y1}L{x2} {y2}"))
    };
    let card = |index: usize| {
        let (area, (x, y)) =
            (Rect { x: -size / 2.0, y: -size / 2.0, width: size, height: size }, place(index));
        group("", At { x, y, ..At::default() }, vec![card::with_status(area, None, true)])
    };
    (0..count).filter(|_| count > 1).map(link).chain((0..count).map(card)).collect()
}
