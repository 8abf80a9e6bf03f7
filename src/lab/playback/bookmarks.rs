//! The run as a story: bookmarks with captions, which the link carries, and branches.

use netsplit_sim::time::Time;

use crate::compare::Side;
use crate::page::effect::Effect;
use crate::page::panels::Panel;
use crate::shell::{Lab, Tone};
use crate::texts;
use crate::workspace::branches::MOST;
use crate::workspace::locks::Lock;

impl Lab {
    pub fn begin_bookmark(&mut self) {
        self.clock.playing = false;
        self.shown.dock = Some(Panel::STORY);
        self.effects.push(Effect::Show("bookmark-caption"));
    }

    /// Sets the caption of a bookmark. An empty one removes the bookmark.
    pub fn caption_moment(&mut self, at: Time, caption: &str) {
        match self.run.session.bookmark(at, caption) {
            Ok(()) if caption.trim().is_empty() => self.say(texts::BOOKMARK_REMOVED),
            Ok(()) => self.say(texts::BOOKMARK_SAVED),
            Err(problem) => self.complain(&[problem]),
        }
    }

    pub fn leap(&mut self, forward: bool) {
        if !self.allows(Lock::Time) {
            return;
        }
        let now = self.run.session.seek_target();
        let mut bookmarks = self.run.session.scenario().bookmarks.iter();
        let next = if forward {
            bookmarks.find(|bookmark| bookmark.at > now)
        } else {
            bookmarks.rfind(|bookmark| bookmark.at < now)
        };
        let Some(next) = next.cloned() else {
            return self.say(if forward { texts::NO_LATER_BOOKMARK } else { texts::NO_EARLIER_BOOKMARK });
        };
        // A link may have bookmarks that were never played to.
        self.scrub_anywhere(next.at);
        self.say(next.caption);
    }

    pub fn bookmark_here(&self) -> Option<&str> {
        let now = self.run.session.seek_target();
        let bookmarks = &self.run.session.scenario().bookmarks;
        bookmarks.iter().find(|bookmark| bookmark.at == now).map(|bookmark| bookmark.caption.as_str())
    }

    pub fn fork(&mut self) {
        if !self.allows(Lock::Time) {
            return;
        }
        if self.is_comparing() {
            // In a comparison, both runs just drop what their scripts do later.
            self.run.session.fork();
            self.rewritten();
            self.say(texts::BOTH_FORKED);
        } else if let Some(number) = self.branches.fork(&mut self.run.session) {
            self.rewritten();
            self.notice(Tone::Good, texts::forked(number));
            // The list of branches shows that both are kept.
            if self.is_calm() {
                self.show_view(Some(Panel::STORY));
            }
        } else {
            self.notice(Tone::Plain, texts::too_many_branches(MOST));
        }
    }

    pub fn drop_branch(&mut self, number: usize) {
        if let Some(dropped) = self.branches.remove(number) {
            self.say(texts::branch_dropped(&dropped.name));
        }
    }

    pub fn rename_branch(&mut self, number: usize, name: &str) {
        self.branches.rename(number, name);
    }

    pub fn switch_branch(&mut self, number: usize) {
        if number == self.branches.current || !self.allows(Lock::Time) {
            return;
        }
        self.end_comparison(Side::A);
        match self.branches.switch(number, &mut self.run.session) {
            Ok(name) => {
                self.clock.playing = false;
                self.rewritten();
                self.fit();
                self.say(name);
            }
            Err(problems) => self.complain(&problems),
        }
    }
}
