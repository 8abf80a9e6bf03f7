//! The lab's side of loading on demand: it works without the teaching tools, and reports a download that an action waits for.

use super::{Lab, texts};
use crate::explain::stepper;
use crate::explain::story::Story;
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::results::meters::MetersView;
use crate::results::status::Status;
use crate::results::status::result::Headline;
use crate::state::on_demand::{has_script, has_scripting};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::route::{Audience, Tool};
use crate::state::page::suffix::Suffix;
use crate::state::page::work::Edit;
use crate::state::run::side::Side;
use crate::teach::present::list;

/// The shell reaches presentations, assignments, the titles of compared runs, the offers and the diagram's
/// settings only through these pointers, so that the first download doesn't contain them.
pub(super) struct TeachingTools {
    pub(super) open_tool: fn(&mut Lab, Tool),
    pub(super) open_experiment: fn(&mut Lab, &str),
    pub(super) open_presentation: fn(&mut Lab, &str, usize, Audience),
    /// Gets the assignment's code, the student's run, and whether that run is open already.
    pub(super) open_assignment: fn(&mut Lab, &str, Option<&str>, bool),
    pub(super) return_to_assignment: fn(&mut Lab),
    pub(super) retitle_assignment: fn(&mut Lab),
    pub(super) ask_for_cluster: fn(&mut Lab) -> bool,
    pub(super) update_share_card: fn(&mut Lab),
    pub(super) mark_map: fn(&Lab, Side, &mut MapPicture),
    pub(super) leave_presentation: fn(&mut Lab),
    pub(super) draw_tally: fn(&Story, Map<'_>, &mut MapPicture),
    pub(super) mark_status: fn(&Lab, &mut Status),
    pub(super) explain_drag: fn(&Lab, Headline) -> Headline,
    pub(super) mark_meters: fn(&Lab, &mut MetersView),
    pub(super) side_titles: fn(&mut Lab) -> Option<[String; 2]>,
    pub(super) continue_run: fn(&mut Lab),
    pub(super) revert: fn(&mut Lab, &Edit),
    pub(super) tick: fn(&mut Lab),
    pub(super) find_offer: fn(&mut Lab),
    pub(super) add_diagram_to_link: fn(&Lab, &mut Suffix),
    pub(super) show_linked_diagram: fn(&mut Lab, &Suffix),
}

pub(super) static TEACHING_TOOLS: TeachingTools = TeachingTools {
    open_tool: Lab::open_tool,
    open_experiment: Lab::open_experiment,
    open_presentation: |lab, list, index, audience| {
        lab.teach.present.open_list(&mut lab.workspace, &mut lab.teach.guided, list, index, audience);
    },
    open_assignment: |lab, code, run, is_restored| {
        lab.teach.assignments.open(&mut lab.workspace, code, run, is_restored);
    },
    return_to_assignment: Lab::return_to_assignment,
    retitle_assignment: |lab| lab.teach.assignments.adopt_title(&mut lab.workspace),
    ask_for_cluster: |lab| lab.teach.assignments.ask_for_cluster(&mut lab.workspace),
    update_share_card: |lab| lab.teach.share.update(&lab.workspace),
    mark_map: |lab, side, picture| lab.teach.assignments.mark_map(&lab.workspace, lab.map(side), picture),
    leave_presentation: |lab| lab.teach.present.leave(&mut lab.workspace),
    draw_tally: stepper::draw_held_tally,
    mark_status: |lab, status| lab.teach.assignments.mark_status(&lab.workspace, status),
    explain_drag: |lab, live| lab.compare.trade.explain_drag(lab.map(Side::A), live),
    mark_meters: |lab, view| lab.teach.assignments.mark_meters(&lab.workspace, view),
    side_titles: |lab| lab.compare.titles.get(&lab.workspace),
    continue_run: Lab::continue_latest_run,
    revert: |lab, edit| lab.teach.revert(&mut lab.workspace, edit),
    tick: |lab| {
        lab.compare.pin.check(&mut lab.workspace);
        if !lab.is_holding() {
            lab.teach.share.tick(&lab.workspace);
            lab.teach.tick_goals(
                &mut lab.workspace,
                &mut lab.explain,
                &mut lab.maps,
                &mut lab.results.replay,
            );
            lab.teach.keep_work(&mut lab.workspace);
            if lab.page().shows_all_modes() {
                lab.compare.all_modes.update(&mut lab.workspace);
            }
        }
        lab.teach.present.tick(&mut lab.workspace);
        lab.show_slide_outcome();
    },
    find_offer: |lab| {
        // The offer is about the moment that steps return to.
        let is_held = lab.is_holding() || lab.workspace.front().traits().has_steps;
        let has_menu = lab.design.headline.open_menu().is_some();
        lab.compare.trade.tick(&mut lab.workspace, lab.works.get(), is_held, has_menu);
    },
    add_diagram_to_link: |lab, view| lab.shown_views().spacetime.add_to_link(lab.shown_run(), view),
    show_linked_diagram: |lab, view| {
        let side = lab.shown_side();
        lab.inspect.views[side].spacetime.show_link(&lab.workspace.runs[side], view);
    },
};

pub(super) type Deferred = Box<dyn FnOnce(&mut Lab)>;

/// The state of the download that the user's last action is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Download {
    Running,
    Failed,
}

