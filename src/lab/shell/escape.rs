//! Decides what Escape ends. It never closes a view of the stack.

use super::Lab;
use crate::state::run::side::Side;

/// In their order of precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Escape {
    Gesture(Side),
    MapMenu(Side),
    SentenceMenu,
    ShareCard,
    Presentation,
    SlowMotion,
    Explanation,
    Preview,
    Selection,
}

impl Escape {
    /// Whether it comes before the menus that the browser closes by itself.
    pub fn precedes_menus(self) -> bool {
        matches!(self, Self::Gesture(_) | Self::MapMenu(_) | Self::SentenceMenu | Self::ShareCard)
    }
}

impl Lab {
    /// `None` if Escape would do nothing.
    pub fn escape_target(&self) -> Option<Escape> {
        let (workspace, present) = (&self.workspace, &self.teach.present);
        let sides = || workspace.runs.sides().iter().copied();
        Some(match () {
            () if let Some(side) = sides().find(|side| self.maps[*side].has_gesture()) => {
                Escape::Gesture(side)
            }
            () if let Some(side) = sides().find(|side| self.maps[*side].menu().is_some()) => {
                Escape::MapMenu(side)
            }
            () if self.design.headline.open_menu().is_some() => Escape::SentenceMenu,
            () if self.teach.share.card().is_some() => Escape::ShareCard,
            // The lab would give a student the answer.
            () if present.is_on() && !(present.is_for_student() && present.waits()) => Escape::Presentation,
            () if self.is_holding() => return None,
            () if self.slowdown().is_some() => Escape::SlowMotion,
            () if workspace.views.explanation().is_some() => Escape::Explanation,
            () if workspace.preview().is_some() => Escape::Preview,
            () if workspace.runs.all().any(|run| run.selected.is_some() || run.pointed.chosen.is_some()) => {
                Escape::Selection
            }
            () => return None,
        })
    }

    pub fn escape(&mut self) {
        let Some(target) = self.escape_target() else { return };
        let workspace = &mut self.workspace;
        match target {
            Escape::Gesture(side) | Escape::MapMenu(side) => self.maps[side].escape(workspace),
            Escape::SentenceMenu => self.design.headline.close_menu(&mut workspace.out),
            Escape::ShareCard => self.teach.share.close(),
            Escape::Presentation => self.teaching_tools.map_or((), |tools| (tools.leave_presentation)(self)),
            Escape::SlowMotion => self.explain.skip(workspace),
            Escape::Explanation => workspace.close_explanation(),
            Escape::Preview => workspace.choose_preview(None),
            Escape::Selection => {
                workspace.runs.sides().iter().for_each(|side| self.maps[*side].clear_selection(workspace));
            }
        }
    }
}
