//! Tags for the faults that a node's disc or a link's line doesn't show: clocks, disks, slowness, Byzantine nodes, unreliable
//! links and single messages. Crashes, pauses and cuts are part of the node's or the link's own mark.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::time::{Span, Time};

use super::links::{covered, obstacles};
use super::{MapPicture, texts};
use crate::map::Map;
use crate::map::layout::detail::text_width;
use crate::state::geometry::{Point, Rect};
use crate::state::run::Run;
use crate::state::run::causes::labels::clock_offset;
use crate::units;

pub const TAG_FONT_SIZE: f64 = 14.0;
/// The height of a tag, and the width of its icon.
pub const TAG_HEIGHT: f64 = 22.0;
/// With more tags than this, they show only their icons.
const WITH_WORDS: usize = 6;
const MOST_TAGS: usize = 40;
/// Only this many of the latest dropped, duplicated or delayed messages have a tag.
const MESSAGES: usize = 3;
/// Each pixel by which a tag is further away than `NEAR` is as bad as covering this many square pixels.
const DETOUR_COST: f64 = 40.0;
const NEAR: f64 = 40.0;
/// How long an event keeps its tag in a run whose meters have no fixed time axis.
const REMEMBERED: Span = Span::from_s(10);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Clock,
    Disk,
    Slow,
    Byzantine,
    /// Messages are lost, duplicated, reordered or delayed.
    Network,
    /// A level's goal is missed in a test that isn't on the map.
    Goal,
    /// An assignment doesn't allow moving the node.
    Fixed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FaultTag {
    pub kind: FaultKind,
    /// Such as `clock 300 ms behind`.
    pub text: String,
    /// The name of the node or the link. Empty for the whole network.
    pub on: String,
    pub area: Rect,
    /// The point on its node or link that a line joins it to.
    pub anchor: Option<Point>,
    pub has_words: bool,
}

impl FaultTag {
    /// Uses the first wording that fits on the map.
    pub(crate) fn missed_goal(
        map: Map<'_>,
        picture: &MapPicture,
        node: Option<NodeId>,
        wordings: [String; 2],
    ) -> Option<Self> {
        let text = wordings.into_iter().find(|text| width_with(text) < picture.size.width)?;
        let mut taken = obstacles(map);
        taken.extend(picture.faults.iter().map(|tag| tag.area));
        for link in &picture.links {
            let label = link
                .label
                .as_ref()
                .map(|(at, text)| Rect::around(*at, text_width(text, TAG_FONT_SIZE) / 2.0, TAG_HEIGHT / 2.0));
            taken.extend(link.limit.as_ref().and_then(|limit| limit.area).or(label));
        }
        let place: Place = node.map(|node| [node.into(); 2]);
        let (area, anchor) = position(map, place, width_with(&text) / 2.0, &taken);
        let on = node.map_or("", |node| map.run.names.endpoint(node.into())).to_owned();
        Some(Self { kind: FaultKind::Goal, text, on, area, anchor, has_words: true })
    }

    /// An icon on the rim of the node's disc.
    pub(crate) fn padlock(map: Map<'_>, node: NodeId) -> Self {
        let (at, radius, half) = (map.point_of(node.into()), map.radius_of(node.into()), TAG_HEIGHT / 2.0);
        let area = Rect::around(Point::new(at.x + radius + 2.0, at.y + 0.4 * radius), half, half);
        let on = map.run.names.endpoint(node.into()).to_owned();
        Self { kind: FaultKind::Fixed, text: String::new(), on, area, anchor: None, has_words: false }
    }
}

fn width_with(text: &str) -> f64 {
    TAG_HEIGHT + text_width(text, TAG_FONT_SIZE) + 10.0
}

/// A node twice, the ends of a link, or `None` for the whole network.
type Place = Option<[Endpoint; 2]>;

/// A wiped disk or a dropped message keeps its tag while the meters show its flag.
fn remembered_since(run: &Run) -> Time {
    Time(run.session.now().0.saturating_sub(run.axis_span.unwrap_or(REMEMBERED).0))
}

