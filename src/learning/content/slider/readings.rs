//! Measures every stop of a scene. That takes too long for a phone, so the packed scene carries the results.

use netsplit_scenario::claims::condition::Measure;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::claims::template;
use netsplit_scenario::format::plain;
use netsplit_scenario::format::tree::{Tree, Value, text_field};
use netsplit_scenario::{Problem, Session};

use super::setup::{Round, Setup};
use super::texts;
use crate::cluster::SECOND;
use crate::player::bundle::COURSE;
use crate::scene::Scene;
use crate::scene::cache::Cache;

/// The field of a packed scene's `[slider]` table that holds them.
pub(super) const FIELD: &str = "readings";

/// The readings that hold the run's hash at the still moment, which lets the lab verify the scene's link. A reading is a float,
/// so it has room for only half of a hash.
const HASH: [&str; 2] = ["hash.high", "hash.low"];

fn hash_names(side: usize) -> [String; 2] {
    HASH.map(|half| format!("{}{half}", if side > 0 { SECOND } else { "" }))
}

#[derive(Debug, Default, PartialEq)]
pub struct Readings(Vec<Reading>);

#[derive(Debug, PartialEq)]
struct Reading {
    round: usize,
    stop: usize,
    name: String,
    value: f64,
}

impl Readings {
    pub(super) fn measure(scene: &Scene, setup: &Setup, cache: &dyn Cache) -> Result<Self, Vec<Problem>> {
        let mut readings = Vec::new();
        for (index, round) in setup.rounds.iter().enumerate() {
            let names = measure_names(scene, round);
            for stop in 0..round.stops.len() {
                let sides = round.stops[stop].sides.iter().enumerate();
                for (side, _) in sides.filter(|(_, side)| side.missing.is_empty()) {
                    let own = names.iter().filter(|name| name.starts_with(SECOND) == (side > 0));
                    let values = measure_run(scene, round, stop, side, &own.collect::<Vec<_>>(), cache)?;
                    readings.extend(values.into_iter().map(|(name, value)| Reading {
                        round: index,
                        stop,
                        name,
                        value,
                    }));
                }
            }
        }
        Ok(Self(readings))
    }

    /// Empty if the scene wasn't packed.
    pub(super) fn unpack(scene: &Scene) -> Self {
        let reading = |text: &str| {
            let [round, stop, name, value] = text.split(' ').collect::<Vec<_>>()[..] else { return None };
            Some(Reading {
                round: round.parse().ok()?,
                stop: stop.parse().ok()?,
                name: name.to_owned(),
                value: value.parse().ok()?,
            })
        };
        let text = scene.slider.as_ref().and_then(|table| text_field(table, FIELD));
        Self(text.unwrap_or_default().split(';').filter_map(reading).collect())
    }

    /// A measure at the stop that it names, or else at `stop`.
    pub(super) fn get(&self, setup: &Setup, round: usize, stop: usize, measure: &Measure) -> Option<f64> {
        let stop = if measure.beat.is_empty() { stop } else { setup.rounds[round].stop(&measure.beat)? };
        self.find(round, stop, &measure.name)
    }

    pub(super) fn hash(&self, round: usize, stop: usize, side: usize) -> Option<u64> {
        let [high, low] = hash_names(side).map(|name| self.find(round, stop, &name));
        Some((high? as u64) << 32 | low? as u64)
    }

    fn find(&self, round: usize, stop: usize, name: &str) -> Option<f64> {
        let is_it = |one: &&Reading| (one.round, one.stop) == (round, stop) && one.name == name;
        self.0.iter().find(is_it).map(|one| one.value)
    }
}

/// Adds the readings to a scene's file. A scene that can't be played gets none; validating it says why.
pub(crate) fn pack(scene: &Scene, mut tree: Tree, cache: &dyn Cache) -> Tree {
    let readings =
        Setup::read(scene).and_then(|setup| Readings::measure(scene, &setup, cache)).unwrap_or_default();
    let text = |Reading { round, stop, name, value }: &Reading| format!("{round} {stop} {name} {value};");
    let table = |name: &str, value: Value| Value::Table(vec![(name.to_owned(), value.into())]);
    tree.merge(table("slider", table(FIELD, Value::Text(readings.0.iter().map(text).collect()))).into());
    tree
}

/// The cache's input has no captions or line numbers, so rewording a scene plays nothing again.
fn measure_run(
    scene: &Scene,
    round: &Round,
    stop: usize,
    side: usize,
    names: &[&String],
    cache: &dyn Cache,
) -> Result<Vec<(String, f64)>, Vec<Problem>> {
    let locate = |problem: Problem| Problem {
        line: problem.line.or_else(|| round.run(scene, stop, side).line_of(&problem.field)),
        field: format!("run.{}", problem.field).trim_end_matches('.').to_owned(),
        message: texts::at_stop(&round.stops[stop].name, problem.message),
    };
    let session =
        round.scenario(scene, stop, side).and_then(|run| Session::with_protocols(COURSE.protocols, run));
    let mut session = session.map_err(|problems| problems.into_iter().map(locate).collect::<Vec<_>>())?;
    let run = plain::write(&vec![("run".to_owned(), round.run(scene, stop, side))]);
    let input = format!("stop {:?} {:?} {names:?} {run}", round.window, round.shown.still);
    let parse = |line: &str| {
        let (name, value) = line.rsplit_once(' ')?;
        Some((name.to_owned(), value.parse().ok()?))
    };
    if let Some(known) = cache.get(&input).and_then(|text| text.lines().map(parse).collect()) {
        return Ok(known);
    }
    session.advance(round.shown.still, u64::MAX);
    let halves = [session.hash() >> 32, session.hash()].map(|half| f64::from(half as u32));
    session.advance(round.window.1, u64::MAX);
    if session.is_full() {
        return Err(vec![locate(Problem::at("clients", texts::TOO_LONG))]);
    }
    let mut values = values(&mut session, round, names);
    values.extend(hash_names(side).into_iter().zip(halves));
    cache.put(&input, &values.iter().map(|(name, value)| format!("{name} {value}\n")).collect::<String>());
    Ok(values)
}

fn values(session: &mut Session, round: &Round, names: &[&String]) -> Vec<(String, f64)> {
    let mut window = Window::since(session, round.window.0);
    let value = |name: &&String| {
        let own = name.strip_prefix(SECOND).unwrap_or(name);
        Some(((*name).clone(), window.value(own)?.number()?))
    };
    names.iter().filter_map(value).collect()
}

fn measure_names(scene: &Scene, round: &Round) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    let mut add = |measure: &Measure| {
        if !names.contains(&measure.name) {
            names.push(measure.name.clone());
        }
    };
    scene.measures.iter().for_each(&mut add);
    let curves = round.plots.iter().flat_map(|plot| &plot.curves);
    curves.chain(round.bar.iter().flat_map(|bar| &bar.parts)).for_each(|series| series.y.measures(&mut add));
    for stop in &round.stops {
        stop.claims.iter().for_each(|claim| claim.measures(&mut add));
        for text in stop.sides.iter().map(|side| &side.note).chain([&stop.say]) {
            // Validation reports a malformed text.
            let _ = template::measures(text, &mut add);
        }
    }
    names
}
