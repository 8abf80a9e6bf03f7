//! Turns a file into texts. It may be text, an office document, or a zip of these.
//!
//! A class's zip is read one upload at a time, and each upload has its own limits, so one that is too large costs only its own
//! student a grade.

mod office;
mod zip;

use std::ops::Range;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

use netsplit_files::text::{self, Decode, Decoded, OTHER_ENCODING};

use crate::sites::file_names::{self, Naming};
use crate::sites::table;
use crate::{texts, unwrapping};

/// The most bytes that one upload may unpack to, with all the zips inside it.
const MOST_BYTES: u64 = 256 << 20;
const MOST_FILES: usize = 5_000;
/// Searching a text for tokens takes several times its size in memory.
const MOST_TEXT_BYTES: u64 = 32 << 20;
/// A text without a token that is longer than this isn't a class list.
const MOST_LIST_BYTES: usize = 4 << 20;
/// A student's own zip may be inside the course site's, which the lecturer may have zipped again.
const NESTING: usize = 2;
/// Marks a byte of a file's name that isn't UTF-8.
const UNREADABLE: char = char::REPLACEMENT_CHARACTER;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// The file's path. It is empty for pasted text.
    pub name: String,
    /// If the file can't be read, the reason. It may still be a student's submission.
    pub text: Result<String, String>,
}

/// The bytes in a range of a file, or the reason why they can't be read.
pub type Slice = Result<Vec<u8>, String>;

/// One document for a file, or one for each file in a zip. `source` reads a range of the file, so that a large zip is never
/// in memory as a whole.
pub async fn read(
    name: &str,
    length: u64,
    source: impl AsyncFn(Range<u64>) -> Slice,
    decode: Decode,
) -> Vec<Document> {
    let mut all = Vec::new();
    match content(length, &source, &mut Budget::default(), decode).await {
        Ok(Content::Text(text)) => all.push(document(name, Ok(text))),
        Err(why) => all.push(document(name, Err(why))),
        Ok(Content::Archive(entries)) => {
            for entry in entries {
                let (name, bytes) = (format!("{name}/{}", entry.path), entry.read(&source).await);
                add(&mut all, &name, bytes, NESTING, &mut Budget::default(), decode);
            }
        }
    }
    all
}

/// Like [`read`], for a source that doesn't have to be awaited.
pub fn read_blocking(name: &str, length: u64, source: impl Fn(Range<u64>) -> Slice) -> Vec<Document> {
    finished(read(name, length, async |range| source(range), text::decode))
}

/// Like [`read`], for a file that is in memory.
pub fn documents(name: &str, bytes: &[u8]) -> Vec<Document> {
    finished(read(name, bytes.len() as u64, in_memory(bytes), text::decode))
}

/// A file's name, whose encoding is never guessed. Each byte that isn't UTF-8 becomes U+FFFD and its number, so that different
/// names stay different. The number is decimal, because Moodle's folders are matched to students by their letters.
pub fn name_from(bytes: &[u8]) -> String {
    let mut name = String::new();
    for chunk in bytes.utf8_chunks() {
        name.push_str(chunk.valid());
        name.extend(chunk.invalid().iter().map(|byte| format!("{UNREADABLE}{byte}")));
    }
    name
}

/// Explains a path that [`name_from`] couldn't read.
pub fn remark_on_name(path: &str) -> Option<&'static str> {
    path.contains(UNREADABLE).then_some(texts::NAME_IS_NOT_UTF_8)
}

/// Whether an operating system or a program has added this file to a folder.
pub fn is_clutter(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    let is_document =
        [".txt", ".html", ".docx", ".odt", ".eml", ".pdf"].iter().any(|end| name.ends_with(end));
    name.starts_with('.') && (name.starts_with("._") || !is_document)
        || matches!(name, "Thumbs.db" | "desktop.ini")
        || path.contains("__MACOSX/")
}

enum Content {
    Text(Decoded),
    Archive(Vec<zip::Entry>),
}

/// How much one upload has unpacked to so far.
#[derive(Default)]
struct Budget {
    bytes: u64,
    files: usize,
}

impl Budget {
    /// Takes the declared sizes, so that nothing has to be unpacked to find that it is too large.
    fn charge<'e>(&mut self, entries: impl IntoIterator<Item = &'e zip::Entry>) -> Result<(), String> {
        for entry in entries {
            (self.bytes, self.files) = (self.bytes.saturating_add(entry.size), self.files + 1);
        }
        if self.bytes > MOST_BYTES || self.files > MOST_FILES {
            return Err(texts::zip_too_large(MOST_BYTES >> 20, MOST_FILES));
        }
        Ok(())
    }
}

