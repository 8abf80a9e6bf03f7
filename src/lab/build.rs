//! Compiles the lab's examples into the crate, so that the lab opens with one without a download or a TOML parser.
//!
//! It reads `static/examples.toml` and the runs listed there, and writes the array that `examples/mod.rs` includes.
//! It only converts TOML to the subset that the lab can read. Validating a scenario here would compile the simulator a
//! second time for the host, so the tests do that instead.
//!
//! It does the same for the experiments in `static/experiments`, and lists the levels' files for `assignments/challenge.rs`.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

use toml::Spanned;
use toml::de::{DeTable, DeValue};

#[path = "state/examples/checksum.rs"]
mod checksum;

const LIST: &str = "../../static/examples.toml";
const RUNS: &str = "../../static/runs";
const EXPERIMENTS: &str = "../../static/experiments";
const LEVELS: &str = "../../static/challenges";

fn main() {
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets OUT_DIR"));
    for (name, code) in
        [("examples.rs", examples()), ("experiments.rs", experiments()), ("levels.rs", levels())]
    {
        match code {
            Ok(code) => fs::write(out.join(name), code).expect("OUT_DIR is writable"),
            Err(message) => message.lines().for_each(|line| println!("cargo::error={line}")),
        }
    }
}

/// The Rust source of a slice with the name and the text of each level's file.
fn levels() -> Result<String, String> {
    Ok(format!("&{:?}", files_in(LEVELS)?))
}

/// The Rust source of the slice of experiments.
fn experiments() -> Result<String, String> {
    let mut code = String::from("&[\n");
    for (name, text) in files_in(EXPERIMENTS)? {
        let file = DeTable::parse(&text).map_err(|error| format!("{name}: {error}"))?.into_inner();
        code += "Experiment { ";
        for field in ["id", "name", "question", "say", "view", "based_on"] {
            let is_optional = matches!(field, "view" | "based_on");
            let value = file.get(field).map_or(is_optional.then_some(""), |value| value.get_ref().as_str());
            code += &format!("{field}: {:?}, ", value.ok_or(format!("{name}: {field}: expected a text"))?);
        }
        let run = file.get("run").and_then(|run| run.get_ref().as_table());
        code += &format!("packed: {:?} }},\n", packed(run.unwrap_or(&DeTable::new())));
    }
    Ok(code + "]")
}

/// The name and the text of each TOML file, in the order of their names.
fn files_in(folder: &str) -> Result<Vec<(String, String)>, String> {
    println!("cargo::rerun-if-changed={folder}");
    let entries = fs::read_dir(folder).map_err(|error| format!("{folder}: {error}"))?.flatten();
    let mut files = Vec::new();
    for entry in entries.filter(|entry| entry.path().extension().is_some_and(|ending| ending == "toml")) {
        let name = entry.file_name().to_string_lossy().into_owned();
        // Editors keep their lock files beside the file.
        if !name.starts_with('.') {
            files.push((name, read(&entry.path())?));
        }
    }
    files.sort();
    Ok(files)
}

/// The Rust source of the array of examples.
fn examples() -> Result<String, String> {
    let text = read(Path::new(LIST))?;
    let list = DeTable::parse(&text).map_err(|error| format!("{LIST}: {error}"))?;
    let entries = list.get_ref().get("examples").and_then(|entries| entries.get_ref().as_array());
    let entries = entries.ok_or(format!("{LIST}: expected [[examples]]"))?;
    let groups = list.get_ref().get("groups").and_then(|groups| groups.get_ref().as_array());
    let groups: Vec<&str> =
        groups.iter().flat_map(|all| all.iter()).filter_map(|one| one.get_ref().as_str()).collect();
    let is_in_lab = |entry: &&Spanned<DeValue<'_>>| {
        entry.get_ref().get("in_lab").and_then(|value| value.get_ref().as_bool()) != Some(false)
    };
    let entries: Vec<_> = entries.iter().filter(is_in_lab).collect();
    let mut code =
        format!("const GROUPS: &[&str] = &{groups:?};\nstatic EXAMPLES: [Example; {}] = [\n", entries.len());
    for entry in entries {
        let line = text[..entry.span().start].matches('\n').count() + 1;
        code += &example(entry.get_ref()).map_err(|error| format!("{LIST}: line {line}: {error}"))?;
    }
    Ok(code + "];\n")
}

