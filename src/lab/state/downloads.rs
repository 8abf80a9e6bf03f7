//! Says which parts of the program an address or an action needs. The deployed lab starts with primary/backup and the first
//! screen, and downloads the rest on demand.

use netsplit_protocols::{ALL, on_demand, scripted};
use netsplit_scenario::{Scenario, link};

use crate::state::examples;
use crate::state::on_demand::has_script;
use crate::state::page::panels::Panel;
use crate::state::page::route::{Embedded, Route, Tool};
use crate::state::page::suffix::{KEY, NO_KEY, SHARE, Suffix, TAB};
use crate::state::run::values::uses_quiet_key;
use crate::state::views::{Kind, Module};

/// The parts that something needs besides the first download. The default is nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Needs {
    /// One bit for each index in [`ALL`].
    protocols: u32,
    pub sharding: bool,
    /// The view of a watched key.
    pub watch: bool,
    /// The panels, the explanations and the teaching tools.
    pub tools: bool,
    /// The code that runs a script, and the JavaScript engine.
    pub scripting: bool,
    /// The views of assignments, challenges and grading.
    pub assignments: bool,
}

impl Needs {
    const NOTHING: Self = Self {
        protocols: 0,
        sharding: false,
        watch: false,
        tools: false,
        scripting: false,
        assignments: false,
    };
    pub const ALL_PROTOCOLS: Self = Self { protocols: u32::MAX, sharding: true, ..Self::NOTHING };
    /// Any run without a script, which may open by watching a key.
    pub const ANY_RUN: Self = Self { watch: true, ..Self::ALL_PROTOCOLS };
    pub const WATCH: Self = Self { watch: true, ..Self::NOTHING };
    /// The tools can start any built-in protocol. Scripting and assignments aren't included, because most visits need neither.
    pub const EVERYTHING: Self = Self { tools: true, ..Self::ANY_RUN };
    pub const SCRIPTING: Self = Self { scripting: true, ..Self::NOTHING };
    pub const ASSIGNMENTS: Self = Self { assignments: true, ..Self::EVERYTHING };

    pub fn of_run(scenario: &Scenario) -> Self {
        if scenario.protocol.script.is_some() {
            return Self::SCRIPTING;
        }
        let entry = netsplit_protocols::find(&scenario.protocol.name);
        let on_demand = entry.filter(|entry| on_demand::module_name(entry).is_some());
        Self {
            protocols: on_demand.map_or(0, |entry| 1 << entry.index),
            sharding: scenario.has_controller(),
            watch: uses_quiet_key(scenario),
            ..Self::default()
        }
    }

    /// `is_return` is true if the tab has stored a run for this address.
    pub fn of_address(hash: &str, is_return: bool) -> Self {
        let of_example = |id: &str| {
            let example = examples::ALL.iter().find(|example| example.id == id);
            example.map(|example| Self::of_run(&example.scenario())).unwrap_or_default()
        };
        let view = Suffix::of(hash);
        let opens = |module| Kind::in_link(&view).any(|kind| kind.traits().module == module);
        // Any other panel fetches the tools when it is drawn, but the diagram needs them to read its settings.
        let has_panel = view.get(SHARE).is_some() || view.get(TAB) == Some(Panel::SPACE_TIME.0);
        let route = Route::parse(hash);
        let linked = match &route {
            // The lab reports a damaged link when it opens it.
            Route::Run(code) | Route::Embed(code, _) => {
                link::decode(code).map(|shared| Self::of_run(&shared.scenario)).unwrap_or_default()
            }
            _ => Self { scripting: has_script(hash), ..Self::default() },
        };
        let needs = match route {
            Route::Run(_) if has_panel => Self::EVERYTHING,
            Route::Embed(_, Embedded::Diagram) => Self::EVERYTHING,
            Route::Run(_) | Route::Embed(..) if opens(Module::Tools) => Self::EVERYTHING,
            // The run's undo history and branches may have other protocols.
            Route::Lab | Route::Run(_) | Route::Example(_) if is_return => Self::ANY_RUN,
            Route::Lab => of_example(examples::welcome_id(hash)),
            Route::Example(id) => of_example(&id),
            Route::Run(_) | Route::Embed(..) => Self {
                watch: opens(Module::Watch) || linked.watch && view.get(KEY) != Some(NO_KEY),
                ..linked
            },
            Route::Assignment(..)
            | Route::Homework(_)
            | Route::Compare(_, _, Some(_))
            | Route::Open(Tool::Assignment | Tool::Puzzle | Tool::Exercise | Tool::Grading) => {
                Self::ASSIGNMENTS
            }
            _ => Self::EVERYTHING,
        };
        Self { scripting: linked.scripting, ..needs }
    }

