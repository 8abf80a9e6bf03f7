//! The sentence that describes the cluster. Each underlined phrase opens a menu that floats over the map.

use netsplit_lab::design::setup::headline::{self, Choice, FOCUSED_CHOICE, Part, Phrase};
use netsplit_lab::state::downloads::Needs;

use crate::state::widgets::prelude::*;
use crate::state::widgets::texts::MORE_CHOICES;

/// A sentence with more characters than these gets a smaller font, so that it stays on one line.
const LONG: usize = 75;
const VERY_LONG: usize = 90;

#[component]
pub(crate) fn Headline(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (parts, open) = (headline::parts(lab.shown_run(), lab.page()), lab.design.headline.open_menu());
    let length: usize = parts.iter().map(|part| part.text.chars().count() + part.end.len() + 1).sum();
    html! {
        <div class={classes!("headline", (length > LONG).then_some("long"), (length > VERY_LONG).then_some("very-long"), open.map(|_| "open"))}>
            <h2>{ for parts.into_iter().map(|part| phrase(part, open, handle)) }</h2>
            { crate::design::setup::flaw::warning(lab, handle) }
            if let Some(word) = open {
                // The backdrop catches the click that closes the menu, which would otherwise cut a link below.
                <div class="backdrop" onclick={handle.press(|lab, _| lab.design.headline.close_menu(&mut lab.workspace.out))}></div>
                <ul data-word={word.name()} aria-labelledby={word.name()}>
                    { entries(word, headline::choices(lab.shown_run(), word), handle) }
                </ul>
            }
        </div>
    }
}

fn phrase(Part { text, word, end }: Part, open: Option<Phrase>, handle: &Handle) -> Html {
    let text = match word {
        None => html! { { text } },
        Some(word) => {
            let (onclick, onkeydown) = handle.press_or_key(move |lab, _| lab.toggle_phrase(word));
            html! {
                <span class="choose" role="button" tabindex="0" id={word.name()} aria-expanded={(open == Some(word)).to_string()}
                    {onclick} {onkeydown}>{ text }</span>
            }
        }
    };
    html! { <><span class="phrase">{ text }{ end }</span>{ " " }</> }
}

fn entries(word: Phrase, choices: Vec<Choice>, handle: &Handle) -> Html {
    let is_open = choices.iter().any(|choice| choice.is_under_more && choice.is_chosen);
    let (mut common, mut more) = (Vec::new(), Vec::new());
    for (number, choice) in choices.into_iter().enumerate() {
        if choice.is_under_more {
            more.push(entry(word, number, choice, handle));
        } else {
            common.push(html! { <li>{ entry(word, number, choice, handle) }</li> });
        }
    }
    if !more.is_empty() {
        common.push(html! {
            <li><details open={is_open}><summary data-control="more-choices">{ MORE_CHOICES }</summary>{ more }</details></li>
        });
    }
    common.into_iter().collect()
}

fn entry(word: Phrase, number: usize, choice: Choice, handle: &Handle) -> Html {
    let onclick = handle.needing(Needs::ALL_PROTOCOLS).press(move |lab, _| lab.choose_phrase(word, number));
    html! {
        <button type="button" id={choice.is_chosen.then_some(FOCUSED_CHOICE)} data-choice={choice.id}
            aria-pressed={choice.is_chosen.to_string()} {onclick}>
            <b>{ choice.says }</b><small>{ choice.system }</small><span>{ choice.explains }</span>
        </button>
    }
}
