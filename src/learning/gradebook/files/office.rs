//! Reads the text of a Word or OpenDocument file, and the first sheet of an Excel workbook (ECMA-376), which is what
//! Microsoft Forms exports.

use std::ops::Range;

use netsplit_files::csv;
use netsplit_files::text::Decode;
use roxmltree::{Document, Error, Node, ParsingOptions};
use time::Duration;
use time::macros::datetime;

use super::Slice;
use super::zip::Entry;
use crate::texts;

/// The files inside a document that are read. Its pictures stay packed.
pub(super) const PARTS: [&str; 5] =
    ["xl/worksheets/sheet1.xml", "xl/sharedStrings.xml", "xl/styles.xml", "word/document.xml", "content.xml"];
/// Excel has more, but an export doesn't. The limit keeps a stray cell from widening every row.
const COLUMNS: usize = 1_000;
const MOST_XML_BYTES: usize = 16 << 20;
/// The parser builds a tree, in which an empty element takes ten times as much memory as in the file.
const MOST_NODES: u32 = 1_000_000;

pub(super) fn is_document(entries: &[Entry]) -> bool {
    let has = |path: &str| entries.iter().any(|entry| entry.path == path);
    has("xl/workbook.xml") || has("word/document.xml") || has("mimetype") && has("content.xml")
}

pub(super) async fn text(
    entries: &[Entry],
    source: &impl AsyncFn(Range<u64>) -> Slice,
    decode: Decode,
) -> Result<String, String> {
    let mut parts: [Option<String>; 5] = Default::default();
    for (part, path) in parts.iter_mut().zip(PARTS) {
        let Some(entry) = entries.iter().find(|entry| entry.path == path) else { continue };
        if entry.size > MOST_XML_BYTES as u64 {
            return Err(texts::DOCUMENT_TOO_LARGE.to_owned());
        }
        *part = Some(decode(&entry.read(source).await?).text);
    }
    match parts.each_ref().map(Option::as_deref) {
        [Some(sheet), strings, styles, ..] => {
            table(sheet, strings.unwrap_or("<sst/>"), styles.unwrap_or("<styleSheet/>"))
        }
        [.., Some(xml), _] | [.., Some(xml)] => paragraphs(xml),
        _ => Err(texts::DAMAGED_OFFICE_FILE.to_owned()),
    }
}

fn parse(xml: &str) -> Result<Document<'_>, &'static str> {
    let options = ParsingOptions { nodes_limit: MOST_NODES, ..ParsingOptions::default() };
    Document::parse_with_options(xml, options).map_err(|error| match error {
        Error::NodesLimitReached => texts::DOCUMENT_TOO_LARGE,
        _ => texts::DAMAGED_OFFICE_FILE,
    })
}

fn named<'a, 'x>(parent: Node<'a, 'x>, name: &'static str) -> impl Iterator<Item = Node<'a, 'x>> {
    parent.descendants().filter(move |node| node.tag_name().name() == name)
}

fn content(node: Node<'_, '_>) -> String {
    node.descendants().filter(Node::is_text).filter_map(|node| node.text()).collect()
}

fn paragraphs(xml: &str) -> Result<String, String> {
    let (document, mut text) = (parse(xml)?, String::new());
    for paragraph in named(document.root(), "p") {
        text.extend([&*content(paragraph), "\n"]);
        check_length(text.len())?;
    }
    Ok(text)
}

/// The text can be far longer than its XML, because paragraphs can be nested, and cells can share a string.
fn check_length(bytes: usize) -> Result<(), &'static str> {
    if bytes > MOST_XML_BYTES { Err(texts::DOCUMENT_TOO_LARGE) } else { Ok(()) }
}

/// The sheet as CSV.
fn table(sheet: &str, strings: &str, styles: &str) -> Result<String, String> {
    let string =
        |node: Node<'_, '_>| named(node, "t").map(content).collect::<String>().replace("_x000D_", "");
    let strings: Vec<String> = named(parse(strings)?.root(), "si").map(string).collect();
    let is_date = date_styles(&parse(styles)?);
    let sheet = parse(sheet)?;
    let mut text = String::new();
    for row in named(sheet.root(), "row") {
        let (mut cells, mut length) = (Vec::new(), text.len());
        for cell in named(row, "c") {
            let column = cell.attribute("r").map_or(cells.len(), column_of);
            if !(cells.len()..COLUMNS).contains(&column) {
                continue;
            }
            cells.resize(column, String::new());
            let value = named(cell, "v").next().map(content).unwrap_or_default();
            let style = cell.attribute("s").and_then(|style| is_date.get(style.parse::<usize>().ok()?));
            let value = match cell.attribute("t") {
                Some("s") => {
                    let shared = value.parse().ok().and_then(|index: usize| strings.get(index));
                    shared.ok_or(texts::DAMAGED_OFFICE_FILE)?.clone()
                }
                Some("inlineStr") => string(cell),
                _ if style == Some(&true) => date(&value).unwrap_or(value),
                _ => value,
            };
            length += value.len() + 1;
            check_length(length)?;
            cells.push(value);
        }
        check_length(length + cells.len())?;
        text += &csv::line(cells);
    }
    Ok(text)
}

/// For each cell style, whether it shows a number as a date. Unlike a column's title, this is the same in every language.
fn date_styles(styles: &Document<'_>) -> Vec<bool> {
    let is_date = |id: &str| {
        let custom = named(styles.root(), "numFmt").find(|format| format.attribute("numFmtId") == Some(id));
        match custom.and_then(|format| format.attribute("formatCode")) {
            Some(code) => code.to_ascii_lowercase().contains("yy"),
            // The built-in formats with a date (section 18.8.30).
            None => matches!(id, "14" | "15" | "16" | "17" | "22"),
        }
    };
    let all = named(styles.root(), "cellXfs").flat_map(|list| named(list, "xf"));
    all.map(|style| style.attribute("numFmtId").is_some_and(is_date)).collect()
}

/// The index of a reference's column, such as 27 for `AB3`.
fn column_of(reference: &str) -> usize {
    let letters = reference.bytes().take_while(u8::is_ascii_uppercase).take(4);
    letters.fold(0_usize, |number, letter| number * 26 + usize::from(letter - b'A') + 1).saturating_sub(1)
}

/// Excel stores a time as a number of days, in which 36,526 is 1 January 2000.
fn date(days: &str) -> Option<String> {
    let days = days.parse::<f64>().ok().filter(|days| (36_526.0..73_000.0).contains(days))?;
    let seconds = Duration::seconds(((days - 36_526.0) * 86_400.0).round() as i64);
    let at = datetime!(2000-01-01 0:00).checked_add(seconds)?;
    let (hour, minute, second) = at.as_hms();
    Some(format!("{} {hour:02}:{minute:02}:{second:02}", at.date()))
}
