//! The lab's examples. They are files in `static/runs`, listed in `static/examples.toml` and compiled in by `build.rs`.

use std::sync::OnceLock;

use netsplit_scenario::Scenario;
use netsplit_scenario::format::tree::{Tree, field};
use netsplit_scenario::format::{plain, read};
use netsplit_scenario::model::Step;

use self::checksum::checksum;

mod checksum;
pub mod experiments;
#[cfg(test)]
mod tests;

// Defines `GROUPS` and `EXAMPLES`.
include!(concat!(env!("OUT_DIR"), "/examples.rs"));

/// In the order of `static/examples.toml`. `Lab::new` opens the first one.
pub static ALL: &[Example] = &EXAMPLES;

/// The id of the example that a newcomer sees first.
pub const WELCOME: &str = "three-cities";
/// The ids of the other introductory examples. Like that of [`WELCOME`], their note is a hint for the first step.
pub const BEGINNINGS: [&str; 3] = ["two-shops", "first-one-fails", "five-on-three-continents"];

pub struct Example {
    /// The name of its file in `static/runs`, without `.toml`.
    pub id: &'static str,
    /// Its heading and its label in the menu, if it is there.
    listing: Option<(&'static str, &'static str)>,
    pub title: &'static str,
    note: &'static str,
    /// The checksums of the titles and notes that it used to have, which older links still contain.
    former_texts: &'static [u32],
    /// The initial playback speed, in milliseconds of the run per second.
    pub ms_per_second: u64,
    /// The scenario without its title and note, as the section `[run]` in the [`plain`] format.
    packed: &'static str,
    /// Cached, because [`Self::is_true_of`] is called on every render.
    scenario: OnceLock<Scenario>,
}

impl Example {
    const fn new(
        id: &'static str,
        listing: Option<(&'static str, &'static str)>,
        title: &'static str,
        note: &'static str,
        former_texts: &'static [u32],
        ms_per_second: u64,
        packed: &'static str,
    ) -> Self {
        Self { id, listing, title, note, former_texts, ms_per_second, packed, scenario: OnceLock::new() }
    }

    pub fn scenario(&self) -> Scenario {
        self.unpacked().clone()
    }

    pub fn is_listed(&self) -> bool {
        self.listing.is_some()
    }

    pub fn menu_label(&self) -> &'static str {
        self.listing.map_or(self.title, |(_, label)| label)
    }

    /// Whether this is the example's title, now or in an older link.
    pub(crate) fn has_title(&self, title: &str) -> bool {
        title == self.title || self.former_texts.contains(&checksum(title))
    }

    fn unpacked(&self) -> &Scenario {
        self.scenario.get_or_init(|| match read::scenario(&unpack(self.packed)) {
            Ok(run) => Scenario { title: self.title.to_owned(), note: self.note.to_owned(), ..run },
            Err(problems) => panic!("{}.toml: {}", self.id, problems[0]),
        })
    }

    /// Whether the note is still true of a scenario: it has the example's protocol, its nodes and all of its steps. Further
    /// steps are fine, because the note asks for them.
    pub(crate) fn is_true_of(&self, scenario: &Scenario) -> bool {
        let own = self.unpacked();
        // An older link has an earlier version of the example, which its own note describes.
        if scenario.note != own.note && scenario.keys != own.keys {
            return true;
        }
        (&own.protocol, &own.partitioning, own.nodes.len())
            == (&scenario.protocol, &scenario.partitioning, scenario.nodes.len())
            && self.is_played_in(scenario)
    }

    pub(crate) fn steps(&self) -> &[Step] {
        &self.unpacked().script
    }

    /// Whether a scenario still has all of the example's steps.
    pub(crate) fn is_played_in(&self, scenario: &Scenario) -> bool {
        self.unpacked().script.iter().all(|step| scenario.script.contains(step))
    }
}

fn unpack(packed: &str) -> Tree {
    let run = plain::read(packed).ok().and_then(|tree| field(&tree, "run").cloned());
    Tree::from(run.expect("build.rs writes the plain format"))
}

/// The menu's headings, first [`GROUPS`] and then in the order of their first appearance, each with the indices in [`ALL`] of its examples.
pub fn menu() -> Vec<(&'static str, Vec<usize>)> {
    let mut groups: Vec<(&str, Vec<usize>)> = GROUPS.iter().map(|group| (*group, Vec::new())).collect();
    for (number, example) in ALL.iter().enumerate() {
        let Some((heading, _)) = example.listing else { continue };
        match groups.iter_mut().find(|(group, _)| *group == heading) {
            Some((_, numbers)) => numbers.push(number),
            None => groups.push((heading, vec![number])),
        }
    }
    groups.retain(|(_, numbers)| !numbers.is_empty());
    groups
}

/// The example that the lab opens if its address names no run. The link from the scenes opens the ticket shops.
pub(crate) fn welcome_id(hash: &str) -> &'static str {
    if hash == "#/shops" { BEGINNINGS[0] } else { WELCOME }
}

/// The index in [`ALL`] of the example with this id.
///
/// # Panics
///
/// If there is no such example. Ids come from the code, never from a user.
pub fn place_of(id: &str) -> usize {
    ALL.iter().position(|example| example.id == id).unwrap_or_else(|| panic!("no example has the id {id}"))
}

/// The example that a scenario was made from, unless its note has been replaced.
///
/// Links, files and saved runs don't store an example's id, so the note is the only trace of it. Callers compare
/// [`Example::id`].
pub fn origin(scenario: &Scenario) -> Option<&'static Example> {
    let sum = checksum(&scenario.note);
    ALL.iter().find(|example| example.note == scenario.note || example.former_texts.contains(&sum))
}
