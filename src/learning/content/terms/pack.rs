//! Packs the index for the page, and says what is wrong with it: with the line, the field, and what was expected.

use std::cell::RefCell;
use std::path::Path;

use netsplit_scenario::format::derived::{self, Instant, each};
use netsplit_scenario::format::files::{FileProblem, read_folder};
use netsplit_scenario::problem::{Problem, did_you_mean};
use netsplit_sim::time::Time;
use serde::Deserialize;

use super::linked::terms_in;
use super::{Question, See, Term, called, slug};
use crate::chapters::Replacements;
use crate::runs::{Moment, Runs};
use crate::scene::{Scene, Stage, pack};
use crate::texts;

/// The beginnings of the addresses in a packed glossary. They predate the site's paths, and the site forwards them.
pub(super) const RUN: &str = "lab.html#/lab/";
pub(super) const DRAWN: &str = "#/scene/";
pub(super) const GUIDED: &str = "lab.html#/chapter/1/";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TopicFile {
    topic: String,
    #[serde(default)]
    terms: Vec<TermTable>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TermTable {
    name: String,
    says: String,
    also: Option<Vec<String>>,
    related: Option<Vec<String>>,
    unlike: Option<String>,
    typed: Option<Vec<String>>,
    questions: Option<Vec<Question>>,
    see: Option<Vec<SeeTable>>,
}

/// Either a scene, or a run with a [`Moment`].
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SeeTable {
    scene: Option<String>,
    run: Option<String>,
    at_ms: Option<Instant>,
    say: Option<String>,
    claims: Option<Vec<String>>,
}

/// Packs a folder of terms, as text for [`super::unpack`]. The guided runs that they lead to are in `chapters` or `scenes` beside it.
pub fn pack(folder: &Path) -> Result<String, Vec<FileProblem>> {
    let places = Places::around(folder)?;
    let known: RefCell<Vec<Term>> = RefCell::default();
    read_folder(folder, "toml", |_, text| add_topic(text, &places, &mut known.borrow_mut()))?;
    let problems = dead_links(&known.borrow(), &places.scenes);
    if !problems.is_empty() {
        return Err(problems);
    }
    Ok(serde_json::to_string(&known.into_inner()).expect("terms are only texts and lists"))
}

pub(super) fn add_topic(text: &str, places: &Places, known: &mut Vec<Term>) -> Result<(), Vec<Problem>> {
    let mut add = |topic: &str, term: TermTable| {
        let slug = slug(&term.name);
        if known.iter().any(|other| other.slug == slug) {
            return Err(Problem::at("name", texts::term_is_there(&slug)));
        }
        known.push(Term {
            slug,
            topic: topic.to_owned(),
            name: term.name,
            says: term.says,
            also: term.also.unwrap_or_default(),
            related: term.related.unwrap_or_default(),
            unlike: term.unlike.unwrap_or_default(),
            typed: term.typed.unwrap_or_default(),
            questions: term.questions.unwrap_or_default(),
            see: places.all("see", term.see)?,
        });
        Ok(())
    };
    derived::read(text, |file: TopicFile| each("terms", file.terms, |term| add(&file.topic, term)).map(drop))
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

    /// The places in the list called `name`.
    pub(crate) fn all(&self, name: &str, list: Option<Vec<SeeTable>>) -> Result<Vec<See>, Problem> {
        each(name, list.unwrap_or_default(), |table| match table {
            SeeTable { scene: Some(slug), run: None, at_ms: None, say: None, claims: None } => {
                self.scene(&slug)
            }
            SeeTable {
                scene: None,
                run: Some(run),
                at_ms: Some(at_ms),
                say: Some(say),
                claims: Some(claims),
            } => self.moment(&run, Moment { at_ms, say, claims, claims_beside: Vec::new() }),
            _ => Err(Problem::general(texts::A_RUN_OR_SCENE)),
        })
    }

    fn scene(&self, slug: &str) -> Result<See, Problem> {
        let Some(index) = self.replacements.find(slug, self.scenes.iter()) else {
            let near = did_you_mean(slug, self.scenes.iter().map(|scene| scene.slug.as_str()));
            return Err(Problem::at("scene", texts::nothing_is_called(format_args!("{slug:?}"), near)));
        };
        let scene = &self.scenes[index];
        let page = if scene.stage == Stage::Cluster { GUIDED } else { DRAWN };
        Ok(See { address: format!("{page}{}", scene.slug), say: scene.title.clone() })
    }

    /// Plays a run to a moment, and links to it with the caption as a bookmark.
    fn moment(&self, run: &str, moment: Moment) -> Result<See, Problem> {
        let mut session = self.runs.start("run", run, |_| {})?;
        moment.check(std::slice::from_mut(&mut session), Time::ZERO)?;
        let link = session.edit().bookmark(moment.at_ms.0, &moment.say).and_then(|()| session.link());
        let link = link.map_err(|problem| Problem::at("say", problem.message))?;
        Ok(See { address: format!("{RUN}{link}"), say: moment.say })
    }
}