    pub fn with_tools(self) -> Self {
        Self { scripting: self.scripting, assignments: self.assignments, ..Self::EVERYTHING }
    }

    pub fn protocols(self) -> impl Iterator<Item = &'static netsplit_protocols::Entry> {
        ALL.iter().filter(move |entry| self.protocols & 1 << entry.index != 0)
    }

    /// The end of a shared link, such as `?raft&sharding`. It names the modules, so that the page can fetch them before it
    /// is able to decode the link. Everything that reads a link ignores it.
    pub fn link_suffix(self) -> String {
        // The link's key already says that it is watched.
        let modules = Self { watch: false, ..self }.modules();
        if modules.is_empty() { String::new() } else { format!("?{}", modules.join("&")) }
    }

    /// The modules' names, as in `lab-page/shell/modules.rs`.
    pub fn modules(self) -> Vec<&'static str> {
        let mut modules: Vec<&str> = self.protocols().filter_map(on_demand::module_name).collect();
        modules.extend(self.sharding.then_some(on_demand::SHARDING));
        modules.extend(self.scripting.then_some(scripted::MODULE));
        modules.extend(self.watch.then_some("watch"));
        modules.extend(self.tools.then_some("tools"));
        modules.extend(self.assignments.then_some("assignments"));
        modules
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Session;
    use netsplit_scenario::format::text;

    use super::*;

    fn code(settings: &str) -> String {
        let nodes = r#"nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]"#;
        let scenario = text::parse(&format!("{settings}\n{nodes}")).expect("a scenario");
        Session::new(scenario).expect("valid").link().expect("short")
    }

    #[test]
    fn the_first_screen_needs_no_download() {
        assert!(ALL.len() <= u32::BITS as usize);
        assert_eq!(Needs::of_address("", false), Needs::default());
        // The lab opens it before it opens any address.
        assert_eq!(Needs::of_run(&examples::ALL[0].scenario()), Needs::default());
    }

    #[test]
    fn a_link_needs_only_its_own_modules_and_names_them() {
        for (settings, suffix) in [
            (r#"protocol = { name = "primary-backup" }"#, ""),
            (r#"protocol = { name = "chain", repair = "on" }"#, "?chain&sharding"),
            (r#"protocol = { name = "abd" }"#, "?atomic_register"),
            ("protocol = { name = \"raft\" }\npartitioning = { scheme = \"ring\" }", "?raft&sharding"),
        ] {
            let code = code(settings);
            for route in [Route::Run(code.clone()), Route::Embed(code.clone(), Embedded::Meters)] {
                let needs = Needs::of_address(&route.print(), false);
                assert_eq!((needs.link_suffix().as_str(), needs.tools), (suffix, false));
                let shared = route.print() + suffix;
                assert_eq!(Route::parse(&shared), route);
                assert_eq!(link::decode(&shared), link::decode(&code));
            }
        }
    }

    #[test]
    fn a_return_needs_all_protocols_and_other_pages_need_everything() {
        let run = Route::Run(code(r#"protocol = { name = "primary-backup" }"#)).print();
        assert_eq!(Needs::of_address(&run, true), Needs::ANY_RUN);
        for (key, needs) in [("x", Needs::WATCH), ("1", Needs::WATCH), ("none", Needs::default())] {
            assert_eq!(Needs::of_address(&format!("{run}?key={key}"), false), needs);
        }
        for hash in ["#/open/grading", "#/task/abc"] {
            assert_eq!(Needs::of_address(hash, false), Needs::ASSIGNMENTS, "{hash}");
        }
        for hash in [
            "#/open/lessons",
            "#/present/abc",
            "#/chapter/1",
            "#/history",
            "#/lab/3.abc?tab=spacetime",
            "#/embed/diagram/3.abc",
        ] {
            assert_eq!(Needs::of_address(hash, false), Needs::EVERYTHING, "{hash}");
        }
        assert_eq!(Needs::of_address("#/lab/3.damaged", false), Needs::default());
    }
}
