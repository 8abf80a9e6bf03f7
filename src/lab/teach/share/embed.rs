//! Embeds a run or a guided scene in another site's page: the HTML snippet, and the link back to Netsplit.

use netsplit_content::Scene;
use netsplit_content::catalogue::embed::EMBED_QUERY;

use super::{Share, texts};
use crate::design::setup::headline::note;
use crate::state::downloads::Needs;
use crate::state::page::Page;
use crate::state::page::host;
use crate::state::page::panels::Panel;
use crate::state::page::route::{Embedded, Route};
use crate::state::page::suffix::{BEFORE, FULL, PIN, REQUEST, STEP};
use crate::state::run::Run;
use crate::state::views::Kind;
use crate::state::workspace::Workspace;

pub use netsplit_content::catalogue::embed::Host;

/// The embedding options that the user has chosen on the card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Embed {
    pub host: Host,
    pub view: Embedded,
}

impl Embed {
    /// A diagram that has taken the map's place in the lab does so in the embed too.
    pub(super) fn of_open_view(page: &Page) -> Self {
        let is_diagram = page.is_open(Panel::SPACE_TIME) && page.view.get(FULL).is_some();
        Self { view: if is_diagram { Embedded::Diagram } else { Embedded::Map }, ..Self::default() }
    }

    /// A warning if the embed won't show the view that is open in the lab.
    pub fn omission(self, page: &Page) -> Option<&'static str> {
        let has = |name| page.view.get(name).is_some();
        match page.panel.filter(|_| page.has_tools()) {
            _ if has(REQUEST) => Some(texts::EMBED_OMITS_REQUEST),
            Some(Panel::SPACE_TIME) => (self.view != Embedded::Diagram).then_some(texts::EMBED_OMITS_DIAGRAM),
            Some(Panel::ALL_MODES) => Some(texts::EMBED_OMITS_MODES),
            panel => panel.filter(|panel| Panel::LINKED.contains(panel)).map(|_| texts::EMBED_OMITS_PANEL),
        }
    }

    /// Chooses a view, or goes back to the plain map if it was already chosen.
    pub fn toggle(&mut self, view: Embedded) {
        self.view = if self.view == view { Embedded::Map } else { view };
    }
}

impl Share {
    pub fn choose_embed(&mut self, change: impl FnOnce(&mut Embed)) {
        if let Some(card) = &mut self.card {
            change(&mut card.embed);
        }
    }

    /// `scene` is the guided scene on screen, if any. `None` for a comparison, and for a run without a whole link.
    /// If the run `has_recovery`, the map opens at its first step, because the last frame would look uneventful. But
    /// the steps would take the place of a table of two designs.
    pub fn snippet(
        &self,
        run: &Run,
        page: &Page,
        scene: Option<&Scene>,
        has_recovery: bool,
    ) -> Option<String> {
        let (card, base) = (self.card.as_ref().filter(|_| !super::is_incomplete(&page.base))?, &page.base);
        let (address, title) = match scene {
            Some(scene) => {
                let page = base.split('?').next().unwrap_or_default();
                let route = Route::Chapter { number: 1, slug: Some(scene.slug.clone()) };
                (format!("{page}{EMBED_QUERY}{}", route.print()), &scene.title)
            }
            None => {
                let route = Route::Embed(card.run.clone()?, card.embed.view);
                let scenario = run.session.scenario();
                let mut view = page.view.for_embed();
                let has_subject = view.get(STEP).or(view.get(BEFORE)).is_some()
                    || Kind::in_link(&view).any(|kind| kind.traits().is_timeless);
                if has_recovery && card.embed.view == Embedded::Map && !has_subject {
                    view.add(STEP, &1);
                }
                let suffix = view.after(&Needs::of_run(scenario).link_suffix());
                (format!("{base}{}{suffix}", route.print()), &scenario.title)
            }
        };
        Some(card.embed.host.snippet(&address, if title.is_empty() { texts::UNTITLED } else { title }))
    }
}

/// The text below an embedded run's title: the caption of the last bookmark that the run has reached, or else its note.
pub fn caption(run: &Run) -> &str {
    let (scenario, now) = (run.session.scenario(), run.session.seek_target());
    scenario
        .bookmarks
        .iter()
        .rfind(|bookmark| bookmark.at <= now)
        .map_or(note(run), |bookmark| &bookmark.caption)
}

/// The address of the whole page, if this is an embed. A scene's page has its own link.
pub fn whole_page(workspace: &Workspace) -> Option<String> {
    let page = &workspace.page;
    let route = match &page.route {
        // The pinned slider may have changed the run.
        Route::Embed(..) if page.view.get(PIN).is_some() => &workspace.own_route().ok()?,
        Route::Embed(code, _) => &Route::Run(code.clone()),
        route => route,
    };
    // The lab opens with the embed's view. Its steps may have moved the playhead away from the address's moment.
    let suffix = if matches!(page.hosting.host, host::Host::Embed) {
        let kinds = Kind::ALL.into_iter().map(Kind::traits).filter(|traits| !traits.has_steps);
        page.view.only(&kinds.flat_map(|traits| traits.parts).copied().collect::<Vec<_>>()).after("")
    } else {
        String::new()
    };
    (page.is_embedded() && !page.hosting.is_part)
        .then(|| format!("{}{}{suffix}", page.base.trim_end_matches(EMBED_QUERY), route.print()))
}
