//! The State panel: all nodes side by side, followed by the details of the selection, every key, the messages in flight and the recent
//! events. Nothing here is specific to a protocol.

mod activity;
mod details;
mod keys;
mod pages;
mod shapes;
pub(crate) mod table;
mod terms;

use netsplit_lab::inspect::views::node_state::{Focus, Group, Overview, census, is_crowded};
use web_sys::Element;

use super::texts;
use crate::inspect::views::inspector::Inspector;
use crate::state::browser::diagram_input::{scale, watch};
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::all_or_one;
use table::Interaction;

pub(crate) const PANEL: PanelView = PanelView::new::<NodeState>(Panel::NODE_STATE, texts::STATE_TAB);

/// The least width of a log entry with a term, and with an epoch, in pixels at the default font size.
const ENTRY_WIDTHS: [f64; 2] = [56.0, 70.0];
/// An entry that shows only a number.
const DENSE_ENTRY: f64 = 36.0;
/// With more nodes than this, a row has one line instead of two.
const ROOMY: usize = 5;
const GROUPS: usize = 5;

#[component]
fn NodeState(HandleProps { handle }: &HandleProps) -> Html {
    let (log_heading, log_width) = (use_node_ref(), use_state_eq(|| 400.0));
    // Opening the panel looks for the run's key afresh.
    use_memo((), |()| handle.look(|lab, side| lab.inspect.views[side].focus = Focus::default()));
    let key = handle.look(|lab, side| {
        lab.workspace
            .chosen_key()
            .unwrap_or_else(|| lab.inspect.views[side].focus.key(&mut lab.workspace.runs[side]))
    });
    let lab = &*handle.read();
    let run = lab.shown_run();
    let is_dense = run.viewpoint.is_none() && run.frame.nodes.len() > ROOMY;
    let entry_width = if is_dense { DENSE_ENTRY } else { ENTRY_WIDTHS[usize::from(run.has_epochs())] };
    let entries = (*log_width / entry_width) as usize;
    let (overview, more) = Overview::for_panel(run, key, entries, lab.shown_views().paging.log_from());
    use_effect_with(overview.log.is_some(), {
        let (heading, width) = (log_heading.clone(), log_width.setter());
        move |_| {
            let measure = move |heading: &Element| width.set(f64::from(heading.client_width()) / scale());
            let watching = heading.cast::<Element>().and_then(|heading| watch(&heading, measure));
            move || drop(watching)
        }
    });
    // From one node's viewpoint, the other nodes and the messages are hidden.
    let node = run.viewpoint.or(run.selected_node()).and_then(|node| run.frame.nodes.get(node.index()));
    let chosen = node.map(|node| node.id);
    let choose = handle.enter(|lab, side, node| lab.inspect_node(side, node.parse().ok().map(NodeId)));
    html! {
        <div class={classes!("node-state", is_dense.then_some("dense"))}>
            if is_crowded(run) {
                <div class="census">
                    { groups(texts::ROLES.to_owned(), &census(run, None)) }
                    { for overview.key.map(|key| groups(texts::replicas_of(describe::key(key)), &census(run, Some(key)))) }
                </div>
            }
            { table::table(run, &overview, Some(Interaction { handle, log_heading: &log_heading })) }
            { for pages::of_logs(lab, &overview, handle) }
            { for more.map(|more| html! { <p class="small">{ more }</p> }) }
            if let Some(why) = run.frame.leaderless.filter(|_| run.viewpoint.is_none()) {
                <p class="leaderless">{ describe::leaderless(why, &run.shown_names) }</p>
            }
            { details::selected_write(lab) }
            <p class="state-legend">{ table::legend(run, &overview) }</p>
            { all_or_one(["inside-of", "inside-of", texts::DETAILS, texts::WHOLE_CLUSTER], &run.shown_names.nodes, chosen.map(|node| node.0), choose) }
            <div class="state-details">
                { for node.map(|node| details::node(lab, node, overview.log.as_ref(), handle)) }
                <Inspector handle={handle.clone()} />
            </div>
            { keys::table(lab, &overview, handle) }
            <div class="state-details">
                { activity::messages(lab, chosen, handle) }
                { activity::events(lab, chosen, handle) }
            </div>
            { terms::list(lab) }
        </div>
    }
}

/// A bar for each group of nodes, as long as its fraction of them all.
fn groups(title: String, groups: &[Group]) -> Html {
    let all: usize = groups.iter().map(|group| group.nodes).sum();
    let group = |group: &Group| {
        html! {
            <li class={group.hue.map(table::hue)}>
                { shapes::bar(group.nodes as f64 / all as f64, None) }<b>{ group.nodes }</b>{ " × " }{ group.label.clone() }
            </li>
        }
    };
    html! {
        <section>
            <h3>{ title }</h3>
            <ul>{ for groups.iter().take(GROUPS).map(group) }</ul>
            if groups.len() > GROUPS { <p class="small">{ texts::and_more(groups.len() - GROUPS) }</p> }
        </section>
    }
}

#[cfg(test)]
mod tests;
