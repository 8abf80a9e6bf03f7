//! The page for teachers: lesson plans, their own lessons, assignments, grading, embedding, offline use and the manual.

use netsplit_content::course::Lesson;
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::lesson::{chapters_of, present};
use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::manual;
use crate::widgets::Links;
use crate::widgets::footer::footer;

pub(super) fn page(content: &Content) -> Page {
    let description = "Lesson plans for the projector, assignments that the simulator grades, and scenes to embed in slides. \
        It needs no accounts, and works offline.";
    let page = Page::new("teach/", "Teach distributed systems with Netsplit", description);
    let links = Links::new(content, &page);
    let action =
        |path: &str, label: &'static str| html! { <a class="action" href={links.to(path)}>{ label }</a> };
    let scene = content.book.cards().next().map(|one| one.path() + "#embed").unwrap_or_default();
    let parts = [
        (
            "lessons",
            "Lesson plans",
            html! {
                <>
                    <p>{ "A lesson takes about 20 minutes, and one question about five. Advance with a clicker or Page Down. The notes have the answers, common mistakes, and exercises for a 90-minute class." }</p>
                    <ol class="lesson-rows">{ for content.lessons.iter().map(|lesson| row(&links, lesson)) }</ol>
                </>
            },
        ),
        (
            "my-lessons",
            "My slides",
            html! {
                <>
                    <p>{ "Build your own lesson from scenes, glossary terms and lab runs, and add a question to each slide. Your lessons stay in this browser, and you can share each one as a link." }</p>
                    { action("lab/#/open/lessons", "Open my lessons") }
                </>
            },
        ),
        (
            "assignments",
            "Assignments",
            html! {
                <>
                    <p>{ "Students redesign a cluster until it meets your goals, break a flawed protocol in a puzzle, or write their own protocol in an exercise. They see their results as they work." }</p>
                    <ol class="numbered">
                        <li>{ "Choose goals from a list, choose a puzzle or an exercise, or open a design challenge and select “Set as homework”." }</li>
                        <li>{ "Post the assignment’s link on your course site, and keep it for grading." }</li>
                        <li>{ "Each student submits a token there, which holds their solution and their explanation." }</li>
                    </ol>
                    <p class="actions">{ action("lab/#/open/assignment", "Create an assignment") }{ action("lab/#/open/puzzle", "Assign a puzzle") }{ action("lab/#/open/exercise", "Assign an exercise") }{ action("challenges/", "Choose a challenge") }</p>
                </>
            },
        ),
        (
            "grading",
            "Grading",
            html! {
                <>
                    <p>{ "Open the export from Moodle, Canvas, Google Forms or Microsoft Forms. Netsplit reruns each solution, accounts for every student, and gives you a file that Moodle or Canvas imports. Nothing is uploaded." }</p>
                    { action("lab/#/open/grading", "Grade submissions") }
                </>
            },
        ),
        (
            "embedding",
            "Embedding",
            html! {
                <>
                    <p>{ "Any scene or lab run works inside your slides, course page or blog. Choose “Embed” below a scene, or “Share” in the lab." }</p>
                    { action(&scene, "See an embed code") }
                </>
            },
        ),
        (
            "offline",
            "Offline",
            html! {
                <>
                    <p>{ "You don’t have to depend on the lecture hall’s Wi-Fi. Download Netsplit as one file, save it in this browser, or install it as an app. Each includes every scene and the lab." }</p>
                    <p>{ "With a saved copy, frames in your slides still need a network, and Safari deletes the copy after a week without use. For a lecture, bring the single file." }</p>
                    { action("offline.html", "Use Netsplit offline") }
                </>
            },
        ),
        (
            "accessibility",
            "Accessibility",
            html! {
                <>
                    <p>{ "Each chapter’s main path aims to meet WCAG 2.2 AA. It works by keyboard, captions and results are announced to screen readers, and the picture in each quiz question is also given in words." }</p>
                    <p>{ "We test this automatically, but haven’t tried a real screen reader. Animations and some charts are only summarised, so try an activity with your student before you grade it." }</p>
                </>
            },
        ),
        ("manual", manual::TITLE, manual_part(&links)),
    ];
    let body = html! {
        <>
            <div class="column with-sidebar">
                <nav class="sidebar" aria-label="On this page">
                    <b>{ "Teach" }</b>
                    <ol>{ for parts.iter().map(|(id, name, _)| html! { <li><a href={format!("#{id}")}>{ *name }</a></li> }) }</ol>
                </nav>
                <main>
                    <h1>{ "Teach with Netsplit" }</h1>
                    <p class="intro">{ "You ask, the class predicts, and a simulation gives the answer. All you need is a projector. Students need no account." }</p>
                    { for parts.into_iter().map(|(id, name, text)| html! { <section class="part" {id}><h2>{ name }</h2>{ text }</section> }) }
                </main>
            </div>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Teach), body, ..page }
}

fn manual_part(links: &Links<'_>) -> Html {
    html! {
        <>
            <p>{ "The manual explains how to teach a class, create and grade assignments, and host your own copy. It also shows your students how to use the lab." }</p>
            <a class="action" href={links.to(manual::PATH)}>{ "Read the manual" }</a>
        </>
    }
}

fn row(links: &Links<'_>, lesson: &Lesson) -> Html {
    let [short, usual, _] = present(links, lesson);
    html! {
        <li>
            <div><b>{ lesson.title.clone() }</b>{ " " }<small>{ chapters_of(links.content, lesson) }</small><p>{ lesson.summary.clone() }</p></div>
            <p>
                <a href={links.to(&lesson_path(lesson))} aria-label={format!("Notes for {}", lesson.title)}>{ "Notes" }</a>
                <a href={short}>{ "One question" }</a>
                <a class="action" href={usual}>{ "Present" }</a>
            </p>
        </li>
    }
}
