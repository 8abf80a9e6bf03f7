//! Draws an election on the map: each node's timer, the candidates' tallies, and the votes in flight.

use netsplit_geometry::text_width;
use netsplit_protocols::profile::recovery::MessageRole;
use netsplit_sim::frame::{Leaderless, NodeFrame, Status as NodeStatus};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::record::Record;
use super::texts;
use crate::explain::finding::campaigns::{Campaign, Exchange, Says};
use crate::map::Map;
use crate::map::health::ReplicaState;
use crate::map::layout::detail::Detail;
use crate::map::picture::MapPicture;
use crate::map::picture::election::{Ring, Tally, VOTE_FONT_SIZE, VoteArrow, VoteKind};
use crate::state::geometry::{Curve, Rect};
use crate::state::run::Run;
use crate::state::run::large_cluster::is_large_cluster;
use crate::state::run::time_scale::milliseconds;
use crate::units;

/// From this many nodes on, the rings have no digits, and only the leading candidate has arrows.
const CROWD: usize = 9;
/// The most events that are searched for a leader's last message.
const LOOK_BACK: usize = 20_000;

fn running(run: &Run) -> impl Iterator<Item = &NodeFrame> {
    run.frame.nodes.iter().filter(|node| node.status == NodeStatus::Up)
}

/// How many voters a node reaches, including itself, and how many there are.
pub(super) fn reached_voters(run: &Run, node: NodeId) -> (usize, usize) {
    let mut voters = run.voters();
    voters.retain(|voter| !run.frame.nodes[node.index()].replica.non_members.contains(voter));
    let is_reached = |other: &&NodeFrame| other.id == node || run.is_connected(node.into(), other.id.into());
    (running(run).filter(|other| voters.contains(&other.id)).filter(is_reached).count(), voters.len())
}

pub(super) fn has_elections(run: &Run) -> bool {
    run.leader_word().is_some()
        && !is_large_cluster(run.frame.nodes.len())
        && running(run).any(|node| node.replica.ballot.is_some())
}

/// Whether the nodes elect their leader, and no leader reaches a majority.
pub(super) fn needs_leader(run: &Run) -> bool {
    let has_majority = |(reached, voters): (usize, usize)| 2 * reached > voters;
    has_elections(run)
        && !running(run).any(|node| node.replica.leads && has_majority(reached_voters(run, node.id)))
}

/// The candidate with the highest term and the most votes, with those votes and the number that it needs.
pub(super) fn leading_candidate(run: &Run) -> Option<(NodeId, (u32, u32))> {
    let rank = |node: &NodeFrame| {
        Some(((reached_voters(run, node.id).0, node.replica.term, node.replica.ballot?.votes?), node.id))
    };
    let candidates =
        running(run).filter(|node| node.replica.ballot.is_some_and(|ballot| ballot.votes.is_some()));
    candidates.filter_map(rank).max().map(|((.., votes), node)| (node, votes))
}

/// The caption while a candidate can win.
pub(super) fn caption(run: &Run, record: &Record) -> Option<String> {
    run.frame.leaderless.filter(|why| {
        matches!(why, Leaderless::Election | Leaderless::Next(_) | Leaderless::CutOff { .. })
    })?;
    let (node, (votes, needed)) = leading_candidate(run)?;
    let name = run.node_name(node);
    let is_pre_vote = record.campaigns.of(node)?.is_pre_vote;
    Some(if is_pre_vote {
        texts::asks_for_pre_votes(name, votes, needed)
    } else {
        texts::asks_for_votes(name, votes, needed)
    })
}

/// The silence after which a node gives up on its leader.
pub(super) fn patience(run: &Run, node: NodeId) -> Span {
    Span(run.session.profile().recovery.silence.iter().filter_map(|id| run.parameter(node, id)).sum())
}

