//! The charts of a run.

use netsplit_chart::drawing::{Drawing, Shape};
use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Client, Node, ProtocolChoice};
use netsplit_sim::action::Action;
use netsplit_sim::setup::{Mix, Pace, Position};

use super::*;
use crate::results::checks::highlighted_operations;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::lab as page;
use crate::state::page::effect::Effect;
use crate::state::run::selection::Selected;
use crate::state::run::side::Side;

fn play_to(lab: &mut Lab, ms: u64) {
    while lab.run(Side::A).session.now() < Time(ms * 1_000_000) {
        let to = lab.run(Side::A).session.now() + Span::from_ms(10);
        lab.run_mut(Side::A).session.advance(to.min(Time(ms * 1_000_000)), u64::MAX);
    }
    lab.apply(|lab| lab.workspace.refresh(Side::A));
}

fn show(lab: &mut Lab, chart: ChartKind) -> Chart {
    lab.inspect.views[Side::A].charts.chart = chart;
    let lit = highlighted_operations(&lab.results.checks, &mut lab.workspace, Side::A);
    lab.inspect.views[Side::A].charts.draw(&mut lab.workspace.runs[Side::A], "read", &lit)
}

fn column(figure: &Chart, title: &str) -> Vec<Option<f64>> {
    let place = figure.table.columns.iter().position(|(known, _)| known == title).expect("a column");
    let number = |row: &Row| match &row.cells[place] {
        Cell::Number(value) => *value,
        Cell::Text(text) => panic!("{title}: {text}"),
    };
    figure.table.rows.iter().map(number).collect()
}

fn sum(figure: &Chart, title: &str) -> f64 {
    column(figure, title).into_iter().flatten().sum()
}

#[test]
fn every_chart_is_sound_at_any_width() {
    let mut lab = page();
    lab.open_example(1);
    for ms in [0, 1, 700] {
        play_to(&mut lab, ms);
        for (chart, ..) in ChartKind::ALL {
            let figure = show(&mut lab, chart);
            assert!(
                figure.table.rows.len() <= WINDOWS as usize + 2,
                "{chart:?}: {} rows",
                figure.table.rows.len()
            );
            assert!(figure.table.rows.iter().all(|row| row.cells.len() == figure.table.columns.len()));
            for plot in &figure.plots {
                // The vertical axis has room for every value.
                let most = plot.series.iter().flat_map(Series::values).fold(0.0, f64::max);
                assert!(
                    most <= plot.up.to * (1.0 + 1e-9),
                    "{chart:?}: {most} on an axis up to {}",
                    plot.up.to
                );
                assert!(plot.series.iter().flat_map(|series| &series.points).all(|(x, _)| x.is_finite()));
            }
            let something = figure.plots.iter().flat_map(|plot| &plot.series).any(|series| {
                series.ink != "formula" && series.points.iter().any(|(_, value)| value.is_some())
            });
            assert_eq!(figure.is_empty(), !something, "{chart:?}");
            for width in [200.0, 340.0, 600.0] {
                let drawing = Drawing::new(&figure, width);
                for area in &drawing.areas {
                    assert!(area.right() > area.x && area.bottom() > area.y && area.right() <= width);
                    assert!(area.bottom() <= drawing.size.1);
                }
            }
            for place in &figure.places {
                assert!(!place.words.is_empty());
                assert_eq!(figure.places.iter().filter(|other| other.id == place.id).count(), 1);
            }
        }
    }
}

#[test]
fn the_windows_add_up_to_the_run() {
    let mut lab = page();
    play_to(&mut lab, 800);
    let figure = show(&mut lab, ChartKind::Latency);
    let points = lab.run_mut(Side::A).session.metrics().points();
    assert_eq!(sum(&figure, "operations"), points.len() as f64);
    let most = column(&figure, "p99").into_iter().flatten().fold(0.0, f64::max);
    let exact =
        points.iter().filter(|point| point.outcome == netsplit_scenario::metrics::PointOutcome::Success);
    assert!((most - exact.map(|point| point.latency_ms).fold(0.0, f64::max)).abs() < 1e-6);
    let figure = show(&mut lab, ChartKind::Traffic);
    let totals = lab.run(Side::A).session.cluster().totals();
    // A rate and a count have the same name.
    let count = |row: &Row| if let Cell::Number(Some(count)) = row.cells[2] { count } else { 0.0 };
    assert_eq!(figure.table.rows.iter().map(count).sum::<f64>(), totals.messages as f64);
    let all =
        lab.run_mut(Side::A).session.metrics().traffic(Time::ZERO, Time::MAX).expect("nothing is thinned");
    assert_eq!((all.messages, all.bytes), (totals.messages, totals.bytes));
    // The whole window counts, even if nothing was sent in part of it.
    let seconds = column(&figure, "to")[0].expect("an end") / 1_000.0;
    let first = &figure.table.rows[0];
    assert_eq!(first.cells[3], Cell::Number(Some(count(first) / seconds)));
}

