//! The glossary's list of terms, and a page for each term.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_content::Scene;
use netsplit_content::catalogue::cover::{Illustration, illustration};
use netsplit_content::chapters::Placed;
use netsplit_content::scene::Stage;
use netsplit_content::search::UNLIKE;
use netsplit_content::terms::{See, Term, plain, slug};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::{Content, lesson_path, term_path};
use crate::document::{Page, to_text};
use crate::examples::Example;
use crate::examples::figure::Figure;
use crate::widgets::footer::footer;
use crate::widgets::{Links, capitalised};

pub(super) fn index(content: &Content) -> Page {
    let description = format!(
        "{} terms of distributed systems, each with a short definition and a simulation that shows it.",
        content.terms.len()
    );
    let page = Page::new("glossary/", "Glossary of distributed systems", description.clone());
    let links = Links::new(content, &page);
    let topics = || content.terms.chunk_by(|a, b| a.topic == b.topic);
    let entry = |term: &Term| {
        html! {
            <li>
                <a href={links.to(&term_path(term))} data-names={names(content, term)}>{ capitalised(&term.name) }</a>
                { " " }<span>{ term.says.clone() }</span>
            </li>
        }
    };
    let topic = |terms: &[Term]| {
        html! { <section class="part" id={slug(&terms[0].topic)}><h2>{ terms[0].topic.clone() }</h2><ul class="term-list">{ for terms.iter().map(entry) }</ul></section> }
    };
    let body = html! {
        <>
            <div class="column with-sidebar">
                <nav class="sidebar" aria-label="Topics">
                    <b>{ "Glossary" }</b>
                    <ol>{ for topics().map(|terms| html! { <li><a href={format!("#{}", slug(&terms[0].topic))}>{ terms[0].topic.clone() }</a></li> }) }</ol>
                </nav>
                <main>
                    <h1>{ "Glossary" }</h1>
                    <p class="intro">{ description }{ " The search also understands questions." }</p>
                    { for topics().map(topic) }
                </main>
            </div>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Glossary), body, ..page }
}

/// The names that lead to a term in `glossary/#/term/NAME`, without a plural's `s`.
fn names(content: &Content, term: &Term) -> String {
    let all = [&term.name].into_iter().chain(&term.also).chain(&term.typed).chain(&term.related);
    let own = all.filter(|name| content.term_called(name).is_some_and(|found| found.slug == term.slug));
    let slugs: BTreeSet<String> = own.map(|name| slug(name).trim_end_matches('s').to_owned()).collect();
    Vec::from_iter(slugs).join(" ")
}

pub(super) fn term(content: &Content, term: &Term) -> Page {
    let name = capitalised(&term.name);
    let mut page = Page::new(term_path(term), format!("{name}: definition and example"), term.says.clone());
    let links = Links::new(content, &page);
    let cards: Vec<Placed<'_>> = content.book.cards().filter(|one| teaches(content, one, term)).collect();
    let scene = teaching_scene(content, term, &cards);
    let still = Figure::of_term(content, term);
    if still.is_none() && scene.is_some_and(|scene| scene.stage == Stage::Diagram) {
        page.styles.push("diagram.css".to_owned());
    }
    let place = |see: &See| {
        let label = if see.scene().is_some() { "Play the scene →" } else { "See it in the lab →" };
        html! { <p class="example"><span>{ see.say.clone() }</span><a class="action" href={links.to(&content.path_of(see))}>{ label }</a></p> }
    };
    let scene_path = scene.and_then(|scene| content.book.path_of_scene(&scene.slug));
    let other_places = term.see.iter().filter(|see| Some(content.path_of(see)) != scene_path);
    let appearance = |path: &str, kind: String, name: &str| html! { <a href={links.to(path)}><small>{ kind }</small><b>{ name.to_owned() }</b></a> };
    let mentions = |text: &str| format!("-{}-", slug(text)).contains(&format!("-{}-", term.slug));
    let scenes = cards
        .iter()
        .map(|one| appearance(&one.path(), format!("Scene, chapter {}", one.chapter.number), &one.card.term));
    let (to_try, others): (Vec<&Example>, Vec<&Example>) =
        content.examples.iter().partition(|example| example.terms.contains(&term.name));
    let invitation = |example: &Example| {
        let label = match (&example.answer, example.choice()) {
            (_, Some(_)) => "Compare the two →",
            (Some(_), None) => "See the answer →",
            (None, None) => "Try it in the lab →",
        };
        html! { <p class="example"><span>{ example.question() }</span><a class="action" href={links.to(&example.path())}>{ label }</a></p> }
    };
    let examples = others.into_iter().filter(|example| mentions(&example.title));
    let lessons =
        content.lessons.iter().filter(|lesson| mentions(&lesson.title) || mentions(&lesson.summary));
    let appearances: Vec<Html> = scenes
        .chain(examples.map(|example| appearance(&example.path(), "Example".to_owned(), example.question())))
        .chain(
            lessons.map(|lesson| appearance(&lesson_path(lesson), "Lesson plan".to_owned(), &lesson.title)),
        )
        .collect();
    let (list_path, list_name) = super::examples::link(content);
    let related = |name: &String| match content.term_called(name).filter(|other| other.slug != term.slug) {
        Some(other) => html! { <li><a href={links.to(&term_path(other))}>{ name.clone() }</a></li> },
        None => html! { <li><span>{ name.clone() }</span></li> },
    };
    let body = html! {
        <>
            <div class="column term">
                <main>
                    <p class="eyebrow">
                        <a href={links.to("glossary/")}>{ "Glossary" }</a>{ " › " }
                        <a href={links.to(&format!("glossary/#{}", slug(&term.topic)))}>{ term.topic.clone() }</a>
                    </p>
                    <h1>{ name }</h1>
                    if !term.also.is_empty() { <p class="note">{ format!("Also called: {}", term.also.join(", ")) }</p> }
                    <p class="intro">{ term.says.clone() }</p>
                    <div class="examples">
                        { still.as_ref().map(|still| example_figure(&links, still)) }
                        { scene.map(|scene| figure(&links, scene, still.is_none())) }
                        if leads_to_all_modes(term) {
                            <p class="example">
                                <span>{ "One table shows what each replication mode costs, with and without a partition." }</span>
                                <a class="action" href={links.to(ALL_MODES)}>{ "Compare all modes →" }</a>
                            </p>
                        }
                        { for other_places.map(place) }
                        { for to_try.into_iter().filter(|one| still.as_ref().is_none_or(|still| still.example.id != one.id)).map(invitation) }
                    </div>
                    <div class="prose">
                        if !term.unlike.is_empty() { <h2 id={UNLIKE}>{ "What is it confused with?" }</h2><p>{ links.text(&term.unlike) }</p> }
                        { for term.questions.iter().map(|one| html! { <><h2 id={slug(&one.ask)}>{ one.ask.clone() }</h2><p>{ links.text(&one.say) }</p></> }) }
                    </div>
                </main>
                <aside aria-label="Related pages">
                    if !appearances.is_empty() { <h2>{ "Where it appears" }</h2>{ appearances } }
                    if !term.related.is_empty() { <h2>{ "Related terms" }</h2><ul class="chips">{ for term.related.iter().map(related) }</ul> }
                    <p><a href={links.to("glossary/")}>{ format!("All {} terms", content.terms.len()) }</a></p>
                    <p><a href={links.to(&list_path)}>{ list_name }</a></p>
                </aside>
            </div>
            { footer(&links.root) }
        </>
    };
    let pictures = still.iter().map(Figure::file).collect();
    Page { area: Some(Area::Glossary), pictures, cover: scene.map(|scene| scene.slug.clone()), body, ..page }
}