async fn content(
    length: u64,
    source: &impl AsyncFn(Range<u64>) -> Slice,
    budget: &mut Budget,
    decode: Decode,
) -> Result<Content, String> {
    if source(0..length.min(4)).await? != zip::SIGNATURE {
        if length > MOST_TEXT_BYTES {
            return Err(texts::too_large(MOST_TEXT_BYTES >> 20));
        }
        let decoded = decode(&source(0..length).await?);
        return if is_binary(&decoded.text) {
            Err(texts::NOT_TEXT.to_owned())
        } else {
            Ok(Content::Text(decoded))
        };
    }
    let mut entries = zip::entries(length, source).await?;
    if office::is_document(&entries) {
        entries.retain(|entry| office::PARTS.contains(&&*entry.path));
        budget.charge(&entries)?;
        let text = office::text(&entries, source, decode).await?;
        return Ok(Content::Text(Decoded { text, had_errors: false }));
    }
    entries.retain(|entry| !is_clutter(&entry.path));
    // A zip with nothing in it is still someone's submission.
    Ok(if entries.is_empty() { Content::Text(decode(&[])) } else { Content::Archive(entries) })
}

/// A stray NUL doesn't make a file binary, but a tenth of a compressed file's bytes are other control characters.
fn is_binary(text: &str) -> bool {
    let is_control = |byte: &u8| (1..b' ').contains(byte) && !byte.is_ascii_whitespace();
    let controls = || text.trim_end_matches(['\0', '\u{1a}']).bytes().filter(is_control).count();
    text.starts_with("%PDF") || text.contains('\0') && controls() > text.len() / 100
}

/// Adds a file that was in a zip.
fn add(
    all: &mut Vec<Document>,
    name: &str,
    bytes: Slice,
    nesting: usize,
    budget: &mut Budget,
    decode: Decode,
) {
    let bytes = match bytes {
        Ok(bytes) => bytes,
        Err(why) => return all.push(document(name, Err(why))),
    };
    let source = in_memory(&bytes);
    let text = match finished(content(bytes.len() as u64, &source, budget, decode)) {
        Ok(Content::Text(text)) => Ok(text),
        Err(why) => Err(why),
        Ok(Content::Archive(_)) if nesting == 0 => Err(texts::NESTED_TOO_DEEPLY.to_owned()),
        Ok(Content::Archive(entries)) => match budget.charge(&entries) {
            Err(why) => Err(why),
            Ok(()) => {
                for entry in entries {
                    let bytes = finished(entry.read(&source));
                    add(all, &format!("{name}/{}", entry.path), bytes, nesting - 1, budget, decode);
                }
                return;
            }
        },
    };
    all.push(document(name, text));
}

/// Drops a long text that grading has no use for, such as a log, so that it doesn't fill the memory or the browser's storage.
fn document(name: &str, text: Result<Decoded, String>) -> Document {
    let text = text.and_then(|decoded| {
        let text = decoded.text.trim_end_matches(['\0', '\u{1a}']).replace('\0', "");
        // Tokens are ASCII, so a student's upload survives any encoding. In a table, the names would be imported garbled.
        if decoded.is_garbled() && is_lecturers_table(name, &text) {
            Err(OTHER_ENCODING.to_owned())
        } else {
            Ok(text)
        }
    });
    let names_students = |text: &str| {
        text.len() <= MOST_LIST_BYTES
            && (file_names::sender(text).is_some() || table::read(name, text, None).is_some())
    };
    let is_needed = |text: &str| text.len() <= 1 << 10 || unwrapping::has_token(text) || names_students(text);
    Document {
        name: name.to_owned(),
        text: text.map(|text| if is_needed(&text) { text } else { String::new() }),
    }
}

fn is_lecturers_table(name: &str, text: &str) -> bool {
    let Some((_, rows)) = table::read(name, text, None) else { return false };
    let is_upload =
        file_names::namings(&[name], None, &[], false).iter().any(|one| !matches!(one, Naming::Unknown));
    !is_upload && (rows.len() > 1 || !name.contains('/'))
}

fn in_memory(bytes: &[u8]) -> impl AsyncFn(Range<u64>) -> Slice {
    async move |range: Range<u64>| {
        let [start, end] = [range.start, range.end].map(|at| usize::try_from(at).unwrap_or(usize::MAX));
        bytes.get(start..end).map(<[u8]>::to_vec).ok_or_else(|| texts::DAMAGED_ZIP.to_owned())
    }
}

/// The result of a future that never waits.
fn finished<T>(future: impl Future<Output = T>) -> T {
    match pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("the source doesn't wait"),
    }
}
