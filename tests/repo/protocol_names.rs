//! Checks that no code outside `src/protocols` tests which protocol runs. A new protocol would silently get the default case
//! of every such test, so the protocol has to declare the fact instead: in its profile, its contract or its view.
//!
//! Code may still name a protocol to build a scenario, and tests may name anything.

use std::path::Path;

use netsplit_protocols::ALL;
use netsplit_sim::protocol::About;

use super::arrows::source;

/// Functions and macros that compare their argument with something, or look it up.
const TESTS: [&str; 9] = [
    "matches!",
    "contains",
    "contains_key",
    "starts_with",
    "ends_with",
    "get",
    "remove",
    "parameter",
    "setting",
];

/// Names that identify a protocol. Many are ordinary words, so a name counts only on a line that also has one of the cues.
struct Names {
    names: Vec<&'static str>,
    cues: &'static [&'static str],
}

fn identifying_names() -> [Names; 5] {
    let abouts: Vec<About> = ALL.iter().map(|entry| (entry.about)()).collect();
    let of_one_protocol = |names: fn(&About) -> Vec<&'static str>, cues| {
        let all: Vec<&str> = abouts.iter().flat_map(names).collect();
        let is_unique = |name: &&str| all.iter().filter(|other| *other == name).count() == 1;
        Names { names: all.iter().copied().filter(is_unique).collect(), cues }
    };
    let presets = ALL.iter().flat_map(|entry| entry.profile().presets).map(|preset| preset.id);
    [
        Names {
            names: abouts.iter().map(|about| about.id).chain(presets).collect(),
            cues: &["protocol", "id", "ID"],
        },
        of_one_protocol(
            |about| about.parameters.iter().map(|one| one.id).collect(),
            &["parameter", "parameters", "setting"],
        ),
        of_one_protocol(|about| about.notes.iter().map(|one| one.name).collect(), &["note", "notes"]),
        of_one_protocol(|about| about.timers.iter().map(|one| one.name).collect(), &["timer", "timers"]),
        of_one_protocol(|about| about.commands.iter().map(|one| one.id).collect(), &["command", "commands"]),
    ]
}

/// The code without its comments and with `§` in place of each string, and those strings in order.
fn split_off_strings(text: &str) -> (String, Vec<&str>) {
    let (mut code, mut strings, mut rest) = (String::new(), Vec::new(), text);
    while let Some(first) = rest.chars().next() {
        let length = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if let Some(quote) = ["'\"'", "'\\\"'"].into_iter().find(|quote| rest.starts_with(quote)) {
            quote.len()
        } else if first == '"' {
            let hashes = code.len() - code.trim_end_matches('#').len();
            let is_raw = code[..code.len() - hashes].ends_with('r');
            let closing = format!("\"{}", "#".repeat(hashes));
            let mut end = 1;
            while !rest.as_bytes()[end..].starts_with(closing.as_bytes()) {
                end += if !is_raw && rest.as_bytes()[end] == b'\\' { 2 } else { 1 };
            }
            strings.push(&rest[1..end]);
            code.push('§');
            code.extend(rest[..end].matches('\n'));
            end + closing.len()
        } else {
            code.push(first);
            first.len_utf8()
        };
        rest = &rest[length..];
    }
    (code, strings)
}

/// Whether the string between these two pieces of code is compared, matched or looked up.
fn is_tested(before: &str, after: &str) -> bool {
    let before = before.trim_end().trim_end_matches("Some(").trim_end();
    let after = after.trim_start_matches([')', ' ']);
    let after_list = after.trim_start_matches(['§', ',', ' ']);
    ["==", "!=", "&str ="].iter().any(|operator| before.ends_with(operator))
        || ["==", "!=", "=>", "| ", "if "].iter().any(|operator| after.starts_with(operator))
        || ["].contains(", "].map(setting)"].iter().any(|call| after_list.starts_with(call))
        || enclosing_call(before).is_some_and(|name| TESTS.contains(&name))
}

