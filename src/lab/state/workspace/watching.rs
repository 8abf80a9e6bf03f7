//! The key whose values the map shows. Both runs of a comparison show the same key.

use netsplit_sim::ids::Key;

use super::Workspace;
use crate::state::run::side::Side;
use crate::state::run::values::Wanted;
use crate::state::views::{Kind, View};

impl Workspace {
    /// Whether every open run has this key.
    pub fn has_key(&self, key: Key) -> bool {
        self.runs.all().all(|run| key == run.quiet_key || key.0 < run.session.scenario().keys)
    }

    /// The key that the clients' menus and the panels use. The choice outlasts a run's lack of that key, so that Undo restores it.
    pub fn watched(&self) -> Key {
        let key = self.views.key().unwrap_or_else(|| self.runs[Side::A].first_key());
        if self.has_key(key) { key } else { Key(0) }
    }

    /// The watched key, if the user chose it. Its view may be covered.
    pub fn chosen_key(&self) -> Option<Key> {
        self.views.key().map(|_| self.watched())
    }

    pub fn is_watching(&self) -> bool {
        self.top() == Kind::Watch
    }

    pub fn watch(&mut self, key: Key) {
        self.open_view(View::Watch(key));
        for &side in self.runs.sides() {
            self.refresh(side);
        }
    }

    pub(super) fn wanted(&self) -> Wanted {
        Wanted { key: self.watched(), is_in_scene: self.page.hosting.scene().is_some() }
    }
}
