//! Every key at every replica, as a table. Cells that are new or differ from the newest replica are marked with a symbol and a word.

use netsplit_lab::inspect::views::node_state::Overview;
use netsplit_lab::inspect::views::node_state::keys::{Cell, PAGE, Row, State, changed, keys};
use netsplit_lab::state::run::Run;
use netsplit_sim::frame::KeyView;
use netsplit_sim::time::Span;

use super::details::chip;
use super::pages;
use super::shapes::first;
use super::table::{VALUES, difference};
use crate::inspect::views::texts;
use crate::state::widgets::buttons::toggle;
use crate::state::widgets::prelude::*;

/// The most values in a cell of the selected node.
const SELECTED_VALUES: usize = 12;
/// While the run plays, changes of the last quarter of a second count as new.
const MOMENT: f64 = 0.25;

pub(super) fn table(lab: &Lab, overview: &Overview, handle: &Handle) -> Html {
    let (run, state) = (lab.shown_run(), &lab.shown_views().paging);
    let nodes: Vec<_> = overview.rows.iter().map(|row| &run.frame.nodes[row.id.index()]).collect();
    let keys = keys(run, &nodes, &overview.logs, state);
    let trace = run.session.cluster().trace().kept();
    let (since, moment) = if lab.clock().playing {
        let moment = Span((units::SPEEDS[lab.clock().speed].0 as f64 * MOMENT) as u64);
        (Time(run.session.now().0.saturating_sub(moment.0)), texts::in_the_last(units::span(moment)))
    } else {
        (trace.last().map_or(Time::ZERO, |event| event.at), texts::AT_LATEST_EVENT.to_owned())
    };
    let fresh = changed(trace, since);
    let row = |row: &Row<'_>| {
        let (key, cells) = (describe::key(row.key), row.cells.iter().zip(&nodes));
        html! {
            <tr key={row.key.0} data-key={key.clone()}><th scope="row">{ key }</th>
                { for cells.map(|(one, node)| cell(run, node.id, *one, fresh.contains(&(node.id, row.key)), handle)) }</tr>
        }
    };
    let summary = match (keys.held, keys.differing) {
        (0, _) => texts::NOTHING_WRITTEN.to_owned(),
        _ if nodes.len() == 1 => String::new(),
        (_, 0) => texts::REPLICAS_AGREE.to_owned(),
        (_, 1) => texts::ONE_KEY_DIFFERS.to_owned(),
        (_, some) => texts::keys_differ(units::grouped(some as f64)),
    };
    let only = handle.press(|lab, side| lab.inspect.views[side].paging.toggle_differing());
    html! {
        <section class="data">
            <div class="data-controls">
                <h3>{ texts::DATA }</h3>
                if nodes.len() > 1 { { toggle("data-differing", texts::ONLY_DIFFERING, state.only_differing(), only) } }
                { pages::buttons(texts::KEY_PAGES, [keys.from, PAGE, keys.listed], |lab, side, from| lab.inspect.views[side].paging.show_keys_from(from), handle) }
            </div>
            <div class="data-scroll" tabindex="0" role="region" aria-label={texts::KEYS_OF_NODES}>
                <table>
                    <thead><tr><th scope="col">{ texts::KEY_COLUMN }</th>{ for overview.rows.iter().map(|row| html! {
                        <th scope="col" data-replica={row.name.clone()}><b>{ row.name.clone() }</b>if row.is_down { { " " }{ texts::STATE_ON_DISK } }</th>
                    }) }</tr></thead>
                    <tbody>{ for keys.rows.iter().map(row) }</tbody>
                </table>
            </div>
            <p class="small" data-differing={keys.differing.to_string()}>{ summary }if keys.held > 0 { { texts::changed(moment) } }</p>
        </section>
    }
}

fn cell(run: &Run, node: NodeId, (held, state): Cell<'_>, is_fresh: bool, handle: &Handle) -> Html {
    let history = run.session.cluster().history();
    let value =
        |held: &KeyView| chip(run, held.op, describe::stored_value(history, held.key, held.value), handle);
    let most = if run.selected_node() == Some(node) { SELECTED_VALUES } else { VALUES };
    html! {
        <td data-at={run.names.node(node).to_owned()} data-state={state.words().0}>
            if state == State::NotHere && held.is_empty() { <span class="unseen">{ texts::NOT_STORED_HERE }</span> } else {
                { first(held, most, value) }{ for difference(run, state) }
                if is_fresh { <span class="data-fresh"><span aria-hidden="true">{ "● " }</span>{ texts::NEW }</span> }
            }
        </td>
    }
}
