//! Parses the markup in the status line and “Why?”: «emphasis», ⟦words that a phone leaves out⟧, and ⦃words that only a phone
//! shows⦄.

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
