//! Draws the large line above the key space, with its aside.

use netsplit_shards::headline::{Headline, Tone};
use yew::prelude::*;

pub fn view(headline: &Headline) -> Html {
    html! {
        <div class="band-line">
            <h2 data-headline={tone(headline.tone)}>{ headline.title.clone() }</h2>
            <p data-aside={tone(headline.aside_tone)}>{ headline.aside.clone() }</p>
        </div>
    }
}

fn tone(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "plain",
        Tone::Good => "good",
        Tone::AtRisk => "at-risk",
        Tone::Bad => "bad",
    }
}
