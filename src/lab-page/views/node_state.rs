//! A node's internal state, as its protocol describes it, with its messages in flight and recent events. Nothing here is
//! specific to a protocol.

use netsplit_lab::map::messages::LISTED;
use netsplit_lab::page::announcer::describe_state;
use netsplit_lab::views::selected_write;
use netsplit_sim::frame::{EntryView, FlightFrame, KeyView, LogView, NodeFrame, Status, TableView};
use netsplit_sim::trace::EventKind;

use super::texts;
use crate::browser::platform::element_id;
use crate::views::inspector::Inspector;
use crate::widgets::buttons::moment;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::prelude::*;
use crate::widgets::select::all_or_one;

pub(crate) const PANEL: PanelView = PanelView::new::<NodeState>(Panel::NODE_STATE, texts::INSIDE_TAB);

const MOST: usize = 12;
/// The maximum number of log entries shown here. The replicas view shows them all.
const ENTRIES: usize = 48;
const HAPPENED: usize = 16;

#[component]
fn NodeState(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let frame = &lab.shown_run().frame;
    // From one node's viewpoint, the other nodes and the messages are hidden.
    let viewpoint = lab.shown_run().viewpoint;
    let node = viewpoint.or(lab.shown_run().inspected).and_then(|node| frame.nodes.get(node.index()));
    let chosen = node.map(|node| node.id);
    let (listed, more) = lab.shown_run().listed(frame.nodes.iter().map(|node| node.id));
    let choose = handle.enter(|lab, side, node| lab.inspect_node(side, node.parse().ok().map(NodeId)));
    html! {
        <>
        <Inspector handle={handle.clone()} />
        <div class="inside">
            { all_or_one(["inside-of", "inside-of", texts::SHOW, texts::WHOLE_CLUSTER], &lab.shown_run().names.nodes, chosen.map(|node| node.0), choose) }
            if let Some(node) = node { { replica(lab, node, handle) } } else {
                <ul class="roles">{ for listed.iter().map(|node| role(lab, &frame.nodes[node.index()], handle)) }</ul>
                { for more.map(|more| html! { <p class="small">{ more }</p> }) }
                if let Some(why) = frame.leaderless { <p class="small">{ describe::leaderless(why, &lab.shown_run().names) }</p> }
            }
            { messages(lab, chosen, handle) }
            { events(lab, chosen, handle) }
        </div>
        </>
    }
}

fn role(lab: &Lab, node: &NodeFrame, handle: &Handle) -> Html {
    let id = node.id;
    html! {
        <li><button type="button" class="text" onclick={handle.press(move |lab, side| lab.inspect_node(side, Some(id)))}>
            <b>{ lab.shown_run().names.node(id).to_owned() }</b>{ " " }{ crown(node) }{ describe_state(node) }
            if let Some(term) = node.replica.term { <span class="unit">{ format!(" · {}", lab.shown_run().describe_term(term)) }</span> }
        </button></li>
    }
}

fn crown(node: &NodeFrame) -> Html {
    let leads = node.replica.leads && node.status != Status::Down;
    if leads { icon(Icon::CROWN) } else { Html::default() }
}

fn replica(lab: &Lab, node: &NodeFrame, handle: &Handle) -> Html {
    let inspection = lab.shown_run().session.inspect(node.id);
    let state = describe_state(node);
    // The term is shown already.
    let badge = |name: &str, value: &str| {
        matches!(name, "term" | "epoch") && node.replica.term.is_some_and(|term| term.to_string() == value)
    };
    let fields = inspection.fields.iter().filter(|(name, value)| !badge(name, value));
    let fields = fields.map(|(name, value)| (*name, value.clone()));
    let clock = (node.clock_ahead_ns != 0 || node.clock_drift_ppm != 0)
        .then(|| ("clock", describe::clock(node.clock_ahead_ns, node.clock_drift_ppm)));
    html! {
        <>
            <p class="who" data-role={state.clone()}>
                { crown(node) }<b>{ lab.shown_run().names.node(node.id).to_owned() }</b>{ texts::IS }{ state }
                if let Some(term) = node.replica.term { <span class="term">{ lab.shown_run().describe_term(term) }</span> }
            </p>
            if node.status == Status::Down { <p class="small">{ texts::DISK_OF_DOWN }</p> }
            <dl class="fields">
                { for fields.chain(clock).map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }
            </dl>
            if lab.page().is_open(Panel::REPLICAS) { <p class="small">{ texts::DATA_IS_BELOW }</p> } else {
                { keys(lab, node, handle) }
                { for inspection.log.iter().map(|view| log(lab, view, handle)) }
            }
            { for inspection.tables.iter().map(table) }
        </>
    }
}

