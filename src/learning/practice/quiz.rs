//! A quiz covers one chapter or the whole book. Its link names everything that decides them, so it gives the same questions forever.

use netsplit_scenario::format::upgrade::REVISION;

use crate::draws::Draws;
use crate::kinds::{Asked, Cases, Variant};
use crate::texts;

/// By version in the link, from 1: whether the quiz is on one chapter, and its cases.
/// `docs/develop/stored-formats.md` says how to change a generator without changing old quizzes.
const VERSIONS: [(bool, Cases); 4] =
    [(false, Cases::All), (true, Cases::All), (false, Cases::Diagnostic), (true, Cases::Diagnostic)];
/// The versions of new quizzes.
const BOOK_VERSION: usize = 3;
const CHAPTER_VERSION: usize = 4;
/// The revision of the first shared quiz.
const FIRST_REVISION: u8 = 8;

/// The whole book's quiz draws one variant from each list, and shuffles them.
const OF_BOOK: [&[&str]; 10] = [
    &["sites"],
    &["round-trips"],
    &["remainders", "hash-ring", "hash-ring", "hash-ring"],
    &["all-models"],
    &["lamport", "vector"],
    &["fifo-order", "causal-order", "causal-order", "causal-order"],
    &["diverged-logs"],
    &["adopted-value"],
    &["partial-writes"],
    &["counters", "sets"],
];

/// A chapter's quiz asks these variants in order. A scene on its main path, or on an earlier one, teaches each of them.
fn variants_of(chapter: u32) -> &'static [&'static str] {
    match chapter {
        1 => &["seats-left", "any-machine", "every-machine", "cut-cables", "surviving-shards"],
        // With fewer histories, a reader who confuses two of the three answers could get them all right.
        2 => &[
            "news-in-flight",
            "majority-side",
            "strong-models",
            "strong-models",
            "strong-models",
            "monotonic-reads",
        ],
        3 => &["causal-past", "lamport", "vector", "total-order"],
        4 => &["round-trips", "lost-writes", "committed-entries", "lagging-logs", "adopted-value"],
        5 => &["remainders", "hash-ring", "quorum-overlap", "partial-writes", "siblings", "counters"],
        _ => &[],
    }
}

fn variants_in_version_2(chapter: u32) -> &'static [&'static str] {
    match chapter {
        1 => &["seats-left", "any-machine", "every-machine", "cut-cables"],
        2 => &["majority-side", "strong-models", "strong-models"],
        3 => &["lamport", "lamport", "vector", "vector"],
        4 => &["round-trips", "lagging-logs", "adopted-value"],
        5 => &["remainders", "hash-ring", "partial-writes", "counters"],
        _ => &[],
    }
}

/// The ids of the scenes that teach a chapter's quiz. It is empty if the chapter has no quiz.
pub fn scenes_of_quiz(chapter: u32) -> Vec<&'static str> {
    let mut scenes: Vec<_> = variants_of(chapter).iter().map(|id| Variant::called(id).scene).collect();
    scenes.dedup();
    scenes
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quiz {
    version: usize,
    /// It changes no question, but stays in the link, which identifies the reader's stored answers.
    revision: u8,
    chapter: Option<u32>,
    pub seed: u32,
}

impl Quiz {
    /// A quiz on the whole book.
    pub fn new(seed: u32) -> Self {
        Self { version: BOOK_VERSION, revision: REVISION, chapter: None, seed }
    }

    /// `None` if the chapter has no quiz.
    pub fn of_chapter(chapter: u32, seed: u32) -> Option<Self> {
        (!variants_of(chapter).is_empty()).then(|| Self {
            version: CHAPTER_VERSION,
            chapter: Some(chapter),
            ..Self::new(seed)
        })
    }

    pub fn chapter(self) -> Option<u32> {
        self.chapter
    }

