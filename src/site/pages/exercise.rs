//! An exercise's page: its task, the place where `src/learning/workbench-page` runs, and the texts that this program shows later.

use netsplit_content::player::bundle::COURSE;
use netsplit_exercises::{Example, Exercise, address};
use netsplit_site_frame::Area;
use netsplit_workbench::api;
use yew::prelude::*;

use super::exercises::{ANCHOR, HEADING};
use super::node_api;
use crate::content::Content;
use crate::document::Page;
use crate::exercises::{API_PATH, PATH, plain, progress_id};
use crate::main_path::{Activity, Position};
use crate::widgets::Links;

pub(super) const STYLES: &str = "exercise.css";

pub(super) fn page(content: &Content, exercise: &Exercise) -> Page {
    let mut page = Page::new(
        address::page(&exercise.id),
        format!("Exercise: {}", exercise.title),
        plain(&exercise.task),
    );
    page.styles.push(STYLES.to_owned());
    let links = Links::new(content, &page);
    let all = &content.exercises;
    let previous = all.iter().rfind(|other| other.number < exercise.number);
    let next = all.iter().find(|other| other.number > exercise.number);
    let arrow = |other: &Exercise, rel: &'static str, word: &str, label: &'static str| {
        html! { <a href={links.to(&address::page(&other.id))} {rel} aria-label={format!("{word} exercise: {}", other.title)}>{ label }</a> }
    };
    let chapter =
        content.book.chapters.iter().find(|chapter| exercise.chapters.first() == Some(&chapter.number));
    let position = Position::of(content, &Activity::exercise(exercise));
    let scripts = ["static/students.js", "static/engine.js", "static/editor.js"];
    let head = html! { for script in scripts { <script src={links.to(script)} defer=true></script> } };
    let body = html! {
        <main class="exercise" data-this-activity={progress_id(exercise)}>
            <div class="title">
                if let Some(position) = &position {
                    { position.bar(&links) }
                } else {
                    <p class="eyebrow">
                        if let Some(chapter) = chapter {
                            <a href={links.to(&format!("{}#{ANCHOR}", chapter.path()))}>{ format!("Chapter {} › {HEADING}", chapter.number) }</a>{ " · " }
                        }
                        <a href={links.to(PATH)}>{ format!("Exercise {} of {}", exercise.number, all.last().map_or(0, |last| last.number)) }</a>
                    </p>
                }
                <h1><b>{ exercise.title.clone() }</b></h1>{ " " }<p class="question">{ exercise.question.clone() }</p>
            </div>
            { task(&links, exercise) }
            <div id="workbench" data-exercise={exercise.id.clone()}>
                <div class="code"><pre translate="no" class="editor" tabindex="0">{ exercise.starter.clone() }</pre></div>
                <div class="results">
                    <p id="boot-status" class="note">{ "Loading the editor and the tests…" }</p>
                    <noscript><p>{ "The editor and the tests run in your browser, so they need JavaScript. You can still read the " }<a href={links.to(API_PATH)}>{ "Node API" }</a>{ "." }</p></noscript>
                </div>
            </div>
            <nav class="neighbours page-tools" aria-label="Exercises">
                { previous.map(|other| arrow(other, "prev", "Previous", "← Previous exercise")) }
                { next.map(|other| arrow(other, "next", "Next", "Next exercise →")) }
            </nav>
            { templates(&links, exercise, next, position.as_ref()) }
        </main>
    };
    Page { area: Some(Area::Practice), module: Some(COURSE.module), head, body, ..page }
}

fn task(links: &Links<'_>, exercise: &Exercise) -> Html {
    let example = |example: &Example| html! { <><pre translate="no">{ example.code.clone() }</pre><p>{ links.text_with_code(&example.says) }</p></> };
    let calls: Vec<String> = api::calls(&exercise.examples).iter().map(|call| format!("`{call}`")).collect();
    html! {
        <section class="task" aria-label="Your task">
            <p><b>{ "Your task: " }</b>{ links.text_with_code(&exercise.task) }</p>
            if !calls.is_empty() {
                <p data-calls=""><b>{ "Useful calls: " }</b>{ links.text_with_code(&calls.join(", ")) }</p>
            }
            <details open=true>
                <summary>{ "Examples and rules" }</summary>
                <div role="region" aria-label="Examples and rules" tabindex="0">
                    { for exercise.examples.iter().map(example) }
                    if !exercise.details.is_empty() { <h2>{ "Rules" }</h2> }
                    { for exercise.details.iter().map(|text| html! { <p>{ links.text_with_code(text) }</p> }) }
                </div>
            </details>
        </section>
    }
}

/// Only the generator knows the glossary's addresses, so it writes these texts for the program.
fn templates(
    links: &Links<'_>,
    exercise: &Exercise,
    next: Option<&Exercise>,
    position: Option<&Position<'_>>,
) -> Html {
    let (path, words) = match (position, next) {
        (Some(Position { next, .. }), _) => (next.path.clone(), format!("{} →", next.name)),
        (None, Some(next)) => (address::page(&next.id), format!("Next exercise: {} →", next.title)),
        (None, None) => (PATH.to_owned(), "All exercises →".to_owned()),
    };
    let mut texts = vec![
        ("lesson".to_owned(), links.text_with_code(&exercise.lesson)),
        (
            "next".to_owned(),
            html! { <a class="action filled" href={links.to(&path)} data-control="next-exercise">{ words }</a> },
        ),
        ("api".to_owned(), node_api::reference(links, "h3")),
    ];
    texts.extend(
        exercise
            .hints
            .iter()
            .enumerate()
            .map(|(index, hint)| (format!("hint-{index}"), links.text_with_code(hint))),
    );
    texts.extend(
        exercise
            .tests
            .iter()
            .enumerate()
            .map(|(index, test)| (format!("test-{index}"), links.text_with_code(&test.says))),
    );
    texts.into_iter().map(|(name, text)| html! { <template data-text={name}>{ text }</template> }).collect()
}