/// When a node last got a message from the leader, before the event with this index.
fn last_heard(run: &Run, node: NodeId, leader: NodeId, index: usize) -> Option<Time> {
    let link: (Endpoint, Endpoint) = (leader.into(), node.into());
    let is_it = |kind| {
        matches!(kind, EventKind::Delivered { from, to, label, .. }
            if (from, to) == link && !matches!(run.roles.message(label), Some(MessageRole::Vote | MessageRole::VoteRequest)))
    };
    run.session
        .cluster()
        .trace()
        .before(index)
        .take(LOOK_BACK)
        .find(|(_, event)| is_it(event.kind))
        .map(|(_, event)| event.at)
}

/// The fraction of a node's timeout that is left, and that time if the node has already chosen it.
fn timer(run: &Run, record: &Record, node: &NodeFrame) -> Option<(f64, Option<Span>)> {
    let (ballot, now, patience) = (node.replica.ballot?, run.session.now(), patience(run, node.id));
    let Some((timer, longest)) = ballot.timer else {
        if run.roles.election_timer.is_some() {
            return None;
        }
        let heard = record
            .leader
            .filter(|_| ballot.hears_leader)
            .and_then(|leader| last_heard(run, node.id, leader, run.playhead().1));
        return Some((heard.map_or(0.0, |heard| 1.0 - now.since(heard).as_ms() / patience.as_ms()), None));
    };
    let left = run.session.cluster().timer_due_at(timer)?.max(now).since(now);
    // The node draws its random delay only after the silence, so until then the ring assumes the longest one.
    let delay_ms = if ballot.hears_leader { longest.as_ms() - patience.as_ms() } else { 0.0 };
    Some(((left.as_ms() + delay_ms) / longest.as_ms(), (!ballot.hears_leader).then_some(left)))
}

/// Unless `is_slow`, the picture changes in a few large steps, because details would only flicker.
pub(super) fn draw(map: Map<'_>, record: &Record, is_slow: bool, picture: &mut MapPicture) {
    let run = map.run;
    let (is_crowd, leading) = (run.frame.nodes.len() >= CROWD, leading_candidate(run).map(|(node, _)| node));
    let is_candidate = |node: NodeId| {
        running(run)
            .any(|one| one.id == node && one.replica.ballot.is_some_and(|ballot| ballot.votes.is_some()))
    };
    for mark in picture
        .nodes
        .iter_mut()
        .filter(|mark| mark.status == NodeStatus::Up && !mark.leads && mark.shown.is_none())
    {
        let node = &run.frame.nodes[mark.node.index()];
        let has_leader =
            running(run).any(|other| other.replica.leads && run.carries(other.id.into(), node.id.into()));
        let Some((left, time)) = (!has_leader).then(|| timer(run, record, node)).flatten() else { continue };
        let (steps, is_candidate) = (if is_slow { 100.0 } else { 4.0 }, is_candidate(node.id));
        // A number of missing writes says more than the timer's digits.
        let covers_state = mark.state.and_then(ReplicaState::writes).is_none();
        let ms =
            time.filter(|_| is_slow && !is_crowd).map(|time| milliseconds(time.as_ms())).unwrap_or_default();
        mark.ring = Some(Ring {
            left: libm::ceil(left.clamp(0.0, 1.0) * steps) / steps,
            ms,
            is_candidate,
            covers_state,
        });
        let vote = node.replica.ballot.and_then(|ballot| ballot.voted_for).filter(|other| {
            *other != node.id
                && record.campaigns.of(*other).is_some_and(|one| !one.is_pre_vote)
                && run.frame.nodes[other.index()].replica.term == node.replica.term
        });
        if let Some(other) = vote.filter(|_| covers_state) {
            mark.label = texts::voted(run.node_name(other));
        } else if mark.label.is_empty() && !is_candidate {
            mark.label = if left > 0.0 { texts::TIMER_RUNS } else { texts::HAS_TIMED_OUT }.to_owned();
        }
    }
    let is_urgent = leading.is_some() && needs_leader(run);
    let is_shown = |node: &NodeId| {
        is_candidate(*node)
            && map.is_drawn((*node).into())
            && (Some(*node) == leading || !is_crowd && is_urgent && is_slow)
    };
    let campaigns: Vec<_> = running(run)
        .map(|node| node.id)
        .filter(is_shown)
        .filter_map(|node| record.campaigns.of(node))
        .collect();
    if campaigns.is_empty() || run.is_watched && !is_urgent {
        return;
    }
    if is_slow && is_urgent {
        picture.links.iter_mut().for_each(|link| (link.label, link.limit) = (None, None));
        for campaign in &campaigns {
            let mut ends = Vec::new();
            for exchange in &campaign.exchanges {
                // One arrow represents all equal messages between two cards.
                let Some(arrow) = arrow(map, campaign, exchange, campaigns.len() > 1) else { continue };
                let end = (map.outline(exchange.voter), arrow.kind, arrow.is_lost);
                if !ends.contains(&end) {
                    ends.push(end);
                    picture.votes.push(arrow);
                }
            }
        }
    }
    picture.tallies = campaigns.into_iter().filter_map(|campaign| tally(map, campaign)).collect();
}

