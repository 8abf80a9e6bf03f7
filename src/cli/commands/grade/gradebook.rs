//! `netsplit grade --gradebook`: prints the file for the course site, and accounts for every student on the standard error.

use std::path::Path;

use netsplit_gradebook::assignment::marks::{Mark, Marker};
use netsplit_gradebook::files::{self, Document};
use netsplit_gradebook::{Class, Counted, Gradebook, Options, Row, Status};

use super::options::GradeOptions;
use crate::files::read_bytes;
use crate::input::missing;
use crate::reply::{BAD_INPUT, Reply};

/// A link to a parent folder would otherwise be followed forever.
const DEPTH: usize = 8;

pub(super) fn gradebook(mut marker: Marker, arguments: &GradeOptions) -> Result<Reply, String> {
    let mut documents = Vec::new();
    for name in &arguments.answers {
        let path = Path::new(name);
        if name != "-" && !path.exists() {
            return Err(missing(name, ""));
        }
        // The page doesn't know the folders above the chosen one either.
        let own_name = path.file_name().map_or(name.into(), |own| own.to_string_lossy());
        add(&mut documents, path, &own_name, DEPTH);
    }
    let class = Class::read(&documents);
    let marks: Vec<Mark> = class.tokens().iter().map(|token| marker.mark(token)).collect();
    let options = Options {
        points: arguments.points,
        counted: if arguments.best { Counted::Best } else { Counted::Last },
        column: arguments.column.clone().unwrap_or_default(),
    };
    let book = Gradebook::new(&class, &marks, &options).expect("every token has a mark");
    let lines = book.rows.iter().filter_map(remark).chain(book.warnings());
    let mut error: String = lines.map(|line| line.replace(char::is_control, " ") + "\n").collect();
    if book.rows.is_empty() {
        return Err(error + "No students were found.\n");
    }
    let counts =
        Status::ALL.map(|status| format!("{} {}", book.count(status), status.words().to_lowercase()));
    error += &format!("Students: {} ({})\n", book.rows.len(), counts.join(", "));
    let code = if class.has_unusable_file() { BAD_INPUT } else { 0 };
    Ok(Reply { code, out: if arguments.report { book.report() } else { book.file() }, error })
}

/// A line about a student whom the lecturer should look at.
fn remark(row: &Row) -> Option<String> {
    let identity = if row.identity.is_empty() { String::new() } else { format!(" ({})", row.identity) };
    let details = if row.grade.is_none() { &row.details } else { "" };
    let notes: Vec<&str> = [details, &row.remarks].into_iter().filter(|note| !note.is_empty()).collect();
    let line = format!("{}{identity}: {}. {}", row.name, row.status.words().to_lowercase(), notes.join(" "));
    (row.grade.is_none() || !notes.is_empty()).then(|| line.trim_end().to_owned())
}

fn add(documents: &mut Vec<Document>, path: &Path, name: &str, depth: usize) {
    let failed =
        |error: std::io::Error| vec![Document { name: name.to_owned(), text: Err(error.to_string()) }];
    if !path.is_dir() || depth == 0 {
        return documents
            .extend(read_bytes(path).map_or_else(failed, |bytes| files::documents(name, &bytes)));
    }
    let entries = match std::fs::read_dir(path) {
        Ok(entries) => entries,
        Err(error) => return documents.extend(failed(error)),
    };
    let mut paths: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        let name = format!("{name}/{}", path.file_name().unwrap_or_default().to_string_lossy());
        if !files::is_clutter(&name) {
            add(documents, &path, &name, depth - 1);
        }
    }
}
