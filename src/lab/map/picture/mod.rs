//! The stage: nodes, clients and links in pixels. Messages are in [`crate::map::flights`], because they move all the time.

mod endpoints;
mod lands;
mod links;
mod texts;

use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::{Endpoint, Key, NodeId};

use crate::describe;
use crate::geometry::{Point, Size};
use crate::map::layout::detail::Detail;
use crate::map::layout::plates::Plate;
use crate::run::Run;
use crate::run::projection::on_the_map;
use crate::sharding::Split;
use crate::units;

pub use crate::map::layout::detail::{BLOCK, CLIENT_RADIUS, NODE_RADIUS};
pub use crate::run::selection::Target;
pub use endpoints::{ClientMark, EndpointMark, Housing, NodeMark, joined};
use endpoints::{Marks, add_copies};
pub use lands::Lands;
pub use links::{LABELLED_LINKS, LimitMark, LinkMark};

/// The most blocks below a node.
pub const BLOCKS: usize = 10;
const ARROWS: usize = 40;
/// A ghost nearer than this would lie under what was dragged.
const GHOST_APART: f64 = 75.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    pub size: Size,
    pub detail: Detail,
    pub links: Vec<LinkMark>,
    pub nodes: Vec<NodeMark>,
    pub clients: Vec<ClientMark>,
    pub moves: Vec<MoveMark>,
    pub keys: Option<crate::map::keys::KeysOverlay>,
    /// Why there is no leader; empty if there is one or none is needed.
    pub leaderless: String,
    /// Its length in pixels and in words.
    pub scale: (f64, String),
    pub swipe: Option<(Point, Point)>,
    pub lands: Lands,
    /// The name of the site that fills the stage.
    pub inside: Option<String>,
    pub plates: Vec<Plate>,
    /// The map's upper left corner and its width, if there is one.
    pub map: Option<(Point, f64)>,
    pub has_shops: bool,
    pub is_sharded: bool,
    pub ghost: Option<Ghost>,
    /// A line at the bottom of the map during a drag; otherwise empty.
    pub hint: &'static str,
}

/// Where a node, a client or a site was before it was dragged.
#[derive(Clone, Debug, PartialEq)]
pub struct Ghost {
    pub from: Point,
    pub to: Point,
    pub label: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    No,
    Both,
    /// From the lower end to the higher.
    Forward,
    /// From the higher end to the lower.
    Back,
}

impl Cut {
    /// No node sees that its links are cut.
    pub(crate) fn of(run: &Run, link: &LinkFrame) -> Self {
        match (link.cut_forward, link.cut_back) {
            _ if run.ground.attention.eyes.is_some() => Self::No,
            (false, false) => Self::No,
            (true, true) => Self::Both,
            (true, false) => Self::Forward,
            (false, true) => Self::Back,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct MoveMark {
    /// Such as `n1-n5`.
    pub id: String,
    pub from: Point,
    pub to: Point,
}

/// The links that are drawn: all between nodes, and one from each client to its node. In a crowd only those of the chosen
/// endpoint.
pub(crate) fn shown_links(run: &Run) -> Vec<LinkFrame> {
    let is_shown = |link: &LinkFrame| match (link.a.node(), link.b.client()) {
        (Some(node), Some(client)) => {
            run.is_on_stage(client)
                && run.frame.clients.get(client.index()).is_some_and(|one| one.home == node)
        }
        _ => true,
    };
    if run.has_sites() {
        return run.cables();
    }
    if run.is_crowded() {
        let links = run.chosen_endpoint().map_or_else(Vec::new, |endpoint| run.links_of(endpoint));
        return links.into_iter().filter(is_shown).collect();
    }
    run.frame.links.iter().copied().filter(is_shown).collect()
}

/// `conceals`: the audience is still predicting the result, so states and latencies stay hidden.
pub fn stage(run: &Run, watched: Key, conceals: bool) -> Stage {
    let (frame, attention) = (&run.frame, &run.ground.attention);
    let sees_all = attention.eyes.is_none();
    let (scale_km, scale_pixels) = run.ground.view.scale_bar();
    let split = Split::of(frame, attention.pointed).filter(|_| sees_all);
    let marks = Marks::new(run, watched, conceals);
    let drawn = frame.nodes.iter().filter(|node| run.is_drawn(node.id.into()));
    let mut nodes: Vec<NodeMark> = drawn.map(|node| marks.node(node)).collect();
    if let Some(split) = &split {
        nodes.iter_mut().for_each(|mark| add_copies(mark, split));
    }
    let clients = frame.clients.iter().filter(|client| run.is_drawn(client.id.into()));
    let mut plates = run.layout().plates.clone();
    for plate in &mut plates {
        let mut sides = run.session.scenario().nodes_at(plate.site).map(|node| run.side_of(node.into()));
        plate.side = sides.next().flatten().filter(|first| sides.all(|side| side == Some(*first)));
    }
    let dragged_site = run.drag().and_then(|drag| drag.site).map(|(site, _)| site);
    let moves_clients =
        dragged_site.is_some() && frame.clients.iter().any(|one| run.site_of(one.id.into()) == dragged_site);
    // No node knows that.
    let leaderless = frame.leaderless.filter(|_| sees_all);
    Stage {
        size: run.ground.size,
        detail: run.detail(),
        keys: None,
        // In a guided run the limiting round trip would give away the answer.
        links: links::links(run, !conceals && !attention.guided),
        nodes,
        moves: split.map_or_else(Vec::new, |split| move_marks(run, &split)),
        clients: clients.map(|client| marks.client(client)).collect(),
        lands: lands::lands(run, &plates),
        plates,
        inside: run.ground.inside.map(|site| run.names.site(site).to_owned()),
        map: run.map(),
        has_shops: run.has_shops(),
        is_sharded: run.session.is_sharded(),
        leaderless: leaderless.map_or_else(String::new, |why| describe::leaderless(why, &run.names)),
        scale: (scale_pixels, units::km(scale_km)),
        swipe: attention.swipe,
        ghost: ghost(run),
        hint: if moves_clients { texts::CLIENTS_MOVE_TOO } else { "" },
    }
}

fn ghost(run: &Run) -> Option<Ghost> {
    let drag = run.recent_drag().filter(|drag| drag.site.is_some() == run.is_on_the_map())?;
    let (place, label) = match drag.site {
        Some((site, old)) => (on_the_map(old), texts::was(run.site_title(site, old))),
        None => (drag.origin, texts::was_here(run.names.endpoint(drag.endpoint))),
    };
    let (from, to) = (run.ground.view.point(place), run.point_of(drag.endpoint));
    (from.distance(to) > GHOST_APART).then_some(Ghost { from, to, label })
}

fn move_marks(run: &Run, split: &Split<'_>) -> Vec<MoveMark> {
    let mark = |(from, to): (NodeId, NodeId)| {
        let (begin, end) = (run.point_of(from.into()), run.point_of(to.into()));
        MoveMark {
            id: format!("{}-{}", run.names.node(from), run.names.node(to)),
            from: begin.step(end, run.radius_of(from.into()) + 8.0),
            to: end.step(begin, run.radius_of(to.into()) + 12.0),
        }
    };
    split.arrows().into_iter().take(ARROWS).map(mark).collect()
}

pub fn crossed(stage: &Stage, from: Point, to: Point) -> Vec<(Endpoint, Endpoint)> {
    let crosses = |link: &&LinkMark| link.curve.crosses(from, to);
    let whole = stage.links.iter().filter(|link| link.cut != Cut::Both);
    whole.filter(crosses).map(|link| (link.a, link.b)).collect()
}

#[cfg(test)]
mod tests;