/// The faults of one node.
pub(super) fn of_node(run: &Run, node: &NodeFrame) -> Vec<(FaultKind, String)> {
    let mut faults = Vec::new();
    if node.clock_drift_ppm != 0 {
        faults.push((FaultKind::Clock, texts::drifting_clock(clock_offset(node.clock_ahead_ns))));
    } else if node.clock_ahead_ns != 0 {
        faults.push((FaultKind::Clock, texts::skewed_clock(clock_offset(node.clock_ahead_ns))));
    }
    faults.extend(lost_data(run, node).map(|text| (FaultKind::Disk, text.to_owned())));
    faults.extend((node.slow > 1).then(|| (FaultKind::Slow, texts::slower(node.slow))));
    faults.extend(
        (node.disk_delay.0 > 0).then(|| (FaultKind::Slow, texts::slow_disk(units::span(node.disk_delay)))),
    );
    faults.extend(node.lie.map(|_| (FaultKind::Byzantine, texts::BYZANTINE.to_owned())));
    faults
}

/// What the node's latest crash destroyed, while the node is down and for a while afterwards.
fn lost_data(run: &Run, node: &NodeFrame) -> Option<&'static str> {
    let played = run.session.played_scenario();
    let (script, since) = (&played.script, remembered_since(run));
    let mut is_down = node.status == Status::Down;
    for step in script[..script.partition_point(|step| step.at <= run.session.now())].iter().rev() {
        match step.action {
            _ if step.at < since && !is_down => break,
            StepAction::Do(Action::Wipe(of)) if of == node.id => return Some(texts::DISK_WIPED),
            StepAction::Do(Action::Crash(of) | Action::CrashUnsynced(of))
                if of == node.id && !run.session.cluster().is_persistent(of) =>
            {
                return Some(texts::DATA_LOST);
            }
            StepAction::Do(Action::CrashUnsynced(of)) if of == node.id => return Some(texts::UNFLUSHED_LOST),
            StepAction::Do(Action::Restart(of)) if of == node.id => is_down = false,
            _ => {}
        }
    }
    None
}

/// The ways in which links are worse than `usual`. Delay counts from the `first` quality, since it is also part of a topology.
fn impairments(quality: &LinkQuality, usual: &LinkQuality, first: &LinkQuality) -> Option<String> {
    let fraction =
        |now: f64, usual: f64, what| (now > usual).then(|| texts::impaired(units::percent(now), what));
    let delay = quality.base.0.saturating_sub(first.base.0.max(usual.base.0));
    let parts = [
        fraction(quality.loss, usual.loss, texts::LOSS),
        fraction(quality.duplicate, usual.duplicate, texts::DUPLICATED),
        fraction(quality.reorder, usual.reorder, texts::REORDERED),
        (delay > 0).then(|| texts::extra_delay(units::span(Span(delay)))),
    ];
    Some(parts.into_iter().flatten().collect::<Vec<_>>().join(", ")).filter(|text| !text.is_empty())
}

fn of_network(map: Map<'_>) -> Vec<(Place, String)> {
    let (run, setup) = (map.run, map.run.session.setup());
    let script = &run.session.scenario().script;
    let past = &script[..script.partition_point(|step| step.at <= run.session.now())];
    let network = past.iter().fold(setup.network, |network, step| match &step.action {
        StepAction::SetNetwork { quality } => quality.over(&network),
        _ => network,
    });
    let everywhere = impairments(&network, &LinkQuality::default(), &setup.network);
    let mut faults: Vec<(Place, String)> =
        everywhere.map(|text| (None, texts::all_links(text))).into_iter().collect();
    for link in run.frame.links.iter().filter(|link| link.quality != network).take(MOST_TAGS) {
        let own = setup.links.iter().find(|own| [(own.a, own.b), (own.b, own.a)].contains(&(link.a, link.b)));
        // The links between two sites are drawn as one line.
        let is_tagged = faults.iter().filter_map(|(place, _)| *place).any(|[a, b]| {
            map.is_with(a, link.a) && map.is_with(b, link.b)
                || map.is_with(a, link.b) && map.is_with(b, link.a)
        });
        let text = impairments(&link.quality, &network, own.map_or(&setup.network, |own| &own.quality));
        faults.extend(text.filter(|_| !is_tagged).map(|text| (Some([link.a, link.b]), text)));
    }
    let recent = past.iter().rev().take_while(|step| step.at >= remembered_since(run));
    let messages = recent.filter_map(|step| {
        let what = match step.action {
            StepAction::Do(Action::DropMessage(_)) => texts::DROPPED,
            StepAction::Do(Action::DuplicateMessage(_)) => texts::DUPLICATED,
            StepAction::Do(Action::HoldMessage(_)) => texts::DELAYED,
            _ => return None,
        };
        Some((step, what))
    });
    for (step, what) in messages.take(MESSAGES) {
        faults.extend(run.message_of(step).map(|(kind, ends)| (Some(ends), texts::message_was(kind, what))));
    }
    faults
}

