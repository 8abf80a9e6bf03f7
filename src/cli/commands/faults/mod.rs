//! `netsplit faults`: puts random faults into a scenario as ordinary steps.

pub(crate) mod options;

use netsplit_scenario::format::text;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate, MOST_FAULTS};
use netsplit_sim::faults::random_failures::{RandomFailures, Reliability};
use netsplit_sim::time::Span;

use self::options::FaultOptions;
use crate::arguments::spelled;
use crate::input::{ReadFile, open};
use crate::reply::{Reply, wrapped};

pub(crate) fn faults(options: &FaultOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let file = &options.file;
    let scenario = open(file, read)?.scenario;
    let FaultOptions { seed, from, until, nodes, lasting, per_minute, .. } = *options;
    let with = if options.kinds.is_empty() {
        let of = |mtbf: Option<Span>, mttr: Option<Span>| Reliability {
            mtbf: mtbf.unwrap_or_default(),
            mttr: mttr.unwrap_or_default(),
        };
        let machines = of(options.mtbf, options.mttr);
        let regions = of(options.region_mtbf, options.region_mttr);
        scenario.with_wear(&RandomFailures { machines, regions, nodes, seed, from, until })
    } else {
        let rate = |&fault| FaultRate { fault, per_minute, nodes };
        let faults = options.kinds.iter().map(rate).collect();
        scenario.with_faults(&FaultPlan { seed, faults, lasting, from, until })
    };
    let with = with.map_err(|problem| format!("{file}: {problem}\n"))?;
    let is_unchanged = with.script.len() == scenario.script.len();
    let expected = per_minute * until.since(from).as_ms() / 60_000.0;
    let error = if is_unchanged {
        no_faults(options)
    } else if !options.kinds.is_empty() && expected > MOST_FAULTS as f64 {
        format!(
            "{file}: each kind of fault stops after {MOST_FAULTS} occurrences. Lower --until or --per-minute.\n"
        )
    } else {
        String::new()
    };
    Ok(Reply { error, ..Reply::good(text::write(&with)) })
}

/// The warning that the script got no new steps, with what to do about it.
fn no_faults(options: &FaultOptions) -> String {
    let advice = if options.kinds.is_empty() {
        "Raise --until, up to 1d, which is the longest run. Or divide the times between failures and to repair by the \
         same factor, which keeps the availability the same."
    } else {
        "Raise --until or --per-minute."
    };
    let (from, until) = (spelled(options.from), spelled(options.until));
    wrapped(&format!("{}: no fault occurs between {from} and {until}. {advice}", options.file), 0)
}

#[cfg(test)]
mod tests {
    use crate::tests::{SCENARIO, netsplit};

    #[test]
    fn wear_is_printed_as_ordinary_steps() {
        let words =
            ["faults", "a.toml", "--mtbf", "900ms", "--mttr", "100ms", "--until", "20s", "--nodes", "1"];
        let reply = netsplit(&words);
        assert_eq!(reply.code, 0);
        let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a scenario");
        assert!((20..80).contains(&scenario.script.len()), "{}", scenario.script.len());
        assert!(reply.out.contains("crash") && reply.out.contains("restart"), "{}", reply.out);
        let many = netsplit(&["faults", "a.toml", "--mtbf", "1ms", "--mttr", "1ms"]);
        assert!(
            many.code == 64 && many.error.contains("script: a script can have at most 2000 steps"),
            "{}",
            many.error
        );
    }

    #[test]
    fn faults_that_stop_early_get_a_warning() {
        let reply = netsplit(&["faults", "a.toml", "--kinds", "crash", "--until", "1d"]);
        assert!(reply.code == 0 && reply.error.contains("stops after 500"), "{}", reply.error);
    }

    #[test]
    fn mean_times_can_be_hours_or_days() {
        let faults = |options: &str| {
            netsplit(&["faults", "a.toml"].into_iter().chain(options.split(' ')).collect::<Vec<_>>())
        };
        for (long, in_seconds) in [
            ("--mtbf 0.25d --mttr 1.5h --until 1d", "--mtbf 21600s --mttr 5400s --until 86400s"),
            (
                "--region-mtbf 2h --region-mttr 2d --until 24h",
                "--region-mtbf 7200s --region-mttr 172800s --until 1d",
            ),
            ("--kinds crash --lasting 2d --until 5min", "--kinds crash --lasting 172800s --until 300s"),
        ] {
            let reply = faults(long);
            assert_eq!((reply.code, reply.error.as_str()), (0, ""), "{long}");
            assert!(reply.out.contains("\"crash\""), "{}", reply.out);
            assert_eq!(reply, faults(in_seconds));
        }
        for rare in ["--mtbf 30d --mttr 4h", "--mtbf 5000000h --mttr 5000000h --until 1d"] {
            let reply = faults(rare);
            assert!(reply.code == 0 && !reply.out.contains("\"crash\""), "{reply:?}");
            assert!(reply.error.contains("no fault occurs"), "{}", reply.error);
        }
        for (too_long, limit) in [
            ("--mtbf 5000001h --mttr 1h", "at most 5000000h"),
            ("--mtbf 999999999d --mttr 1h", "at most 5000000h"),
            ("--mtbf 30d --mttr 1h --until 30d", "at most a day"),
        ] {
            let reply = faults(too_long);
            assert!(reply.code == 64 && reply.error.contains(limit), "{}", reply.error);
        }
    }

    #[test]
    fn all_nodes_of_a_region_crash_at_once() {
        let reply = netsplit(&["faults", "a.toml", "--region-mtbf", "2s", "--region-mttr", "1s"]);
        let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a scenario");
        // Behind the step that was there before.
        let times: Vec<u64> =
            scenario.script.iter().map(|step| step.at.0).filter(|at| *at != 500_000_000).collect();
        assert!(times.len() >= 6, "{}", reply.out);
        assert!(times.chunks(3).all(|three| three.iter().all(|at| *at == three[0])), "{times:?}");
        let never = netsplit(&["faults", "a.toml", "--region-mtbf", "0s", "--region-mttr", "1s"]);
        assert!(never.error.contains("mtbf: expected more than 0"), "{}", never.error);
    }

    #[test]
    fn faults_are_printed_as_ordinary_steps() {
        let words = ["faults", "a.toml", "--kinds", "crash,pause", "--per-minute", "200", "--until", "2s"];
        let reply = netsplit(&words);
        assert_eq!((reply.code, reply.error.as_str()), (0, ""));
        let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a valid scenario");
        let before = netsplit_scenario::format::text::parse(SCENARIO).expect("a valid scenario");
        assert!(scenario.script.len() > before.script.len() + 3, "{}", reply.out);
        assert!(reply.out.contains("action = \"restart\"") && reply.out.contains("action = \"isolate\""));
        assert_eq!(netsplit(&words), reply);
        let other = netsplit(&[&words[..], &["--seed", "2"]].concat());
        assert_ne!(other.out, reply.out);
        let many = netsplit(&["faults", "a.toml", "--kinds", "crash", "--per-minute", "60001"]);
        let sentence = "a.toml: per_minute: expected a number from 0 to 60000, but found 60001\n";
        assert_eq!((many.code, many.error.as_str()), (64, sentence));
    }
}
