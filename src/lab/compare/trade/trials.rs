//! Asks the pool for the trials of some designs in one period.

use netsplit_experiments::trial::{Measure, Period, Plan};

use super::period::is_steady;
use crate::state::run::side::Side;
use crate::state::worker::tried::{Job, Requester, Tried};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::WORKERS_FOR_A_TABLE;

/// Returns the outcomes once all are known. An outcome is `None` if its design is invalid, or needs too many events.
pub(super) fn outcomes(
    workspace: &mut Workspace,
    links: &[&str],
    period: Period,
) -> Option<Vec<Option<Tried>>> {
    let Workspace { runs, trials, out, .. } = workspace;
    let in_steps = !is_steady(period, runs[Side::A].session.scenario());
    let job =
        |link: &&str| Job::new((*link).to_owned(), Plan { period, measure: Measure::Totals { in_steps } });
    let jobs: Vec<Job> = links.iter().map(job).collect();
    let known: Option<Vec<_>> = jobs.iter().map(|job| trials.find(job)).collect();
    let known = known.map(|results| results.into_iter().map(|result| result.clone().ok()).collect());
    if known.is_none() {
        trials.request(Requester::Trade, &jobs, WORKERS_FOR_A_TABLE, out);
    }
    known
}
