//! The trend's column: a headline about the run's own value, and one or two plots of the whole range.

use netsplit_chart::axis::round_top;
use netsplit_chart::trend::{self, Target};
use netsplit_chart::{Axis, Plot};
use netsplit_texts::capitalised;

use super::plotted::{self, Plotted};
use super::{Point, Series, Trend, texts};
use crate::compare::pin::stops;
use crate::design::setup::controls::{Control, Field};
use crate::results::meters::numbers::Tone;
use crate::results::status::result::Headline;
use crate::results::status::{self, Status};
use crate::state::page::suffix;
use crate::state::run::Run;
use crate::state::worker::tried::Tried;
use crate::units;

#[derive(Clone, Debug, PartialEq)]
pub struct View {
    pub plots: Vec<PlotView>,
    /// The title of the axis of stops.
    pub setting: String,
    pub stops: Vec<Stop>,
    pub is_final: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    pub label: String,
    /// From 0 at the left to 1.
    pub x: f64,
    /// On the slider.
    pub position: usize,
    pub is_current: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PlotView {
    pub id: &'static str,
    pub title: &'static str,
    /// Its target, or the meaning of its dashed line.
    pub note: String,
    /// At the run's own value.
    pub reading: String,
    pub tone: Tone,
    pub plot: Plot,
    /// By stop, if it has been measured: its value, its label, and its height from 0 to 1.
    pub points: Vec<Option<(f64, String, f64)>>,
}

/// The factor by which the stops' labels are divided, and their unit.
fn unit(control: &Control, largest: f64) -> (f64, &'static str) {
    match control.field {
        Field::Number { unit: "ms", .. } if largest >= 2_000.0 => (1_000.0, "s"),
        // The unit of a zero may be a word such as “never”.
        Field::Number { unit, .. } if unit.len() <= "ms".len() => (1.0, unit),
        _ => (1.0, ""),
    }
}

/// Names another value of the setting, as in `not 57 without a cache`.
fn elsewhere(control: &Control, value: f64) -> String {
    let (divisor, unit) = unit(control, value);
    match (control.name.as_str(), value == 0.0) {
        ("cache_ms", true) => texts::WITHOUT_A_CACHE.to_owned(),
        ("write_share", true) => texts::WITHOUT_WRITES.to_owned(),
        ("write_share", _) => texts::with_writes(units::tick(value)),
        ("nodes", _) => texts::with(units::count(value as u64, texts::NODE)),
        ("keys", _) => texts::with(units::count(value as u64, texts::KEY)),
        ("batch", _) => texts::with_batches(units::tick(value)),
        _ => texts::with_setting_at(format!("{}\u{a0}{unit}", units::tick(value / divisor)).trim_end()),
    }
}

impl Series {
    fn own(&self) -> Option<&Tried> {
        self.points[self.current].tried()
    }

    /// The first and the last point that has a result, once the trials of both ends have ended.
    fn ends(&self) -> Option<[&Point; 2]> {
        let mut measured = self.points.iter().filter(|point| point.tried().is_some());
        let have_ended = self.points.first()?.outcome.is_some() && self.points.last()?.outcome.is_some();
        Some([measured.next()?, measured.next_back()?]).filter(|_| have_ended)
    }

    /// Empty if nothing is known to change.
    fn changing(&self) -> Vec<(Plotted, Option<Target>)> {
        let chosen = || Some(plotted::between([self.ends()?[0].tried()?, self.ends()?[1].tried()?]));
        let named = plotted::named(self.pin.options.get(suffix::PLOTS).unwrap_or_default());
        if named.is_empty() {
            chosen().unwrap_or_default().into_iter().map(|one| (one, None)).collect()
        } else {
            named
        }
    }

