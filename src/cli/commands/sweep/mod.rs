//! `netsplit sweep`: the same scenario with a parameter at several values, many seeds each, on all cores.
//!
//! What is printed is the mean of each metric with its 95% confidence interval, beside the formula where there is one. As
//! JSON, `cells` is a list of `knobs` (name and value), `measures` (by name `seeds`, `mean`, `half_width_95`, `least`,
//! `most`, `formula`) and `broke`: the first run that lost a write or violated a guarantee, as `verdict` (its name), `seed` and the
//! `command` that plays it, or null.

pub(crate) mod options;

use netsplit_experiments::sweep::{Axis, Plan, Results, Sweep, measures};
use netsplit_experiments::sweep_parameter::{parameters_of, set_values};
use netsplit_scenario::Scenario;
use serde_json::{Value, json};

use self::options::SweepOptions;
use crate::arguments::spelled;
use crate::input::{ReadFile, open};
use crate::reply::{INCONCLUSIVE, Reply, did_you_mean, heading, table};
use crate::{Watcher, json, threads, warnings};

pub(crate) fn sweep(
    options: &SweepOptions,
    read: ReadFile<'_>,
    watcher: Watcher<'_>,
) -> Result<Reply, String> {
    let shared = open(&options.source, read)?;
    let until = options.until.unwrap_or(shared.end());
    let scenario = shared.scenario;
    let axes: Vec<&String> = options.vary.iter().chain(&options.lines).collect();
    if axes.is_empty() {
        return Ok(Reply::good(choices(&scenario)));
    }
    let axes = axes.into_iter().map(|text| axis(text, &scenario)).collect::<Result<_, _>>()?;
    let plan = Plan { axes, seeds: options.seeds, until_ns: until.0, measures: options.measure.clone() };
    let mut error = warnings::unplayed_steps(&scenario, until);
    let sweep = Sweep::new(scenario, plan).map_err(|problem| format!("{problem}\n"))?;
    let results = play(&sweep, options.threads, watcher);
    let broken = broken(options, &sweep, &results);
    let out = if options.json {
        json::print(json!({ "cells": as_json(&sweep, &results, &broken) }))
    } else if options.form.is_some() {
        results.csv(&sweep)
    } else {
        as_table(&sweep, &results) + &as_commands(&sweep, &broken)
    };
    error.push_str(&skip_warnings(&sweep, &results));
    let stopped = (0..sweep.cells()).filter_map(|cell| results.stop_warning(&sweep, cell));
    error.extend(stopped.map(|warning| format!("warning: {warning}\n")));
    let code = if results.has_stopped_runs() { INCONCLUSIVE } else { 0 };
    Ok(Reply { code, out, error })
}

/// A run that skipped a step, such as crashing the leader, would otherwise pass for one that survived it.
fn skip_warnings(sweep: &Sweep, results: &Results) -> String {
    let one = |cell| {
        let jobs = results.skipped(cell);
        let seed = sweep.scenario_of_job(*jobs.first()?).seed;
        Some(format!(
            "warning: {}: {} of {} runs skipped a script step; netsplit run with --seed {seed} shows why\n",
            sweep.words(cell),
            jobs.len(),
            sweep.plan().seeds
        ))
    };
    (0..sweep.cells()).filter_map(one).collect()
}

struct Broken {
    verdict: String,
    seed: u64,
    command: String,
}

/// The first such run of each cell.
fn broken(options: &SweepOptions, sweep: &Sweep, results: &Results) -> Vec<Option<Broken>> {
    let until = options.until.map_or_else(String::new, |until| format!(" --until {}", spelled(until)));
    let one = |cell| {
        let (job, verdict) = results.broke(cell)?;
        let seed = sweep.scenario_of_job(job).seed;
        let values = sweep.values(cell);
        let knobs = sweep.parameters().iter().zip(&values);
        let set: String =
            knobs.map(|(knob, value)| format!(" --set {}={}", knob.id, knob.value_text(*value))).collect();
        let command = format!("netsplit run {}{set} --seed {seed}{until}", quoted(&options.source));
        Some(Broken { verdict: verdict.to_owned(), seed, command })
    };
    (0..sweep.cells()).map(one).collect()
}

/// A word as a shell takes it.
fn quoted(word: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./".contains(c);
    if word.chars().all(is_plain) { word.to_owned() } else { format!("'{}'", word.replace('\'', r"'\''")) }
}

fn as_commands(sweep: &Sweep, broken: &[Option<Broken>]) -> String {
    let one = |(cell, broken): (usize, &Option<Broken>)| {
        let Broken { verdict, command, .. } = broken.as_ref()?;
        Some(format!("  {}: {verdict} is broken\n    {command}\n", sweep.words(cell)))
    };
    let lines: String = broken.iter().enumerate().filter_map(one).collect();
    if lines.is_empty() { lines } else { heading("Runs that lost a write or violated a guarantee") + &lines }
}