#[test]
fn finished_windows_are_cached_until_the_past_changes() {
    let mut lab = page();
    lab.inspect.views[Side::A].charts.reach = Some(Span::from_s(1));
    play_to(&mut lab, 1_500);
    let before = show(&mut lab, ChartKind::Latency);
    let measured = lab.inspect.views[Side::A].charts.windows.measured;
    play_to(&mut lab, 1_510);
    let after = show(&mut lab, ChartKind::Latency);
    let more = lab.inspect.views[Side::A].charts.windows.measured - measured;
    assert!(more <= 3, "{more} windows were measured anew");
    let kept = after.table.rows.iter().filter(|row| before.table.rows.contains(row)).count();
    assert!(kept > 30, "the windows that are over stay what they were");
    // After rewinding, editing and playing on, nothing of the old run is left.
    lab.scrub(Time(1_000_000_000));
    lab.act_by_menu(Action::Crash(NodeId(0)));
    play_to(&mut lab, 1_510);
    let crashed = show(&mut lab, ChartKind::Latency);
    lab.inspect.views[Side::A].charts.windows.invalidate();
    assert_eq!(show(&mut lab, ChartKind::Latency), crashed, "as measured from scratch");
    let told = |row: &Row| row.cells.last() == Some(&Cell::Text("n1 down".to_owned()));
    assert!(crashed.table.rows.iter().any(told));
    assert!(crashed.keys().iter().any(|(.., words)| words == "node down"));
}

#[test]
fn a_missing_measurement_is_a_gap_and_never_zero() {
    let mut lab = page();
    play_to(&mut lab, 300);
    for node in 0..3 {
        lab.act_by_menu(Action::Crash(NodeId(node)));
    }
    play_to(&mut lab, 900);
    let figure = show(&mut lab, ChartKind::Latency);
    let gap = column(&figure, "operations").iter().position(|count| *count == Some(0.0));
    let gap = gap.expect("a window in which nothing ended");
    assert_eq!((column(&figure, "p50")[gap], column(&figure, "p99")[gap]), (None, None));
    assert!(
        figure.places[gap].words.contains("operations 0 · p50 – · p99 –"),
        "{}",
        figure.places[gap].words
    );
    // The file says so too: two empty fields, not zeros.
    let csv = figure.csv();
    assert_eq!(csv.lines().count(), figure.table.rows.len() + 1);
    assert!(csv.starts_with("from (ms),to (ms),operations,p50 (ms),p99 (ms),meanwhile\r\n"), "{csv}");
    assert!(csv.lines().nth(gap + 1).is_some_and(|line| line.contains(",0,,,")), "{csv}");
}

#[test]
fn a_dot_describes_its_operation() {
    let mut lab = page();
    play_to(&mut lab, 200);
    let figure = show(&mut lab, ChartKind::Latency);
    let steps = figure.steps();
    let dot = &figure.places[steps + 3];
    assert!(dot.op.is_some() && dot.y.is_some() && dot.words.contains(" ms, at "), "{dot:?}");
    // From a dot the arrow keys continue from its window, which leads to its slowest operation.
    let window = figure.step(Some(steps + 3), 0).expect("a window");
    assert!(window < steps);
    let slowest = figure.places[window].op.expect("an operation succeeded");
    lab.run_mut(Side::A).select(Some(Selected::Operation(slowest)));
    let figure = show(&mut lab, ChartKind::Latency);
    let lit: Vec<&Series> = figure.plots[0].series.iter().filter(|series| series.ink == "lit").collect();
    assert_eq!((lit.len(), lit[0].points.len()), (1, 1));
}

/// A single server that takes 10 ms for each of 60 operations a second, next to its clients.
fn queue() -> Scenario {
    let at = Position { x_km: 0, y_km: 0 };
    let server = Node { service: Span::from_ms(10), service_varies: true, ..Node::new("n1", at) };
    let client = Client {
        pace: Pace::Open { per_second: 60.0 },
        mix: Mix { read: 1, write: 0, cas: 0, ..Mix::default() },
        ..Client::new("c1", at)
    };
    Scenario {
        protocol: ProtocolChoice::named("single"),
        nodes: vec![server],
        clients: vec![client],
        ..Scenario::default()
    }
}

