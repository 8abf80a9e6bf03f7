//! A whole chart, with its legend and data table. It can be inspected with a pointer or the arrow keys, and saved. The inspected
//! point is local state, so that moving the pointer re-renders nothing else.

use std::rc::Rc;

use netsplit_browser::element::type_scale;
use netsplit_browser::files;
use netsplit_chart::drawing::Drawing;
use netsplit_chart::{Cell, Chart, Place};
use netsplit_sim::ids::OpId;
use web_sys::Element;
use yew::prelude::*;

use crate::{shape, texts, use_measured};

/// The width until the element has been measured.
const WIDTH: f64 = 276.0;

#[derive(Properties)]
pub struct ChartProps {
    pub figure: Rc<Chart>,
    #[prop_or_default]
    pub select: Callback<OpId>,
    /// Opens a run, in a chart where each mark and row is a whole run. It gets the index of the row, which is also the mark's id.
    #[prop_or_default]
    pub open: Option<Callback<usize>>,
    /// For runs with more data than the chart shows.
    #[prop_or_default]
    pub save: Option<Callback<MouseEvent>>,
}

/// The callbacks never change their behaviour, so only a different chart needs a re-render.
impl PartialEq for ChartProps {
    fn eq(&self, other: &Self) -> bool {
        self.figure == other.figure
    }
}

/// The width available to a chart. A larger font size reduces it.
fn available_width(frame: &Element) -> f64 {
    f64::from(frame.client_width()) / type_scale()
}

#[component]
pub fn ChartView(props: &ChartProps) -> Html {
    let (frame, svg) = (use_node_ref(), use_node_ref());
    let figure = &props.figure;
    let drawing = Rc::new(Drawing::new(figure, use_measured(&frame, WIDTH, available_width)));
    let (width, height) = drawing.size;
    // Stored by id, because the chart may scroll under the pointer.
    let at = use_state_eq(|| None::<u64>);
    let found = at.and_then(|id| figure.places.iter().position(|place| place.id == id));
    let read = found.and_then(|place| figure.places.get(place));
    let under = {
        let (figure, drawing, svg) = (figure.clone(), drawing.clone(), svg.clone());
        move |event: &MouseEvent| -> Option<Place> {
            let (bounds, scale) = (svg.cast::<Element>()?.get_bounding_client_rect(), type_scale());
            let x = (f64::from(event.client_x()) - bounds.left()) / scale;
            let y = (f64::from(event.client_y()) - bounds.top()) / scale;
            figure.places.get(drawing.nearest(&figure, x, y)?).cloned()
        }
    };
    let (set, reach) = (at.setter(), under.clone());
    let onpointermove = move |event: PointerEvent| set.set(reach(&event).map(|place| place.id));
    let set = at.setter();
    // Lifting a finger also fires `pointerleave`, but the readout should stay.
    let onpointerleave = move |event: PointerEvent| {
        if event.pointer_type() == "mouse" {
            set.set(None);
        }
    };
    let activate = {
        let (select, open) = (props.select.clone(), props.open.clone());
        // Returns whether the place leads anywhere.
        move |place: &Place| {
            match (&open, place.op) {
                (Some(open), _) => open.emit(place.id as usize),
                (None, Some(op)) => select.emit(op),
                (None, None) => return false,
            }
            true
        }
    };
    let onclick = {
        let (at, activate) = (at.setter(), activate.clone());
        Callback::from(move |event: MouseEvent| {
            let place = under(&event);
            at.set(place.as_ref().map(|place| place.id));
            // Columns can be inspected, but not selected.
            if let Some(place) = place.filter(|place| place.y.is_some()) {
                activate(&place);
            }
        })
    };
    let onkeydown = {
        let (at, figure) = (at.setter(), figure.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.ctrl_key() || event.meta_key() || event.alt_key() {
                return;
            }
            let big = if event.shift_key() { 10 } else { 1 };
            let to = match event.key().as_str() {
                "ArrowLeft" => figure.step(found, -big),
                "ArrowRight" => figure.step(found, big),
                "Home" => figure.step(Some(0), 0),
                "End" => figure.step(Some(0), isize::MAX),
                "Escape" if found.is_some() => None,
                "Enter" | " " if found.is_some_and(|place| activate(&figure.places[place])) => found,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            at.set(to.map(|place| figure.places[place].id));
        })
    };
    let steps = figure.steps().max(1);
    let keys = match props.open {
        Some(_) => texts::CHART_KEYS_OPEN,
        None if figure.places.iter().any(|place| place.op.is_some()) => texts::CHART_KEYS_SELECT,
        None => texts::CHART_KEYS,
    };
    let words = read.map_or_else(String::new, |place| place.words.clone());
    let value_text = if words.is_empty() { texts::NONE_CHOSEN.to_owned() } else { words.clone() };
    html! {
        <figure class="chart" data-chart={figure.name.clone()} ref={frame}>
            // The readout replaces the heading, so that the layout doesn't shift.
            <figcaption data-reading={words.clone()}>
                <span><b>{ figure.title.clone() }</b>{ " " }{ figure.about.clone() }</span>
                if read.is_some() { <b class="read-off">{ words }</b> }
            </figcaption>
            <svg viewBox={format!("0 0 {width:.0} {height:.0}")} role="slider" tabindex="0" ref={svg} aria-label={format!("{} {keys}", figure.spoken)}
                aria-valuemin="1" aria-valuemax={steps.to_string()} aria-valuenow={(found.unwrap_or(0).min(steps - 1) + 1).to_string()}
                aria-valuetext={value_text} {onpointermove} {onpointerleave} {onclick} {onkeydown}>
                { for drawing.shapes.iter().map(shape) }
                if let Some(place) = read { <path class="cursor" d={drawing.cursor(figure, place)} /> }
            </svg>
            if figure.is_empty() { <p class="nothing">{ if figure.empty.is_empty() { texts::NOTHING_MEASURED } else { figure.empty } }</p> }
            <p class="keys">{ for figure.keys().into_iter().map(|(class, sample, name)| html! {
                <span><svg viewBox="0 0 18 12" aria-hidden="true"><path {class} d={sample} /></svg>{ name }</span>
            }) }</p>
            { for figure.notes.iter().map(|note| html! { <p class="small">{ note.clone() }</p> }) }
            { saves(figure, props.save.clone()) }
            <Numbers figure={figure.clone()} select={props.select.clone()} open={props.open.clone()} />
        </figure>
    }
}

