//! The menus of a link, and of a message in flight.

use netsplit_gradebook::assignment::Permission;
use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::{MessageEdit, Messages};
use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::{Endpoint, MessageId};
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::time::Span;

use super::model::{Command, Menu};
use super::texts;
use crate::design::setup::controls::{self, AppliesFrom, list};
use crate::map::Map;
use crate::map::picture::Cut;
use crate::{describe, units};

/// The most links of a cable that are listed: those between two sites of 16 nodes.
const MOST_LISTED_LINKS: usize = 256;
/// The delay of replication. A run that is watched in slow motion gets a shorter one.
const REPLICATION_DELAY: Span = Span::from_ms(300);
/// A delay needs steps for each pair of nodes, which between large sites would fill the script.
const MOST_DELAY_STEPS: usize = 128;
/// The settings of a link that come first.
const DELAY_AND_LOSS: [&str; 3] = ["round_trip_ms", "base_ms", "loss"];

impl Map<'_> {
    pub(super) fn link_menu(&self, a: Endpoint, b: Endpoint) -> Menu {
        if self.is_partition_cross(a, b) {
            let mut menu = Menu::new(texts::PARTITION);
            menu.item(
                "heal",
                texts::HEAL,
                texts::HEAL_PARTITION_HINT,
                Command::All(self.rejoining_actions()),
            );
            return menu;
        }
        let ([from, to], link) = (self.end_names(a, b), self.cable(a, b));
        let is_cable = self.is_cable(a, b);
        let mut menu = Menu::new(if is_cable { texts::site_link(from, to) } else { texts::link(from, to) });
        let each = |what: &dyn Fn(Endpoint, Endpoint) -> Action| Command::All(self.for_cable(a, b, what));
        let cut = link.map_or(Cut::No, |link| Cut::of(*self, &link));
        if cut != Cut::No {
            menu.item(
                "heal",
                texts::HEAL,
                texts::BOTH_DIRECTIONS,
                Command::All(self.cut_actions(a, b, false)),
            );
        }
        if cut != Cut::Both {
            menu.item("cut", texts::CUT, texts::BOTH_DIRECTIONS, Command::All(self.cut_actions(a, b, true)));
        }
        self.replication_delay(a, b, &mut menu);
        if is_cable && (2..=MOST_LISTED_LINKS).contains(&self.link_count(a, b)) {
            self.single_links(a, b, &mut menu);
        }
        if cut == Cut::No {
            let hint = texts::CUT_ONE_WAY_HINT;
            menu.item("cut-forward", texts::cut_one_way(from, to), hint, each(&Action::CutOneWay));
            menu.item("cut-back", texts::cut_one_way(to, from), hint, each(&|a, b| Action::CutOneWay(b, a)));
        }
        if self.run.cut_links().next().is_some() {
            menu.item("heal-all", texts::HEAL_ALL, texts::HEAL_ALL_HINT, Action::HealAll);
        }
        if let Some(link) = link {
            menu.fact(texts::DISTANCE, units::km(link.distance_km));
            menu.fact(texts::AT_LEAST, texts::one_way(units::span(link.floor)));
            menu.fact(texts::LOST, units::percent(link.quality.loss));
            let fields = list(AppliesFrom::Now, |form| controls::link(&mut link.quality.clone(), form));
            let (fields, rare) =
                fields.into_iter().partition(|field| DELAY_AND_LOSS.contains(&field.name.as_str()));
            let (quality, network) =
                (menu.group("quality", texts::QUALITY, fields), self.run.scenario_now().network);
            quality.needs = Some(Permission::Network);
            if link.quality != network {
                quality.now = texts::CUSTOM.to_owned();
            }
            // Like the distance, a measured round trip stays.
            if (LinkQuality { round_trip: None, ..link.quality }) != network {
                let reset = each(&|a, b| Action::SetLink(a, b, network));
                quality.item("as-network", texts::AS_NETWORK, texts::AS_NETWORK_HINT, reset);
            }
            menu.group("rare-quality", texts::MORE_SETTINGS, rare).needs = Some(Permission::Network);
        }
        menu
    }

    /// Adds an item that delays replication, or ends its delay. It covers both directions, because the leader may change.
    fn replication_delay(&self, a: Endpoint, b: Endpoint, menu: &mut Menu) {
        let delay_all = |all: Vec<Messages>, delay| {
            Command::All(
                all.into_iter()
                    .map(|one| Action::EditMessage(one, None, MessageEdit::Delay(delay)))
                    .collect(),
            )
        };
        let delayed = self.run.replication_delays().into_iter().map(|(messages, _)| messages);
        let delayed: Vec<_> = delayed.filter(|one| self.passes_along([one.from, one.to], a, b)).collect();
        if !delayed.is_empty() {
            menu.item("restore-replication", texts::RESTORE_REPLICATION, "", delay_all(delayed, Span::ZERO));
            return;
        }
        let mut all = Vec::new();
        for (a, b) in self.in_cable(a, b).into_iter().filter(|(a, b)| a.node().and(b.node()).is_some()) {
            for (label, _) in self.run.replication_kinds() {
                all.extend([Messages { from: a, to: b, label }, Messages { from: b, to: a, label }]);
            }
        }
        if (1..=MOST_DELAY_STEPS).contains(&all.len()) {
            let delay = self.run.scaled(REPLICATION_DELAY);
            let hint = texts::delay_replication_hint(units::span(delay));
            menu.item("delay-replication", texts::DELAY_REPLICATION, hint, delay_all(all, delay));
        }
    }

    /// Adds items that cut or heal the individual links of a cable.
    fn single_links(&self, a: Endpoint, b: Endpoint, menu: &mut Menu) {
        let (mut whole, mut cut) = (Vec::new(), Vec::new());
        let links = self.in_cable(a, b).into_iter().filter_map(|(a, b)| self.run.link(a, b));
        for LinkFrame { a, b, cut_forward, cut_back, .. } in links.filter(|link| link.b.node().is_some()) {
            let name = format!("{}–{}", self.run.place_name(a), self.run.place_name(b));
            if cut_forward || cut_back {
                cut.push((name, Action::Heal(a, b)));
            } else {
                whole.push((name, Action::Cut(a, b)));
            }
        }
        menu.item("cut-one", texts::CUT_ONE, "", Command::OneOf(whole));
        menu.item("heal-one", texts::HEAL_ONE, "", Command::OneOf(cut));
    }

    pub(super) fn message_menu(&self, id: MessageId) -> Option<Menu> {
        let (flight, about) = (self.run.flight(id)?, self.run.session.about());
        let mut menu = Menu::new(texts::message(describe::message_kind(flight.label, about)));
        if flight.held.is_some() {
            menu.item("release", texts::RELEASE, texts::RELEASE_HINT, Action::ReleaseMessage(id));
        } else {
            menu.item("hold", texts::HOLD, texts::HOLD_HINT, Action::HoldMessage(id));
        }
        menu.item("drop", texts::DROP, texts::DROP_HINT, Action::DropMessage(id));
        menu.item("duplicate", texts::DUPLICATE, texts::DUPLICATE_HINT, Action::DuplicateMessage(id));
        menu.fact(
            texts::ROUTE,
            texts::from_to(self.run.place_name(flight.from), self.run.place_name(flight.to)),
        );
        let carried = self.run.carried(flight);
        if !carried.is_empty() {
            menu.fact(texts::CARRIES, carried);
        }
        menu.fact(texts::SENT, texts::ago(units::span(self.run.frame.now.since(flight.sent))));
        menu.fact(texts::STATE, self.run.arrival(flight));
        if let Some(kind) = about.messages.get(usize::from(flight.label)) {
            menu.fact(texts::MEANS, kind.summary);
        }
        Some(menu)
    }
}
