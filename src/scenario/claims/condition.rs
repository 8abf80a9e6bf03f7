//! Parses and evaluates conditions about a run, such as `read.min_ms@cut / 2 < 30` or `ada.bought and not cut`.
//!
//! A **measure** is a dotted name, optionally followed by `@` and the beat in which it is taken; the default is the
//! current beat. Measures, numbers, `+ - * / ^` and brackets make an **expression**. A **condition** compares expressions
//! with `< <= > >= =`, and joins comparisons with `and`. `a < b < c` works, and `=` takes a tolerance: `x@cut = 55.7 +-
//! 0.1`. An expression alone is true if it is more than 0, and `not` negates a comparison.
//!
//! A **formula** has `x` in place of measures.
//!
//! Names may contain hyphens, so a minus sign needs spaces around it: `a - b`.

use std::fmt;

use crate::problem::texts;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Measure {
    /// Such as `visible.tokyo.p50_ms`.
    pub name: String,
    /// The beat in which it is taken; empty for the current beat.
    pub beat: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Expression {
    Number(f64),
    Measure(Measure),
    Join(Box<Self>, Operator, Box<Self>),
}

/// An expression of numbers and `x` that defines a curve, such as `1000 + 100 / x`.
#[derive(Clone, Debug, PartialEq)]
pub struct Formula(Expression);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    Plus,
    Minus,
    Times,
    Over,
    /// `^`.
    Power,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Relation {
    Less,
    AtMost,
    More,
    AtLeast,
    /// `=`, within a tolerance.
    Equal(f64),
}

/// Comparisons that must all be true.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Condition(Vec<Comparison>);

#[derive(Clone, Debug, PartialEq)]
struct Comparison {
    left: Expression,
    relation: Relation,
    right: Expression,
    /// False if the comparison is negated with `not`.
    holds: bool,
}

/// The default tolerance of `=`.
const EQUAL: f64 = 1e-9;
const DEPTH: usize = 20;

impl fmt::Display for Measure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (at, beat) = (if self.beat.is_empty() { "" } else { "@" }, &self.beat);
        write!(f, "{}{at}{beat}", self.name)
    }
}

impl Expression {
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut reader = Parser::new(text)?;
        let sum = reader.expression(0)?;
        reader.end()?;
        Ok(sum)
    }

    /// `None` if a measure is missing, or for a division by zero.
    pub fn value(&self, measured: &dyn Fn(&Measure) -> Option<f64>) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::Measure(measure) => measured(measure),
            Self::Join(left, join, right) => {
                let (left, right) = (left.value(measured)?, right.value(measured)?);
                let value = match join {
                    Operator::Plus => left + right,
                    Operator::Minus => left - right,
                    Operator::Times => left * right,
                    Operator::Over => left / right,
                    Operator::Power if right.fract() == 0.0 => {
                        (0..right as u32).fold(1.0, |power, _| power * left)
                    }
                    // A chart's formula is evaluated between whole numbers too.
                    Operator::Power => libm::pow(left, right),
                };
                value.is_finite().then_some(value)
            }
        }
    }

    pub fn measures<'a>(&'a self, each: &mut dyn FnMut(&'a Measure)) {
        match self {
            Self::Number(_) => {}
            Self::Measure(measure) => each(measure),
            Self::Join(left, _, right) => {
                left.measures(each);
                right.measures(each);
            }
        }
    }
}

impl Formula {
    pub fn parse(text: &str) -> Result<Self, String> {
        // `x` is the only name.
        let x = |text: &str| match text {
            "x" => Ok(Token::Measure(Measure { name: "x".to_owned(), beat: String::new() })),
            _ => Err(texts::not_in_formula(format_args!("{text:?}"))),
        };
        let mut reader = Parser::with(text, x)?;
        let sum = reader.expression(0)?;
        reader.end()?;
        Ok(Self(sum))
    }

    /// `None` for a division by zero.
    pub fn value(&self, x: f64) -> Option<f64> {
        self.0.value(&|_| Some(x))
    }
}