fn saves(figure: &Rc<Chart>, save: Option<Callback<MouseEvent>>) -> Html {
    let name = &figure.name;
    let picture = {
        let figure = figure.clone();
        move |_: MouseEvent| files::save(&format!("netsplit-{}.svg", figure.name), &figure.svg())
    };
    let table = save.unwrap_or_else(|| {
        let figure = figure.clone();
        Callback::from(move |_| files::save(&format!("netsplit-{}.csv", figure.name), &figure.csv()))
    });
    html! {
        <p class="chart-saves">
            <button type="button" class="text" data-control={format!("{name}-svg")} aria-label={texts::save_svg(name)} onclick={picture}>{ texts::SVG }</button>
            <button type="button" class="text" data-control={format!("{name}-csv")} aria-label={texts::save_csv(name)} onclick={table}>{ texts::CSV }</button>
        </p>
    }
}

/// The chart's data as a table, for users who can't see the chart or prefer numbers. Built only while it is open.
#[component]
fn Numbers(ChartProps { figure, select, open: open_run, .. }: &ChartProps) -> Html {
    let table = &figure.table;
    let open = use_state(|| false);
    let ontoggle = {
        let open = open.clone();
        Callback::from(move |event: Event| {
            let details = event.target_dyn_into::<Element>();
            open.set(details.is_some_and(|details| details.has_attribute("open")));
        })
    };
    let cell = |(place, cell): (usize, &Cell), row: usize| {
        let words = cell.text(table.columns[place].1);
        let value = if let Cell::Number(Some(value)) = cell { Some(value.to_string()) } else { None };
        if place > 0 {
            return html! { <td data-value={value}>{ words }</td> };
        }
        let press = match open_run {
            Some(open_run) => Some(open_run.reform(move |_: MouseEvent| row)),
            None => table.rows[row].op.map(|op| select.reform(move |_: MouseEvent| op)),
        };
        html! {
            <th scope="row" data-value={value}>
                if press.is_some() { <button type="button" class="text" onclick={press}>{ words }</button> } else { { words } }</th>
        }
    };
    html! {
        <details class="chart-numbers" data-control={format!("{}-numbers", figure.name)} {ontoggle}>
            <summary>{ texts::DATA_TABLE }</summary>
            if *open {
                <div tabindex="0" role="region" aria-label={texts::data_table_of(&figure.title)}>
                    if !table.says.is_empty() { <p class="small">{ table.says.clone() }</p> }
                    <table>
                        <thead><tr>{ for table.columns.iter().map(|(title, unit)| html! {
                            <th scope="col">{ title.clone() }if !unit.is_empty() { { ", " }{ *unit } }</th>
                        }) }</tr></thead>
                        <tbody>{ for table.rows.iter().enumerate().map(|(index, row)| html! {
                            <tr>
                                { for row.cells.iter().enumerate().map(|one| cell(one, index)) }</tr>
                        }) }</tbody>
                    </table>
                </div>
            }
        </details>
    }
}
