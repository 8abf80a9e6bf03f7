//! Input on the key-space bar and in the field that finds a key. A click only ever selects: splitting takes a button.

use netsplit_shards::bar::input::{Input, Spot, key_order};
use netsplit_sim::action::Reshape;
use netsplit_sim::ids::Key;

use super::actions::Sharding;
use super::band::has_ranges;
use super::texts;
use crate::describe;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// Movement below this many pixels doesn't start a drag.
const SLACK: f64 = 6.0;

/// A pointer that is down on the bar.
#[derive(Clone, Copy)]
pub(super) struct Press {
    began: Spot,
    /// The key after the boundary that it is on.
    boundary: Option<Key>,
}

impl Sharding {
    pub fn on_bar(&mut self, workspace: &mut Workspace, side: Side, input: Input) {
        let run = &mut workspace.runs[side];
        match input {
            Input::Press(began, boundary) => {
                self.drop_split_point(workspace, side);
                self.presses[side] = Some(Press { began, boundary });
            }
            Input::Move(spot) => self.move_on_bar(workspace, side, spot),
            Input::Release(spot) => {
                self.move_on_bar(workspace, side, spot);
                let Some(press) = self.presses[side].take() else { return };
                let run = &mut workspace.runs[side];
                if self.drag(side).is_some() {
                    self.drop_split_point(workspace, side);
                } else if let Some(key) = key_at(run, spot) {
                    // A pointer that has slid along the bar is looking for a key, so it never clears the selection.
                    match (spot.x - press.began.x).abs() < SLACK {
                        true => run.pointed.toggle_key(key),
                        false => run.pointed.select_key(Some(key)),
                    }
                }
            }
            Input::Leave => run.pointed.point_at_key(None),
            Input::Cancel => {
                run.pointed.point_at_key(None);
                self.presses[side] = None;
                self.cancel_drag(side);
            }
            Input::StepKeys(by) => step(run, by, false),
            Input::StepShards(by) => step(run, by, true),
            Input::Deselect => run.pointed.select_key(None),
            Input::Nudge(from, by) => self.nudge_split_point(workspace, side, from, by),
            Input::Confirm => self.drop_split_point(workspace, side),
            Input::Merge(key) => {
                self.cancel_drag(side);
                self.reshape(workspace, side, Reshape::Merge(key));
            }
        }
    }

    fn move_on_bar(&mut self, workspace: &mut Workspace, side: Side, spot: Spot) {
        let run = &mut workspace.runs[side];
        match self.presses[side] {
            Some(Press { began, boundary: Some(from) })
                if self.drag(side).is_some() || (spot.x - began.x).abs() >= SLACK =>
            {
                run.pointed.point_at_key(None);
                let to = spot.boundary(run.session.scenario().keys as usize);
                self.drag_split_point(workspace, side, from, to, false);
            }
            _ => {
                let key = key_at(run, spot);
                run.pointed.point_at_key(key);
            }
        }
    }
}

fn key_at(run: &Run, spot: Spot) -> Option<Key> {
    spot.key(&key_order(&run.shards()?, has_ranges(run)))
}

/// Moves the selection along the bar. Without a selection, it starts at the first key.
fn step(run: &mut Run, by: i32, by_shards: bool) {
    let Some(shards) = run.shards() else { return };
    let mut order = key_order(&shards, has_ranges(run));
    let mut chosen = run.pointed.chosen;
    if by_shards {
        order.retain(|key| shards.holder(*key).is_some_and(|shard| shard.first == *key));
        chosen = chosen.and_then(|key| shards.holder(key)).map(|shard| shard.first);
    }
    let next = match order.iter().position(|key| Some(*key) == chosen) {
        Some(here) => here.saturating_add_signed(by as isize),
        None if by == i32::MAX => usize::MAX,
        None => 0,
    };
    let Some(&key) = order.get(next).or(order.last()) else { return };
    run.pointed.point_at_key(None);
    if by_shards { run.pointed.select_shard(key) } else { run.pointed.select_key(Some(key)) }
}

/// Selects the key or the shard that the user has typed: `k25`, `25` or `C`.
pub fn find(workspace: &mut Workspace, side: Side, typed: &str) {
    let (run, typed) = (&mut workspace.runs[side], typed.trim());
    let Some(shards) = run.shards().filter(|_| !typed.is_empty()) else { return };
    let keys = shards.map.owners.len() as u32;
    let number = typed.strip_prefix(['k', 'K']).unwrap_or(typed).parse::<u32>().ok();
    let named = shards.shards.iter().find(|shard| shard.label.eq_ignore_ascii_case(typed));
    let first = named.map(|shard| shard.first).filter(|_| !run.shows_ring());
    match (number.filter(|number| (1..=keys).contains(number)), first) {
        (Some(number), _) => run.pointed.select_key(Some(Key(number - 1))),
        (None, Some(first)) => run.pointed.select_shard(first),
        (None, None) => {
            return workspace
                .out
                .notify(Tone::Plain, texts::no_such_key(typed, describe::key(Key(keys - 1))));
        }
    }
    run.pointed.point_at_key(None);
    if let Some(location) = super::band::location(workspace, side) {
        workspace.out.announce(location.title);
    }
}
