//! When a primary stops being one. In Viewstamped Replication it steps down as soon as it learns of a newer epoch. Real
//! systems differ: MongoDB's primary also steps down when it loses contact with a majority, Redis Sentinel demotes a
//! returning master only after a wait, and PostgreSQL leaves that to the operator.
//!
//! A replaced primary that keeps serving is no less safe than one that is still cut off, because the backups reject its
//! epoch in both cases. It only has more time to accept writes that will be lost.

use super::disk::Epoch;
use super::{Note, PrimaryBackup, Role, Timer, WithoutMajority};
use crate::prelude::*;
use crate::texts;

#[watched]
impl PrimaryBackup {
    /// Follows this epoch's primary if the epoch is new, unless this node is a primary that is demoted later.
    pub(super) fn on_newer(&mut self, epoch: Epoch, context: &mut Context<'_, Self>) {
        if !self.settings.has_epochs() || epoch <= self.disk.epoch.get() {
            return;
        }
        if self.role != Role::Primary || self.settings.demotion_delay() == Some(Span(0)) {
            return self.follow(epoch, context);
        }
        let before = self.leading.replaced_by;
        self.leading.replaced_by = before.max(Some(epoch));
        if before.is_none() {
            context.note(Note::WasReplaced);
            self.schedule_demotion(context);
        }
    }

    pub(super) fn schedule_demotion(&mut self, context: &mut Context<'_, Self>) {
        if let Some(timer) = self.leading.demotion_timer.take() {
            context.cancel_timer(timer);
        }
        if let Some(delay) = self.settings.demotion_delay().filter(|_| self.leading.replaced_by.is_some()) {
            self.leading.demotion_timer = Some(context.set_timer(delay, Timer::Demote));
        }
    }

    pub(super) fn finish_demotion(&mut self, context: &mut Context<'_, Self>) {
        self.leading.demotion_timer = None;
        if let Some(epoch) = self.leading.replaced_by {
            self.follow(epoch, context);
        }
    }

    /// Whether a primary steps down when it loses contact with a majority.
    pub(super) fn checks_majority(&self) -> bool {
        self.settings.without_majority == WithoutMajority::StepsDown
            && self.is_automatic()
            && self.settings.has_epochs()
    }

    /// As in Redis Cluster, the primary keeps its role, so it serves again if the controller hasn't replaced it meanwhile. A
    /// promotion by force is meant to work without the controller.
    pub(super) fn refuses_in_isolation(&self) -> bool {
        self.is_isolated && self.settings.without_majority == WithoutMajority::StepsDown && !self.is_forced
    }

    pub(super) fn step_down_without_majority(&mut self, context: &mut Context<'_, Self>) {
        if self.role != Role::Primary || !self.checks_majority() {
            return;
        }
        let trusted = self.others().filter(|&node| !self.detector.suspects(node)).count() as u32;
        if trusted + 1 < self.majority() {
            self.become_backup(context);
            context.explain(texts::LOST_MAJORITY);
            context.base_on(Basis::NoMajority);
        }
    }
}
