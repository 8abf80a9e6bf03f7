//! Reads the files, folders and zips that `netsplit grade` is given.

use std::fs::File;
use std::io::{Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::Path;

use netsplit_gradebook::files::{self, Document};

use crate::files::read_bytes;
use crate::input::missing;

/// A link to a parent folder would otherwise be followed forever.
const DEPTH: usize = 8;

/// The documents in a file or a folder. Their names begin with its own name, because the page doesn't know the folders above
/// the chosen one either.
pub(super) fn documents(name: &str) -> Result<Vec<Document>, String> {
    let (path, mut documents) = (Path::new(name), Vec::new());
    if name != "-" && !path.exists() {
        return Err(missing(name, ""));
    }
    add(&mut documents, path, &path.file_name().map_or(name.into(), |own| own.to_string_lossy()), DEPTH);
    Ok(documents)
}

/// The path of one of the [`documents`] in `name`, with the folders that its own name lacks.
pub(super) fn full_path(name: &str, document: &Document) -> String {
    let path = Path::new(name);
    let above = path.file_name().and(path.parent()).unwrap_or(Path::new(""));
    above.join(&document.name).display().to_string()
}

fn add(documents: &mut Vec<Document>, path: &Path, name: &str, depth: usize) {
    let failed =
        |error: std::io::Error| vec![Document { name: name.to_owned(), text: Err(error.to_string()) }];
    if !path.is_dir() || depth == 0 {
        return documents.extend(read(path, name).unwrap_or_else(failed));
    }
    let entries = match std::fs::read_dir(path) {
        Ok(entries) => entries,
        Err(error) => return documents.extend(failed(error)),
    };
    let mut paths: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        let name =
            format!("{name}/{}", files::name_from(path.file_name().unwrap_or_default().as_encoded_bytes()));
        if !files::is_clutter(&name) {
            add(documents, &path, &name, depth - 1);
        }
    }
}

fn read(path: &Path, name: &str) -> std::io::Result<Vec<Document>> {
    if path == "-" || !path.is_file() {
        // A pipe can only be read from start to end.
        return Ok(files::documents(name, &read_bytes(path)?));
    }
    let file = File::open(path)?;
    let source = |range| slice(&file, range).map_err(|error| error.to_string());
    Ok(files::read_blocking(name, file.metadata()?.len(), source))
}

fn slice(mut file: &File, range: Range<u64>) -> std::io::Result<Vec<u8>> {
    let mut bytes = vec![0; (range.end - range.start) as usize];
    file.seek(SeekFrom::Start(range.start))?;
    file.read_exact(&mut bytes).map(|()| bytes)
}
