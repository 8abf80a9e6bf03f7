//! Shows a slide's run in the lab while the slide is edited, and saves changes to that run back to the slide.

use netsplit_scenario::Scenario;
use netsplit_scenario::link::SharedRun;
use netsplit_sim::time::Time;

use super::list::{self, Slide};
use super::remote::open_slide;
use super::timing::{Change, Timing};
use super::{Present, link, texts};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::suffix::{LAST_STEP, STEP};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::teach::guided::Guided;

/// The slide whose run the user is setting up in the lab. The editor shrinks to a bar meanwhile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Draft {
    New,
    /// A copy of the slide and its index, because another tab may reorder the list.
    Of(Box<Slide>, usize),
}

impl Present {
    pub fn draft(&self) -> Option<&Draft> {
        self.draft.as_ref()
    }

    /// Shows a slide's run on the map, at one moment.
    pub fn preview(&mut self, workspace: &mut Workspace, guided: &mut Guided, index: usize, at: Time) {
        let Some(slide) = self.list.get(index) else { return };
        let Some(timing) = Timing::of(&slide.code) else { return };
        if !is_open(workspace, &timing) {
            open_in_lab(workspace, guided, slide);
            self.pending_view = Some(link::before_outcome(&link::of(slide)));
        }
        workspace.skip_verification();
        workspace.seek(Side::A, at);
    }

    /// Changes a slide's start or stops, and shows the moment that has changed.
    pub fn retime(&mut self, workspace: &mut Workspace, guided: &mut Guided, index: usize, change: &Change) {
        let Some(mut timing) = self.list.get(index).and_then(|slide| Timing::of(&slide.code)) else { return };
        let stops = timing.stops().len();
        let moment = timing.apply(change);
        let is_done = match timing.code() {
            Ok(code) => {
                self.change_field(&mut workspace.out, index, change.field(), |slide| slide.code = code)
            }
            Err(problem) => return workspace.out.notify(Tone::Bad, texts::cant_be_changed(problem)),
        };
        if is_done && timing.stops().len() < stops {
            workspace.report_removal(texts::STOP_REMOVED);
        }
        if let Some(at) = moment {
            self.preview(workspace, guided, index, at);
        }
    }

    /// Lets the user set up a run in the lab: that of the slide with this index, or else one for a new slide.
    pub fn begin_draft(&mut self, workspace: &mut Workspace, guided: &mut Guided, index: Option<usize>) {
        self.draft = Some(match index.and_then(|index| Some((self.list.get(index)?, index))) {
            Some((slide, index)) => {
                open_in_lab(workspace, guided, slide);
                let view = link::of(slide);
                // Saving takes the lab's view, so the run opens at a moment that has the explanation.
                let end =
                    Timing::of(&slide.code).and_then(|timing| timing.stops().last().map(|stop| stop.at));
                if let Some(end) = end.filter(|_| link::has_subject(&view)) {
                    workspace.skip_verification();
                    workspace.seek(Side::A, end);
                }
                self.pending_view = Some(view.without(&[STEP, LAST_STEP]));
                Draft::Of(Box::new(slide.clone()), index)
            }
            None => Draft::New,
        });
    }

    pub fn cancel_draft(&mut self) {
        self.draft = None;
    }

    /// Saves the lab's run to the slide. If another tab has changed or removed the slide, it is added again.
    pub fn save_draft(&mut self, workspace: &mut Workspace, guided: &Guided) {
        let Some(Draft::Of(old, index)) = self.draft.clone() else {
            return self.add_open_run(workspace, guided);
        };
        let mut view = workspace.page.view.without(&[STEP, LAST_STEP]);
        // Whether a slide has steps is part of its timing, which it keeps.
        for name in [STEP, LAST_STEP] {
            link::of(&old).get(name).inspect(|step| view.add(name, step));
        }
        let code = workspace.own_route().and_then(|route| list::of_route(&route, &view)).and_then(|new| {
            let (mut new, old) =
                Timing::of(&new.code).zip(Timing::of(&old.code)).ok_or(texts::CANT_BE_TIMED)?;
            new.inherit(&old);
            new.code()
        });
        let (out, slide) = match code {
            Ok(code) => (&mut workspace.out, Slide { code, suffix: view.0, ..Slide::clone(&old) }),
            Err(problem) => return workspace.out.notify(Tone::Bad, texts::cant_be_changed(problem)),
        };
        let index = Some(index).filter(|index| self.list.get(*index) == Some(&old));
        match index.or_else(|| self.list.iter().position(|slide| *slide == *old)) {
            Some(index) => {
                let text = texts::slide_updated(&slide.title);
                if slide == *old {
                    out.announce(text);
                } else if self.change_field(out, index, None, |entry| *entry = slide) {
                    out.report_removal(&text);
                }
                self.expanded = Some(index);
            }
            None => self.add_slide(out, Ok(slide)),
        }
        (self.draft, workspace.clock.playing) = (None, false);
    }
}

/// Undo and the Back button lead to the run that was open before.
fn open_in_lab(workspace: &mut Workspace, guided: &mut Guided, slide: &Slide) {
    open_slide(workspace, guided, slide);
    workspace.out.push(Effect::Address(workspace.page.route.print()));
}

/// Whether the lab shows these runs. Bookmarks don't count, because they change nothing in a run.
fn is_open(workspace: &Workspace, timing: &Timing) -> bool {
    let is_same = |(side, run): (&Side, &SharedRun)| {
        let open = workspace.runs[*side].session.scenario();
        Scenario { bookmarks: open.bookmarks.clone(), ..run.scenario.clone() } == *open
    };
    let sides = workspace.runs.sides();
    workspace.page.allowed().panels
        && sides.len() == timing.runs.len()
        && sides.iter().zip(&timing.runs).all(is_same)
}
