//! Draws an [`Overview`] as a table with a row for each node, and its legend. Presentations show the same table, larger.

use netsplit_lab::inspect::views::node_state::keys::State;
use netsplit_lab::inspect::views::node_state::values::{Stored, Values};
use netsplit_lab::inspect::views::node_state::{Election, Overview, Row, shard_of};
use netsplit_lab::state::run::Run;
use netsplit_lab::state::run::values::colours::HUES;
use netsplit_logs::{self as logs, Entry, Slot};
use netsplit_shards::ShardReplica;

use super::details::chip;
use super::shapes::{bar, fact, first, tally};
use crate::inspect::views::texts;
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use crate::state::widgets::terms::linked;

/// The most values, shards and facts in one cell. The node's details have the rest.
pub(super) const VALUES: usize = 4;
const SHARDS: usize = 8;
const FACTS: usize = 2;

/// The panel's table has buttons. A presentation's has none.
#[derive(Clone, Copy)]
pub(crate) struct Interaction<'a> {
    pub(super) handle: &'a Handle,
    /// Its width decides how many entries fit.
    pub(super) log_heading: &'a NodeRef,
}

pub(crate) fn hue(number: impl Into<u64>) -> String {
    format!("version-{}", number.into() % u64::from(HUES))
}

/// The hues of the first terms avoid the colours of a presentation's tickets.
pub(super) fn term_hue(term: Option<u64>) -> String {
    hue(2 * (term.unwrap_or(0) % u64::from(HUES)))
}

pub(crate) fn table(run: &Run, overview: &Overview, interaction: Option<Interaction<'_>>) -> Html {
    let has_terms = overview.rows.iter().any(|row| row.term.is_some());
    let heading = |class: &'static str, title: &str| html! { <th scope="col" {class}>{ linked(title) }</th> };
    let row = |(place, row): (usize, &Row)| {
        let is_selected = interaction.is_some() && run.selected_node() == Some(row.id);
        // A colour has one meaning: a term where there are logs, and otherwise a candidate.
        let has_log = overview.log.is_some();
        html! {
            <tr key={row.id.0} class={classes!(row.is_down.then_some("down"), is_selected.then_some("selected"))} data-row={row.name.clone()}>
                { name(row, is_selected, interaction) }
                if has_terms { <td class="term"><b class={has_log.then(|| term_hue(row.term))}>{ row.term }</b></td> }
                { for row.election.map(|election| self::election(run, election, !has_log)) }
                { for row.shards.as_ref().map(|shards| html! { <td class="shards">{ first(shards, SHARDS, shard) }</td> }) }
                { for row.values.as_ref().zip(interaction).map(|(values, with)| self::values(run, values, overview.key, with.handle)) }
                { for row.facts.iter().map(|facts| html! {
                    <td class="facts">{ first(facts, FACTS, |one| fact(run, one)) }</td>
                }) }
                { for overview.log.iter().map(|table| log(run, &table.rows[place], table.indexes.start)) }
            </tr>
        }
    };
    html! {
        <table class="node-rows" aria-label={texts::STATE_OF_NODES}>
            <thead><tr>
                { heading("who", texts::NODE) }
                if has_terms { { heading("term", if run.has_epochs() { texts::EPOCH } else { texts::TERM }) } }
                if overview.has_elections() { { heading("vote", texts::VOTED_FOR) }{ heading("timer", texts::ELECTION_TIMER) } }
                if overview.rows.iter().any(|row| row.shards.is_some()) { { heading("shards", texts::SHARDS) } }
                if let Some((key, with)) = overview.key.zip(interaction) {
                    <th scope="col" class="values">{ key_choice(run, key, with.handle) }
                        { for overview.versions.iter().map(|versions| texts::with_version(versions.title)) }</th>
                }
                { for overview.columns.iter().map(|column| heading("facts", column.title)) }
                if let Some(window) = &overview.log {
                    { heading("commit", texts::COMMIT_INDEX) }
                    <th scope="col" class="entries" ref={interaction.map(|with| with.log_heading.clone()).unwrap_or_default()}>
                        { linked(texts::LOG_BY_INDEX) }
                        <ol aria-hidden="true">{ for window.indexes.clone().map(|index| html! { <li>{ index }</li> }) }</ol>
                    </th>
                }
            </tr></thead>
            <tbody>{ for overview.rows.iter().enumerate().map(row) }</tbody>
        </table>
    }
}

