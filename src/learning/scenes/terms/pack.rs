//! Packs the index for the page, and says what is wrong with it: with the line, the field, and what was expected.

use std::cell::RefCell;
use std::path::Path;

use netsplit_scenario::Session;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::problem::{Problem, did_you_mean};
use netsplit_sim::time::Time;

use super::linked::terms_in;
use super::{See, Term, called, topic, write};
use crate::chapters::Replacements;
use crate::runs::{Moment, Runs};
use crate::scene::{Scene, Stage, pack};
use crate::texts;

/// The beginnings of the addresses in a packed glossary. They predate the site's paths, and the site forwards them.
pub(super) const RUN: &str = "lab.html#/lab/";
pub(super) const DRAWN: &str = "#/scene/";
pub(super) const GUIDED: &str = "lab.html#/chapter/1/";

/// Packs a folder of terms, as text for [`super::unpack`]. The guided runs that they lead to are in `chapters` or `scenes` beside it.
pub fn pack(folder: &Path) -> Result<String, Vec<FileProblem>> {
    let places = Places::around(folder)?;
    let known: RefCell<Vec<Term>> = RefCell::default();
    read_folder(folder, "toml", |_, text| {
        let tree = toml_tree::read(text)?;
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
        if problems.is_empty() { Ok(()) } else { Err(problems) }
    })?;
    let problems = dead_links(&known.borrow(), &places.scenes);
    if !problems.is_empty() {
        return Err(problems);
    }
    Ok(write(&known.into_inner()))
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
    replacements: Replacements,
    pub(crate) runs: Runs,
}

impl Places {
    /// The runs that a folder can use, and the scenes next to it.
    pub(crate) fn around(folder: &Path) -> Result<Self, Vec<FileProblem>> {
        let content = folder.with_file_name("");
        let scenes = pack::read_content(&content)?.into_iter().map(|one| one.scene).collect();
        Ok(Self { scenes, replacements: Replacements::read(&content), runs: Runs::for_folder(folder)? })
    }

    pub(crate) fn see(&self, fields: &mut Fields<'_>) -> Option<See> {
        let Some(tree) = fields.get("scene") else { return self.moment(fields) };
        let (reader, path) = (fields.reader(), fields.path("scene"));
        let slug = reader.text(&path, tree)?;
        let Some(index) = self.replacements.find(&slug, self.scenes.iter()) else {
            let near = did_you_mean(&slug, self.scenes.iter().map(|scene| scene.slug.as_str()));
            reader.add(tree.line, &path, texts::nothing_is_called(format_args!("{slug:?}"), near));
            return None;
        };
        let scene = &self.scenes[index];
        let page = if scene.stage == Stage::Cluster { GUIDED } else { DRAWN };
        Some(See { address: format!("{page}{}", scene.slug), say: scene.title.clone() })
    }

    /// Plays a run to a moment, and links to it with the caption as a bookmark.
    fn moment(&self, fields: &mut Fields<'_>) -> Option<See> {
        let run = fields.require("run", texts::A_RUN_OR_SCENE);
        let run = run.and_then(|tree| self.runs.read(fields, "run", tree));
        let moment =
            Moment::read(fields, |fields, name| Some(fields.require_text(name, texts::WHAT_TO_SEE)))?;
        let mut session = Session::new(run?).ok()?;
        moment.check(fields, std::slice::from_mut(&mut session), Time::ZERO);
        match session.edit().bookmark(moment.at, &moment.caption).and_then(|()| session.link()) {
            Ok(link) => Some(See { address: format!("{RUN}{link}"), say: moment.caption }),
            Err(problem) => {
                fields.reader().add(moment.line, &fields.path("say"), problem.message);
                None
            }
        }
    }
}
