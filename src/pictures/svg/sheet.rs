//! Parses a style sheet, and finds the declarations that apply to an element.

use roxmltree::{Document, Node};

use crate::brackets::until_closed;
use crate::selector::Selector;

/// A property and its value.
pub(crate) type Declaration<'a> = (&'a str, &'a str);

pub(crate) struct Sheet<'a> {
    rules: Vec<Rule<'a>>,
}

struct Rule<'a> {
    /// The text before the braces, and the text between them.
    prelude: &'a str,
    body: &'a str,
    /// Empty for an at-rule.
    selectors: Vec<Selector<'a>>,
}

impl<'a> Sheet<'a> {
    /// `css` has no comments. The rules inside `@layer` count as ordinary rules.
    pub(crate) fn parse(mut css: &'a str) -> Self {
        let mut rules = Vec::new();
        while let Some((prelude, rest)) = css.split_once('{') {
            let (prelude, (body, rest)) = (prelude.trim(), until_closed(rest));
            if prelude.starts_with("@layer") {
                rules.extend(Self::parse(body).rules);
            } else {
                let selectors =
                    if prelude.starts_with('@') { Vec::new() } else { Selector::parse_list(prelude) };
                rules.push(Rule { prelude, body, selectors });
            }
            css = rest;
        }
        Self { rules }
    }

    /// In the order of the cascade, so the last declaration of a property wins.
    pub(crate) fn declarations(&self, element: Node) -> Vec<Declaration<'a>> {
        let mut matched: Vec<_> =
            self.rules.iter().filter_map(|rule| Some((rule.specificity(element)?, rule.body))).collect();
        matched.sort_by_key(|(specificity, _)| *specificity);
        let declarations = matched.into_iter().flat_map(|(_, body)| body.split(';'));
        declarations
            .filter_map(|text| text.split_once(':'))
            .map(|(name, value)| (name.trim(), value.trim()))
            .collect()
    }

    /// The rules that match an element, and all `@media` rules.
    pub(crate) fn rules_used_by(&self, document: &Document) -> String {
        let is_used = |rule: &&Rule| {
            rule.prelude.starts_with("@media")
                || document.descendants().any(|node| node.is_element() && rule.specificity(node).is_some())
        };
        self.rules.iter().filter(is_used).map(|rule| [rule.prelude, "{", rule.body, "}"].concat()).collect()
    }
}

impl Rule<'_> {
    /// The highest specificity among the selectors that match, or `None` if the rule doesn't apply.
    fn specificity(&self, element: Node) -> Option<u32> {
        self.selectors.iter().filter(|selector| selector.matches(element)).map(Selector::specificity).max()
    }
}

pub(crate) fn without_comments(mut css: &str) -> String {
    let mut kept = String::new();
    while let Some((before, comment)) = css.split_once("/*") {
        kept += before;
        css = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    kept + css
}
