//! A browser tab for tests that reload the page or use the Back button.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::*;
use crate::state::workspace::saved_runs::{OPEN, StoredRuns};
use crate::teach::unfinished::{STORED, STORED_NEW_RUN};

thread_local! {
    /// The storage that all tabs of a test share.
    pub(super) static STORAGE: RefCell<BTreeMap<&'static str, String>> = const { RefCell::new(BTreeMap::new()) };
}

pub(super) fn stored(key: &str) -> Option<String> {
    STORAGE.with_borrow(|storage| storage.get(key).cloned())
}

/// A browser with one tab. It remembers addresses with the ids of their runs, and what the page stores.
pub(crate) struct Tab {
    pub(crate) lab: Lab,
    pub(super) past: Vec<(String, Option<u64>)>,
    pub(super) number: Option<u64>,
    pub(super) runs: String,
    pub(super) announced: Vec<String>,
    /// The effects that no test has taken yet.
    pub(super) effects: Vec<Effect>,
    /// Whether it reads and writes [`STORAGE`].
    has_storage: bool,
}

impl Tab {
    pub(crate) fn new() -> Self {
        let mut tab = Self::without_storage("#/lab");
        tab.load("#/lab");
        tab
    }

    pub(super) fn without_storage(hash: &str) -> Self {
        Self {
            lab: page(hash),
            past: Vec::new(),
            number: None,
            runs: String::new(),
            announced: Vec::new(),
            effects: Vec::new(),
            has_storage: false,
        }
    }

    /// A tab that shares unfinished work with the other tabs.
    pub(super) fn open(hash: &str) -> Self {
        let mut tab = Self { has_storage: true, ..Self::without_storage(hash) };
        tab.does(|_| {});
        tab
    }

    fn share(&mut self, effects: &[Effect]) {
        self.effects.extend_from_slice(effects);
        for effect in effects.iter().filter(|_| self.has_storage) {
            // The other keys belong to a single tab.
            if let Effect::Store(key @ (STORED | STORED_NEW_RUN), value) = effect {
                STORAGE.with_borrow_mut(|storage| storage.insert(*key, value.clone()));
            }
        }
    }

    /// Applies effects. `here` is the address before them.
    pub(super) fn take(&mut self, effects: Vec<Effect>, here: (String, Option<u64>)) {
        self.share(&effects);
        for effect in effects {
            match effect {
                Effect::Store(OPEN, number) => self.number = number.parse().ok(),
                Effect::Announce(text) => self.announced.push(text),
                Effect::Address(_) => self.past.push(here.clone()),
                Effect::Fetch(_) => {
                    let scenes = packed_scenes(Stage::Cluster);
                    self.does(|lab| {
                        lab.apply(|lab| lab.teach.guided.receive_scenes(&mut lab.workspace, Some(&scenes)));
                    });
                }
                _ => {}
            }
        }
        self.settle();
    }

    /// Runs frames until the replay has finished.
    pub(super) fn settle(&mut self) {
        let effects = self.lab.tick(16.0, &mut || true);
        self.share(&effects);
        settle(&mut self.lab);
    }

    pub(crate) fn does(&mut self, what: impl Fn(&mut Lab)) {
        let here = (self.address(), self.number);
        let has_storage = self.has_storage;
        let effects = self.lab.dispatch(To::A, &|lab, _| {
            if has_storage {
                lab.teach.load_storage(&mut lab.workspace, stored);
            }
            what(lab);
        });
        self.take(effects, here);
    }

    pub(super) fn play(&mut self, wall_ms: u32) {
        play(&mut self.lab, wall_ms);
    }

    pub(super) fn address(&mut self) -> String {
        let route = self.lab.workspace.own_route().expect("short");
        if self.lab.workspace.page.allowed().panels {
            route.print()
        } else {
            self.lab.workspace.page.route.print()
        }
    }

    pub(super) fn follow(&mut self, link: &str) {
        let here = (self.address(), self.number);
        self.past.push(here);
        self.does(|lab| lab.apply(|lab| lab.open_address(link, None)));
    }

    pub(super) fn back(&mut self) {
        let (address, number) = self.past.pop().expect("a past");
        self.does(|lab| lab.apply(|lab| lab.open_address(&address, number)));
    }

    pub(super) fn store(&mut self) {
        self.runs = self.lab.workspace.runs_to_store().expect("something has changed");
        assert!(self.lab.workspace.runs_to_store().is_none(), "nothing has changed since");
    }

    pub(super) fn reload(&mut self) {
        let address = self.address();
        self.load(&address);
    }

    pub(super) fn load(&mut self, address: &str) {
        let stored_runs = StoredRuns { runs: self.runs.clone(), number: self.number, unused: 0 };
        self.lab =
            Lab::new(BASE, address, &Preferences { reduced_motion: true, stored_runs, ..Default::default() });
        let effects = self.lab.workspace.out.take_effects();
        self.take(effects, (address.to_owned(), self.number));
    }
}
