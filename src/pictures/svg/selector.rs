//! Parses and matches the CSS selectors that Netsplit's pictures use.
//!
//! `simplecss` knows neither `:is()`, `:not()` nor `:root`, on which the pictures' sheets and themes rely.

use roxmltree::Node;

use crate::brackets::{split_outside_brackets, until_closed};

/// A selector's parts, from left to right.
pub(crate) struct Selector<'a>(Vec<Part<'a>>);

enum Part<'a> {
    Descendant,
    Child,
    Any,
    Tag(&'a str),
    Class(&'a str),
    /// `[class*="text"]`
    ClassContains(&'a str),
    Root,
    NthChild(usize),
    Is(Vec<Selector<'a>>),
    Not(Vec<Selector<'a>>),
}

impl<'a> Selector<'a> {
    /// Leaves out the selectors that it doesn't know. Those are for the page, such as `:hover` and `[data-theme]`.
    pub(crate) fn parse_list(text: &'a str) -> Vec<Self> {
        split_outside_brackets(text, ',').into_iter().filter_map(Self::parse).collect()
    }

    fn parse(text: &'a str) -> Option<Self> {
        let (mut parts, mut rest) = (Vec::new(), text.trim());
        while !rest.is_empty() {
            let (part, after) = Part::parse(rest)?;
            parts.push(part);
            rest = after;
        }
        (!parts.is_empty()).then_some(Self(parts))
    }

    pub(crate) fn matches(&self, element: Node) -> bool {
        parts_match(&self.0, element)
    }

    /// One class outweighs any number of tags.
    pub(crate) fn specificity(&self) -> u32 {
        let weight = |part: &Part<'a>| match part {
            Part::Descendant | Part::Child | Part::Any => 0,
            Part::Tag(_) => 1,
            Part::Class(_) | Part::ClassContains(_) | Part::Root | Part::NthChild(_) => 1 << 16,
            Part::Is(list) | Part::Not(list) => list.iter().map(Self::specificity).max().unwrap_or(0),
        };
        self.0.iter().map(weight).sum()
    }
}

impl<'a> Part<'a> {
    /// The part at the start of `text`, and the text after it.
    fn parse(text: &'a str) -> Option<(Self, &'a str)> {
        let trimmed = text.trim_start();
        if let Some(rest) = trimmed.strip_prefix('>') {
            Some((Self::Child, rest.trim_start()))
        } else if trimmed.len() < text.len() {
            Some((Self::Descendant, trimmed))
        } else if let Some(rest) = text.strip_prefix('*') {
            Some((Self::Any, rest))
        } else if let Some(rest) = text.strip_prefix('.') {
            identifier(rest).map(|(class, rest)| (Self::Class(class), rest))
        } else if let Some(rest) = text.strip_prefix("[class*=\"") {
            rest.split_once("\"]").map(|(part, rest)| (Self::ClassContains(part), rest))
        } else if let Some(rest) = text.strip_prefix(":root") {
            Some((Self::Root, rest))
        } else if let Some(rest) = text.strip_prefix(':') {
            let (name, rest) = identifier(rest)?;
            let (argument, rest) = until_closed(rest.strip_prefix('(')?);
            match name {
                "is" => Some((Self::Is(Selector::parse_list(argument)), rest)),
                "not" => Some((Self::Not(Selector::parse_list(argument)), rest)),
                "nth-child" => Some((Self::NthChild(argument.parse().ok()?), rest)),
                _ => None,
            }
        } else {
            identifier(text).map(|(tag, rest)| (Self::Tag(tag), rest))
        }
    }
}

fn parts_match(parts: &[Part], element: Node) -> bool {
    let Some((last, rest)) = parts.split_last() else { return true };
    let classes = || element.attribute("class").unwrap_or_default();
    let is_match = match last {
        Part::Descendant => {
            return element.ancestors().skip(1).any(|above| above.is_element() && parts_match(rest, above));
        }
        Part::Child => return element.parent_element().is_some_and(|parent| parts_match(rest, parent)),
        Part::Any => true,
        Part::Tag(tag) => element.tag_name().name() == *tag,
        Part::Class(class) => classes().split(' ').any(|name| name == *class),
        Part::ClassContains(text) => classes().contains(text),
        Part::Root => element.parent_element().is_none(),
        Part::NthChild(position) => element.prev_siblings().filter(Node::is_element).count() == *position,
        Part::Is(list) => list.iter().any(|selector| selector.matches(element)),
        Part::Not(list) => !list.iter().any(|selector| selector.matches(element)),
    };
    is_match && parts_match(rest, element)
}

fn identifier(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && !"-_".contains(letter));
    Some(text.split_at(end.unwrap_or(text.len()))).filter(|(name, _)| !name.is_empty())
}
