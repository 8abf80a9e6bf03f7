//! Plays a run in which a shard leaves, returns and leaves again, and the first move's messages arrive during
//! the last move.
//!
//! The other runs delay the replies to the old owner's requests. If the new owner pulls the shard, that stalls
//! the first move, and the shard never returns. These runs let the move finish, whichever node drives it.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Step;
use netsplit_sim::history::CallKind;
use netsplit_sim::time::Span;

use super::network::Rule;
use super::{Plan, RETRY, delays};
use crate::driver::Driver;
use crate::search::{TAIL, pick};
use crate::{FaultKind, Search};

/// An offer, a request for the data and a confirmation, each with a reply.
const MAX_KINDS: usize = 6;
/// Long enough for a solution that resends only twice a second.
const SLOW_RETRY: Span = Span::from_ms(600);

pub(crate) fn applies(search: &Search, cluster: &Scenario) -> bool {
    super::applies(search, cluster) && search.faults.contains(&FaultKind::Move)
}

/// Plays the run with this number. Any 48 consecutive runs have every combination of the main choices.
pub(crate) fn play(search: &Search, number: u32, driver: &mut Driver) -> Vec<Step> {
    let mut plan = Plan::begin(search, number, driver);
    let index = number as usize;
    let (timely_kinds, changes_target) = ((index % 4).checked_sub(1), index / 4 % 2 == 1);
    let delivered_kinds = index / 8 % 3;
    plan.case.restarts = index / 24 % 2 == 1;

    let (owner, key) = (plan.coordinator, plan.own_key());
    let first = pick(&mut plan.random, &plan.peers);
    let other = plan.peers.iter().copied().find(|peer| *peer != first).unwrap_or(first);
    plan.update(owner, key);
    plan.network.begin_move(match timely_kinds {
        Some(kinds) => Rule::HoldFrom { peer: first, after_kinds: kinds },
        None => Rule::HoldFirstOfEachKind { peer: first },
    });
    plan.move_shard(key, first);
    plan.await_retries();
    plan.update(first, key);

    if timely_kinds.is_some() {
        // The direct link is still slow, which keeps the owner retrying its first move.
        plan.move_shard(key, other);
        plan.wait(RETRY);
    } else {
        plan.network.rule = Rule::Deliver;
    }
    plan.move_shard(key, owner);
    plan.wait(RETRY);
    plan.update(owner, key);

    let target = if changes_target { other } else { first };
    plan.network.begin_move(Rule::LoseTo { peer: target, after_kinds: delivered_kinds });
    plan.move_shard(key, target);
    plan.network.release_all(plan.driver);
    plan.wait(RETRY);
    // A copy in memory can hide that the copy on disk has been deleted.
    if plan.restarts() {
        plan.restart();
    }
    plan.network.rule = Rule::Deliver;
    plan.network.release_all(plan.driver);
    plan.wait(RETRY);

    // The read finds an old copy. The update lets the final reads find a second owner.
    plan.request(target, CallKind::Read, key);
    plan.await_response(target, RETRY);
    plan.update(target, key);
    driver.advance(driver.now() + TAIL);
    delays::without_holds(driver)
}

impl Plan<'_> {
    /// Each held message costs the move a timeout, so this waits until no new kind of message appears.
    fn await_retries(&mut self) {
        for _ in 0..MAX_KINDS {
            let kinds = self.network.kinds_seen();
            self.wait_until(SLOW_RETRY, |plan| plan.network.kinds_seen() > kinds);
            if self.network.kinds_seen() == kinds {
                return;
            }
        }
        self.wait(RETRY);
    }
}