    /// Such as `v3/r15/12345`, or `v4/r15/c3/12345` for chapter 3.
    pub fn code(self) -> String {
        let (version, revision, seed) = (self.version, self.revision, self.seed);
        match self.chapter {
            Some(chapter) => format!("v{version}/r{revision}/c{chapter}/{seed}"),
            None => format!("v{version}/r{revision}/{seed}"),
        }
    }

    pub fn fragment(self) -> String {
        format!("#/quiz/{}", self.code())
    }

    /// Reads the part of a fragment that follows `#/quiz`.
    pub(crate) fn read(text: &str) -> Result<Self, String> {
        let mut parts = text.trim_matches('/').split('/');
        let named = parts.clone().next().and_then(|part| part.strip_prefix('v')?.parse::<usize>().ok());
        let has_chapter =
            (1..).zip(VERSIONS).any(|(version, (has_chapter, _))| has_chapter && named == Some(version));
        let example = Self::of_chapter(1, 12345).filter(|_| has_chapter).unwrap_or(Self::new(12345));
        let mut number = |prefix: &str, name: &str| {
            let part = parts.next().unwrap_or_default();
            let number = part.strip_prefix(prefix).and_then(|digits| digits.parse::<u32>().ok());
            number.ok_or_else(|| texts::damaged_link(name, part, example.fragment()))
        };
        // A later version may have other parts.
        let version = number("v", texts::VERSION_PART)? as usize;
        if !(1..=VERSIONS.len()).contains(&version) {
            return Err(texts::unknown_version(version, VERSIONS.len()));
        }
        let revision = number("r", texts::REVISION_PART)?;
        let known =
            u8::try_from(revision).ok().filter(|revision| (FIRST_REVISION..=REVISION).contains(revision));
        let revision = known.ok_or_else(|| texts::unknown_revision(revision, REVISION))?;
        let chapter = has_chapter.then(|| number("c", texts::CHAPTER_PART)).transpose()?;
        if let Some(chapter) = chapter.filter(|chapter| variants_of(*chapter).is_empty()) {
            return Err(texts::unknown_chapter(chapter));
        }
        let seed = number("", texts::SEED_PART)?;
        parts
            .next()
            .map_or(Ok(Self { version, revision, chapter, seed }), |rest| Err(texts::link_too_long(rest)))
    }

    pub fn questions(self) -> Vec<Asked> {
        self.chapter.map_or_else(|| self.on_book(), |chapter| self.on_chapter(chapter))
    }

    fn ask(self, variant: &Variant, draws: &mut Draws) -> Asked {
        let (_, cases) = VERSIONS[self.version - 1];
        variant.ask(draws, cases)
    }

    fn on_book(self) -> Vec<Asked> {
        let ask = |index: usize| {
            let ids = OF_BOOK[index];
            let mut draws = Draws::new(self.seed.into(), Variant::called(ids[0]).kind().id);
            // A draw from a single variant would shift all later draws, and so change the shared quizzes.
            let id = if let [only] = ids { *only } else { draws.pick(ids) };
            self.ask(Variant::called(id), &mut draws)
        };
        Draws::new(self.seed.into(), "quiz")
            .distinct(OF_BOOK.len(), OF_BOOK.len())
            .into_iter()
            .map(ask)
            .collect()
    }

    fn on_chapter(self, chapter: u32) -> Vec<Asked> {
        let mut questions = Vec::<Asked>::new();
        let variants = if self.version == 2 { variants_in_version_2(chapter) } else { variants_of(chapter) };
        for repeats in variants.chunk_by(|one, next| one == next) {
            let (variant, first) = (Variant::called(repeats[0]), questions.len());
            let mut draws = Draws::new(self.seed.into(), variant.id);
            // A repeated variant gets cases with different answers.
            while questions.len() < first + repeats.len() {
                let asked = self.ask(variant, &mut draws);
                if questions[first..].iter().all(|other| other.question.answer() != asked.question.answer()) {
                    questions.push(asked);
                }
            }
        }
        questions
    }
}
