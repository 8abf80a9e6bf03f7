//! The Yew components of charts. [`PlotView`] draws only a plot, so a page that uses it doesn't download [`ChartView`]'s legend,
//! data table and saved files.

mod figure;
mod plot;
mod texts;

use netsplit_browser::element::watch;
use netsplit_chart::drawing::Shape;
use web_sys::Element;
use yew::prelude::*;

pub use figure::{ChartProps, ChartView};
pub use plot::{PlotProps, PlotView};

fn shape(shape: &Shape) -> Html {
    match shape {
        Shape::Path(class, path, tooltip) => html! {
            <path class={class.clone()} d={path.clone()}>if !tooltip.is_empty() { <title>{ tooltip.clone() }</title> }</path>
        },
        Shape::Text(class, (x, y), words) => {
            html! { <text class={class.clone()} x={format!("{x:.1}")} y={format!("{y:.1}")}>{ words.clone() }</text> }
        }
    }
}

/// Measures an element again whenever it is resized. A hidden element has no size, so it keeps its last value.
#[hook]
fn use_measured<T>(node: &NodeRef, initial: T, measure: fn(&Element) -> T) -> T
where
    T: Copy + PartialEq + 'static,
{
    let (node, value) = (node.clone(), use_state_eq(|| initial));
    let setter = value.setter();
    use_effect_with((), move |()| {
        let update = move |element: &Element| {
            if element.client_width() > 0 {
                setter.set(measure(element));
            }
        };
        let kept = node.cast::<Element>().and_then(|element| watch(&element, update));
        move || drop(kept)
    });
    *value
}
