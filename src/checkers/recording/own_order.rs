//! Confirms that a model holds with every client's own order, if the history's numbers leave some of it out
//! ([`crate::history::ties`]). A violation needs no confirmation, because more order can't excuse it.

use std::cell::LazyCell;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use super::readings::leave_open;
use super::{Checked, Recording, checkers, explain_each, needs_times};
use crate::history::observation::Observations;
use crate::history::ties::Numbering;
use crate::models::sequential;
use crate::{Checker, Doubt, Input, Verdict, find, linearizability, texts};

/// How many of a suspected violation's clients get a numbering that keeps their order.
const SUSPECTS: usize = 3;
/// In a short history, other clients get one too, until this many operations have been checked.
const SPARE_OPERATIONS: usize = 20_000;

pub(super) fn confirm(history: &Recording, input: &Input<'_>, budget: u64, results: &mut [Checked<'_>]) {
    let (Some(ties), seen) = (&history.ties, input.observations) else { return };
    let is_strongest = |checker: &Checker| checker.name == linearizability::CHECKER.name;
    let is_ruled_out = results.iter().any(|(_, verdict, _)| matches!(verdict, Verdict::Broken(_)));
    // One interleaving usually settles a weaker model, so the search gets less for those.
    let steps = if results.iter().any(|result| is_strongest(result.0)) { budget } else { budget / 8 };
    let linearizable = LazyCell::new(|| sequential::linearize(seen, ties, steps));
    let strict = LazyCell::new(|| ties.renumbered(seen, Numbering::Strict));
    // With the clients' own orders, a search may succeed where so many overlapping operations defeated it.
    let has_given_up =
        results.iter().any(|(_, verdict, _)| matches!(verdict, Verdict::Unknown(why) if why.spent > 0));
    for result in results.iter_mut().filter(|result| result.1 == Verdict::Holds || has_given_up) {
        let Some(checker) = find(result.0.name) else { continue };
        let is_implied = checkers().any(|other| other.name == checker.name);
        let follows = is_implied && !is_ruled_out && *linearizable == Some(true);
        if result.1 != Verdict::Holds && follows {
            (result.1, result.2) = (Verdict::Holds, String::new());
        }
        if result.1 != Verdict::Holds || follows {
            continue;
        }
        let check = |(copy, ids): &(Observations, Vec<OpId>)| {
            let input = Input { observations: copy, ..*input };
            let (_, verdict, sentence) = explain_each(&[checker], &input, budget).remove(0);
            (with_original_ids(verdict, copy, ids, seen), sentence)
        };
        let (verdict, sentence) = check(&strict);
        let witness = match &verdict {
            Verdict::Holds => continue,
            Verdict::Broken(witness) if needs_times(checker) || !is_implied => witness,
            // The other models ignore the order between clients, so any interleaving decides them.
            _ => {
                (result.1, result.2) = (verdict, sentence);
                continue;
            }
        };
        let mut suspects = Vec::new();
        let most = SUSPECTS.max(SPARE_OPERATIONS / seen.operations.len());
        let of_witness = witness.operations.iter().rev().map(|id| &seen.operations[id.index()]);
        for session in of_witness.chain(&seen.operations).map(|one| one.session) {
            suspects.extend((suspects.len() < most && !suspects.contains(&session)).then_some(session));
        }
        let mut tried = (suspects.into_iter())
            .map(|session| check(&ties.renumbered(seen, Numbering::Lenient(Some(session)))));
        if let Some(broken) = tried.find(|(verdict, _)| matches!(verdict, Verdict::Broken(_))) {
            (result.1, result.2) = broken;
        } else if is_strongest(checker) && *linearizable == Some(false) {
            let witness = sequential::why_not_linearizable(seen, ties);
            (result.2, result.1) = (witness.sentence.clone(), Verdict::Broken(witness));
        } else {
            leave_open(result, Doubt::Ties, texts::files::DEPENDS_ON_TIES.to_owned());
        }
    }
}

fn with_original_ids(
    mut verdict: Verdict,
    copy: &Observations,
    ids: &[OpId],
    seen: &Observations,
) -> Verdict {
    if let Verdict::Broken(witness) = &mut verdict {
        witness.operations.iter_mut().for_each(|id| *id = ids[id.index()]);
        witness.operations.put_in_order();
        let last = copy.operations.iter().find(|one| one.returned == witness.event);
        witness.event =
            witness.event.and(last).and_then(|last| seen.operations[ids[last.id.index()].index()].returned);
    }
    verdict
}
