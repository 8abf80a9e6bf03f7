//! The list of unfinished work as the browser stores it, and its bounds. The stored text may be damaged or come from another
//! version, so a line is either read completely or ignored.

use netsplit_gradebook::assignment::token::is_same_name;
use netsplit_scenario::link::{percent_decoded, percent_encoded};

use crate::page::route::Route;

/// The most attempts at one assignment. Drafts and runs have the same bound.
pub(crate) const MOST: usize = 5;
pub(crate) const MOST_BYTES: usize = 200_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A student's attempt at an assignment or a puzzle.
    Attempt,
    /// An assignment that a teacher has edited.
    Draft,
    /// A run or a comparison that was changed outside any assignment.
    Run,
}

impl Kind {
    const ALL: [Self; 3] = [Self::Attempt, Self::Draft, Self::Run];

    fn name(self) -> &'static str {
        ["attempt", "draft", "run"][self as usize]
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    pub kind: Kind,
    /// A hash of the content. Unlike the address, it doesn't depend on the playhead.
    pub(crate) id: u64,
    /// The fragment that opens it, including `#`.
    pub(crate) address: String,
    /// A few words that tell it apart from other work of its kind. Empty for an attempt at a puzzle.
    pub summary: String,
    /// `None` unless it is an attempt that has been graded.
    pub goals_met: Option<usize>,
    /// What the student has typed for the token.
    pub(crate) name: String,
    pub(crate) explanation: String,
}

impl Work {
    pub(super) fn is(&self, kind: Kind, id: u64) -> bool {
        self.kind == kind && self.id == id
    }

    /// Whether both are attempts at the same assignment, or both are drafts, or both are runs.
    pub(super) fn is_alternative_to(&self, other: &Self) -> bool {
        self.kind == other.kind && (self.kind != Kind::Attempt || self.assignment() == other.assignment())
    }

    /// Whether a student with this name may see it. Work without a name is anyone's.
    pub(crate) fn is_shown_to(&self, name: &str) -> bool {
        self.name.trim().is_empty() || is_same_name(&self.name, name)
    }

    pub(super) fn assignment(&self) -> Option<String> {
        if let Route::Assignment(code, _) = Route::parse(&self.address) { Some(code) } else { None }
    }

    pub(super) fn write(&self) -> String {
        let Self { kind, id, address, .. } = self;
        let goals = self.goals_met.map(|count| count.to_string()).unwrap_or_default();
        let [summary, name, explanation] =
            [&self.summary, &self.name, &self.explanation].map(|text| percent_encoded(text));
        format!("{} {id} {goals} {address} {summary} {name} {explanation}\n", kind.name())
    }

    pub(super) fn read(line: &str) -> Option<Self> {
        let mut words = line.strip_suffix('\n')?.split(' ');
        let kind = words.next().and_then(|name| Kind::ALL.into_iter().find(|kind| kind.name() == name))?;
        let (id, goals_met) = (words.next()?.parse().ok()?, words.next()?.parse().ok());
        let address = words.next()?.to_owned();
        let mut text = || words.next().map(percent_decoded);
        let (summary, name, explanation) = (text()?, text()?, text()?);
        let is_valid = match Route::parse(&address) {
            Route::Assignment(..) => kind != Kind::Run,
            Route::Run(_) | Route::Compare(..) => kind == Kind::Run,
            _ => false,
        };
        is_valid.then_some(Self { kind, id, address, summary, goals_met, name, explanation })
    }
}

pub(crate) fn read(text: &str) -> Vec<Work> {
    text.split_inclusive('\n').filter_map(Work::read).collect()
}

pub(super) fn write(list: &[Work]) -> String {
    list.iter().map(Work::write).collect()
}

/// Puts the work first, drops whatever exceeds the bounds, and returns the text to store.
pub(super) fn add(list: &mut Vec<Work>, work: Work) -> String {
    list.retain(|other| !other.is(work.kind, work.id));
    loop {
        let alternatives = || list.iter().enumerate().filter(|(_, other)| other.is_alternative_to(&work));
        // The oldest of the worst goes, so that a few slips can't push out a solution.
        let worst = alternatives().rev().min_by_key(|(_, other)| other.goals_met).map(|(index, _)| index);
        let Some(index) = worst.filter(|_| alternatives().count() >= MOST) else { break };
        list.remove(index);
    }
    list.insert(0, work);
    loop {
        let text = write(list);
        if text.len() <= MOST_BYTES {
            return text;
        }
        // Playing in the lab must not push out homework.
        let oldest_run = list.iter().rposition(|other| other.kind == Kind::Run);
        list.remove(oldest_run.unwrap_or(list.len() - 1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attempt(assignment: &str, id: u64, goals_met: usize) -> Work {
        Work {
            kind: Kind::Attempt,
            id,
            address: format!("#/task/{assignment}/3.run"),
            summary: "3 nodes, Raft".to_owned(),
            goals_met: Some(goals_met),
            name: String::new(),
            explanation: "Two lines,\n100% <b>mine</b>".to_owned(),
        }
    }

    #[test]
    fn a_damaged_line_is_ignored_and_the_others_are_read() {
        let works = [attempt("a", 1, 2), attempt("b", 2, 0)];
        let [first, second] = works.each_ref().map(Work::write);
        let damaged =
            "\u{0}é\nrun 1  #/present/x a b c\nattempt x  #/task/a/b a b c\nattempt 3  #/task/a/b\n";
        assert_eq!(read(&format!("{first}{damaged}{second}")), works);
        for end in 0..second.len() {
            assert_eq!(read(&format!("{first}{}", &second[..end])), works[..1]);
        }
    }

    #[test]
    fn slips_push_out_neither_the_best_attempt_nor_another_assignment() {
        let mut list = vec![attempt("a", 1, 3), attempt("b", 2, 0)];
        for id in 10..20 {
            add(&mut list, attempt("a", id, 1));
        }
        assert_eq!(list.iter().map(|work| work.id).collect::<Vec<_>>(), [19, 18, 17, 16, 1, 2]);
    }

    #[test]
    fn a_full_list_drops_runs_before_attempts() {
        let address = format!("#/lab/{}", "x".repeat(60_000));
        let mut list = vec![attempt("a", 1, 0)];
        for id in 10..15 {
            let run = Work { kind: Kind::Run, address: address.clone(), ..attempt("a", id, 0) };
            assert!(add(&mut list, run).len() <= MOST_BYTES);
        }
        assert_eq!(list.iter().map(|work| work.id).collect::<Vec<_>>(), [14, 13, 12, 1]);
    }
}
