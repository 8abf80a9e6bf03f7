//! The chart of a finding. Its own step also has its sentences, the lost writes, and two logs that diverge.

use netsplit_lab::explain::finding::Finding;
use netsplit_lab::explain::finding::bars::{Bar, Look};
use netsplit_lab::explain::finding::evidence::{Entry, LogDivergence, LostWrites};
use netsplit_scenario::model::names::Names;

use super::texts;
use crate::results::status::marked;
use crate::state::widgets::dom::style;
use crate::state::widgets::prelude::*;
use crate::state::widgets::tables::facts;

/// `current` is the index of the stepper's step.
pub(super) fn view(finding: &Finding, current: usize, names: &Names, term_word: &str) -> Html {
    let Finding { title, bars, says, terms, .. } = finding;
    let is_here = finding.answer == Some(current);
    let is_headline = is_here && finding.is_headline;
    html! {
        <div class={classes!("step-chart", (is_here && finding.logs.is_some()).then_some("with-logs"))}>
            if !is_headline { <h3>{ marked(title, names) }</h3> }
            <ol class="why-chart">{ for bars.iter().map(|one| bar(one, finding.index_of(&one.step), names)) }</ol>
            <small>{ texts::NOT_TO_SCALE }</small>
            if is_here {
                <p>if !is_headline { { marked(says, names) }{ " " } }{ terms }</p>
                if let Some(lost) = &finding.lost { { lost_writes(lost) } }
                if let Some(logs) = &finding.logs { { two_logs(logs, term_word) } }
            }
        </div>
    }
}

/// The words are beside the bar, because a column is too narrow to have them inside it.
fn bar(bar: &Bar, index: Option<usize>, names: &Names) -> Html {
    let look = match bar.look {
        Look::Plain => "plain",
        Look::Fault => "fault",
        Look::Lag => "lag",
        Look::Stale => "stale",
        Look::Lost => "lost",
        Look::Failed => "failed",
    };
    let [left, right] = bar.edges.map(|edge| 100.0 * edge);
    html! {
        <li data-bar={look}>
            <span>{ marked(&bar.step.text, names) }</span>
            <span class="lane">
                <span ~style={style(&format!("margin-left:{left:.1}%;width:{:.1}%", right - left))}>if let Some(index) = index { <i class="number">{ index + 1 }</i> }</span>
            </span>
        </li>
    }
}

fn lost_writes(LostWrites { title, count, list }: &LostWrites) -> Html {
    html! {
        <details data-lost={count.to_string()}>
            <summary>{ title }</summary>
            <p>{ texts::EACH_WAS_ACKNOWLEDGED }</p>
            { for list.iter().cloned().map(|(why, whose)| html! { <><p>{ why }</p>{ facts(whose) }</> }) }
        </details>
    }
}

fn two_logs(LogDivergence { says, logs }: &LogDivergence, term_word: &str) -> Html {
    let entry = |Entry { term, value, is_doomed }: &Entry| {
        html! { <td class={is_doomed.then_some("doomed")}><small>{ term.map(|term| format!("{term_word} {term}")) }</small>{ value }</td> }
    };
    html! {
        <table class="two-logs">
            <caption>{ says }</caption>
            { for logs.iter().map(|(node, entries)| html! { <tr><th scope="row">{ node }</th>{ for entries.iter().map(entry) }</tr> }) }
        </table>
    }
}
