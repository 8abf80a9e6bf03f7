//! Words in a text that lead somewhere. `[quorum]` leads to that term of the index, by any of its names, and
//! `[stays available](availability)` to one that has another name. `[the next chapter](https://…)` leads to another page.

use super::slug;

/// With any name of a term after it, the glossary's page forwards to that term.
pub const GLOSSARY: &str = "glossary/#/term/";

/// Where the glossary explains a word, relative to the site's root.
pub fn address(word: &str) -> String {
    format!("{GLOSSARY}{}", slug(word))
}

/// A text in pieces, each with the address that it leads to, if it is a link. An address without a scheme is relative
/// to the site's root.
pub fn linked(text: &str) -> Vec<(&str, Option<String>)> {
    let (mut pieces, mut rest) = (Vec::new(), text);
    while let Some((before, (words, after))) =
        rest.split_once('[').and_then(|(before, after)| Some((before, after.split_once(']')?)))
    {
        let named = after.strip_prefix('(').and_then(|after| after.split_once(')'));
        let (to, after) = named.unwrap_or((words, after));
        let to = match to {
            _ if to.starts_with('#') => format!("theatre.html{to}"),
            _ if to.contains([':', '#']) || to.ends_with('/') => to.to_owned(),
            _ => address(to),
        };
        pieces.extend([(before, None), (words, Some(to))]);
        rest = after;
    }
    pieces.push((rest, None));
    pieces
}

/// A text as it is read, without its links.
pub fn plain(text: &str) -> String {
    linked(text).into_iter().map(|(words, _)| words).collect()
}

/// The terms that a text leads to, as they stand in the addresses.
pub(crate) fn terms_in(text: &str) -> Vec<String> {
    let addresses = linked(text).into_iter().filter_map(|(_, address)| address);
    addresses.filter_map(|address| address.strip_prefix(GLOSSARY).map(str::to_owned)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_in_brackets_lead_to_their_term_or_to_an_address() {
        let text =
            "Two of three are a [quorum]. It [stays up](availability); [read on](https://example.org/2).";
        let links: Vec<_> =
            linked(text).into_iter().filter_map(|(words, address)| Some((words, address?))).collect();
        assert_eq!(
            links,
            [
                ("quorum", "glossary/#/term/quorum".to_owned()),
                ("stays up", "glossary/#/term/availability".to_owned()),
                ("read on", "https://example.org/2".to_owned()),
            ]
        );
        assert_eq!(plain(text), "Two of three are a quorum. It stays up; read on.");
        assert_eq!(terms_in(text), ["quorum", "availability"]);
        assert_eq!(linked("a [ b"), [("a [ b", None)]);
    }
}