    fn plot(
        &self,
        (plotted, target): (Plotted, Option<Target>),
        stops: &Axis,
        is_of_nodes: bool,
    ) -> Option<PlotView> {
        let values: Vec<Option<f64>> =
            self.points.iter().map(|point| plotted.value(point.tried()?)).collect();
        let linear = self.ends().filter(|_| is_of_nodes && plotted == Plotted::Throughput).and_then(
            |[first, last]| {
                let per_node = first.tried()?.throughput / first.value;
                let is_growing = first.tried()?.screen.is_overloaded
                    && plotted.is_gain([first.tried()?, last.tried()?])?;
                is_growing
                    .then(|| self.points.iter().map(|point| Some(per_node * point.value)).collect::<Vec<_>>())
            },
        );
        let note = match target {
            Some(Target::AtMost(limit)) => texts::at_most(plotted.format(limit)),
            Some(Target::AtLeast(limit)) => texts::at_least(plotted.format(limit)),
            None => linear.as_ref().map_or("", |_| texts::LINEAR).to_owned(),
        };
        let curves: Vec<_> = [values.clone()].into_iter().chain(linear).collect();
        let limit = target.map_or(0.0, |(Target::AtMost(limit) | Target::AtLeast(limit))| limit);
        let top = round_top(
            curves.iter().flatten().flatten().fold(limit, |most, value| value.max(most)),
            plotted.least(),
        );
        let scale = Axis::ends(top, &|value| plotted.words(value).0);
        let points =
            values.iter().map(|value| value.map(|value| (value, plotted.words(value).0, scale.share(value))));
        let (points, own) = (points.collect(), values[self.current]);
        let trend = trend::Trend {
            stops: stops.clone(),
            scale,
            curves,
            current: self.current,
            target,
            ..Default::default()
        };
        let mut plot = trend.plot();
        // Each point has its value, and the stops are labelled once below the plots.
        plot.across.ticks.clear();
        plot.up.ticks = vec![(0.0, String::new())];
        let tone = match target.zip(own) {
            Some((target, _)) if plotted.meets(target, self.own()?) => Tone::Good,
            Some(_) => Tone::Failed,
            None => plotted.tone(),
        };
        let reading = own.map_or_else(|| units::NO_SAMPLE.to_owned(), |value| plotted.format(value));
        Some(PlotView {
            id: plotted.id(),
            title: plotted.title(self.own()?),
            note,
            reading,
            tone,
            plot,
            points,
        })
    }
}

impl Trend {
    /// `None` until the run's own value has been tried.
    pub fn view(&self, run: &Run) -> Option<View> {
        let trend = self.series.as_ref()?;
        let (control, positions, _) = stops::of(&trend.pin, run)?;
        let (own, (divisor, unit)) = (trend.own()?, unit(&control, trend.points.last()?.value));
        let labels = trend.points.iter().map(|point| units::tick(point.value / divisor));
        let axis = Some(labels.collect::<Vec<_>>()).filter(|labels| labels.len() > 1).map(Axis::stops)?;
        let mut plotted = trend.changing();
        plotted.extend(plotted.is_empty().then(|| (Plotted::latency(own), None)));
        let stop = |(index, ((x, label), point)): (usize, (&(f64, String), &Point))| Stop {
            label: label.clone(),
            x: *x,
            position: positions.partition_point(|stop| *stop < point.value),
            is_current: index == trend.current,
        };
        Some(View {
            plots: plotted
                .into_iter()
                .filter_map(|one| trend.plot(one, &axis, control.name == "nodes"))
                .collect(),
            setting: if unit.is_empty() { control.title } else { texts::in_unit(control.title, unit) },
            stops: axis.ticks.iter().zip(&trend.points).enumerate().map(stop).collect(),
            is_final: trend.missing() == 0,
        })
    }

    pub(super) fn summary(&self, run: &Run) -> Headline {
        let plain = |text: &str| Status::new(status::Tone::Plain, text).into();
        match &self.series {
            Some(trend) if trend.has_failed => plain(texts::NO_WORKER),
            Some(trend) if matches!(trend.points[trend.current].outcome, Some(None)) => {
                plain(texts::CANT_TRY)
            }
            Some(trend) => match Self::sentences(trend, run) {
                Some(text) => plain(&text),
                None => plain(if trend.missing() == 0 { texts::NO_REQUESTS } else { texts::TRYING }),
            },
            None => plain(texts::TRYING),
        }
    }

    /// They compare the run's own value with the first stop, or at the first stop with the last.
    fn sentences(trend: &Series, run: &Run) -> Option<String> {
        let ((control, ..), [first, last], own) = (stops::of(&trend.pin, run)?, trend.ends()?, trend.own()?);
        let other = if first.value == trend.points[trend.current].value { last } else { first };
        let (plots, before, there) = (trend.changing(), other.tried()?, elsewhere(&control, other.value));
        let clause = |plotted: Plotted| Some(plotted.clause(own, plotted.value(own)?));
        let Some(&(main, target)) = plots.first() else {
            let latency = Plotted::latency(own);
            let start = capitalised(&clause(latency)?);
            return Some(if latency == Plotted::Failed {
                texts::not_compared(start)
            } else if latency.is_comparable([first.tried()?, last.tried()?]) {
                texts::no_difference(start)
            } else {
                texts::alone(start)
            });
        };
        if target.is_some() {
            let is_met = |(plotted, target): &(Plotted, Option<Target>)| {
                target.is_none_or(|target| plotted.meets(target, own))
            };
            let lead = if plots.iter().all(is_met) { texts::MEETS_TARGETS } else { texts::MISSES_A_TARGET };
            let reason = |plotted: Plotted| if plotted.mostly_fails(own) { Plotted::Failed } else { plotted };
            let mut clauses: Vec<String> =
                plots.iter().filter_map(|(plotted, _)| clause(reason(*plotted))).collect();
            clauses.dedup();
            return Some(texts::lead(lead, capitalised(&clauses.join(texts::AND))));
        }
        let old = |plotted: Plotted| {
            let value = plotted.value(before).filter(|_| plotted.is_comparable([before, own]))?;
            Some(plotted.format(value))
        };
        let gain = main.is_gain([before, own]);
        let start = capitalised(&clause(main)?);
        let mut text = match (gain, old(main)) {
            (Some(_), Some(old)) if main.value(own) == Some(0.0) => texts::is_zero(start, old, there),
            (Some(_), Some(old)) => texts::differs(start, old, there),
            (None, Some(_)) => texts::is_the_same(start, there),
            (_, None) => texts::alone(start),
        };
        if let Some((second, clause)) =
            plots.get(1).and_then(|(plotted, _)| Some((*plotted, clause(*plotted)?)))
        {
            text += &match (second.is_gain([before, own]), old(second)) {
                (Some(is_gain), Some(old)) if gain != Some(is_gain) => texts::but(clause, old),
                (Some(_), Some(old)) => texts::also(capitalised(&clause), old),
                (None, Some(_)) => texts::still(capitalised(&clause)),
                (_, None) => texts::also_alone(capitalised(&clause)),
            };
        }
        Some(text)
    }
}
