//! The checks, the columns of a history, the topics of practice questions, and the goals of assignments.

use std::collections::BTreeSet;

use netsplit_checkers::formats::usual_columns;
use netsplit_checkers::models::{MODELS, model};
use netsplit_checkers::{ALL, Checker, milestones, of_runs};
use netsplit_gradebook::assignment::goals;

use super::{section, table};

pub(super) fn models() -> String {
    let row = |checker: &Checker| [format!("`{}`", checker.name), checker.explanation.to_owned()];
    let models = MODELS.iter().map(|model| {
        [format!("`{}`", model.checker), model.words.to_owned(), names(model.implies.iter().copied())]
    });
    let others = ALL.iter().filter(|checker| model(checker.name).is_none());
    [
        format!(
            "# Models and checks\n\nLook up the guarantees that Netsplit checks here. A [history](../use/histories.md) can be checked against the first two tables. A simulated run has results for {}.\n\n",
            names(of_runs().map(|checker| checker.name))
        ),
        section("Consistency models", "", &table(["name", "guarantee", "implies"], models)),
        section("Other guarantees", "", &table(["name", "guarantee"], others.map(row))),
        section(
            "Results of particular protocols",
            "Clients can't see these properties, so only a run of Paxos, the lock or broadcast has them.",
            &table(["name", "guarantee"], milestones::CHECKERS.iter().map(row)),
        ),
        section(
            "Columns of a history",
            "These names are recognised in a table or in JSON, also with a suffix such as `_time` or `_id`. `--columns` uses the first one.",
            &table(["column", "usual names"], usual_columns().map(|(what, all)| [what.to_owned(), names(all.iter().copied())])),
        ),
    ]
    .concat()
}

pub(super) fn topics_and_goals() -> String {
    let topics = netsplit_practice::KINDS.iter().map(|kind| {
        let chapters: BTreeSet<String> = kind.chapters().map(|chapter| chapter.to_string()).collect();
        [format!("`{}`", kind.id), kind.title.to_owned(), Vec::from_iter(chapters).join(", ")]
    });
    let goals = goals::KINDS.iter().map(|kind| {
        let limit =
            kind.limit.map_or("none", |limit| if limit.unit.is_empty() { "a number" } else { limit.unit });
        [format!("`{}`", kind.id), kind.title.to_owned(), limit.to_owned()]
    });
    [
        "# Topic and goal ids\n\nLook up the ids of practice topics, and the kinds of goal that a level can have.\n\n".to_owned(),
        section("Practice topics", "A topic's id goes into its [address](../use/interfaces.md#addresses).", &table(["id", "topic", "chapters"], topics)),
        section("Goals", "A goal's kind goes into the file of a [level](../author/other-content.md#a-level).", &table(["`kind`", "goal", "`limit`"], goals)),
    ]
    .concat()
}

fn names<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}
