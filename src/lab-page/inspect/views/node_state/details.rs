//! One node, as its protocol describes it: its fields, log and tables.

use netsplit_lab::inspect::views::{node_state, selected_write};
use netsplit_lab::state::page::announcer::describe_state;
use netsplit_lab::state::run::Run;
use netsplit_logs::Table;
use netsplit_sim::frame::{EntryView, LogView, NodeFrame, Status, TableView};

use crate::inspect::views::texts;
use crate::state::widgets::prelude::*;

/// How many log entries are shown, unless the table of nodes shows more.
const ENTRIES: u64 = 12;

pub(super) fn node(lab: &Lab, node: &NodeFrame, window: Option<&Table>, handle: &Handle) -> Html {
    let run = lab.shown_run();
    let inspection = node_state::inspect(run, node);
    let clock = (node.clock_ahead_ns != 0 || node.clock_drift_ppm != 0)
        .then(|| (texts::CLOCK, describe::clock(node.clock_ahead_ns, node.clock_drift_ppm)));
    let fields = inspection.fields.into_iter().chain(clock);
    html! {
        <>
            <section>
                <h3>{ format!("{}: {}", run.shown_names.node(node.id), describe_state(node)) }</h3>
                if node.status == Status::Down { <p class="small">{ texts::DISK_OF_DOWN }</p> }
                <dl class="fields">{ for fields.map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl>
            </section>
            { for inspection.log.iter().map(|view| log(lab, view, window, handle)) }
            { for inspection.tables.iter().map(table) }
        </>
    }
}

/// Who made the selected write, and which writes were concurrent with it.
pub(super) fn selected_write(lab: &Lab) -> Html {
    let sentences = selected_write::explain(lab.shown_run(), lab.page());
    html! { <div role="status">{ for sentences.into_iter().map(|text| html! { <p class="told">{ text }</p> }) }</div> }
}

/// A stored value. Clicking it selects its write.
pub(super) fn chip(run: &Run, op: OpId, value: String, handle: &Handle) -> Html {
    let is_selected = run.selected == Some(Selected::Operation(op));
    html! {
        <button type="button" class={format!("chip version-{}", run.versions.hue(op))} data-value={value.clone()} aria-current={is_selected.then_some("true")}
            aria-pressed={(run.pointed_write == Some(op)).to_string()} title={texts::SHOW_WRITE} onclick={point(op, handle)}>{ value }</button>
    }
}

fn point(op: OpId, handle: &Handle) -> Callback<MouseEvent> {
    handle.press(move |lab, side| {
        selected_write::toggle(&mut lab.workspace.runs[side], op, &mut lab.workspace.out);
    })
}

/// The entries up to the end of the table's window, in full, and with the protocol's marks.
fn log(lab: &Lab, view: &LogView, window: Option<&Table>, handle: &Handle) -> Html {
    let lit = selected_write::highlighted(lab.shown_run(), lab.page());
    let end =
        view.entries.partition_point(|entry| window.is_none_or(|window| entry.index < window.indexes.end));
    let count = window.map_or(0, |window| window.indexes.end - window.indexes.start).max(ENTRIES);
    let entries = &view.entries[end.saturating_sub(count as usize)..end];
    let mut cells: Vec<Html> = entries.iter().map(|entry| cell(lab, view, entry, &lit, handle)).collect();
    // The index after the last entry, in case a mark points there.
    let next = view.entries.last().map_or(view.compacted, |entry| entry.index) + 1;
    let is_at_end = end == view.entries.len();
    if is_at_end && view.marks.iter().any(|(_, index)| *index == next) {
        let index = html! { <span class="index">{ next.to_string() }</span> };
        cells.push(html! {
            <li><span class="cell free">{ index }<span class="says"></span><span class="unseen"></span></span>{ marks(view, next) }</li>
        });
    }
    let is_shown =
        |index: u64| is_at_end && index == next || entries.iter().any(|entry| entry.index == index);
    let elsewhere = view.marks.iter().filter(|(_, index)| !is_shown(*index));
    let elsewhere: Vec<String> = elsewhere.map(|(name, index)| format!("{name}: {index}")).collect();
    html! {
        <section class="wide">
            <h3>{ texts::LOG }</h3>
            <p class="small">
                if view.compacted > 0 { { texts::in_snapshot(view.compacted) } }
                { texts::log_reaches(view.committed, view.applied) }
            </p>
            <ol class="log">{ for cells }</ol>
            if !elsewhere.is_empty() { <p class="small">{ elsewhere.join(" · ") }</p> }
            if !entries.is_empty() { <p class="small">{ texts::LOG_SIGNS }</p> }
        </section>
    }
}

fn cell(lab: &Lab, view: &LogView, entry: &EntryView, lit: &[OpId], handle: &Handle) -> Html {
    let (committed, applied) = (entry.index <= view.committed, entry.index <= view.applied);
    let class = classes!(
        "cell",
        super::table::term_hue(entry.term),
        committed.then_some("committed"),
        entry.op.is_some_and(|op| lit.contains(&op)).then_some("lit"),
        entry.text.is_empty().then_some("free"),
    );
    let state = match (applied, committed) {
        (true, _) => texts::COMMITTED_AND_APPLIED,
        (false, true) => texts::AND_COMMITTED,
        (false, false) => "",
    };
    let words = html! {
        <>
            <span class="index">{ entry.index.to_string() }if applied { { " ✓" } }
                if let Some(term) = entry.term { <i>{ lab.shown_run().describe_term(term) }</i> }</span>
            <span class="says">{ entry.text.clone() }</span>
            <span class="unseen">{ state }</span>
        </>
    };
    html! {
        <li>
            if let Some(op) = entry.op {
                <button type="button" {class} onclick={point(op, handle)}>{ words }</button>
            } else {
                <span {class}>{ words }</span>
            }
            { marks(view, entry.index) }
        </li>
    }
}

/// The marks that point at a log index, such as `next n2`.
fn marks(view: &LogView, index: u64) -> Html {
    let here = view.marks.iter().filter(|(_, at)| *at == index);
    here.map(|(name, _)| html! { <span class="points">{ "↑ " }{ name.clone() }</span> }).collect()
}

fn table(table: &TableView) -> Html {
    html! {
        <div class="own-table wide" role="group" aria-label={table.title}>
            <h3>{ table.title }</h3>
            <p class="small">{ table.summary }</p>
            if table.rows.is_empty() { <p class="nothing">{ texts::NONE_NOW }</p> } else {
                <table>
                    <thead><tr>{ for table.columns.iter().map(|column| html! { <th scope="col">{ *column }</th> }) }</tr></thead>
                    <tbody>{ for table.rows.iter().map(|row| html! {
                        <tr>{ for row.iter().map(|cell| html! { <td>{ cell.clone() }</td> }) }</tr>
                    }) }</tbody>
                </table>
            }
        </div>
    }
}
