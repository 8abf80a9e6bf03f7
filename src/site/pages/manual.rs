//! The manual's index and pages, with their sections in the sidebar.

use yew::prelude::*;

use super::{forward, offline};
use crate::document::{Page, RenderedPage, to_text};
use crate::manual::{Article, Destinations, Manual, PATH, Section, TITLE};
use crate::widgets::footer::footer;

/// `others` are the site's other pages, which the manual may name.
pub(crate) fn pages(manual: &Manual, others: &[RenderedPage]) -> Result<Vec<RenderedPage>, String> {
    let linkable = others.iter().filter(|page| page.is_listed() || page.path == offline::PATH);
    let destinations = Destinations { manual, pages: linkable.map(|page| page.path.clone()).collect() };
    let articles =
        manual.articles.iter().map(|article| Ok(page(manual, article, article.html(&destinations)?)));
    let forwards = manual.former_pages().map(|(path, home)| {
        Ok(forward::page(
            &format!("{path}index.html"),
            "This page has moved",
            &home,
            &manual.moved_from(&path),
        ))
    });
    articles.chain(forwards).map(|page| page.map(|page| page.render(to_text))).collect()
}

fn page(manual: &Manual, article: &Article, text: String) -> Page {
    // Some articles have the same title as the page that they describe.
    let suffix = if article.is_index() { "" } else { " · Netsplit manual" };
    let mut page = Page::new(&article.path, format!("{}{suffix}", article.title()), article.summary());
    page.styles.push("manual.css".to_owned());
    let root = page.root();
    let sections: Vec<&Section> = article.sections().iter().filter(|one| one.is_top_level()).collect();
    let entry = |one: &&Section| html! { <li><a href={format!("#{}", one.anchor)}>{ short_name(&one.heading) }</a></li> };
    // `static/scripts/site/forward.js` follows the link that matches the fragment.
    let forward = |(fragment, address): (String, String)| {
        html! { <a href={format!("{root}{address}")} data-old={fragment} hidden=true></a> }
    };
    let moved: Html = manual.moved_from(&article.path).into_iter().map(forward).collect();
    let body = html! {
        <>
            <div class={classes!("column", "with-sidebar", "manual", article.is_index().then_some("manual-index"))}>
                <nav class="sidebar" aria-label={TITLE}>
                    <b>if article.is_index() { { TITLE } } else { <a href={format!("{root}{PATH}")}>{ TITLE }</a> }</b>
                    if !sections.is_empty() { <ol aria-label="On this page">{ for sections.iter().map(entry) }</ol> }
                </nav>
                <main>{ Html::from_html_unchecked(text.into()) }</main>
            </div>
            { moved }
            { footer(&root) }
        </>
    };
    Page { body, ..page }
}

/// “Raft” for “Raft: name = "raft"”.
fn short_name(heading: &str) -> String {
    heading.split_once(": ").map_or(heading, |(name, _)| name).to_owned()
}
