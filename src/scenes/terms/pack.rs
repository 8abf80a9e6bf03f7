//! Packs the index for the page, and says what is wrong with it: with the line, the field, and what was expected.

use std::cell::RefCell;
use std::path::Path;

use netsplit_scenario::claims::condition::{Condition, Measure};
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::format::{plain, text, toml_tree};
use netsplit_scenario::problem::{Problem, did_you_mean};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::time::Time;

use super::linked::terms_in;
use super::{See, Term, called, settle, topic};
use crate::scene::read::{self, items_of};
use crate::scene::{Scene, Stage};
use crate::texts;

/// What the addresses of runs begin with.
pub(super) const RUN: &str = "lab.html#/lab/";

/// Packs a folder of terms, as text for [`super::unpack`]. The guided runs that they lead to are in `scenes` beside it.
pub fn pack(folder: &Path) -> Result<String, Vec<FileProblem>> {
    let places = Places::around(folder)?;
    let known: RefCell<Vec<Term>> = RefCell::default();
    let topics = read_folder(folder, "toml", |_, text| {
        let mut tree = toml_tree::read(text)?;
        let reader = Reader::default();
        let terms = topic(&reader, "", &tree, |fields| places.see(fields));
        for (place, term) in terms.iter().enumerate() {
            let mut known = known.borrow_mut();
            if known.iter().any(|other| other.slug == term.slug) {
                let field = format!("terms[{}].name", place + 1);
                reader.add(tree.line_of(&field), &field, texts::term_is_there(&term.slug));
            }
            known.push(term.clone());
        }
        let problems = reader.problems();
        if !problems.is_empty() {
            return Err(problems);
        }
        settle(&mut tree, &terms);
        Ok(tree)
    })?;
    let problems = dead_links(&known.into_inner(), &places.scenes);
    if !problems.is_empty() {
        return Err(problems);
    }
    Ok(plain::write(&vec![("topics".to_owned(), Value::List(topics).into())]))
}

/// Links to terms that nobody explains, in the index itself and in the scenes.
fn dead_links(terms: &[Term], scenes: &[Scene]) -> Vec<FileProblem> {
    let of_terms = terms.iter().flat_map(|term| term.texts().map(|text| (&term.slug, text)));
    let of_scenes = scenes.iter().flat_map(|scene| scene.linked().map(|text| (&scene.slug, text)));
    let links = of_terms
        .chain(of_scenes)
        .flat_map(|(slug, text)| terms_in(text).into_iter().map(move |link| (slug, link)));
    let dead = links.filter(|(_, link)| called(terms, link).is_none());
    dead.map(|(slug, link)| {
        let near = did_you_mean(&link, terms.iter().map(|term| term.slug.as_str()));
        let message = texts::nothing_is_called(format_args!("[{link}]"), near);
        FileProblem { file: slug.clone(), problem: Problem::general(message) }
    })
    .collect()
}

/// Where a term may be seen.
pub(crate) struct Places {
    pub(super) scenes: Vec<Scene>,
    /// By the names of their files.
    pub(crate) runs: Vec<(String, Scenario)>,
}

impl Places {
    /// The runs in a folder's `runs`, and the scenes beside it.
    pub(crate) fn around(folder: &Path) -> Result<Self, Vec<FileProblem>> {
        let scenes = folder.with_file_name("scenes");
        let scene = |file: &str, text: &str| read::scene(file, &toml_tree::read(text)?);
        Ok(Self {
            scenes: if scenes.is_dir() { read_folder(&scenes, "toml", scene)? } else { Vec::new() },
            runs: read_folder(&folder.join("runs"), "toml", |file, text| {
                Ok((file.trim_end_matches(".toml").to_owned(), text::parse(text)?))
            })?,
        })
    }

    pub(crate) fn see(&self, fields: &mut Fields<'_>) -> Option<See> {
        let Some(tree) = fields.get("scene") else { return self.moment(fields) };
        let scene = one(fields, "scene", tree, &self.scenes, |scene| &scene.slug)?;
        let page = if scene.stage == Stage::Theatre { "#/scene/" } else { "lab.html#/chapter/1/" };
        Some(See { address: format!("{page}{}", scene.slug), say: scene.title.clone() })
    }

    /// Plays a run to its moment. What there is to see becomes the moment's caption in the lab.
    fn moment(&self, fields: &mut Fields<'_>) -> Option<See> {
        let run = fields.require("run", texts::A_RUN_OR_SCENE);
        let run = run.and_then(|tree| one(fields, "run", tree, &self.runs, |(name, _)| name));
        let (at, say) = (fields.require_time("at_ms"), fields.require_text("say", texts::WHAT_TO_SEE));
        let line = fields.require("claims", texts::CLAIMS).and_then(|tree| tree.line);
        let mut session = Session::new(run?.1.clone()).ok()?;
        hold_at(fields, "claims", &mut session, at);
        let link = session.bookmark(at, &say).and_then(|()| session.link());
        match link {
            Ok(link) => Some(See { address: format!("{RUN}{link}"), say }),
            Err(problem) => {
                fields.reader().add(line, &fields.path("say"), problem.message);
                None
            }
        }
    }
}

/// The one that a field names; reports an unknown name.
pub(crate) fn one<'a, T>(
    fields: &Fields<'_>,
    field: &str,
    tree: &Tree,
    all: &'a [T],
    name: impl Fn(&T) -> &String,
) -> Option<&'a T> {
    let (reader, path) = (fields.reader(), fields.path(field));
    let wanted = reader.text(&path, tree)?;
    let found = all.iter().find(|one| *name(one) == wanted);
    if found.is_none() {
        let near = did_you_mean(&wanted, all.iter().map(|one| name(one).as_str()));
        reader.add(tree.line, &path, texts::nothing_is_called(format_args!("{wanted:?}"), near));
    }
    found
}

/// Plays a run to a moment, and holds it to the claims in a field.
pub(crate) fn hold_at(fields: &mut Fields<'_>, field: &'static str, session: &mut Session, at: Time) {
    session.seek(at, u64::MAX);
    let window = RefCell::new(Window::since(session, Time::ZERO));
    items_of(fields, field, |reader, path, tree| hold(reader, path, tree, &mut window.borrow_mut()));
}

/// Reports a claim that is not true at the end of the window, with what was measured.
fn hold(reader: &Reader, path: &str, tree: &Tree, window: &mut Window<'_>) {
    let Some(claim) = reader.text(path, tree) else { return };
    let add = |message| reader.add(tree.line, path, message);
    let condition = match Condition::parse(&claim) {
        Ok(condition) => condition,
        Err(message) => return add(message),
    };
    let mut measured = Vec::new();
    condition.measures(&mut |measure| {
        let value = match window.value(&measure.name) {
            Some(template::Value::Number(value)) => Some(value),
            _ => None,
        };
        measured.push((measure, value));
    });
    let value = |wanted: &Measure| measured.iter().find(|(measure, _)| *measure == wanted)?.1;
    if condition.holds(&value) != Some(true) {
        let values = measured.iter().map(|(measure, value)| {
            format!("{measure} is {}", value.map_or(texts::NOT_KNOWN.to_owned(), |value| value.to_string()))
        });
        add(texts::claim_is_false(values.collect::<Vec<_>>().join(", ")));
    }
}
