//! A lesson plan's page: the links that present it, the teacher's notes, and the exercises.

use netsplit_content::course::{Lesson, Question};
use netsplit_content::terms::See;
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::widgets::Links;
use crate::widgets::footer::footer;

pub(super) fn page(content: &Content, lesson: &Lesson) -> Page {
    let page =
        Page::new(lesson_path(lesson), format!("{}: lesson plan", lesson.title), lesson.summary.clone());
    let links = Links::new(content, &page);
    let [short, usual, whole] = present(&links, lesson);
    let exercise = |(ask, solution): &(String, String)| {
        html! { <li>{ ask.clone() }<details><summary>{ "Solution" }</summary><p>{ solution.clone() }</p></details></li> }
    };
    let examples: Vec<_> =
        content.examples.iter().filter(|example| example.lessons.contains(&lesson.id)).collect();
    let body = html! {
        <>
            <main class="column narrow prose">
                <p class="eyebrow"><a href={links.to("teach/")}>{ "Teach" }</a>{ " › Lesson plan" }</p>
                <h1>{ lesson.title.clone() }</h1>
                <p class="intro">{ lesson.summary.clone() }</p>
                <p class="actions">
                    <a class="action filled" href={usual} data-old="#1">{ "Present the lesson (20 min)" }</a>
                    <a class="action" href={short}>{ "Present one question (5 min)" }</a>
                </p>
                { for lesson.questions.iter().zip(1..).map(|(question, number)| notes(&links, question, number)) }
                if !examples.is_empty() {
                    <h2>{ "Live demonstrations in the lab" }</h2>
                    { links.list(examples.iter().map(|example| (example.lab_path(), example.summary()))) }
                }
                if !lesson.see.is_empty() {
                    <h2>{ "More to show in a 90-minute class" }</h2>
                    { links.list(lesson.see.iter().map(|see| (content.path_of(see), see.say.clone()))) }
                    <p><a class="action" href={whole}>{ "Present the lesson and all of these" }</a></p>
                }
                if !lesson.exercises.is_empty() { <h2 id="exercises">{ "Exercises" }</h2><ol class="numbered">{ for lesson.exercises.iter().map(exercise) }</ol> }
            </main>
            { footer(&links.root) }
        </>
    };
    let scenes = lesson.questions.iter().flat_map(|question| question.before.iter().chain(&question.after));
    Page {
        area: Some(Area::Teach),
        cover: scenes.chain(&lesson.see).find_map(See::scene).map(str::to_owned),
        body,
        ..page
    }
}

fn notes(links: &Links<'_>, question: &Question, number: usize) -> Html {
    let scene = |when: &'static str, see: &See| {
        html! { <p><i>{ when }</i>{ " " }<a href={links.to(&links.content.path_of(see))}>{ see.say.clone() }</a></p> }
    };
    let answers = question.slide.answers.iter().filter(|answer| !answer.is_empty());
    html! {
        <section>
            <h2>{ format!("{number}. {}", question.slide.title) }</h2>
            { for question.before.iter().map(|see| scene("Scene before this question:", see)) }
            if !question.given.is_empty() { <p>{ question.given.clone() }</p> }
            <p>{ question.slide.question.clone() }</p>
            <ol class="numbered">{ for answers.map(|answer| html! { <li>{ answer.clone() }</li> }) }</ol>
            <details>
                <summary>{ "Answer and notes" }</summary>
                <p><b>{ format!("{}.", question.answer) }</b>{ " " }{ question.explanation.clone() }</p>
                <p><i>{ "A common mistake:" }</i>{ " " }{ question.common_mistake.clone() }</p>
            </details>
            { for question.after.iter().map(|see| scene("Scene after this question:", see)) }
        </section>
    }
}

/// The addresses of [`Lesson::presentations`].
pub(super) fn present(links: &Links<'_>, lesson: &Lesson) -> [String; 3] {
    lesson.presentations().map(|code| links.to(&format!("lab/#/present/{code}")))
}

/// Such as “Chapters 2, 3”.
pub(super) fn chapters_of(content: &Content, lesson: &Lesson) -> String {
    let chapters = content.book.chapters.iter().filter(|chapter| chapter.lessons.contains(&lesson.id));
    match &chapters.map(|chapter| chapter.number.to_string()).collect::<Vec<_>>()[..] {
        [] => String::new(),
        [one] => format!("Chapter {one}"),
        several => format!("Chapters {}", several.join(", ")),
    }
}
