//! The built-in content that can be added to a presentation: scenes, guided scenes and glossary terms.

use netsplit_content::scene::Stage;
use netsplit_content::scene::pack;
use netsplit_content::terms::{self, See};
use netsplit_sim::collections::sorting::InOrder;

use super::list::{Slide, shortened};

/// The files beside the page that [`offers`] reads.
pub const FILES: [&str; 2] = [crate::teach::guided::player::SCENES, "terms.txt"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shelf {
    Scenes,
    GuidedRuns,
    Terms,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub shelf: Shelf,
    /// The fragment, including `#`.
    pub address: String,
    pub title: String,
    /// The definition, if this is a term.
    says: String,
    see: See,
}

/// A file that failed to load contributes no offers.
pub fn offers(scenes: &str, terms: &str) -> Vec<Offer> {
    let scenes = pack::unpack(scenes, &[]).unwrap_or_default().into_iter().map(|scene| {
        let (shelf, path) = match scene.stage {
            Stage::Theatre | Stage::Diagram | Stage::Slider => (Shelf::Scenes, "#/scene/"),
            Stage::Cluster => (Shelf::GuidedRuns, "#/chapter/1/"),
        };
        let address = format!("{path}{}", scene.slug);
        let see = See { address: address.clone(), say: String::new() };
        Offer { shelf, address, title: scene.title, says: String::new(), see }
    });
    let mut terms = terms::unpack(terms).unwrap_or_default();
    terms.put_in_order_by_key(|term| term.slug.clone());
    let terms = terms.into_iter().filter_map(|term| {
        // A scene fills the whole slide, so only a run leaves room for the definition.
        let run = term.see.iter().position(|see| Slide::of_scene(&see.address, String::new()).is_none());
        let (address, see) = (format!("#/term/{}", term.slug), term.see.into_iter().nth(run.unwrap_or(0))?);
        Some(Offer { shelf: Shelf::Terms, address, title: term.name, says: term.says, see })
    });
    scenes.chain(terms).collect()
}

impl Offer {
    /// Whether a chosen or pasted address names this offer, by its fragment or by the page of its term.
    pub fn is_at(&self, address: &str) -> bool {
        let page = self.address.strip_prefix("#/term/").map(|slug| format!("glossary/{slug}/"));
        address.ends_with(&self.address) || page.is_some_and(|page| address.ends_with(&page))
    }

    /// A term's slide shows its definition next to the first run that demonstrates it, or else is its first scene.
    pub fn slide(&self) -> Option<Slide> {
        let (title, question) = (shortened(&self.title), shortened(&self.says));
        Some(Slide { title, question, ..Slide::of_place(&self.see)? })
    }
}
