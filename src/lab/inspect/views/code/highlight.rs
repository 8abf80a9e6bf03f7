//! Splits Rust or JavaScript source into comments, keywords and quoted text: enough to colour it, not to understand it.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    Plain,
    Comment,
    Keyword,
    Quoted,
}

pub type Line = Vec<(Tint, String)>;

const KEYWORDS: &[&str] = &[
    "as", "async", "await", "break", "const", "continue", "crate", "dyn", "else", "enum", "extern", "false",
    "fn", "for", "if", "impl", "in", "let", "loop", "match", "mod", "move", "mut", "pub", "ref", "return",
    "self", "Self", "static", "struct", "super", "trait", "true", "type", "unsafe", "use", "where", "while",
];

const SCRIPT_KEYWORDS: &[&str] = &[
    "async",
    "await",
    "break",
    "case",
    "catch",
    "class",
    "const",
    "continue",
    "delete",
    "do",
    "else",
    "false",
    "finally",
    "for",
    "function",
    "if",
    "in",
    "let",
    "new",
    "null",
    "of",
    "return",
    "switch",
    "this",
    "throw",
    "true",
    "try",
    "typeof",
    "undefined",
    "var",
    "while",
];

pub fn tint(text: &str) -> Vec<Line> {
    let mut quoted = false;
    split(text, &mut |rest| first_piece(rest, &mut quoted))
}

/// Lines end where the JavaScript engine ends them. Characters that could hide or reorder the code are replaced.
pub fn tint_script(source: &str) -> Vec<Line> {
    let shown = |character: char| match character {
        '\r' | '\n' | '\u{2028}' | '\u{2029}' => '\n',
        '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}' => char::REPLACEMENT_CHARACTER,
        _ if character.is_control() && character != '\t' => char::REPLACEMENT_CHARACTER,
        _ => character,
    };
    split(&source.replace("\r\n", "\n").chars().map(shown).collect::<String>(), &mut first_script_piece)
}

/// Quotes and comments that span several lines aren't recognised.
fn first_script_piece(text: &str) -> (Tint, usize) {
    if text.starts_with("//") {
        return (Tint::Comment, text.len());
    }
    if let Some(quote) = text.chars().next().filter(|first| matches!(first, '"' | '\'' | '`')) {
        return (Tint::Quoted, end_of_quote(&text[1..], quote).map_or(text.len(), |end| end + 1));
    }
    first_word(text, SCRIPT_KEYWORDS)
}

fn split(text: &str, first_piece: &mut dyn FnMut(&str) -> (Tint, usize)) -> Vec<Line> {
    let line = |mut rest: &str| {
        let mut pieces = Line::new();
        while !rest.is_empty() {
            let (tint, length) = first_piece(rest);
            let (piece, after) = rest.split_at(length);
            match pieces.last_mut() {
                Some((last, before)) if *last == tint => before.push_str(piece),
                _ => pieces.push((tint, piece.to_owned())),
            }
            rest = after;
        }
        pieces
    };
    text.lines().map(line).collect()
}

/// The kind and the length of the first piece. On entry, `quoted` says whether the text starts inside a quote; on return,
/// whether the piece ends inside one.
fn first_piece(text: &str, quoted: &mut bool) -> (Tint, usize) {
    if *quoted || text.starts_with('"') {
        let begin = usize::from(!*quoted);
        let end = end_of_quote(&text[begin..], '"').map(|end| begin + end);
        *quoted = end.is_none();
        return (Tint::Quoted, end.unwrap_or(text.len()));
    }
    if text.starts_with("//") {
        return (Tint::Comment, text.len());
    }
    char_literal(text).map_or_else(|| first_word(text, KEYWORDS), |length| (Tint::Quoted, length))
}

/// A keyword, a number, a name, or else a single character.
fn first_word(text: &str, keywords: &[&str]) -> (Tint, usize) {
    match text.find(|character: char| character != '_' && !character.is_alphanumeric()).unwrap_or(text.len())
    {
        0 => (Tint::Plain, text.chars().next().map_or(0, char::len_utf8)),
        length if keywords.contains(&&text[..length]) => (Tint::Keyword, length),
        length if text.starts_with(|first: char| first.is_ascii_digit()) => (Tint::Quoted, length),
        length => (Tint::Plain, length),
    }
}

/// The offset just past the closing quotation mark.
fn end_of_quote(text: &str, quote: char) -> Option<usize> {
    let mut escaped = false;
    let end = text.find(|character| {
        let ends = character == quote && !escaped;
        escaped = character == '\\' && !escaped;
        ends
    });
    end.map(|end| end + 1)
}

/// The length of the character literal that the text starts with.
fn char_literal(text: &str) -> Option<usize> {
    let mut characters = text.strip_prefix('\'')?.char_indices();
    if characters.next()?.1 == '\\' {
        characters.next();
    }
    characters.next().filter(|(_, close)| *close == '\'').map(|(place, _)| place + 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_keeps_the_engines_line_numbers_and_hides_nothing() {
        let lines = tint_script("let a = 'it\\'s'; // b\r\nc\rd\u{2028}\u{202E}e");
        let texts: Vec<String> =
            lines.iter().map(|line| line.iter().map(|(_, text)| &**text).collect()).collect();
        assert_eq!(texts, ["let a = 'it\\'s'; // b", "c", "d", "\u{FFFD}e"]);
        let tints: Vec<Tint> = lines[0].iter().map(|(tint, _)| *tint).collect();
        assert_eq!(tints, [Tint::Keyword, Tint::Plain, Tint::Quoted, Tint::Plain, Tint::Comment]);
    }

    #[test]
    fn a_text_is_tinted() {
        let kinds = |text: &str| -> Line { tint(text).concat() };
        let plain = |text: &str| (Tint::Plain, text.to_owned());
        assert_eq!(
            kinds("let x = 'a'; // it's"),
            [
                (Tint::Keyword, "let".to_owned()),
                plain(" x = "),
                (Tint::Quoted, "'a'".to_owned()),
                plain("; "),
                (Tint::Comment, "// it's".to_owned())
            ]
        );
        assert_eq!(kinds("&'a str"), [plain("&'a str")]);
        let two = tint("a(\"// no \\\" remark\n  goes on\") // yes");
        assert_eq!(two[0].last().map(|(tint, _)| *tint), Some(Tint::Quoted));
        assert_eq!(two[1][0].0, Tint::Quoted);
        assert_eq!(two[1].last().map(|(tint, _)| *tint), Some(Tint::Comment));
        for text in ["'", "'\\", "\"", "'é'", "é'é", "0x1f", "//", "\\\"'\""] {
            let whole: String = tint(text).concat().into_iter().map(|(_, piece)| piece).collect();
            assert_eq!(whole, text);
        }
    }
}
