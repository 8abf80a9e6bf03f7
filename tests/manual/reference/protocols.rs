//! The protocols and the sharding schemes, as they describe themselves.

use std::fmt::Write;

use netsplit_protocols::partitioning;
use netsplit_scenario::describe::units;
use netsplit_sim::protocol::{Parameter, Range, Settings};
use netsplit_sim::time::Span;

use super::{section, table};

pub(super) fn page() -> String {
    let mut page = String::from(
        "# Protocols\n\nLook up a protocol's settings, flaws and commands here. They go into the table `[protocol]` of a [scenario file](../use/scenario-file.md#choose-a-protocol).\n\n",
    );
    for entry in netsplit_protocols::ALL {
        let mut about = (entry.about)();
        about.parameters.retain(|parameter| !parameter.is_flaw());
        let flaws = entry
            .profile()
            .flaws
            .iter()
            .map(|flaw| [format!("`\"{}\"`", flaw.id), flaw.explanation.to_owned()]);
        let commands = about.commands.iter().map(|one| [format!("`\"{}\"`", one.id), one.summary.to_owned()]);
        let mut tables = vec![
            parameters(&about.parameters),
            table(["`flaw`", "effect"], flaws),
            table(["`command`", "effect"], commands),
        ];
        // Leave out those that have only a header.
        tables.retain(|table| table.lines().count() > 2);
        page += &section(
            &format!("{}: `name = \"{}\"`", about.title, about.id),
            about.summary,
            &tables.join("\n"),
        );
    }
    page
}

/// `blocks` is the table of a key range's fields.
pub(super) fn schemes(blocks: &str) -> String {
    let schemes = partitioning::ALL.iter().map(|entry| (entry.about)()).map(|about| {
        let own: Vec<String> =
            about.parameters.iter().map(|one| format!("`{}`: {}", one.id, one.summary)).collect();
        [format!("`{}`", about.id), about.summary.to_owned(), own.join("<br>")]
    });
    [
        "# Sharding schemes\n\nLook up the fields of the table `[partitioning]` here. It [shards a scenario's data](../use/sharding.md).\n\n".to_owned(),
        section("Schemes", "", &table(["`scheme`", "meaning", "extra fields"], schemes)),
        section("Fields of every scheme", "", &parameters(&partitioning::ShardSettings::parameters())),
        section("Key ranges", "With `range` and `directory`, you can list the ranges yourself, each in a `[[partitioning.blocks]]` table.", blocks),
    ]
    .concat()
}

fn parameters(of: &[Parameter]) -> String {
    let mut rows = String::from("| field | meaning | expected | default |\n|---|---|---|---|\n");
    for one in of {
        let (name, expected, default) = match &one.range {
            Range::Replicas { least, spare, default } => {
                // Brought into the range, a large one means all.
                let default = if *default >= 64 { "all nodes".to_owned() } else { default.to_string() };
                let most =
                    if *spare == 0 { "all nodes".to_owned() } else { format!("all nodes but {spare}") };
                (one.id.to_owned(), format!("from {least} to {most}"), default)
            }
            Range::Count { least, most, default } => {
                (one.id.to_owned(), format!("from {least} to {most}"), default.to_string())
            }
            Range::Time { least, most, default } => {
                let ms = |span: &Span| units::tick(span.as_ms());
                let expected = format!("from {} to {} milliseconds", ms(least), ms(most));
                (format!("{}_ms", one.id), expected, ms(default))
            }
            Range::Choice { of, default } => {
                let ids: Vec<String> = of.iter().map(|choice| format!("`\"{}\"`", choice.id)).collect();
                (one.id.to_owned(), ids.join(", "), of[*default as usize].id.to_owned())
            }
        };
        let _ = writeln!(rows, "| `{name}` | {} | {expected} | {default} |", one.summary);
    }
    rows
}
