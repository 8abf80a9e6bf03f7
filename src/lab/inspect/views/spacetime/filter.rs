//! The user's choice of lanes, kinds of messages and timestamps.

use netsplit_content::diagram::lab_link::Style;
use netsplit_diagram::record::State;
use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::view::{Bands, Follow, Routine};
use netsplit_diagram::{Recording, View};
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

use crate::state::run::Run;

/// With more lanes than this, arrows cross too many of them to be read.
pub(super) const MOST_LANES: usize = 24;

#[derive(Clone, Debug, Default)]
pub struct Filter {
    pub shows_heartbeats: bool,
    pub hides_repeats: bool,
    pub timestamps: Option<Timestamps>,
    /// `None`: roles where they change, and values elsewhere.
    pub bands: Option<Bands>,
    pub(super) hidden_kinds: Vec<String>,
    pub(super) hidden_lanes: Vec<Endpoint>,
    /// The settings that only a link can make, if a link opened this diagram.
    pub(super) linked: Option<Style>,
}

fn toggle<T: PartialEq>(list: &mut Vec<T>, item: T) {
    match list.iter().position(|other| *other == item) {
        Some(index) => _ = list.remove(index),
        None => list.push(item),
    }
}

impl Filter {
    /// Only a scene puts the lanes in an order of its own.
    pub(crate) fn is_from_scene(&self) -> bool {
        self.linked.as_ref().is_some_and(|linked| !linked.order.is_empty())
    }

    pub fn shows_kind(&self, kind: &str) -> bool {
        self.hidden_kinds.iter().all(|hidden| hidden != kind)
    }

    pub fn shows_lane(&self, lane: Endpoint) -> bool {
        !self.hidden_lanes.contains(&lane)
    }

    pub fn hidden_count(&self) -> usize {
        let hides_senders = self.linked.as_ref().is_some_and(|linked| !linked.senders.is_empty());
        self.hidden_kinds.len() + self.hidden_lanes.len() + usize::from(hides_senders)
    }

    pub fn toggle_kind(&mut self, kind: &str) {
        toggle(&mut self.hidden_kinds, kind.to_owned());
    }

    pub fn toggle_lane(&mut self, lane: Endpoint) {
        toggle(&mut self.hidden_lanes, lane);
    }

    pub fn show_all(&mut self) {
        self.hidden_kinds.clear();
        self.hidden_lanes.clear();
        if let Some(linked) = &mut self.linked {
            linked.senders.clear();
        }
    }

    /// There is a different run. A link's settings were chosen for the link's own run, so none of them stays.
    pub(super) fn reset(&mut self) {
        if self.linked.is_some() {
            *self = Self::default();
        }
        self.show_all();
    }

    pub(super) fn view(&self, run: &Run, recording: &Recording, follow: Follow, to: Time) -> View {
        let is_operation = matches!(follow, Follow::Operation(_));
        let changes_role = |states: &Vec<State>| {
            states.windows(2).any(|pair| pair[0].role != pair[1].role && pair[1].status == pair[0].status)
        };
        let has_elections = run.session.profile().election_notes.is_some();
        let has_roles = follow == Follow::Election
            || !is_operation && has_elections && recording.states.iter().any(changes_role);
        let style = self.linked.clone().unwrap_or_default();
        let mut lanes = style.order;
        lanes.retain(|lane| recording.names.has(*lane));
        for lane in View::lanes_for(recording) {
            if !lanes.contains(&lane) {
                lanes.push(lane);
            }
        }
        // The lanes have the map's names, unless the link has other words for them.
        let renamed = run.names.nodes.iter().zip(&run.shown_names.nodes).filter(|(own, shown)| own != shown);
        let mut words = style.words;
        words.extend(renamed.map(|(own, shown)| (own.clone(), shown.clone())));
        let mut view = View {
            to,
            now: run.session.now(),
            lanes,
            hidden: self.hidden_kinds.clone(),
            routine: match (self.shows_heartbeats, is_operation || style.hides_ticks) {
                (true, _) => Routine::Arrows,
                (false, true) => Routine::Hidden,
                (false, false) => Routine::Ticks,
            },
            follow,
            bands: self.bands.unwrap_or(if has_roles { Bands::Roles } else { Bands::Values }),
            has_timers: style.has_timers || follow == Follow::Election,
            timestamps: self.timestamps,
            hides_repeats: self.hides_repeats,
            senders: style.senders,
            has_cards: style.has_cards,
            state_picture: style.state_picture,
            shows_omitted: style.shows_omitted,
            clocks: style.clocks,
            words,
            hides_details: style.hides_details,
            colours: style.colours,
            ..View::default()
        };
        view.lanes = self.lanes(run, recording, &view);
        view
    }

    /// `view` has every lane.
    fn lanes(&self, run: &Run, recording: &Recording, view: &View) -> Vec<Endpoint> {
        if let Some(node) = run.viewpoint {
            return vec![node.into()];
        }
        let mut lanes = view.lanes.clone();
        match view.follow {
            Follow::Everything => {}
            Follow::Election => lanes.retain(|lane| lane.node().is_some()),
            Follow::Operation(_) => {
                let client =
                    view.operations(recording).next().map(|operation| Endpoint::from(operation.client));
                lanes.retain(|lane| lane.node().is_some());
                // A replica that the operation never reached is worth seeing, unless there are many.
                if lanes.len() > MOST_LANES / 3 {
                    let ends: Vec<_> =
                        view.arrows(recording).flat_map(|message| [message.from, message.to]).collect();
                    lanes.retain(|lane| ends.contains(lane));
                }
                lanes.splice(0..0, client);
            }
        }
        let first = lanes.first().copied();
        lanes.retain(|lane| self.shows_lane(*lane));
        lanes.truncate(MOST_LANES);
        if lanes.is_empty() { first.into_iter().collect() } else { lanes }
    }
}
