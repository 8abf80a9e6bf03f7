//! The throughput meter: the requests per second that the cluster serves, against those that clients offer.

use std::fmt::Write;

use netsplit_scenario::describe::round::round_up;
use netsplit_scenario::metrics::meters::throughput::Throughput;
use netsplit_scenario::metrics::meters::{DEADLINE, Estimate, Window};
use netsplit_scenario::model::Node;
use netsplit_shards::load::capacity;
use netsplit_sim::time::{Span, Time};

use super::numbers::{Headline, Kind, Number, Tone};
use super::strips::{Label, Source, Strip};
use super::timeline::{Flag, position};
use super::{Meter, texts};
use crate::state::run::Run;
use crate::state::run::account::rates::{shown, steady};
use crate::state::run::account::windows::Windows;
use crate::state::run::causes::Subject;
use crate::state::run::load_view::sets_rate;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Runs;
use crate::units;

/// The number of periods along the axis. Shorter ones would mostly show the randomness of arrivals.
const PERIODS: u64 = 20;
/// In percent of the strip: the room above the highest rate, and the height of a label.
const HEADROOM: f64 = 8.0;
const LABEL_HEIGHT: f64 = 22.0;

/// The meter's window since the last change, and the one before that change. `None` while the meter is still measuring.
pub(crate) fn settled_windows(run: &Run) -> Option<(Window, Option<Window>)> {
    let windows = Windows::for_rates(run, run.session.now());
    windows.is_settled.then(|| (shown(run, &windows), windows.before.map(steady)))
}

fn number(rate: f64, window: Window, tone: Tone) -> Number {
    let estimate = Some(Estimate { value: rate, variance: 0.0, samples: 0 });
    Number {
        metric: String::new(),
        estimate,
        window,
        text: units::grouped(rate),
        unit: "/s",
        tone,
        is_partial: false,
    }
}

/// One run's rates, and its warning.
struct Measured {
    rates: Throughput,
    served: Number,
    warning: String,
}

fn measure(run: &mut Run, windows: &Windows) -> Measured {
    let window = shown(run, windows);
    let rates = Throughput::of(&run.session.requests(window), window, run.session.now());
    let shortfall = rates.shortfall(run.has_overloaded_node());
    let is_short = shortfall >= 0.5;
    let tone = match is_short {
        true => Tone::Failed,
        false if rates.offered + rates.served == 0.0 => Tone::None,
        false => Tone::Good,
    };
    let warning = if is_short { texts::not_served(units::grouped(shortfall)) } else { String::new() };
    Measured { rates, served: number(rates.served, window, tone), warning }
}

/// In a comparison, the strip shows run B, with a line for run A.
pub(super) fn meter(
    runs: &mut Runs,
    sources: &[Source],
    windows: &Windows,
    axis: Window,
    flags: &[Flag],
) -> Meter {
    let source = &sources[sources.len() - 1];
    let before = if runs.is_comparing() { None } else { before(&mut runs[Side::A], windows) };
    let Measured { rates, served, mut warning } = measure(&mut runs[source.side], windows);
    let window = served.window;
    let label = |name: &str, rate: f64, tone| Label {
        y: rate,
        name: name.to_owned(),
        number: Some(number(rate, window, tone)),
    };
    let mut labels = vec![label(texts::OFFERED, rates.offered, Tone::Offered)];
    let (mut is_unchanged, mut other) = (false, None);
    if runs.is_comparing() {
        let a = measure(&mut runs[Side::A], windows);
        let warnings =
            [(Side::A, a.warning), (Side::B, warning)].into_iter().filter(|(_, text)| !text.is_empty());
        warning =
            warnings.map(|(side, text)| texts::of_side(side.letter(), text)).collect::<Vec<_>>().join(", ");
        labels.extend([
            label(Side::A.letter(), a.rates.served, Tone::Offered),
            label(Side::B.letter(), rates.served, Tone::Good),
        ]);
        other = Some(a.served);
    } else {
        labels.push(label(texts::SERVED_RATE, rates.served, Tone::Good));
        if let Some(before) = before {
            is_unchanged = !rates.differs_from(&before);
            other = Some(number(before.served, windows.before.unwrap_or(window), Tone::None));
        }
    }
    let run = &runs[source.side];
    let refused = run.load.bottleneck.as_ref().and_then(|one| run.load.nodes[one.node.index()].first_refused);
    let headline = Headline {
        why: refused.filter(|_| served.tone == Tone::Failed).map(|op| (source.side, Subject::Unserved(op))),
        other,
        is_unchanged,
        is_measuring: !windows.is_settled,
        warning,
        ..Headline::new(Kind::Throughput, served)
    };
    let strip = strip(run, sources, axis, flags, labels);
    let meter = Meter::new(headline, strip);
    match shared_capacity(run).filter(|_| !runs.is_comparing()) {
        Some(rate) => Meter { subtitle: texts::each_node_handles(units::grouped(rate)), ..meter },
        None => meter,
    }
}

