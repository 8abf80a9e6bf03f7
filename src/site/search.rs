//! Writes the search index. Scenes, lessons and examples are written as glossary terms, so that one search covers them all.

use netsplit_scenes::Scene;
use netsplit_scenes::terms::{self, Question, See, Term, plain};

use crate::content::{Content, lesson_path, term_path};
use crate::widgets::capitalised;

pub(crate) fn index(content: &Content) -> String {
    let entry = |kind: &str, name: &str, path: String, description: &str| Term {
        topic: kind.to_owned(),
        name: name.to_owned(),
        says: description.to_owned(),
        see: vec![See { address: path, say: description.to_owned() }],
        ..Term::default()
    };
    let explanation = |scene: &Scene| -> Vec<Question> {
        let texts = scene.why.iter().chain([&scene.card, &scene.example]);
        texts.map(|text| Question { ask: scene.title.clone(), say: plain(text) }).collect()
    };
    let scenes = content.book.cards().map(|one| {
        let main = &one.card.main.scene;
        let parts = [Some(main), one.card.deeper.as_ref().map(|deeper| &deeper.scene)];
        Term {
            related: terms::linked(&main.terms)
                .into_iter()
                .filter(|(_, link)| link.is_some())
                .map(|(words, _)| words.to_owned())
                .collect(),
            questions: parts.into_iter().flatten().flat_map(explanation).collect(),
            ..entry(
                &format!("Scene, chapter {}", one.chapter.number),
                &one.card.term,
                one.path(),
                &main.title,
            )
        }
    });
    let glossary = content.terms.iter().map(|term| {
        let Term { topic, name, see, .. } =
            entry("Term", &capitalised(&term.name), term_path(term), &term.says);
        Term { topic, name, see, ..term.clone() }
    });
    let examples = content
        .examples
        .iter()
        .map(|example| entry("Lab example", &example.title, example.path(), &example.note));
    let lessons = content.lessons.iter().map(|lesson| Term {
        questions: lesson
            .questions
            .iter()
            .map(|one| Question { ask: one.slide.question.clone(), say: one.explanation.clone() })
            .collect(),
        ..entry("Lesson plan", &lesson.title, lesson_path(lesson), &lesson.summary)
    });
    terms::write(&scenes.chain(glossary).chain(examples).chain(lessons).collect::<Vec<_>>())
}