fn name(row: &Row, is_selected: bool, interaction: Option<Interaction<'_>>) -> Html {
    let words = html! {
        <>
            <span><b>{ row.name.clone() }</b>{ " " }<span class="site">{ row.site.clone() }</span></span>{ " " }
            <span class="role">if row.leads { { icon(Icon::CROWN) } }{ row.state.clone() }</span>
        </>
    };
    let Some(Interaction { handle, .. }) = interaction else {
        // The map is hidden, so the rows show the sides of a partition.
        return html! { <th scope="row" class={classes!("who", row.side.map(hue))}><div>{ words }</div></th> };
    };
    let node = (!is_selected).then_some(row.id);
    html! {
        <th scope="row" class="who">
            <button type="button" aria-pressed={is_selected.to_string()} title={format!("{} {}: {}", row.name, row.site, row.state)}
                onclick={handle.press(move |lab, side| lab.inspect_node(side, node))}>{ words }</button>
        </th>
    }
}

fn election(run: &Run, Election { timer, voted_for, votes }: Election, has_colours: bool) -> Html {
    html! {
        <>
            <td class="vote">
                if let Some(node) = voted_for { <b class={has_colours.then(|| hue(node.0))}>{ run.shown_names.node(node).to_owned() }</b> }
                { for votes.map(|(has, needs)| tally(has, needs)) }
            </td>
            <td class="timer">
                if let Some(timer) = timer {
                    { bar(timer.fraction, timer.hears_leader.then_some("pale")) }
                    <span>{ texts::time_left(units::grouped(timer.left.as_ms().ceil())) }</span>
                }
            </td>
        </>
    }
}

fn shard(replica: &ShardReplica) -> Html {
    let is_moving = replica.state != "serving";
    html! {
        <span class={classes!("reply", (!is_moving).then_some("has"))}>
            if replica.leads { { icon(Icon::CROWN) }<span class="unseen">{ texts::LEADER_OF }</span> }
            { replica.label.clone() }if is_moving { { " " }{ replica.state } }
        </span>
    }
}

fn key_choice(run: &Run, key: Key, handle: &Handle) -> Html {
    let keys = run.session.scenario().keys;
    let choose = handle.to(To::A).enter(|lab, _, key| lab.workspace.watch(Key(key.parse().unwrap_or(0))));
    let quiet = (key == Key::QUIET).then_some(key.0);
    let all = quiet.into_iter().chain(0..keys).map(|key| (key.to_string(), describe::key(Key(key))));
    html! {
        if keys > 1 {
            <label>{ texts::VALUE_OF }<select data-control="state-key" onchange={choose}>{ options(all, &key.0.to_string()) }</select></label>
        } else {
            { texts::VALUE_OF }{ describe::key(key) }
        }
    }
}

fn values(run: &Run, values: &Values, chosen: Option<Key>, handle: &Handle) -> Html {
    let value = |stored: &Stored| {
        html! {
            <span translate="no" class="value">{ chip(run, stored.op, stored.text.clone(), handle) }{ for stored.version.iter().map(|one| fact(run, one)) }</span>
        }
    };
    let note = match (values.stored.is_empty(), values.state, difference(run, values.state)) {
        (_, _, Some(difference)) => difference,
        (true, State::NotHere, _) => html! { <span class="more">{ texts::NOT_STORED_HERE }</span> },
        (true, ..) => html! { <span class="more">{ texts::NO_VALUE_YET }</span> },
        (false, ..) => Html::default(),
    };
    html! {
        <td class="values" data-of={describe::key(values.key)} data-state={values.state.words().0}>
            if Some(values.key) != chosen { <span class="more">{ texts::stores_instead(describe::key(values.key)) }</span> }
            { first(&values.stored, VALUES, value) }{ note }
        </td>
    }
}

