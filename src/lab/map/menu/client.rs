//! The menu of a client.

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::model::{Command, Menu};
use super::texts;
use crate::map::Map;
use crate::map::sharding_code::SHARDING;
use crate::state::run::values::colours::{Seen, last_seen};
use crate::{describe, units};

/// The most elements of a set that can be removed from the menu.
const ELEMENTS: usize = 8;
/// The items that are under “More”.
const RARE_ITEMS: [&str; 6] = ["delete", "cas", "add", "insert", "remove", "silence"];

impl Map<'_> {
    pub(super) fn client_menu(&self, id: ClientId) -> Option<Menu> {
        let client = self.run.frame.clients.get(id.index())?;
        let mut menu = Menu::new(texts::client(self.run.names.client(id)));
        if self.run.has_shops() && !self.workspace.page.shows_all_controls() {
            let (key, seat) = (self.workspace.watched(), self.run.shown_key(self.workspace.watched()));
            // No shop sells a seat that it knows to be sold.
            if self.run.frame.nodes[client.home.index()].replica.keys.iter().all(|held| held.key != key) {
                let buy = Action::Operate(id, Call::Write { key, value: Value::FRESH });
                menu.item("write", texts::buy(&seat), texts::BUY_HINT, buy);
            }
            menu.item(
                "read",
                texts::look_at(&seat),
                texts::LOOK_AT_HINT,
                Action::Operate(id, Call::Read { key }),
            );
            return Some(menu);
        }
        self.operations(id, &mut menu);
        // Queries are what a sharded cluster adds, so they come first.
        if let Some(code) = SHARDING.get() {
            let others = std::mem::replace(&mut menu.items, (code.queries)(self, id));
            menu.items.extend(others);
        }
        if self.run.scenario_now().clients[id.index()].pace == Pace::Silent {
            let work = Action::SetPace(id, Pace::Closed { think: Span::from_ms(20) });
            menu.item("go", texts::WORK, texts::WORK_HINT, work);
        } else {
            let silent = Action::SetPace(id, Pace::Silent);
            menu.item("silence", texts::SILENCE, texts::SILENCE_HINT, silent);
        }
        self.isolation(id.into(), &mut menu);
        menu.items.iter_mut().for_each(|item| item.is_under_more = RARE_ITEMS.contains(&item.name));
        self.add_client_facts(id, &mut menu);
        menu.fact(texts::TALKS_TO, self.run.node_name(self.fallback_node(id).unwrap_or(client.home)));
        menu.fact(texts::WAITS_FOR, units::count(client.pending as u64, texts::OPERATION));
        let history = self.run.session.cluster().history();
        if let Some(last) = client.last.and_then(|last| history.operations.get(last.index())) {
            menu.fact(texts::LAST, describe::outcome(last, history, &self.run.map_names()));
        }
        Some(menu)
    }

    /// The operations that the protocol supports, on the watched key, writes before reads.
    fn operations(&self, id: ClientId, menu: &mut Menu) {
        let (key, value) = (self.workspace.watched(), Value::FRESH);
        let k = describe::key(key);
        let ask = |call| Action::Operate(id, call);
        menu.item("write", texts::write(&k), texts::WRITE_HINT, ask(Call::Write { key, value }));
        menu.item("read", texts::read(&k), texts::READ_HINT, ask(Call::Read { key }));
        menu.item("delete", texts::delete(&k), texts::DELETE_HINT, ask(Call::delete(key)));
        let history = self.run.session.cluster().history();
        let (from, hint) = match last_seen(history, id, key) {
            Seen::Read(value) | Seen::Wrote(value) => {
                (Some(value), texts::only_if_still(describe::stored_value(history, key, value)))
            }
            _ => (None, texts::ONLY_IF_NEVER_WRITTEN.to_owned()),
        };
        menu.item("cas", texts::compare_and_set(&k), hint, ask(Call::Cas { key, from, to: value }));
        let amount = |amount| (format!("{amount:+}").replace('-', "−"), ask(Call::Add { key, amount }));
        let amounts = Command::OneOf([1, 10, -1, -10].map(amount).into());
        menu.item("add", texts::add(&k), texts::ADD_HINT, amounts);
        let insert = ask(Call::Insert { key, value });
        menu.item("insert", texts::insert(&k), texts::INSERT_HINT, insert);
        // Offers the elements that the client's home node has.
        let home = self.run.frame.clients.get(id.index()).map(|client| client.home);
        let node = home.and_then(|home| self.run.frame.nodes.get(home.index()));
        let held = node.into_iter().flat_map(|node| &node.replica.keys).filter(|held| held.key == key);
        let remove = |value| (describe::value_of(key, value), ask(Call::Remove { key, value }));
        let elements = held.take(ELEMENTS).map(|held| remove(held.value)).collect();
        menu.item("remove", texts::remove(&k), texts::REMOVE_ELEMENT_HINT, Command::OneOf(elements));
        let calls = self.run.session.supported_calls();
        menu.items.retain(|item| calls.iter().any(|kind| kind.name() == item.name));
    }
}
