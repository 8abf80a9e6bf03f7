//! Warnings that a result covers less of a scenario than its reader would assume.

use netsplit_scenario::describe::units;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;

use crate::arguments::spelled;
use crate::reply::INCONCLUSIVE;

/// For a run that a limit or a script's error has stopped before `until`.
pub(crate) fn stopped_early(session: &Session, until: Time) -> String {
    if session.now() >= until {
        return String::new();
    }
    let (now, until, reason) = (units::playhead(session.now()), spelled(until), stop_reason(session));
    format!("warning: the run stopped early, at {now} instead of {until}, because {reason}\n")
}

/// The exit code of a command that has played a run. A script's error is a failure, as in `netsplit run`.
pub(crate) fn exit_code(session: &Session, progress: Progress) -> u8 {
    match progress {
        Progress::TraceFull if session.cluster().error().is_some() => 1,
        Progress::TraceFull => INCONCLUSIVE,
        Progress::Reached | Progress::OutOfBudget => 0,
    }
}

/// A clause that says why a run can't continue.
pub(crate) fn stop_reason(session: &Session) -> String {
    match session.cluster().error() {
        Some(error) => netsplit_scripting::describe_error(error, session.names()),
        None => "it reached its event limit.".to_owned(),
    }
}

/// Empty if a run that ends at `until` plays the whole script.
pub(crate) fn unplayed_steps(scenario: &Scenario, until: Time) -> String {
    let count = scenario.steps_after(until).len();
    if count == 0 {
        return String::new();
    }
    format!(
        "warning: the run ends at {}, so it leaves out {} of the script; --until {} plays every step\n",
        spelled(until),
        units::count(count as u64, "step"),
        spelled(scenario.default_end()),
    )
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::reply::Reply;
    use crate::tests::with_files;

    /// The backup takes over without the primary's last writes, which are lost when the link heals.
    fn failover(heal: &str) -> String {
        format!(
            "protocol = {{ name = 'primary-backup', acks = 0 }}
            nodes = [{{ name = 'a' }}, {{ name = 'b', x_km = 300 }}]
            clients = [{{ name = 'c', home = 'a', pace = {{ kind = 'open', per_second = 10 }} }}]
            script = [
                {{ at = '1s', action = 'cut', between = ['a', 'b'] }},
                {{ at = '2s', action = 'command', node = 'b', command = 'force' }},
                {{ at = '{heal}', action = 'heal-all' }},
            ]"
        )
    }

    /// With sharding and a query, the trace is never thinned, so the heartbeats fill it.
    const TOO_LONG: &str = "protocol = { name = 'raft' }
        partitioning = { scheme = 'range' }
        nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }]
        clients = [{ name = 'app', pace = { kind = 'silent' } }]
        script = [{ at = '1s', action = 'query-all', client = 'app' }]";

    fn netsplit(line: &str, file: &str) -> Reply {
        with_files(&line.split(' ').collect::<Vec<_>>(), &[("f", file)])
    }

    fn field(reply: &Reply, name: &str) -> Value {
        serde_json::from_str::<Value>(&reply.out).expect("JSON")[name].clone()
    }

    #[test]
    fn a_file_plays_until_ten_seconds_after_a_late_step() {
        for (heal, end_ms) in [("5s", 10_000), ("5001ms", 15_001), ("14s", 24_000_u64)] {
            let reply = netsplit("run f --json --fail-on no-lost-writes", &failover(heal));
            assert_eq!(field(&reply, "time_ns"), end_ms * 1_000_000);
            assert_eq!((reply.code, reply.error.as_str()), (1, ""));
        }
        let late = failover("14s");
        for command in ["export f --format csv", "sweep f --vary acks=0 --seeds 1 --json"] {
            let (default, given) =
                (netsplit(command, &late), netsplit(&format!("{command} --until 24s"), &late));
            assert_eq!(default.out, given.out.replace(" --until 24s", ""));
        }
    }

    #[test]
    fn a_run_that_ends_before_a_step_says_so() {
        let late = failover("14s");
        let warning = "warning: the run ends at 10s, so it leaves out 1 step of the script; --until 24s plays every step\n";
        for command in
            ["run f", "export f --format csv", "export f --format edn", "sweep f --vary acks=0 --seeds 1"]
        {
            let reply = netsplit(&format!("{command} --until 10s"), &late);
            assert_eq!((reply.code, reply.error.as_str()), (0, warning), "{command}");
        }
        let link = netsplit("link f", &late);
        let replay = netsplit("run f --json", &link.out);
        assert_eq!((link.error.as_str(), replay.error.as_str()), ("", warning));
        assert_eq!(
            [field(&replay, "replay"), field(&replay, "unplayed_steps")],
            [json!("verified"), json!([3])]
        );
    }

    #[test]
    #[ignore = "slow"]
    fn a_run_that_reaches_its_limit_gives_no_silent_result() {
        for (command, code) in [
            ("link f", 2),
            ("export f --format csv", 2),
            ("run f", 2),
            ("run f --json --fail-on unknown", 1),
            ("run f --json --fail-on linearizable", 2),
            ("sweep f --vary base_ms=1 --seeds 1 --metric messages_per_operation --json", 2),
        ] {
            let reply = netsplit(&format!("{command} --until 1d"), TOO_LONG);
            assert_eq!(reply.code, code, "{command}: {}", reply.error);
            assert!(
                reply.error.contains("stopped early") && reply.error.contains("event limit"),
                "{}",
                reply.error
            );
            if command.starts_with("sweep") {
                assert_eq!(field(&reply, "cells")[0]["measures"]["messages_per_operation"], Value::Null);
            }
        }
    }
}