/// How a replica's value differs from the newest, if it does.
pub(super) fn difference(run: &Run, state: State) -> Option<Html> {
    let (sign, says) = state.words().1?;
    let says = if state == State::Doomed { run.discard_label() } else { says };
    Some(html! { <span class="differs"><span aria-hidden="true">{ sign }{ " " }</span>{ says }</span> })
}

fn log(run: &Run, log: &logs::Row, first: u64) -> Html {
    let entry = |index: u64, entry: &Entry| {
        let state = match (entry.is_doomed, entry.is_committed) {
            (true, _) => run.discard_label(),
            (false, true) => texts::COMMITTED,
            (false, false) => texts::NOT_COMMITTED,
        };
        let term = entry.term.map(|term| format!("{}, ", run.describe_term(term))).unwrap_or_default();
        let acknowledged = if entry.is_acknowledged { texts::AND_ACKNOWLEDGED } else { "" };
        let says = texts::log_entry(index, &entry.text, term, state, acknowledged);
        let class = classes!(
            "entry",
            term_hue(entry.term),
            entry.is_committed.then_some("committed"),
            entry.is_doomed.then_some("doomed")
        );
        let sign = if entry.is_doomed {
            " ✕"
        } else if entry.is_acknowledged {
            " ✓"
        } else {
            ""
        };
        html! {
            <li key={index} {class} title={says.clone()} aria-label={says}>
                <b aria-hidden="true">if entry.term.is_some() { <span>{ run.term_word() }{ " " }</span> }{ entry.term }{ sign }</b><span aria-hidden="true">{ entry.text.replace(" = ", "=") }</span>
            </li>
        }
    };
    let slot = |(index, slot): (u64, &Slot)| match slot {
        Slot::Entry(one) => entry(index, one),
        Slot::InSnapshot => {
            html! { <li key={index} class="compacted" title={texts::IN_A_SNAPSHOT} aria-label={texts::IN_A_SNAPSHOT}></li> }
        }
        Slot::Empty => html! { <li key={index} aria-hidden="true"></li> },
    };
    html! {
        <>
            <td class="commit">{ log.committed }</td>
            <td class="entries">
                if log.end < first {
                    <span class="more">{ if log.end == 0 { texts::LOG_IS_EMPTY.to_owned() } else { texts::log_ends_at(log.end) } }</span>
                } else {
                    <ol>{ for (first..).zip(&log.slots).map(slot) }</ol>
                }
            </td>
        </>
    }
}

/// How to read the table. A presentation shows only [`log_legend`] or the sentence about timers.
pub(super) fn legend(run: &Run, overview: &Overview) -> Html {
    let log =
        overview.log.iter().map(|window| format!("{} {}", log_legend(run, overview), window.commit_rule));
    let timers = overview.has_elections().then(|| texts::TIMER_LEGEND.to_owned());
    let shards = overview.key.and_then(|key| Some((key, shard_of(run, key)?)));
    let shards = shards.map(|(key, shard)| texts::shard_legend(describe::key(key), shard));
    let own = overview.versions.iter().chain(&overview.columns).map(|column| column.meaning.to_owned());
    let sentences: Vec<String> = log.chain(timers).chain(shards).chain(own).collect();
    linked(&sentences.join(" "))
}

pub(crate) fn log_legend(run: &Run, overview: &Overview) -> String {
    let has_terms = overview.rows.iter().any(|row| row.term.is_some());
    let mut legend =
        if has_terms { texts::log_legend(run.term_word()) } else { texts::LOG_LEGEND_NO_TERMS.to_owned() };
    if overview.log.as_ref().is_some_and(|window| window.has_acknowledgements) {
        legend += texts::ACKNOWLEDGED_LEGEND;
    }
    if overview.has_slot(|slot| matches!(slot, Slot::Entry(Entry { is_doomed: true, .. }))) {
        legend += &texts::doomed_legend(run.discard_label());
    }
    if overview.has_slot(|slot| *slot == Slot::InSnapshot) {
        legend += texts::SNAPSHOT_LEGEND;
    }
    legend
}
