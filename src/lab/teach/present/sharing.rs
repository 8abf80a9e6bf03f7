//! Links for students. They open a slide at its question, with the answer hidden.

use super::list::{self, Slide};
use super::{Present, staging, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::route::{Audience, Route};
use crate::state::workspace::Workspace;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub address: String,
    /// The slide's title. Empty for a list of several slides.
    pub title: String,
}

impl Present {
    pub fn shared(&self) -> Option<&Link> {
        self.shared.as_ref()
    }

    pub fn share_list(&mut self, workspace: &Workspace) {
        self.shared = link(workspace, &self.list);
    }

    pub fn share_entry(&mut self, workspace: &Workspace, index: usize) {
        self.shared = self.list.get(index..=index).and_then(|slides| link(workspace, slides));
    }

    /// Shares the slide that is being presented, as it was prepared.
    pub fn share_current(&mut self, workspace: &mut Workspace) {
        workspace.clock.playing = false;
        if let Some(at) = self.at {
            return self.share_entry(workspace, at);
        }
        // The route still has the run as it was when the presentation started.
        match list::of_route(&workspace.page.route, &self.showing.link) {
            Ok(slide) => self.shared = link(workspace, &[Slide { question: self.question.clone(), ..slide }]),
            Err(problem) => workspace.out.notify(Tone::Bad, texts::cant_be_shared(problem)),
        }
    }

    /// The link of the open run as a slide, which isn't added to the list.
    pub(crate) fn question_link(&self, workspace: &Workspace) -> Result<String, String> {
        let slide = list::of_route(&workspace.own_route()?, &workspace.page.view)?;
        let slide = Slide { question: self.question.clone(), ..staging::staged(slide, workspace) };
        Ok(link(workspace, &[slide]).map(|link| link.address).unwrap_or_default())
    }

    pub fn close_sharing(&mut self) {
        self.shared = None;
    }
}

fn link(workspace: &Workspace, slides: &[Slide]) -> Option<Link> {
    let title = match slides {
        [] => return None,
        [slide] => slide.title.clone(),
        _ => String::new(),
    };
    let route = Route::Present(list::write(slides), 0, Audience::Student);
    Some(Link { address: workspace.page.address(&route), title })
}
