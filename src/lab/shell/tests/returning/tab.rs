//! A browser tab for tests that reload the page or use the Back button.

use super::*;
use crate::workspace::saved_runs::{OPEN, StoredRuns};

/// A browser with one tab. It remembers addresses with the ids of their runs, and what the page stores.
pub(super) struct Tab {
    pub(super) lab: Lab,
    pub(super) past: Vec<(String, Option<u64>)>,
    pub(super) number: Option<u64>,
    pub(super) runs: String,
}

impl Tab {
    pub(super) fn new() -> Self {
        let mut tab = Self { lab: lab(), past: Vec::new(), number: None, runs: String::new() };
        tab.load("#/lab");
        tab
    }

    /// Applies effects. `here` is the address before them.
    pub(super) fn take(&mut self, effects: Vec<Effect>, here: (String, Option<u64>)) {
        for effect in effects {
            match effect {
                Effect::Store(OPEN, number) => self.number = number.parse().ok(),
                Effect::Address(_) => self.past.push(here.clone()),
                Effect::Fetch(_) => {
                    let scenes = packed_scenes(Stage::Cluster);
                    self.does(|lab| {
                        lab.apply(|lab| lab.guided.receive_scenes(&mut lab.workspace, Some(&scenes)));
                    });
                }
                _ => {}
            }
        }
        self.settle();
    }

    /// Runs frames until the replay has finished.
    pub(super) fn settle(&mut self) {
        self.lab.tick(16.0, &mut || true);
        settle(&mut self.lab);
    }

    pub(super) fn does(&mut self, what: impl Fn(&mut Lab)) {
        let here = (self.address(), self.number);
        let effects = self.lab.dispatch(To::A, &|lab, _| what(lab));
        self.take(effects, here);
    }

    pub(super) fn play(&mut self, wall_ms: u32) {
        play(&mut self.lab, wall_ms);
    }

    pub(super) fn address(&mut self) -> String {
        let route = self.lab.workspace.own_route().expect("short");
        if self.lab.workspace.page.route.is_lab() {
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
