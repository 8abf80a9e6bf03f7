//! Reads everything that the pages show: the chapters, the algorithms, the challenges, the exercises, the glossary, the lesson plans and the lab's examples.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use netsplit_content::Scene;
use netsplit_content::chapters::{Book, Chapter, Placed};
use netsplit_content::course::{self, Lesson};
use netsplit_content::terms::{self, See, Term};
use netsplit_exercises::Exercise;
use netsplit_scenario::format::files::{FileProblem, read_text};

use crate::algorithms::{self, Algorithm};
use crate::cache::BuildCache;
use crate::challenges::{self, Challenge};
use crate::examples::{self, Example};
use crate::experiments::{self, Experiment};
use crate::{exercises, main_path, practice_links};

pub(crate) struct Content {
    pub(crate) folder: PathBuf,
    pub(crate) book: Book,
    pub(crate) algorithms: Vec<Algorithm>,
    pub(crate) challenges: Vec<Challenge>,
    pub(crate) exercises: Vec<Exercise>,
    pub(crate) terms: Vec<Term>,
    pub(crate) lessons: Vec<Lesson>,
    pub(crate) examples: Vec<Example>,
    pub(crate) experiments: Vec<Experiment>,
    pub(crate) cache: BuildCache,
    /// The results of [`Self::term_called`], as indices into `terms`. Each term's page looks up the terms of every scene.
    lookups: RefCell<BTreeMap<String, Option<usize>>>,
}

impl Content {
    /// `terms` is the packed glossary. Packing it takes seconds, so the Makefile does that only after a change.
    pub(crate) fn read(folder: &Path, terms: &str, cache: &BuildCache) -> Result<Self, String> {
        let book = Book::read(folder).map_err(lines)?;
        let content = Self {
            folder: folder.to_owned(),
            algorithms: algorithms::read(folder, &book)?,
            experiments: experiments::read(folder, &book)?,
            book,
            challenges: challenges::read(folder, cache)?,
            exercises: exercises::read(folder)?,
            terms: terms::unpack(terms).map_err(lines)?,
            lessons: course::read(&folder.join("course")).map_err(lines)?,
            examples: examples::read(folder)?,
            cache: cache.clone(),
            lookups: RefCell::default(),
        };
        content.book.chapters.iter().try_for_each(|chapter| content.check_links(chapter))?;
        examples::check_links(&content)?;
        exercises::check_links(&content)?;
        main_path::check(&content)?;
        Ok(content)
    }

    /// Draws a picture of a scene, unless the cache has it. It may depend only on the scene's file and on `variant`.
    pub(crate) fn picture(&self, scene: &Scene, variant: &str, draw: impl FnOnce() -> String) -> String {
        let Some(one) = self.book.scenes.iter().find(|one| std::ptr::eq(&one.scene, scene)) else {
            return draw();
        };
        self.cache.get_or_compute(&format!("picture {variant} {} {:?}", one.file, one.tree), draw)
    }

    pub(crate) fn term_called(&self, name: &str) -> Option<&Term> {
        let find = || self.terms.element_offset(terms::called(&self.terms, name)?);
        let index = *self.lookups.borrow_mut().entry(name.to_owned()).or_insert_with(find);
        Some(&self.terms[index?])
    }

    fn check_links(&self, chapter: &Chapter) -> Result<(), String> {
        let file = format!("chapters/{}/chapter.toml", chapter.number);
        practice_links::check(chapter).map_err(|problem| format!("{file}: {problem}"))?;
        if let Some(id) =
            chapter.lessons.iter().find(|id| self.lessons.iter().all(|lesson| lesson.id != **id))
        {
            return Err(format!("{file}: lessons: no lesson plan is called “{id}”"));
        }
        let mut links = chapter.sections.iter().flat_map(|section| terms::linked(&section.introduction));
        match links.find(|(_, address)| {
            address.as_ref().is_some_and(|address| self.resolve(address).starts_with(terms::GLOSSARY))
        }) {
            Some((words, _)) => Err(format!("{file}: introduction: the glossary has no term for [{words}]")),
            None => Ok(()),
        }
    }

    /// Replaces a link to any name of a term with the path of the term's page.
    pub(crate) fn resolve(&self, address: &str) -> String {
        let term = address.strip_prefix(terms::GLOSSARY).and_then(|name| self.term_called(name));
        term.map_or_else(|| address.to_owned(), term_path)
    }

    /// The terms that a scene names in its `terms`, in order.
    pub(crate) fn terms_of<'a>(&'a self, scene: &'a Scene) -> impl Iterator<Item = &'a Term> {
        let addresses = terms::linked(&scene.terms).into_iter().filter_map(|(_, address)| address);
        addresses.filter_map(|address| self.term_called(address.strip_prefix(terms::GLOSSARY)?))
    }

    /// The path of a scene or a run that a term or a lesson refers to.
    pub(crate) fn path_of(&self, see: &See) -> String {
        let run = || see.run().map(|link| format!("lab/#/lab/{link}"));
        see.scene().and_then(|id| self.book.path_of_scene(id)).or_else(run).unwrap_or_default()
    }

    /// The algorithms that these cards teach, in the order of the cards.
    pub(crate) fn algorithms_of<'a>(&self, cards: impl IntoIterator<Item = Placed<'a>>) -> Vec<&Algorithm> {
        let mut found: Vec<&Algorithm> = Vec::new();
        for one in cards {
            for algorithm in self.algorithms.iter().filter(|algorithm| algorithm.is_taught_by(&one)) {
                if found.iter().all(|earlier| earlier.id != algorithm.id) {
                    found.push(algorithm);
                }
            }
        }
        found
    }

    pub(crate) fn lessons_of<'a>(&'a self, chapter: &'a Chapter) -> impl Iterator<Item = &'a Lesson> {
        self.lessons.iter().filter(|lesson| chapter.lessons.contains(&lesson.id))
    }
}

pub(crate) fn term_path(term: &Term) -> String {
    format!("glossary/{}/", term.slug)
}

pub(crate) fn lesson_path(lesson: &Lesson) -> String {
    format!("teach/{}/", lesson.id)
}

pub(crate) fn read_file(path: &Path) -> Result<String, String> {
    read_text(path).map_err(|problems| format!("{}: {}", path.display(), problems[0]))
}

pub(crate) fn lines(problems: Vec<FileProblem>) -> String {
    problems.into_iter().map(|problem| format!("{problem}\n")).collect()
}
