//! The card that shares a run: its link with a QR code, and a snippet for embedding it in other pages.

pub mod embed;
pub mod files;
pub mod handout;
pub mod pictures;
pub mod qr_code;
pub(crate) mod texts;

use std::cell::OnceCell;

use netsplit_scenario::model::{Lock, Locks};
use netsplit_sim::time::Time;

use crate::state::downloads::Needs;
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::route::Route;
use crate::state::page::suffix::Suffix;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::teach::present::Present;
use crate::units;
use embed::Embed;
use qr_code::Code;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub address: String,
    pub said: &'static str,
    /// A sentence that says what the link opens, or why there is no link.
    pub opens: String,
    code: OnceCell<Result<Code, String>>,
    pub showing: bool,
    /// The payload of the link, if it links to a single run.
    pub run: Option<String>,
    pub embed: Embed,
    pub locks: Locks,
    /// The link that opens the run at its question, once the user has asked for it.
    pub question: Option<String>,
}

impl Card {
    /// The card for a route, or for the reason why there is no link. `run` must be at the same time as the route.
    pub fn new(page: &Page, route: Result<Route, String>, run: &Run, locks: Locks) -> Self {
        let session = &run.session;
        let mut card = Self {
            address: String::new(),
            said: texts::SHARES_THIS_RUN,
            opens: String::new(),
            code: OnceCell::new(),
            showing: false,
            run: None,
            embed: Embed::of_open_view(page),
            locks,
            question: None,
        };
        let route = match route {
            Ok(route) => route,
            Err(problem) => {
                // Files and pictures still work.
                card.said = texts::TOO_LONG_FOR_A_LINK;
                card.opens = texts::no_link(&problem);
                card.code = OnceCell::from(Err(card.opens.clone()));
                return card;
            }
        };
        card.address = page.address(&route);
        card.address += &match route {
            Route::Run(_) => page.view.after(&Needs::of_run(session.scenario()).link_suffix()),
            // A comparison waits for all modules anyway.
            Route::Compare(..) => page.view.after(""),
            _ => String::new(),
        };
        let at = units::playhead(session.now());
        let changes = match run.changes().len() as u64 {
            0 => String::new(),
            count => texts::with_changes(units::count(count, texts::CHANGE)),
        };
        let what = match &route {
            Route::Assignment(_, None) => texts::SHARES_ASSIGNMENT.to_owned(),
            Route::Compare(..) => texts::shares_comparison(&at),
            _ => texts::shares_run(&at, &changes),
        };
        if let Route::Run(payload) = route {
            card.run = Some(payload);
        }
        let length = units::grouped(card.address.chars().count() as f64);
        card.opens = texts::link_opens(&what, &length);
        card
    }

    fn of_open_run(workspace: &Workspace) -> Self {
        let run = &workspace.runs[Side::A];
        // The run on the map may be the lecturer's solution.
        let route = if workspace.page.is_setting_up() {
            Ok(workspace.page.route_for_students())
        } else {
            workspace.own_route()
        };
        Self::new(&workspace.page, route, run, run.locks().clone())
    }

    fn with_locks(page: &Page, run: &Run, locks: Locks) -> Self {
        let route =
            run.session.link_with(locks.clone()).map(Route::Run).map_err(|problem| problem.to_string());
        Self::new(page, route, run, locks)
    }

    /// The link's QR code, or why there is none. It is encoded on first use, which keeps the encoder out of the first download.
    pub fn code(&self) -> &Result<Code, String> {
        self.code.get_or_init(|| qr_code::code(&self.address))
    }
}

/// Why others can't open the address, if they can't.
pub fn local_address_warning(address: &str) -> Option<&'static str> {
    if is_incomplete(address) {
        return Some(texts::NO_WEB_ADDRESS);
    }
    let host = address.split_once("://")?.1;
    let is_own = |own: &&str| host.strip_prefix(own).is_some_and(|rest| rest.starts_with([':', '/']));
    ["localhost", "127.0.0.1", "[::1]"].iter().any(is_own).then_some(texts::ONLY_HERE)
}

/// Whether the address is from a single file that knows no site, so that it has only the part after the file's name.
fn is_incomplete(address: &str) -> bool {
    address.starts_with('?')
}

/// What the browser accepted when the user copied the picture and the link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copied {
    Both,
    OnlyLink,
    Nothing,
}

#[derive(Default)]
pub struct Share {
    card: Option<Card>,
    awaits_replay: bool,
    /// What the card's link was made from. `None` after a run has been replaced.
    source: Option<Source>,
}

/// A link takes long to make, so it is made again only when one of these changes.
#[derive(PartialEq)]
struct Source {
    edit_revision: u64,
    view: Suffix,
    assignment: Option<String>,
    is_setting_up: bool,
    is_rebuilding: bool,
    /// `None` while the run plays, so that the link stays still enough to be copied.
    paused_at: Option<Time>,
}

