//! `netsplit export`: plays a scenario and writes what its clients saw in the words of other people's tools.

pub(crate) mod options;

use netsplit_checkers::Observations;
use netsplit_checkers::formats::{self, Format};
use netsplit_experiments::history_check;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::Series;
use netsplit_scenario::problem::one_of;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use self::options::{CSV, ExportOptions, SHIVIZ};
use crate::input::{ReadFile, open};
use crate::reply::{Reply, did_you_mean, sentences};
use crate::warnings;

pub(crate) fn export(options: &ExportOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let source = &options.source;
    let mut shared = open(source, read)?;
    let until = options.until.unwrap_or(shared.end());
    if let Some(seed) = options.seed {
        shared.scenario.seed = seed;
    }
    let session = Session::new(shared.scenario).map_err(|problems| sentences(source, &problems))?;
    let mut session = history_check::session_for(&options.format, session);
    let progress = session.seek(until, u64::MAX);
    let code = warnings::exit_code(&session, progress);
    let warning = match progress {
        Progress::TraceFull => warnings::stopped_early(&session, until),
        Progress::Reached | Progress::OutOfBudget => warnings::unplayed_steps(session.scenario(), until),
    };
    let format = match options.format.as_str() {
        other @ (CSV | SHIVIZ) if options.key.is_some() => {
            return Err(format!("--key works only with history formats, not with {other}\n"));
        }
        CSV => {
            let table = session.metrics().csv(Series::Operations, Time::ZERO, Time::MAX);
            return Ok(Reply { code, out: table, error: warning });
        }
        SHIVIZ => {
            let log = history_check::write(&mut session, SHIVIZ)?;
            return Ok(Reply { code, out: log.text, error: warning });
        }
        history => Format::find(history).expect("the arguments take no other"),
    };
    let observations = Observations::from_history(session.cluster().history());
    let key = options.key.as_deref().map(|name| key(&observations, name)).transpose()?;
    let fitted = formats::fit(format, &observations, key);
    let text = formats::write(format, &fitted.observations)
        .map_err(|unsayable| format!("{source}: can't be written as {}: {unsayable}\n", format.title()))?;
    let notes = fitted.notes.iter().map(|note| format!("{source}: {note}\n")).chain([warning]).collect();
    Ok(Reply { code, out: text, error: notes })
}

fn key(observations: &Observations, name: &str) -> Result<Key, String> {
    let mut keys: Vec<Key> = observations.operations.iter().map(|operation| operation.key).collect();
    keys.sort_unstable();
    keys.dedup();
    let names: Vec<_> = keys.iter().map(|&key| observations.key_name(key)).collect();
    let found = names.iter().position(|other| *other == name).map(|index| keys[index]);
    let names: Vec<&str> = names.iter().map(|name| &**name).collect();
    let near = did_you_mean(name, names.iter().copied());
    found.ok_or_else(|| {
        format!("this run has no operations on key {name:?}; its keys are {}{near}\n", one_of(names))
    })
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::format::text;
    use serde_json::Value;

    use super::*;
    use crate::tests::{SCENARIO, json, netsplit, perform, with_files};

    #[test]
    fn a_run_is_exported_and_checked_alike() {
        for format in ["jsonl", "edn"] {
            let exported = netsplit(&["export", "a.toml", "--format", format, "--until", "2s"]);
            assert_eq!((exported.code, exported.error.as_str()), (0, ""));
            let read = |name: &str| Ok((name == "exported").then(|| exported.out.clone()));
            let words = ["check", "exported", "--model", "all", "--json"].map(str::to_owned);
            let checked = json(&perform(&words, &read));
            let run = json(&netsplit(&["run", "a.toml", "--json", "--until", "2s"]));
            for promise in ["linearizable", "read-your-writes-by-clock", "monotonic-reads-by-clock"] {
                let verdict = |list: &Value| {
                    let list = list.as_array().expect("a list");
                    list.iter().find(|one| one["name"] == promise).expect("a verdict")["state"].clone()
                };
                assert_eq!(verdict(&checked["verdicts"]), verdict(&run["verdicts"]), "{promise}");
            }
            assert!(checked["operations"].as_u64() > Some(100), "{checked}");
        }
        let log = netsplit(&["export", "a.toml", "--format", "porcupine-etcd", "--key", "k1"]);
        assert_eq!(log.code, 0, "{}", log.error);
        assert!(log.out.starts_with("INFO  jepsen.util - 0\t:invoke\t:"), "{}", log.out);
        let read = |name: &str| Ok((name == "exported").then(|| log.out.clone()));
        assert_eq!(perform(&["check", "exported"].map(str::to_owned), &read).code, 0);
        let shiviz = netsplit(&["export", "a.toml", "--format", "shiviz", "--until", "100ms"]).out;
        assert!(
            shiviz.starts_with(
                "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nn1 {\"n1\": 1}\nn1  starts, at "
            ),
            "{shiviz}"
        );
        let wrong = |words: &[&str]| netsplit(&[&["export", "a.toml"], words].concat()).error;
        assert!(
            wrong(&["--format", "edn", "--key", "k99"])
                .starts_with("this run has no operations on key \"k99\"; its keys are k1")
        );
    }

    #[test]
    #[ignore = "slow"]
    fn an_export_says_if_the_run_reached_its_limit() {
        let scenario = "keys = 100\nprotocol = { name = 'raft' }\nnodes = [{ name = 'n1' }]\n\
            clients = [{ name = 'c1', pace = { kind = 'open', per_second = 2000 } }]";
        let words = ["export", "a.toml", "--format", "jsonl", "--key", "k1", "--until", "3000s"];
        let exported = with_files(&words, &[("a.toml", scenario)]);
        assert!(exported.code == 2 && exported.error.contains("stopped early"), "{}", exported.error);
    }

    #[test]
    fn the_seed_option_replaces_the_seed_of_the_file() {
        let export = |scenario: &str, more: &[&str]| {
            let words = [&["export", "a", "--format", "jsonl", "--until", "200ms"], more].concat();
            with_files(&words, &[("a", scenario)])
        };
        let reseeded = export(SCENARIO, &["--seed", "4"]);
        assert_eq!(reseeded, export(&SCENARIO.replace("seed = 3", "seed = 4"), &[]));
        assert_ne!(reseeded, export(SCENARIO, &[]));
    }

    #[test]
    fn the_operations_of_a_run_are_exported_as_the_table_of_the_lab() {
        let exported = netsplit(&["export", "a.toml", "--format", "csv", "--until", "2s"]);
        let mut session = Session::new(text::parse(SCENARIO).expect("a scenario")).expect("it is valid");
        session.seek(Time(2_000_000_000), u64::MAX);
        let table = session.metrics().csv(Series::Operations, Time::ZERO, Time(2_000_000_001));
        assert!(table.lines().count() > 100, "{table}");
        assert_eq!(exported, Reply::good(table));
        // It has neither keys nor values.
        let read = |name: &str| Ok((name == "exported").then(|| exported.out.clone()));
        let checked = perform(&["check", "exported"].map(str::to_owned), &read);
        assert!(checked.code == 64 && checked.error.contains("a column for the value"), "{}", checked.error);
        for format in ["csv", "shiviz"] {
            let reply = netsplit(&["export", "a.toml", "--format", format, "--key", "k1"]);
            let sentence = format!("--key works only with history formats, not with {format}\n");
            assert_eq!((reply.code, reply.error), (64, sentence));
        }
    }
}