fn keys(lab: &Lab, node: &NodeFrame, handle: &Handle) -> Html {
    let held = &node.replica.keys;
    let keys: Vec<&[KeyView]> = held.chunk_by(|one, next| one.key == next.key).collect();
    let points_here = held.iter().any(|held| lab.shown_run().pointed_write == Some(held.op));
    let explanation =
        if points_here { selected_write::explain(lab.shown_run(), lab.page()) } else { Vec::new() };
    html! {
        <>
            <h3>{ texts::ITS_DATA }</h3>
            if keys.is_empty() { <p class="nothing">{ texts::NOTHING_WRITTEN }</p> }
            <dl class="copy-of">{ for keys.iter().take(MOST).map(|values| key(lab, values, handle)) }</dl>
            if keys.len() > MOST { <p class="small">{ texts::more_keys(keys.len() - MOST) }</p> }
            <div role="status">{ for explanation.into_iter().map(|text| html! { <p class="told">{ text }</p> }) }</div>
        </>
    }
}

fn key(lab: &Lab, values: &[KeyView], handle: &Handle) -> Html {
    let name = describe::key(values[0].key);
    let chip = |held: &KeyView| {
        let value = describe::stored_value(lab.shown_run().session.cluster().history(), held.key, held.value);
        let op = held.op;
        let chosen = lab.shown_run().pointed_write == Some(op);
        html! {
            <button type="button" class={format!("chip version-{}", lab.shown_run().versions.hue(op))} data-value={value.clone()}
                aria-pressed={chosen.to_string()} title={texts::SHOW_WRITE} onclick={point(op, handle)}>{ value }</button>
        }
    };
    html! {
        <div data-key={name.clone()}>
            <dt>{ name }</dt>
            <dd>
                { for values.iter().take(MOST).map(chip) }
                if values.len() > MOST { <span class="small">{ texts::and_more(values.len() - MOST) }</span> }
            </dd>
        </div>
    }
}

fn point(op: OpId, handle: &Handle) -> Callback<MouseEvent> {
    handle.press(move |lab, side| {
        selected_write::toggle(&mut lab.workspace.runs[side], op, &mut lab.workspace.out);
    })
}

fn log(lab: &Lab, view: &LogView, handle: &Handle) -> Html {
    let lit = selected_write::highlighted(lab.shown_run(), lab.page());
    let entries = &view.entries[view.entries.len().saturating_sub(ENTRIES)..];
    let mut cells: Vec<Html> = entries.iter().map(|entry| cell(lab, view, entry, &lit, handle)).collect();
    // The index after the last entry, in case a mark points there.
    let next = view.entries.last().map_or(view.compacted, |entry| entry.index) + 1;
    if view.marks.iter().any(|(_, index)| *index == next) {
        let index = html! { <span class="index">{ next.to_string() }</span> };
        cells.push(html! {
            <li><span class="cell free">{ index }<span class="says"></span><span class="unseen"></span></span>{ marks(view, next) }</li>
        });
    }
    let is_shown = |index: u64| index == next || entries.iter().any(|entry| entry.index == index);
    let elsewhere = view.marks.iter().filter(|(_, index)| !is_shown(*index));
    let elsewhere: Vec<String> = elsewhere.map(|(name, index)| format!("{name}: {index}")).collect();
    let latest = cells.split_off(cells.len().saturating_sub(MOST));
    let earlier = units::count(cells.len() as u64, "entry");
    html! {
        <>
            <h3>{ texts::ITS_LOG }</h3>
            <p class="small">
                if view.compacted > 0 { { texts::in_snapshot(view.compacted) } }
                { texts::log_reaches(view.committed, view.applied) }
            </p>
            if !cells.is_empty() { <details><summary>{ texts::earlier(earlier) }</summary><ol class="log">{ for cells }</ol></details> }
            <ol class="log">{ for latest.iter().cloned() }</ol>
            if !elsewhere.is_empty() { <p class="small">{ elsewhere.join(" · ") }</p> }
            if !latest.is_empty() { <p class="small">{ texts::LOG_SIGNS }</p> }
        </>
    }
}

