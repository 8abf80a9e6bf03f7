//! Reads the `[slider]` table of a scene, and the tables of its beats.

use netsplit_chart::Axis;
use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::format::fields::{self, Fields, Reader};
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::{Tree, Value, field, text_field};
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::time::{Span, Time};

use super::plot::{Bar, Plot};
use super::servers::Part;
use super::{readings, shards, texts};
use crate::scene::Scene;
use crate::scene::read::{items, items_of, one};
use crate::texts::{A_NAME, only_expected};

/// The fields of a beat's table that only position the slider. Any other field begins a new round.
const POSITIONS: [&str; 3] = ["at", "to", "guesses"];
const LONGEST_RUN: Span = Span::from_s(600);

pub struct Setup {
    pub rounds: Vec<Round>,
    pub(super) beats: Vec<BeatSetup>,
}

/// The stops and plots that consecutive beats share.
pub struct Round {
    pub label: String,
    /// The name of the lab's setting that the slider changes, or empty if the lab has none.
    pub(super) pin: String,
    pub stops: Vec<Stop>,
    pub plots: Vec<Plot>,
    /// Whether the plots are hidden until the prediction is made.
    pub(super) plots_wait: bool,
    pub bar: Option<Bar>,
    pub shown: Loop,
    pub shards: Option<shards::Options>,
    pub(super) parts: Vec<Part>,
    pub(super) button: String,
    /// The part of each run that is measured.
    pub(super) window: (Time, Time),
    /// The merged table that it was read from, which knows the line of each field.
    pub(super) source: Tree,
    run: Tree,
}

/// The part of a run that plays again and again.
#[derive(Clone, Copy)]
pub struct Loop {
    pub from: Time,
    pub to: Time,
    /// The moment that is shown if nothing may move.
    pub still: Time,
    pub seconds: f64,
}

pub struct Stop {
    pub name: String,
    pub label: String,
    pub(crate) say: String,
    pub(crate) claims: Vec<Condition>,
    /// More parts for the link to the lab, such as the stops and plots of the pinned setting's trend.
    pub(super) view: String,
    /// The plot that its caption is about.
    pub(super) plot: Option<usize>,
    /// How many anonymous customers are drawn behind the cast.
    pub(super) crowd: usize,
    /// One, or two if the scene has `beside` and the round doesn't leave it out.
    pub sides: Vec<Side>,
}

#[derive(Clone, Default)]
pub struct Side {
    /// If it isn't empty, there is no run, and this sentence says why.
    pub missing: String,
    pub note: String,
    change: Option<Tree>,
    pub(super) nodes: Option<usize>,
}

pub(super) struct BeatSetup {
    pub(super) round: usize,
    pub(super) at: Option<usize>,
    pub(super) to: Option<usize>,
    pub(super) guesses: Vec<Guess>,
}

/// The place on a plot that an answer predicts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Guess {
    pub stop: usize,
    pub plot: usize,
    pub y: Option<f64>,
}

impl Setup {
    pub fn read(scene: &Scene) -> Result<Self, Vec<Problem>> {
        let missing = |field, what| vec![Problem::at(field, only_expected(what))];
        let mut table = scene.slider.clone().ok_or_else(|| missing("slider", texts::A_SLIDER))?;
        let (reader, mut run) = (Reader::default(), scene.run.clone());
        let (mut rounds, mut beats) = (Vec::new(), Vec::new());
        for (beat, number) in scene.beats.iter().zip(1..) {
            let own = beat.slider.clone().unwrap_or_else(|| Value::Table(Vec::new()).into());
            let mut changes = if let Value::Table(fields) = &own.value { fields.clone() } else { Vec::new() };
            changes.retain(|(name, _)| !POSITIONS.contains(&name.as_str()));
            if rounds.is_empty() || beat.change.is_some() || !changes.is_empty() {
                // With another label, the slider changes another setting, so the old stops and their pin don't apply.
                if field(&own, "label").and(field(&own, "stops")).is_some()
                    && let Value::Table(fields) = &mut table.value
                {
                    fields.retain(|(name, _)| !["stops", "pin", "view"].contains(&name.as_str()));
                }
                table.merge(Value::Table(changes).into());
                beat.change.iter().for_each(|change| run.merge(change.clone()));
                rounds.push(Round::read(&reader, &table, scene, run.clone()));
            }
            beats.push(BeatSetup::read(&mut reader.table(&format!("beats[{number}].slider"), &own), &rounds));
            // A later round would report the same mistakes again.
            let problems = reader.problems();
            if !problems.is_empty() {
                return Err(problems);
            }
        }
        if beats.is_empty() { Err(missing("beats", texts::A_BEAT)) } else { Ok(Self { rounds, beats }) }
    }
}