/// It is on its candidate until the map places its labels.
fn tally(map: Map<'_>, campaign: &Campaign) -> Option<Tally> {
    let view = &map.run.frame.nodes[campaign.node.index()].replica;
    let (votes, needed) = view.ballot?.votes?;
    let text = texts::tally(
        units::count(votes.into(), if campaign.is_pre_vote { texts::PRE_VOTE } else { texts::VOTE }),
        needed,
    );
    let scale = if map.detail() == Detail::Cards { 1.0 } else { 0.75 };
    let (side, half) = (scale * (text_width(&text, 16.0) / 2.0 + 12.0), scale * 27.0);
    let tip = map.point_of(campaign.node.into());
    let area = Rect::around(tip, side, half);
    Some(Tally { node: campaign.node, area, tip, scale, votes, needed, text, slots: Vec::new() })
}

pub(crate) fn arrow(
    map: Map<'_>,
    campaign: &Campaign,
    exchange: &Exchange,
    has_rival: bool,
) -> Option<VoteArrow> {
    let (candidate, voter, frame) = (campaign.node.into(), exchange.voter, &map.run.frame);
    if map.is_with(candidate, voter) || !map.is_drawn(voter) {
        return None;
    }
    let (kind, text) = match exchange.says {
        Says::Request if campaign.is_pre_vote => (VoteKind::Request, texts::ASKS_PRE_VOTE.to_owned()),
        Says::Request => (VoteKind::Request, texts::ASKS_VOTE.to_owned()),
        Says::Yes => (VoteKind::Yes, texts::YES.to_owned()),
        Says::No(reason) => (VoteKind::No, texts::no(reason)),
    };
    let (from, to) = if kind == VoteKind::Request { (candidate, voter) } else { (voter, candidate) };
    // Each direction has its own side of the link, because two candidates ask each other.
    let link = map.curve(from, to);
    let aside = (link.to - link.from).turn_90() / link.from.distance(link.to).max(1.0) * 6.0;
    let direct = Curve { from: link.from + aside, to: link.to + aside, ..link };
    let path = map.route(from, to, direct, f64::from(from < to && (has_rival || !map.has_many_ends())))?;
    let length = path.from.distance(path.to).max(1.0);
    let share = match frame.flights.iter().find(|flight| flight.message == exchange.message) {
        Some(flight) => {
            let flown = flight.held.unwrap_or(frame.now).since(flight.sent).as_ms()
                / flight.arrives.since(flight.sent).as_ms().max(1e-6);
            // It starts far enough out for its label to be seen beside the sender.
            let start = (70.0 / length).min(0.7);
            start + (1.0 - start) * flown.min(1.0)
        }
        // A cut link has a cross of its own.
        None if exchange.is_lost && !map.run.is_connected(candidate, voter) => return None,
        None if exchange.is_lost => 0.85,
        None => 1.0,
    };
    let curve = path.part(0.0, share);
    let side = text_width(&text, VOTE_FONT_SIZE) / 2.0 + 8.0;
    let at =
        path.at(if exchange.has_arrived { 0.5 } else { (share - (side + 16.0) / length).max(share / 2.0) })
            + aside;
    Some(VoteArrow {
        kind,
        curve,
        is_lost: exchange.is_lost,
        is_pending: false,
        label: Rect::around(at, side, 11.0),
        text,
    })
}
