//! Reads folders of scene files, and packs scenes into texts for the pages.
//!
//! Authors write TOML, but a page loads a packed text ([`unpack`]), so it needs no TOML parser and never validates a scene.

use std::path::{Path, PathBuf};

use netsplit_scenario::Problem;
use netsplit_scenario::format::files::{FileProblem, read_folder, with_file_name};
use netsplit_scenario::format::tree::{Table, Tree, Value, text_field};
use netsplit_scenario::format::{plain, toml_tree};
use netsplit_sim::collections::sorting::InOrder;

use crate::chapters::Book;
use crate::player::bundle;
use crate::scene::cache::{Cache, NoCache};
use crate::scene::{Scene, Stage, read, validate};
use crate::texts;
use crate::theatre::drawing::Drawing;

/// The file that makes a folder a chapter. It isn't a scene.
pub const CHAPTER_FILE: &str = "chapter.toml";
const MOVED: &str = "moved";

/// A scene with its source.
#[derive(Clone, Debug)]
pub struct SceneFile {
    pub file: String,
    pub tree: Tree,
    pub scene: Scene,
}

/// Reads the scenes that are directly in a folder, without running them.
pub fn read_scenes(folder: &Path) -> Result<Vec<SceneFile>, Vec<FileProblem>> {
    let drawings = bundle::all_drawings();
    let files = read_folder(folder, "toml", |file, text| {
        if file == CHAPTER_FILE {
            return Ok(None);
        }
        let tree = toml_tree::read(text)?;
        let scene = read::scene(file, &tree, &drawings)?;
        Ok(Some(SceneFile { file: file.to_owned(), tree, scene }))
    })?;
    Ok(files.into_iter().flatten().collect())
}

/// Plays the scenes and checks their claims. That takes seconds for the book, so it is a separate step from reading them.
pub fn validate<'a>(files: impl IntoIterator<Item = &'a SceneFile>) -> Result<(), Vec<FileProblem>> {
    validate_cached(files, &NoCache)
}

/// Like [`validate()`], but plays only the slider stops that the cache doesn't have.
pub fn validate_cached<'a>(
    files: impl IntoIterator<Item = &'a SceneFile>,
    cache: &dyn Cache,
) -> Result<(), Vec<FileProblem>> {
    let check =
        |one: &SceneFile| with_file_name(&one.file, validate::scene(&one.scene, &one.tree, cache)).err();
    let problems: Vec<FileProblem> = files.into_iter().filter_map(check).flatten().collect();
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

/// Warns of each scene in a folder, or in its chapters, that names a retired drawing.
pub fn retired_drawings(folder: &Path) -> Vec<FileProblem> {
    let warning = |one: SceneFile| {
        let problem = Problem::at("below", texts::retired_drawing(one.scene.below.name));
        FileProblem { file: one.file, problem: Problem { line: one.tree.line_of("below"), ..problem } }
    };
    let files = read_with_chapters(folder).unwrap_or_default();
    files.into_iter().filter(|one| one.scene.below.is_retired()).map(warning).collect()
}

/// The subfolders that are chapters, by name.
pub(crate) fn chapter_folders(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut folders: Vec<_> =
        entries.map(|entry| entry.path()).filter(|path| path.join(CHAPTER_FILE).is_file()).collect();
    folders.put_in_order();
    folders
}

/// The scenes in a folder, and then those of the chapters in it.
fn read_with_chapters(folder: &Path) -> Result<Vec<SceneFile>, Vec<FileProblem>> {
    let mut files = read_scenes(folder)?;
    for chapter in chapter_folders(folder) {
        files.extend(read_scenes(&chapter)?);
    }
    Ok(files)
}

/// The scenes in `chapters` and in `scenes`, in a folder such as `static`. Either may be missing.
pub fn read_content(content: &Path) -> Result<Vec<SceneFile>, Vec<FileProblem>> {
    let mut files = Vec::new();
    for folder in
        ["chapters", "scenes"].map(|name| content.join(name)).iter().filter(|folder| folder.is_dir())
    {
        files.extend(read_with_chapters(folder)?);
    }
    Ok(files)
}

/// Validates a folder, and packs it for the page of one stage.
pub fn pack(folder: &Path, stage: Stage) -> Result<String, Vec<FileProblem>> {
    let files = read_with_chapters(folder)?;
    validate(&files)?;
    Ok(for_stage(&files, stage))
}

/// Scenes of the other stage keep only what a list shows.
pub fn for_stage<'a>(files: impl IntoIterator<Item = &'a SceneFile>, stage: Stage) -> String {
    for_stage_cached(files, stage, &NoCache)
}

/// Like [`for_stage`], but plays only the slider stops that the cache doesn't have.
pub fn for_stage_cached<'a>(
    files: impl IntoIterator<Item = &'a SceneFile>,
    stage: Stage,
    cache: &dyn Cache,
) -> String {
    plain::write(&table_for_stage(files, stage, cache))
}