impl BeatSetup {
    fn read(fields: &mut Fields<'_>, rounds: &[Round]) -> Self {
        let round = rounds.len() - 1;
        let names: Vec<String> = rounds[round].stops.iter().map(|stop| stop.name.clone()).collect();
        let stop = |fields: &mut Fields<'_>, name| {
            let tree = fields.get(name)?;
            one(fields.reader(), &fields.path(name), tree, &names)
        };
        let guesses = items(fields, "guesses", |fields| Guess {
            stop: fields.require("stop", texts::A_STOP).and_then(|_| stop(fields, "stop")).unwrap_or(0),
            plot: fields.integer::<usize>("plot", 1..=rounds[round].plots.len().max(1) as i64).unwrap_or(1)
                - 1,
            y: fields.value("y", texts::NOT_NEGATIVE, |value| fields::number(value).filter(|y| *y >= 0.0)),
        });
        Self { round, at: stop(fields, "at"), to: stop(fields, "to"), guesses }
    }
}

impl Round {
    fn read(reader: &Reader, tree: &Tree, scene: &Scene, run: Tree) -> Self {
        let mut fields = reader.table("slider", tree);
        let lasts = fields.require_value("lasts_ms", texts::A_DURATION, |value| {
            fields::span(value).filter(|span| Span::ZERO < *span && *span <= LONGEST_RUN)
        });
        let window =
            (fields.time("from_ms").unwrap_or(Time::ZERO), Time::ZERO + lasts.unwrap_or(LONGEST_RUN));
        let whole = Loop { from: window.0, to: window.1, still: window.1, seconds: 10.0 };
        let (say, note, shared) = (fields.text("say"), fields.text("note"), claims(&mut fields));
        let view = fields.text("view");
        let has_second = fields.boolean("beside").unwrap_or(true) && scene.beside.is_some();
        let stops = items(&mut fields, "stops", |fields| {
            let mut sides = vec![Side::read(fields, &note)];
            if has_second {
                sides.push(fields.table("beside", |fields| Side::read(fields, "")).unwrap_or_default());
            }
            Stop {
                name: fields.require_text("name", A_NAME),
                label: fields.require_text("label", texts::A_LABEL),
                say: text_or(fields, "say", &say),
                view: text_or(fields, "view", &view),
                claims: [claims(fields), shared.clone()].concat(),
                plot: fields.integer::<usize>("plot", 1..=4).map(|number| number - 1),
                crowd: fields.integer("crowd", 0..=30).unwrap_or(0),
                sides,
            }
        });
        let names = Part::ALL.map(|(name, _)| name.to_owned());
        let parts = items_of(&mut fields, "shows", |reader, path, tree| one(reader, path, tree, &names));
        let round = Self {
            label: fields.require_text("label", texts::A_LABEL),
            pin: fields.text("pin"),
            stops,
            plots: items(&mut fields, "plots", |fields| Plot::read(fields, &scene.sides)),
            plots_wait: fields.boolean("plots_after_answer").unwrap_or(false),
            bar: fields.table("bar", Bar::read),
            shown: fields.table("shown", |fields| Loop::read(fields, whole)).unwrap_or(whole),
            shards: fields.table("shards", shards::Options::read),
            parts: parts.into_iter().flatten().map(|index| Part::ALL[index].1).collect(),
            button: text_or(&mut fields, "button", texts::TRY_STOP),
            window,
            source: tree.clone(),
            run,
        };
        fields.get(readings::FIELD);
        fields.finish();
        round.check(reader);
        round
    }

