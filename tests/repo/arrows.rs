//! Checks the dependencies between the crates, as the architecture states them. Cargo only forbids cycles.

use std::path::Path;

/// For each crate, those that it may use.
const ALLOWED: &[(&str, &[&str])] = &[
    ("watch-macro", &[]),
    ("texts", &[]),
    ("files", &[]),
    ("browser", &[]),
    ("sim", &[]),
    ("svg", &[]),
    ("geometry", &[]),
    ("protocols", &["sim", "texts", "watch-macro"]),
    ("checkers", &["sim", "texts"]),
    ("scenario", &["sim", "texts", "protocols", "checkers"]),
    ("scripting", &["sim", "texts", "protocols", "scenario"]),
    ("exercises", &["sim", "texts", "protocols", "checkers", "scenario", "scripting"]),
    ("chart", &["geometry", "svg", "sim", "texts", "scenario"]),
    ("chart-page", &["browser", "sim", "texts", "chart"]),
    ("logs", &["sim", "scenario"]),
    ("diagram", &["geometry", "sim", "texts", "scenario", "chart", "logs"]),
    ("diagram-page", &["browser", "sim", "texts", "diagram"]),
    ("shards", &["geometry", "sim", "texts", "protocols", "scenario"]),
    ("shards-page", &["geometry", "sim", "texts", "shards"]),
    (
        "content",
        &["geometry", "sim", "texts", "protocols", "checkers", "scenario", "chart", "diagram", "shards"],
    ),
    (
        "scenes-page",
        &["browser", "texts", "chart", "chart-page", "diagram", "diagram-page", "shards-page", "content"],
    ),
    ("practice", &["sim", "texts", "protocols", "checkers", "scenario", "diagram"]),
    ("programs", &["browser", "protocols", "content", "scenes-page", "practice-page", "workbench-page"]),
    ("practice-page", &["browser", "texts", "diagram", "diagram-page", "practice", "content", "scenes-page"]),
    ("workbench", &["sim", "texts", "scenario", "scripting", "exercises", "diagram"]),
    (
        "workbench-page",
        &[
            "browser",
            "texts",
            "scenario",
            "scripting",
            "exercises",
            "diagram",
            "diagram-page",
            "workbench",
            "gradebook",
        ],
    ),
    (
        "site",
        &[
            "sim",
            "scenario",
            "content",
            "scenes-page",
            "practice",
            "exercises",
            "workbench",
            "gradebook",
            "svg",
            "site-frame",
        ],
    ),
    ("site/frame", &[]),
    ("experiments", &["sim", "texts", "protocols", "checkers", "scenario"]),
    (
        "gradebook",
        &["sim", "texts", "protocols", "checkers", "scenario", "content", "scripting", "exercises"],
    ),
    (
        "lab",
        &[
            "geometry",
            "sim",
            "texts",
            "protocols",
            "checkers",
            "scenario",
            "scripting",
            "exercises",
            "chart",
            "diagram",
            "logs",
            "shards",
            "content",
            "experiments",
            "gradebook",
            "svg",
        ],
    ),
    (
        "lab-page",
        &[
            "geometry",
            "browser",
            "sim",
            "texts",
            "protocols",
            "checkers",
            "scenario",
            "scripting",
            "exercises",
            "content",
            "experiments",
            "chart",
            "chart-page",
            "diagram",
            "diagram-page",
            "logs",
            "shards",
            "shards-page",
            "scenes-page",
            "gradebook",
            "lab",
            "svg",
        ],
    ),
    (
        "cli",
        &[
            "practice",
            "texts",
            "sim",
            "protocols",
            "checkers",
            "scenario",
            "scripting",
            "exercises",
            "shards",
            "content",
            "experiments",
            "gradebook",
        ],
    ),
    ("bindgen-tool", &[]),
];

/// The path of a crate or a file in `src`, or in one of its groups of crates.
pub(crate) fn source(name: &str) -> std::path::PathBuf {
    let top = Path::new(env!("CARGO_MANIFEST_DIR")).join("../src");
    let paths = ["", "pictures", "learning", "support", "tools"].map(|group| top.join(group).join(name));
    paths.into_iter().find(|path| path.exists()).unwrap_or_else(|| top.join(name))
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
            let is_for_all = ["test-seeds", "files"].contains(&used);
            assert!(allowed.contains(&used) || is_for_all, "{crate_name} must not use {used}");
        }
    }
}

#[test]
fn only_the_page_knows_the_web() {
    for (crate_name, _) in ALLOWED.iter().filter(|(name, _)| {
        ![
            "browser",
            "site",
            "chart-page",
            "diagram-page",
            "shards-page",
            "scenes-page",
            "programs",
            "practice-page",
            "workbench-page",
            "lab-page",
            "bindgen-tool",
        ]
        .contains(name)
    }) {
        for web in ["yew", "gloo", "web-sys", "wasm-bindgen", "js-sys"] {
            let uses = manifest(crate_name).lines().any(|line| line.starts_with(web));
            // In a browser, `scripting` imports the engine's one function, which is not a web API.
            let calls_engine = (*crate_name, web) == ("scripting", "wasm-bindgen");
            assert!(!uses || calls_engine, "{crate_name} must not use {web}");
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