/// Sets parameters of a scenario, each given like `acks=0`.
pub(crate) fn set(texts: &[String], scenario: &mut Scenario) -> Result<(), String> {
    let (original, mut given) = (scenario.clone(), Vec::new());
    for text in texts {
        // A parameter's bounds depend on the values before it.
        let Axis { knob, values } = axis(text, scenario)?;
        let [value] = values[..] else {
            return Err(format!("{text}: expected one value, but found {}\n", values.len()));
        };
        given.push((knob, value));
        let values: Vec<_> = given.iter().map(|(id, value)| (id.as_str(), *value)).collect();
        scenario.clone_from(&original);
        set_values(scenario, &values).map_err(|problem| format!("{problem}\n"))?;
    }
    Ok(())
}

/// A knob and its values, such as `acks=0..2`.
fn axis(text: &str, scenario: &Scenario) -> Result<Axis, String> {
    let (name, values) = text
        .split_once('=')
        .ok_or_else(|| format!("{text}: expected a parameter and its values, such as acks=0..2\n"))?;
    let all = parameters_of(scenario);
    let knob = all.iter().find(|knob| knob.id == name).ok_or_else(|| {
        let near = did_you_mean(name, all.iter().map(|knob| knob.id.as_str()));
        format!("this scenario has no parameter {name:?} (netsplit sweep FILE lists them){near}\n")
    })?;
    let values = knob.read_list(values).map_err(|problem| format!("{problem}\n"))?;
    Ok(Axis { knob: name.to_owned(), values })
}

/// Plays every job, on one thread for each core if `threads` is `None`.
fn play(sweep: &Sweep, threads: Option<usize>, watcher: Watcher<'_>) -> Results {
    let mut results = Results::new(sweep);
    // Every cell's scenario was checked, so no trial fails.
    let play = |job| sweep.play(job).ok();
    threads::share(sweep.jobs(), threads, play, |job, outcome| {
        if let Some(outcome) = outcome {
            results.add(job, outcome);
        }
        (watcher.progress)(&format!("{} of {} runs", results.done(), sweep.jobs()));
        true
    });
    results
}

