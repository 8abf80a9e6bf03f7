//! Checks that the lab's views don't know each other, and that no figure depends on a control.

use super::arrows::source;
use super::features::code;

/// Each view's name, and the folders that may use it. The pinned slider's switches open the meters and the table.
const VIEWS: [(&str, &[&str]); 7] = [
    ("Meters", &["results/meters", "compare/trade", "compare/pin"]),
    ("Table", &["compare/trade", "compare/pin"]),
    ("Trend", &["compare/pin"]),
    ("Year", &["compare/year"]),
    ("Watch", &["explain/watch"]),
    ("Steps", &["explain/stepper"]),
    ("Request", &["explain/follow"]),
];
const FEATURES: [&str; 8] = ["design", "inspect", "map", "results", "explain", "compare", "check", "teach"];

#[test]
fn a_feature_names_another_view_only_to_open_it() {
    for (crate_name, folder) in
        ["lab", "lab-page"].into_iter().flat_map(|name| FEATURES.map(|folder| (name, folder)))
    {
        let root = source(crate_name);
        for entry in std::fs::read_dir(root.join(folder)).expect("the folder can be read") {
            let path = entry.expect("the entry can be read").path();
            let code = code(&path);
            for (view, _) in
                VIEWS.iter().filter(|(_, owners)| owners.iter().all(|owner| path != root.join(owner)))
            {
                let names_it = |line: &&str| {
                    let mut paths = line.split(|letter: char| !letter.is_alphanumeric() && letter != ':');
                    paths.any(|path| path.trim_start_matches("views::") == format!("Kind::{view}"))
                };
                let line = code.lines().filter(names_it).find(|line| !line.contains("can_show("));
                assert_eq!(line, None, "{} should ask for a trait of the view", path.display());
            }
        }
    }
}

#[test]
fn no_figure_depends_on_the_loads_controls() {
    for folder in ["results", "map", "compare"] {
        let code = code(&source("lab").join(folder));
        assert!(!code.contains("shows_load") && !code.contains("load_view.asked"), "{folder}");
    }
}
