//! The strip below the stage: one sentence, the buttons, and the card that is taken away.

use crate::linked::linked;
use crate::texts;
use netsplit_scenes::Button;
use netsplit_scenes::Press;
use netsplit_scenes::scene::display_name;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) sentence: String,
    /// Names that have a colour in the sentence.
    pub(crate) people: Vec<String>,
    #[prop_or_default]
    pub(crate) buttons: Vec<Button>,
    /// On the start page this sentence is all there is to read.
    #[prop_or_default]
    pub(crate) is_first: bool,
    #[prop_or_default]
    pub(crate) card: String,
    /// Tells `static/scripts/wall.js` that a presentation can go on.
    #[prop_or_default]
    pub(crate) is_through: bool,
    #[prop_or_default]
    pub(crate) press: Callback<Press>,
    /// Opens the explanation, if there is one.
    #[prop_or_default]
    pub(crate) why: Option<Callback<()>>,
    /// Other ways on, as a sentence with links.
    #[prop_or_default]
    pub(crate) after: String,
    /// Opens the run in the lab.
    #[prop_or_default]
    pub(crate) lab: Option<String>,
}

#[component]
pub(crate) fn Strip(props: &Props) -> Html {
    let button = |button: &Button| {
        let (press, what) = (props.press.clone(), button.press);
        html! {
            <button key={button.label.clone()} class={classes!(button.is_primary.then_some("main"))} onclick={move |_| press.emit(what)}>
                { button.label.clone() }
                // A dot for each setting.
                if let Some((set, count)) = button.knob {
                    <span class="turns" aria-hidden="true">{ for (0..count).map(|one| html! { <i class={classes!((one == set).then_some("on"))}></i> }) }</span>
                }
            </button>
        }
    };
    let why = props
        .why
        .clone()
        .map(|why| html! { <button onclick={move |_| why.emit(())}>{ texts::WHY }</button> });
    html! {
        <section class="strip" data-through={props.is_through.then_some("true")}>
            if !props.card.is_empty() {
                <p class="card">{ props.card.clone() }</p>
            }
            <div class="talk">
                <p class={classes!("say", (props.is_first && props.sentence.len() < 40).then_some("large"))} aria-live="polite">{ words(props) }</p>
                <div class="row">
                    { why }
                    { for props.buttons.iter().map(button) }
                    if let Some(lab) = &props.lab {
                        <a class="button" href={lab.clone()}>{ texts::OPEN_IN_LAB }</a>
                    }
                </div>
                if !props.after.is_empty() {
                    <p class="after">{ linked(&props.after) }</p>
                }
            </div>
        </section>
    }
}

/// The sentence, with coloured names.
fn words(props: &Props) -> Html {
    let word = |word: &str| {
        let letters = word.trim_matches(|letter: char| !letter.is_alphabetic());
        let person = props.people.iter().find(|name| display_name(name) == letters);
        match person {
            Some(name) => html! { <>{ " " }<b class={name.clone()}>{ word.to_owned() }</b></> },
            None => html! { <>{ format!(" {word}") }</> },
        }
    };
    props.sentence.split(' ').map(word).collect()
}
