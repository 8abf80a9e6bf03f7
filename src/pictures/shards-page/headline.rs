//! Draws the large line above the key space, with its aside.

use netsplit_shards::headline::{Headline, Tone};
use netsplit_shards::names::Colour;
use yew::prelude::*;

const SIZE_CLASSES: [&str; 6] = ["size-0", "size-1", "size-2", "size-3", "size-4", "size-5"];

/// `room` is the width for the title. If the title is a route such as “k25 → shard C → n2”, its shard gets `colour`.
pub fn view(headline: &Headline, room: f64, colour: Option<Colour>) -> Html {
    let part = |(index, words): (usize, &str)| {
        let is_shard = headline.shard_part == Some(index);
        let class = colour.filter(|_| is_shard).map(|colour| classes!("its-shard", colour.class()));
        html! { <>if index > 0 { <span class="arrow">{ " → " }</span> }<span {class}>{ words.to_owned() }</span></> }
    };
    html! {
        <>
            <h2 class={SIZE_CLASSES[headline.size_step(room)]} data-headline={tone(headline.tone)}>
                { for headline.title.split(" → ").enumerate().map(part) }
            </h2>
            <p data-aside={tone(headline.aside_tone)}>{ headline.aside.clone() }</p>
        </>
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
