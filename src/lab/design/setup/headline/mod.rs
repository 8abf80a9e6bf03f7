//! The cluster in one sentence: nodes, placement, replication, sharding with its replicas, and any caches. Each phrase opens a menu.

mod cache;
pub(crate) mod nodes;
pub(crate) mod placement;
pub(crate) mod replicas;
pub(crate) mod replication;
pub(crate) mod sharding;
pub(crate) mod texts;

use netsplit_experiments::replication_modes::{self, ReplicationMode};
use netsplit_gradebook::assignment::Permission;
use netsplit_sim::time::Span;

use crate::state::examples;
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The id of the menu entry that gets the focus when a menu opens.
pub const FOCUSED_CHOICE: &str = "word-choice";

/// A phrase of the sentence that has a menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phrase {
    Nodes,
    Placement,
    Replication,
    Sharding,
    Replicas,
    Cache,
}

impl Phrase {
    /// The id of its element.
    pub fn name(self) -> &'static str {
        match self {
            Self::Nodes => "word-machines",
            Self::Placement => "word-places",
            Self::Replication => "word-rule",
            Self::Sharding => "word-sharding",
            Self::Replicas => "word-replicas",
            Self::Cache => "word-cache",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub text: String,
    /// `None` if the phrase can't be changed in this run.
    pub word: Option<Phrase>,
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
    /// Whether the menu hides it until the user clicks “More”.
    pub is_under_more: bool,
    change: Change,
}

enum Change {
    /// The entry describes the present settings, which the menu doesn't offer.
    Nothing,
    Nodes(usize),
    Placement(&'static [&'static str]),
    Replication(&'static ReplicationMode),
    EarlierScript,
    /// The id of a scheme, or `None` for no sharding.
    Sharding(Option<&'static str>),
    Replicas(u16),
    /// The lifetime of cached values. Zero turns the caches off.
    Cache(Span),
}

impl Choice {
    fn new(
        id: &'static str,
        [says, explains, system]: [&'static str; 3],
        is_chosen: bool,
        change: Change,
    ) -> Self {
        let system = if system.is_empty() { String::new() } else { texts::nearest_system(system) };
        Self { id, says: says.to_owned(), explains, system, is_chosen, is_under_more: false, change }
    }

    fn custom(says: String, explains: &'static str, system: &'static str) -> Self {
        Self { says, ..Self::new("custom", ["", explains, system], true, Change::Nothing) }
    }
}

pub fn parts(run: &Run, page: &Page) -> Vec<Part> {
    let part = |word, is_menu: bool, text, end| Part { text, word: is_menu.then_some(word), end };
    // The ticket shops are a fixed story, and another placement would replace an assignment's clients.
    let is_free = !run.has_shops() && page.assignment().is_none();
    let cache = cache::phrase(run).map(|text| part(Phrase::Cache, page.assignment().is_none(), text, "."));
    let (may_shard, end) =
        (!run.has_shops() && !page.forbids(Permission::Sharding), if cache.is_some() { "," } else { "." });
    let replicas = replicas::phrase(run)
        .map(|text| part(Phrase::Replicas, may_shard && replicas::has_menu(run), text, end));
    let mut parts = vec![
        part(Phrase::Nodes, !run.has_shops() && !page.forbids(Permission::NodeCount), nodes::phrase(run), ""),
        part(Phrase::Placement, is_free, placement::phrase(run), ","),
        part(Phrase::Replication, !page.forbids(Permission::Replication), replication::phrase(run), ","),
        part(
            Phrase::Sharding,
            may_shard,
            sharding::current(run).says,
            if replicas.is_some() { "" } else { end },
        ),
    ];
    parts.extend(replicas.into_iter().chain(cache));
    parts
}

/// The headline as plain text, with the warning about a deliberate flaw.
pub(crate) fn sentence(run: &Run, page: &Page) -> String {
    let sentence =
        parts(run, page).into_iter().map(|part| part.text + part.end).collect::<Vec<_>>().join(" ");
    match run.session.flaw() {
        Some(flaw) => super::texts::with_a_flaw(sentence, flaw),
        None => sentence,
    }
}

/// The scenario's note. An example's description is hidden once the run differs from it, and a hint once a step has run.
pub fn note(run: &Run) -> &str {
    let scenario = run.session.scenario();
    let example = examples::origin(scenario);
    let is_hint =
        example.is_some_and(|one| one.id == examples::WELCOME || examples::BEGINNINGS.contains(&one.id));
    let has_happened = scenario.script.first().is_some_and(|step| step.at <= run.session.seek_target());
    let is_outdated = example.is_some_and(|one| !one.is_true_of(scenario));
    if is_outdated || is_hint && has_happened { "" } else { &scenario.note }
}

/// The entries of a menu. Exactly one of them is chosen.
pub fn choices(run: &Run, word: Phrase) -> Vec<Choice> {
    let (mut choices, current) = match word {
        Phrase::Nodes => (nodes::choices(run), Choice::custom(nodes::phrase(run), "", "")),
        Phrase::Placement => (placement::choices(run), Choice::custom(placement::phrase(run), "", "")),
        Phrase::Replication => (replication::choices(run), replication::current(run)),
        Phrase::Sharding => (sharding::choices(run), sharding::current(run)),
        Phrase::Replicas => {
            (replicas::choices(run), Choice::custom(replicas::phrase(run).unwrap_or_default(), "", ""))
        }
        Phrase::Cache => (cache::choices(run), cache::current(run)),
    };
    if choices.iter().all(|choice| !choice.is_chosen) {
        choices.push(current);
    }
    choices
}

/// The run's replication mode. With few replicas several modes are the same, and then it is the one that the user has chosen.
fn mode_of(run: &Run) -> Option<&'static ReplicationMode> {
    let chosen = run.chosen_mode.filter(|mode| mode.describes(&run.session));
    chosen.or_else(|| replication_modes::current(&run.session))
}

/// The menu of the sentence that is open, if any.
#[derive(Default)]
pub struct Headline {
    open: Option<Phrase>,
}

impl Headline {
    pub fn open_menu(&self) -> Option<Phrase> {
        self.open
    }

    /// Returns whether the menu is open now.
    pub(crate) fn toggle_menu(&mut self, word: Phrase, out: &mut Outbox) -> bool {
        if self.open == Some(word) {
            self.close_menu(out);
        } else {
            self.open = Some(word);
            out.push(Effect::Show(FOCUSED_CHOICE));
        }
        self.open.is_some()
    }

    /// Closes the menu, and returns the focus to its phrase.
    pub fn close_menu(&mut self, out: &mut Outbox) {
        out.extend(self.open.take().map(|word| Effect::Show(word.name())));
    }

    /// Closes the menu, and leaves the focus where it is.
    pub(crate) fn dismiss_menu(&mut self) {
        self.open = None;
    }
}

/// Applies an entry of a menu. A replication mode is returned instead, because the caller replays the run under it.
pub(crate) fn choose(
    workspace: &mut Workspace,
    side: Side,
    word: Phrase,
    id: &str,
) -> Option<&'static ReplicationMode> {
    let choice = choices(&workspace.runs[side], word).into_iter().find(|one| one.id == id)?;
    match choice.change {
        Change::Replicas(count) => workspace.runs[side].chosen_replicas = Some(count),
        Change::Replication(mode) => {
            // With a single node, another mode may change no setting, but the earlier design has the old mode.
            (workspace.runs[side].chosen_mode, workspace.runs[side].origin) = (Some(mode), None);
        }
        _ => {}
    }
    if choice.is_chosen {
        return None;
    }
    workspace.begin_undo_group();
    match choice.change {
        Change::Nothing => {}
        Change::Nodes(count) => nodes::resize_cluster(workspace, side, count),
        Change::Placement(cities) => placement::move_to(workspace, side, cities),
        Change::Replication(mode) => return Some(mode),
        Change::EarlierScript => replication::return_to_script(workspace, side),
        Change::Sharding(scheme) => sharding::shard_by(workspace, side, scheme),
        Change::Replicas(count) => replicas::choose(workspace, side, count),
        Change::Cache(lifetime) => {
            cache::set_lifetime(workspace, side, lifetime);
            // Without a cache its phrase disappears, so the keyboard's focus needs a new place.
            workspace.out.extend((lifetime == Span::ZERO).then(|| Effect::Show(Phrase::Replication.name())));
        }
    }
    None
}

/// Replays the run with another sharding scheme, as if it had been chosen in the sentence.
pub fn try_scheme(workspace: &mut Workspace, id: &str) {
    workspace.begin_undo_group();
    sharding::shard_by(workspace, Side::A, Some(id));
}

/// Such as `Ada, Bo and Chie`.
pub(crate) fn listed(names: &[String]) -> String {
    let (last, first) = names.split_last().map_or((None, names), |(last, first)| (Some(last), first));
    let (first, last) = (first.join(", "), last.cloned().unwrap_or_default());
    if first.is_empty() { last } else { format!("{first}{}{last}", texts::AND) }
}

#[cfg(test)]
pub(crate) mod tests;
