//! Describes the result of a fault search in words.

use netsplit_scenario::describe::{self, Phrasing, units};
use netsplit_scenario::model::limits;
use netsplit_scenario::model::{Bookmark, StepAction};
use netsplit_scenario::{Scenario, Session, link};
use netsplit_sim::action::Action;
use serde::{Deserialize, Serialize};

use super::planned_faults::MOST_FAULTS;
use super::{FaultSearcher, FaultType, Tally, Violation};
use crate::texts::fault_search as texts;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchResult {
    /// A one-sentence summary.
    pub says: String,
    /// Sentences that explain the violation. If there is none, they give the confidence bound and the faults
    /// that weren't tried.
    pub details: Vec<String>,
    /// The number of runs up to and including the violation, or else the number of runs in which the
    /// guarantees held.
    pub runs: u32,
    pub found: Option<Counterexample>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counterexample {
    pub promise: String,
    /// Each step's time in nanoseconds, and its description.
    pub steps: Vec<(u64, String)>,
    /// A link that opens the run at the moment of the violation.
    pub link: String,
}

impl FaultSearcher {
    pub(super) fn report_violation(&self, number: u32, violation: &Violation) -> SearchResult {
        let (session, witness) = self.replay(violation).expect("every violation was replayed");
        let steps: Vec<(u64, String)> = violation
            .steps
            .iter()
            .map(|(step, _)| (step.at.0, describe_step(&session, &step.action)))
            .collect();
        let done = steps.iter().map(|(_, words)| &**words).collect::<Vec<_>>().join(texts::THEN);
        let says = match steps.len() {
            0 => texts::NO_FAULT_NEEDED.to_owned(),
            1 => texts::one_step(done),
            count => texts::steps(
                texts::NUMBERS.get(count - 2).map_or(count.to_string(), |word| (*word).to_owned()),
                done,
            ),
        };
        let short = |text: &str, most| text.chars().take(most).collect::<String>();
        let mut bookmarks: Vec<Bookmark> = Vec::new();
        let captions = violation
            .steps
            .iter()
            .zip(&steps)
            .map(|((step, _), (_, words))| (step.at, texts::bookmark(words)));
        for (at, caption) in
            captions.chain([(violation.until, witness.sentence.clone())]).take(limits::BOOKMARKS)
        {
            bookmarks.retain(|bookmark| bookmark.at < at);
            bookmarks.push(Bookmark { at, caption: short(&caption, limits::CAPTION) });
        }
        let scenario = Scenario { note: short(&says, limits::NOTE), bookmarks, ..violation.scenario() };
        let shared = link::SharedRun { scenario, until: violation.until, hash: Some(session.hash()) };
        let details = vec![witness.sentence, session.expectation(violation.promise)];
        let link = link::encode(&shared).unwrap_or_default();
        SearchResult {
            says,
            details,
            runs: number + 1,
            found: Some(Counterexample { promise: violation.promise.to_owned(), steps, link }),
        }
    }

    pub(super) fn report_no_violation(&self, tally: &Tally) -> SearchResult {
        let runs = |count: u32| units::count(count.into(), texts::RUN);
        let says = if tally.held == 0 {
            texts::INCONCLUSIVE.to_owned()
        } else {
            texts::no_violation(runs(tally.held))
        };
        let mut details = Vec::new();
        // The rule of three: after n trials without a failure, the failure rate is below 3/n with 95%
        // confidence (Hanley and Lippman-Hand, 1983).
        if tally.held > 0 {
            let bound = (tally.held >= 30).then(|| texts::bound(units::grouped(f64::from(tally.held / 3))));
            details.push(texts::NOT_A_PROOF.to_owned() + &bound.unwrap_or_default());
        }
        if tally.undecided > 0 {
            details.push(texts::undecided(runs(tally.undecided)));
        }
        let list = |was_tried: bool| {
            let is_it = |fault_type: &FaultType| {
                self.fault_types.iter().any(|(one, _)| one == fault_type) == was_tried
            };
            FaultType::all()
                .filter(is_it)
                .map(FaultType::words)
                .chain((!was_tried).then(|| texts::other_settings(MOST_FAULTS)))
                .collect::<Vec<_>>()
                .join(", ")
        };
        details.extend([texts::tried(list(true)), texts::not_tried(list(false))]);
        SearchResult { says, details, runs: tally.held, found: None }
    }
}

/// Describes a step. A message is described by its kind, sender and receiver, because its id means nothing to
/// a reader.
fn describe_step(session: &Session, step: &StepAction) -> String {
    let (names, about) = (session.names(), session.about());
    let message = |id| describe::message(session.cluster().trace(), id, about, names);
    match *step {
        StepAction::Do(Action::DropMessage(id)) => texts::dropped(message(id)),
        StepAction::Do(Action::DuplicateMessage(id)) => texts::duplicated(message(id)),
        StepAction::Do(Action::HoldMessage(id)) => texts::delayed(message(id)),
        StepAction::Do(Action::ReleaseMessage(id)) => texts::released(message(id)),
        StepAction::Do(Action::Partition(ref sides)) if sides.len() == 2 => {
            let side = |side: usize| {
                let all: Vec<_> = sides[side].iter().map(|one| names.endpoint(*one)).collect();
                netsplit_texts::listed(&all, "and")
            };
            texts::partitioned(side(0), side(1))
        }
        _ => describe::step(names, about, step, Phrasing::Past),
    }
}
