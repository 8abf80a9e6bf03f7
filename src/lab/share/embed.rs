//! The run or the guided run in the frame of another page: its snippet, and its way back to Netsplit.

use netsplit_scenes::catalogue::embed::EMBED_QUERY;
pub use netsplit_scenes::catalogue::embed::Host;

use crate::page::route::Route;
use crate::shell::{Lab, Page};
use crate::texts;

/// What a person has chosen on the card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Embed {
    pub host: Host,
    pub shows_clients: bool,
}

impl Lab {
    pub fn choose_embed(&mut self, change: impl FnOnce(&mut Embed)) {
        if let Some(card) = &mut self.share {
            change(&mut card.embed);
        }
    }

    /// For the open card; `None` for a comparison, and for a run without a link.
    pub fn snippet(&self) -> Option<String> {
        let (card, Page { base, route, .. }) = (self.share.as_ref()?, &self.page);
        let (address, title) = match self.chapter.open().filter(|_| route.is_chapter()) {
            Some((scene, _)) => {
                let page = base.split('?').next().unwrap_or_default();
                let route = Route::Chapter { number: 1, slug: Some(scene.slug.clone()) };
                (format!("{page}{EMBED_QUERY}{}", route.print()), &scene.title)
            }
            None => {
                let route = Route::Embed(card.run.clone()?, card.embed.shows_clients);
                (format!("{base}{}", route.print()), &self.run.session.scenario().title)
            }
        };
        Some(card.embed.host.snippet(&address, if title.is_empty() { texts::UNTITLED } else { title }))
    }

    /// Whether the page is an embed: a run, or a guided run.
    pub fn is_framed(&self) -> bool {
        self.page.route.is_embed() || self.page.base.ends_with(EMBED_QUERY)
    }

    /// The address of the whole page, if this is an embed.
    pub fn whole_page(&self) -> Option<String> {
        let route = match &self.page.route {
            Route::Embed(code, _) => &Route::Run(code.clone()),
            route => route,
        };
        self.is_framed().then(|| format!("{}{}", self.page.base.trim_end_matches(EMBED_QUERY), route.print()))
    }
}