/// In messages per second. `None` unless all nodes have the same limit, and it is the same for every message.
fn shared_capacity(run: &Run) -> Option<f64> {
    let scenario = run.session.scenario();
    let rate = capacity::per_second(scenario.nodes.first()?);
    let is_same = |node: &Node| {
        capacity::per_second(node) == rate && node.fsync + node.service_per_operation == Span::ZERO
    };
    (capacity::is_limited(scenario) && scenario.nodes.iter().all(is_same)).then_some(rate)
}

fn before(run: &mut Run, windows: &Windows) -> Option<Throughput> {
    // The earlier rate would only repeat the earlier load.
    let window = steady(windows.before.filter(|_| !has_new_load(run))?);
    let requests = run.session.requests(window);
    Some(Throughput::of(&requests, window, run.session.now()))
}

/// Each of the labels has its rate in place of `y`.
fn strip(run: &Run, sources: &[Source], axis: Window, flags: &[Flag], mut labels: Vec<Label>) -> Strip {
    let (now, period) = (run.session.now(), Span((axis.to.since(axis.from).0 / PERIODS).max(1)));
    // The periods are fixed in the run's time, so that the past doesn't change as the strip scrolls.
    let from = Time(axis.from.0 - axis.from.0 % period.0);
    let count = (now.since(from).0 / period.0) as usize;
    let series = |source: &Source| Throughput::series(&source.requests, from, period, count, now);
    let (own, of_a) = (
        series(&sources[sources.len() - 1]),
        if sources.len() > 1 { series(&sources[0]) } else { Vec::new() },
    );
    let highest = own.iter().chain(&of_a).map(|one| one.offered.max(one.served));
    let highest = highest.chain(labels.iter().map(|label| label.y)).fold(1.0, f64::max);
    let unit = round_up(highest / 8.0);
    let ceiling = libm::ceil(highest / unit) * unit;
    let y = |rate: f64| 100.0 - (100.0 - HEADROOM) * rate / ceiling;
    // The last complete period is extended to the playhead.
    let x = |index: usize| {
        position(axis, if index == count { now } else { from + period * index as u64 }).max(0.0)
    };
    let line = |series: &[Throughput], rate: fn(&Throughput) -> f64| {
        let mut path = String::new();
        for (index, one) in series.iter().enumerate() {
            let start = if index == 0 { format!("M{:.1} ", x(0)) } else { "V".to_owned() };
            _ = write!(path, "{start}{:.1}H{:.1}", y(rate(one)), x(index + 1));
        }
        path
    };
    let (served, mut short) = (line(&own, |one| one.served), String::new());
    for (index, one) in own.iter().enumerate() {
        // A refused request fails only when its client times out.
        let is_recent = now.since(from + period * index as u64) <= DEADLINE + period;
        if one.shortfall(is_recent && run.has_overloaded_node()) > 0.0 {
            let (left, top) = (x(index), y(one.offered));
            _ = write!(short, "M{left:.1} {top:.1}H{:.1}V{:.1}H{left:.1}z", x(index + 1), y(one.served));
        }
    }
    let area = if own.is_empty() { String::new() } else { format!("{served}V100H{:.1}z", x(0)) };
    let mut strip = Strip::default();
    strip.paths.extend([
        ("guide", "M0 100H100".to_owned()),
        ("served", area),
        ("waiting", short),
        ("other", line(&of_a, |one| one.served)),
        ("rate", served),
        ("offered", line(&own, |one| one.offered)),
    ]);
    let marks = flags.iter().filter(|flag| !flag.is_election);
    strip.paths.extend(marks.map(|flag| ("gesture", format!("M{:.1} 0V100", flag.x))));
    strip.paths.retain(|(_, path)| !path.is_empty());

    if labels.len() > 2 && labels[2].y > labels[1].y {
        labels.swap(1, 2);
    }
    let (mut above, mut left) = (HEADROOM - LABEL_HEIGHT, labels.len() as f64);
    for label in &mut labels {
        left -= 1.0;
        label.y = y(label.y).max(above + LABEL_HEIGHT).min(92.0 - left * LABEL_HEIGHT);
        above = label.y;
    }
    strip.labels = labels;
    strip
}

/// Whether the last change before the playhead has set the load.
fn has_new_load(run: &Run) -> bool {
    let (scenario, last) = (run.session.scenario(), run.last_change());
    scenario.script.iter().rfind(|step| step.at == last).is_some_and(|step| sets_rate(scenario, step))
}