impl Lab {
    /// Completes a lab that was made by [`Self::without_teaching_tools`].
    pub fn add_teaching_tools(&mut self) {
        self.teaching_tools = Some(&TEACHING_TOOLS);
    }

    /// Performs an action that opens the runs whose codes are in a text. If one of them has a script, the action may have to
    /// wait for a download.
    pub fn with_scripts_of(&mut self, text: &str, action: impl FnOnce(&mut Self) + 'static) {
        if has_scripting() || !has_script(text) {
            return action(self);
        }
        self.awaits_scripting = Some(Box::new(action));
        self.workspace.out.push(Effect::LoadScripting);
    }

    /// Like [`Self::with_scripts_of`], for an action that may open any slide of the presentation's list.
    pub fn with_slides(&mut self, action: impl FnOnce(&mut Self) + 'static) {
        self.with_scripts_of(&list::write(self.teach.present.list()), action);
    }

    /// Like [`Self::with_slides`], for one slide.
    pub fn with_slide(&mut self, index: usize, action: impl FnOnce(&mut Self) + 'static) {
        let code = self.teach.present.list().get(index).map(|slide| slide.code.clone());
        self.with_scripts_of(&code.unwrap_or_default(), action);
    }

    pub fn continue_with_scripting(&mut self) {
        if let Some(action) = self.awaits_scripting.take() {
            action(self);
        }
    }

    /// `None` if there is no such download, or the user has cancelled the action by dismissing its notice.
    pub fn download(&self) -> Option<Download> {
        self.workspace.out.notices().iter().find_map(|notice| match notice.tone {
            Tone::Downloading => Some(Download::Running),
            Tone::DownloadFailed => Some(Download::Failed),
            _ => None,
        })
    }

    pub fn show_download(&mut self, download: Option<Download>) {
        let out = &mut self.workspace.out;
        // An open menu's backdrop would cover the notice's buttons.
        self.design.headline.close_menu(out);
        out.dismiss(&|notice| matches!(notice.tone, Tone::Downloading | Tone::DownloadFailed));
        match download {
            Some(Download::Running) => out.notify(Tone::Downloading, texts::DOWNLOADING),
            Some(Download::Failed) => out.notify(Tone::DownloadFailed, texts::DOWNLOAD_FAILED),
            None => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Preferences;
    use crate::design::setup::headline::Phrase;
    use crate::shell::tests::lab;
    use crate::state::page::panels::Panel;

    #[test]
    fn the_teaching_tools_can_be_added_later() {
        let mut lab = Lab::without_teaching_tools("", "#/lab", &Preferences::default());
        lab.add_teaching_tools();
        lab.open_address("#/open/assignment", None);
        assert!(lab.page().is_open(Panel::ASSIGNMENT) && lab.assignment().is_some());
    }

    #[test]
    fn a_download_has_one_notice_that_no_menu_covers_and_dismissing_it_cancels() {
        let mut lab = lab();
        lab.toggle_phrase(Phrase::Replication);
        for download in [Download::Running, Download::Failed] {
            lab.show_download(Some(download));
            assert_eq!((lab.download(), lab.workspace.out.notices().len()), (Some(download), 1));
            assert_eq!(lab.design.headline.open_menu(), None);
        }
        lab.dismiss_notice(lab.workspace.out.notices()[0].number);
        assert_eq!(lab.download(), None);
    }
}
