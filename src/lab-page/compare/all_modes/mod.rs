//! The table of all replication modes. Each half is a table of its own, so that a phone can show one below the other.

mod texts;

use netsplit_experiments::all_modes::{Column, Row, Table, modes};
use netsplit_experiments::replication_modes::{self, ReplicationMode};
use netsplit_experiments::trial::Outcome;
use netsplit_lab::compare::all_modes::{adopt, open_cell};

use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::prelude::*;
use crate::state::widgets::texts::TRY_AGAIN;

pub(crate) const PANEL: PanelView = PanelView {
    is_there: |lab| lab.assignment().is_none(),
    ..PanelView::new::<AllModesPanel>(Panel::ALL_MODES, texts::TAB)
};

#[component]
fn AllModesPanel(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (table, current) =
        (lab.compare.all_modes.table(), lab.compare.all_modes.current_rows(&lab.workspace));
    let is_done = lab.compare.all_modes.is_complete(&lab.workspace);
    let [headline, evidence] = match lab.compare.all_modes.problem() {
        None if is_done => table.summary().unwrap_or_default(),
        problem => [String::new(), problem.unwrap_or(texts::REPLAYING).to_owned()],
    };
    let save = |format: &'static str| {
        let save =
            handle.hand_out(move |lab, side| lab.compare.all_modes.save(&mut lab.workspace, side, format));
        link(format!("modes-{format}"), texts::save(format.to_uppercase()), save)
    };
    let shows_all = lab.compare.all_modes.shows_all_columns;
    let other_columns = if shows_all { texts::SHOW_MAIN_COLUMNS } else { texts::SHOW_ALL_COLUMNS };
    html! {
        <div class={classes!("modes", if shows_all { "all-columns" } else { "main-columns" })} data-updating={(!is_done).to_string()}>
            { press("modes-columns", other_columns, handle.press(|lab, _| lab.compare.all_modes.shows_all_columns ^= true)) }
            <div class="modes-halves">{ for [0, 1].map(|index| half(lab, index, current, handle)) }</div>
            <p class="modes-summary" role="status"><b>{ headline }</b>{ " " }<span>{ evidence }</span></p>
            if lab.compare.all_modes.problem().is_some() { { press("modes-retry", TRY_AGAIN, handle.press(|lab, _| lab.compare.all_modes.retry())) } }
            <p class="modes-notes">if shows_all { { Table::LEGEND }{ " " } }{ lab.compare.all_modes.notes() }</p>
            <div class="modes-more">
                <details><summary>{ texts::METHOD }</summary>if !shows_all { <p>{ Table::LEGEND }</p> }<p>{ Table::METHOD }</p></details>
                if is_done { { for ["png", "svg", "csv"].map(save) } }
            </div>
        </div>
    }
}

/// `current` is the number of rows that are up to date.
fn half(lab: &Lab, half: usize, current: usize, handle: &Handle) -> Html {
    let (table, is_slide) = (lab.compare.all_modes.table(), !lab.page().has_tools());
    let chosen = replication_modes::current(&lab.shown_run().session).map(|mode| mode.id);
    let columns = lab.compare.all_modes.columns(half);
    let heading = |[title, unit]: [&'static str; 2]| html! { <th scope="col"><span>{ texts::hyphenated(title) }</span>{ " " }<small>{ unit }</small></th> };
    let cell = |run: &Outcome, column: Column, is_outdated: bool| {
        let (tile, code) = (table.tile(run, column), run.meters.link.clone());
        let strength = format!("--strength: {:.3}", lab.compare.all_modes.strength(run, column));
        // The cells of a row open the same run, so one tab stop is enough.
        let mut cell = html! {
            <td data-column={column.id()} data-cost={tile.cost} data-shade={tile.shade.to_string()}>
                <button type="button" title={texts::OPEN_RUN} disabled={is_slide || is_outdated} tabindex={(column != columns[0]).then_some("-1")} data-remark={lab.compare.all_modes.remark(run, column)}
                    onclick={handle.press(move |lab, side| open_cell(&mut lab.workspace, side, &code, column.measured_at()))}>{ tile.text }</button>
            </td>
        };
        // The content security policy forbids the attribute but not the property, which exists only in a browser.
        if cfg!(target_arch = "wasm32")
            && let Html::VTag(tag) = &mut cell
        {
            std::rc::Rc::make_mut(tag).add_property("style", strength);
        }
        cell
    };
    let row = |(index, mode): (usize, &ReplicationMode)| {
        let (row, is_chosen) = (table.rows.get(index), chosen == Some(mode.id));
        let name = row.map_or_else(|| mode.says.to_owned(), Row::label);
        html! {
            <tr data-mode={mode.id} class={classes!(is_chosen.then_some("chosen"), (index >= current).then_some("outdated"))}>
                <th scope="row">
                    if half == 0 {
                        <button type="button" title={mode.explains} aria-pressed={is_chosen.to_string()} disabled={is_slide || row.is_none_or(|row| row.runs.is_err())}
                            onclick={handle.press(move |lab, side| adopt(&mut lab.workspace, side, index))}>
                            <span>{ name }</span>{ " " }<small>{ row.map(Row::guarantee).unwrap_or_default() }</small>
                        </button>
                    } else { <span>{ name }</span> }
                </th>
                if let Some(Ok(runs)) = row.map(|row| &row.runs) {
                    { for columns.iter().map(|column| cell(&runs[half], *column, index >= current)) }
                } else {
                    <td colspan={columns.len().to_string()}>{ row.and_then(|row| row.runs.as_ref().err().cloned()).unwrap_or_default() }</td>
                }
            </tr>
        }
    };
    let other_fault =
        if lab.compare.all_modes.cuts_off_leader { texts::USE_OWN_FAULTS } else { texts::CUT_OFF_LEADER };
    html! {
        <table data-half={["healthy", "faulty"][half]}>
            <caption>
                <b>{ table.halves[half].clone() }</b>{ " " }
                if half == 1 && table.has_own_faults { { link("modes-fault", other_fault, handle.press(|lab, _| lab.compare.all_modes.cuts_off_leader ^= true)) } }
            </caption>
            <thead><tr>{ heading([texts::MODE, if is_slide || half == 1 { "" } else { texts::CHOOSE }]) }{ for columns.iter().map(|column| heading(column.heading())) }</tr></thead>
            <tbody>{ for modes().enumerate().map(row) }</tbody>
        </table>
    }
}
