//! Copies the files that the site serves as they are, and joins its style sheets and scripts.

use std::fs;
use std::path::{Path, PathBuf};

/// Each joined style sheet, and its parts in `styles/`. A later rule overrides an earlier one, so the order matters.
const STYLE_SHEETS: [(&str, &[&str]); 8] = [
    ("style.css", LAB_STYLES),
    (
        "site.css",
        &[
            "site/fonts",
            "site/tokens",
            "site/header",
            "site/download",
            "site/crash",
            "site/base",
            "site/chapters",
            "site/contents",
            "site/main-path",
            "site/takeaways",
            "site/glossary",
            "site/teach",
        ],
    ),
    ("scene.css", &["scene/frame", "scene/figures", "scene/stage", "scene/embed"]),
    (
        "shards-scene.css",
        &["shards/base", "shards/ring", "shards/load", "shards/bar", "shards/tiles", "scene/shards"],
    ),
    ("slider-scene.css", &["scene/slider", "scene/servers"]),
    ("practice.css", &["diagram", "scene/figures", "practice/questions"]),
    ("diagram-scene.css", &["diagram", "scene/diagram"]),
    (
        "exercise.css",
        &["diagram", "exercise/layout", "exercise/results", "exercise/api", "exercise/assignment"],
    ),
];

const LAB_STYLES: &[&str] = &[
    "diagram",
    "lab/base",
    "lab/tokens",
    "shards/base",
    "shards/availability",
    "shards/ring",
    "shards/move-meters",
    "shards/load",
    "shards/band",
    "shards/bar",
    "lab/guided",
    "lab/views/node_state",
    "lab/sharding/controls",
    "lab/jobs",
    "lab/playback",
    "lab/views/spacetime",
    "lab/views/operations",
    "lab/views/nodes",
    "lab/views/events",
    "lab/views/keys",
    "lab/views/code",
    "lab/results/charts",
    "lab/compare",
    "lab/all-modes",
    "lab/present/projector",
    "lab/present/editor",
    "lab/present/phone",
    "lab/share",
    "lab/assignments/common",
    "lab/assignments/level",
    "lab/unfinished",
    "lab/map-marks",
    "shards/tiles",
    "lab/map",
    "lab/shell",
    "lab/panels",
    "lab/setup",
    "lab/sharding/ring",
    "lab/results/status",
    "lab/results/meters",
    "lab/load",
    "lab/pin",
    "lab/year",
    "lab/membership",
    "lab/sharding/meters",
    "lab/sharding/compact",
    "lab/short",
    "lab/follow",
    "lab/watch",
    "lab/stepper",
    "lab/results/column",
    "lab/trade",
    "lab/results/embed",
    "lab/results/guarantees",
    "lab/fallbacks",
    "lab/print",
    "site/header",
    "site/download",
    "site/crash",
];

/// The files with these extensions go from a folder of the content to a folder of the site. Subfolders aren't included.
const COPIES: [(&str, &[&str], &str); 7] = [
    ("fonts", &["woff2", "txt"], "static/fonts"),
    ("scripts", &["js"], "static"),
    ("images", &["svg", "webp"], "static"),
    ("images", &["png"], ""),
    ("pages", &["html", "webmanifest"], ""),
    ("styles", &["css"], ""),
    ("styles/drawings", &["css"], "drawings"),
];

/// `protocols` is the folder of their source code, which the lab's code view shows.
pub fn write(content: &Path, protocols: &Path, out: &Path) -> Result<(), String> {
    for (from, extensions, to) in COPIES {
        copy_files(&content.join(from), extensions, &out.join(to))?;
    }
    for (sheet, parts) in STYLE_SHEETS {
        join(parts.iter().map(|part| content.join(format!("styles/{part}.css"))), &out.join(sheet))?;
    }
    for script in ["site", "students", "progress"] {
        join(
            files(&content.join("scripts").join(script), &["js"])?,
            &out.join(format!("static/{script}.js")),
        )?;
    }
    let engine = |name: &str| content.join(format!("scripts/engine/{name}.js"));
    join(["fuel", "host", "browser"].map(engine), &out.join("static/engine.js"))?;
    // The release build minifies the scripts in static/, but a script's fuel depends on this file's exact text.
    join([engine("guest")], &out.join("engine/guest.js"))?;
    copy_source(protocols, &out.join("source"))
}

/// The code view can open only the files that have `#[watched]` code, so the others stay out of the site.
fn copy_source(from: &Path, to: &Path) -> Result<(), String> {
    for file in files(from, &["rs"])? {
        if fs::read_to_string(&file).map_err(|error| failed(&file, &error))?.contains("watched]") {
            let copy = to.join(file.file_name().unwrap_or_default());
            join([file], &copy)?;
        }
    }
    let mut folders = entries(from)?.into_iter().filter(|path| path.is_dir());
    folders.try_for_each(|folder| copy_source(&folder, &to.join(folder.file_name().unwrap_or_default())))
}

/// Subfolders aren't included.
pub fn copy_files(from: &Path, extensions: &[&str], to: &Path) -> Result<(), String> {
    for file in files(from, extensions)? {
        let copy = to.join(file.file_name().unwrap_or_default());
        join([file], &copy)?;
    }
    Ok(())
}

fn join(parts: impl IntoIterator<Item = PathBuf>, to: &Path) -> Result<(), String> {
    let mut joined = Vec::new();
    for part in parts {
        joined.extend(fs::read(&part).map_err(|error| failed(&part, &error))?);
    }
    update(to, &joined)
}

/// Writes a file and creates its folder. An unchanged file is left alone, because an open page may be loading it.
pub fn update(file: &Path, content: &[u8]) -> Result<(), String> {
    if fs::read(file).is_ok_and(|old| old == content) {
        return Ok(());
    }
    let created = file.parent().map_or(Ok(()), fs::create_dir_all);
    created.and_then(|()| fs::write(file, content)).map_err(|error| failed(file, &error))
}

/// The files in a folder that have one of these extensions, sorted by name.
pub fn files(folder: &Path, extensions: &[&str]) -> Result<Vec<PathBuf>, String> {
    let is_wanted = |path: &PathBuf| {
        path.extension().is_some_and(|found| extensions.iter().any(|wanted| found == *wanted))
    };
    Ok(entries(folder)?.into_iter().filter(is_wanted).collect())
}

/// Sorted by name, and without hidden files, such as an editor's locks.
fn entries(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let listed = fs::read_dir(folder)
        .and_then(Iterator::collect::<Result<Vec<_>, _>>)
        .map_err(|error| failed(folder, &error))?;
    let visible = listed.iter().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut paths: Vec<PathBuf> = visible.map(fs::DirEntry::path).collect();
    paths.sort();
    Ok(paths)
}

fn failed(path: &Path, error: &std::io::Error) -> String {
    format!("{}: {error}", path.display())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_style_sheet_of_the_lab_and_the_site_is_delivered() {
        let styles = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/styles");
        let listed = STYLE_SHEETS.iter().flat_map(|(_, parts)| *parts);
        let listed: Vec<PathBuf> = listed.map(|part| styles.join(format!("{part}.css"))).collect();
        for folder in ["exercise", "lab", "lab/present", "lab/views", "shards", "site"] {
            for sheet in files(&styles.join(folder), &["css"]).expect("the folder exists") {
                assert!(listed.contains(&sheet), "{} is in no list", sheet.display());
            }
        }
    }
}
