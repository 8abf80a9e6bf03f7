//! The chart of an explanation. Its own step also has its sentences, the lost writes, and two logs that diverge.

use netsplit_lab::explain::stepper::{Answer, LostWrites};
use netsplit_lab::explain::why::bars::{Bar, Look};
use netsplit_lab::explain::why::explanation::Explanation;
use netsplit_lab::explain::why::log_divergence::{Entry, LogDivergence};
use netsplit_lab::state::run::Run;

use super::texts;
use crate::results::status::marked;
use crate::state::widgets::dom::style;
use crate::state::widgets::prelude::*;
use crate::state::widgets::tables::facts;

/// `current` is the index of the stepper's step.
pub(super) fn view(answer: &Answer, current: usize, run: &Run) -> Html {
    let (Explanation { title, bars, says, terms, .. }, names) = (&answer.explanation, run.session.names());
    let is_here = answer.stop == current;
    let is_headline = is_here && answer.is_headline;
    html! {
        <div class={classes!("step-chart", (is_here && answer.logs.is_some()).then_some("with-logs"))}>
            if !is_headline { <h3>{ marked(title, names) }</h3> }
            <ol class="why-chart">{ for bars.iter().zip(&answer.numbers).map(|(one, number)| bar(one, *number, run)) }</ol>
            <small>{ texts::NOT_TO_SCALE }</small>
            if is_here {
                <p>if !is_headline { { marked(says, names) }{ " " } }{ terms }</p>
                if let Some(lost) = &answer.lost { { lost_writes(lost) } }
                if let Some(logs) = &answer.logs { { two_logs(logs, run) } }
            }
        </div>
    }
}

/// The words are beside the bar, because a column is too narrow to have them inside it.
fn bar(bar: &Bar, number: Option<usize>, run: &Run) -> Html {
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
            <span>{ bar.who.clone() }{ " " }{ marked(&bar.text, run.session.names()) }</span>
            <span class="lane">
                <span ~style={style(&format!("margin-left:{left:.1}%;width:{:.1}%", right - left))}>if let Some(number) = number { <i class="number">{ number }</i> }</span>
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

fn two_logs(LogDivergence { says, logs }: &LogDivergence, run: &Run) -> Html {
    let entry = |Entry { term, value, is_doomed }: &Entry| {
        html! { <td class={is_doomed.then_some("doomed")}><small>{ term.map(|term| run.describe_term(term)) }</small>{ value }</td> }
    };
    html! {
        <table class="two-logs">
            <caption>{ says }</caption>
            { for logs.iter().map(|(node, entries)| html! { <tr><th scope="row">{ node }</th>{ for entries.iter().map(entry) }</tr> }) }
        </table>
    }
}
