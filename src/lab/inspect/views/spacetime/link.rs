//! The diagram's window and filter in a link.

use netsplit_content::diagram::lab_link::Settings;
use netsplit_sim::trace::{REQUEST, RESPONSE};

use super::SpaceTime;
use super::filter::Filter;
use crate::describe;
use crate::state::page::suffix::Suffix;
use crate::state::run::Run;

impl SpaceTime {
    pub(crate) fn add_to_link(&self, run: &Run, view: &mut Suffix) {
        let Filter { shows_heartbeats, hides_repeats, timestamps, bands, hidden_kinds, hidden_lanes, linked } =
            self.filter.clone();
        let settings = Settings {
            window: (!self.window.follow).then(|| (self.window.from(), self.window.to())),
            hidden_lanes,
            hidden_kinds,
            shows_heartbeats,
            hides_repeats,
            timestamps,
            bands,
            style: linked.unwrap_or_default(),
        };
        settings.write(&run.names).iter().for_each(|part| view.add_flag(part));
    }

    pub(crate) fn show_link(&mut self, run: &Run, view: &Suffix) {
        let about = run.session.about();
        let labels = [REQUEST, RESPONSE].into_iter().chain(0..about.messages.len() as u8);
        let kinds: Vec<_> = labels.map(|label| describe::message_kind(label, about)).collect();
        let Settings {
            window,
            hidden_lanes,
            hidden_kinds,
            shows_heartbeats,
            hides_repeats,
            timestamps,
            bands,
            style,
        } = Settings::read(&|name| view.get(name), &run.names, &kinds);
        let linked = Some(style);
        self.filter =
            Filter { shows_heartbeats, hides_repeats, timestamps, bands, hidden_kinds, hidden_lanes, linked };
        if let Some((from, to)) = window {
            self.window.show(from, to);
        }
    }
}