/// The name before the innermost parenthesis that is still open in this statement.
fn enclosing_call(before: &str) -> Option<&str> {
    let statement = before.rsplit([';', '{', '}']).next()?;
    let mut depth = 0;
    let (open, _) = statement.char_indices().rev().find(|(_, letter)| {
        depth += i32::from(*letter == ')') - i32::from(*letter == '(');
        depth < 0
    })?;
    statement[..open].rsplit(|letter: char| !is_in_word(letter) && letter != '!').next()
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The line of a string, and the line of the `match` if the string is in the pattern of an arm.
fn context(before: &str, after: &str) -> String {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let mut earlier = before.rsplit('\n');
    let (start, end) = (earlier.next().unwrap_or_default(), after.lines().next().unwrap_or_default());
    let outer = earlier.find(|line| !line.trim().is_empty() && indent(line) < indent(start));
    let subject =
        outer.filter(|line| line.contains("match ") && end.contains("=>") || line.ends_with("matches!("));
    format!("{} {start}{end}", subject.unwrap_or_default())
}

/// The line and the name of each test for a protocol in a file.
fn tests_for_protocols<'a>(text: &'a str, names: &[Names]) -> Vec<(usize, &'a str)> {
    let (code, strings) = split_off_strings(text);
    let identifies = |string: &str, context: &str| {
        let has = |cue: &&str| context.split(|letter| !is_in_word(letter)).any(|word| word == *cue);
        context.contains(".role")
            || names.iter().any(|kind| kind.names.contains(&string) && kind.cues.iter().any(has))
    };
    let places = code.match_indices('§').map(|(at, mark)| (&code[..at], &code[at + mark.len()..]));
    (places.zip(strings))
        .filter(|((before, after), string)| {
            is_tested(before, after) && identifies(string, &context(before, after))
        })
        .map(|((before, _), string)| (before.matches('\n').count() + 1, string))
        .collect()
}

/// The path and text of every Rust file below a folder of `src`, without tests and without the protocols.
fn files(path: &Path, found: &mut Vec<(String, String)>) {
    let name = path.to_string_lossy().replace('\\', "/");
    if name == "protocols" || path.file_stem().is_some_and(|stem| stem == "tests" || stem == "node_modules") {
        return;
    }
    if let Ok(entries) = std::fs::read_dir(source(&name)) {
        entries.for_each(|entry| files(&path.join(entry.expect("it can be read").file_name()), found));
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        let text = std::fs::read_to_string(source(&name)).expect("the file can be read");
        found.push((name, text.split("\nmod tests {").next().unwrap_or_default().to_owned()));
    }
}

#[test]
#[ignore = "slow"]
fn no_code_outside_the_protocols_tests_which_protocol_runs() {
    macro_rules! modules {
        ($($name:ident = $module:ident;)*) => { [$(concat!("netsplit_protocols::", stringify!($module), "::")),*] };
    }
    let modules = netsplit_protocols::with_protocols!(modules);
    let (names, mut all, mut wrong) = (identifying_names(), Vec::new(), Vec::new());
    files(Path::new(""), &mut all);
    assert!(all.len() > 300, "only {} files were found", all.len());
    for (path, text) in &all {
        let tests = tests_for_protocols(text, &names).into_iter();
        wrong.extend(tests.map(|(line, name)| format!("src/{path}:{line} tests for {name:?}")));
        // A published figure is about one protocol, and builds its own cluster.
        if !path.starts_with("experiments/literature/") {
            let used = modules.iter().filter(|module| text.contains(**module));
            wrong.extend(used.map(|module| format!("src/{path} uses {module}")));
        }
    }
    wrong.sort();
    assert!(wrong.is_empty(), "let the protocol declare these facts instead:\n{}", wrong.join("\n"));
}

#[test]
fn a_test_for_a_protocol_is_told_apart_from_building_a_scenario() {
    let names = identifying_names();
    for (code, expected) in [
        (r#"if session.about().id == "raft" {}"#, &["raft"][..]),
        (r#"matches!(protocol, "quorum" | "gossip")"#, &["quorum", "gossip"]),
        (r#"["chain", "lock"].contains(&about.id)"#, &["chain", "lock"]),
        ("match mode.id {\n    \"synchronous\" => \"raft\",\n}", &["synchronous"]),
        (r#"const ID: &str = "paxos";"#, &["paxos"]),
        (r#"let quote = '"'; node.replica.role != "any text""#, &["any text"]),
        (r#"run.parameter(NodeId(0), "acks") == Some(0)"#, &["acks"]),
        (r#"note.name == "became leader""#, &["became leader"]),
        (r#"commands.iter().find(|command| command.id == "force")"#, &["force"]),
        (r#"let protocol = Scenario::empty("raft"); // id == "raft""#, &[]),
        (r#"scenario.protocol.parameters.insert("acks".to_owned(), value)"#, &[]),
        ("match function {\n    \"insert\" | \"broadcast\" => 1,\n}", &[]),
    ] {
        let found: Vec<&str> = tests_for_protocols(code, &names).into_iter().map(|(_, name)| name).collect();
        assert_eq!(found, expected, "{code}");
    }
}