impl Condition {
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut reader = Parser::new(text)?;
        let mut all = Vec::new();
        loop {
            let holds = !reader.accept(&Token::Not);
            let mut left = reader.expression(0)?;
            let mut compared = 0;
            while let Some(relation) = reader.relation()? {
                let right = reader.expression(0)?;
                let relation = reader.tolerance(relation)?;
                all.push(Comparison { left, relation, right: right.clone(), holds });
                left = right;
                compared += 1;
            }
            if compared > 1 && !holds {
                return Err(texts::ONE_BEHIND_NOT.to_owned());
            }
            if compared == 0 {
                all.push(Comparison {
                    left,
                    relation: Relation::More,
                    right: Expression::Number(0.0),
                    holds,
                });
            }
            if !reader.accept(&Token::And) {
                break;
            }
        }
        reader.end()?;
        Ok(Self(all))
    }

    /// `None` while a measure has no value.
    pub fn holds(&self, measured: &dyn Fn(&Measure) -> Option<f64>) -> Option<bool> {
        let mut holds = true;
        for Comparison { left, relation, right, holds: wanted } in &self.0 {
            let (left, right) = (left.value(measured)?, right.value(measured)?);
            let found = match relation {
                Relation::Less => left < right,
                Relation::AtMost => left <= right,
                Relation::More => left > right,
                Relation::AtLeast => left >= right,
                Relation::Equal(tolerance) => (left - right).abs() <= *tolerance,
            };
            holds &= found == *wanted;
        }
        Some(holds)
    }

    pub fn measures<'a>(&'a self, each: &mut dyn FnMut(&'a Measure)) {
        for Comparison { left, right, .. } in &self.0 {
            left.measures(each);
            right.measures(each);
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Token {
    Number(f64),
    Measure(Measure),
    Join(Operator),
    Relation(Relation),
    Tolerance,
    And,
    Not,
    Open,
    Close,
}

struct Parser {
    /// Each token with its text.
    tokens: Vec<(Token, String)>,
    next: usize,
}

impl Parser {
    fn new(text: &str) -> Result<Self, String> {
        Self::with(text, word)
    }

    /// `word` reads the tokens that begin with a letter.
    fn with(text: &str, word: impl Fn(&str) -> Result<Token, String>) -> Result<Self, String> {
        let mut tokens = Vec::new();
        let mut rest = text.trim_start();
        while let Some(first) = rest.chars().next() {
            let (token, length) = if first.is_ascii_alphabetic() {
                let length = rest.find(|c: char| !is_name(c)).unwrap_or(rest.len());
                (word(&rest[..length])?, length)
            } else if first.is_ascii_digit() {
                let length = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
                let number = rest[..length]
                    .parse()
                    .map_err(|_| texts::no_number(format_args!("{:?}", &rest[..length])))?;
                (Token::Number(number), length)
            } else {
                sign(rest).ok_or_else(|| texts::not_in_condition(format_args!("{first:?}")))?
            };
            tokens.push((token, rest[..length].to_owned()));
            rest = rest[length..].trim_start();
        }
        Ok(Self { tokens, next: 0 })
    }

    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.next).map(|(token, _)| token)
    }

    fn accept(&mut self, token: &Token) -> bool {
        let takes = self.peek() == Some(token);
        self.next += usize::from(takes);
        takes
    }

    fn expected(&self, what: &str) -> String {
        match self.tokens.get(self.next) {
            Some((_, found)) => texts::expected(what, format_args!("{found:?}")),
            None => texts::at_the_end(what),
        }
    }

    fn end(&self) -> Result<(), String> {
        if self.next == self.tokens.len() { Ok(()) } else { Err(self.expected(texts::THE_END)) }
    }

    fn expression(&mut self, depth: usize) -> Result<Expression, String> {
        self.chain(&[Operator::Plus, Operator::Minus], |reader| {
            reader.chain(&[Operator::Times, Operator::Over], |reader| {
                reader.chain(&[Operator::Power], |reader| reader.factor(depth))
            })
        })
    }

    fn chain(
        &mut self,
        joins: &[Operator],
        part: impl Fn(&mut Self) -> Result<Expression, String>,
    ) -> Result<Expression, String> {
        let mut sum = part(self)?;
        while let Some(&Token::Join(join)) = self.peek() {
            if !joins.contains(&join) {
                break;
            }
            self.next += 1;
            sum = Expression::Join(Box::new(sum), join, Box::new(part(self)?));
        }
        Ok(sum)
    }

    fn factor(&mut self, depth: usize) -> Result<Expression, String> {
        let factor = match self.peek() {
            Some(Token::Number(number)) => Expression::Number(*number),
            Some(Token::Measure(measure)) => Expression::Measure(measure.clone()),
            Some(Token::Open) if depth < DEPTH => {
                self.next += 1;
                let sum = self.expression(depth + 1)?;
                return if self.accept(&Token::Close) {
                    Ok(sum)
                } else {
                    Err(self.expected(texts::A_BRACKET))
                };
            }
            _ => return Err(self.expected(texts::A_MEASURE)),
        };
        self.next += 1;
        Ok(factor)
    }

    fn relation(&mut self) -> Result<Option<Relation>, String> {
        let Some(&Token::Relation(relation)) = self.peek() else { return Ok(None) };
        self.next += 1;
        Ok(Some(relation))
    }

    fn tolerance(&mut self, relation: Relation) -> Result<Relation, String> {
        if !self.accept(&Token::Tolerance) {
            return Ok(relation);
        }
        let Some(&Token::Number(tolerance)) = self.peek() else {
            return Err(self.expected(texts::A_TOLERANCE));
        };
        self.next += 1;
        match relation {
            Relation::Equal(_) => Ok(Relation::Equal(tolerance)),
            _ => Err(texts::ONLY_EQUAL.to_owned()),
        }
    }
}

fn is_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-' | '@')
}

fn word(text: &str) -> Result<Token, String> {
    let (name, beat) = text.split_once('@').unwrap_or((text, ""));
    match text {
        "and" => Ok(Token::And),
        "not" => Ok(Token::Not),
        _ if text.ends_with('@') || beat.contains('@') => Err(texts::no_measure(format_args!("{text:?}"))),
        _ => Ok(Token::Measure(Measure { name: name.to_owned(), beat: beat.to_owned() })),
    }
}

