//! What a hunt came to, in words.

use netsplit_scenario::describe::{self, Phrasing, units};
use netsplit_scenario::model::limits;
use netsplit_scenario::model::{Bookmark, StepAction};
use netsplit_scenario::{Scenario, Session, link};
use netsplit_sim::action::Action;
use serde::{Deserialize, Serialize};

use super::planned_faults::MOST_BLOWS;
use super::{Catch, Hunt, Means, Tally};
use crate::texts::fault_search as texts;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// One sentence.
    pub says: String,
    /// What went wrong; or how sure it is that nothing does, and what was not tried.
    pub details: Vec<String>,
    /// The runs up to the catch, or those that held.
    pub runs: u32,
    pub found: Option<Found>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    pub promise: String,
    /// When, in nanoseconds, and what.
    pub steps: Vec<(u64, String)>,
    /// The run, at the moment when the promise is broken.
    pub link: String,
}

impl Hunt {
    pub(super) fn found(&self, number: u32, catch: &Catch) -> Answer {
        let (session, witness) = self.replay(catch).expect("every catch was replayed");
        let steps: Vec<(u64, String)> =
            catch.steps.iter().map(|(step, _)| (step.at.0, words(&session, &step.action))).collect();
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
        let captions =
            catch.steps.iter().zip(&steps).map(|((step, _), (_, words))| (step.at, texts::bookmark(words)));
        for (at, caption) in captions.chain([(catch.until, witness.sentence.clone())]).take(limits::BOOKMARKS)
        {
            bookmarks.retain(|bookmark| bookmark.at < at);
            bookmarks.push(Bookmark { at, caption: short(&caption, limits::CAPTION) });
        }
        let scenario = Scenario { note: short(&says, limits::NOTE), bookmarks, ..catch.scenario() };
        let shared = link::SharedRun { scenario, until: catch.until, hash: Some(session.hash()) };
        let details = vec![witness.sentence, session.expectation(catch.promise)];
        let link = link::encode(&shared).unwrap_or_default();
        Answer {
            says,
            details,
            runs: number + 1,
            found: Some(Found { promise: catch.promise.to_owned(), steps, link }),
        }
    }

    pub(super) fn held(&self, tally: &Tally) -> Answer {
        let runs = |count: u32| units::count(count.into(), texts::RUN);
        let says = if tally.held == 0 {
            texts::INCONCLUSIVE.to_owned()
        } else {
            texts::no_violation(runs(tally.held))
        };
        let mut details = Vec::new();
        // No failure in n trials: with 95 % confidence the chance is below 3/n (Hanley and Lippman-Hand, 1983).
        if tally.held > 0 {
            let bound = (tally.held >= 30).then(|| texts::bound(units::grouped(f64::from(tally.held / 3))));
            details.push(texts::NOT_A_PROOF.to_owned() + &bound.unwrap_or_default());
        }
        if tally.undecided > 0 {
            details.push(texts::undecided(runs(tally.undecided)));
        }
        let list = |was_tried: bool| {
            let is_it = |means: &Means| self.means.iter().any(|(one, _)| one == means) == was_tried;
            Means::all()
                .filter(is_it)
                .map(Means::words)
                .chain((!was_tried).then(|| texts::other_settings(MOST_BLOWS)))
                .collect::<Vec<_>>()
                .join(", ")
        };
        details.extend([texts::tried(list(true)), texts::not_tried(list(false))]);
        Answer { says, details, runs: tally.held, found: None }
    }
}

/// A message's number says nothing, so its kind and its way are named.
fn words(session: &Session, step: &StepAction) -> String {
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
                match all.split_last() {
                    Some((last, others @ [_, ..])) => texts::and(others.join(", "), last),
                    _ => all.concat(),
                }
            };
            texts::partitioned(side(0), side(1))
        }
        _ => describe::step(names, about, step, Phrasing::Past),
    }
}