fn number(value: f64) -> String {
    let text = format!("{value:.4}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    if text == "-0" { "0".to_owned() } else { text.to_owned() }
}

fn as_table(sweep: &Sweep, results: &Results) -> String {
    let mut head: Vec<String> = sweep.parameters().iter().map(|knob| knob.id.clone()).collect();
    head.extend(["metric", "mean", "± (95%)", "min", "max", "seeds", "formula"].map(str::to_owned));
    let mut rows = vec![head];
    for cell in 0..sweep.cells() {
        for (index, measure) in sweep.plan().measures.iter().enumerate() {
            let values = sweep.values(cell);
            let mut row: Vec<String> =
                sweep.parameters().iter().zip(&values).map(|(knob, value)| knob.value_text(*value)).collect();
            row.push(measure.clone());
            match results.summary(cell, index) {
                None => row.extend(["–", "", "", "", "0"].map(str::to_owned)),
                Some(summary) => row.extend([
                    number(summary.mean),
                    summary.half_width.map_or_else(String::new, number),
                    number(summary.least),
                    number(summary.most),
                    summary.count.to_string(),
                ]),
            }
            row.push(sweep.theory(cell, index).map_or_else(String::new, |found| {
                format!(
                    "{}{} ({})",
                    if found.is_floor { "at least " } else { "" },
                    number(found.value),
                    found.formula
                )
            }));
            rows.push(row);
        }
    }
    table(&rows)
}

fn as_json(sweep: &Sweep, results: &Results, broken: &[Option<Broken>]) -> Value {
    let cells: Vec<Value> = (0..sweep.cells())
        .map(|cell| {
            let values = sweep.values(cell);
            let knobs: serde_json::Map<String, Value> = sweep
                .parameters()
                .iter()
                .zip(&values)
                .map(|(knob, value)| {
                    let text = knob.choices.get(*value as usize).filter(|_| !knob.choices.is_empty());
                    (knob.id.clone(), text.map_or_else(|| json!(value), |choice| json!(choice)))
                })
                .collect();
            let measures: serde_json::Map<String, Value> = (sweep.plan().measures.iter().enumerate())
                .map(|(index, measure)| {
                    let summary = results.summary(cell, index).map(|summary| {
                        json!({
                            "seeds": summary.count,
                            "mean": summary.mean,
                            "half_width_95": summary.half_width,
                            "least": summary.least,
                            "most": summary.most,
                            "formula": sweep.theory(cell, index).map(|found| found.value),
                        })
                    });
                    (measure.clone(), summary.unwrap_or(Value::Null))
                })
                .collect();
            let broke = broken[cell].as_ref().map(|Broken { verdict, seed, command }| {
                json!({ "verdict": verdict, "seed": seed, "command": command })
            });
            json!({ "knobs": knobs, "measures": measures, "broke": broke })
        })
        .collect();
    Value::from(cells)
}

fn unit_name(unit: &str) -> &str {
    if unit == "share" { "fraction" } else { unit }
}

fn choices(scenario: &Scenario) -> String {
    let mut text =
        "Parameters (--vary NAME=VALUES, with values such as 0,1,5 or 1..9 or 0..1 by 0.25):\n".to_owned();
    let rows = parameters_of(scenario).into_iter().map(|knob| {
        let range = if knob.choices.is_empty() {
            format!("{} to {} {}", knob.bounds.0, knob.bounds.1, unit_name(knob.unit))
        } else {
            knob.choices.join(", ")
        };
        vec![knob.id.clone(), range, format!("now {}", knob.value_text(knob.now)), knob.title]
    });
    text.push_str(&table(&rows.collect::<Vec<_>>()));
    text.push_str("\nMetrics (--metric NAME,NAME):\n");
    let rows = measures(scenario)
        .into_iter()
        .map(|(name, title, unit)| vec![name, unit_name(unit).to_owned(), title]);
    text.push_str(&table(&rows.collect::<Vec<_>>()));
    text
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::reply::Reply;

    const SCENARIO: &str = "
[protocol]
name = \"primary-backup\"
[[nodes]]
name = \"n1\"
[[nodes]]
name = \"n2\"
x_km = 500
[[clients]]
name = \"c1\"
";

    fn run(line: &str) -> Reply {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        crate::tests::perform(&words, &|name| Ok((name == "a.toml").then(|| SCENARIO.to_owned())))
    }

    #[test]
    #[ignore = "needs Node"]
    fn runs_that_end_with_an_error_are_reported() {
        let file = SCENARIO.replace("\"primary-backup\"", "'script'\nsource = 'throw new Error(`oops`)'");
        let words = ["sweep", "a.toml", "--vary", "base_ms=1", "--seeds", "2", "--threads", "1"];
        let error = crate::tests::with_files(&words, &[("a.toml", &file)]).error;
        assert!(error.contains("2 of 2 runs stopped early") && error.contains("oops"), "{error}");
    }

    #[test]
    fn threads_change_nothing() {
        let line = "sweep a.toml --vary acks=0..1 --lines base_ms=1,9 --measure write.p50_ms,broken.linearizable --seeds 3 --until 1s --json";
        let one = run(&format!("{line} --threads 1"));
        assert_eq!(one, run(&format!("{line} --threads 4")));
        let cells: Value = serde_json::from_str(&one.out).expect("it is JSON");
        let cells = &cells["cells"];
        assert_eq!(cells.as_array().map(Vec::len), Some(4));
        let mean = |cell: usize| cells[cell]["measures"]["write.p50_ms"]["mean"].as_f64().expect("measured");
        // One way to n2 and back is 5 ms of light and twice the extra delay.
        assert!(mean(2) > mean(0) + 5.0 && mean(3) > mean(2) + 15.0, "{}", one.out);
        assert_eq!(cells[3]["knobs"]["base_ms"], 9);
        assert_eq!(cells[0]["measures"]["write.p50_ms"]["seeds"], 3);
        assert_eq!(cells[0]["measures"]["broken.linearizable"]["mean"], 0);
    }

    #[test]
    fn tables_and_lists_are_for_people() {
        let table = run("sweep a.toml --vary acks=0..1 --measure write.p50_ms --seeds 2 --until 500ms");
        assert_eq!((table.code, table.out.matches("write.p50_ms").count()), (0, 2));
        assert!(table.out.contains("± (95%)") && table.out.contains("at least"), "{}", table.out);
        let csv =
            run("sweep a.toml --vary acks=0..1 --measure write.p50_ms --seeds 2 --until 500ms --as csv");
        assert!(csv.out.starts_with("acks,measure,seeds,mean,"));
        let list = run("sweep a.toml");
        assert!(list.out.contains("acks") && list.out.contains("write.p50_ms"), "{}", list.out);
    }

    /// The command that is printed plays the very run: it fails where the sweep says that it broke.
    #[test]
    fn a_run_that_broke_can_be_played_again() {
        let scenario = SCENARIO.to_owned()
            + "pace = { kind = \"closed\", think_ms = 1 }\n\
               [[script]]\nat = \"0.3s\"\naction = \"isolate\"\nsite = \"n2\"\n\
               [[script]]\nat = \"0.5s\"\naction = \"command\"\nnode = \"n2\"\ncommand = \"force\"\n\
               [[script]]\nat = \"0.7s\"\naction = \"heal-all\"\n";
        let run = |line: &str| {
            let words: Vec<String> =
                line.split_whitespace().map(|word| word.trim_matches('\'').to_owned()).collect();
            crate::tests::perform(&words, &|name| Ok((name == "a:b.toml").then(|| scenario.clone())))
        };
        let line = "sweep a:b.toml --vary acks=0..1 --lines base_ms=1.5 --seeds 2 --until 1.5s";
        let cells: Value = serde_json::from_str(&run(&format!("{line} --json")).out).expect("it is JSON");
        let broke = &cells["cells"][0]["broke"];
        let command = broke["command"].as_str().expect("a command");
        let start = "netsplit run 'a:b.toml' --set acks=0 --set base_ms=1.5 --seed ";
        assert_eq!(command, format!("{start}{} --until 1500ms", broke["seed"]));
        assert!(
            run(line)
                .out
                .contains(&format!("  acks 0, base_ms 1.5: no-lost-writes is broken\n    {command}\n"))
        );
        let again = command.trim_start_matches("netsplit ");
        assert_eq!(run(&format!("{again} --fail-on no-lost-writes")).code, 1);
        assert_eq!(cells["cells"][1]["broke"], Value::Null);
        assert!(run("run a:b.toml --set acks=0..1").error.contains("expected one value, but found 2"));
        assert!(run("run a:b.toml --set axe=0").error.contains("no parameter \"axe\""));
    }

    #[test]
    fn a_measure_may_appear_in_the_course_of_a_run() {
        let line = "sweep a.toml --vary cache_ms=0,500 --measure read.c1.p50_ms,cached_reads --seeds 1 --until 2s --json";
        let reply = run(line);
        let cells: Value = serde_json::from_str(&reply.out).expect(&reply.error);
        let mean = |cell: usize, name: &str| cells["cells"][cell]["measures"][name]["mean"].as_f64();
        assert!(mean(0, "read.c1.p50_ms") > Some(0.0) && mean(1, "cached_reads") > Some(0.0), "{cells}");
    }

    #[test]
    fn metrics_are_listed_and_checked_without_a_run() {
        let list = run("sweep a.toml").out;
        assert!(list.contains("  read.c1.p99_ms ") && !list.contains("cas.c1."), "{list}");
        // Playing a day even once would take minutes.
        let typo = run("sweep a.toml --vary acks=0..1 --metric write.c1.p5_ms --until 86400s");
        let start = "this scenario has no metric “write.c1.p5_ms”; did you mean \"write.c1.p50_ms\", ";
        assert!(typo.code == 64 && typo.error.starts_with(start), "{}", typo.error);
        let with = |more: &str| run(&format!("sweep a.toml --seeds 1 --until 200ms {more}")).code;
        assert_eq!(with("--vary nodes=2,4,3 --metric visible.n4.p50_ms,violated.linearizable"), 0);
        assert_eq!(with("--vary nodes=2,3 --metric visible.n4.p50_ms"), 64);
    }

    #[test]
    fn runs_that_found_no_leader_are_reported() {
        let scenario = SCENARIO.replace("primary-backup", "raft")
            + "[[script]]\nat = \"1s\"\naction = \"crash\"\nnode = \"leader\"\n";
        let words = ["sweep", "r.toml", "--vary", "timeout_ms=150,5000", "--seeds", "3", "--until", "2s"];
        let reply = crate::tests::with_files(&words, &[("r.toml", &scenario)]);
        let warning = "warning: timeout_ms 5000: 3 of 3 runs skipped a script step; netsplit run with --seed 1 shows why\n";
        assert_eq!((reply.code, reply.error.as_str()), (0, warning));
    }

    #[test]
    fn what_is_wrong_is_said() {
        for (line, sentence) in [
            ("sweep a.toml --vary acks", "expected a parameter and its values"),
            ("sweep a.toml --vary acks=0..9", "acks: expected a whole number from 0 to 1"),
            ("sweep a.toml --vary nothing=1", "no parameter \"nothing\""),
            ("sweep a.toml --vary acks=0 --measure nothing", "no metric “nothing”"),
            ("sweep a.toml --vary acks=0 --measure broken.nothing", "no metric “broken.nothing”"),
            ("sweep a.toml --vary acks=0 --as xml", "[possible values: csv]"),
            ("sweep nowhere.toml --vary acks=0", "no such file"),
        ] {
            let reply = run(line);
            assert_eq!(reply.code, 64, "{line}");
            assert!(reply.error.contains(sentence), "{line}: {}", reply.error);
        }
    }
}
