//! Compares the copied source files with what the simulator's code view asks for.

use std::fs;
use std::path::Path;

use netsplit_site_frame::assets;

use super::content_folder;

#[test]
fn the_site_has_exactly_the_source_files_that_the_code_view_can_open() {
    let protocols = Path::new(env!("CARGO_MANIFEST_DIR")).join("../protocols");
    let out = std::env::temp_dir().join(format!("netsplit-source-{}", std::process::id()));
    assets::write(&content_folder(), &protocols, &out).expect("the folder is writable");
    let mut paths = vec![protocols.clone()];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }
        let name = path.strip_prefix(&protocols).expect("it is inside").to_string_lossy().replace('\\', "/");
        let can_open = netsplit_scenario::session::code_trace::source(&name).is_some();
        assert_eq!(out.join("source").join(&name).exists(), can_open, "{name}");
    }
    fs::remove_dir_all(out).expect("the folder is writable");
}