    fn check(&self, reader: &Reader) {
        let Loop { from, to, still, .. } = self.shown;
        let are_distinct =
            self.stops.iter().enumerate().all(|(index, stop)| self.stop(&stop.name) == Some(index));
        for (is_valid, field, expected) in [
            ((2..=10).contains(&self.stops.len()) && are_distinct, "stops", texts::STOPS),
            (self.plots.len() <= 4, "plots", texts::PLOTS),
            (self.stops.iter().all(|stop| stop.plot < Some(self.plots.len())), "stops", texts::A_PLOT),
            (!self.button.replace("{stop}", "").contains('{'), "button", texts::A_BUTTON),
            (
                self.pin.chars().all(|c| c.is_ascii_alphanumeric() || "_.".contains(c)),
                "pin",
                texts::A_SETTING,
            ),
            (self.window.0 < self.window.1, "from_ms", texts::A_WINDOW),
            (from < to && to <= self.window.1 && (from..=to).contains(&still), "shown", texts::A_WINDOW),
        ] {
            if !is_valid {
                let line = self.source.line_of(field).or(self.source.line);
                reader.add(line, &format!("slider.{field}"), only_expected(expected));
            }
        }
    }

    /// The x axis of the slider and of the plots.
    pub fn axis(&self) -> Axis {
        Axis::stops(self.stops.iter().map(|stop| stop.label.clone()).collect())
    }

    pub(super) fn stop(&self, name: &str) -> Option<usize> {
        self.stops.iter().position(|stop| stop.name == name)
    }

    /// The run of one side of a stop, as it would be written in a scenario file.
    pub(super) fn run(&self, scene: &Scene, stop: usize, side: usize) -> Tree {
        let sides = &self.stops[stop].sides;
        let mut run = self.run.clone();
        let second = scene.beside.iter().chain(&sides[side].change).filter(|_| side > 0);
        sides[0].change.iter().chain(second).for_each(|change| run.merge(change.clone()));
        if let Some(count) = sides[side].nodes.or(sides[0].nodes) {
            keep_nodes(&mut run, count);
        }
        run
    }

    pub(super) fn scenario(&self, scene: &Scene, stop: usize, side: usize) -> Result<Scenario, Vec<Problem>> {
        let title = format!("{}: {}", self.label, self.stops[stop].label);
        Ok(Scenario { title, note: scene.task.clone(), ..read::scenario(&self.run(scene, stop, side))? })
    }
}

impl Loop {
    fn read(fields: &mut Fields<'_>, whole: Self) -> Self {
        let to = fields.time("to_ms").unwrap_or(whole.to);
        let seconds = |value: &Value| fields::number(value).filter(|seconds| (0.5..=120.0).contains(seconds));
        Self {
            from: fields.time("from_ms").unwrap_or(whole.from),
            to,
            still: fields.time("still_ms").unwrap_or(to),
            seconds: fields.value("seconds", texts::SECONDS, seconds).unwrap_or(whole.seconds),
        }
    }

    /// The part of the run that passes in this many seconds on the screen.
    pub(super) fn span(self, seconds: f64) -> Span {
        Span::from_ms_f64(self.to.since(self.from).as_ms() * seconds / self.seconds)
    }
}

impl Side {
    fn read(fields: &mut Fields<'_>, note: &str) -> Self {
        Self {
            missing: fields.text("missing"),
            note: text_or(fields, "note", note),
            change: fields.get("change").cloned(),
            nodes: fields.integer("nodes", 1..=256),
        }
    }
}

/// Removes the later nodes, and the clients whose home they are.
fn keep_nodes(run: &mut Tree, count: usize) {
    let whole = run.clone();
    let list = |name| if let Some(Value::List(list)) = field(&whole, name) { &list[..] } else { &[] };
    let nodes: Vec<&str> =
        list("nodes").iter().skip(count).filter_map(|node| text_field(node, "name")).collect();
    let is_homeless = |client: &&Tree| text_field(client, "home").is_some_and(|home| nodes.contains(&home));
    let clients = list("clients").iter().filter(is_homeless).filter_map(|client| text_field(client, "name"));
    run.remove_endpoints(&clients.chain(nodes.iter().copied()).collect::<Vec<_>>());
}

fn text_or(fields: &mut Fields<'_>, name: &'static str, default: &str) -> String {
    Some(fields.text(name)).filter(|text| !text.is_empty()).unwrap_or_else(|| default.to_owned())
}

fn claims(fields: &mut Fields<'_>) -> Vec<Condition> {
    parsed(fields, "claims", Condition::parse)
}

/// Reads one text or a list of them, and reports those that `parse` rejects.
pub(super) fn parsed<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    parse: fn(&str) -> Result<T, String>,
) -> Vec<T> {
    let all = items_of(fields, name, |reader, path, tree| {
        parse(&reader.text(path, tree)?).map_err(|message| reader.add(tree.line, path, message)).ok()
    });
    all.into_iter().flatten().collect()
}
