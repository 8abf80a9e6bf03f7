//! What a fault has done, at first sight: the sides and the lost writes below the stage, their branch of the time bar, and two
//! logs that part.

use netsplit_lab::parting::{Entry, Parting};
use netsplit_lab::versions::HUES;
use netsplit_sim::action::Action;

use crate::fields::press;
use crate::menu::facts;
use crate::prelude::*;

#[component]
pub(crate) fn Aftermath(LiveProps { live }: &LiveProps) -> Html {
    let lab = &mut *live.write();
    let (lost, sides) = (lab.lost(), lab.sides());
    if lost.is_none() && !lab.can_mend() {
        return Html::default();
    }
    html! {
        <div class="aftermath">
            <ul>{ for sides.iter().map(|(side, who)| html! { <li class={format!("version-{side}")}>{ who }</li> }) }</ul>
            if let Some(lost) = lost {
                <details data-lost={lost.count.to_string()}>
                    <summary>{ lost.title.clone() }</summary>
                    <div class="menu" tabindex="0">
                        <b>{ texts::EACH_WAS_CONFIRMED }</b>
                        { for lost.list(lab.run()).into_iter().map(|(why, whose)| html! { <><p>{ why }</p>{ facts(whose) }</> }) }
                    </div>
                </details>
            }
            if lab.can_mend() { { press("mend", texts::MEND, live.press(|lab| _ = lab.act(Action::HealAll))) } }
        </div>
    }
}

/// What stays is the straight line of the time bar. What is lost leaves it, and leads nowhere.
#[component]
pub(crate) fn Fork(LiveProps { live }: &LiveProps) -> Html {
    let lab = &mut *live.write();
    let Some(fork) = lab.lost().map(|lost| lost.fork(lab.run())) else { return Html::default() };
    let x = |share: f64| format!("{:.2}%", 100.0 * share);
    html! {
        <svg class="fork" aria-hidden="true">
            { for fork.branches.iter().map(|&(from, to)| html! {
                <><svg x={x(from)}><path d="M-22 22C-10 22-14 6 0 6" /></svg><line x1={x(from)} x2={x(to)} y1="6" y2="6" /></>
            }) }
            { for fork.crosses.iter().map(|&at| html! { <svg x={x(at)}><path class="cross" d="M-4 2l8 8m0-8l-8 8" /></svg> }) }
        </svg>
    }
}

#[component]
pub(crate) fn TwoLogs(LiveProps { live }: &LiveProps) -> Html {
    let Some(Parting { says, logs }) = live.write().parting() else { return Html::default() };
    let entry = |Entry { term, value, is_doomed }| {
        html! { <td class={classes!(term_hue(term), is_doomed.then_some("doomed"))}><small>{ term.map(|term| live.read().run().term_words(term)) }</small>{ value }</td> }
    };
    html! {
        <table class="two-logs">
            <caption>{ says }</caption>
            { for logs.map(|(node, entries)| html! { <tr><th scope="row">{ node }</th>{ for entries.into_iter().map(entry) }</tr> }) }
        </table>
    }
}

/// The first terms keep clear of the colours of tickets.
pub(crate) fn term_hue(term: Option<u64>) -> String {
    format!("version-{}", 2 * term.unwrap_or(0) % u64::from(HUES))
}
