//! The branches of a run. A fork keeps the run as it is and continues on a new branch. Each branch has its own script,
//! and one of them is open. A link holds only the open one.

use std::rc::Rc;

use netsplit_scenario::model::limits;
use netsplit_scenario::session::SavedSession;
use netsplit_scenario::{Problem, Session};
use netsplit_sim::time::Time;

use super::texts;

pub const MOST: usize = 24;
const NAME: usize = 40;
/// The highest number that is read back from storage. It leaves room for new ones.
const HIGHEST: usize = 1_000_000;
/// The placeholder for a missing value in a stored line.
pub(crate) const NOTHING: &str = "-";

#[derive(Clone)]
pub struct Branch {
    pub number: usize,
    pub name: String,
    /// The branch that it was forked from, and when.
    pub from: Option<(usize, Time)>,
    /// Its state when it was last open. It is shared with the undo history's copies of the branches.
    pub kept: Rc<SavedSession>,
}

/// All branches; empty if the run was never forked.
#[derive(Clone, Default)]
pub struct Branches {
    all: Vec<Branch>,
    /// The number of the open branch.
    pub current: usize,
    pub(crate) touched: u64,
}

impl Branches {
    /// Forks the run at the playhead and returns the new branch's number, or `None` if there are too many. The new branch drops
    /// the later script steps.
    pub fn fork(&mut self, session: &mut Session) -> Option<usize> {
        if self.all.len() >= MOST {
            return None;
        }
        if self.all.is_empty() {
            let name = texts::FIRST_RUN.to_owned();
            self.all.push(Branch { number: 0, name, from: None, kept: Rc::new(session.save()) });
        } else if let Some(branch) = self.find(self.current) {
            branch.kept = Rc::new(session.save());
        }
        session.edit().fork();
        self.touched += 1;
        let number = self.all.iter().map(|branch| branch.number + 1).max().unwrap_or(0);
        let from = Some((self.current, session.now()));
        self.all.push(Branch { number, name: texts::branch(number), from, kept: Rc::new(session.save()) });
        self.current = number;
        Some(number)
    }

    fn find(&mut self, number: usize) -> Option<&mut Branch> {
        self.all.iter_mut().find(|branch| branch.number == number)
    }

    pub fn switch(&mut self, number: usize, session: &mut Session) -> Result<String, Vec<Problem>> {
        if let Some(branch) = self.find(self.current) {
            branch.kept = Rc::new(session.save());
        }
        let branch = self.find(number).ok_or_else(Vec::new)?;
        *session = Session::restore(&branch.kept)?.with_thinning();
        let name = branch.name.clone();
        self.current = number;
        self.touched += 1;
        Ok(name)
    }

    pub fn rename(&mut self, number: usize, name: &str) {
        let name = shortened(name);
        if let Some(branch) = self.find(number).filter(|_| !name.is_empty()) {
            branch.name = name;
            self.touched += 1;
        }
    }

    /// Removes a branch other than the open one. Its children are attached to its parent.
    pub fn remove(&mut self, number: usize) -> Option<Branch> {
        let place = self.all.iter().position(|branch| branch.number == number && number != self.current)?;
        let dropped = self.all.remove(place);
        self.touched += 1;
        for branch in &mut self.all {
            if let Some((from, at)) = branch.from
                && from == number
            {
                // It shares with its grandparent only the history that its parent shared.
                branch.from = dropped.from.map(|(from, earlier)| (from, at.min(earlier)));
            }
        }
        Some(dropped)
    }

    /// All branches with their depth in the tree, each below its parent.
    pub fn tree(&self) -> Vec<(&Branch, usize)> {
        let children = |of: Option<usize>, depth: usize| {
            let left = move |branch: &&Branch| branch.from.map(|(from, _)| from) == of;
            self.all.iter().rev().filter(left).map(move |branch| (branch, depth))
        };
        let mut open: Vec<_> = children(None, 0).collect();
        let mut tree = Vec::new();
        while let Some((branch, depth)) = open.pop() {
            tree.push((branch, depth));
            open.extend(children(Some(branch.number), depth + 1));
        }
        tree
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// One line for each branch, with at most this many undo steps. The open branch is stored elsewhere, so its line omits the
    /// session. `None` if one is too long for a link.
    pub(crate) fn write(&self, steps: usize) -> Option<String> {
        let line = |branch: &Branch| {
            let is_current = branch.number == self.current;
            let kept = if is_current { NOTHING.to_owned() } else { branch.kept.write(steps)? };
            let (from, at) =
                branch.from.map_or((NOTHING.to_owned(), Time::ZERO), |(from, at)| (from.to_string(), at));
            Some(format!("{} {from} {} {kept} {}\n", branch.number, at.0, branch.name))
        };
        self.all.iter().map(line).collect()
    }

    /// Parses the output of [`Branches::write`]. `open_session` is the run of the current branch.
    pub(crate) fn read(text: &str, current: usize, open_session: &SavedSession) -> Option<Self> {
        let mut all: Vec<Branch> = Vec::new();
        for line in text.lines().take(MOST + 1) {
            let mut words = line.splitn(5, ' ');
            let number = words.next()?.parse().ok().filter(|number| *number <= HIGHEST)?;
            let (from, at) = (words.next()?, Time(words.next()?.parse().ok()?).min(limits::TIME));
            let from = if from == NOTHING { None } else { Some((from.parse().ok()?, at)) };
            let kept = match words.next()? {
                NOTHING if number == current => open_session.clone(),
                kept => SavedSession::read(kept)?,
            };
            // A branch is younger than its parent.
            let is_in_order = all.last().is_none_or(|last| last.number < number)
                && from.is_none_or(|(from, _)| all.iter().any(|branch| branch.number == from));
            let name = Some(shortened(words.next()?)).filter(|name| is_in_order && !name.is_empty())?;
            all.push(Branch { number, name, from, kept: Rc::new(kept) });
        }
        if all.is_empty() {
            return Some(Self::default());
        }
        let is_whole = all.len() <= MOST && all.iter().any(|branch| branch.number == current);
        is_whole.then_some(Self { all, current, touched: 0 })
    }
}

fn shortened(name: &str) -> String {
    name.trim().chars().filter(|c| !c.is_control()).take(NAME).collect()
}
