//! Reads a beat's chart, and plays one run for each of its points.

use netsplit_diagram::draw::chart::Chart;
use netsplit_scenario::claims::condition::{Expression, Formula, Measure};
use netsplit_scenario::format::fields::{self, Fields};
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::{Tree, Value};
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Problem, Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::time::Span;

use super::measures::{Measurer, Values, value};
use super::run::Context;
use super::setup::Setup;
use super::texts;
use crate::cluster::curves::{SERIES, parsed};
use crate::scene::read::{items, items_of};

const MOST_TRIALS: i64 = 400;
/// The time between two trials, in which the messages of the first one arrive.
const REST: Span = Span::from_ms(200);

#[derive(Clone, Debug, PartialEq)]
pub struct ChartSetup {
    titles: (String, String),
    x: Vec<f64>,
    /// Whether a run has only the first x nodes.
    counts_nodes: bool,
    /// If set, a run repeats its script's operations this many times, x milliseconds apart.
    trials: Option<u32>,
    y: Option<Expression>,
    /// A change of the scene's run for all series.
    change: Option<Tree>,
    /// Each with its name, and its change of the scene's run.
    series: Vec<(String, Option<Tree>)>,
    /// How many points are shown at first.
    pub(super) shown: usize,
}

pub(super) fn read(fields: &mut Fields<'_>) -> ChartSetup {
    let x = items_of(fields, "x", |_, _, tree| fields::number(&tree.value).unwrap_or(f64::NAN));
    if x.len() < 2 || !x.is_sorted_by(|a, b| a < b) {
        fields.reader().add(None, &fields.path("x"), texts::ASCENDING.to_owned());
    }
    let series = items(fields, "series", |fields| {
        (fields.require_text("name", texts::A_LABEL), fields.get("change").cloned())
    });
    if !(1..=SERIES).contains(&series.len()) {
        fields.reader().add(None, &fields.path("series"), texts::series(SERIES));
    }
    ChartSetup {
        titles: (
            fields.require_text("x_title", texts::A_LABEL),
            fields.require_text("y_title", texts::A_LABEL),
        ),
        counts_nodes: fields.boolean("counts_nodes").unwrap_or_default(),
        trials: fields.integer("trials", 1..=MOST_TRIALS),
        y: parsed(fields, "y", texts::A_MEASURE, Expression::parse),
        shown: fields.integer("shown", 1..=x.len().max(1) as i64).unwrap_or(x.len()),
        change: fields.get("change").cloned(),
        x,
        series,
    }
}

impl ChartSetup {
    pub(super) fn play(&self, run: &Tree, context: Context<'_>) -> Result<Chart, Vec<Problem>> {
        let mut measures = Vec::new();
        self.y.iter().for_each(|y| y.measures(&mut |measure| measures.push(measure.clone())));
        let setup = &Setup { measures, ..context.setup.clone() };
        let point = |change: &Option<Tree>, x: f64| {
            let mut tree = run.clone();
            self.change.iter().chain(change).for_each(|change| tree.merge(change.clone()));
            substitute(&mut tree, x);
            let mut scenario = read::scenario(&tree)?;
            scenario.nodes.truncate(if self.counts_nodes { x as usize } else { usize::MAX });
            let context = Context { setup, ..context };
            let values = match self.trials {
                Some(count) => trials(scenario, count, Span::from_ms_f64(x), context)?,
                None => context.results(scenario, setup.view.to)?,
            };
            let y = self
                .y
                .as_ref()
                .and_then(|y| y.value(&|measure: &Measure| value(&values, &measure.name)?.number()));
            y.ok_or_else(|| vec![Problem::at("diagram.chart.y", texts::no_point(x))])
        };
        let mut series = Vec::new();
        for (name, change) in &self.series {
            series.push((name.clone(), self.x.iter().map(|x| point(change, *x)).collect::<Result<_, _>>()?));
        }
        Ok(Chart { titles: self.titles.clone(), x: self.x.clone(), series })
    }
}

/// Repeats the script's operations. Each begins `gap` after the previous one has finished.
fn trials(
    mut scenario: Scenario,
    count: u32,
    gap: Span,
    context: Context<'_>,
) -> Result<Values, Vec<Problem>> {
    let script = std::mem::take(&mut scenario.script);
    let mut session = Session::with_protocols(context.protocols, scenario)?;
    for _ in 0..count {
        session.advance(session.now() + REST, u64::MAX);
        for step in script.iter().filter(|step| matches!(step.action, StepAction::Do(Action::Operate(..)))) {
            session.edit().do_step(step.action.clone()).map_err(|problem| vec![problem])?;
            let is_open = |session: &Session| {
                session.cluster().history().operations.last().is_some_and(|last| last.returned.is_none())
            };
            while is_open(&session) && session.step() {}
            session.advance(session.now() + gap, u64::MAX);
        }
    }
    Ok(Measurer::new(&mut session, context.setup, &[]).take(&mut context.setup.measures.iter()))
}

/// Replaces each text that begins with `=` by the value of its formula.
fn substitute(tree: &mut Tree, x: f64) {
    match &mut tree.value {
        Value::List(list) => list.iter_mut().for_each(|tree| substitute(tree, x)),
        Value::Table(table) => table.iter_mut().for_each(|(_, tree)| substitute(tree, x)),
        Value::Text(text) => {
            if let Some(number) = text.strip_prefix('=').and_then(|text| Formula::parse(text).ok()?.value(x))
            {
                tree.value =
                    if number.fract() == 0.0 { Value::Integer(number as i128) } else { Value::Float(number) };
            }
        }
        _ => {}
    }
}

/// The value of `chart.x`, the last x that is shown, or of `chart.N`, the value of the Nth series there.
pub(super) fn measure(chart: &Chart, shown: usize, name: &str) -> Option<f64> {
    let values = match name.strip_prefix("chart.")? {
        "x" => &chart.x,
        number => &chart.series.get(number.parse::<usize>().ok()?.checked_sub(1)?)?.1,
    };
    values.get(shown.checked_sub(1)?).copied()
}
