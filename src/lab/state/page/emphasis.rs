//! Parses the markup in the headline and “Why?”: «emphasis», ⟦words that a phone leaves out⟧, and ⦃words that only a phone
//! shows⦄.

use netsplit_scenario::model::names::Names;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Screens {
    All,
    Wide,
    Narrow,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Piece<'a> {
    pub text: &'a str,
    pub is_strong: bool,
    pub screens: Screens,
}

pub fn pieces(mut text: &str) -> Vec<Piece<'_>> {
    let (mut pieces, mut is_strong, mut screens) = (Vec::new(), false, Screens::All);
    while !text.is_empty() {
        let end = text.find(['«', '»', '⟦', '⟧', '⦃', '⦄']).unwrap_or(text.len());
        pieces.extend((end > 0).then(|| Piece { text: &text[..end], is_strong, screens }));
        let mut rest = text[end..].chars();
        match rest.next() {
            Some(mark @ ('«' | '»')) => is_strong = mark == '«',
            Some('⟦') => screens = Screens::Wide,
            Some('⦃') => screens = Screens::Narrow,
            _ => screens = Screens::All,
        }
        text = rest.as_str();
    }
    pieces
}

/// The text as a wide screen shows it, without its marks.
pub fn plain(text: &str) -> String {
    pieces(text).iter().filter(|piece| piece.screens != Screens::Narrow).map(|piece| piece.text).collect()
}

/// The text of one kind of screen, with only its emphasis marked, so that it can go inside other brackets.
pub(crate) fn for_screen(text: &str, screens: Screens) -> String {
    let shown = pieces(text).into_iter().filter(|piece| [Screens::All, screens].contains(&piece.screens));
    let marked: String = shown
        .map(|piece| if piece.is_strong { format!("«{}»", piece.text) } else { piece.text.to_owned() })
        .collect();
    marked.replace("»«", "")
}

/// The first emphasized words, as a phone shows them. Empty if there are none.
pub(crate) fn lead(text: &str) -> String {
    for_screen(text, Screens::Narrow).split(['«', '»']).nth(1).unwrap_or_default().to_owned()
}

/// The emphasized clause that a sentence starts with, and the rest. Both keep their markup. `None` if there is no such clause.
pub fn split_lead(text: &str) -> Option<[String; 2]> {
    let [wide, narrow] = [Screens::Wide, Screens::Narrow].map(|screens| {
        let text = for_screen(text, screens);
        let (lead, rest) = text.strip_prefix('«')?.split_once('»')?;
        let (mark, rest) = rest.split_at(usize::from(rest.starts_with([',', ':', '.'])));
        let is_clause = !mark.is_empty()
            || lead.ends_with('.')
            || [" while ", " because "].iter().any(|word| rest.starts_with(word));
        is_clause.then(|| [format!("«{lead}{mark}»"), rest.trim_start().to_owned()])
    });
    let (wide, narrow) = wide.zip(narrow)?;
    Some([0, 1].map(|part| {
        if wide[part] == narrow[part] {
            wide[part].clone()
        } else {
            format!("⟦{}⟧⦃{}⦄", wide[part], narrow[part])
        }
    }))
}

/// Splits a text at the names of nodes and clients, and says of each part whether it is a name.
/// A name in lower-case letters, such as “clients”, may be an ordinary word of the sentence, so it doesn't count.
pub fn split_at_names<'a>(text: &'a str, names: &Names) -> Vec<(&'a str, bool)> {
    let is_name = |word: &str| {
        !word.bytes().all(|letter| letter.is_ascii_lowercase())
            && names.nodes.iter().chain(&names.clients).any(|name| name == word)
    };
    let is_separator = |letter: char| " \u{a0}.,:;?()’“”–".contains(letter);
    let (mut parts, mut taken, mut start) = (Vec::new(), 0, 0);
    for token in text.split_inclusive(is_separator) {
        let word = token.trim_end_matches(is_separator);
        if is_name(word) {
            parts.extend([(&text[taken..start], false), (word, true)]);
            taken = start + word.len();
        }
        start += token.len();
    }
    parts.push((&text[taken..], false));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lead_keeps_its_punctuation_on_both_screens() {
        let split = split_lead("«No write can commit»⟦, because⟧⦃:⦄ Tokyo is down.").unwrap();
        assert_eq!(
            split,
            ["⟦«No write can commit,»⟧⦃«No write can commit:»⦄", "⟦because Tokyo is down.⟧⦃Tokyo is down.⦄"]
        );
        assert_eq!(split_lead("«Drag a node» or «click a link»."), None);
    }

    #[test]
    fn only_whole_names_are_split_off() {
        let names =
            Names { nodes: vec!["n1".into()], clients: vec!["Ada".into(), "read".into()], sites: Vec::new() };
        assert_eq!(
            split_at_names("Ada’s read skips n12, Adam and n1", &names),
            [("Ada", true), ("’s read skips n12, Adam and ", false), ("n1", true)]
        );
    }
}
