//! Tests the manual's written pages, and generates its reference. Both need the `netsplit` command.

mod documents;
mod reference;

use std::path::{Path, PathBuf};

const NETSPLIT: &str = env!("CARGO_BIN_EXE_netsplit");

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
