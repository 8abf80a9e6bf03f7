//! Reads a folder of content files, such as scenes, and reports problems with their file names.

use std::fmt;
use std::path::Path;

use netsplit_sim::collections::sorting::InOrder;

use crate::problem::Problem;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileProblem {
    pub file: String,
    pub problem: Problem,
}

impl fmt::Display for FileProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file, self.problem)
    }
}

impl std::error::Error for FileProblem {}

/// Adds the file's name to the problems.
pub fn with_file_name<T>(file: &str, read: Result<T, Vec<Problem>>) -> Result<T, Vec<FileProblem>> {
    read.map_err(|problems| {
        problems.into_iter().map(|problem| FileProblem { file: file.to_owned(), problem }).collect()
    })
}

pub fn read_text(path: &Path) -> Result<String, Vec<Problem>> {
    let bytes = std::fs::read(path).map_err(|error| vec![Problem::general(error.to_string())])?;
    netsplit_files::text::decode(&bytes).exact().map_err(|why| vec![Problem::general(why)])
}

/// Reads every file with this ending, in the order of their names.
pub fn read_folder<T>(
    folder: &Path,
    ending: &str,
    read: impl Fn(&str, &str) -> Result<T, Vec<Problem>>,
) -> Result<Vec<T>, Vec<FileProblem>> {
    let unreadable = |error: std::io::Error| vec![Problem::general(error.to_string())];
    let entries =
        with_file_name(&folder.display().to_string(), std::fs::read_dir(folder).map_err(unreadable))?;
    let mut paths: Vec<_> = entries.filter_map(|entry| Some(entry.ok()?.path())).collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == ending));
    paths.put_in_order();
    let (mut files, mut problems) = (Vec::new(), Vec::new());
    for path in &paths {
        let file = path.file_name().unwrap_or_default().to_string_lossy();
        match with_file_name(&file, read_text(path).and_then(|text| read(&file, &text))) {
            Ok(read) => files.push(read),
            Err(mut found) => problems.append(&mut found),
        }
    }
    if problems.is_empty() { Ok(files) } else { Err(problems) }
}
