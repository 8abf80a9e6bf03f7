//! Bookmarks: moments with a caption, which the run's link carries.

use netsplit_sim::time::Time;

use super::{scrub_anywhere, texts};
use crate::state::page::effect::Effect;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::locks::Lock;

pub fn begin(workspace: &mut Workspace) {
    workspace.clock.playing = false;
    workspace.page.panel = Some(Panel::BOOKMARKS);
    workspace.out.push(Effect::Show("bookmark-caption"));
}

/// Sets the caption of a bookmark. An empty one removes the bookmark.
pub fn set_caption(workspace: &mut Workspace, at: Time, caption: &str) {
    let session = &mut workspace.runs[Side::A].session;
    let exists = session.scenario().bookmarks.iter().any(|bookmark| bookmark.at == at);
    match session.edit().bookmark(at, caption) {
        Ok(()) if caption.trim().is_empty() && !exists => {}
        Ok(()) if caption.trim().is_empty() => workspace.report_removal(texts::BOOKMARK_REMOVED),
        Ok(()) => workspace.out.announce(texts::BOOKMARK_SAVED),
        Err(problem) => workspace.out.report(&[problem]),
    }
}

pub fn jump(workspace: &mut Workspace, forward: bool) {
    if !workspace.allows(Side::A, Lock::Time) {
        return;
    }
    let now = workspace.runs[Side::A].session.seek_target();
    let mut bookmarks = workspace.runs[Side::A].session.scenario().bookmarks.iter();
    let next = if forward {
        bookmarks.find(|bookmark| bookmark.at > now)
    } else {
        bookmarks.rfind(|bookmark| bookmark.at < now)
    };
    let Some(next) = next.cloned() else {
        return workspace.out.announce(if forward {
            texts::NO_LATER_BOOKMARK
        } else {
            texts::NO_EARLIER_BOOKMARK
        });
    };
    // A link may have bookmarks beyond the time played so far.
    scrub_anywhere(workspace, Side::A, next.at);
    workspace.out.announce(next.caption);
}
