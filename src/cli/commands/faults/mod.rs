//! `netsplit faults`: puts random faults into a scenario as ordinary steps.

pub(crate) mod options;

use netsplit_scenario::format::text;
use netsplit_sim::faults::plan::{FaultPlan, FaultRate};
use netsplit_sim::faults::random_failures::{RandomFailures, Reliability};
use netsplit_sim::time::Span;

use self::options::FaultOptions;
use crate::input::{ReadFile, open};
use crate::reply::Reply;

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
    Ok(Reply::good(text::write(&with)))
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
