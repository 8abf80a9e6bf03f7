//! The stage of a drawn scene. It paints a picture, whatever that shows.

use crate::app::{Reaction, Staged};
use crate::{browser, texts};
use netsplit_content::theatre::picture::{Picture, picture};
use netsplit_content::theatre::shape::{At, PROPER_NAME, SWIPE, Shape};
use netsplit_content::{Player, Press};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub picture: Picture,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub press: Callback<Press>,
    /// Where a pressed hand is on the screen; `None` when it lets go.
    #[prop_or_default]
    pub hand: Callback<Option<(f64, f64)>>,
}

impl Staged for Player {
    /// Where a pressed pointer is; `None` when it lets go.
    type Input = Option<(f64, f64)>;

    fn stage(&self, is_tall: bool, press: Callback<Press>, hand: Callback<Self::Input>) -> Html {
        html! { <Stage picture={picture(self, is_tall)} {press} {hand} /> }
    }

    fn react(&mut self, input: Self::Input, hand: &mut Option<(f64, f64)>) -> Reaction {
        let is_grabbed = hand.is_none() && input.is_some_and(browser::is_on_mover);
        if is_grabbed || self.is_shop_held() {
            *hand = input;
            return self
                .hold_shop(input.and_then(browser::route_share))
                .map_or(Reaction::Redraw, Reaction::Press);
        }
        let stroke = std::mem::replace(hand, input).zip(input);
        // On a slow device, the page may still show a target that this drag has already used.
        let is_offered = |press: &Press| {
            picture(self, browser::is_tall()).shapes.iter().any(|shape| shape.offers_swipe(*press))
        };
        let swiped = stroke.and_then(|(from, to)| browser::swiped(from, to));
        swiped.filter(is_offered).map_or(Reaction::Nothing, Reaction::Press)
    }

    fn early_press(&self) -> Option<Press> {
        let has_handle = self.buy_label().is_some() || self.cable_to_cut().is_some();
        browser::early_press().filter(|_| has_handle && self.beat_index() == 0)
    }

    fn key_press(&self, key: &str) -> Option<Press> {
        (self.is_dragging() && matches!(key, "ArrowLeft" | "ArrowRight"))
            .then(|| self.nudge_shop(key == "ArrowRight"))
    }
}

#[component]
pub fn Stage(props: &Props) -> Html {
    let (width, height) = props.picture.size;
    let point = |event: &PointerEvent| Some((f64::from(event.client_x()), f64::from(event.client_y())));
    let (down, moves) = (props.hand.clone(), props.hand.clone());
    let up = props.hand.reform(|_: PointerEvent| None);
    html! {
        <svg
            class={classes!("stage", props.class.clone())}
            role="group"
            aria-label={texts::PICTURE}
            viewBox={format!("0 0 {width} {height}")}
            onpointerdown={move |event: PointerEvent| { browser::capture_mover(&event); down.emit(point(&event)); }}
            onpointermove={move |event: PointerEvent| if draws(&event) { moves.emit(point(&event)); }}
            onpointerup={up.clone()}
            onpointercancel={up}
        >
            { for props.picture.shapes.iter().map(|shape| paint(shape, 1.0, &props.press)) }
        </svg>
    }
}

/// In an embed, a moving finger scrolls the other page, so only taps count, unless there is a shop to drag sideways.
fn draws(event: &PointerEvent) -> bool {
    let scrolls =
        browser::is_embed() && event.pointer_type() == "touch" && browser::element(browser::MOVER).is_none();
    event.buttons() != 0 && !scrolls
}

/// The shapes of a picture that doesn't respond to presses.
pub fn shapes(picture: &Picture) -> Html {
    picture.shapes.iter().map(|shape| paint(shape, 1.0, &Callback::noop())).collect()
}

/// `scale` is that of all the groups around the shape together.
fn paint(shape: &Shape, scale: f64, press: &Callback<Press>) -> Html {
    match shape {
        Shape::Group { class, at, shapes, touch } => {
            let shapes = shapes.iter().map(|shape| paint(shape, scale * at.scale, press));
            let Some(touch) = touch else {
                return html! { <g class={class.clone()} transform={transform(*at)}>{ for shapes }</g> };
            };
            let (clicked, keyed, what) = (press.clone(), press.clone(), touch.press);
            let onclick = move |_: MouseEvent| clicked.emit(what);
            let swipe = class.contains(SWIPE).then(|| what.word());
            let Some(name) = touch.name.clone() else {
                return html! {
                    <g transform={transform(*at)}>
                        <g class={classes!(class.to_string(), "touch")} data-swipe={swipe} {onclick}>{ for shapes }</g>
                    </g>
                };
            };
            let onkeydown = move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "Enter" | " ") {
                    event.prevent_default();
                    keyed.emit(what);
                }
            };
            let name = (!name.is_empty()).then_some(name);
            html! {
                <g transform={transform(*at)}>
                    <g class={class.clone()} role="button" tabindex="0" aria-label={name} data-press={what.word()} data-swipe={swipe} {onclick} {onkeydown}>
                        { for shapes }
                    </g>
                </g>
            }
        }
        Shape::Path { class, d } => html! { <path class={class.clone()} d={d.clone()} /> },
        Shape::Circle { class, centre: (x, y), radius } => {
            html! { <circle class={class.clone()} cx={number(*x)} cy={number(*y)} r={number(*radius)} /> }
        }
        Shape::Rect { class, corner: (x, y), size: (width, height), round } => html! {
            <rect class={class.clone()} x={number(*x)} y={number(*y)} width={size(*width)} height={size(*height)} rx={number(*round)} />
        },
        Shape::Text { least_scale, .. } if scale < *least_scale => Html::default(),
        // The inherited font size is the smallest legible one (static/styles/scene/figures.css), so it has to undo the scale.
        Shape::Text { class, middle: (x, y), text, .. } => html! {
            <g font-size={format!("{:.3}em", 1.0 / scale)}>
                <text class={class.clone()} x={number(*x)} y={number(*y)} translate={class.contains(PROPER_NAME).then_some("no")}>{ text.clone() }</text>
            </g>
        },
    }
}

/// Tenths of a pixel are enough.
fn number(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    if tenths % 10 == 0 { (tenths / 10).to_string() } else { format!("{value:.1}") }
}

/// Browsers leave out shapes without width, edge and all.
fn size(value: f64) -> String {
    number(value.max(0.1))
}

/// `None` for a shape at its own place.
fn transform(at: At) -> Option<String> {
    if at == At::default() {
        return None;
    }
    let scale = if at.scale == 1.0 { String::new() } else { format!(" scale({:.3})", at.scale) };
    let turn = if at.turn == 0.0 { String::new() } else { format!(" rotate({:.0})", at.turn) };
    Some(format!("translate({} {}){scale}{turn}", number(at.x), number(at.y)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_too_thin_to_be_drawn() {
        assert_eq!([0.0, 0.04, 0.96, 12.34].map(size), ["0.1", "0.1", "1", "12.3"]);
    }
}
