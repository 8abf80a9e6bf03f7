//! The user's actions that may change the design, and so open the table of two designs.

use netsplit_experiments::trial::Period;
use netsplit_scenario::model::Lock;

use super::Lab;
use crate::compare::trade::{Source, is_steady};
use crate::design::setup::controls::Entry;
use crate::design::setup::headline::{self, Phrase};
use crate::design::setup::{protocol, settings};
use crate::results::replay::End;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

impl Lab {
    /// Applies the entry with this number in a menu of the sentence.
    pub fn choose_phrase(&mut self, word: Phrase, number: usize) {
        self.design.headline.close_menu(&mut self.workspace.out);
        match headline::choices(self.run(Side::A), word).get(number) {
            // It changes nothing now, but a later choice may have to keep it.
            Some(choice) if choice.is_chosen => {
                _ = headline::choose(&mut self.workspace, Side::A, word, choice.id);
            }
            Some(choice) => self.choose(Side::A, Source::Phrase(word), word, choice.id),
            None => {}
        }
    }

    /// Applies the entry with this id. Settings lists the same entries as the sentence.
    pub fn choose_entry(&mut self, side: Side, word: Phrase, id: &str) {
        self.choose(side, Source::Settings, word, id);
    }

    fn choose(&mut self, side: Side, source: Source, word: Phrase, id: &str) {
        if word == Phrase::Placement {
            headline::choose(&mut self.workspace, side, word, id);
            return;
        }
        self.workspace.return_playhead();
        let (end, mut is_switch) = (self.results.replay.end(&self.workspace), false);
        let opens_table = self.change_design(source, true, &mut |lab| {
            if source == Source::Phrase(Phrase::Replication) {
                headline::nodes::grow_for_replication(&mut lab.workspace, side);
            }
            let mode = headline::choose(&mut lab.workspace, side, word, id);
            is_switch = mode.is_some_and(|mode| protocol::choose_in_menu(&mut lab.workspace, side, mode));
        });
        // Even without a table, the user should see what the new mode does with the faults.
        let run = self.run(Side::A);
        let may_replay =
            !self.is_comparing() && !run.is_locked(Lock::Time) && self.workspace.shows_results(side);
        let first = run.session.scenario().script.first().map(|step| step.at).filter(|at| *at < end.until);
        if let Some(first) = first.filter(|_| is_switch && !opens_table && may_replay) {
            self.deliver_events();
            self.results.replay.play_incident(&mut self.workspace, first, end);
        }
    }

    /// Gives a control of Settings a new value. `done` is false while its slider is still being dragged.
    pub fn enter_setting(&mut self, side: Side, name: &str, entry: &Entry, done: bool) {
        self.change_design(Source::Settings, false, &mut |lab| {
            lab.design.setup.enter(&mut lab.workspace, side, name, entry, done);
        });
    }

    /// Sets a control in the menu of a node or a link.
    pub fn enter_in_menu(&mut self, side: Side, on: Target, name: &str, entry: &Entry) {
        self.change_design(Source::Other, false, &mut |lab| {
            let links = if let Target::Link(a, b) = on { lab.map(side).in_cable(a, b) } else { Vec::new() };
            settings::enter_on(&mut lab.workspace, side, on, links, name, entry);
        });
    }

    /// Releases the pinned slider at this position.
    pub fn move_pin(&mut self, position: &str) {
        let Some(value) = self.compare.pin.release(&self.workspace, position) else { return };
        self.workspace.return_playhead();
        let design = value.in_run(&mut self.workspace, Side::A);
        self.compare.trade.continue_with_pin(&self.workspace, &|previous| value.in_design(previous), &design);
        self.change_design(Source::Pin, false, &mut |lab| {
            lab.workspace.begin_undo_group();
            lab.workspace.edit_from_start(Side::A, design.clone());
        });
    }

    /// Performs the offer of the trade button.
    pub fn accept_trade(&mut self) {
        let Some(offer) = self.compare.trade.offer() else { return };
        if let Some(node) = offer.cuts_off() {
            self.maps[Side::A].show_stroke_around(&self.workspace, node);
        }
        // Without an incident to replay, the playhead returns to where the user was.
        self.workspace.return_playhead();
        let plays_on = self.results.replay.end(&self.workspace).plays_on;
        if let Some(period) = self.compare.trade.accept(&mut self.workspace) {
            self.replay_period(period, plays_on);
        }
    }

    /// Performs an action, and opens the table if it has changed only the design. Returns whether it has. With
    /// `has_side_effects`, any keys that the action adds apply to both columns.
    pub(super) fn change_design(
        &mut self,
        source: Source,
        has_side_effects: bool,
        action: &mut dyn FnMut(&mut Self),
    ) -> bool {
        let plays_on = self.results.replay.end(&self.workspace).plays_on;
        let before = self.compare.trade.before_change(&mut self.workspace, source, has_side_effects);
        action(self);
        let period = before.and_then(|before| self.compare.trade.after_change(&mut self.workspace, before));
        period.inspect(|period| self.replay_period(*period, plays_on)).is_some()
    }

    /// After a steady period the playhead stays where it is, and so it does if the column shows nothing of the replay.
    fn replay_period(&mut self, period: Period, plays_on: bool) {
        if !is_steady(period, self.run(Side::A).session.scenario())
            && self.workspace.top().traits().has_offers
        {
            // The features have to drop their state of the old run before the replay starts.
            self.deliver_events();
            let end = End { until: period.end(), plays_on };
            self.results.replay.play_incident(&mut self.workspace, period.sent().from, end);
        }
    }
}