fn sign(rest: &str) -> Option<(Token, usize)> {
    let signs = [
        ("+-", Token::Tolerance),
        ("±", Token::Tolerance),
        ("<=", Token::Relation(Relation::AtMost)),
        (">=", Token::Relation(Relation::AtLeast)),
        ("<", Token::Relation(Relation::Less)),
        (">", Token::Relation(Relation::More)),
        ("=", Token::Relation(Relation::Equal(EQUAL))),
        ("+", Token::Join(Operator::Plus)),
        ("-", Token::Join(Operator::Minus)),
        ("*", Token::Join(Operator::Times)),
        ("/", Token::Join(Operator::Over)),
        ("^", Token::Join(Operator::Power)),
        ("(", Token::Open),
        (")", Token::Close),
    ];
    signs.into_iter().find(|(sign, _)| rest.starts_with(sign)).map(|(sign, token)| (token, sign.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measured(measure: &Measure) -> Option<f64> {
        match (measure.name.as_str(), measure.beat.as_str()) {
            ("read.min_ms", "line") => Some(60.0),
            ("read.min_ms", "first") => Some(50.0),
            ("visible.w-1.p50_ms", "line") => Some(4.0),
            ("zero", _) => Some(0.0),
            ("now", "") => Some(1.0),
            _ => None,
        }
    }

    fn value(text: &str) -> Option<f64> {
        Expression::parse(text).expect(text).value(&measured)
    }

    fn holds(text: &str) -> Option<bool> {
        Condition::parse(text).expect(text).holds(&measured)
    }

    #[test]
    fn sums_bind_as_at_school() {
        assert_eq!(value("1 + 2 * 3"), Some(7.0));
        assert_eq!(value("(1 + 2) * 3 - 4 / 2"), Some(7.0));
        assert_eq!(value("10 - 2 - 3"), Some(5.0));
        assert_eq!(value("1 - 2 * 0.5 ^ 2"), Some(0.5));
        assert_eq!(value("7 ^ 0"), Some(1.0));
        assert_eq!(value("9 ^ (1 / 2)"), Some(3.0));
        assert_eq!(value("read.min_ms@line / read.min_ms@first"), Some(1.2));
        assert_eq!(value("read.min_ms@first - visible.w-1.p50_ms@line"), Some(46.0));
    }

    #[test]
    fn what_was_not_measured_has_no_value() {
        assert_eq!(value("1 + read.min_ms@other"), None);
        assert_eq!(value("1 / zero@line"), None);
        assert_eq!(holds("nothing@line < 1 and 1 < 2"), None);
    }

    #[test]
    fn conditions_compare_chain_and_join() {
        assert_eq!(holds("10 <= read.min_ms@first < 60"), Some(true));
        assert_eq!(holds("10 <= read.min_ms@line < 60"), Some(false));
        assert_eq!(holds("1 < 2 and 2 > 3"), Some(false));
        assert_eq!(holds("read.min_ms@first = 50.05 +- 0.1"), Some(true));
        assert_eq!(holds("read.min_ms@first = 50.05"), Some(false));
        assert_eq!(holds("read.min_ms@first = 50.05 ± 0.06 and 1 >= 1"), Some(true));
        assert_eq!(holds("not zero and not 2 < 1 and now"), Some(true));
        assert_eq!(holds("not now"), Some(false));
    }

    #[test]
    fn a_formula_is_a_sum_of_numbers_and_x() {
        let value = |text: &str, x| Formula::parse(text).expect(text).value(x);
        assert_eq!(value("1 + 3 * (x - 1 / x)", 2.0), Some(5.5));
        assert_eq!(value("1 / x", 0.0), None);
        let problem = |text: &str| Formula::parse(text).expect_err(text);
        assert_eq!(problem("1 + a@b"), "\"a@b\" isn't allowed in a formula: expected numbers and x");
        assert_eq!(problem("x <= 1"), "expected the end, but found \"<=\"");
        assert_eq!(problem("x *"), "expected a metric or a number at the end");
    }

    #[test]
    fn errors_say_what_was_expected() {
        let problem = |text: &str| Condition::parse(text).expect_err(text);
        assert_eq!(problem("1 +"), "expected a metric or a number at the end");
        assert_eq!(problem("not 1 < 2 < 3"), "expected one comparison after “not”");
        assert_eq!(problem("1 < 2 3"), "expected the end, but found \"3\"");
        assert_eq!(problem("(1 < 2"), "expected a ), but found \"<\"");
        assert_eq!(problem("1 < 2 +- 1"), "a tolerance can only be used with =");
        assert_eq!(problem("1 = 2 +- a@b"), "expected a number as the tolerance, but found \"a@b\"");
        for text in ["a@ < 1", "a@b@c < 1"] {
            assert!(problem(text).contains("is not a metric"), "{text}");
        }
        assert!(problem("1.2.3 < 1").contains("not a number"));
        assert!(problem("a@b ? c").contains("'?'"));
        assert!(Expression::parse(&"(".repeat(10_000)).is_err());
    }
}
