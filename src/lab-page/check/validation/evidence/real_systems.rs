//! The section of the “Validation” page that plots real against simulated values.

use std::rc::Rc;

use netsplit_chart_page::ChartView;
use netsplit_experiments::real_systems::{Comparison, Measure, Point, TITLE};
use netsplit_lab::check::validation::real_systems::RealSystems;
use netsplit_lab::check::validation::real_systems::chart::scatter;
use netsplit_lab::state::page::route::Route;
use netsplit_lab::state::page::site_address;

use crate::check::validation::texts;
use crate::state::browser::platform;
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

#[component]
pub(super) fn RealSystemsView(HandleProps { handle }: &HandleProps) -> Html {
    let compare = |lab: &mut Lab, _| lab.check.real_systems.compare(&mut lab.workspace.out);
    let starter = handle.clone();
    use_effect_with((), move |()| starter.act(compare));
    let state = handle.read().check.real_systems.clone();
    let (status, words) = match &state {
        RealSystems::NotStarted | RealSystems::Running => ("running", texts::SIMULATING.to_owned()),
        RealSystems::Failed => ("failed", texts::NOT_SIMULATED.to_owned()),
        RealSystems::Done(comparison) => ("done", comparison.headline()),
    };
    html! {
        <section class="real-systems" data-status={status}>
            <h2>{ TITLE }</h2>
            <p role="status"><b>{ words }</b></p>
            if let RealSystems::Done(comparison) = &state { { results(comparison) } }
            if let RealSystems::Failed = state { { press("real-systems-again", texts::RUN_CASES, handle.press(compare)) } }
        </section>
    }
}

/// The path of a point's run. It is opened as another page, so that the Back button returns to this one.
fn path(point: &Point) -> String {
    format!("lab/{}", Route::Run(point.link.clone()).print())
}

fn results(comparison: &Rc<Comparison>) -> Html {
    let chart = |measure: Measure| {
        let points = Rc::clone(comparison);
        let open = Callback::from(move |row: usize| {
            if let Some(point) = points.of(measure).nth(row) {
                platform::open_page(&path(point));
            }
        });
        html! { <ChartView figure={Rc::new(scatter(comparison, measure))} {open} /> }
    };
    let miss = |point: &Point| {
        html! { <li><a href={site_address(&path(point))} data-control={point.id.clone()}>{ point.sentence() }</a></li> }
    };
    let misses = comparison.misses();
    html! {
        <>
            <p>{ texts::HOW_TO_READ }</p>
            <div class="scatters">{ for Measure::ALL.map(chart) }</div>
            if !misses.is_empty() { <h3>{ texts::MISSES }</h3> }
            { for misses.into_iter().map(|(reason, points)| html! {
                <div class="misses"><ul>{ for points.into_iter().map(miss) }</ul><p>{ reason.to_owned() }</p></div>
            }) }
            <h3>{ texts::METHOD }</h3>
            { for comparison.method.iter().map(|paragraph| html! { <p>{ paragraph.clone() }</p> }) }
        </>
    }
}
