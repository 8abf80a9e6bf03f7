//! Draws a step's key as “Watch one key” does: each replica's value, and the arrows of the step's requests.
//!
//! The stepper keeps these values itself, so the watched key, the link and the map's layout stay as they are.

use std::cell::RefCell;

use netsplit_content::faces::Mood;
use netsplit_sim::frame::Status;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{ClientId, OpId};

use super::texts;
use crate::explain::finding::focus::Focus;
use crate::explain::finding::step::Step;
use crate::explain::watch::arrows::arrows;
use crate::explain::watch::spread::Spread;
use crate::map::Map;
use crate::map::health::Trouble;
use crate::map::layout::detail::Detail;
use crate::map::picture::{Cut, Housing, MapPicture, NodeMark};
use crate::state::run::values::copies::Held;
use crate::state::run::values::history::KeyHistory;
use crate::state::run::values::{Look, Loss, Values};

/// Collecting a key's history reads the whole trace, which is too slow for every frame of a replay.
pub(super) type Cache = RefCell<Option<Values>>;

/// Replaces the picture if the first of these steps is about a key, and returns whether it did.
pub(super) fn draw(map: Map<'_>, cache: &Cache, steps: &[Step], picture: &mut MapPicture) -> bool {
    let (run, step) = (map.run, &steps[0]);
    let Some(focus) = &step.detail.focus else { return false };
    // A replay keeps the key on the map between two steps about it.
    let next = steps.get(1).filter(|next| next.detail.focus.is_some()).unwrap_or(step);
    // The user's own requests for the watched key have their picture already, with quorums and logs.
    let is_watched = |watched: &Values| {
        run.is_watched && focus.drawn.iter().all(|op| watched.history.requests.contains(op))
    };
    if !(step.at..=next.at).contains(&run.session.now()) || map.values().is_some_and(is_watched) {
        return false;
    }
    let mut cache = cache.borrow_mut();
    cache.take_if(|known| {
        known.history.chosen != focus.requests || !known.history.continues(&run.session, focus.key)
    });
    let values = cache.get_or_insert_with(|| {
        let mut history = KeyHistory::new(&run.session, focus.key);
        history.chosen.clone_from(&focus.requests);
        Values::new(history)
    });
    run.follow_values(values);
    hide_conflicts(values, focus);
    values.losses = focus.loss.into_iter().filter(|loss| loss.event().index() < run.playhead().1).collect();
    let (values, map) = (&*values, map.explaining(values));
    *picture = map.picture(&[]);
    (picture.hides_messages, picture.tolerance) = (true, None);
    // The round trips would compete with the arrows. A cut or a delay may be the cause.
    for link in picture.links.iter_mut().filter(|link| link.delay.is_none() && !link.is_partly_cut) {
        link.label.take_if(|_| link.cut == Cut::No);
    }
    for mark in &mut picture.nodes {
        (mark.summary, mark.queue, mark.load) = Default::default();
        if mark.shown.is_none() {
            picture.dimmed.push(mark.node.into());
            mark.state.take_if(|_| mark.status == Status::Up);
        }
        mark_replica(map, values, focus, mark);
        // A small card has room for one line.
        let label = mark.shown.as_ref().and_then(|shown| shown.label.as_ref());
        if let Some((label, _)) = label.filter(|_| picture.detail != Detail::Cards) {
            mark.badge.clone_from(label);
        }
    }
    mark_clients(
        map,
        step.request().and_then(|op| Some((run.operation(op)?.client, step.detail.trouble?))),
        picture,
    );
    draw_arrows(map, values, focus, picture);
    true
}

/// During a partition, nearly all of a busy key's copies are in conflict. That would hide which of them miss the write.
fn hide_conflicts(values: &mut Values, focus: &Focus) -> Option<()> {
    let is_about_conflict = matches!(focus.loss, Some(Loss::Overwritten(_)));
    let write = values.history.write(focus.write?).filter(|_| !is_about_conflict)?;
    for copy in &mut values.copies {
        if let [Held { value: Some(value), look: look @ Look::Conflicting }] = &mut copy.held[..]
            && !value.is_forged()
        {
            *look = if write.applied_at(copy.node).is_some() { Look::Newest } else { Look::Old };
        }
    }
    Some(())
}

