//! A plot that fills the box that the page's styles give it. Screen readers skip it, so the page must state its values in words.

use netsplit_browser::element::{DEFAULT_FONT_SIZE, font_size};
use netsplit_chart::Plot;
use netsplit_chart::drawing::Drawing;
use web_sys::Element;
use yew::prelude::*;

use crate::{shape, use_measured};

/// The width, the height and the font size until the element has been measured.
const UNMEASURED: [f64; 3] = [276.0, 80.0, DEFAULT_FONT_SIZE];

#[derive(PartialEq, Properties)]
pub struct PlotProps {
    pub plot: Plot,
}

#[component]
pub fn PlotView(PlotProps { plot }: &PlotProps) -> Html {
    let frame = use_node_ref();
    let [width, height, font_size] = use_measured(&frame, UNMEASURED, measure);
    let drawing = Drawing::without_margins(plot, (width, height), font_size);
    html! {
        <div class="plot" ref={frame}>
            // Printing changes the size without a new measurement. The plot then stretches, to stay in line with its slider.
            <svg viewBox={format!("0 0 {width:.1} {height:.1}")} preserveAspectRatio="none" aria-hidden="true">
                { for drawing.shapes.iter().map(shape) }
            </svg>
        </div>
    }
}

fn measure(frame: &Element) -> [f64; 3] {
    let bounds = frame.get_bounding_client_rect();
    [bounds.width(), bounds.height(), font_size(frame)]
}