/// The scenes on the cluster, and the ids that [`moved_ids`] reads.
pub fn for_lab(book: &Book) -> String {
    let mut table = table_for_stage(book.scenes.iter().map(|one| &**one), Stage::Cluster, &NoCache);
    table.push((MOVED.to_owned(), Value::Text(book.moved_ids().collect::<Vec<_>>().join(" ")).into()));
    plain::write(&table)
}

/// [`Book::moved_ids`] from a packed text, separated by spaces.
pub fn moved_ids(text: &str) -> String {
    plain::read(text).ok().and_then(|tree| text_field(&tree, MOVED).map(str::to_owned)).unwrap_or_default()
}

fn table_for_stage<'a>(
    files: impl IntoIterator<Item = &'a SceneFile>,
    stage: Stage,
    cache: &dyn Cache,
) -> Table {
    let tree = |one: &SceneFile| match one.scene.stage {
        other if other != stage => cover(&one.tree),
        Stage::Slider => crate::slider::readings::pack(&one.scene, one.tree.clone(), cache),
        _ => one.tree.clone(),
    };
    table(files.into_iter().map(|one| (one, tree(one))))
}

/// Packs the drawn scenes that the start page's module can play, and the titles of the others.
pub fn pack_first(folder: &Path) -> Result<String, Vec<FileProblem>> {
    let files = read_with_chapters(folder)?;
    validate(&files)?;
    let drawn = files.iter().filter(|one| one.scene.stage == Stage::Theatre);
    Ok(plain::write(&table(drawn.map(|one| {
        (one, if bundle::fits_start_page(&one.scene) { one.tree.clone() } else { named_only(&one.tree) })
    }))))
}

fn table<'a>(scenes: impl Iterator<Item = (&'a SceneFile, Tree)>) -> Table {
    let entry = |(one, tree): (&SceneFile, Tree)| {
        let file = ("file".to_owned(), Value::Text(one.file.clone()).into());
        Value::Table(vec![file, ("scene".to_owned(), tree)]).into()
    };
    vec![("scenes".to_owned(), Value::List(scenes.map(entry).collect()).into())]
}

fn only(tree: &Tree, fields: &[&str]) -> Tree {
    let Value::Table(table) = &tree.value else { return tree.clone() };
    Value::Table(table.iter().filter(|(name, _)| fields.contains(&name.as_str())).cloned().collect()).into()
}

/// The fields that a menu shows.
fn named_only(tree: &Tree) -> Tree {
    let mut named = only(tree, &["id", "title", "card", "run"]);
    if let Value::Table(fields) = &mut named.value {
        fields.iter_mut().filter(|(name, _)| name == "run").for_each(|(_, run)| *run = only(run, &[]));
    }
    named
}

/// The fields that the list of scenes shows: no beats, and only the positions from the run.
fn cover(tree: &Tree) -> Tree {
    let mut cover =
        only(tree, &["id", "stage", "title", "card", "terms", "section", "link", "run", "cluster"]);
    let Value::Table(fields) = &mut cover.value else { return cover };
    for (_, run) in fields.iter_mut().filter(|(name, _)| name == "run") {
        *run = only(run, &["nodes", "clients"]);
        let Value::Table(lists) = &mut run.value else { continue };
        for (_, list) in lists {
            let Value::List(endpoints) = &mut list.value else { continue };
            endpoints.iter_mut().for_each(|endpoint| *endpoint = only(endpoint, &["name", "x_km", "y_km"]));
        }
    }
    cover
}

/// Reads a packed text. Its scenes can use these drawings.
pub fn unpack(text: &str, drawings: &[&'static Drawing]) -> Result<Vec<Scene>, Vec<FileProblem>> {
    unpack_with(text, &|file, tree| read::scene(file, tree, drawings))
}

/// Like [`unpack`], but without the charts and tables that only the lab shows.
pub fn unpack_for_page(text: &str, drawings: &[&'static Drawing]) -> Result<Vec<Scene>, Vec<FileProblem>> {
    unpack_with(text, &|file, tree| read::scene_with(file, tree, drawings, |_, _, _| (None, None)))
}

fn unpack_with(
    text: &str,
    read: &impl Fn(&str, &Tree) -> Result<Scene, Vec<Problem>>,
) -> Result<Vec<Scene>, Vec<FileProblem>> {
    let tree = with_file_name("scenes", plain::read(text))?;
    let Value::Table(fields) = tree.value else { return Ok(Vec::new()) };
    let mut scenes = Vec::new();
    for (_, list) in fields {
        let Value::List(list) = list.value else { continue };
        for tree in list {
            let file = text_field(&tree, "file").unwrap_or_default().to_owned();
            let Value::Table(fields) = tree.value else { continue };
            for (_, tree) in fields.into_iter().filter(|(name, _)| name == "scene") {
                scenes.push(with_file_name(&file, read(&file, &tree))?);
            }
        }
    }
    Ok(scenes)
}
