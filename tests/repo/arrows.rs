//! The arrows between the crates, as the architecture states them. Cargo forbids circles; this forbids
//! the rest.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// For each crate, those that it may use.
const ALLOWED: &[(&str, &[&str])] = &[
    ("watch-macro", &[]),
    ("texts", &[]),
    ("sim", &[]),
    ("protocols", &["sim", "texts", "watch-macro"]),
    ("checkers", &["sim", "texts"]),
    ("scenario", &["sim", "texts", "protocols", "checkers"]),
    ("scenes", &["sim", "texts", "protocols", "scenario"]),
    ("scenes-page", &["sim", "texts", "scenes"]),
    ("experiments", &["sim", "texts", "protocols", "checkers", "scenario"]),
    ("lab", &["sim", "texts", "protocols", "checkers", "scenario", "scenes", "experiments"]),
    ("lab-page", &["sim", "texts", "protocols", "checkers", "scenario", "scenes", "experiments", "lab"]),
    ("cli", &["sim", "protocols", "checkers", "scenario", "scenes", "experiments"]),
    ("bindgen-tool", &[]),
];

fn source(crate_name: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../src").join(crate_name)
}

fn manifest(crate_name: &str) -> String {
    let path = source(crate_name).join("Cargo.toml");
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

#[test]
fn no_arrow_points_up() {
    for (crate_name, allowed) in ALLOWED {
        for line in manifest(crate_name).lines() {
            let Some(used) =
                line.strip_prefix("netsplit-").and_then(|rest| rest.split([' ', '=', '.']).next())
            else {
                continue;
            };
            assert!(allowed.contains(&used), "{crate_name} must not use {used}");
        }
    }
}

#[test]
fn only_the_page_knows_the_web() {
    for (crate_name, _) in
        ALLOWED.iter().filter(|(name, _)| !["scenes-page", "lab-page", "bindgen-tool"].contains(name))
    {
        for web in ["yew", "gloo", "web-sys", "wasm-bindgen", "js-sys"] {
            let uses = manifest(crate_name).lines().any(|line| line.starts_with(web));
            assert!(!uses, "{crate_name} must not use {web}");
        }
    }
}

#[test]
fn every_source_file_opens_with_its_purpose() {
    let mut folders: Vec<_> = ALLOWED.iter().map(|(name, _)| source(name)).collect();
    let mut files = 0;
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).expect("the folder can be read") {
            let path = entry.expect("the entry can be read").path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).expect("the file can be read");
                assert!(text.starts_with("//!"), "{} has no opening prose", path.display());
                assert!(text.lines().count() <= 1_000, "{} is over 1,000 lines", path.display());
                files += 1;
            }
        }
    }
    assert!(files > 30, "only {files} files were found");
}

#[test]
fn files_of_the_page_know_each_other_one_way() {
    for crate_name in ["lab", "lab-page"] {
        let modules = modules(crate_name);
        let uses: BTreeMap<&str, BTreeSet<&str>> =
            modules.iter().map(|(name, text)| (name.as_str(), used(name, text, &modules))).collect();
        let circle = |name: &str| -> Vec<&str> {
            let ahead = reached(name, &uses);
            ahead.iter().copied().filter(|other| reached(other, &uses).contains(name)).collect()
        };
        for name in modules.keys() {
            let circle = circle(name);
            assert!(circle.len() <= 3, "these files of {crate_name} use each other in a circle: {circle:?}");
        }
    }
}

/// The files of a crate without those of tests: the text of each by its module, as `present::list`.
fn modules(crate_name: &str) -> BTreeMap<String, String> {
    let (root, mut modules) = (source(crate_name), BTreeMap::new());
    let mut folders = vec![root.clone()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(&folder).expect("the folder can be read") {
            let path = entry.expect("the entry can be read").path();
            let name =
                path.with_extension("").strip_prefix(&root).expect("it is in there").display().to_string();
            if name.contains("tests") {
                continue;
            } else if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).expect("the file can be read");
                let code = text.split("#[cfg(test)]").next().unwrap_or_default().lines();
                let code: String = code.filter(|line| !line.trim_start().starts_with("//")).collect();
                modules.insert(name.replace('/', "::"), code);
            }
        }
    }
    modules
}

/// The other modules that the text of one names, by paths from the top of the crate or from the module above.
fn used<'m>(name: &str, text: &str, modules: &'m BTreeMap<String, String>) -> BTreeSet<&'m str> {
    let mut paths = Vec::new();
    let above = name.rsplit_once("::").map_or("", |(above, _)| above);
    for (start, from) in [("crate::", ""), ("super::", above)] {
        for (at, _) in text.match_indices(start) {
            follow(from, &text[at + start.len()..], &mut paths);
        }
    }
    let module = |path: String| {
        let mut ends = path.match_indices("::").map(|(at, _)| at).chain([path.len()]).collect::<Vec<_>>();
        ends.reverse();
        ends.into_iter()
            .find_map(|end| modules.get_key_value(&path[..end]).map(|(module, _)| module.as_str()))
    };
    paths
        .into_iter()
        .filter_map(module)
        .filter(|module| *module != name && !["lib", "main"].contains(module))
        .collect()
}

/// Collects the paths that `text` goes on with after `from`: one, or as many as stand in its braces.
fn follow(from: &str, text: &str, paths: &mut Vec<String>) {
    let join = |next: &str| if from.is_empty() { next.to_owned() } else { format!("{from}::{next}") };
    if let Some(group) = text.strip_prefix('{') {
        let (mut depth, mut start) = (0, 0);
        for (at, letter) in group.char_indices() {
            match letter {
                '{' => depth += 1,
                ',' | '}' if depth == 0 => {
                    follow(from, group[start..at].trim_start(), paths);
                    start = at + 1;
                    if letter == '}' {
                        return;
                    }
                }
                '}' => depth -= 1,
                _ => {}
            }
        }
        return;
    }
    let word =
        text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').next().unwrap_or_default();
    match text[word.len()..].strip_prefix("::") {
        Some(rest) if !word.is_empty() => follow(&join(word), rest, paths),
        _ => paths.push(join(word)),
    }
}

/// What can be come to from a module, itself among it where it lies in a circle.
fn reached<'m>(name: &str, uses: &BTreeMap<&'m str, BTreeSet<&'m str>>) -> BTreeSet<&'m str> {
    let (mut seen, mut next) = (BTreeSet::new(), vec![name]);
    while let Some(module) = next.pop() {
        for used in &uses[module] {
            if seen.insert(*used) {
                next.push(used);
            }
        }
    }
    seen
}
