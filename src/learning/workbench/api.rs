//! Reads the API of a scripted node from `node.d.ts`, so that the reference and the editor's completion can't differ from it.
//!
//! It understands only that file's layout: one declaration after each doc comment, and interfaces that aren't nested.

use netsplit_exercises::Example;
use serde::Serialize;

const DECLARATIONS: &str = include_str!("../../../static/exercises/node.d.ts");

/// Its texts quote code in backticks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Api {
    /// The paragraphs of the opening comment.
    pub introduction: Vec<String>,
    pub types: Vec<Member>,
    pub interfaces: Vec<Interface>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Interface {
    pub name: String,
    /// Such as `Message extends Reply`.
    pub heading: String,
    pub says: String,
    pub members: Vec<Member>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Member {
    pub name: String,
    /// The declaration after the name, such as `(ms: number): Promise<void>`.
    pub signature: String,
    pub says: String,
}

pub fn read() -> Api {
    let comment =
        DECLARATIONS.lines().map_while(|line| line.strip_prefix("//")).map(str::trim).collect::<Vec<_>>();
    let introduction = comment.split(|line| line.is_empty()).map(|lines| lines.join(" ")).collect();
    let mut api = Api { introduction, ..Api::default() };
    let (mut says, mut declaration) = (Vec::new(), String::new());
    for line in DECLARATIONS.lines().map(str::trim) {
        if line.starts_with("/**") || line.starts_with('*') {
            let words = line.trim_end_matches("*/").trim_start_matches(['/', '*']);
            says.extend(words.split_whitespace());
        } else if let Some(heading) =
            line.strip_prefix("interface ").map(|rest| rest.trim_end_matches([' ', '{']))
        {
            let (name, says) = (split_name(heading).0.to_owned(), std::mem::take(&mut says).join(" "));
            api.interfaces.push(Interface { name, heading: heading.to_owned(), says, members: Vec::new() });
        } else if !(line == "}" || line.starts_with("//") || line.starts_with("declare ")) {
            declaration += line;
            let Some(whole) = declaration.strip_suffix(';') else { continue };
            let (name, signature) =
                split_name(whole.trim_start_matches("type ").trim_start_matches("readonly "));
            let (name, signature) = (name.to_owned(), signature.replace(",)", ")"));
            let member = Member { name, signature, says: std::mem::take(&mut says).join(" ") };
            match api.interfaces.last_mut().filter(|_| !whole.starts_with("type ")) {
                Some(interface) => interface.members.push(member),
                None => api.types.push(member),
            }
            declaration.clear();
        }
    }
    api
}

/// The API's functions that some examples call, such as `node.sync`, in order. The examples use `node.log` only to show a result.
pub fn calls(examples: &[Example]) -> Vec<&str> {
    let (api, mut calls) = (read(), Vec::new());
    let is_member =
        |name: &str| api.interfaces.iter().flat_map(|one| &one.members).any(|one| one.name == name);
    let ends_path = |letter: char| !letter.is_alphanumeric() && letter != '.';
    let words = examples.iter().flat_map(|example| example.code.split_inclusive(ends_path));
    for call in words.filter_map(|word| word.strip_suffix('(')) {
        let mut path = call.split('.');
        let is_in_api = matches!(path.next(), Some("node" | "request" | "message")) && path.all(is_member);
        if is_in_api && call != "node.log" && !calls.contains(&call) {
            calls.push(call);
        }
    }
    calls
}

/// An index signature has an empty name.
fn split_name(declaration: &str) -> (&str, &str) {
    declaration
        .split_at(declaration.find(|letter: char| !letter.is_alphanumeric()).unwrap_or(declaration.len()))
}
