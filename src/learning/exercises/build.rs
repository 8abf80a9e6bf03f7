//! Compiles the exercises in `static/exercises/` into the crate, so that the page and the command line need no other files.

use std::path::{Path, PathBuf};
use std::{env, fs};

const FOLDER: &str = "../../../static/exercises";

fn main() {
    println!("cargo::rerun-if-changed={FOLDER}");
    match exercises() {
        Ok(exercises) => {
            let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets OUT_DIR"));
            fs::write(out.join("exercises.rs"), format!("&{exercises:?}")).expect("OUT_DIR is writable");
        }
        Err(message) => println!("cargo::error={message}"),
    }
}

/// Each exercise's id, its description and its starter.
fn exercises() -> Result<Vec<[String; 3]>, String> {
    let read = |path: &Path| fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()));
    let mut exercises = Vec::new();
    for entry in fs::read_dir(FOLDER).map_err(|error| format!("{FOLDER}: {error}"))?.flatten() {
        let (id, folder) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
        if folder.is_dir() && !id.starts_with('.') {
            exercises.push([id, read(&folder.join("exercise.toml"))?, read(&folder.join("starter.js"))?]);
        }
    }
    exercises.sort();
    Ok(exercises)
}
