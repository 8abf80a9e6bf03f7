//! Opens an address: a run, a comparison, a list for a class, or another page. And the way back: the address of what is
//! open.

use netsplit_scenario::Session;

use crate::page::route::Route;
use crate::present::list;
use crate::share::hex;
use crate::shell::{Lab, Opening, Tone};
use crate::texts;
use crate::units;
use crate::workspace::branches::Branches;

impl Lab {
    pub fn navigate(&mut self, hash: &str) {
        self.come_back(hash, None);
    }

    /// Opens an address. If the browser remembers the number of the run that was there, that run comes back as it was.
    pub fn come_back(&mut self, hash: &str, number: Option<u64>) {
        let route = Route::parse(hash);
        let is_back = number.is_some_and(|number| self.bring_back(number, &route));
        self.work.homework.is_open &= !route.is_lab() || route == Route::Lab;
        match &route {
            Route::Lab => {}
            Route::Run(_) if is_back => {}
            Route::Compare(..) if is_back && self.is_comparing() => {}
            Route::Run(code) | Route::Embed(code, _) => self.open(code, number.is_some()),
            Route::Task(task, run) => {
                if let Some(start) = self.open_task(task).filter(|_| !is_back) {
                    self.open(run.as_ref().unwrap_or(&start), true);
                    self.page.notices.retain(|notice| notice.tone == Tone::Bad);
                }
            }
            Route::Present(codes) => self.open_list(codes),
            Route::Compare(a, b) => self.open_pair([a, b], is_back),
            // The stage is out of sight, or a guided run takes it.
            Route::Evidence | Route::History | Route::Chapter { .. } => self.clock.playing = false,
        }
        self.run.ground.menu = None;
        self.page.route = route;
        let is_listed = self.present.entry().is_some_and(|slide| list::route(slide) == self.page.route);
        if !self.page.route.is_lab() && !is_listed {
            self.leave_wall();
        }
        if let Route::Chapter { slug, .. } = self.page.route.clone() {
            self.open_scene(slug.as_deref());
        } else if self.page.route.is_lab() {
            self.leave_chapter();
        }
    }

    pub(crate) fn open(&mut self, code: &str, is_back: bool) {
        match Session::open(code) {
            Ok((session, until, hash)) => {
                self.leave_behind();
                self.put_on_stage(self.run.take_up(session), Branches::default());
                self.play_to(Opening { until, hash, is_back });
            }
            Err(problems) => {
                let first = problems.first().map(ToString::to_string).unwrap_or_default();
                self.notice(Tone::Bad, texts::link_unreadable(first));
            }
        }
    }

    /// Plays the run of a link, which is at its start, to the link's instant.
    pub(crate) fn play_to(&mut self, opening: Opening) {
        let until = opening.until;
        self.example = None;
        self.clock.playing = false;
        self.page.opening = Some(opening);
        // The next frames do the rest.
        self.clock.rebuilding = true;
        self.run.session.seek(until, 50_000);
        self.refresh();
        self.check_opening();
        self.fit();
    }

    /// Compares the hashes once the run has reached the link's instant.
    pub(crate) fn check_opening(&mut self) {
        if self.clock.rebuilding {
            return;
        }
        let Some(Opening { until, hash: expected, is_back }) = self.page.opening.take() else { return };
        self.fit();
        let (hash, now) = (self.run.session.hash(), self.run.session.now());
        let (there, here) = (units::playhead(until), units::playhead(now));
        let (tone, text) = match expected {
            Some(expected) if now == until && expected == hash => return,
            Some(expected) if now == until => (Tone::Bad, texts::other_run(&there, hex(expected), hex(hash))),
            Some(_) => (Tone::Bad, texts::cant_compare(&there, &here)),
            // During a presentation, only problems get a notice.
            None if is_back || self.present.on => return,
            None => (Tone::Plain, texts::no_hash(&here)),
        };
        self.notice(tone, text);
    }

    /// Opens a list for a class. The stored list stays until this one is changed.
    fn open_list(&mut self, text: &str) {
        let (list, problems) = list::read(text);
        if let Some(first) = problems.first() {
            let more = if problems.len() > 1 { texts::MORE_PROBLEMS } else { "" };
            self.notice(Tone::Bad, texts::list_incomplete(first, more));
        }
        if list.is_empty() {
            return;
        }
        let runs = units::count(list.len() as u64, texts::RUN);
        self.notice(Tone::Plain, texts::list_from_link(runs));
        self.present.list = list;
        self.present.lent = true;
        self.present.preparing = true;
        self.clock.playing = false;
    }

    /// The address of what is on the stage; `None` if it is too long for a link.
    pub fn address(&mut self) -> Option<String> {
        let route = self.own_route().ok()?;
        Some(format!("{}{}", self.page.base, route.print()))
    }
}
