//! The strip below the stage: the caption and the buttons.

use crate::texts;
use netsplit_content::Button;
use netsplit_content::Press;
use netsplit_content::faces;
use netsplit_content::scene::{Scene, display_name};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) sentence: String,
    /// Names that have a colour in the sentence.
    pub(crate) people: Vec<String>,
    #[prop_or_default]
    pub(crate) buttons: Vec<Button>,
    /// The takeaway, which a presentation shows here because it has no end card.
    #[prop_or_default]
    pub(crate) card: String,
    /// Tells `static/scripts/wall.js` that a presentation can go on.
    #[prop_or_default]
    pub(crate) is_through: bool,
    #[prop_or_default]
    pub(crate) press: Callback<Press>,
    /// Opens the run in the lab.
    #[prop_or_default]
    pub(crate) lab: Option<String>,
}

#[component]
pub(crate) fn Strip(props: &Props) -> Html {
    let button = |button: &Button| {
        let (press, what) = (props.press.clone(), button.press);
        // The main button keeps its place and the focus when its label changes. One of several settings stays among the others.
        let is_pinned = button.is_primary && (props.buttons.len() == 1 || !matches!(what, Press::Try(_)));
        // “Show me” must not inherit the focus from “Hint”, or a second Enter would solve the puzzle.
        let key = if is_pinned { "main" } else { &button.label };
        html! {
            <button {key} data-control={(what == Press::Skip).then_some("skip")} data-focus-next={(what == Press::Hint).then_some(".sd-outcome")}
                class={classes!(button.is_primary.then_some("main"), is_pinned.then_some("pinned"))} onclick={move |_| press.emit(what)}>
                { button.label.clone() }
                // A dot for each setting.
                if let Some((set, count)) = button.knob {
                    <span class="turns" aria-hidden="true">{ for (0..count).map(|one| html! { <i class={classes!((one == set).then_some("on"))}></i> }) }</span>
                }
            </button>
        }
    };
    html! {
        <section class="strip" data-through={props.is_through.then_some("true")}>
            if !props.card.is_empty() {
                <p class="takeaway">{ props.card.clone() }</p>
            }
            <div class="talk">
                <p class="say" aria-live="polite">{ words(props) }</p>
                <div class="row">
                    { for props.buttons.iter().map(button) }
                    if let Some(lab) = &props.lab {
                        <a class="button" href={lab.clone()}>{ texts::OPEN_IN_LAB }</a>
                    }
                </div>
            </div>
        </section>
    }
}

/// Only ASCII letters are changed, because Unicode's case tables would add several kB to the start page.
pub(crate) fn people(scene: &Scene) -> Vec<String> {
    // In some diagrams, a person is a node.
    let nodes = scene.names.nodes.iter().filter(|name| faces::named(name).is_some());
    scene.names.clients.iter().chain(nodes).map(|name| name.to_ascii_lowercase()).collect()
}

/// The sentence, with coloured names. The text between two names is one node, so that a translator gets more than single words.
fn words(props: &Props) -> Html {
    let (mut parts, mut text) = (Vec::new(), String::new());
    for word in props.sentence.split(' ') {
        text.push(' ');
        // `is_alphabetic` would add a Unicode table to the start page.
        let letters = word.trim_matches(|letter: char| {
            letter.is_ascii_punctuation() || matches!(letter, '“' | '”' | '‘' | '’' | '…')
        });
        let person = props.people.iter().find(|name| display_name(name) == letters);
        match person {
            Some(name) => parts.push(html! { <>{ std::mem::take(&mut text) }<b translate="no" class={name.clone()}>{ word.to_owned() }</b></> }),
            None => text.push_str(word),
        }
    }
    // Firefox translates a new element as a whole, but changed text nodes one by one. The key makes each caption a new element.
    html! { <span key={props.sentence.as_str()}>{ for parts }{ text }</span> }
}
