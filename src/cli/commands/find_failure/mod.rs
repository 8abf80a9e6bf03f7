//! `netsplit find-failure`: the smallest fault that violates a guarantee.
//!
//! As JSON: `state`, `broken`, `holds` or `unknown`; `sentence` and `details`, as printed; `runs`, those up to the catch, or those
//! that held; and `found`, which is null or has `verdict` (its name), `steps` (each `time_ns` and `sentence`) and `link`.

pub(crate) mod options;

use netsplit_experiments::fault_search::{FaultSearcher, SearchOptions, SearchResult, Tally};
use netsplit_scenario::describe::units;
use netsplit_sim::time::Time;
use serde_json::{Value, json};

use self::options::FindFailureOptions;
use crate::commands::sweep;
use crate::input::{ReadFile, open};
use crate::reply::{Reply, heading, table, wrapped};
use crate::{Watcher, json, threads};

pub(crate) fn find_failure(
    options: &FindFailureOptions,
    read: ReadFile<'_>,
    watcher: Watcher<'_>,
) -> Result<Reply, String> {
    let FindFailureOptions { source, promises, faults, within, set, runs, seed, threads, json } =
        options.clone();
    let mut scenario = open(&source, read)?.scenario;
    sweep::set(&set, &mut scenario)?;
    let quarry =
        SearchOptions { promises, means: faults, within_contract: within.is_some(), seed, runs, aims: true };
    let hunt = FaultSearcher::new(scenario, quarry).map_err(|problem| format!("{problem}\n"))?;
    let mut tally = Tally::default();
    threads::share(
        runs as usize,
        threads,
        |number| hunt.run(number as u32),
        |number, outcome| {
            tally.add(number as u32, outcome);
            (watcher.progress)(&format!("{} of {runs} runs", tally.counted()));
            tally.first_violation().is_none()
        },
    );
    (watcher.progress)("minimising the faults");
    let answer = hunt.answer(&tally);
    let (code, state) = match answer.found {
        Some(_) => (1, "broken"),
        None if answer.runs == 0 => (2, "unknown"),
        None => (0, "holds"),
    };
    Ok(Reply {
        code,
        ..Reply::good(if json { json::print(as_json(&answer, state)) } else { as_text(&answer) })
    })
}

fn as_json(answer: &SearchResult, state: &str) -> Value {
    let found = answer.found.as_ref().map(|found| {
        let steps: Vec<Value> =
            found.steps.iter().map(|(ns, words)| json!({ "time_ns": ns, "sentence": words })).collect();
        json!({ "verdict": found.promise, "steps": steps, "link": found.link })
    });
    json!({ "state": state, "sentence": answer.says, "details": answer.details, "runs": answer.runs, "found": found })
}

fn as_text(answer: &SearchResult) -> String {
    let details: String = answer.details.iter().map(|detail| wrapped(detail, 2)).collect();
    let Some(found) = &answer.found else { return wrapped(&answer.says, 0) + &details };
    let steps: Vec<_> =
        found.steps.iter().map(|(ns, words)| vec![units::playhead(Time(*ns)), words.clone()]).collect();
    let broken = heading(&format!("{} is broken", found.promise));
    let link = heading("Link (for netsplit run, netsplit text, or after lab/#/lab/)");
    format!("{}{}{broken}{details}{link}{}\n", wrapped(&answer.says, 0), table(&steps), found.link)
}
