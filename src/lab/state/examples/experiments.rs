//! The experiments that test the book's claims. They are files in `static/experiments`, compiled in by `build.rs`.

use netsplit_scenario::Scenario;
use netsplit_scenario::format::read;

use super::{ALL as EXAMPLES, place_of, unpack};

/// In the order of their files.
pub static ALL: &[Experiment] = include!(concat!(env!("OUT_DIR"), "/experiments.rs"));

pub struct Experiment {
    pub id: &'static str,
    /// A word or two, for the link from the one before.
    pub name: &'static str,
    /// The title of its run.
    pub question: &'static str,
    /// The sentence that says what to do.
    say: &'static str,
    /// The end of a link, which says what is pinned or open.
    pub(crate) view: &'static str,
    /// The id of the example that `packed` changes. Empty if that is the whole run.
    based_on: &'static str,
    packed: &'static str,
}

impl Experiment {
    pub(crate) fn scenario(&self) -> Scenario {
        let mut tree = unpack(self.packed);
        if !self.based_on.is_empty() {
            let change = std::mem::replace(&mut tree, unpack(EXAMPLES[place_of(self.based_on)].packed));
            tree.merge(change);
        }
        let run = read::scenario(&tree).unwrap_or_else(|problems| panic!("{}: {}", self.id, problems[0]));
        Scenario { title: self.question.to_owned(), note: self.say.to_owned(), ..run }
    }

    pub fn next(&self) -> Option<&'static Self> {
        ALL.iter().skip_while(|one| one.id != self.id).nth(1)
    }
}

/// The experiment that a scenario was made from, until the user renames it.
pub fn of(scenario: &Scenario) -> Option<&'static Experiment> {
    ALL.iter().find(|one| (one.question, one.say) == (&scenario.title, &scenario.note))
}
