//! Joins, capitalises and wraps words.

use std::borrow::Borrow;

/// Such as “n1, n2 and n4”, if the conjunction is “and”.
pub fn listed(items: &[impl Borrow<str>], conjunction: &str) -> String {
    match items {
        [most @ .., last] if !most.is_empty() => {
            format!("{} {conjunction} {}", most.join(", "), last.borrow())
        }
        _ => items.concat(),
    }
}

pub fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_uppercase().chain(letters).collect()).unwrap_or_default()
}

/// Lines of at most `columns` characters. A longer word gets a line of its own.
pub fn wrapped(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < columns => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_of_several_items_gets_the_conjunction() {
        let lists = [0, 1, 2, 3].map(|count| listed(&["a", "b", "c"][..count], "or"));
        assert_eq!(lists, ["", "a", "a or b", "a, b or c"]);
    }

    #[test]
    fn a_letter_of_several_bytes_counts_as_one() {
        assert_eq!(["", "état n1"].map(capitalised), ["", "État n1"]);
        assert_eq!(wrapped("été à  Paris-Nord à tout", 5), ["été à", "Paris-Nord", "à", "tout"]);
    }
}
