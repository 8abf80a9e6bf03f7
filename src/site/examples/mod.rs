//! The lab's examples, and the answers that their pages give.

pub(crate) mod answer;
mod bars;
pub(crate) mod choice;
pub(crate) mod figure;
pub(crate) mod moment;
mod period;
pub(crate) mod pictures;
pub(crate) mod play;
mod text;

use std::path::{Path, PathBuf};

use netsplit_content::runs::Runs;
use netsplit_content::terms::{GLOSSARY, linked};
use netsplit_scenario::format::files::with_file_name;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::{Tree, Value, field, text_field};

use self::answer::Answer;
use self::choice::Choice;
use crate::cache::BuildCache;
use crate::content::{Content, lines, read_file};
use crate::parallel::on_all_cores;

pub(crate) const PATH: &str = "examples/";

pub(crate) struct Example {
    pub(crate) id: String,
    pub(crate) title: String,
    pub(crate) note: String,
    pub(crate) group: String,
    /// Its line in the list, with the key words between asterisks.
    pub(crate) what_if: Option<String>,
    pub(crate) is_in_menu: bool,
    /// Whether the lab has it built in, so that it has an address of its own there.
    pub(crate) is_in_lab: bool,
    /// The names of the terms whose pages link to it.
    pub(crate) terms: Vec<String>,
    /// The ids of the scenes whose end cards link to it.
    pub(crate) scenes: Vec<String>,
    /// The ids of the lesson plans that link to it.
    pub(crate) lessons: Vec<String>,
    pub(crate) answer: Option<Answer>,
}

impl Example {
    pub(crate) fn summary(&self) -> String {
        format!("{}. {}", self.title, self.note)
    }

    pub(crate) fn question(&self) -> &str {
        self.answer.as_ref().map_or(&self.title, |answer| &answer.question)
    }

    pub(crate) fn choice(&self) -> Option<&Choice> {
        self.answer.as_ref()?.choice()
    }

    /// Its page, if it has one.
    pub(crate) fn path(&self) -> String {
        if self.answer.is_some() { format!("{PATH}{}/", self.id) } else { self.lab_path() }
    }

    pub(crate) fn lab_path(&self) -> String {
        format!("lab/#/example/{}", self.id)
    }
}

/// The examples that aren't retired, by group, with those of the lab's menu first. The lab's build checks the list.
pub(crate) fn read(folder: &Path) -> Result<Vec<Example>, String> {
    let file = folder.join("examples.toml");
    let (tree, runs) = (read_tree(&file)?, Runs::for_folder(&file).map_err(lines)?);
    let Some(Value::List(list)) = field(&tree, "examples") else { return Ok(Vec::new()) };
    let is = |entry: &Tree, name, wanted| field(entry, name) == Some(&Value::Boolean(wanted));
    let is_in_menu = |entry: &Tree| !is(entry, "in_menu", false) && !is(entry, "in_lab", false);
    let example = |(id, entry): (&str, &Tree)| {
        let [terms, scenes, lessons] = ["terms", "scenes", "lessons"].map(|name| names(entry, name));
        let run = runs.find(id).map_err(|problems| format!("{}: {}", file.display(), problems.join("\n")))?;
        let answer = answer_file(folder, id).map(|path| {
            let name = path.display().to_string();
            with_file_name(&name, Answer::parse(&name, &read_file(&path)?, read_tree(runs.shared_file(id)?)?))
                .map_err(lines)
        });
        if answer.is_none() && is(entry, "in_lab", false) {
            return Err(format!(
                "{}: {id}: expected an answer, because the lab doesn’t have it",
                file.display()
            ));
        }
        Ok(Example {
            id: id.to_owned(),
            title: run.title,
            note: run.note,
            group: group(entry),
            what_if: text_field(entry, "what_if").map(str::to_owned),
            is_in_menu: is_in_menu(entry),
            is_in_lab: !is(entry, "in_lab", false),
            terms,
            scenes,
            lessons,
            answer: answer.transpose()?,
        })
    };
    let groups: Vec<String> = names(&tree, "groups").into_iter().chain(list.iter().map(group)).collect();
    let mut listed: Vec<&Tree> = list.iter().filter(|entry| !is(entry, "retired", true)).collect();
    listed.sort_by_key(|entry| (groups.iter().position(|one| *one == group(entry)), !is_in_menu(entry)));
    listed.into_iter().filter_map(|entry| Some((text_field(entry, "run")?, entry))).map(example).collect()
}

/// Plays every answer, and reports all false claims.
pub(crate) fn play_all(folder: &Path, cache: &BuildCache) -> Result<(), String> {
    let answers: Vec<Answer> = read(folder)?.into_iter().filter_map(|example| example.answer).collect();
    let errors = on_all_cores(|jobs| {
        jobs.each(&answers, |answer| play::play(answer, cache).err());
        Ok(())
    })?;
    if errors.is_empty() { Ok(()) } else { Err(errors.concat()) }
}

pub(crate) fn check_links(content: &Content) -> Result<(), String> {
    for answer in content.examples.iter().filter_map(|example| example.answer.as_ref()) {
        for text in answer.moments.iter().map(|moment| &moment.say).chain(answer.general_texts()) {
            for (words, address) in linked(&text.words) {
                if address.is_some_and(|address| content.resolve(&address).starts_with(GLOSSARY)) {
                    return Err(answer.error(text, format!("the glossary has no term for [{words}]")));
                }
            }
        }
        let mut names = answer.moments.iter().flat_map(|moment| &moment.illustrates);
        if let Some(name) = names.find(|name| content.terms.iter().all(|term| term.name != name.words)) {
            return Err(answer.error(name, format!("no term has the name “{}”", name.words)));
        }
    }
    Ok(())
}

fn group(entry: &Tree) -> String {
    text_field(entry, "group").unwrap_or_default().to_owned()
}

fn answer_file(folder: &Path, id: &str) -> Option<PathBuf> {
    let topics = std::fs::read_dir(folder.join("answers")).ok()?.flatten();
    topics.map(|topic| topic.path().join(format!("{id}.toml"))).find(|file| file.is_file())
}

fn read_tree(file: &Path) -> Result<Tree, String> {
    with_file_name(&file.display().to_string(), toml_tree::read(&read_file(file)?)).map_err(lines)
}

fn names(entry: &Tree, name: &str) -> Vec<String> {
    let Some(Value::List(list)) = field(entry, name) else { return Vec::new() };
    let text = |item: &Tree| if let Value::Text(text) = &item.value { Some(text.clone()) } else { None };
    list.iter().filter_map(text).collect()
}
