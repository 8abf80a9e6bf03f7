//! Below the explanation: the list of lost or overwritten writes, and two logs that diverge.

use netsplit_lab::results::why::log_divergence::{Entry, LogDivergence};
use netsplit_lab::results::why::lost_writes;
use netsplit_lab::run::causes::Subject;

use crate::results::status::texts;
use crate::widgets::prelude::*;
use crate::widgets::tables::facts;

pub(super) fn details(lab: &mut Lab, side: Side) -> Html {
    let lost = match lab.why.subject() {
        Some(Subject::OverwrittenWrite(_)) => lost_writes::list(&mut lab.workspace, side, true),
        Some(Subject::LostWrite(_) | Subject::Violation("no-lost-writes")) => {
            lost_writes::list(&mut lab.workspace, side, false)
        }
        _ => None,
    };
    html! {
        <>
            if let Some(lost) = lost {
                <details data-lost={lost.count.to_string()}>
                    <summary>{ lost.title.clone() }</summary>
                    <p>{ texts::EACH_WAS_ACKNOWLEDGED }</p>
                    { for lost.list(lab.run(side)).into_iter().map(|(why, whose)| html! { <><p>{ why }</p>{ facts(whose) }</> }) }
                </details>
            }
            { two_logs(lab, side) }
        </>
    }
}

fn two_logs(lab: &mut Lab, side: Side) -> Html {
    let Some(LogDivergence { says, logs }) = lab.why.log_divergence(&lab.workspace, side) else {
        return Html::default();
    };
    let entry = |Entry { term, value, is_doomed }| {
        html! { <td class={is_doomed.then_some("doomed")}><small>{ term.map(|term| lab.run(side).describe_term(term)) }</small>{ value }</td> }
    };
    html! {
        <table class="two-logs">
            <caption>{ says }</caption>
            { for logs.map(|(node, entries)| html! { <tr><th scope="row">{ node }</th>{ for entries.into_iter().map(entry) }</tr> }) }
        </table>
    }
}
