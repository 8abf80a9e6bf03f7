//! The choice of the key whose values the map shows. Both runs of a comparison show the same key.

use netsplit_sim::ids::Key;

use super::Workspace;
use crate::state::run::Run;
use crate::state::run::side::Side;

/// A run with requests for `x` opens by watching it, whether it comes from an example, a file or a link.
pub(super) fn initial_key(run: &Run) -> Option<Key> {
    run.uses_quiet_key().then_some(Key::QUIET)
}

impl Workspace {
    /// Whether every open run has this key.
    pub fn has_key(&self, key: Key) -> bool {
        self.runs.all().all(|run| key == run.quiet_key || key.0 < run.session.scenario().keys)
    }

    /// The key that the clients' menus and the views use. The choice outlasts a run's lack of that key, so that Undo restores it.
    pub fn watched(&self) -> Key {
        let key = self.chosen_key.unwrap_or_else(|| self.runs[Side::A].first_key());
        if self.has_key(key) { key } else { Key(0) }
    }

    /// The watched key, if the user chose it.
    pub fn chosen_key(&self) -> Option<Key> {
        self.chosen_key.map(|_| self.watched())
    }

    pub fn can_watch(&self) -> bool {
        let can_show =
            |side: &Side| self.runs[*side].can_be_watched() && self.runs[*side].viewpoint.is_none();
        (self.page.has_free_playback()
            || self.page.restrictions.slide.watches_key
            || self.page.restrictions.scene.watches_key)
            && self.runs.sides().iter().all(can_show)
    }

    pub fn is_watching(&self) -> bool {
        self.chosen_key.is_some() && self.can_watch()
    }

    pub fn watch(&mut self, key: Key) {
        self.choose_key(Some(key));
    }

    pub(crate) fn choose_key(&mut self, key: Option<Key>) {
        self.chosen_key = key;
        for &side in self.runs.sides() {
            self.refresh(side);
        }
    }
}
