//! The checks of a scripted run that depend on the replicas' state. The simulator sees only the values in `node.store`.

use netsplit_checkers::Verdict;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::{History, Outcome};
use netsplit_sim::protocol::Promise;

use super::{CheckResults, texts};

/// A script that keeps its data elsewhere has empty stores, which would seem to agree, and to have lost every write.
pub(super) fn skip_checks_of_empty_stores(results: &mut CheckResults, frame: &Frame, history: &History) {
    let has_data =
        history.operations.iter().any(|one| matches!(one.outcome, Outcome::Written | Outcome::Swapped));
    if has_data && frame.nodes.iter().all(|node| node.replica.keys.is_empty()) {
        let names = [Promise::Converges, Promise::NoLostWrites].map(Promise::checker);
        for (_, verdict) in results.iter_mut().filter(|(name, _)| names.contains(name)) {
            *verdict = Verdict::unknown(texts::EMPTY_STORES);
        }
    }
}
