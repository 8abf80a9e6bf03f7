//! The pages at the site's earlier addresses. `static/scripts/site/forward.js` follows the link that matches the fragment.

use netsplit_content::scene::Stage;
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;

pub(super) fn pages(content: &Content) -> [Page; 3] {
    let book = &content.book;
    let mut scenes = vec![(format!("#/scene/{}", book.start.scene.slug), String::new())];
    let mut guided = Vec::new();
    for one in book.cards() {
        // The last id is for presentations, which name a pasted address by it.
        let ids = [one.id().to_owned(), format!("book-{}-{}", one.chapter_in_path(), one.card.address)];
        scenes.extend(ids.iter().map(|id| (format!("#/scene/{id}"), one.path())));
        if one.card.deeper.is_some() {
            scenes.push((format!("#/scene/{}-deeper", ids[1]), one.deeper_path()));
        } else if !one.card.replaces.is_empty() {
            scenes.push((format!("#/scene/{}-deeper", ids[1]), one.path()));
        }
    }
    for (id, path) in book.moved_ids().filter_map(|id| Some((id, book.path_of_scene(id)?))) {
        scenes.push((format!("#/scene/{id}"), path.clone()));
        guided.push((format!("#/chapter/1/{id}"), path));
    }
    for scene in book.scenes.iter().map(|one| &one.scene).filter(|scene| scene.stage == Stage::Cluster) {
        guided.extend(
            book.path_of_scene(&scene.slug).map(|path| (format!("#/chapter/1/{}", scene.slug), path)),
        );
    }
    scenes.extend(guided.clone());
    [
        page("theatre.html", "The scenes have moved", "", &scenes),
        page("lab.html", "The lab has moved", "lab/", &guided),
        page("course.html", "The lesson plans have moved", "teach/", &[]),
    ]
}

pub(super) fn page(file: &str, title: &'static str, home: &str, fragments: &[(String, String)]) -> Page {
    let page = Page::new(file, title, "This address forwards to the page’s new one.");
    let address = |path: &str| match page.root() + path {
        address if address.is_empty() => "./".to_owned(),
        address => address,
    };
    let link = |(old, path): &(String, String)| html! { <a href={address(path)} data-old={old.clone()}></a> };
    let body = html! {
        <main class="column narrow prose">
            <h1>{ title }</h1>
            <p><a href={address(home)} data-home="">{ "Go to the new address" }</a></p>
            <div hidden=true>{ for fragments.iter().map(link) }</div>
        </main>
    };
    Page { body, ..page }
}
