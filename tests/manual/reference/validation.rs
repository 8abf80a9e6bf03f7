//! The comparison with the recording of real systems.

use netsplit_experiments::real_systems::{Comparison, Measure, Point, built_in};

use super::{section, table};

pub(super) fn page() -> String {
    let comparison = Comparison::run(&built_in).unwrap_or_else(|error| panic!("{error}"));
    let scores = Measure::ALL.map(|measure| {
        let (about, (good, all)) = (measure.about(), comparison.score(measure));
        [about.title, about.definition, about.within, &format!("{good} of {all}")].map(str::to_owned)
    });
    let mut differences = String::new();
    for (reason, points) in comparison.misses() {
        differences += &format!("- {reason}\n");
        differences.extend(points.iter().map(|point| format!("  - {}\n", point.sentence())));
    }
    let faults = comparison.points.iter().filter_map(|Point { title, measure, real, simulated, .. }| {
        let name = match measure {
            Measure::Failover => "failover, s",
            Measure::LostWrites if real.most + simulated.most > 0.0 => "lost writes",
            _ => return None,
        };
        Some([title.clone(), name.to_owned(), real.text(*measure), simulated.text(*measure)])
    });
    [
        "# Validation\n\nSee here how closely Netsplit matches a recording of etcd, Redis, PostgreSQL and MongoDB. [Model a real system](../use/which-of-my-systems.md#how-close-is-it) says how to read the results.\n\n".to_owned(),
        section("Results", &comparison.headline(), &table(["measure", "definition", "tolerance", "within it"], scores)),
        section("Known differences", "These are all the points outside their tolerance. Where a tolerance has two parts, the larger one applies.", &differences),
        section(
            "Failover and lost writes",
            "Each value is the median of the runs, with their range in parentheses. In the cases without a row for lost writes, neither side lost any.",
            &table(["case", "measure", "real", "simulated"], faults),
        ),
        section("Method", "", &comparison.method.join("\n\n")),
    ]
    .concat()
}
