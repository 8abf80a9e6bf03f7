//! Holds a round of voting on the map: each voter's card says what it did, and a tally shows the majority.

use netsplit_geometry::text_width;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;

use super::texts;
use crate::explain::finding::campaigns::{Campaign, Exchange, Outcome, Round, Says};
use crate::explain::story::election;
use crate::map::Map;
use crate::map::layout::detail::Detail;
use crate::map::picture::election::{HELD_FONT_SIZE, HELD_HEIGHT, Slot, Tally, VoteMark};
use crate::map::picture::{Housing, MapPicture, NodeMark};
use crate::state::geometry::Rect;
use crate::state::run::Run;

/// From this many voters on, arrows would hide the cards.
const CROWD: usize = 9;
/// The room for each voter in a tally, and the most for all of them.
const SLOT_WIDTH: f64 = 38.0;
const SLOTS_WIDTH: f64 = 270.0;

fn slot(run: &Run, campaign: &Campaign, exchange: &Exchange) -> Slot {
    let is_up = exchange.voter.node().is_some_and(|node| run.frame.nodes[node.index()].status == Status::Up);
    match exchange.says {
        Says::Yes if exchange.has_arrived => Slot::Yes,
        Says::No(_) if exchange.has_arrived => Slot::No,
        _ if !is_up => Slot::Down,
        _ if !exchange.is_lost && run.is_connected(campaign.node.into(), exchange.voter) => Slot::Pending,
        _ => Slot::Missing,
    }
}

/// Hides what has no part in an election.
pub(super) fn clear(picture: &mut MapPicture) {
    (picture.hides_clients, picture.hides_messages) = (true, true);
    picture.links.retain(|link| link.a.node().and(link.b.node()).is_some());
    picture.links.iter_mut().for_each(|link| (link.label, link.limit, link.lit) = (None, None, false));
    (picture.value_arrows, picture.sets, picture.tolerance) = Default::default();
}

pub(super) fn draw(map: Map<'_>, round: &Round, picture: &mut MapPicture) {
    clear(picture);
    (picture.votes, picture.tallies) = Default::default();
    picture.nodes.iter_mut().for_each(|mark| mark.ring = None);
    let has_rivals = round.campaigns.len() > 1;
    for mark in &mut picture.nodes {
        // In a split vote, a voter has responded to several candidates, and its vote says the most.
        let parts = round.campaigns.iter().filter_map(|campaign| part(map.run, campaign, mark.node));
        if let Some((slot, campaign, says)) = parts.min_by_key(|(slot, ..)| *slot) {
            mark_voter(map, mark, slot, campaign, says);
        }
        // A win shows who has reached the new term. After a failed round, the candidate has already begun the next.
        mark.term = term(map.run, mark.node).filter(|_| round.outcome == Outcome::Won || mark.leads);
    }
    for campaign in &round.campaigns {
        let is_rival =
            |exchange: &Exchange| round.campaigns.iter().any(|one| exchange.voter == one.node.into());
        let mut ends = Vec::new();
        for exchange in
            campaign.exchanges.iter().filter(|one| one.says != Says::Request && campaign.voters() < CROWD)
        {
            let slot = slot(map.run, campaign, exchange);
            let is_shown = slot == Slot::Yes || slot < Slot::Missing && (!has_rivals || is_rival(exchange));
            let Some(mut arrow) = election::arrow(map, campaign, exchange, has_rivals).filter(|_| is_shown)
            else {
                continue;
            };
            if slot == Slot::Pending {
                (arrow.is_pending, arrow.text) = (true, String::new());
            }
            // One arrow represents all equal messages between two cards.
            let end = (map.outline(exchange.voter), slot);
            if !ends.contains(&end) {
                ends.push(end);
                picture.votes.push(arrow);
            }
        }
        if map.is_drawn(campaign.node.into()) {
            picture.tallies.push(tally(map, campaign, has_rivals));
        }
    }
}