#[test]
fn formulas_are_shown_with_their_inputs_only_where_they_apply() {
    let mut lab = page();
    assert!(lab.load(queue()));
    play_to(&mut lab, 60_000);
    let level = |figure: &Chart| {
        let formula = figure.plots[0].series.iter().find(|series| series.ink == "formula");
        formula.and_then(|series| series.points[0].1)
    };
    let figure = show(&mut lab, ChartKind::Queue);
    let [text] = figure.notes.as_slice() else { panic!("one formula: {:?}", figure.notes) };
    let value = level(&figure).expect("it is drawn");
    assert!((value - 0.36 / 0.4).abs() < 1e-9 && text.contains("M/M/1"), "{text}");
    assert!(text.contains("60") && text.contains("10.0 ms"), "{text}");
    // A minute of the run matches the formula closely enough.
    let means: Vec<f64> = column(&figure, "n1 mean").into_iter().flatten().collect();
    let mean = means.iter().sum::<f64>() / means.len() as f64;
    assert!((mean / value - 1.0).abs() < 0.35, "{mean} for {value}");
    for chart in [ChartKind::Utilisation, ChartKind::Throughput] {
        assert!(level(&show(&mut lab, chart)).is_some_and(|value| (value - 60.0).abs() < 1e-9));
    }
    assert!(show(&mut lab, ChartKind::Staleness).notes.is_empty());
    lab.act_by_menu(Action::Slow(NodeId(0), 2));
    for (chart, ..) in ChartKind::ALL.into_iter().filter(|(chart, ..)| *chart != ChartKind::Distribution) {
        assert!(
            level(&show(&mut lab, chart)).is_none(),
            "{chart:?}: what was changed is not what they are about"
        );
    }
}

#[test]
fn a_saved_picture_is_self_contained() {
    let mut lab = page();
    lab.open_example(1);
    play_to(&mut lab, 500);
    lab.act_by_menu(Action::Crash(NodeId(1)));
    play_to(&mut lab, 700);
    for (chart, ..) in ChartKind::ALL {
        let figure = show(&mut lab, chart);
        let text = figure.svg();
        assert!(text.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\"") && text.ends_with("</svg>\n"));
        for outside in ["href", "url(", "var(", "<style", "currentColor", "NaN", "inf"] {
            assert!(!text.contains(outside), "{chart:?} has {outside}");
        }
        // Every colour that is used exists.
        let text = figure.styled_svg();
        for shape in Drawing::new(&figure, 580.0).shapes {
            let (Shape::Path(class, ..) | Shape::Text(class, ..)) = shape;
            let last = class.rsplit(' ').next().unwrap_or_default();
            assert!(text.contains(&format!(".{last}{{")) || text.contains(&format!(".{last},")), "{class}");
        }
    }
}

#[test]
fn a_nodes_viewpoint_shows_only_its_own_work() {
    let mut lab = page();
    play_to(&mut lab, 300);
    lab.run_mut(Side::A).viewpoint = Some(NodeId(1));
    let figure = show(&mut lab, ChartKind::Latency);
    assert_eq!(
        (lab.inspect.views[Side::A].charts.shown(lab.run(Side::A)).0, figure.plots.len()),
        (ChartKind::Queue, 1)
    );
    assert_eq!(figure.plots[0].title, "n2");
    let titles: Vec<&str> = figure.table.columns.iter().map(|(title, _)| title.as_str()).collect();
    assert_eq!(titles, ["from", "to", "n2 mean", "n2 most", "meanwhile"]);
}

#[test]
fn only_the_last_window_of_a_long_run_is_measured_again() {
    let mut lab = page();
    let mut scenario = queue();
    scenario.nodes[0].service = Span::ZERO;
    scenario.clients[0].pace = Pace::Open { per_second: 2_000.0 };
    assert!(lab.load(scenario));
    play_to(&mut lab, 20_000);
    assert!(lab.run_mut(Side::A).session.metrics().points().len() > 35_000);
    let figure = show(&mut lab, ChartKind::Latency);
    let dots = figure.places.len() - figure.steps();
    assert!(dots <= 26 * figure.table.rows.len(), "{dots} dots");
    assert!(figure.about.contains("drawn as dots"), "{}", figure.about);
    let measured = lab.inspect.views[Side::A].charts.windows.measured;
    play_to(&mut lab, 20_100);
    show(&mut lab, ChartKind::Latency);
    assert!(lab.inspect.views[Side::A].charts.windows.measured <= measured + 2);
}

#[test]
fn operations_are_not_saved_from_a_nodes_viewpoint() {
    let mut lab = page();
    play_to(&mut lab, 500);
    lab.inspect.views[Side::A]
        .charts
        .save_operations(&mut lab.workspace.runs[Side::A], &mut lab.workspace.out);
    let [Effect::Save { name, text }] = lab.workspace.out.effects() else {
        panic!("{:?}", lab.workspace.out.effects())
    };
    assert!(name == "netsplit-operations.csv" && text.starts_with("op"));
    lab.run_mut(Side::A).viewpoint = Some(NodeId(1));
    lab.inspect.views[Side::A]
        .charts
        .save_operations(&mut lab.workspace.runs[Side::A], &mut lab.workspace.out);
    assert_eq!(lab.workspace.out.effects().len(), 1);
}
