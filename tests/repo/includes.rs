//! Checks that the product can be built without the folder `tests/`.

use std::path::{Path, PathBuf};

/// The Rust files in a folder, apart from those of tests.
fn product_files(path: &Path) -> Vec<PathBuf> {
    if path.file_stem().is_some_and(|name| name == "tests") {
        return Vec::new();
    }
    let Ok(entries) = std::fs::read_dir(path) else {
        return Vec::from_iter(path.extension().filter(|ending| *ending == "rs").map(|_| path.to_owned()));
    };
    entries.flat_map(|entry| product_files(&entry.expect("the entry can be read").path())).collect()
}

/// It looks at every string, because a macro or a build script may get its path from another line.
#[test]
fn no_product_code_includes_a_file_from_tests() {
    let files = product_files(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../src"));
    assert!(files.len() > 500, "only {} files were found", files.len());
    for file in files {
        let text = std::fs::read_to_string(&file).expect("the file can be read");
        let before_tests = text.split("mod tests {").next().unwrap_or_default();
        // A crate's manifest may declare a file of any name as a test.
        if before_tests.contains("#[test]") {
            continue;
        }
        let mut code = before_tests.lines().filter(|line| !line.trim_start().starts_with("//"));
        let found = code.find(|line| line.contains("\"tests/") || line.contains("../tests/"));
        assert_eq!(found, None, "{} names a file in tests/; move that file to static/", file.display());
    }
}