pub(super) const ALL_MODES: &str = "lab/#/open/all-modes";

/// Whether the lab's table of all modes illustrates this term. The term's page and the scenes that name it link to the table.
pub(super) fn leads_to_all_modes(term: &Term) -> bool {
    term.slug == "pacelc"
}

/// The first scene in a term's `see`. Without one, a scene that names the term first. Any other scene would show something else.
fn teaching_scene<'a>(content: &'a Content, term: &Term, cards: &[Placed<'a>]) -> Option<&'a Scene> {
    let mut scenes = content.book.scenes.iter().map(|one| &one.scene);
    if let Some(id) = term.see.iter().find_map(See::scene) {
        // A card may have replaced the scene with that id.
        let card = content.book.card(id).map(|one| &one.card.main.scene);
        return card.or_else(|| scenes.find(|scene| scene.slug == id));
    }
    let mut naming = cards.iter().map(|one| &one.card.main.scene).chain(scenes);
    naming.find(|scene| content.terms_of(scene).next() == Some(term))
}

fn example_figure(links: &Links<'_>, figure: &Figure<'_>) -> Html {
    html! {
        <figure class="still">
            { figure.image(links) }
            <figcaption>
                <b>{ figure.example.question() }</b>
                <p>{ links.text_with_code(&figure.played.say) }</p>
                <a class="action filled" href={links.to(&figure.example.path())}>{ "See the answer →" }</a>
            </figcaption>
        </figure>
    }
}

/// A scene's picture and its takeaway, which lead to the scene. The keyboard and screen readers get only the caption's link.
fn figure(links: &Links<'_>, scene: &Scene, has_picture: bool) -> Html {
    let address = links.to(&links.content.book.path_of_scene(&scene.slug).unwrap_or_default());
    let picture = || {
        if scene.stage == Stage::Diagram {
            Html::from_html_unchecked(
                links.content.picture(scene, "illustration", || to_text(diagram(scene))).into(),
            )
        } else {
            links.cover(&scene.slug)
        }
    };
    let caption = plain(if scene.card.is_empty() { &scene.title } else { &scene.card });
    html! {
        <figure>
            if has_picture { <a class="picture" href={address.clone()} tabindex="-1" aria-hidden="true">{ picture() }</a> }
            <figcaption class="example"><span>{ caption }</span><a class={classes!("action", has_picture.then_some("filled"))} href={address}>{ "Play the scene →" }</a></figcaption>
        </figure>
    }
}

/// The SVG is part of the page, so that it follows the reader's theme. The style sheet shows one of the two layouts.
fn diagram(scene: &Scene) -> Html {
    let Illustration { result, wide, tall } = illustration(Rc::new(scene.clone()));
    html! {
        <>
            if let Some(result) = result {
                <p class="sd-outcome"><b class={result.tone.class()}>{ result.label }</b>{ " " }<span>{ result.text }</span></p>
            }
            <div class="wide">{ Html::from_html_unchecked(wide.into()) }</div>
            <div class="tall">{ Html::from_html_unchecked(tall.into()) }</div>
        </>
    }
}

/// Whether a card is named after a term, or names it among its own terms.
fn teaches(content: &Content, one: &Placed<'_>, term: &Term) -> bool {
    content.terms_of(&one.card.main.scene).chain(content.term_called(&one.card.term)).any(|own| own == term)
}
