//! The parts that several pages use. `static/scripts/site/progress.js` fills in those that show the reader's progress.

pub(crate) mod footer;
pub(crate) mod practice_nav;

pub(crate) use netsplit_content::catalogue::count;
use netsplit_content::chapters::{Chapter, Placed};
pub(crate) use netsplit_content::scene::display_name as capitalised;
use netsplit_content::terms;
use yew::prelude::*;

use crate::content::Content;
use crate::covers;
use crate::document::Page;

/// Makes links from one page.
pub(crate) struct Links<'a> {
    pub(crate) content: &'a Content,
    pub(crate) root: String,
}

impl<'a> Links<'a> {
    pub(crate) fn new(content: &'a Content, page: &Page) -> Self {
        Self { content, root: page.root() }
    }

    /// The address of a path in the site. URLs stay as they are.
    pub(crate) fn to(&self, path: &str) -> String {
        match format!("{}{path}", self.root) {
            _ if path.starts_with("https://")
                || path.starts_with("http://")
                || path.starts_with("mailto:") =>
            {
                path.to_owned()
            }
            address if address.is_empty() => "./".to_owned(),
            address => address,
        }
    }

    /// A text whose words in brackets are links.
    pub(crate) fn text(&self, text: &str) -> Html {
        let piece = |(words, address): (&str, Option<String>)| match address {
            Some(address) => {
                html! { <a class="word" href={self.to(&self.content.resolve(&address))}>{ words.to_owned() }</a> }
            }
            None => html! { { words.to_owned() } },
        };
        terms::linked(text).into_iter().map(piece).collect()
    }

    /// Like [`Self::text`], with code between backticks.
    pub(crate) fn text_with_code(&self, text: &str) -> Html {
        let piece = |(index, piece): (usize, &str)| {
            if index % 2 == 0 {
                self.text(piece)
            } else {
                html! { <code translate="no">{ piece.to_owned() }</code> }
            }
        };
        text.split('`').enumerate().map(piece).collect()
    }

    /// A scene's or level's cover. The text beside it says what it shows.
    pub(crate) fn cover(&self, scene: &str) -> Html {
        html! { <img class="cover" src={self.to(&covers::path(scene))} alt="" width="256" height="100" loading="lazy" /> }
    }

    /// A list of links with arrows.
    pub(crate) fn list<P: AsRef<str>, W: Into<String>>(
        &self,
        links: impl IntoIterator<Item = (P, W)>,
    ) -> Html {
        let item =
            |(path, words): (P, W)| html! { <li><a href={self.to(path.as_ref())}>{ words.into() }</a></li> };
        html! { <ul class="link-list">{ for links.into_iter().map(item) }</ul> }
    }
}

/// The scene that stands for a chapter.
pub(crate) fn chapter_cover<'a>(content: &'a Content, chapter: &'a Chapter) -> &'a str {
    let first = || chapter.cards().next().map_or(content.book.start.scene.slug.as_str(), |one| one.id());
    if chapter.cover.is_empty() { first() } else { &chapter.cover }
}

/// The scenes that count as having done a card, with its main part first.
pub(crate) fn ids(one: &Placed<'_>) -> String {
    let deeper = one.card.deeper.iter().map(|deeper| deeper.scene.slug.as_str());
    [one.id()]
        .into_iter()
        .chain(deeper)
        .chain(one.card.replaces.iter().map(String::as_str))
        .collect::<Vec<_>>()
        .join("|")
}

/// How many of some activities are done, as words and a bar. Without JavaScript, it shows how many there are.
pub(crate) fn tally_of(ids: &[String], noun: &str) -> Html {
    html! {
        <span class="tally" data-tally={ids.join(" ")}>
            <span>{ count(ids.len(), noun) }</span><progress max={ids.len().to_string()} value="0" aria-hidden="true"></progress>
        </span>
    }
}

/// A link out of the site.
pub(crate) fn external(url: &str, words: &str) -> Html {
    let is_url = url.starts_with("https://") || url.starts_with("http://");
    html! { if is_url { <a class="external" href={url.to_owned()}>{ format!("{words}\u{a0}↗") }</a> } }
}
