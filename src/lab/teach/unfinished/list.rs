//! The list of unfinished work as the browser stores it, and its bounds. The stored text may be damaged or come from another
//! version, so a line is either read completely or ignored.

use netsplit_gradebook::assignment::token::is_same_name;
use netsplit_scenario::link::{percent_decoded, percent_encoded};

use crate::state::page::route::Route;

const MOST_RUNS: usize = 5;
const MOST_BYTES: usize = 200_000;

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

/// The list with the work at its start, in place of the entry with the id `replaced`. Only runs are dropped to make room, the oldest
/// first. `None` if that isn't enough.
pub(super) fn with(list: &[Work], work: &Work, replaced: Option<u64>) -> Option<Vec<Work>> {
    let is_replaced =
        |old: &Work| old.is(work.kind, work.id) || Some(old.id) == replaced && old.is_alternative_to(work);
    let others = list.iter().filter(|old| !is_replaced(old));
    let mut list: Vec<Work> = [work].into_iter().chain(others).cloned().collect();
    let is_run = |work: &Work| work.kind == Kind::Run;
    while list.iter().filter(|work| is_run(work)).count() > MOST_RUNS || write(&list).len() > MOST_BYTES {
        let oldest_run = list.iter().rposition(is_run).filter(|index| *index > 0)?;
        list.remove(oldest_run);
    }
    Some(list)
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

    fn ids(list: &[Work]) -> Vec<u64> {
        list.iter().map(|work| work.id).collect()
    }

    #[test]
    fn a_sixth_run_drops_the_first_but_a_sixth_draft_or_attempt_drops_nothing() {
        for (kind, kept) in [(Kind::Run, 5), (Kind::Draft, 8), (Kind::Attempt, 8)] {
            let add = |list: Vec<Work>, id| with(&list, &Work { kind, ..attempt("a", id, 0) }, None);
            let list = (0..8).try_fold(Vec::new(), add).expect("there is room");
            assert_eq!(ids(&list), (0..8).rev().take(kept).collect::<Vec<_>>());
        }
    }

    #[test]
    fn a_full_list_drops_runs_and_then_refuses_new_work() {
        let large = |kind, id| Work { kind, explanation: "x".repeat(60_000), ..attempt("a", id, 0) };
        let mut list = vec![large(Kind::Run, 3), large(Kind::Run, 2), large(Kind::Draft, 1)];
        for (id, kept) in [(4, [4, 3, 1]), (5, [5, 4, 1])] {
            list = with(&list, &large(Kind::Attempt, id), None).expect("a run makes room");
            assert_eq!(ids(&list), kept);
        }
        assert!(Kind::ALL.into_iter().all(|kind| with(&list, &large(kind, 6), None).is_none()));
        assert_eq!(ids(&with(&list, &large(Kind::Attempt, 6), Some(4)).expect("it replaces one")), [6, 5, 1]);
    }
}
