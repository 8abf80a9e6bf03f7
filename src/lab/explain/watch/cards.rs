//! Puts more than a value on the nodes' cards: a log, a hint, a counter's parts or a set's elements.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{EventId, NodeId, OpId};

use super::marks::Change;
use super::merge::{adds_up, origins, part, state_text};
use super::{Watch, texts};
use crate::map::layout::detail::Detail;
use crate::map::picture::MapPicture;
use crate::map::picture::values::NodeValues;
use crate::state::run::Run;
use crate::state::run::values::copies::{Held, KeyCopy};
use crate::state::run::values::history::Content;
use crate::state::run::values::{Look, ValueTile, Values};

/// From this many nodes on, only the leader and the nodes that differ from it show their logs.
const CROWD: usize = 9;
const MOST_PARTS: usize = 4;

fn tile(run: &Run, values: &Values, op: OpId, look: Look) -> ValueTile {
    run.tiles(values, &[Held { value: run.operation(op).and_then(|write| write.call.writes()), look }])
        .remove(0)
}

impl Watch {
    pub(super) fn fill_cards(&self, run: &Run, values: &Values, picture: &mut MapPicture) {
        let has_cards = picture.detail == Detail::Cards;
        for mark in &mut picture.nodes {
            let hint = self.tape.as_ref().and_then(|tape| tape.marks.hint(mark.node, run.session.now()));
            let hint = hint.map(|(op, owner)| {
                (tile(run, values, op, Look::Hint), texts::hint_for(run.place_name(owner.into())))
            });
            // The role “replica” is about the node's other keys.
            if values.copy_at(mark.node).is_none() && texts::NOT_A_REPLICA.ends_with(&mark.badge) {
                mark.badge.clear();
            }
            match (values.copy_at(mark.node).zip(mark.shown.as_mut()), hint) {
                (Some((_, shown)), Some((_, label))) => shown.label = Some((label, Look::Hint)),
                (None, Some((tile, label))) => {
                    mark.shown = Some(NodeValues {
                        tiles: vec![tile],
                        label: Some((label, Look::Hint)),
                        ..NodeValues::default()
                    });
                    mark.key = None;
                }
                (None, None) if mark.status == Status::Up => {
                    mark.label = texts::NOT_A_REPLICA.to_owned();
                }
                (Some((copy, shown)), None) if values.history.is_register() => {
                    self.show_log(run, values, copy, if has_cards { 3 } else { 2 }, shown);
                }
                (Some((copy, shown)), None) if run.session.profile().merges_states => {
                    show_crdt(run, values, copy, has_cards, shown);
                }
                _ => {}
            }
            if let Some(shown) = &mut mark.shown {
                shown.label.take_if(|_| mark.status != Status::Up);
                for (tile, caption) in &shown.cells {
                    mark.endpoint.spoken += &format!(", {} {caption}", tile.text);
                }
            }
        }
    }

    /// The entry that another log has replaced at this node since the user's last write.
    fn replaced(&self, run: &Run, node: NodeId) -> Option<OpId> {
        let mut own =
            self.recent_marks(run).rev().filter(|mark| mark.node == node && mark.at <= run.session.now());
        own.find_map(|mark| if let Change::Replaced(op) = mark.change { Some(op) } else { None })
    }

    fn show_log(&self, run: &Run, values: &Values, copy: &KeyCopy, room: usize, shown: &mut NodeValues) {
        let (log, replaced) = (self.logs.of(copy.node), self.replaced(run, copy.node));
        let is_usual = run.leader().is_some_and(|leader| leader != copy.node && self.logs.of(leader) == log);
        if replaced.is_none() && (log.is_empty() || is_usual && run.frame.nodes.len() >= CROWD) {
            return;
        }
        for entry in &log[log.len().saturating_sub(room - usize::from(replaced.is_some()))..] {
            let look = match copy.look() {
                look @ (Look::Old | Look::Conflicting) if copy.op == Some(entry.op) => look,
                // A backup applies an entry without ever hearing that it was acknowledged.
                Look::Newest if copy.op == Some(entry.op) => Look::Newest,
                _ if !entry.is_committed => Look::Uncommitted,
                Look::Uncommitted if copy.op == Some(entry.op) => Look::Newest,
                _ => Look::Plain,
            };
            let term = entry.term.filter(|_| run.frame.nodes.iter().any(|node| node.replica.term > Some(0)));
            shown.cells.push((
                tile(run, values, entry.op, look),
                term.map(|term| run.describe_term(term)).unwrap_or_default(),
            ));
        }
        shown.cells.extend(
            replaced.map(|op| (tile(run, values, op, Look::Overwritten), texts::REPLACED.to_owned())),
        );
        let value =
            texts::key_is(run.shown_key(values.history.key), run.value_text(values, copy.held[0].value));
        shown.is_log = true;
        shown.label = Some(match copy.look() {
            Look::Old => (texts::is_old(value), Look::Old),
            look => (value, look),
        });
    }
}

fn show_crdt(run: &Run, values: &Values, copy: &KeyCopy, has_cards: bool, shown: &mut NodeValues) {
    let value = state_text(run, values, &copy.held);
    let mut label = (texts::key_is(run.shown_key(values.history.key), &value), Look::Plain);
    if values.history.content == Content::Counter {
        let at = |origin, node| part(run, values, origin, node, EventId(u32::MAX));
        let parts: Vec<_> = origins(values)
            .into_iter()
            .map(|origin| (origin, at(origin, copy.node), at(origin, origin)))
            .collect();
        if !adds_up(parts.iter().map(|(_, (sum, _), _)| *sum), &copy.held) {
            return;
        }
        label = if parts.iter().all(|(_, own, newest)| own == newest) {
            (label.0, Look::Newest)
        } else {
            (texts::is_old(label.0), Look::Old)
        };
        let cell = |(origin, own, newest): (NodeId, (i64, usize), _)| {
            (
                ValueTile::new(own.0.to_string(), if own == newest { Look::Plain } else { Look::Old }),
                run.node_name(origin).to_owned(),
            )
        };
        shown.tiles.iter_mut().for_each(|tile| tile.look = label.1);
        shown.joint = "+";
        shown.cells = parts.into_iter().map(cell).collect();
    } else {
        shown.cells = copy
            .held
            .iter()
            .flat_map(|held| run.tiles(values, &[*held]))
            .map(|tile| (tile, String::new()))
            .collect();
    }
    if !has_cards || shown.cells.len() > MOST_PARTS {
        shown.cells.clear();
    }
    shown.label = Some(label);
}
