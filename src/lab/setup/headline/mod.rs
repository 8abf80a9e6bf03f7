//! The cluster in one sentence: nodes, placement, replication and sharding. Each of the four phrases opens a menu.

mod nodes;
pub(crate) mod placement;
mod replication;
mod sharding;

use netsplit_scenario::Scenario;

use crate::examples;
use crate::page::effect::Effect;
use crate::run::replication_modes::{self, Rule};
use crate::shell::Lab;
use crate::texts::headline as texts;

/// The id of the menu entry that gets the focus when a menu opens.
pub const FOCUSED_CHOICE: &str = "word-choice";

/// A phrase of the sentence that has a menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    Machines,
    Places,
    Rule,
    Sharding,
}

impl Word {
    /// The id of its element.
    pub fn name(self) -> &'static str {
        match self {
            Self::Machines => "word-machines",
            Self::Places => "word-places",
            Self::Rule => "word-rule",
            Self::Sharding => "word-sharding",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub text: String,
    /// `None` if the phrase can't be changed in this run.
    pub word: Option<Word>,
    /// The punctuation after the phrase.
    pub end: &'static str,
}

/// An entry of a menu.
pub struct Choice {
    /// Unique within its menu.
    pub id: &'static str,
    pub says: String,
    pub explains: &'static str,
    /// Names the nearest real system; may be empty.
    pub system: String,
    pub is_chosen: bool,
    change: Change,
}

enum Change {
    /// The entry describes the present settings, which the menu doesn't offer.
    Nothing,
    Machines(usize),
    Places(&'static [&'static str]),
    Rule(&'static Rule),
    /// The id of a scheme, or `None` for no sharding.
    Sharding(Option<&'static str>),
}

impl Choice {
    fn new(
        id: &'static str,
        [says, explains, system]: [&'static str; 3],
        is_chosen: bool,
        change: Change,
    ) -> Self {
        let system = if system.is_empty() { String::new() } else { texts::nearest_system(system) };
        Self { id, says: says.to_owned(), explains, system, is_chosen, change }
    }

    fn custom(says: String, explains: &'static str, system: &'static str) -> Self {
        Self { says, ..Self::new("custom", ["", explains, system], true, Change::Nothing) }
    }
}

impl Lab {
    pub fn headline(&self) -> [Part; 4] {
        let run = &self.run;
        let part = |word, is_menu: bool, text, end| Part { text, word: is_menu.then_some(word), end };
        // The ticket shops are a fixed story, and other places or sharding would make a task a different task.
        let is_free = !run.has_shops() && self.task().is_none();
        [
            part(Word::Machines, !run.has_shops(), nodes::phrase(run), ""),
            part(Word::Places, is_free, placement::phrase(run), ","),
            part(Word::Rule, true, replication::current(run).says, ","),
            part(Word::Sharding, is_free, sharding::current(run).says, "."),
        ]
    }

    pub(crate) fn sentence(&self) -> String {
        self.headline().map(|part| part.text + part.end).join(" ")
    }

    /// An example's description goes once the run differs from it, and a hint once something has happened.
    pub fn note(&self) -> &str {
        let scenario = self.run.session.scenario();
        let Some(example) = examples::origin(scenario) else { return &scenario.note };
        let is_hint = example.id == examples::WELCOME || examples::BEGINNINGS.contains(&example.id);
        let has_happened =
            scenario.script.first().is_some_and(|step| step.at <= self.run.session.seek_target());
        let is_outdated = !example.is_true_of(scenario);
        if is_outdated || is_hint && has_happened { "" } else { &scenario.note }
    }

    /// The run's name, or else the nearest real system.
    pub(crate) fn title(&self) -> &str {
        let title = &self.run.session.scenario().title;
        if title.is_empty() { replication_modes::words(&self.run.session).1 } else { title }
    }

    /// The entries of a menu. Exactly one of them is chosen.
    pub fn choices(&self, word: Word) -> Vec<Choice> {
        let run = &self.run;
        let (mut choices, current) = match word {
            Word::Machines => (nodes::choices(run), Choice::custom(nodes::phrase(run), "", "")),
            Word::Places => (placement::choices(run), Choice::custom(placement::phrase(run), "", "")),
            Word::Rule => (replication::choices(run), replication::current(run)),
            Word::Sharding => (sharding::choices(run), sharding::current(run)),
        };
        if choices.iter().all(|choice| !choice.is_chosen) {
            choices.push(current);
        }
        choices
    }

    pub fn open_word(&mut self, word: Word) {
        if self.shown.word == Some(word) {
            return self.close_word();
        }
        self.drop_menu();
        self.shown.word = Some(word);
        self.effects.push(Effect::Show(FOCUSED_CHOICE));
    }

    /// The focus goes back to the word.
    pub fn close_word(&mut self) {
        self.effects.extend(self.shown.word.take().map(|word| Effect::Show(word.name())));
    }

    pub fn choose_word(&mut self, word: Word, number: usize) {
        self.close_word();
        let Some(choice) = self.choices(word).into_iter().nth(number).filter(|choice| !choice.is_chosen)
        else {
            return;
        };
        self.group += 1;
        match choice.change {
            Change::Nothing => {}
            Change::Machines(count) => self.resize_cluster(count),
            Change::Places(cities) => self.move_to(cities),
            Change::Rule(rule) => self.follow_rule(rule),
            Change::Sharding(scheme) => self.shard_by(scheme),
        }
    }

    /// Keeps the replication phrase true of a changed cluster: “every backup” and “a majority” depend on its size.
    fn keep_rule(&self, scenario: &mut Scenario) {
        if let Some(rule) = replication_modes::current(&self.run.session) {
            rule.apply(scenario);
        }
    }
}

/// Such as `Ada, Bo and Chie`.
pub(crate) fn listed(names: &[String]) -> String {
    let (last, first) = names.split_last().map_or((None, names), |(last, first)| (Some(last), first));
    let (first, last) = (first.join(", "), last.cloned().unwrap_or_default());
    if first.is_empty() { last } else { format!("{first}{}{last}", texts::AND) }
}

#[cfg(test)]
pub(crate) mod tests;
