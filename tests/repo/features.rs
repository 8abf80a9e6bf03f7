//! Checks that the feature folders of the lab and its page stay separate.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::arrows::source;

/// Each top-level module of a crate, with the code of all its files. Tests and comments are left out.
fn features(crate_name: &str) -> BTreeMap<String, String> {
    let entries = std::fs::read_dir(source(crate_name)).expect("the crate's folder can be read");
    let paths = entries.map(|entry| entry.expect("the entry can be read").path());
    let named =
        paths.map(|path| (path.file_stem().expect("it has a name").display().to_string(), code(&path)));
    named.filter(|(name, _)| !["Cargo", "lib", "main", "build"].contains(&name.as_str())).collect()
}

fn code(path: &Path) -> String {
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

/// The first name after each `crate::`, including each one in `crate::{a, b::c}`.
fn imports(code: &str) -> BTreeSet<&str> {
    let paths = code.split("crate::").skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(group) => group.split('}').next().unwrap_or_default().split(',').collect(),
        None => vec![rest],
    });
    let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
    paths.filter_map(|path| path.trim_start().split(is_end).next()).collect()
}

#[test]
fn feature_folders_import_each_other_in_one_direction_only() {
    for crate_name in ["lab", "lab-page"] {
        let features = features(crate_name);
        assert!(features.len() > 10, "{crate_name} has only {:?}", features.keys());
        let mut left: BTreeMap<&str, BTreeSet<&str>> =
            features.iter().map(|(name, code)| (name.as_str(), imports(code))).collect();
        for (name, used) in &mut left {
            let hidden = used.iter().find(|used| used.starts_with(char::is_uppercase));
            assert_eq!(
                hidden, None,
                "{crate_name}/{name} uses a re-export, which hides the folder that it depends on"
            );
            used.retain(|used| used != name && features.contains_key(*used));
        }
        // Removes the folders that depend on no remaining one. Only cycles, and the folders above them, are left.
        while let Some(leaf) = left.iter().find_map(|(name, used)| used.is_empty().then_some(*name)) {
            left.remove(leaf);
            left.values_mut().for_each(|used| _ = used.remove(leaf));
        }
        assert!(left.is_empty(), "there is a cycle among these folders of {crate_name}: {left:#?}");
    }
}

/// A method that one folder adds to another's type could be called without an import.
#[test]
fn a_type_has_its_methods_in_its_own_folder() {
    for (name, code) in features("lab") {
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
