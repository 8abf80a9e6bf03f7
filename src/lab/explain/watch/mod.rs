//! “Watch one key”: the user writes and reads one key, and sees its values spread through the cluster.
//!
//! The values themselves are in [`crate::state::run::values`], and the map draws them. This feature adds everything that concerns
//! the user's own requests: slow motion, arrows, quorums, the caption, the strip, and the offer of a fix. It has a module of its
//! own, and the first download has only the functions that open and close it.

pub(crate) mod arrows;
mod caption;
mod cards;
mod close_call;
mod logs;
mod marks;
pub mod merge;
mod news;
mod offer;
mod pace;
mod quorums;
mod recovery;
mod replay;
mod route;
pub(crate) mod spread;
pub mod strip;
mod tape;
#[cfg(test)]
mod tests;
mod texts;

use std::ops::Range;

use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::time::Time;

use self::caption::caption;
use self::logs::Logs;
use self::news::{News, latest, news};
use self::offer::Offers;
use self::pace::Pace;
pub use self::quorums::legend as quorum_legend;
use self::spread::Spread;
use self::tape::Tape;
use crate::describe;
use crate::explain::finding::step::Step;
use crate::explain::work::{Frame, Work};
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::map::picture::values::ArrowKind;
use crate::results::status::{self, Status};
use crate::state::page::effect::Effect;
use crate::state::page::emphasis::plain;
use crate::state::playback::Limits;
use crate::state::run::Run;
use crate::state::run::side::{PerSide, Side};
use crate::state::run::values::Values;
use crate::state::views::Kind;
use crate::state::workspace::{Event, Workspace};

#[derive(Default)]
pub struct Watch {
    pace: Option<Pace>,
    spread: PerSide<Spread>,
    tape: Option<Box<Tape>>,
    logs: Logs,
    offers: Box<Offers>,
    announced: Option<News>,
}

/// `None` unless the user is watching a key.
fn values(run: &Run) -> Option<&Values> {
    run.values.as_ref().filter(|_| run.is_watched)
}

/// Whether logs, hints and repairs are shown. A key that the workload uses too changes too fast for them.
fn has_details(run: &Run, values: &Values) -> bool {
    !values.history.is_busy
        && !run.is_from_scene()
        && !run.session.is_replaying()
        && !run.session.is_sharded()
}

/// The keys that can be watched.
pub fn keys(workspace: &Workspace) -> impl Iterator<Item = Key> {
    let numbered = (0..workspace.runs[Side::A].session.scenario().keys).map(Key);
    [Key::QUIET].into_iter().chain(numbered).filter(|key| workspace.has_key(*key))
}

/// Whether the page has the button that opens the view. A view that pauses the run has no use for it.
pub fn can_open(workspace: &Workspace) -> bool {
    let is_busy =
        workspace.is_watching() || workspace.front().traits().pauses || workspace.page.assignment().is_some();
    workspace.page.has_tools() && workspace.can_show(Kind::Watch) && !is_busy
}

pub fn open(workspace: &mut Workspace) {
    workspace.watch(workspace.chosen_key().unwrap_or_else(|| key_to_watch(&workspace.runs[Side::A])));
    workspace.out.push(Effect::Show("watch"));
}

pub fn close(workspace: &mut Workspace) {
    workspace.close_view(Kind::Watch);
    workspace.resume_after_gesture();
    workspace.out.push(Effect::Show("watch"));
}

pub(crate) fn start(_: &Workspace) -> Box<dyn Work> {
    Box::<Watch>::default()
}

impl Work for Watch {
    fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        match event {
            Event::Played => self.pause_at_response(workspace),
            Event::Skipped => self.skip(),
            // The new step changes the run from there on.
            Event::Acted(_) => {
                _ = self.tape.take_if(|tape| tape.is_after(workspace.runs[Side::A].session.now()));
            }
            _ => {}
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            (self.spread[side], self.tape, self.logs) = Default::default();
            self.pace.take_if(|pace| pace.revision != workspace.runs[side].session.changes().revision());
            self.offers.invalidate();
        }
    }

    fn update(&mut self, workspace: &mut Workspace, side: Side) {
        self.follow(side, &workspace.runs[side]);
    }

    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        if !frame.is_held {
            self.find_offer(workspace);
            self.announce(workspace);
        }
    }

    fn status(&self, workspace: &Workspace, side: Side) -> Option<Status> {
        let run = &workspace.runs[side];
        let caption = self.recovery_caption(side, run).or_else(|| caption(run))?;
        Some(if workspace.shows_results(side) { status::after_losses(run, caption) } else { caption })
    }

    fn draw(&self, side: Side, map: Map<'_>, picture: &mut MapPicture) {
        self.draw_requests(side, map, picture);
    }

    fn limits(&self, workspace: &Workspace, usual: Limits) -> Limits {
        Limits { awaited: self.awaited(&workspace.runs[Side::A]), ..usual }
    }

    fn slow_motion(&self, workspace: &Workspace) -> Option<f64> {
        self.slow_request(workspace)
    }

    fn story_steps(&self, run: &Run, since: Time) -> Vec<Step> {
        self.steps(run, since)
    }

    fn next_repair(&self, run: &Run) -> Option<Range<Time>> {
        let (mark, repair) = self.repairs(run).find(|(mark, _)| mark.at > run.session.now())?;
        Some(repair.sent..mark.at)
    }
}

