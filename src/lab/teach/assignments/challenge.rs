//! The state that a level of the design challenges adds to its assignment: its hints, and the results for its debrief.

use netsplit_gradebook::assignment::marks::Mark;
use netsplit_gradebook::assignment::{Permission, link_of};
use netsplit_gradebook::level::{self, Level};
use netsplit_sim::time::Time;

use super::missed::Miss;
use super::{Assignments, texts};
use crate::design::setup::headline::nodes::resize_cluster;
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The name and the text of each level's file, in order.
static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/levels.rs"));

/// A level opens at this time, when it has a leader and its meters have values.
const WARM: Time = Time(5_000_000_000);
/// In virtual seconds per second. The lab would play a single site too slowly for the meters to follow a change.
const SLOWEST: f64 = 0.5;
/// This many of the first levels hide the tabs that they don't need.
const EARLY_LEVELS: usize = 5;

/// The levels' ids, in order.
pub fn ids() -> Vec<&'static str> {
    FILES.iter().filter_map(|(file, _)| level::id_of(file)).collect()
}

pub struct Challenge {
    pub level: Level,
    /// From 1.
    pub number: usize,
    pub hints_shown: usize,
    /// The latest result of the reader's design. It stays while the next design is tested, so that the debrief doesn't flicker.
    pub own: Option<Mark>,
    /// The result of the level's solution.
    pub ours: Option<Mark>,
    /// A round of grading, and the goals that were missed in it.
    pub(super) misses: (u32, Vec<Miss>),
    /// False as long as every design has won, as when the reader opens a link to someone else's solution.
    is_own_work: bool,
}

impl Challenge {
    pub(super) fn open(id: &str, is_at_start: bool) -> Result<Self, String> {
        let found = (1..).zip(FILES).find(|(_, (file, _))| level::id_of(file) == Some(id));
        let (number, (file, text)) = found.ok_or_else(|| texts::no_such_level(ids().join(", ")))?;
        let level = level::read(file, text).map_err(|problems| format!("{file}: {}", problems[0]))?;
        Ok(Self {
            level,
            number,
            hints_shown: 0,
            own: None,
            ours: None,
            misses: (0, Vec::new()),
            is_own_work: is_at_start,
        })
    }

    /// `marks` has the reader's result, and then possibly ours.
    pub(super) fn on_marks(&mut self, marks: &[Mark]) {
        match marks {
            [own] => {
                self.is_own_work |= !own.is_solved();
                self.own = Some(own.clone());
            }
            [_, ours] => self.ours = Some(ours.clone()),
            _ => {}
        }
    }

    pub fn is_solved(&self) -> bool {
        self.own.as_ref().is_some_and(Mark::is_solved)
    }

    /// Whether the level permits a change that is made under Settings.
    pub fn permits_settings(&self) -> bool {
        use Permission::{Clients, Hardware, Network, Retries, Settings, Sharding};
        [Settings, Sharding, Retries, Clients, Hardware, Network]
            .into_iter()
            .any(|one| self.level.assignment.terms.permits(one))
    }

    /// Whether the level offers the tab that is named after this panel.
    pub fn needs_tab(&self, name: Panel) -> bool {
        self.number > EARLY_LEVELS
            || match name {
                Panel::SPACE_TIME => false,
                Panel::COMPARE => self.level.assignment.terms.permits(Permission::Replication),
                Panel::SETUP => self.permits_settings(),
                _ => true,
            }
    }

    pub(crate) fn counts_as_progress(&self) -> bool {
        self.is_own_work && self.is_solved()
    }

    pub fn next_id(&self) -> Option<&'static str> {
        ids().get(self.number).copied()
    }

    pub fn solution_link(&self) -> String {
        link_of(self.level.solution.clone())
    }
}

impl Assignments {
    /// The open level.
    pub fn challenge(&self, page: &Page) -> Option<&Challenge> {
        page.assignment().and(self.challenge.as_deref())
    }

    pub fn show_hint(&mut self, out: &mut Outbox) {
        if let Some(challenge) = &mut self.challenge {
            challenge.hints_shown = challenge.level.hints.len().min(challenge.hints_shown + 1);
            out.push(Effect::Show("hint"));
        }
    }

    /// Copies the address of the level with the reader's design, without the faults that they tried.
    pub fn copy_solution(&self, workspace: &mut Workspace) {
        let link = super::test_run::design(workspace).map(link_of);
        workspace.out.push(Effect::Copy(workspace.page.address(&self.route(link.as_deref()))));
    }

    /// Turns the open level into an ordinary assignment, whose link contains its goals. So a later change of the level can't
    /// change a class's grades.
    pub(crate) fn make_homework(&mut self, workspace: &mut Workspace) {
        if workspace.page.assignment().is_some() && self.challenge.take().is_some() {
            self.publish(workspace);
        }
    }
}

pub fn set_node_count(workspace: &mut Workspace, count: usize) {
    workspace.begin_undo_group();
    resize_cluster(workspace, Side::A, count);
    workspace.resume_after_gesture();
}

/// Plays a level's run that has just been opened.
pub(super) fn begin(workspace: &mut Workspace) {
    workspace.skip_verification();
    workspace.play_new_run_to(workspace.runs[Side::A].session.seek_target().max(WARM));
    workspace.clock.play_at(SLOWEST);
    workspace.clock.speed = workspace.clock.speed.max(workspace.default_speed());
    workspace.clock.playing = !workspace.page.reduced_motion;
}
