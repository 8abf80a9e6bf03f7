//! Reads a content file into a type that derives `Deserialize`. As with [`Fields`](super::fields::Fields), a single value counts as a
//! list of one, a time may have its unit, and a problem names its line and its field. Only the first problem is reported.

use std::fmt::Display;

use netsplit_sim::time::Time;
use serde::de::value::{MapDeserializer, SeqDeserializer};
use serde::de::{self, DeserializeOwned, Expected, IntoDeserializer, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, forward_to_deserialize_any};
use serde_path_to_error::Segment;

use super::tree::{Tree, Value};
use super::{fields, toml_tree};
use crate::problem::{Problem, did_you_mean, one_of, texts};

/// Reads a TOML text. `make` checks what it says, and gives a problem the path of its field.
pub fn read<F: DeserializeOwned, T>(
    text: &str,
    make: impl FnOnce(F) -> Result<T, Problem>,
) -> Result<T, Vec<Problem>> {
    let tree = toml_tree::read(text)?;
    let file = serde_path_to_error::deserialize(&tree.value).map_err(|error| {
        error.path().iter().rfold(error.inner().clone(), |problem, segment| match segment {
            Segment::Seq { index } => within(format_args!("[{}]", index + 1), problem),
            name => within(name, problem),
        })
    });
    file.and_then(make).map_err(|problem| vec![Problem { line: tree.line_of(&problem.field), ..problem }])
}

/// Checks each item of the list called `name`.
pub fn each<F, T>(
    name: &str,
    items: Vec<F>,
    mut make: impl FnMut(F) -> Result<T, Problem>,
) -> Result<Vec<T>, Problem> {
    let made = (1..)
        .zip(items)
        .map(|(place, item)| make(item).map_err(|it| within(format_args!("{name}[{place}]"), it)));
    made.collect()
}

fn within(outer: impl Display, problem: Problem) -> Problem {
    let dot = if problem.field.is_empty() || problem.field.starts_with('[') { "" } else { "." };
    Problem { field: format!("{outer}{dot}{}", problem.field), ..problem }
}

/// A time since the start, in a field whose name ends with `_ms`.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(try_from = "Tree")]
pub struct Instant(pub Time);

impl TryFrom<Tree> for Instant {
    type Error = String;

    fn try_from(Tree { value, .. }: Tree) -> Result<Self, String> {
        let span = fields::span(&value).ok_or_else(|| texts::expected(texts::SINCE_START, value.kind()))?;
        Ok(Self(Time::ZERO + span))
    }
}

impl de::Error for Problem {
    fn custom<T: Display>(message: T) -> Self {
        Self::general(message.to_string())
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::general(texts::expected(expected, found))
    }

    fn unknown_field(name: &str, known: &'static [&'static str]) -> Self {
        let in_ms = known.iter().find(|other| other.strip_suffix("_ms") == Some(name));
        let near = did_you_mean(in_ms.unwrap_or(&name), known.iter().copied());
        let more = if near.is_empty() { texts::or_expected(one_of(known.iter().copied())) } else { near };
        Self::general(texts::unknown_field(more))
    }
}

impl<'de> Deserializer<'de> for &'de Value {
    type Error = Problem;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Problem> {
        match self {
            _ if let Some(whole) = fields::whole(self) => visitor.visit_i64(whole),
            Value::Integer(number) => visitor.visit_i128(*number),
            Value::Float(number) => visitor.visit_f64(*number),
            Value::Boolean(truth) => visitor.visit_bool(*truth),
            Value::Text(text) => visitor.visit_str(text),
            Value::List(list) => visitor.visit_seq(SeqDeserializer::new(list.iter().map(|item| &item.value))),
            Value::Table(_) => self.deserialize_struct("", &[], visitor),
            Value::Other(kind) => Err(de::Error::invalid_type(Unexpected::Other(kind), &visitor)),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Problem> {
        visitor.visit_some(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Problem> {
        match self {
            Value::Text(_) | Value::Table(_) => visitor.visit_seq(SeqDeserializer::new([self].into_iter())),
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Problem> {
        let Value::Table(table) = self else {
            return Err(Problem::general(texts::expected(texts::A_TABLE, self.kind())));
        };
        let fields = table.iter().map(|(name, Tree { value, .. })| {
            let has_unit =
                |other: &&&str| matches!(value, Value::Text(_)) && other.strip_suffix("_ms") == Some(name);
            (known.iter().find(has_unit).map_or(name.as_str(), |name| name), value)
        });
        visitor.visit_map(MapDeserializer::new(fields))
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf unit unit_struct newtype_struct tuple
        tuple_struct map enum identifier ignored_any
    }
}

impl<'de> IntoDeserializer<'de, Problem> for &'de Value {
    type Deserializer = Self;

    fn into_deserializer(self) -> Self {
        self
    }
}
