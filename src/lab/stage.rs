//! The stage: nodes, clients and links in pixels. Messages are in [`crate::flights`], because they move all the time.

use netsplit_sim::frame::{ClientFrame, LinkFrame, NodeFrame, Status};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId};
use netsplit_sim::sorting::InOrder;

use crate::geometry::{Line, Margin, Point, Rect, Size, cross, place_labels};
use crate::plates::Plate;
use crate::run::Run;
use crate::shards::{ShardCopy, Split};
use crate::sides::land;
use crate::texts::runs as texts;
use crate::units;
use crate::versions::{Seen, last_seen};
use crate::words;

pub use crate::selection::Target;

pub const NODE_RADIUS: f64 = 27.0;
/// Half the diagonal of a client's diamond.
pub const CLIENT_RADIUS: f64 = 21.0;
/// The margin of the view that shows everything. It always has room for an endpoint with its badge, and below for the scale.
pub fn margin(size: Size) -> Margin {
    Margin {
        side: (size.width * 0.12).clamp(44.0, 90.0),
        top: (size.height * 0.12).clamp(56.0, 84.0),
        bottom: (size.height * 0.16).clamp(66.0, 96.0),
    }
}

const LETTER: f64 = 6.3;
const HALF_HEIGHT: f64 = 9.0;
/// The most blocks below a node, in two rows.
pub const BLOCKS: usize = 10;
pub const BLOCKS_IN_ROW: usize = 5;
/// The width of a block with its gap, and its height, in pixels.
pub const BLOCK: (f64, f64) = (17.0, 16.0);
const ARROWS: usize = 40;
/// With more links than this, only those of the selected endpoint have labels.
const LABELLED_LINKS: usize = 16;
/// The most values with a colour of their own around a node.
pub(crate) const COLOURED: usize = 6;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stage {
    pub size: Size,
    /// Whether nodes are small discs without words.
    pub crowded: bool,
    pub links: Vec<LinkMark>,
    pub nodes: Vec<NodeMark>,
    pub clients: Vec<ClientMark>,
    pub moves: Vec<MoveMark>,
    /// Why there is no leader; empty if there is one or none is needed.
    pub leaderless: String,
    /// Its length in pixels and in words.
    pub scale: (f64, String),
    pub swipe: Option<(Point, Point)>,
    /// Whether clients are drawn as people: at sites, and in a run from the theatre.
    pub has_people: bool,
    /// While the cluster is cut apart: pieces of the ground, each with the colour of its side.
    pub lands: Vec<(u8, Vec<Point>)>,
    /// The name of the site that fills the stage.
    pub inside: Option<String>,
    pub plates: Vec<Plate>,
    /// The map's upper left corner and its width, if there is one.
    pub map: Option<(Point, f64)>,
    pub has_shops: bool,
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
pub struct LinkMark {
    pub a: Endpoint,
    pub b: Endpoint,
    /// Such as `n1-n2`.
    pub id: String,
    pub from: Point,
    pub to: Point,
    pub cut: Cut,
    /// Whether it stands for all links to a site, and whether only some of those are cut.
    pub is_cable: bool,
    pub frayed: bool,
    pub label: Option<(Point, String)>,
    /// Whether it belongs to the endpoint that is dragged or selected.
    pub lit: bool,
    pub tab_stop: bool,
    pub spoken: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct EndpointMark {
    pub name: String,
    pub at: Point,
    /// The colour of its side, if it wears that.
    pub side: Option<u8>,
    pub selected: bool,
    pub moving: bool,
    pub tab_stop: bool,
    pub spoken: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeMark {
    pub node: NodeId,
    pub endpoint: EndpointMark,
    pub status: Status,
    /// The watched key, if there are others.
    pub key: Option<String>,
    pub value: String,
    /// Empty if the key was never written here, several for siblings and sets.
    pub hues: Vec<u8>,
    pub leads: bool,
    /// Such as `term 2` or `epoch 2`, if the protocol has them. There is none before the first election.
    pub term: Option<String>,
    pub badge: String,
    /// Including the message that is being served.
    pub queue: usize,
    pub blocks: Vec<ShardCopy>,
    pub more_blocks: usize,
    pub standing_by: bool,
    /// Whether it, or a shard that it holds, is pointed at.
    pub lit: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MoveMark {
    /// Such as `n1-n5`.
    pub id: String,
    pub from: Point,
    pub to: Point,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ClientMark {
    pub client: ClientId,
    pub endpoint: EndpointMark,
    pub saw: String,
    pub hue: Option<u8>,
    pub failed: bool,
    pub waiting: bool,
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

/// The stage, with the replicas of this key.
pub fn stage(run: &Run, watched: Key) -> Stage {
    let (frame, attention) = (&run.frame, &run.ground.attention);
    let sees_all = attention.eyes.is_none();
    let (scale_km, scale_pixels) = run.ground.view.scale_bar();
    let split = Split::of(frame, attention.pointed).filter(|_| sees_all);
    let crowded = run.is_crowded();
    let drawn = frame.nodes.iter().filter(|node| run.is_drawn(node.id.into()));
    let mut nodes: Vec<NodeMark> = drawn.map(|node| node_mark(run, watched, node)).collect();
    if let Some(split) = &split {
        nodes.iter_mut().for_each(|mark| add_copies(mark, split));
    }
    let mut plates = run.layout().plates.clone();
    for plate in &mut plates {
        let mut sides = run.session.scenario().nodes_at(plate.site).map(|node| run.side_of(node.into()));
        plate.side = sides.next().flatten().filter(|first| sides.all(|side| side == Some(*first)));
    }
    // No node knows that.
    let leaderless = frame.leaderless.filter(|_| sees_all);
    Stage {
        size: run.ground.size,
        crowded,
        links: links(run),
        nodes,
        moves: split.map_or_else(Vec::new, |split| move_marks(run, &split)),
        clients: frame
            .clients
            .iter()
            .filter(|client| run.is_drawn(client.id.into()))
            .map(|client| client_mark(run, watched, client))
            .collect(),
        lands: lands(run, &plates),
        plates,
        inside: run.ground.inside.map(|site| run.names.site(site).to_owned()),
        map: run.map(),
        has_people: run.is_theatre() || run.has_sites(),
        has_shops: run.has_shops(),
        leaderless: leaderless.map_or_else(String::new, |why| words::leaderless(why, &run.names)),
        scale: (scale_pixels, units::km(scale_km)),
        swipe: attention.swipe,
    }
}

/// Around each plate, or each node. There is none if the cut runs through a plate or a crowd.
fn lands(run: &Run, plates: &[Plate]) -> Vec<(u8, Vec<Point>)> {
    let loose = run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
    let loose = loose.filter(|node| run.plate_of(*node).is_none() && !run.is_crowded());
    let mut owners: Vec<_> =
        loose.filter_map(|node| Some((run.side_of(node)?, run.point_of(node)))).collect();
    owners.extend(plates.iter().filter_map(|plate| Some((plate.side?, plate.ground.centre))));
    if owners.iter().all(|(side, _)| *side == owners[0].0) {
        return Vec::new();
    }
    let all = || owners.iter().map(|(_, at)| *at);
    owners.iter().map(|(side, at)| (*side, land(*at, all(), run.ground.size))).collect()
}

fn add_copies(mark: &mut NodeMark, split: &Split<'_>) {
    let mut copies = split.copies(mark.node);
    let held: Vec<&str> = copies.iter().map(|copy| copy.label.as_str()).collect();
    if !held.is_empty() {
        mark.endpoint.spoken.push_str(&texts::holds_shards(held.join(", ")));
    }
    mark.standing_by = !split.map.nodes.contains(&mark.node);
    if mark.standing_by {
        mark.endpoint.spoken.push_str(texts::STANDS_BY);
        if mark.status == Status::Up {
            mark.badge = texts::STANDBY.to_owned();
        }
    }
    mark.lit = split.is_node_lit(mark.node);
    mark.more_blocks = copies.len().saturating_sub(BLOCKS);
    copies.truncate(BLOCKS);
    mark.blocks = copies;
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

fn links(run: &Run) -> Vec<LinkMark> {
    let (shown, chosen) = (shown_links(run), run.chosen_endpoint());
    // The one that Tab goes to may be out of sight.
    let ends = |link: &LinkFrame| (link.a, link.b);
    let stop = run.ground.attention.link_stop.filter(|stop| shown.iter().any(|link| ends(link) == *stop));
    let stop = stop.or(shown.first().map(ends));
    let mark = |link: &LinkFrame| {
        let (a, b) = (link.a, link.b);
        let km = run.km(link);
        let (length, delay) = (units::km(km), units::span(link.quality.floor(km)));
        let cut = Cut::of(run, link);
        let ([from, to], [one, other]) = (run.way(a, b, rim), run.end_names(a, b));
        let is_cable = run.is_cable(a, b);
        let torn = if is_cable && cut == Cut::No { run.cut_in(a, b).count() } else { 0 };
        let (label, state) = match cut {
            Cut::No if torn > 0 => {
                let some = texts::some_are_cut(torn, run.strands(a, b));
                (some.clone(), some)
            }
            Cut::No if is_cable => (format!("{delay}{}", texts::ONE_WAY), texts::LINK_IS_WHOLE.to_owned()),
            Cut::No => (format!("{length} · {delay}"), texts::LINK_IS_WHOLE.to_owned()),
            Cut::Both => (texts::LINK_CUT.to_owned(), texts::LINK_IS_CUT.to_owned()),
            Cut::Forward => one_way(one, other),
            Cut::Back => one_way(other, one),
        };
        LinkMark {
            a,
            b,
            id: run.names.link(a, b),
            from,
            to,
            cut,
            is_cable,
            frayed: torn > 0,
            label: Some((from.towards(to, 0.5), label)),
            lit: chosen.is_some_and(|endpoint| run.is_end(endpoint, link)),
            tab_stop: stop == Some((a, b)),
            spoken: texts::spoken_link(one, other, &length, &delay, &state),
        }
    };
    let mut marks: Vec<LinkMark> = shown.iter().map(mark).collect();
    if run.is_crowded() && !run.is_on_the_map() {
        marks.iter_mut().for_each(|mark| mark.label = None);
    } else {
        label(&mut marks, run);
    }
    marks
}

/// The label of a link that is cut one way, and its text for screen readers.
fn one_way(from: &str, to: &str) -> (String, String) {
    (texts::cut_one_way(from, to), texts::spoken_cut_one_way(from, to))
}

fn rim(run: &Run, endpoint: Endpoint) -> f64 {
    run.radius_of(endpoint) + if endpoint.node().is_some() { 3.0 } else { -3.0 }
}

/// Finds places for the labels, first for links of the selected endpoint, then for links between nodes. If a label has no
/// room, the delay alone may fit.
fn label(marks: &mut [LinkMark], run: &Run) {
    let crowded = marks.len() > LABELLED_LINKS;
    let mut order: Vec<usize> = (0..marks.len()).filter(|&i| marks[i].lit || !crowded).collect();
    order
        .put_in_order_by_key(|&i| (!marks[i].lit, marks[i].cut == Cut::No, marks[i].b.client().is_some(), i));
    let is_moving = run.ground.attention.moving.is_some();
    let mut texts: Vec<Option<String>> =
        marks.iter_mut().map(|mark| mark.label.take().map(|(_, text)| text)).collect();
    let mut taken = obstacles(run);
    let ways: Vec<(Point, Point)> = marks.iter().map(|mark| (mark.from, mark.to)).collect();
    for short in [false, true] {
        let todo: Vec<usize> = order.iter().copied().filter(|&i| texts[i].is_some()).collect();
        if short {
            for &i in &todo {
                let delay = |text: String| {
                    Some(text.strip_suffix(texts::ONE_WAY).or(text.split(" · ").nth(1))?.to_owned())
                };
                texts[i] = texts[i].take().and_then(delay);
            }
        }
        let line = |&i: &usize| Line {
            from: marks[i].from,
            to: marks[i].to,
            half_width: half_width(texts[i].as_deref().unwrap_or_default()),
            half_height: HALF_HEIGHT,
            must: marks[i].lit && is_moving
                || marks[i].frayed
                || marks[i].is_cable && marks[i].cut != Cut::No,
        };
        let lines: Vec<Line> = todo.iter().map(line).collect();
        for (&i, place) in todo.iter().zip(place_labels(&lines, &ways, &taken, run.ground.size)) {
            let Some(at) = place else { continue };
            if let Some(text) = texts[i].take() {
                taken.push(Rect::around(at, half_width(&text), HALF_HEIGHT));
                marks[i].label = Some((at, text));
            }
        }
    }
}

fn half_width(text: &str) -> f64 {
    text.chars().count() as f64 * LETTER / 2.0 + 3.0
}

/// The endpoints with their badges, which labels may not cover.
fn obstacles(run: &Run) -> Vec<Rect> {
    let nodes = run.frame.nodes.iter().filter(|node| run.plate_of(node.id.into()).is_none()).map(|node| {
        let at = run.point_of(node.id.into());
        // The circle, and about two lines of badge below it.
        let above =
            if node.replica.term.is_some() || node.replica.leads || run.is_theatre() { 12.0 } else { 0.0 };
        // And the blocks of its shards below that.
        let copies = node.replica.sharding.as_ref().map_or(0, |view| view.copies.len().min(BLOCKS));
        let below = copies.div_ceil(BLOCKS_IN_ROW) as f64 * BLOCK.1;
        let wide = (copies.min(BLOCKS_IN_ROW) as f64 * BLOCK.0 / 2.0).max(NODE_RADIUS + 9.0);
        let middle = Point::new(at.x, at.y + 9.0 + (below - above) / 2.0);
        Rect::around(middle, wide, NODE_RADIUS + 14.0 + (above + below) / 2.0)
    });
    let clients = run.frame.clients.iter().map(|client| {
        let at = run.point_of(client.id.into());
        Rect::around(Point::new(at.x, at.y + 8.0), CLIENT_RADIUS + 8.0, CLIENT_RADIUS + 10.0)
    });
    nodes.chain(clients).chain(run.layout().plates.iter().map(|plate| plate.ground)).collect()
}

fn endpoint_mark(run: &Run, endpoint: Endpoint, spoken: String) -> EndpointMark {
    let attention = &run.ground.attention;
    EndpointMark {
        name: run.names.endpoint(endpoint).to_owned(),
        at: run.point_of(endpoint),
        side: run.worn_side(endpoint),
        selected: run.selected_endpoint() == Some(endpoint),
        moving: attention.moving.is_some_and(|(moving, _)| moving == endpoint),
        tab_stop: attention.endpoint_stop == Some(endpoint),
        spoken,
    }
}

fn node_mark(run: &Run, watched: Key, node: &NodeFrame) -> NodeMark {
    let name = run.names.node(node.id);
    let mark = |spoken| NodeMark {
        node: node.id,
        endpoint: endpoint_mark(run, node.id.into(), spoken),
        status: Status::Up,
        key: (run.session.scenario().keys > 1 || run.is_theatre()).then(|| run.shown_key(watched)),
        value: String::new(),
        hues: Vec::new(),
        leads: false,
        term: None,
        badge: String::new(),
        queue: 0,
        blocks: Vec::new(),
        more_blocks: 0,
        standing_by: false,
        lit: false,
    };
    if run.ground.attention.hides(node.id.into()) {
        let (value, badge) = ("?".to_owned(), texts::OUT_OF_SIGHT.to_owned());
        return NodeMark { key: None, value, badge, ..mark(texts::spoken_out_of_sight(name)) };
    }
    let held: Vec<_> = node.replica.keys.iter().filter(|held| held.key == watched).collect();
    let values: Vec<_> = held.iter().map(|held| held.value).collect();
    let key = words::key(watched);
    let (value, holds) = match values.as_slice() {
        _ if run.is_theatre() => {
            let holder = run.holder(held.last().map(|held| held.op));
            let says = texts::is_value(run.shown_key(watched), &holder);
            (holder, says)
        }
        [] => (units::NO_SAMPLE.to_owned(), texts::no_value(&key)),
        [one] => {
            let value = words::held(run.session.machine().history(), watched, *one);
            (value.clone(), texts::is_value(&key, &value))
        }
        several => {
            let count = several.len();
            (texts::several_values(count), texts::has_values(&key, count, words::values(several)))
        }
    };
    let state = match node.status {
        Status::Up if run.ground.attention.guided || run.has_shops() => "",
        Status::Up => node.replica.role,
        Status::Down => texts::CRASHED,
        Status::Paused => texts::PAUSED,
    };
    let lies = if node.lie.is_some() { texts::AND_LIES } else { "" };
    let badge = format!("{state}{lies}{}", if node.slow > 1 { texts::AND_SLOW } else { "" });
    let waiting = match node.queue {
        0 => String::new(),
        queue => texts::in_line(queue),
    };
    // A crashed node may still have this on its disk, but it leads nobody.
    let leads = node.replica.leads && node.status != Status::Down;
    let leading = if leads { texts::AND_LEADS } else { "" };
    let term = node.replica.term.map_or_else(String::new, |term| format!(", {}", run.term_words(term)));
    let spoken = texts::spoken_node(name, &badge, leading, &term, &holds, &waiting);
    NodeMark {
        status: node.status,
        value,
        hues: held.iter().take(COLOURED).map(|held| run.versions.hue(held.op)).collect(),
        leads,
        term: node.replica.term.filter(|term| *term > 0).map(|term| run.term_words(term)),
        badge,
        queue: node.queue,
        ..mark(spoken)
    }
}

fn client_mark(run: &Run, watched: Key, client: &ClientFrame) -> ClientMark {
    let (history, name) = (run.session.machine().history(), run.names.client(client.id));
    let hidden = run.ground.attention.hides(client.id.into());
    let seen = if hidden { Seen::Nothing } else { last_seen(history, client.id, watched) };
    let waiting = client.pending > 0 && !hidden;
    let saw = match seen {
        Seen::Nothing => String::new(),
        seen if run.is_theatre() && seen.is_certain() => run.told(seen).to_owned(),
        Seen::Empty => texts::READ_NOTHING.to_owned(),
        Seen::Read(value) => texts::read(words::held(history, watched, value)),
        Seen::Several(found) => match history.values(found) {
            few if few.len() <= 2 => texts::read(words::values(few)),
            many => texts::read_values(many.len()),
        },
        Seen::Wrote(value) => texts::wrote(words::value(value)),
        Seen::Changed(kind) => texts::done(words::call_kind(kind)),
        Seen::Refused => texts::REFUSED.to_owned(),
        Seen::Unanswered => texts::NO_ANSWER.to_owned(),
    };
    let value = seen.value(history);
    let hue = match run.cast().get(client.id.index()) {
        Some(own) => Some(*own),
        None => value.and_then(|value| run.versions.writer(watched, value)).map(|op| run.versions.hue(op)),
    };
    let last = if saw.is_empty() { String::new() } else { texts::last(&saw) };
    let waits = if waiting { texts::AND_WAITS } else { "" };
    let spoken = texts::spoken_client(name, run.names.node(client.home), &last, waits);
    let endpoint = endpoint_mark(run, client.id.into(), spoken);
    ClientMark {
        client: client.id,
        endpoint,
        saw,
        hue,
        failed: matches!(seen, Seen::Refused | Seen::Unanswered),
        waiting,
    }
}

pub fn crossed(stage: &Stage, from: Point, to: Point) -> Vec<(Endpoint, Endpoint)> {
    let crosses = |link: &&LinkMark| cross(link.from, link.to, from, to);
    let whole = stage.links.iter().filter(|link| link.cut != Cut::Both);
    whole.filter(crosses).map(|link| (link.a, link.b)).collect()
}

#[cfg(test)]
mod tests;
