//! Checks that the folders of the lab and its page stay separate, and in their order.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::arrows::source;

/// The lab's folders. Each may use only those before it.
const FOLDERS: [&str; 10] =
    ["state", "design", "inspect", "map", "results", "explain", "compare", "check", "teach", "shell"];

/// Each module of a folder, with the code of all its files. Tests and comments are left out.
fn modules(folder: &Path) -> BTreeMap<String, String> {
    let entries = std::fs::read_dir(folder).expect("the folder can be read");
    let paths = entries.map(|entry| entry.expect("the entry can be read").path());
    let named =
        paths.map(|path| (path.file_stem().expect("it has a name").display().to_string(), code(&path)));
    named
        .filter(|(name, _)| !["Cargo", "lib", "main", "build", "mod", "texts"].contains(&name.as_str()))
        .collect()
}

pub(super) fn code(path: &Path) -> String {
    if path.file_stem().is_some_and(|name| name == "tests") {
        return String::new();
    }
    if path.is_dir() {
        let entries = std::fs::read_dir(path).expect("the folder can be read");
        return entries.map(|entry| code(&entry.expect("the entry can be read").path())).collect();
    }
    let text = std::fs::read_to_string(path).expect("the file can be read");
    let before_tests = text.split("\nmod tests {").next().unwrap_or_default();
    before_tests
        .lines()
        .filter(|line| !line.trim_start().starts_with("//"))
        .flat_map(|line| [line, "\n"])
        .collect()
}

/// The first name after each `prefix`, including each one in a group such as `crate::{a, b::c}`.
fn imports<'a>(code: &'a str, prefix: &str) -> BTreeSet<&'a str> {
    let paths = code.split(prefix).skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(group) => group.split('}').next().unwrap_or_default().split(',').collect(),
        None => vec![rest],
    });
    let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
    paths.filter_map(|path| path.trim_start().split(is_end).next()).collect()
}

#[test]
fn a_folder_imports_only_those_before_it() {
    for crate_name in ["lab", "lab-page"] {
        let folders = modules(&source(crate_name));
        assert_eq!(BTreeSet::from_iter(folders.keys().map(String::as_str)), BTreeSet::from(FOLDERS));
        for (index, name) in FOLDERS.iter().enumerate() {
            for used in imports(&folders[*name], "crate::") {
                assert!(
                    !used.starts_with(char::is_uppercase),
                    "{crate_name}/{name} uses the re-export {used}, which hides the folder that it depends on"
                );
                assert!(!FOLDERS[index + 1..].contains(&used), "{crate_name}/{name} must not use {used}");
            }
        }
    }
}

#[test]
fn the_features_of_a_folder_import_each_other_in_one_direction_only() {
    // Each of the other three is a single feature.
    for folder in FOLDERS.into_iter().filter(|name| !["map", "results", "shell"].contains(name)) {
        for crate_name in ["lab", "lab-page"] {
            let (features, prefix) =
                (modules(&source(crate_name).join(folder)), format!("crate::{folder}::"));
            let mut left: BTreeMap<&str, BTreeSet<&str>> =
                features.iter().map(|(name, code)| (name.as_str(), imports(code, &prefix))).collect();
            for (name, used) in &mut left {
                used.retain(|used| used != name && features.contains_key(*used));
            }
            // Removes the features that depend on no remaining one. Only cycles, and the features above them, are left.
            while let Some(leaf) = left.iter().find_map(|(name, used)| used.is_empty().then_some(*name)) {
                left.remove(leaf);
                left.values_mut().for_each(|used| _ = used.remove(leaf));
            }
            assert!(left.is_empty(), "there is a cycle in {crate_name}/{folder}: {left:#?}");
        }
    }
}

/// A method that one folder adds to another's type could be called without an import.
#[test]
fn a_type_has_its_methods_in_its_own_folder() {
    for (name, code) in modules(&source("lab")) {
        for line in code.lines().filter(|line| line.starts_with("impl") && !line.contains(" for ")) {
            let mut words = line.split(' ').filter_map(|word| word.split('<').next());
            let kind = words.rfind(|word| word.starts_with(char::is_uppercase)).expect("it names a type");
            let is_own = ["struct", "enum"].iter().any(|keyword| {
                [' ', '<', '('].iter().any(|next| code.contains(&format!("{keyword} {kind}{next}")))
            });
            assert!(is_own, "lab/{name} adds methods to {kind}, which another folder defines");
        }
    }
}
