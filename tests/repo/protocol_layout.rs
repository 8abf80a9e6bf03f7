//! Checks that every protocol's folder has the layout that `src/protocols/lib.rs` describes, and that `Protocol` stays small.

use std::fs;

use super::arrows::source;

const REQUIRED_FILES: [&str; 6] =
    ["mod.rs", "settings.rs", "about.rs", "contract.rs", "profile.rs", "flaws.rs"];

/// The start of a declaration, and the only file that may have it.
const DECLARATIONS: [(&str, &str); 10] = [
    ("impl Protocol for", "mod.rs"),
    ("settings! {", "settings.rs"),
    ("pub(super) const NAME: Name", "about.rs"),
    ("commands! {", "about.rs"),
    ("refusals! {", "about.rs"),
    ("impl protocol::Message for", "message.rs"),
    ("pub struct Disk", "disk.rs"),
    ("impl Guarantees for", "contract.rs"),
    ("impl Portable for", "portable.rs"),
    ("crate::flaws! {", "flaws.rs"),
];

#[test]
fn every_protocol_has_the_same_layout() {
    macro_rules! modules {
        ($($name:ident = $module:ident;)*) => { [$(stringify!($module)),*] };
    }
    for module in netsplit_protocols::with_protocols!(modules) {
        let folder = source("protocols").join(module);
        for file in REQUIRED_FILES {
            assert!(folder.join(file).exists(), "{module} has no {file}");
        }
        let paths = fs::read_dir(folder).expect("the folder can be read");
        for path in
            paths.map(|entry| entry.expect("the entry can be read").path()).filter(|path| path.is_file())
        {
            let text = fs::read_to_string(&path).expect("the file can be read");
            for (start, file) in DECLARATIONS {
                let has_it = text.lines().any(|line| line.starts_with(start));
                assert!(!has_it || path.ends_with(file), "{}: `{start}` belongs in {file}", path.display());
            }
        }
    }
}

#[test]
fn the_protocol_trait_has_at_most_14_methods() {
    let text = fs::read_to_string(source("sim/protocol/mod.rs")).expect("the file can be read");
    let body = text
        .lines()
        .skip_while(|line| !line.starts_with("pub trait Protocol"))
        .take_while(|line| *line != "}");
    let methods = body.filter(|line| line.starts_with("    fn ")).count();
    assert!((1..=14).contains(&methods), "it has {methods}; use `Abilities` or `Drawing` for the others");
}
