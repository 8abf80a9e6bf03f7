//! The list of the exercises, and each chapter's part of it.

use netsplit_content::chapters::Chapter;
use netsplit_exercises::{Exercise, address};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;
use crate::exercises::{API_PATH, PATH, SUMMARY, TITLE, progress_id};
use crate::widgets::footer::footer;
use crate::widgets::practice_nav::practice_nav;
use crate::widgets::{Links, tally_of};

pub(super) const HEADING: &str = "Write it yourself";
pub(super) const ANCHOR: &str = "write-it-yourself";

pub(super) fn page(content: &Content) -> Page {
    let page = Page::new(PATH, TITLE, SUMMARY);
    let links = Links::new(content, &page);
    let body = html! {
        <>
            <main class="column">
                { practice_nav(&links, PATH) }
                <div class="lead">
                    <div>
                        <h1>{ TITLE }</h1>
                        <p>
                            { "Each exercise gives you a few lines of JavaScript that work until something fails. The tests then crash nodes and lose messages, " }
                            { "and show you the failing run as a diagram whose arrows point at your lines. Any design that keeps the guarantee passes." }
                        </p>
                    </div>
                    { tally(content.exercises.iter()) }
                </div>
                <h2>{ "Exercises" }</h2>
                <p class="note">{ "They get harder as you go, but you can start anywhere. Your drafts are saved in this browser." }</p>
                <p class="note">
                    { super::progress::MAY_BE_DELETED }{ " To be safe, " }
                    <a href={links.to("progress/")}>{ "download a backup" }</a>{ "." }
                </p>
                <ol class="exercise-cards">{ for content.exercises.iter().map(|one| card(&links, one)) }</ol>
                { links.list([(API_PATH, "Read the Node API"), ("progress/", "Move your progress to another browser")]) }
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Practice), body, ..page }
}

fn listed_in<'a>(content: &'a Content, chapter: &'a Chapter) -> impl Iterator<Item = &'a Exercise> {
    content.exercises.iter().filter(|one| one.chapters.contains(&chapter.number))
}

fn tally<'a>(exercises: impl Iterator<Item = &'a Exercise>) -> Html {
    tally_of(&exercises.map(progress_id).collect::<Vec<_>>(), "exercise")
}

pub(super) fn of_chapter(links: &Links<'_>, chapter: &Chapter) -> Html {
    html! {
        if listed_in(links.content, chapter).next().is_some() {
            <section class="part" id={ANCHOR}>
                <div class="part-heading"><h2>{ HEADING }</h2><a href={links.to(PATH)}>{ "All exercises" }</a></div>
                <p>{ SUMMARY }</p>
                <ol class="exercise-cards">{ for listed_in(links.content, chapter).map(|one| card(links, one)) }</ol>
            </section>
        }
    }
}

/// The line at the end of a chapter's main path.
pub(super) fn invitation(links: &Links<'_>, chapter: &Chapter) -> Html {
    html! {
        if let Some(first) = listed_in(links.content, chapter).next() {
            <p class="note optional-exercise">
                { "If you like to program, try the optional exercise " }
                <a href={links.to(&address::page(&first.id))}>{ first.title.clone() }</a>{ "." }
            </p>
        }
    }
}

pub(super) fn sidebar_entry(content: &Content, chapter: &Chapter) -> Html {
    html! {
        if listed_in(content, chapter).next().is_some() {
            <li><a href={format!("#{ANCHOR}")}>{ HEADING }</a></li>
        }
    }
}

fn card(links: &Links<'_>, exercise: &Exercise) -> Html {
    let chapters: Vec<String> = exercise.chapters.iter().map(u32::to_string).collect();
    html! {
        <li><a href={links.to(&address::page(&exercise.id))} data-done={progress_id(exercise)}>
            <h3>{ format!("{}. {}", exercise.number, exercise.title) }</h3>
            <span class="tick"><span>{ "Solved" }</span></span>
            <p>{ exercise.question.clone() }</p>
            if !chapters.is_empty() {
                <p class="note">{ format!("Chapter{} {}", if chapters.len() > 1 { "s" } else { "" }, chapters.join(" and ")) }</p>
            }
        </a></li>
    }
}
