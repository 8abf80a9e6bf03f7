//! Compares the examples of real systems with a recording of the real programs.
//!
//! `static/real-systems/` has the cases, the recorded measurements and the known differences. Each case takes its protocol
//! from an example, so the comparison holds the examples themselves to the recording. Simulated values are never stored.

mod files;
mod scenario;
mod simulation;
mod texts;

use netsplit_scenario::describe::units;
use netsplit_sim::collections::sorting::InOrder;
use serde::{Deserialize, Serialize};

pub use files::{ReadFile, built_in};

/// The name of this comparison among the groups of `netsplit validate`.
pub const ID: &str = "real-systems";
pub const TITLE: &str = texts::TITLE;

/// The id in the files, and the name.
const SYSTEMS: [(&str, &str); 4] =
    [("etcd", "etcd"), ("redis", "Redis"), ("postgresql", "PostgreSQL"), ("mongodb", "MongoDB")];

/// The number of seeds for a case with faults. It is odd, so that one of the runs has the median.
const SEEDS: u64 = 9;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Measure {
    Latency,
    StaleReads,
    Failover,
    LostWrites,
}

/// The description of a measure.
pub struct About {
    /// As in a point's id.
    pub id: &'static str,
    pub title: &'static str,
    pub unit: &'static str,
    pub definition: &'static str,
    /// The tolerance, in words.
    pub within: &'static str,
    /// The tolerance as a fraction of the real value.
    pub relative: f64,
    /// The smallest tolerance, in the measure's unit.
    pub absolute: f64,
}

impl Measure {
    pub const ALL: [Self; 4] = [Self::Latency, Self::StaleReads, Self::Failover, Self::LostWrites];

    pub fn about(self) -> About {
        let ((id, unit), [title, definition, within], (relative, absolute)) = match self {
            Self::Latency => (("latency", "ms"), texts::LATENCY, (0.1, 5.0)),
            // A recording has about 1,000 reads, so a rate of 10% has a standard error of one percentage point.
            Self::StaleReads => (("stale", "%"), texts::STALE_READS, (0.25, 2.0)),
            Self::Failover => (("failover", "s"), texts::FAILOVER, (0.25, 0.0)),
            // Without an absolute tolerance, it is a miss if only one side loses writes.
            Self::LostWrites => (("lost", ""), texts::LOST_WRITES, (0.25, 0.0)),
        };
        About { id, title, unit, definition, within, relative, absolute }
    }

    /// The largest acceptable difference from a real value.
    pub fn tolerance(self, real: f64) -> f64 {
        let About { relative, absolute, .. } = self.about();
        (relative * real).max(absolute)
    }

    /// A value without its unit.
    pub fn number(self, value: f64) -> String {
        match self {
            _ if value.is_infinite() => texts::NEVER.to_owned(),
            Self::LostWrites => value.to_string(),
            _ => format!("{value:.1}"),
        }
    }

    pub fn with_unit(self, value: f64) -> String {
        let (number, unit) = (self.number(value), self.about().unit);
        match self {
            Self::Latency | Self::Failover if value.is_finite() => format!("{number} {unit}"),
            Self::StaleReads if value.is_finite() => number + unit,
            _ => number,
        }
    }
}

/// The values of several runs. Infinity means that the event, such as a failover, never happened.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Spread {
    pub median: f64,
    pub least: f64,
    pub most: f64,
    pub runs: usize,
}

impl Spread {
    fn of(mut values: Vec<f64>) -> Option<Self> {
        values.put_in_order_by(f64::total_cmp);
        let (least, most, runs) = (*values.first()?, *values.last()?, values.len());
        Some(Self { median: f64::midpoint(values[(runs - 1) / 2], values[runs / 2]), least, most, runs })
    }

    /// `None` if the runs don't differ.
    pub fn range(self, measure: Measure) -> Option<String> {
        let [least, most] = [self.least, self.most].map(|value| measure.number(value));
        (least != most).then(|| format!("{least}–{most}"))
    }

    /// The median, followed by the range if the runs differ.
    pub fn text(self, measure: Measure) -> String {
        let median = measure.number(self.median);
        self.range(measure).map_or_else(|| median.clone(), |range| format!("{median} ({range})"))
    }
}

/// One measure of one case, on both sides.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    /// Such as `pg-all/latency/w3` or `pg-async-leader/lost`.
    pub id: String,
    pub title: String,
    /// An index into [`Comparison::systems`].
    pub system: usize,
    pub measure: Measure,
    pub real: Spread,
    pub simulated: Spread,
    /// The payload of the link to a run that has the simulated median.
    pub link: String,
}