impl Watch {
    /// Sends a request, and plays it in slow motion.
    pub fn send(&mut self, workspace: &mut Workspace, client: ClientId, call: Call) {
        if workspace.act(Side::A, Action::Operate(client, call)) {
            let sent = values(&workspace.runs[Side::A])
                .and_then(|values| values.history.requests.len().checked_sub(1));
            self.pace = sent.map(|number| Pace::start(workspace, number));
        }
    }

    /// Catches up with the run's new frame.
    fn follow(&mut self, side: Side, run: &Run) {
        if let Some(values) = values(run) {
            self.spread[side].follow(run, values, latest(run, values)[0]);
            if side == Side::A && has_details(run, values) {
                self.record(run, values);
                if run.session.profile().recovery.has_log {
                    self.logs.follow(run, values);
                }
            }
        }
    }

    /// Tells screen readers about each new result. The announcement also makes the page render it without delay.
    fn announce(&mut self, workspace: &mut Workspace) {
        let run = &workspace.runs[Side::A];
        let Some(values) =
            values(run).filter(|_| !workspace.clock.rebuilding && workspace.shows_results(Side::A))
        else {
            return;
        };
        let found = news(run, values);
        if let Some(last) = news::requests(run, values).next_back()
            && std::mem::replace(&mut self.announced, found) != found
        {
            let outcome = || describe::outcome(last, run.session.cluster().history(), &run.map_names());
            workspace.out.announce(caption(run).map_or_else(outcome, |status| plain(&status.text)));
        }
    }

    /// Adds the arrows and the quorums of the user's latest requests.
    fn draw_requests(&self, side: Side, map: Map<'_>, picture: &mut MapPicture) {
        let moves = !map.workspace.page.reduced_motion;
        if let Some(values) = values(map.run) {
            let is_alone = !map.workspace.runs.is_comparing() && map.workspace.shows_recovery(side);
            let mut repairs = Vec::new();
            if is_alone && has_details(map.run, values) {
                self.fill_cards(map.run, values, picture);
                repairs
                    .extend(self.repairs(map.run).filter(|(_, repair)| repair.sent <= map.run.session.now()));
            }
            let requests: Vec<_> = latest(map.run, values).into_iter().flatten().collect();
            let spread = std::slice::from_ref(&self.spread[side]);
            picture.value_arrows = arrows::arrows(map, values, &requests, spread, &repairs, moves);
            // In a scene about a seat, only the sale is shown, and only while it travels.
            if map.is_shop_scene() {
                picture
                    .value_arrows
                    .retain(|arrow| arrow.kind == ArrowKind::Replication && map.workspace.clock.playing);
            }
            quorums::draw(map, values, picture);
            let others = picture.nodes.iter().filter(|mark| mark.shown.is_none());
            picture.dimmed = others.map(|mark| mark.node.into()).collect();
        }
    }
}

/// The key that “Watch one key” starts with.
fn key_to_watch(run: &Run) -> Key {
    let scenario = run.session.scenario();
    let is_quiet = scenario.clients.iter().all(|client| client.pace.sends_nothing());
    let scripted = run.scripted_calls().next_back().filter(|_| is_quiet).map(Call::key);
    let usual = if run.session.has_registers() { Key::QUIET } else { Key(0) };
    // Selecting a shard selects no particular key, so prefer the usual key if the shard has it.
    let has_usual = |key: &Key| {
        run.pointed.chose_shard
            && run.shard_map().is_some_and(|map| map.owner_index(*key) == map.owner_index(usual))
    };
    run.pointed
        .chosen
        .map(|key| if has_usual(&key) { usual } else { key })
        .or(scenario.seat)
        .or(scripted)
        .unwrap_or(usual)
}
