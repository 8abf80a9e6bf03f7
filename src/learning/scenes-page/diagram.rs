//! The stage of a diagram scene: the result line, and the editable diagram below it.

use netsplit_content::diagram::DiagramPlayer;
use netsplit_content::{Performer, Press};
use netsplit_diagram::Canvas;
use netsplit_diagram_page::{DiagramView, Input};
use yew::prelude::*;

use crate::app::{Props, Reaction, Staged};
use crate::strip::{Strip, people};

impl Staged for DiagramPlayer {
    type Input = Input;

    fn stage(&self, _: bool, _: Callback<Press>, input: Callback<Input>) -> Html {
        let sheet = self.sheet();
        // A screen reader couldn't follow a list that changes in every frame.
        let events = if self.is_moving() { Vec::new() } else { sheet.events() };
        let zero = sheet.view.zero;
        html! {
            <div class="diagram-stage" data-moving={self.is_moving().to_string()}>
                <p class="sd-outcome" role="status">
                    if let Some(result) = self.status() {
                        <b class={result.tone.class()}>{ result.label }</b>{ " " }<span>{ result.text }</span>
                    }
                </p>
                <DiagramView draw={Callback::from(move |canvas| sheet.draw(canvas))} {events} {zero} {input} />
            </div>
        }
    }

    fn react(&mut self, input: Input, _: &mut Option<(f64, f64)>) -> Reaction {
        let press = match input {
            Input::Grab(grip) => {
                self.grab(&grip);
                None
            }
            Input::Move(to) => {
                self.drag(to);
                None
            }
            Input::Release => self.release(),
            Input::Choose(menu, choice) => self.choose(&menu, choice),
            Input::Tap(target) => {
                self.select(target);
                None
            }
        };
        press.map_or(Reaction::Redraw, Reaction::Press)
    }
}

/// A diagram scene before anything moves, in a wide and a tall layout. The style sheet shows one of them.
#[component]
pub fn FirstDiagram(Props { scene, bundle }: &Props) -> Html {
    let player = DiagramPlayer::new(scene.clone(), bundle);
    let picture = |class: &'static str, width, height| {
        let svg = player.sheet().draw(Canvas { width, height }).svg();
        html! { <div class={classes!("diagram-stage", "first", class)}>{ Html::from_html_unchecked(svg.into()) }</div> }
    };
    html! {
        <>
            { picture("wide", 1150.0, 380.0) }
            { picture("tall", 380.0, 420.0) }
            <Strip sentence={player.sentence()} people={people(scene)} />
        </>
    }
}
