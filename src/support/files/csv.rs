//! Reads and writes CSV (RFC 4180).
//!
//! The parser accepts any quoting, so a stray quote would swallow the rows after it. Here, a cell whose quotes don't enclose it is
//! read as it stands.

use std::borrow::Cow;

use csv_core::{QuoteStyle, ReadFieldResult, Reader, ReaderBuilder, WriterBuilder};

pub const SEPARATORS: [char; 3] = [',', ';', '\t'];
/// Enough cells for most rows, so that each needs only one allocation.
const USUAL_WIDTH: usize = 12;

pub struct Record<'t> {
    /// The line on which it begins, from 1.
    pub line: usize,
    /// As it is in the file, without its line break. A quoted cell may span several lines.
    pub text: &'t str,
    /// Without their quotes, and without the blanks around them.
    pub cells: Vec<Cow<'t, str>>,
    /// A record with a line end is whole, even if it leaves out its last empty cells. One without may have been cut off.
    pub has_line_end: bool,
}

impl Record<'_> {
    /// Whether it spans several lines, each of which would be a whole row. Two stray quotes in one column have that effect.
    pub fn may_join_rows(&self, separator: char) -> bool {
        let width = self.cells.len();
        // Any prose has lines with a comma or more, so a table of two columns needs an exact match.
        let widths = width..=if width > 2 { usize::MAX } else { width };
        let is_row = |line: &str| line.trim().is_empty() || widths.contains(&line.split(separator).count());
        self.text.contains('\n') && width > 1 && self.text.lines().all(is_row)
    }

    /// Whether its last cell has an opening quote but no closing one, as it does if the file was cut off.
    pub fn ends_in_open_quote(&self) -> bool {
        self.cells.last().is_some_and(|last| {
            last.rfind('"') == Some(0) && self.text.ends_with(&**last) && !self.text.ends_with("\"\"")
        })
    }
}

/// The records of a text, without its empty lines. `separator` is one of [`SEPARATORS`].
pub fn records(text: &str, separator: char) -> impl Iterator<Item = Record<'_>> {
    let parser = ReaderBuilder::new().delimiter(separator as u8).build();
    let line_break = if text.contains('\n') { b'\n' } else { b'\r' };
    let rest = text.trim_start_matches('\u{feff}');
    Records { parser, is_in_record: false, rest, line: 1, separator, line_break, buffer: vec![0; 256] }
}

struct Records<'t> {
    parser: Reader,
    /// Whether the parser has just read a separator.
    is_in_record: bool,
    rest: &'t str,
    line: usize,
    separator: char,
    line_break: u8,
    /// Begins with the cell that was parsed last.
    buffer: Vec<u8>,
}

impl<'t> Iterator for Records<'t> {
    type Item = Record<'t>;

    fn next(&mut self) -> Option<Record<'t>> {
        let start = self.rest.trim_start_matches(['\r', '\n', ' ']);
        self.count_lines(&self.rest[..self.rest.len() - start.len()]);
        self.rest = Some(start).filter(|start| !start.is_empty())?;
        let (line, mut cells) = (self.line, Vec::with_capacity(USUAL_WIDTH));
        loop {
            cells.push(self.cell());
            match self.rest.strip_prefix(self.separator) {
                Some(rest) => self.rest = rest.trim_start_matches(|c| self.is_blank(c)),
                None => {
                    let text = &start[..start.len() - self.rest.len()];
                    return Some(Record { line, text, cells, has_line_end: !self.rest.is_empty() });
                }
            }
        }
    }
}