fn example(entry: &DeValue<'_>) -> Result<String, String> {
    let field = |name| entry.get(name).map(Spanned::get_ref);
    let id = field("run").and_then(DeValue::as_str).ok_or("run: expected the id of a run")?;
    let group = field("group").and_then(DeValue::as_str).filter(|group| !group.is_empty());
    let group = match field("retired") {
        Some(DeValue::Boolean(true)) => None,
        _ => Some(group.ok_or("group: expected a heading of the menu, such as \"Consensus\"")?),
    };
    let in_menu =
        field("in_menu").map_or(Some(true), DeValue::as_bool).ok_or("in_menu: expected true or false")?;
    let speed = field("ms_per_second").and_then(DeValue::as_integer);
    let speed = speed.and_then(|speed| u64::from_str_radix(speed.as_str(), speed.radix()).ok());
    let speed = speed.filter(|speed| *speed > 0).ok_or("ms_per_second: expected a whole number above 0")?;
    let former = field("former_texts").map_or(Some(Vec::new()), |texts| {
        texts.as_array()?.iter().map(|text| text.get_ref().as_str().map(checksum::checksum)).collect()
    });
    let former = former.ok_or("former_texts: expected a list of strings")?;
    let former: Vec<String> =
        former.iter().map(|sum| format!("0x{:04x}_{:04x}", sum >> 16, sum & 0xffff)).collect();
    let former = former.join(", ");
    let path = match &files_named(Path::new(RUNS), &format!("{id}.toml"))[..] {
        [path] => path.clone(),
        paths => return Err(format!("run: expected one file {id}.toml in {RUNS}, found {}", paths.len())),
    };
    let text = read(&path)?;
    let mut run = DeTable::parse(&text).map_err(|error| format!("{}: {error}", path.display()))?.into_inner();
    let mut take_text = |name| {
        let text = run.remove(name).and_then(|value| value.get_ref().as_str().map(str::to_owned));
        text.ok_or(format!("{}: {name}: missing; an example needs a title and a note", path.display()))
    };
    let (title, note) = (take_text("title")?, take_text("note")?);
    let question = field("what_if")
        .and_then(DeValue::as_str)
        .map(|words| format!("What if {}?", words.replace('*', "")));
    let listing = group.filter(|_| in_menu).map(|group| (group, question.as_ref().unwrap_or(&title)));
    let packed = packed(&run);
    Ok(format!("Example::new({id:?}, {listing:?}, {title:?}, {note:?}, &[{former}], {speed}, {packed:?}),\n"))
}

fn packed(run: &DeTable<'_>) -> String {
    // At the top level, the plain format allows tables only as sections. Inside a section they can be inline.
    let mut packed = String::from("[run]\n");
    for (name, value) in run {
        writeln!(packed, "{} = {}", name.get_ref(), inline(value.get_ref())).expect("a string can grow");
    }
    packed
}

fn read(path: &Path) -> Result<String, String> {
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Searches a folder and its subfolders.
fn files_named(folder: &Path, name: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let folders = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
    let nested = folders.flat_map(|entry| files_named(&entry.path(), name));
    nested.chain(Some(folder.join(name)).filter(|path| path.is_file())).collect()
}

/// A value on one line, as `netsplit_scenario::format::plain` reads it.
fn inline(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => quoted(text),
        DeValue::Integer(number) => i128::from_str_radix(number.as_str(), number.radix())
            .map_or_else(|_| quoted(number.as_str()), |number| number.to_string()),
        DeValue::Float(number) => number.as_str().to_owned(),
        DeValue::Boolean(value) => value.to_string(),
        DeValue::Datetime(date) => quoted(&date.to_string()),
        DeValue::Array(items) => {
            let items: Vec<String> = items.iter().map(|item| inline(item.get_ref())).collect();
            format!("[{}]", items.join(", "))
        }
        DeValue::Table(table) if table.is_empty() => "{}".to_owned(),
        DeValue::Table(table) => {
            let fields =
                table.iter().map(|(name, value)| format!("{} = {}", name.get_ref(), inline(value.get_ref())));
            format!("{{ {} }}", fields.collect::<Vec<_>>().join(", "))
        }
    }
}

fn quoted(text: &str) -> String {
    let escape = |letter: char| match letter {
        '"' | '\\' => format!("\\{letter}"),
        _ if letter.is_control() => format!("\\u{:04X}", u32::from(letter)),
        _ => letter.to_string(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}
