//! The results of the latest queries over many keys.

use netsplit_lab::queries;
use netsplit_sim::history::Query;

use super::texts;
use crate::state::widgets::prelude::*;

pub(super) fn list(lab: &Lab) -> Html {
    let history = lab.shown_run().session.cluster().history();
    let (latest, about) = (queries::latest(history), lab.shown_run().session.about());
    let row = |query: &&Query| {
        html! {
            <li key={query.id.0} data-query={query.id.0.to_string()} data-kind={query.many.name()} data-state={queries::state(query)}
                data-shards={query.shards.to_string()} data-done={query.done.to_string()} data-parts={query.parts.to_string()}>
                <span>{ format!("{}: {}", lab.shown_run().names.client(query.client), queries::request(query.many)) }</span>
                <i>{ queries::outcome(query, history, about) }</i>
            </li>
        }
    };
    html! {
        <div class="asks">
            <h3>{ texts::QUERY_KEYS }</h3>
            if latest.is_empty() { <p class="nothing">{ texts::NO_QUERIES }</p> }
            <ol>{ for latest.iter().map(row) }</ol>
        </div>
    }
}