pub(super) fn tags(map: Map<'_>) -> Vec<FaultTag> {
    // No node knows that its own clock is wrong, or which messages were lost.
    if map.run.viewpoint.is_some() {
        return Vec::new();
    }
    let mut faults: Vec<(Place, FaultKind, String)> = Vec::new();
    for node in &map.run.frame.nodes {
        let place = Some([node.id.into(); 2]);
        faults.extend(of_node(map.run, node).into_iter().map(|(kind, text)| (place, kind, text)));
    }
    faults.extend(of_network(map).into_iter().map(|(place, text)| (place, FaultKind::Network, text)));
    faults.retain(|(place, ..)| place.is_none_or(|ends| ends.into_iter().all(|end| map.is_drawn(end))));
    faults.truncate(MOST_TAGS);
    if faults.is_empty() {
        return Vec::new();
    }
    let (is_few, mut taken) = (faults.len() <= WITH_WORDS, obstacles(map));
    let tag = |(place, kind, text): (Place, FaultKind, String)| {
        let has_words = is_few || place.is_none();
        let width = if has_words { width_with(&text) } else { TAG_HEIGHT };
        let (area, anchor) = position(map, place, width / 2.0, &taken);
        taken.push(area);
        let on = match place {
            Some([a, b]) if a == b => map.run.names.endpoint(a).to_owned(),
            Some([a, b]) => map.run.names.link(a, b),
            None => String::new(),
        };
        FaultTag { kind, text, on, area, anchor, has_words }
    };
    faults.into_iter().map(tag).collect()
}

/// The nearest spot that covers nothing, or else a near one that covers little. Also returns the tag's anchor.
fn position(map: Map<'_>, place: Place, half_width: f64, taken: &[Rect]) -> (Rect, Option<Point>) {
    let (size, half_height) = (map.state.size, TAG_HEIGHT / 2.0);
    let dot = |at| Rect::around(at, 0.0, 0.0);
    let (around, target) = match place {
        Some([a, b]) if a == b => {
            let (card, radius) = (map.card_of(a).and_then(|site| map.card(site)), map.radius_of(a));
            let around = card.unwrap_or_else(|| map.footprint(a));
            // On a shared card, the line has to show which node is meant.
            let is_alone = map.is_its_site(a) || map.has_card(a);
            let own = map.tile_area(a).unwrap_or_else(|| Rect::around(map.point_of(a), radius, radius));
            (around, if is_alone { around } else { own })
        }
        Some([a, b]) => (dot(map.curve(a, b).at(0.4)), dot(map.curve(a, b).at(0.4))),
        None => (dot(Point::new(size.width / 2.0, 0.0)), Rect::default()),
    };
    let mut best = (f64::MAX, Rect::default());
    for gap in [3.0, 28.0, 55.0, 90.0] {
        let (x, y) = (around.half_width() + half_width + gap, around.half_height() + half_height + gap);
        let sides = [(0.0, -y), (x, 0.0), (-x, 0.0), (0.0, y), (x, -y), (-x, -y), (x, y), (-x, y)];
        // A tag is wider than a card, so it may have to slide a little to clear the next card.
        let slid = [(x / 6.0, -y), (-x / 6.0, -y), (x / 6.0, y), (-x / 6.0, y)];
        let beside = [-0.7, -0.35, 0.35, 0.7].map(|share| [(x, share * y), (-x, share * y)]);
        for &(x, y) in sides.iter().chain(&slid).chain(beside.as_flattened()) {
            let within = |at: f64, half: f64, whole: f64| at.min(whole - half - 2.0).max(half + 2.0);
            let centre = Point::new(
                within(around.centre().x + x, half_width, size.width),
                within(around.centre().y + y, half_height, size.height),
            );
            let area = Rect::around(centre, half_width, half_height);
            let detour = area.distance(around.edge(centre)) - NEAR;
            let cost = covered(&area, taken) + detour.max(0.0) * DETOUR_COST;
            if cost < best.0 {
                best = (cost, area);
            }
        }
    }
    (best.1, place.map(|_| target.edge(best.1.centre())))
}
