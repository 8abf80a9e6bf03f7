//! Lists the terms, scenes, algorithms, challenges, exercises, lab examples, experiments, lesson plans and the manual for the search, each with the texts that it is found by.

use netsplit_content::chapters::Placed;
use netsplit_content::course::Lesson;
use netsplit_content::search::{self, Entry, Field};
use netsplit_content::terms::linked;
use netsplit_exercises::{Exercise, address};

use crate::algorithms::Algorithm;
use crate::challenges::{self, Challenge};
use crate::content::{Content, lesson_path, term_path};
use crate::examples::Example;
use crate::examples::answer::MOMENTS;
use crate::examples::choice::Choice;
use crate::examples::figure::Figure;
use crate::experiments::Experiment;
use crate::manual::{Article, Manual};
use crate::pages::example::anchor;
use crate::pages::{choice, scene as scene_page};
use crate::{exercises, practice_links};

/// A term has the priority 100, because its page answers a question directly and leads to the others.
const SCENE_PRIORITY: u8 = 90;
const ALGORITHM_PRIORITY: u8 = 95;
const EXAMPLE_PRIORITY: u8 = 100;
const OTHER_PRIORITY: u8 = 80;
/// The manual uses the field's words to describe Netsplit, and most people who type them want the term or an example.
const MANUAL_PRIORITY: u8 = 55;

pub(crate) fn index(content: &Content, manual: &Manual) -> String {
    let entries = (content.terms.iter().map(|term| Entry::of_term(term, term_path(term))))
        .chain(content.book.cards().map(|one| scene(content, one)))
        .chain(content.algorithms.iter().map(algorithm))
        .chain([practice(), challenge_list()])
        .chain(content.challenges.iter().map(level))
        .chain([exercise_list(), node_api()])
        .chain(content.exercises.iter().map(exercise))
        .chain(content.examples.iter().map(|one| example(content, one)))
        .chain(content.experiments.iter().map(experiment))
        .chain(content.lessons.iter().map(lesson))
        .chain(manual.articles.iter().map(article));
    search::write(&entries.collect::<Vec<_>>())
}

fn scene(content: &Content, one: Placed<'_>) -> Entry {
    let kind = format!("Scene, chapter {}", one.chapter.number);
    let mut entry = Entry::new(one.path(), &kind, &one.card.term, SCENE_PRIORITY);
    let main = &one.card.main.scene;
    // The later terms are only mentioned, so they shouldn't match like a name.
    let first_term = linked(&main.terms).into_iter().find(|(_, address)| address.is_some());
    entry.add(Field::Keyword, first_term.map(|(words, _)| words));
    let deeper = one.card.deeper.as_ref().filter(|_| content.book.offers_deeper(one.card));
    let parts = [(main, ["", scene_page::REAL_LIFE, scene_page::WHY])];
    for (scene, anchors) in parts.into_iter().chain(deeper.map(|deeper| (&deeper.scene, ["deeper"; 3]))) {
        entry.start_part(anchors[0]);
        entry.add(Field::Question, [&scene.title]);
        entry.add(Field::Summary, [&scene.card]);
        entry.start_part(anchors[1]);
        entry.add(Field::Sentence, [&scene.example]);
        entry.start_part(anchors[2]);
        entry.add(Field::Sentence, scene.why.iter().filter(|text| !text.contains('{')));
    }
    entry
}

/// Without the rules, whose many common words would push the terms' answers down.
fn algorithm(algorithm: &Algorithm) -> Entry {
    let mut entry = Entry::new(algorithm.path(), "Algorithm", &algorithm.name, ALGORITHM_PRIORITY);
    entry.add(Field::Keyword, ["pseudocode", "cheat sheet"]);
    entry.add(Field::Summary, [&algorithm.summary]);
    let variables = algorithm.on_disk.iter().chain(&algorithm.in_memory).map(|one| (&one.name, &one.says));
    for (name, says) in algorithm.messages.iter().map(|one| (&one.name, &one.says)).chain(variables) {
        // Only a name such as `AppendEntries` identifies its algorithm. `Prepare` and `log` are ordinary words.
        let name = name.split('[').next().unwrap_or(name);
        if name.as_bytes().windows(2).any(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase())
        {
            entry.add(Field::Synonym, [name]);
            entry.add(Field::Sentence, [format!("{name}: {}", says.replace('`', ""))]);
        }
    }
    entry
}

fn practice() -> Entry {
    let mut entry = Entry::new(practice_links::page(), "All chapters", "Practice", SCENE_PRIORITY);
    entry.add(Field::Synonym, ["quiz", "quizzes", "exam questions", practice_links::TEST_YOURSELF]);
    entry.add(Field::Keyword, ["practise", "exercises", "homework problems", "revision"]);
    entry.add(
        Field::Summary,
        ["Practice questions with new numbers every time, a mixed quiz, and written exercises for an exam."],
    );
    entry
}

fn challenge_list() -> Entry {
    let mut entry = Entry::new(challenges::PATH.to_owned(), "All levels", challenges::TITLE, SCENE_PRIORITY);
    entry.add(Field::Keyword, ["system design", "interview practice", "exercises", "outage", "post-mortem"]);
    entry.add(Field::Summary, [challenges::SUMMARY]);
    entry
}