impl<'t> Records<'t> {
    /// Takes a cell, and stops at the separator or the line break after it.
    fn cell(&mut self) -> Cow<'t, str> {
        let quotes = self.rest.bytes().take_while(|byte| *byte == b'"').count();
        if quotes > 0
            && let Some(cell) = self.quoted_cell()
        {
            return cell;
        }
        let (read, _) = self.parse(&self.rest[quotes..]);
        let (cell, rest) = self.rest.split_at(quotes + read);
        self.rest = rest;
        Cow::Borrowed(cell.trim())
    }

    /// `None` for a stray quote.
    fn quoted_cell(&mut self) -> Option<Cow<'t, str>> {
        let (read, written) = self.parse(self.rest);
        let source = self.rest[..read].trim_end_matches(|c| self.is_blank(c));
        let cell = &self.buffer[..written.checked_sub(read - source.len())?];
        // Each quote in a cell is doubled in its source, and two more enclose it.
        let quotes = cell.iter().filter(|byte| **byte == b'"').count();
        if !source.ends_with('"') || source.len() != cell.len() + quotes + 2 {
            return None;
        }
        let cell = if quotes == 0 {
            Cow::Borrowed(&source[1..source.len() - 1])
        } else {
            str::from_utf8(cell).ok()?.to_owned().into()
        };
        self.count_lines(source);
        self.rest = &self.rest[read..];
        Some(cell)
    }

    /// Puts the cell that a text begins with into the buffer. Returns its lengths in the text and in the buffer.
    fn parse(&mut self, text: &str) -> (usize, usize) {
        let (mut read, mut written) = (0, 0);
        // At the start of a record, the parser would skip a line break. So it first gets an empty cell.
        if !self.is_in_record {
            self.parser.reset();
            self.parser.read_field(&[self.separator as u8], &mut self.buffer);
        }
        loop {
            let (input, output) = (&text.as_bytes()[read..], &mut self.buffer[written..]);
            let (result, more_read, more_written) = self.parser.read_field(input, output);
            (read, written) = (read + more_read, written + more_written);
            self.is_in_record = result == ReadFieldResult::Field { record_end: false };
            match result {
                ReadFieldResult::OutputFull => self.buffer.resize(2 * written, 0),
                // It has read the byte that ends the cell too.
                ReadFieldResult::Field { .. } if more_read > 0 => return (read - 1, written),
                _ => return (read, written),
            }
        }
    }

    fn is_blank(&self, letter: char) -> bool {
        matches!(letter, ' ' | '\t') && letter != self.separator
    }

    fn count_lines(&mut self, text: &str) {
        self.line += text.bytes().filter(|byte| *byte == self.line_break).count();
    }
}

/// The cell in quotes, whether or not it needs them.
pub fn quoted(cell: &str) -> String {
    let mut writer = WriterBuilder::new().quote_style(QuoteStyle::Always).build();
    let mut bytes = vec![0; 2 * cell.len() + 2];
    let (_, _, begun) = writer.field(cell.as_bytes(), &mut bytes);
    let (_, ended) = writer.finish(&mut bytes[begun..]);
    String::from_utf8_lossy(&bytes[..begun + ended]).into_owned()
}

/// One record without a line break. A cell with any of the [`SEPARATORS`] is quoted, because LibreOffice splits at all of them.
pub fn record(cells: impl IntoIterator<Item = impl AsRef<str>>, separator: char) -> String {
    let write = |cell: &str| {
        let is_plain = !cell.contains(SEPARATORS) && !cell.contains(['"', '\r', '\n']) && cell == cell.trim();
        if is_plain { cell.to_owned() } else { quoted(cell) }
    };
    let cells: Vec<String> = cells.into_iter().map(|cell| write(cell.as_ref())).collect();
    cells.join(separator.encode_utf8(&mut [0; 4]))
}

/// One record with commas, and its line break.
pub fn line(cells: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    record(cells, ',') + "\r\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Vec<(usize, String)> {
        records(text, ',').map(|record| (record.line, record.cells.join("|"))).collect()
    }

    #[test]
    fn what_is_written_reads_back() {
        let long = "é\"".repeat(300);
        let cells = ["a", "", "b,c;d\te", "\"", "say \"hi\"", " padded ", "two\r\nlines", &long];
        for separator in SEPARATORS {
            let text = record(cells, separator);
            let read: Vec<_> = records(&text, separator).collect();
            assert!(read.len() == 1 && read[0].cells == cells && read[0].text == text, "{text}");
        }
        assert_eq!(line(["a", "b,c", "d \"e\"", ""]), "a,\"b,c\",\"d \"\"e\"\"\",\r\n");
    }

    #[test]
    fn lines_are_counted_with_any_line_break() {
        for end in ["\n", "\r\n", "\r"] {
            let text = "\u{feff}a, \t\"b\"\t ,\"\"\n\n\"c\nd\",e\n f ,\n".replace('\n', end);
            assert_eq!(read(&text), [(1, "a|b|".into()), (3, format!("c{end}d|e")), (5, "f|".into())]);
        }
    }

    #[test]
    fn a_stray_quote_swallows_nothing() {
        for stray in ["\"a", "\"", "\"a\"1", "\"a\"1\"", "\"a\"\"", "a\"", "\"a\" \"b\""] {
            for (next, cells) in [("3,4", "3|4"), ("\"3\",\"4\"", "3|4")] {
                let expected = [(1, format!("1|{stray}")), (2, cells.to_owned())];
                assert_eq!(read(&format!("1,{stray}\n{next}")), expected);
            }
        }
    }

    #[test]
    fn two_stray_quotes_in_one_column_are_noticed() {
        let joins = |text| records(text, ',').next().is_some_and(|record| record.may_join_rows(','));
        assert!(joins("a,\"5,ok\nb,6\",ok") && joins("a,\"5,ok\n\nc,7,ok,\nb,6\",ok"));
        assert!(!joins("a,\"5\n6\",ok") && !joins("a,\"5\",ok"));
    }
}