fn cell(lab: &Lab, view: &LogView, entry: &EntryView, lit: &[OpId], handle: &Handle) -> Html {
    let (committed, applied) = (entry.index <= view.committed, entry.index <= view.applied);
    let class = classes!(
        "cell",
        entry.op.map(|op| format!("version-{}", lab.shown_run().versions.hue(op))),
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
        <div class="own-table" role="group" aria-label={table.title}>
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

fn messages(lab: &Lab, of: Option<NodeId>, handle: &Handle) -> Html {
    let flights = lab.shown_run().messages_of(of);
    let message = |(place, flight): (usize, &&FlightFrame)| {
        // The copies of a duplicated message have the same id, but keys and element ids have to be unique.
        let copy = flights[..place].iter().filter(|earlier| earlier.message == flight.message).count();
        let target = Target::Message(flight.message);
        let (carried, arrival) = (lab.shown_run().carried(flight), lab.shown_run().arrival(flight));
        html! {
            <li key={format!("{}-{copy}", flight.message.0)}>
                <button type="button" id={(copy == 0).then(|| element_id(target))} data-message={flight.message.0.to_string()}
                    data-held={flight.held.is_some().to_string()} aria-haspopup="dialog"
                    onclick={handle.press(move |lab, side| lab.maps[side].open_menu(&mut lab.workspace, target))}>
                    <span><b>{ lab.shown_run().describe_message(flight) }</b><i>{
                        if carried.is_empty() { arrival } else { format!("{carried} · {arrival}") }
                    }</i></span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <h3>{ texts::ON_THEIR_WAY }</h3>
            if flights.is_empty() { <p class="nothing">{ texts::NO_MESSAGES }</p> }
            <ul class="messages">{ for flights.iter().take(LISTED).enumerate().map(message) }</ul>
            if flights.len() > LISTED { <p class="small">{ texts::and_more(flights.len() - LISTED) }</p> }
        </>
    }
}

fn events(lab: &Lab, of: Option<NodeId>, handle: &Handle) -> Html {
    let cluster = lab.shown_run().session.cluster();
    let mine = |kind: EventKind| match (kind, of) {
        (EventKind::Noted { node, .. }, Some(of)) => node == of,
        _ => true,
    };
    let latest = lab.shown_run().markers.latest(cluster.trace());
    let latest: Vec<_> = latest
        .filter(|(_, event)| mine(event.kind) && lab.shown_run().is_visible(event))
        .take(HAPPENED)
        .collect();
    html! {
        <>
            <h3>{ texts::WHAT_HAPPENED }</h3>
            if latest.is_empty() { <p class="nothing">{ texts::NOTHING_HAPPENED }</p> }
            <ol class="happened" data-happened={latest.len().to_string()}>
                { for latest.iter().map(|(id, event)| {
                    let words = describe::event(*id, cluster, lab.shown_run().session.about(), &lab.shown_run().names);
                    html! { <li>{ moment(event.at, words, handle) }</li> }
                }) }
            </ol>
        </>
    }
}
