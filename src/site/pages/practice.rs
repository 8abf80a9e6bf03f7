//! The practice page: the place where `src/learning/practice-page` asks its questions, the list of topics, and the written exercises.

use std::collections::BTreeSet;

use netsplit_content::chapters::Chapter;
use netsplit_content::course::Lesson;
use netsplit_content::player::bundle::COURSE;
use netsplit_practice::address::{MIXED, SECTIONS};
use netsplit_practice::{KINDS, Kind, scenes_of_quiz};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::widgets::footer::footer;
use crate::widgets::practice_nav::practice_nav;
use crate::widgets::{Links, count};

pub(super) fn page(content: &Content) -> Page {
    let description = "Practise for a distributed systems exam with endless fresh questions, or share and print a quiz. A simulator checks every answer.";
    let page = with_app(Page::new("practice/", "Practice questions and quizzes", description));
    let links = Links::new(content, &page);
    let [topics, exercises] = SECTIONS;
    let chapters =
        content.book.chapters.iter().filter(|chapter| Kind::of_chapter(chapter.number).next().is_some());
    let lessons = content.lessons.iter().filter(|lesson| !lesson.exercises.is_empty());
    let body = html! {
        <>
            <main class="column practice">
                <div class="practice-title"><div class="title"><h1><b>{ "Practice" }</b></h1></div>{ practice_nav(&links, &page.path) }</div>
                <noscript><p>{ "The questions are generated in your browser, so they need JavaScript. The written exercises don’t." }</p></noscript>
                { app(&links, None, KINDS.iter().flat_map(Kind::scenes)) }
                <section id={topics} class="part">
                    <h2>{ "Topics" }</h2>
                    <p class="note">{ "Each question is generated at random, and the simulator or a checker supplies its answer. Topics that you miss come back more often. This browser keeps your last ten results for each topic." }</p>
                    <p>{ target(MIXED) }<a class="action" href={format!("#{MIXED}")}>{ "Practise all topics" }</a></p>
                    <div class="topic-groups">{ for chapters.map(|chapter| group(&links, chapter)) }</div>
                </section>
                <section id={exercises} class="part">
                    <h2>{ "Written exercises" }</h2>
                    <p class="note">{ "Each lesson plan ends with exercises in the style of an exam, and their solutions." }</p>
                    <ul class="link-list">{ for lessons.map(|lesson| exercises_of(&links, lesson)) }</ul>
                </section>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Practice), body, ..page }
}

/// Adds the styles and the program that the questions need.
pub(super) fn with_app(mut page: Page) -> Page {
    page.styles.push("practice.css".to_owned());
    Page { module: Some(COURSE.module), ..page }
}

/// The quiz on one chapter, for a page that was made [`with_app`].
pub(super) fn quiz_app(links: &Links<'_>, chapter: &Chapter) -> Html {
    html! {
        <div class="practice">
            <noscript><p>{ "The questions are generated in your browser, so they need JavaScript." }</p></noscript>
            { app(links, Some(chapter), scenes_of_quiz(chapter.number)) }
        </div>
    }
}

/// The program doesn't contain the book, so the page lists the name and the address of each scene that a question links to.
fn app(links: &Links<'_>, chapter: Option<&Chapter>, scenes: impl IntoIterator<Item = &'static str>) -> Html {
    let entry = |id: &'static str| {
        let one = links.content.book.card(id)?;
        Some(
            html! { <span data-review-scene={id} data-path={links.to(&one.path())}>{ one.card.term.clone() }</span> },
        )
    };
    html! {
        <>
            <div hidden=true>{ for BTreeSet::from_iter(scenes).into_iter().filter_map(entry) }</div>
            <div id="practice" data-quiz-chapter={chapter.map(|chapter| chapter.number.to_string())}>
                <p id="boot-status" class="note">{ "Loading the first question…" }</p>
            </div>
        </>
    }
}

/// With JavaScript, the style sheet moves it to the top, so that a link to a topic shows the question and not the list.
fn target(id: &str) -> Html {
    html! { <span class="topic-target" id={id.to_owned()}></span> }
}

/// A kind is listed under each of its chapters, but has its id and its score only under the first.
fn group(links: &Links<'_>, chapter: &Chapter) -> Html {
    let id = format!("chapter-{}", chapter.number);
    let item = |kind: &Kind| {
        let is_first = kind.chapters().min() == Some(chapter.number);
        html! {
            <li>
                if is_first { { target(kind.id) } }
                <a href={format!("#{}", kind.id)}>{ kind.title }</a>
                <small>{ "Review: " }{ links.text(&format!("[{}]", kind.term)) }</small>
                if is_first { <small data-topic-score={kind.id}></small> }
            </li>
        }
    };
    html! {
        <div>
            <h3>{ target(&id) }<a href={format!("#{id}")}>{ format!("Chapter {}: {}", chapter.number, chapter.title) }</a></h3>
            <ul>{ for Kind::of_chapter(chapter.number).map(item) }</ul>
        </div>
    }
}

fn exercises_of(links: &Links<'_>, lesson: &Lesson) -> Html {
    let href = links.to(&format!("{}#exercises", lesson_path(lesson)));
    html! { <li><a {href}>{ lesson.title.clone() }<small>{ count(lesson.exercises.len(), "exercise") }</small></a></li> }
}
