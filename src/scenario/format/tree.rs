//! The document tree: tables, lists and scalars, with optional line numbers. Scenarios and scenes are read from it,
//! whichever format they were written in.

use crate::problem::texts;

#[derive(Clone, Debug, PartialEq)]
pub struct Tree {
    /// The line, from 1; `None` where there is no text.
    pub line: Option<u32>,
    pub value: Value,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    Integer(i128),
    Float(f64),
    Boolean(bool),
    Text(String),
    List(Vec<Tree>),
    Table(Table),
    /// A value of an unsupported type, with the type's name.
    Other(&'static str),
}

/// In the order of writing.
pub type Table = Vec<(String, Tree)>;

impl From<Value> for Tree {
    fn from(value: Value) -> Self {
        Self { line: None, value }
    }
}

impl Value {
    /// Describes the value for an error message.
    pub fn kind(&self) -> String {
        match self {
            Self::Integer(number) => number.to_string(),
            Self::Float(number) => number.to_string(),
            Self::Boolean(truth) => truth.to_string(),
            Self::Text(text) if text.chars().count() <= 40 => format!("{text:?}"),
            Self::Text(_) => texts::A_LONG_TEXT.to_owned(),
            Self::List(_) => texts::A_LIST.to_owned(),
            Self::Table(_) => texts::A_TABLE.to_owned(),
            Self::Other(kind) => (*kind).to_owned(),
        }
    }
}

impl Tree {
    /// The line of a field such as `clients[2].home`, or of the innermost table or list around it that
    /// has one.
    pub fn line_of(&self, field: &str) -> Option<u32> {
        let mut here = self;
        let mut line = None;
        for part in field.split('.') {
            let (name, index) = match part.split_once('[') {
                Some((name, rest)) => (name, rest.trim_end_matches(']').parse::<usize>().ok()),
                None => (part, None),
            };
            let Value::Table(table) = &here.value else { break };
            // A time that includes its unit has the field name without `_ms`.
            let is_it = |key: &str| key == name || Some(key) == name.strip_suffix("_ms");
            let Some((_, next)) = table.iter().find(|(key, _)| is_it(key)) else { break };
            here = next;
            line = here.line.or(line);
            if let (Some(index), Value::List(list)) = (index, &here.value) {
                let Some(next) = list.get(index.wrapping_sub(1)) else { break };
                here = next;
                line = here.line.or(line);
            }
        }
        line
    }

    /// Removes nodes and clients by name, with every link and step that names one.
    pub fn remove_endpoints(&mut self, names: &[&str]) {
        let Value::Table(table) = &mut self.value else { return };
        for (field, tree) in table {
            let Value::List(list) = &mut tree.value else { continue };
            match field.as_str() {
                "nodes" | "clients" => {
                    list.retain(|tree| text_field(tree, "name").is_none_or(|name| !names.contains(&name)));
                }
                "links" | "script" => list.retain(|tree| !tree.mentions(names)),
                _ => {}
            }
        }
    }

    /// Whether one of these names occurs anywhere in the tree.
    fn mentions(&self, names: &[&str]) -> bool {
        match &self.value {
            Value::Text(text) => names.contains(&text.as_str()),
            Value::List(list) => list.iter().any(|tree| tree.mentions(names)),
            Value::Table(table) => table.iter().any(|(_, tree)| tree.mentions(names)),
            _ => false,
        }
    }

    /// Merges a change into a scenario. Tables merge field by field, and lists merge by the names of their items. A
    /// `protocol` with a name replaces the old one, because the old parameters don't apply to it.
    pub fn merge(&mut self, change: Self) {
        let named = |tree: &Self| text_field(tree, "name").map(str::to_owned);
        match (&mut self.value, change.value) {
            (Value::Table(old), Value::Table(new)) => {
                for (name, tree) in new {
                    let replaces = name == "protocol" && named(&tree).is_some();
                    match old.iter_mut().find(|(key, _)| *key == name) {
                        Some((_, place)) if !replaces => place.merge(tree),
                        Some((_, place)) => *place = tree,
                        None => old.push((name, tree)),
                    }
                }
            }
            (Value::List(old), Value::List(new)) if new.iter().all(|tree| named(tree).is_some()) => {
                for tree in new {
                    match old.iter_mut().find(|item| named(item) == named(&tree)) {
                        Some(place) => place.merge(tree),
                        None => old.push(tree),
                    }
                }
            }
            (old, new) => *old = new,
        }
    }
}

pub fn field<'a>(tree: &'a Tree, name: &str) -> Option<&'a Value> {
    let Value::Table(table) = &tree.value else { return None };
    table.iter().find(|(key, _)| key == name).map(|(_, tree)| &tree.value)
}

pub fn text_field<'a>(tree: &'a Tree, name: &str) -> Option<&'a str> {
    if let Value::Text(text) = field(tree, name)? { Some(text) } else { None }
}