impl Source {
    fn of(workspace: &Workspace) -> Self {
        Self {
            edit_revision: workspace.runs.edit_revision(),
            view: workspace.page.view.clone(),
            assignment: workspace.page.assignment().map(str::to_owned),
            is_setting_up: workspace.page.is_setting_up(),
            is_rebuilding: workspace.clock.rebuilding,
            paused_at: (!workspace.clock.playing).then(|| workspace.runs[Side::A].session.now()),
        }
    }
}

impl Share {
    pub fn card(&self) -> Option<&Card> {
        self.card.as_ref()
    }

    /// Opens the card, and copies the link.
    pub fn open(&mut self, workspace: &mut Workspace) {
        workspace.clock.playing = false;
        self.card = Some(Card::of_open_run(workspace));
        self.source = Some(Source::of(workspace));
        self.copy_link(workspace);
    }

    pub fn copy_link(&self, workspace: &mut Workspace) {
        let card = self.card.as_ref().filter(|card| !card.address.is_empty());
        workspace.out.extend(card.map(|card| Effect::Copy(card.address.clone())));
    }

    /// Copies the link for students, which hides the result until they reveal it.
    pub fn send_as_question(&mut self, workspace: &mut Workspace, present: &Present) {
        match (present.question_link(workspace), &mut self.card) {
            (Ok(address), Some(card)) => {
                workspace.out.push(Effect::Copy(address.clone()));
                card.question = Some(address);
            }
            (Err(problem), _) => workspace.out.notify(Tone::Bad, texts::no_link(&problem)),
            (_, None) => {}
        }
    }

    pub(crate) fn open_after_replay(&mut self, opens: bool) {
        self.awaits_replay = opens;
    }

    /// Call it when a run is replaced, because the new one may have the same edit revision.
    pub(crate) fn invalidate(&mut self) {
        self.source = None;
    }

    /// Opens the card that a link asked for, and keeps an open card's link up to date. It copies nothing, because a browser
    /// allows that only after a gesture.
    pub(crate) fn tick(&mut self, workspace: &Workspace) {
        if workspace.clock.rebuilding {
            return;
        }
        if std::mem::take(&mut self.awaits_replay) {
            self.card = Some(Card::of_open_run(workspace));
        }
        self.update(workspace);
    }

    /// Makes an open card's link again if the run has changed, even while the run is being replayed.
    pub(crate) fn update(&mut self, workspace: &Workspace) {
        let Some(old) = &mut self.card else { return };
        let source = Some(Source::of(workspace));
        if source == self.source {
            return;
        }
        self.source = source;
        let (mut card, run) = (Card::of_open_run(workspace), &workspace.runs[Side::A]);
        if card.run.is_some() && !old.locks.is_subset(run.locks()) {
            card = Card::with_locks(&workspace.page, run, &old.locks | run.locks());
        }
        if card.address != old.address {
            *old = Card { embed: old.embed, ..card };
        }
    }

    /// Closes the full-screen QR code, or else the card.
    pub fn close(&mut self) {
        self.card = self.card.take().filter(|card| card.showing).map(|card| Card { showing: false, ..card });
    }

    pub(crate) fn dismiss(&mut self) {
        self.card = None;
    }

    /// Reports whether the browser has copied the link or the snippet.
    pub(crate) fn report_copy(&mut self, workspace: &mut Workspace, is_snippet: bool, has_copied: bool) {
        let said = match (has_copied, is_snippet) {
            (true, false) => texts::LINK_COPIED,
            (true, true) => texts::SNIPPET_COPIED,
            (false, _) => texts::COPY_IT_YOURSELF,
        };
        if let Some(card) = &mut self.card {
            card.said = said;
        } else if workspace.page.assignment().is_some() {
            return workspace.out.notify(Tone::Plain, if has_copied { texts::COPIED } else { said });
        }
        workspace.out.announce(said);
    }

    /// Withdraws the report of an earlier copy, which would seem to be about the next one.
    pub(crate) fn forget_copy(&mut self, out: &mut Outbox) {
        out.dismiss(&|notice| notice.text == texts::COPIED);
        if let Some(card) = self.card.as_mut().filter(|card| !card.address.is_empty()) {
            card.said = texts::SHARES_THIS_RUN;
        }
    }

    pub fn report_picture(&mut self, workspace: &mut Workspace, copied: Copied) {
        let said = match copied {
            Copied::Both => texts::PICTURE_COPIED,
            Copied::OnlyLink => texts::PICTURE_DOWNLOADED,
            Copied::Nothing => texts::NOTHING_COPIED,
        };
        if let Some(card) = &mut self.card {
            card.said = said;
        }
        workspace.out.announce(said);
    }

    /// Shows the QR code full screen.
    pub fn show_code(&mut self, showing: bool) {
        if let Some(card) = &mut self.card {
            card.showing = showing && card.code().is_ok();
        }
    }

    /// Adds or removes a lock in the link. The open run stays as it is.
    pub fn toggle_lock(&mut self, run: &Run, page: &Page, lock: Lock) {
        let Some(card) = &self.card else { return };
        let mut locks = card.locks.clone();
        if !locks.remove(&lock) {
            locks.insert(lock);
        }
        self.card = Some(Card { embed: card.embed, ..Card::with_locks(page, run, locks) });
    }
}