impl Point {
    pub fn agrees(&self) -> bool {
        let (real, simulated) = (self.real.median, self.simulated.median);
        real == simulated || real.is_finite() && (simulated - real).abs() <= self.measure.tolerance(real)
    }

    pub fn values(&self) -> String {
        texts::values(self.measure.with_unit(self.real.median), self.measure.with_unit(self.simulated.median))
    }

    /// The point as a line in a list of several measures.
    pub fn sentence(&self) -> String {
        texts::point(&self.title, self.measure.about().title.to_ascii_lowercase(), self.values())
    }
}

/// Points that are known to be outside their tolerance, for a common reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    pub points: Vec<String>,
    pub reason: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Comparison {
    /// Each system's name and version.
    pub systems: Vec<String>,
    /// How the recording and the simulation were made, in paragraphs.
    pub method: Vec<String>,
    /// In the order of the cases.
    pub points: Vec<Point>,
    pub differences: Vec<Difference>,
}

impl Comparison {
    /// Reads the files and runs every case. An error names the file and the mistake.
    pub fn run(read: ReadFile<'_>) -> Result<Self, String> {
        let recording = files::recording(read)?;
        let mut points = Vec::new();
        for case in &recording.cases {
            let scenario =
                scenario::of(case, &files::example(read, &case.example)?, recording.round_trips_ms);
            points.extend(simulation::points(case, &scenario)?);
        }
        let runs: usize = recording.cases.iter().map(|case| case.runs).sum();
        let [near, far, farthest] = recording.round_trips_ms.map(|ms| format!("{ms:.1}"));
        let versions = SYSTEMS.iter().zip(&recording.versions);
        let systems: Vec<String> = versions.map(|((_, name), version)| format!("{name} {version}")).collect();
        let cases = units::count(recording.cases.len() as u64, texts::CASE);
        let method = vec![
            texts::recorded(systems.join(", "), &recording.date, &recording.machine, cases, runs),
            texts::network(near, far, farthest),
            texts::simulated(SEEDS),
        ];
        Ok(Self { systems, method, points, differences: files::differences(read)? })
    }

    pub fn of(&self, measure: Measure) -> impl Iterator<Item = &Point> + Clone {
        self.points.iter().filter(move |point| point.measure == measure)
    }

    /// How many points of a measure are within the tolerance, and how many there are.
    pub fn score(&self, measure: Measure) -> (usize, usize) {
        (self.of(measure).filter(|point| point.agrees()).count(), self.of(measure).count())
    }

    pub fn headline(&self) -> String {
        let [latency, stale, failover, lost] =
            Measure::ALL.map(|measure| self.score(measure)).map(|(good, all)| texts::of_all(good, all));
        texts::headline(latency, stale, failover, lost)
    }

    /// Why a point differs, if that is known.
    pub fn reason(&self, point: &Point) -> Option<&str> {
        let known = self.differences.iter().find(|difference| difference.points.contains(&point.id));
        known.map(|difference| difference.reason.as_str())
    }

    /// The points outside their tolerance, grouped by reason.
    pub fn misses(&self) -> Vec<(&str, Vec<&Point>)> {
        let mut groups: Vec<(&str, Vec<&Point>)> = Vec::new();
        for point in self.points.iter().filter(|point| !point.agrees()) {
            let reason = self.reason(point).unwrap_or(texts::UNEXPLAINED);
            match groups.iter_mut().find(|(known, _)| *known == reason) {
                Some((_, points)) => points.push(point),
                None => groups.push((reason, vec![point])),
            }
        }
        groups
    }

    /// A sentence for each miss that isn't a known difference, and for each known difference that isn't a miss.
    pub fn surprises(&self) -> Vec<String> {
        let of_point = |point: &Point| match (point.agrees(), self.reason(point)) {
            (false, None) => Some(texts::not_listed(&point.id, point.values(), files::DIFFERENCES)),
            (true, Some(_)) => Some(texts::needlessly_listed(&point.id, point.values(), files::DIFFERENCES)),
            _ => None,
        };
        let listed = self.differences.iter().flat_map(|difference| &difference.points);
        let unknown = listed.filter(|id| self.points.iter().all(|point| point.id != **id));
        let unknown = unknown.map(|id| texts::no_such_point(id, files::DIFFERENCES));
        self.points.iter().filter_map(of_point).chain(unknown).collect()
    }
}
