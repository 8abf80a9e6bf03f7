//! The segments of the bar: the labels that fit their widths, and the keys that are moving out of them.

use netsplit_scenario::describe::units;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::{Move, ShardState};

use super::{NARROW, Source, Span, texts};
use crate::health::Condition;
use crate::names::{COLOURS, Colour, key_range};
use crate::tile::label::text_width;

/// Neighbours that are narrower than this are drawn as one segment.
const NARROWEST: f64 = 4.0;
const LABEL_SIZE: f64 = 26.0;
const SMALL_LABEL_SIZE: f64 = 16.0;
const DETAIL_SIZE: f64 = 16.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    pub x: f64,
    pub width: f64,
    /// `None` if it represents several shards.
    pub identity: Option<Identity>,
    /// `None` draws it in grey.
    pub colour: Option<Colour>,
    /// The worst condition of its shards.
    pub condition: Condition,
    /// Its letter, after a sign if it is failing.
    pub full_label: String,
    /// The label that is drawn. It is empty if it doesn't fit.
    pub label: String,
    pub is_label_small: bool,
    /// Its range, its number of keys or its destination, if that fits.
    pub detail: String,
    pub is_lit: bool,
    pub is_selected: bool,
    pub is_dimmed: bool,
    pub transfer: Option<Transfer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Identity {
    pub label: String,
    pub first: Key,
    pub keys: u32,
    /// The names of its nodes.
    pub owners: String,
    /// How many of its replicas are running and have its data: `all`, `some` or `none`.
    pub reach: &'static str,
}

/// The keys of a segment that are being copied to other nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Transfer {
    pub x: f64,
    pub width: f64,
    pub keys: u32,
    /// From 0 to 1.
    pub progress: f64,
    /// The names of the nodes that receive them.
    pub to: String,
}

pub(super) fn of(source: &Source<'_>, spans: &[Span<'_>], order: &[Key]) -> Vec<Segment> {
    let mut segments: Vec<Segment> = Vec::new();
    for span in spans {
        let next = segment(source, span, order);
        match segments.last_mut() {
            Some(last) if last.width < NARROWEST && next.width < NARROWEST => last.absorb(next),
            _ => segments.push(next),
        }
    }
    segments
}

fn segment(source: &Source<'_>, span: &Span<'_>, order: &[Key]) -> Segment {
    let (Source { shards, .. }, shard) = (source, span.shard);
    let (x, width) = (source.x(span.start as f64), source.x((span.end - span.start) as f64));
    let condition = source.health.condition(shard.place);
    let is_followed = source.spotlight.map(|lit| lit.contains(&shard.place));
    // A query over all shards would otherwise colour every segment.
    let is_alone = is_followed == Some(true) && source.spotlight.is_some_and(|lit| lit.len() == 1);
    let is_lit = shards.is_lit(shard) || is_alone;
    let is_plain = shard.colour.is_muted && !is_lit && condition == Condition::Working;
    let full_label = match condition {
        Condition::Unavailable => ["× ", &shard.label].concat(),
        Condition::Partial => ["! ", &shard.label].concat(),
        Condition::Working | Condition::AtRisk => shard.label.clone(),
    };
    let is_label_small = shard.colour.is_muted || text_width(&full_label, LABEL_SIZE) + 8.0 > width;
    let label_width = text_width(&full_label, if is_label_small { SMALL_LABEL_SIZE } else { LABEL_SIZE });
    let transfer = transfer(source, span, order);
    let detail = match &transfer {
        Some(Transfer { keys, to, .. }) if *keys < shard.keys => {
            texts::some_moving_to(units::count((*keys).into(), "key"), to)
        }
        Some(transfer) => texts::moving_to(&transfer.to),
        None if shards.shards.len() > COLOURS && !is_lit => String::new(),
        None if !source.has_ranges => units::count(shard.keys.into(), "key"),
        None if source.width < NARROW => String::new(),
        None => key_range(Key(span.start as u32), Key(span.end as u32 - 1)),
    };
    let fits = |length: f64| !is_plain && length + 4.0 <= width;
    Segment {
        x,
        width,
        identity: Some(identity(source, span)),
        colour: (!is_plain).then_some(shard.colour),
        condition,
        label: if fits(label_width) { full_label.clone() } else { String::new() },
        full_label,
        is_label_small,
        detail: if fits(label_width + 8.0 + text_width(&detail, DETAIL_SIZE)) {
            detail
        } else {
            String::new()
        },
        is_lit,
        is_selected: shards.is_chosen(shard),
        is_dimmed: is_followed == Some(false),
        transfer,
    }
}

impl Segment {
    fn absorb(&mut self, next: Self) {
        if (next.is_lit, next.condition) > (self.is_lit, self.condition) {
            (self.colour, self.full_label) = (next.colour, next.full_label);
        }
        self.width += next.width;
        self.identity = None;
        self.condition = self.condition.max(next.condition);
        self.is_lit |= next.is_lit;
        self.is_selected |= next.is_selected;
        self.is_dimmed &= next.is_dimmed;
        self.transfer = self.transfer.take().or(next.transfer);
    }
}

fn identity(source: &Source<'_>, span: &Span<'_>) -> Identity {
    let (shards, shard) = (source.shards, span.shard);
    let serves = |node: &&NodeId| {
        shards.frame.nodes[node.index()].status == Status::Up
            && shards.view(**node, shard.shard.id).is_some_and(|replica| replica.state == ShardState::Serving)
    };
    let members = &shard.shard.members;
    let reach = match members.iter().filter(serves).count() {
        0 => "none",
        up if up == members.len() => "all",
        _ => "some",
    };
    Identity {
        label: shard.label.clone(),
        first: shard.first,
        keys: shard.keys,
        owners: names(source, members),
        reach,
    }
}

fn names(source: &Source<'_>, nodes: &[NodeId]) -> String {
    nodes.iter().map(|node| source.names.node(*node)).collect::<Vec<_>>().join(", ")
}

fn transfer(source: &Source<'_>, span: &Span<'_>, order: &[Key]) -> Option<Transfer> {
    let old = span.shard.shard;
    let (mut count, mut first, mut copied, mut receivers) = (0, usize::MAX, 0.0, Vec::new());
    for Move { to, .. } in source.shards.map.moves.iter().filter(|moving| moving.from.contains(&old.id)) {
        let new: Vec<NodeId> =
            to.members.iter().copied().filter(|node| !old.members.contains(node)).collect();
        let progress = |node: &NodeId| match source.shards.view(*node, to.id).map(|replica| replica.state) {
            Some(ShardState::Arriving { have, of }) if have < of => f64::from(have) / f64::from(of),
            Some(_) => 1.0,
            None => 0.0,
        };
        let moves = |at: &usize| !new.is_empty() && to.keys.binary_search(&order[*at]).is_ok();
        for at in (span.start..span.end).filter(moves) {
            (count, first) = (count + 1, first.min(at));
            copied += new.iter().map(progress).sum::<f64>() / new.len() as f64;
            for node in &new {
                if !receivers.contains(node) {
                    receivers.push(*node);
                }
            }
        }
    }
    // The moving keys of a hashed shard are scattered, so only their number is shown.
    let start = if source.has_ranges { first } else { span.end - count };
    (count > 0).then(|| Transfer {
        x: source.x(start as f64),
        width: source.x(count as f64),
        keys: count as u32,
        progress: copied / count as f64,
        to: names(source, &receivers),
    })
}
