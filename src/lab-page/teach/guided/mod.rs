//! The strip below the map in a guided scene: one sentence and its buttons.

mod column;
mod part;
mod table;
pub(crate) mod texts;

use netsplit_chart_page::ChartView;
use netsplit_content::Press;
use netsplit_content::dialogue::{Button, Dialogue};
use netsplit_content::scene::Cue;
use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::guided::player::open_in_lab;

use crate::state::widgets::prelude::*;
use crate::state::widgets::terms::linked;
use crate::state::widgets::translate_unless_number;

#[component]
pub(crate) fn Strip(HandleProps { handle }: &HandleProps) -> Html {
    let explains = use_state_eq(|| false);
    let lab = &*handle.read();
    let Some((scene, guide)) = lab.teach.guided.current(&lab.workspace) else {
        return html! {
            <section class="strip" aria-label={texts::SCENE}><div class="talk"><p class="say">{ texts::LOADING }</p></div></section>
        };
    };
    let dialogue = guide.dialogue(scene);
    let turn = |open: bool| {
        let explains = explains.clone();
        Callback::from(move |_: MouseEvent| explains.set(open))
    };
    let (step, state) = step(&dialogue);
    // A scene's page has the takeaway and the way to the next scene on its end card.
    let is_part = lab.page().hosting.is_part;
    let is_in_column = |one: &Button| one.press == Press::Go && column::offer(&dialogue).is_some();
    let buttons = dialogue
        .buttons(Vec::new())
        .into_iter()
        .filter(|one| (!is_part || one.press != Press::Next) && !is_in_column(one));
    let name = if scene.example.is_empty() { format!("({})", scene.terms) } else { scene.example.clone() };
    let (chart, table) = (lab.teach.guided.plot(&lab.workspace), scene.table.as_deref());
    html! {
        <section class="strip" aria-label={scene.title.clone()} data-lesson={scene.slug.clone()}>
            if scene.beats.iter().any(|beat| beat.column.is_some()) { { column::view(lab, scene, guide, handle) } }
            if chart.is_some() || table.is_some() {
                <div class={classes!("findings", dialogue.ended.then_some("final"))}>
                    if let Some(plot) = chart { <ChartView figure={plot.named(&scene.slug, texts::POINTS_AS_YOU_GO)} /> }
                    { for table.map(|table| table::view(table, scene, guide)) }
                </div>
            }
            <div class="talk" data-step={step} data-state={state}>
                if dialogue.is_over() && !is_part { <p class="card">{ scene.card.clone() }{ " " }<span>{ linked(&name) }</span></p> }
                <p class="say">{ rich_text(&dialogue, dialogue.text()) }</p>
                if let Some(answer) = dialogue.answer().filter(|_| !dialogue.is_bet_revealed()) {
                    <p class="bet">{ texts::YOUR_PREDICTION }<b>{ answer.say.clone() }</b></p>
                }
                <p class="row">
                    { for buttons.map(|one| button(one, handle)) }
                    if dialogue.is_over() {
                        <button type="button" data-control="why" aria-expanded={explains.to_string()} onclick={turn(!*explains)}>{ texts::WHY }</button>
                    }
                    if is_part {
                        <part::Part handle={handle.clone()} />
                    } else if dialogue.is_over() {
                        if !column::leads_to_lab(&dialogue) {
                            <button type="button" data-control="open-in-lab" onclick={handle.press(|lab, _| open_in_lab(&mut lab.workspace))}>{ texts::OPEN_IN_LAB }</button>
                        }
                        <a class="button primary" href={site_address("book/")}>{ texts::MORE_SCENES }</a>
                    }
                </p>
            </div>
            if *explains && dialogue.is_over() { { why(&dialogue, turn(false)) } }
        </section>
    }
}

/// The kind of beat and its state, for `data-*` attributes.
fn step(dialogue: &Dialogue<'_>) -> (&'static str, &'static str) {
    match (&dialogue.current_beat().cue, dialogue.waits) {
        (Cue::Bet(_), true) => ("predict", "open"),
        (_, true) => ("do", "now"),
        _ if dialogue.is_over() => ("meaning", "shown"),
        _ if dialogue.ended => ("outcome", "shown"),
        _ => ("do", "watching"),
    }
}

/// Renders a text, with measured numbers highlighted.
fn rich_text(dialogue: &Dialogue<'_>, text: &str) -> Html {
    let part = |phrase: netsplit_scenario::claims::template::Phrase| match phrase.measures.as_str() {
        "" | "bet" => linked(&phrase.text),
        measures => {
            let translate = translate_unless_number(&phrase.text);
            html! { <span {translate} class="measured" data-outcome={measures.to_owned()}>{ phrase.text }</span> }
        }
    };
    dialogue.render_phrases(text).into_iter().map(part).collect()
}

fn button(Button { label: say, press, is_primary: main, .. }: Button, handle: &Handle) -> Html {
    let (control, answer) = match press {
        Press::Answer(place) => ("predict", Some(place.to_string())),
        Press::Try(_) => ("try", None),
        Press::Skip => ("skip", None),
        Press::Again => ("again", None),
        Press::Next => ("next-scene", None),
        _ => ("do-for-me", None),
    };
    // The main button keeps the focus when its label changes.
    let key = if main { "main" } else { &say }.to_owned();
    html! {
        <button type="button" {key} class={classes!(main.then_some("primary"))} data-control={control} data-predict={answer}
            onclick={handle.press(move |lab, _| lab.press_scene_button(press))}>{ say }</button>
    }
}

fn why(dialogue: &Dialogue<'_>, close: Callback<MouseEvent>) -> Html {
    let (section, address) = &dialogue.scene.section;
    html! {
        <div class="why" role="dialog" aria-label={texts::WHY}>
            { for dialogue.scene.why.iter().map(|text| html! { <p>{ rich_text(dialogue, text) }</p> }) }
            <p>{ texts::READ_MORE }<a href={address.clone()} target="_blank" rel="noopener noreferrer">{ section.clone() }</a></p>
            <button type="button" data-control="why-close" onclick={close}>{ texts::CLOSE }</button>
        </div>
    }
}
