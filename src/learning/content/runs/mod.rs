//! Finds the runs that terms and lessons refer to.
//!
//! A run is a scenario file, and its id is the file's name without `.toml`. Ids are looked up first in a folder's own
//! `runs`, and then in the shared store: the `runs` next to that folder, with all its subfolders. The shared store of
//! the site is `static/runs` (`docs/author/other-content.md`).

mod moment;
mod variant;

use std::path::{Path, PathBuf};

use netsplit_scenario::format::files::{FileProblem, read_folder, read_text};
use netsplit_scenario::format::text;
use netsplit_scenario::problem::{Problem, did_you_mean};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::collections::sorting::InOrder;

use crate::texts;

pub(crate) use moment::Moment;
pub use moment::verify_claim;
pub use variant::Variant;

#[cfg(test)]
mod tests;

pub struct Runs {
    /// By id. These take precedence over the shared runs.
    own: Vec<(String, Scenario)>,
    /// By id. A file is parsed only when it is used, because a user's folder called `runs` may hold unrelated files.
    shared: Vec<(String, PathBuf)>,
}

impl Runs {
    /// The runs that the files in `folder` can use. Neither its own `runs` nor the shared store has to exist.
    pub fn for_folder(folder: &Path) -> Result<Self, Vec<FileProblem>> {
        let mut runs = Self { own: Vec::new(), shared: Vec::new() };
        runs.add_own(folder)?;
        runs.add_shared(&folder.with_file_name("runs"));
        Ok(runs)
    }

    /// Parses every file in `folder/runs`.
    pub(crate) fn add_own(&mut self, folder: &Path) -> Result<(), Vec<FileProblem>> {
        let runs = folder.join("runs");
        if runs.is_dir() {
            self.own.extend(read_folder(&runs, "toml", |file, text| {
                Ok((file.trim_end_matches(".toml").to_owned(), text::parse(text)?))
            })?);
        }
        Ok(())
    }

    fn add_shared(&mut self, folder: &Path) {
        for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
            // `file_type` doesn't follow symbolic links, which could form a cycle.
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                self.add_shared(&entry.path());
            } else if let Some(id) = entry.file_name().to_string_lossy().strip_suffix(".toml") {
                self.shared.push((id.to_owned(), entry.path()));
            }
        }
    }

    /// Starts the run that `field` names by its id.
    pub(crate) fn start(&self, field: &str, id: &str, change: fn(&mut Scenario)) -> Result<Session, Problem> {
        let mut scenario = self.find(id).map_err(|reasons| Problem::at(field, reasons.join("; ")))?;
        change(&mut scenario);
        Session::new(scenario).map_err(|problems| Problem::at(field, problems[0].to_string()))
    }

    /// The run with this id, or the reasons why there is none.
    pub fn find(&self, id: &str) -> Result<Scenario, Vec<String>> {
        if let Some((_, scenario)) = self.own.iter().find(|(own, _)| own == id) {
            return Ok(scenario.clone());
        }
        let path = self.shared_file(id).map_err(|message| vec![message])?;
        read_text(path).and_then(|text| text::parse(&text)).map_err(|problems| {
            problems.iter().map(|problem| format!("{}: {problem}", path.display())).collect()
        })
    }

    pub fn shared_file(&self, id: &str) -> Result<&Path, String> {
        let files = self.shared.iter().filter(|(shared, _)| shared == id);
        let mut files: Vec<&Path> = files.map(|(_, path)| path.as_path()).collect();
        files.put_in_order();
        match files[..] {
            [file] => Ok(file),
            [one, other, ..] => Err(texts::two_runs_have_the_id(one.display(), other.display())),
            [] => {
                let ids = self.own.iter().map(|(id, _)| id).chain(self.shared.iter().map(|(id, _)| id));
                let near = did_you_mean(id, ids.map(String::as_str));
                Err(texts::nothing_is_called(format_args!("{id:?}"), near))
            }
        }
    }
}