/// Such as `term 2`. `None` before the first election.
pub(super) fn term(run: &Run, node: NodeId) -> Option<String> {
    run.frame.nodes[node.index()].replica.term.filter(|term| *term > 0).map(|term| run.describe_term(term))
}

/// `None` if the node has no vote.
fn part<'a>(run: &Run, campaign: &'a Campaign, node: NodeId) -> Option<(Slot, &'a Campaign, Says)> {
    if node == campaign.node {
        return Some((Slot::Yes, campaign, Says::Yes));
    }
    let exchange = campaign.exchanges.iter().find(|one| one.voter == node.into())?;
    Some((slot(run, campaign, exchange), campaign, exchange.says))
}

fn mark_voter(map: Map<'_>, mark: &mut NodeMark, slot: Slot, campaign: &Campaign, says: Says) {
    let run = map.run;
    // The card already says that it is down or paused.
    if slot == Slot::Down {
        return mark.badge.clear();
    }
    let candidate = if mark.node == campaign.node { texts::ITSELF } else { run.node_name(campaign.node) };
    let (first, second, short) = match (slot, says) {
        (Slot::Yes, _) if campaign.is_pre_vote => (texts::WOULD_VOTE_FOR, candidate, texts::AGREED),
        (Slot::Yes, _) => (texts::VOTED_FOR, candidate, texts::VOTED),
        (Slot::No, Says::No(reason)) => (texts::REFUSED_BECAUSE, reason, texts::REFUSED),
        (Slot::Pending, Says::Request) => (texts::REQUEST_STILL, texts::IN_FLIGHT, texts::IN_FLIGHT),
        (Slot::Pending, Says::Yes) => (texts::VOTE_STILL, texts::IN_FLIGHT, texts::IN_FLIGHT),
        (Slot::Pending, _) => (texts::REFUSAL_STILL, texts::IN_FLIGHT, texts::IN_FLIGHT),
        _ => (texts::NO_RESPONSE, "", texts::NO_RESPONSE),
    };
    mark.endpoint.spoken = format!("{}, {first} {second}", mark.endpoint.spoken);
    (mark.label, mark.badge) = match (map.detail(), mark.housing) {
        // There the second line has the node's name.
        (Detail::Cards, Housing::Shared) if slot == Slot::Yes => (format!("{first} {second}"), String::new()),
        (Detail::Cards, Housing::Shared) => (short.to_owned(), String::new()),
        (Detail::Cards, _) => (first.to_owned(), second.to_owned()),
        _ => (String::new(), short.to_owned()),
    };
    (mark.shown, mark.queue) = (None, 0);
    let candidate = (slot == Slot::Yes).then(|| run.names.node(campaign.node).to_owned());
    mark.vote = Some(VoteMark { slot, candidate });
}

/// It is on its candidate until the map places its labels.
fn tally(map: Map<'_>, campaign: &Campaign, has_rivals: bool) -> Tally {
    let mut slots: Vec<Slot> = campaign.exchanges.iter().map(|one| slot(map.run, campaign, one)).collect();
    slots.push(Slot::Yes);
    slots.put_in_order();
    let (votes, voters) = (campaign.votes(), campaign.voters());
    let text = if has_rivals {
        texts::rival_tally(map.run.node_name(campaign.node), votes, voters)
    } else {
        texts::tally(votes, voters, texts::votes(campaign.is_pre_vote))
    };
    let width = text_width(&text, HELD_FONT_SIZE).max(SLOTS_WIDTH.min(SLOT_WIDTH * voters as f64)) + 28.0;
    let tip = map.point_of(campaign.node.into());
    let area = Rect::around(tip, width / 2.0, HELD_HEIGHT / 2.0);
    Tally {
        node: campaign.node,
        area,
        tip,
        scale: 1.0,
        votes: votes as u32,
        needed: campaign.majority() as u32,
        text,
        slots,
    }
}
