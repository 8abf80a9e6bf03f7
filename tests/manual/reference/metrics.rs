//! The metrics' names and meanings, from sample runs that have all of them between them.

use netsplit_gradebook::assignment::goals::OWN_MEASURES;
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::{Metric, Session};
use netsplit_sim::time::{Span, Time};

use super::{section, table};

const UNSHARDED: &str = r#"
protocol = { name = "single" }
nodes = [{ name = "NODE", service_ms = 1, price = 1 }]
clients = [{ name = "CLIENT", cache_ms = 1, batch = 2 }]"#;
const SHARDED: &str = r#"
keys = 8
protocol = { name = "single" }
partitioning = { scheme = "range", replicas = 1 }
nodes = [{ name = "NODE" }, { name = "other1" }, { name = "other2" }, { name = "other3" }]
clients = [{ name = "CLIENT", pace = { kind = "job", accesses = 2 } }]"#;
/// Paxos refuses later writes, and a request from before the window fails inside it.
const FOR_METERS: &str = r#"
protocol = { name = "paxos" }
sites = [{ name = "SITE", latitude = 0, longitude = 0 }]
nodes = [{ name = "NODE", site = "SITE" }]
clients = [{ name = "CLIENT", site = "SITE" }]
script = [{ at = "500ms", action = "crash", node = "NODE" }, { at = "900ms", action = "restart", node = "NODE" }]"#;
const WITH_UNEQUAL_LOAD: &str = r#"
protocol = { name = "paxos" }
nodes = [{ name = "NODE" }]
clients = [{ name = "busy", pace = { kind = "open", per_second = 20 } }, { name = "quiet", pace = { kind = "open", per_second = 5 } }]"#;
/// These kinds have the same metrics as `read` or `scan`.
const LIKE_ANOTHER: [&str; 8] = ["write", "delete", "cas", "add", "insert", "remove", "query_all", "pair"];

pub(super) fn page() -> String {
    let session = |source| Session::new(text::parse(source).expect("it is valid")).expect("it starts");
    let (unsharded, mut sharded) =
        (session(UNSHARDED).possible_metrics(), session(SHARDED).possible_metrics());
    sharded.retain(|metric| unsharded.iter().all(|other| other.name != metric.name));
    let (mut run, [from, to]) =
        (session(FOR_METERS), [1, 4].map(|seconds| Time::ZERO + Span::from_s(seconds)));
    run.seek(to, u64::MAX);
    let mut meters = run.window_metrics(Window { from, to });
    meters.retain(|metric| metric.name.starts_with("meters."));
    for name in ["meters.decision_ms", "meters.recovered_availability"] {
        assert!(meters.iter().any(|metric| metric.name == name), "the sample lacks {name}");
    }
    let mut run = session(WITH_UNEQUAL_LOAD);
    run.seek(to, u64::MAX);
    let mut by_load = run.window_metrics(Window { from, to });
    by_load.retain(|metric| metric.name.starts_with("by_load."));
    assert!(by_load.iter().any(|metric| metric.name == "by_load.decision_ms"), "the sample has {by_load:?}");
    let of_goals = OWN_MEASURES
        .map(|[name, unit, meaning]| [format!("`{name}`"), unit.to_owned(), format!("{meaning}.")]);
    [
        "# Metrics\n\nLook up the name of a metric here, for `--json`, a sweep or a scene's condition. [Understand the numbers](../use/definitions.md) explains how they are measured.\n\n\
         `NODE`, `CLIENT` and `SITE` stand for a name. A metric of `read` also exists for `write`, `delete`, `cas`, `add`, `insert` and `remove`, and one of `scan` for `query_all` and `pair`. \
         A run has only those that apply to it: `netsplit sweep FILE` lists them.\n\n".to_owned(),
        section("The meters", "`netsplit run --window` prints these.", &rows(&meters)),
        section(
            "The meters, weighted by load",
            "`netsplit run --window` adds these if every client that sends has an open pace, and their rates or mixes differ. The lab and `netsplit compare` then show these values.",
            &rows(&by_load),
        ),
        section("The whole run", "", &rows(&unsharded)),
        section("Sharding and jobs", "", &rows(&sharded)),
        section("Goals", "Only the goals of an assignment can use these.", &table(["name", "unit", "meaning"], of_goals)),
    ]
    .concat()
}

/// Neighbours with the same meaning, such as percentiles, share a row.
fn rows(metrics: &[Metric]) -> String {
    let is_repeated = |name: &str| {
        name.contains(".other") || name.split_once('.').is_some_and(|(kind, _)| LIKE_ANOTHER.contains(&kind))
    };
    let metrics: Vec<&Metric> = metrics.iter().filter(|metric| !is_repeated(&metric.name)).collect();
    let row = |same: &[&Metric]| {
        let names: Vec<String> = same.iter().map(|metric| format!("`{}`", metric.name)).collect();
        let title = if let [only] = same { format!("{}. ", only.title) } else { String::new() };
        [names.join(", "), same[0].unit.replace("share", "fraction"), format!("{title}{}.", same[0].meaning)]
    };
    table(
        ["name", "unit", "meaning"],
        metrics.chunk_by(|a, b| (a.meaning, a.unit) == (b.meaning, b.unit)).map(row),
    )
}