/// Says what has become of the step's write at a replica.
fn mark_replica(map: Map<'_>, values: &Values, focus: &Focus, mark: &mut NodeMark) -> Option<()> {
    let (run, op, node, shown) = (map.run, focus.write?, mark.node, mark.shown.as_mut()?);
    let copy = values.copy_at(node).filter(|copy| !copy.has_siblings())?;
    let tile = run.tiles(values, &run.result_of(values, run.operation(op)?)).pop()?;
    let value = if map.detail() == Detail::Cards { &tile.text } else { texts::IT };
    let has_applied = values.history.write(op)?.applied_at(node).is_some();
    // Another replica may have replaced the write with a third one, which the steps don't name.
    let is_replaced_by = |by| {
        copy.op == Some(by)
            && run.session.cluster().overwrites().iter().any(|one| (one.op, one.node) == (op, node))
    };
    let (label, look) = match (values.loss_of(op), copy.look()) {
        (_, Look::Newest) if copy.op == Some(op) => (texts::has(value), Look::Newest),
        _ if copy.op == Some(op) || copy.logged.is_some_and(|(logged, _)| logged == op) => return None,
        (Some(Loss::Discarded(lost)), _) if has_applied || lost.node == node => {
            (texts::lost(value), Look::Overwritten)
        }
        (Some(Loss::Overwritten(one)), _) if is_replaced_by(one.by) => {
            (texts::OVERWRITTEN.to_owned(), Look::Overwritten)
        }
        (Some(Loss::Discarded(_)), _) => (texts::never_had(value), Look::Plain),
        (_, Look::Newest) if has_applied => (texts::had(value), Look::Newest),
        (_, look) if !has_applied && (look == Look::Old || focus.loss.is_some()) => {
            (texts::lacks(value), Look::Old)
        }
        _ => return None,
    };
    if look == Look::Overwritten {
        shown.tiles = [tile].into_iter().chain(run.tiles(values, &copy.held).pop()).collect();
    }
    mark.endpoint.spoken = format!("{}, {label}", mark.endpoint.spoken);
    shown.label = (mark.status == Status::Up).then_some((label, look));
    Some(())
}

/// Each client shows its latest request of the explanation. The others are dimmed.
fn mark_clients(map: Map<'_>, troubled: Option<(ClientId, Trouble)>, picture: &mut MapPicture) {
    let is_crowd = picture.clients.iter().any(|mark| mark.is_small);
    for mark in &mut picture.clients {
        let own = map.client_values(mark.client);
        let result = own.and_then(|mut own| own.results.pop());
        // A button would send its request for the step's key, which isn't the watched one.
        mark.card.iter_mut().for_each(|card| card.buttons.clear());
        mark.is_small = is_crowd && result.is_none();
        mark.trouble = troubled.filter(|(client, _)| *client == mark.client).map(|(_, trouble)| trouble);
        mark.concealed |= mark.trouble.is_none() && map.client_trouble(mark.client).is_some();
        let Some((verb, tiles)) = result else {
            mark.portrait.mood = Mood::Calm;
            picture.dimmed.push(mark.client.into());
            continue;
        };
        mark.portrait.mood = match tiles.first().map(|tile| tile.look) {
            Some(Look::Old) => Mood::Startled,
            Some(Look::Overwritten) => Mood::Sad,
            None | Some(Look::Uncommitted) => Mood::Calm,
            _ => Mood::Glad,
        };
        // Among tiles, a client has room only for words.
        if mark.area.is_none() {
            (mark.label, mark.tiles) = (verb.to_owned(), tiles);
        }
    }
}

fn draw_arrows(map: Map<'_>, values: &Values, focus: &Focus, picture: &mut MapPicture) {
    let run = map.run;
    let operations = |ops: &[OpId]| ops.iter().filter_map(|op| run.operation(*op)).collect::<Vec<_>>();
    let (requests, is_read) = (operations(&focus.drawn), |one: &Operation| one.call.kind() == CallKind::Read);
    let mut spreads = Vec::new();
    for write in operations(&focus.requests).into_iter().filter(|one| !is_read(one)) {
        let mut spread = Spread::default();
        spread.follow(run, values, Some(write));
        if focus.drawn.contains(&write.id) {
            spreads.push(spread);
        } else if requests.iter().any(|one| is_read(one)) {
            // A read's step shows only the messages that the read has overtaken.
            spread.keep_missing();
            spreads.push(spread);
        }
    }
    // No replica has accepted a lost write, so its step shows the message that replaced it.
    if let Some(Loss::Discarded(lost)) = values.losses.first() {
        let kept = values.copy_at(lost.node).and_then(|copy| copy.op);
        spreads = vec![Spread::of_delivery(run, kept, lost.event)];
    }
    picture.value_arrows = arrows(map, values, &requests, &spreads, &[], true);
    // A shared card has no room for an arrow between a client and one of its nodes.
    for mark in picture.nodes.iter_mut().filter(|mark| mark.housing == Housing::Shared) {
        if let Some(request) = requests.iter().find(|one| one.node == Some(mark.node)) {
            mark.badge = texts::serves(run.names.client(request.client));
        }
    }
}
