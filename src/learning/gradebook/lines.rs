//! A text with the submissions of a class: its tokens, and whatever else in it may be a submission.
//!
//! A student who forgot the token must not vanish from the results, so every row or line without one is reported.

use crate::assignment::token::{BEGINS, Token, WHY};
use netsplit_files::csv::{Record, SEPARATORS, records};
use netsplit_sim::collections::sorting::InOrder;

use crate::files::Document;
use crate::sites::table;
use crate::texts;
use crate::unwrapping::{self, has_token};

/// How many characters of a line are quoted.
const EXCERPT: usize = 60;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submissions {
    pub tokens: Vec<Token>,
    /// Sentences about the lines that have no token.
    pub ungraded: Vec<String>,
}

impl Submissions {
    /// Like [`Self::read`], but a file with one token in a folder or a zip is one student's upload, so its other lines are only
    /// prose or markup.
    pub fn in_document(Document { name, text }: &Document) -> Result<Self, String> {
        let text = text.as_ref()?;
        let tokens = unwrapping::tokens(text);
        if tokens.len() == 1 && name.contains('/') && table::read(name, text, None).is_none() {
            return Ok(Self { tokens, ungraded: Vec::new() });
        }
        Self::read(text)
    }

    /// Fails if the text has no token at all.
    pub fn read(text: &str) -> Result<Self, String> {
        let tokens = Token::all_in(text)?;
        let (mut ungraded, mut others) = (Vec::new(), Vec::new());
        let (mut has_header, mut has_begun) = (false, false);
        // How many colons the latest token still lacks. Mail programs wrap long tokens.
        let mut colons = 0;
        // Only with the right separator does a quoted answer of several lines count as one row.
        let separator = SEPARATORS.into_iter().min_by_key(|&one| records(text, one).count()).unwrap_or(',');
        for Record { line, text: row, .. } in records(text, separator) {
            if let Some(lacking) = lacking_colons(row) {
                (colons, has_begun) = (lacking, true);
            } else if colons > 0 && is_rest_of_token(row) {
                colons = colons.saturating_sub(row.matches(':').count());
            } else if !has_begun && !has_header && is_header(row) && !has_token(row) {
                has_header = true;
            } else if row.to_ascii_lowercase().contains(BEGINS) {
                ungraded.push((line, texts::damaged_token(line, excerpt(row))));
            } else if row.contains(char::is_alphanumeric) {
                colons = 0;
                others.push((line, row));
            }
        }
        match others[..] {
            // This is prose, such as a pile of emails, and listing each line would bury the rest.
            [(line, row), ..] if !has_header && others.len() > tokens.len().max(10) => {
                ungraded.push((line, texts::lines_without_token(others.len(), line, excerpt(row))));
            }
            _ => ungraded.extend(
                others.iter().map(|&(line, row)| (line, texts::line_without_token(line, excerpt(row)))),
            ),
        }
        ungraded.put_in_order_by_key(|(line, _)| *line);
        Ok(Self { tokens, ungraded: ungraded.into_iter().map(|(_, sentence)| sentence).collect() })
    }
}

/// How many colons the last token of a row lacks; `None` if the row has no token.
fn lacking_colons(row: &str) -> Option<usize> {
    row.split(BEGINS).skip(1).fold(None, |earlier, token| {
        let all: usize = match token.get(..2) {
            Some("1:") => 3,
            Some("2:" | "3:") => {
                4 + usize::from(token.split(':').nth(4).is_some_and(|part| part.starts_with(WHY)))
            }
            _ => return earlier,
        };
        Some(all.saturating_sub(token.matches(':').count()))
    })
}

fn is_rest_of_token(row: &str) -> bool {
    let word = row.trim_start_matches(['>', ' ']).trim_end();
    word.chars().all(|c| c.is_ascii_alphanumeric() || "-_.%:+".contains(c))
}

/// Whether a row has several cells, one of which is a usual title for the column of students.
fn is_header(row: &str) -> bool {
    let is_title = |cell: &str| {
        let title = cell.trim().trim_matches('"').to_ascii_lowercase();
        let words: Vec<&str> = title.split([' ', '_']).collect();
        let titles = ["name", "surname", "username", "student", "user", "id", "email", "e-mail", "token"];
        // A student's “no token” is not a title.
        words.len() <= 2
            && words[0] != "no"
            && words.iter().any(|word| titles.contains(word))
            && !title.contains(|c: char| c.is_ascii_digit())
    };
    row.contains(SEPARATORS) && row.split(SEPARATORS).any(is_title)
}

fn excerpt(row: &str) -> String {
    let mut chars = row.trim().chars().map(|c| if c.is_control() { ' ' } else { c });
    let shown: String = chars.by_ref().take(EXCERPT).collect();
    if chars.next().is_some() { shown + "…" } else { shown }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn token(name: &str) -> String {
        Token::new(name, "3.abcdefghijklmnopqrstuvwxyz").to_string()
    }

    fn ungraded(text: &str) -> Vec<String> {
        Submissions::read(text).expect("it has tokens").ungraded
    }

    #[test]
    fn each_row_of_an_export_without_a_token_is_reported() {
        let export = format!(
            "Surname,First name,Response\nRoy,Mina,\"Here it is,\n\"\"finally\"\":\n{}\"\nSato,Jun,\"I lost\nit\"\n,,\n#7,Eze,\n",
            token("Mina")
        );
        for text in [
            export.clone(),
            export.replace(',', ";"),
            export.replace('\n', "\r\n"),
            export.replace('\n', "\r"),
        ] {
            let found = ungraded(&text);
            assert_eq!(found.len(), 2, "{found:?}");
            assert!(found[0].starts_with("line 5 has no token, so it was not graded: “Sato"), "{found:?}");
            assert!(found[1].starts_with("line 8 has no token") && found[1].contains("Eze"), "{found:?}");
        }
    }

    #[test]
    fn a_first_student_is_not_taken_for_a_header_and_a_stray_quote_hides_no_row() {
        let found = ungraded(&format!("Jun,no token\nEze,\"unfinished\nMina,\"{}\"\n", token("Mina")));
        assert!(found.len() == 2 && found[0].contains("Jun") && found[1].contains("Eze"), "{found:?}");
    }

    #[test]
    fn a_wrapped_token_is_whole_and_a_damaged_one_is_reported() {
        let wrapped = token("Mina").replace("klm", "k\n> lm").replace("xyz", "x\n> yz");
        assert_eq!(ungraded(&format!("{wrapped}\n\n{}\n", token("Jun"))), [""; 0]);
        let (capital, future) = (token("Jun").replace("nets", "Nets"), token("Eze").replace(":2:", ":9:"));
        let found = ungraded(&format!("{wrapped}\nLea\n{capital}\n{future}"));
        assert_eq!(found.len(), 3, "{found:?}");
        assert!(
            found[0].starts_with("line 4 has no token") && found[2].starts_with("line 6 has a damaged token")
        );
    }

    #[test]
    fn a_question_that_mentions_the_prefix_is_not_a_damaged_token() {
        assert_eq!(ungraded(&format!("name,Netsplit: paste your token\nMina,{}\n", token("Mina"))), [""; 0]);
    }

    #[test]
    fn prose_is_reported_in_one_sentence() {
        let found = ungraded(&format!("{}\n{}", token("Mina"), "Dear all, see you on Monday.\n".repeat(30)));
        assert!(found.len() == 1 && found[0].starts_with("30 lines have text but no token"), "{found:?}");
    }
}
