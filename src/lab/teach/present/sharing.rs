//! Links for students. They open a slide at its question, with the answer hidden.

use super::list::{self, Slide};
use super::{Present, staging, texts};
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Outbox, Tone};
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

    pub fn share_list(&mut self, workspace: &mut Workspace) {
        self.share(link(workspace, &self.list), &mut workspace.out);
    }

    pub fn share_entry(&mut self, workspace: &mut Workspace, index: usize) {
        let link = self.list.get(index..=index).and_then(|slides| link(workspace, slides));
        self.share(link, &mut workspace.out);
    }

    /// Shares the slide that is being presented, as it was prepared.
    pub fn share_current(&mut self, workspace: &mut Workspace) {
        workspace.clock.playing = false;
        if let Some(at) = self.at {
            return self.share_entry(workspace, at);
        }
        // The route still has the run as it was when the presentation started.
        match list::of_route(&workspace.page.route, &self.showing.link) {
            Ok(slide) => {
                let slide = Slide { question: self.question.clone(), ..slide };
                self.share(link(workspace, &[slide]), &mut workspace.out);
            }
            Err(problem) => workspace.out.notify(Tone::Bad, texts::cant_be_shared(problem)),
        }
    }

    /// Opens the dialog, and copies its link. Otherwise the clipboard may still hold the lab's link, which shows the answer.
    fn share(&mut self, link: Option<Link>, out: &mut Outbox) {
        self.shared = link;
        self.copy_shared(out);
    }

    pub fn copy_shared(&mut self, out: &mut Outbox) {
        if let Some(link) = &self.shared {
            self.copy(link.address.clone(), out);
        }
    }

    /// The address at which a lecturer presents the list.
    pub fn list_address(&self, page: &Page) -> String {
        page.address(&Route::Present(list::write(&self.list), 0, Audience::Class))
    }

    pub fn copy_list(&mut self, workspace: &mut Workspace) {
        self.copy(self.list_address(&workspace.page), &mut workspace.out);
    }

    fn copy(&mut self, address: String, out: &mut Outbox) {
        out.push(Effect::Copy(address.clone()));
        self.copied = Some((address, None));
    }

    /// Whether the browser has copied this address. `None` unless it has just been asked to.
    pub fn copy_result(&self, address: &str) -> Option<bool> {
        self.copied.as_ref().filter(|(copied, _)| copied == address)?.1
    }

    /// Returns false if the text isn't a link to slides.
    pub(crate) fn report_copy(&mut self, text: &str, has_copied: bool) -> bool {
        let copied = self.copied.as_mut().filter(|(address, _)| address == text);
        copied.map(|(_, result)| *result = Some(has_copied)).is_some()
    }

    pub(crate) fn forget_copy(&mut self) {
        self.copied = None;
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
