//! The stage of a slider scene: the current stop's run, and the plots whose x axis is the slider.

mod picture;
mod plots;
mod shards;
mod texts;
mod track;

use netsplit_content::slider::SliderPlayer;
use netsplit_content::{Performer, Press};
use yew::prelude::*;

use crate::app::{Props, Reaction, Staged};
use crate::browser;
use crate::strip::{Strip, people};

pub enum Input {
    /// The room for one run's picture, in pixels.
    Resized((f64, f64)),
    /// A pointer is at this stop.
    Point(usize),
    SelectPlot(usize),
    Pause,
}

impl Staged for SliderPlayer {
    type Input = Input;

    fn stage(&self, _: bool, _: Callback<Press>, input: Callback<Input>) -> Html {
        stage(self, &input, Some(browser::lab_address))
    }

    fn react(&mut self, input: Input, _: &mut Option<(f64, f64)>) -> Reaction {
        match input {
            Input::Resized(size) => self.size = size,
            Input::SelectPlot(plot) => self.plot = plot,
            Input::Pause => return Reaction::Press(Press::Again),
            Input::Point(stop) if stop == self.stop() => return Reaction::Nothing,
            Input::Point(stop) => return Reaction::Press(Press::Try(stop)),
        }
        Reaction::Redraw
    }

    fn key_press(&self, key: &str) -> Option<Press> {
        let (has_focus, last) = (browser::element(".sl-track:focus").is_some(), self.round().stops.len() - 1);
        let stop = match key {
            "ArrowLeft" => self.stop().saturating_sub(1),
            "ArrowRight" => last.min(self.stop() + 1),
            "Home" if has_focus => 0,
            "End" if has_focus => last,
            _ => return None,
        };
        // Some clickers send arrow keys, so at either end of the slider these leave the step.
        let is_free = browser::element(":root[data-end], :root[data-wall]").is_none() && !self.is_locked();
        (has_focus || is_free && stop != self.stop()).then_some(Press::Try(stop))
    }
}

/// `lab` gives the address of a run. There is none while the site is being generated.
fn stage(player: &SliderPlayer, input: &Callback<Input>, lab: Option<fn(&str) -> String>) -> Html {
    html! {
        <div class="slider-stage" data-stop={player.round().stops[player.stop()].name.clone()} data-no-plots={player.is_wide().then_some("")}>
            { picture::view(player, input, lab) }
            { plots::view(player, input) }
        </div>
    }
}

/// A slider scene before its program and its readings have loaded.
#[component]
pub fn FirstSlider(Props { scene, bundle }: &Props) -> Html {
    let player = SliderPlayer::new(scene.clone(), bundle);
    html! { <>{ stage(&player, &Callback::noop(), None) }<Strip sentence={player.sentence()} people={people(scene)} /></> }
}

/// An SVG length relative to the whole element. The pages' security policy forbids inline styles.
fn percent(share: f64) -> String {
    format!("{:.2}%", share * 100.0)
}