/// Without the hints and the debrief, because a result's excerpt would give the solution away.
fn level(one: &Challenge) -> Entry {
    let mut entry = Entry::new(one.path(), one.kind(), &one.level.title, OTHER_PRIORITY);
    entry.add(Field::Keyword, [one.kind()]);
    entry.add(Field::Sentence, [one.brief()]);
    if let Some(incident) = &one.level.incident {
        entry.add(Field::Keyword, ["post-mortem", "incident"]);
        entry.add(Field::Sentence, [&incident.happened]);
    }
    entry
}

fn exercise_list() -> Entry {
    let mut entry = Entry::new(exercises::PATH.to_owned(), "All exercises", exercises::TITLE, SCENE_PRIORITY);
    entry.add(Field::Keyword, ["programming exercises", "coding", "implement", "JavaScript", "homework"]);
    entry.add(Field::Summary, [exercises::SUMMARY]);
    entry
}

fn node_api() -> Entry {
    let mut entry =
        Entry::new(exercises::API_PATH.to_owned(), "Reference", exercises::API_TITLE, OTHER_PRIORITY);
    entry.add(Field::Keyword, ["JavaScript", "script"]);
    entry
}

/// Without the hints and the lesson, because a result's excerpt would give the solution away.
fn exercise(exercise: &Exercise) -> Entry {
    let mut entry =
        Entry::new(address::page(&exercise.id), "Coding exercise", &exercise.title, OTHER_PRIORITY);
    entry.add(Field::Keyword, ["coding exercise"]);
    entry.add(Field::Sentence, [exercises::plain(&exercise.task)]);
    entry
}

fn example(content: &Content, example: &Example) -> Entry {
    let kind = if example.choice().is_some() { "Choice" } else { "Example" };
    let mut entry = Entry::new(example.path(), kind, example.question(), EXAMPLE_PRIORITY);
    let Some(answer) = &example.answer else {
        entry.add(Field::Sentence, [&example.note]);
        return entry;
    };
    let [short, explanation] = [&answer.short, &answer.explanation].map(|text| without_code(&text.words));
    let (reason, rest) =
        explanation.split_at(explanation.find(". ").map_or(explanation.len(), |end| end + 1));
    entry.add(Field::Keyword, &answer.typed);
    // A choice's answer has its reasons already.
    if let Some(choice) = answer.choice() {
        entry.add(Field::Summary, [short]);
        entry.add(Field::Sentence, [explanation]);
        add_designs(&mut entry, choice);
    } else {
        entry.add(Field::Summary, [format!("{short} {reason}")]);
        entry.add(Field::Sentence, [rest]);
        entry.add(Field::Detail, [&example.title].into_iter().chain(&example.terms));
        let contrast = &Figure::all(content, example, answer)[MOMENTS];
        entry.start_part(&anchor(MOMENTS));
        entry.add(Field::Question, [without_code(contrast.title())]);
        entry.add(Field::Sentence, [without_code(&contrast.played.say)]);
    }
    entry
}

fn add_designs(entry: &mut Entry, choice: &Choice) {
    for (side, (design, field)) in
        choice.designs.iter().zip([Field::FirstDesign, Field::SecondDesign]).enumerate()
    {
        entry.add(field, [&design.name, &design.choose].into_iter().chain(&design.also));
        let names = choice.systems.iter().filter_map(|system| Some((&system.name, system.names.get(side)?)));
        entry.add(Field::Detail, names.map(|(system, name)| format!("{system} {name}")));
    }
    for design in &choice.designs {
        entry.start_part(choice::ADVICE);
        entry.add(Field::Question, [without_code(&format!("Choose {} if", design.choose))]);
        entry.add(Field::Sentence, [without_code(&design.choose_if.words)]);
    }
}

fn without_code(text: &str) -> String {
    text.replace('`', "")
}

fn experiment(one: &Experiment) -> Entry {
    let mut entry = Entry::new(one.path(), "Experiment", &one.question, OTHER_PRIORITY);
    entry.add(Field::Keyword, ["experiment"]);
    entry.add(Field::Detail, [&one.name]);
    entry.add(Field::Summary, [&one.say]);
    entry
}

fn lesson(lesson: &Lesson) -> Entry {
    let mut entry = Entry::new(lesson_path(lesson), "Lesson plan", &lesson.title, OTHER_PRIORITY);
    entry.add(Field::Keyword, ["lesson plan"]);
    entry.add(Field::Summary, [&lesson.summary]);
    for question in &lesson.questions {
        entry.add(Field::Sentence, [&question.given, &question.slide.question, &question.explanation]);
    }
    entry
}

/// Only the headings, each section's first sentence and the names in its tables, because the whole text would double the search's download.
fn article(article: &Article) -> Entry {
    let mut entry = Entry::new(article.path.clone(), search::MANUAL, article.title(), MANUAL_PRIORITY);
    entry.add(Field::Summary, [article.summary()]);
    if article.is_index() {
        entry.add(Field::Keyword, ["help", "documentation", "docs", "user guide"]);
        return entry;
    }
    entry.add(Field::Sentence, [article.names().join(", ")]);
    for section in article.sections() {
        let has_colon = !section.first_sentence.is_empty() && !section.heading.ends_with('?');
        entry.start_part(&section.anchor);
        entry.add(Field::Question, [format!("{}{}", section.heading, if has_colon { ":" } else { "" })]);
        entry.add(Field::Sentence, [&section.first_sentence]);
        entry.add(Field::Sentence, [section.names.join(", ")]);
    }
    entry
}
