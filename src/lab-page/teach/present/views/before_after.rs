//! The views that show a state: logs, votes, keys and the map. From the reveal on, the state at the question stays on screen too.

use netsplit_lab::inspect::views::node_state::Overview;
use netsplit_lab::state::run::Run;
use netsplit_lab::teach::present::list::View;
use netsplit_lab::teach::present::views::{Keys, elections};
use netsplit_logs::Slot;
use netsplit_shards::moves::NodeKeys;
use netsplit_shards::names::COLOURS;
use netsplit_shards_page::{key_rows, ring};

use super::texts;
use crate::inspect::views::node_state::table::{log_legend, table};
use crate::inspect::views::texts::TIMER_LEGEND;
use crate::map::background::ground;
use crate::map::{endpoints, lower_layer};
use crate::state::widgets::prelude::*;

#[component]
pub(super) fn BeforeAfter(HandleProps { handle }: &HandleProps) -> Html {
    let titles = handle.write().side_titles();
    let lab = &*handle.read();
    let (present, sides) = (&lab.teach.present, lab.workspace.runs.sides());
    let has_before = !present.waits() && present.showing().view != View::Keys;
    let before = use_memo((present.entries_shown(), present.asked_at(), sides.len(), has_before), |_| {
        let copy = |side: &Side| has_before.then(|| present.run_at_question(lab.run(*side))).flatten();
        sides.iter().map(copy).collect::<Vec<_>>()
    });
    let view = present.showing().view;
    let section = |(&side, before): (&Side, &Option<Run>)| {
        let (run, before) = (lab.run(side), before.as_ref());
        let content = match view {
            View::Logs => logs(lab, side, before),
            View::Keys => keys(lab, run),
            _ => votes(run, before),
        };
        html! { <section>{ for titles.iter().map(|titles| html! { <h2>{ titles[side as usize].clone() }</h2> }) }{ content }</section> }
    };
    html! { <div class="wall-view" data-view={view.name()}>{ for sides.iter().zip(before.iter()).map(section) }</div> }
}

/// Goes beside the lab's own map, which shows the state after the question.
#[component]
pub(super) fn MapBefore(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let picture =
        use_memo((lab.teach.present.entries_shown(), lab.maps[Side::A].size()), |_| lab.map_at_question());
    let Some(picture) = &*picture else { return Html::default() };
    let states: Vec<&str> = picture.nodes.iter().map(|node| node.endpoint.spoken.as_str()).collect();
    let view_box = format!("0 0 {:.0} {:.0}", picture.size.width, picture.size.height);
    html! {
        <>
            <h2 class="wall-when">{ texts::BEFORE }</h2>
            <div class="stage wall-map-before" role="img" aria-label={states.join(". ")}>
                <svg class="layer" viewBox={view_box} inert=true>{ ground(picture) }{ lower_layer(picture, "before-") }{ endpoints(picture, "before-", None) }</svg>
            </div>
            <h2 class="wall-when">{ texts::AFTER }</h2>
        </>
    }
}

/// Draws the run, and its earlier copy if there is one.
fn states(run: &Run, before: Option<&Run>, draw: impl Fn(&Run) -> Html) -> Html {
    let Some(before) = before else { return draw(run) };
    html! {
        <div class="wall-states">
            <figure data-when="before"><figcaption>{ texts::BEFORE }</figcaption>{ draw(before) }</figure>
            <figure data-when="after"><figcaption>{ texts::AFTER }</figcaption>{ draw(run) }</figure>
        </div>
    }
}

fn votes(run: &Run, before: Option<&Run>) -> Html {
    if !elections(run).has_elections() {
        return texts::HAS_NO_ELECTIONS.into();
    }
    html! { <>{ states(run, before, |run| table(run, &elections(run), None)) }if before.is_none() { <p>{ TIMER_LEGEND }</p> }</> }
}

fn logs(lab: &Lab, side: Side, before: Option<&Run>) -> Html {
    let overview = |run: &Run| lab.teach.present.logs(run, side, lab.workspace.runs.sides().len());
    let (run, now) = (lab.run(side), overview(lab.run(side)));
    if now.log.is_none() {
        return texts::HAS_NO_LOGS.into();
    }
    // Two tables leave no room for the legend, which the class has read by then.
    let legend = if before.is_none() { log_legend(run, &now) } else { String::new() };
    let no_op = if has_no_op(&now) { texts::NO_OP } else { "" };
    html! { <>{ states(run, before, |run| table(run, &overview(run), None)) }<p>{ legend }{ " " }{ no_op }</p></> }
}

fn has_no_op(overview: &Overview) -> bool {
    overview.has_slot(|slot| matches!(slot, Slot::Entry(entry) if entry.text == "no-op"))
}

/// The picture marks where each key came from, so it needs no “before” picture beside it.
fn keys(lab: &Lab, run: &Run) -> Html {
    let Some(Keys { says, ring, nodes }) = lab.teach.present.keys(run, lab.is_comparing()) else {
        return texts::HAS_NO_SHARDS.into();
    };
    let count = |(name, keys): &(String, NodeKeys)| html! { <span class={keys.colour.class()}><b>{ name }</b>{ " " }{ &keys.label }</span> };
    let spoken: Vec<String> = nodes.iter().map(|(name, keys)| format!("{name}: {}", keys.label)).collect();
    html! {
        <>
            if let Some(ring) = ring {
                <svg class="wall-keys" viewBox={format!("0 0 {} {}", ring.width, ring.height)} role="img" aria-label={spoken.join(". ")}>{ ring::view(&ring) }</svg>
                <p class="wall-nodes" aria-hidden="true">{ for nodes.iter().filter(|_| nodes.len() <= COLOURS).map(count) }</p>
            } else {
                { key_rows::view(&nodes, &spoken.join(". ")) }
            }
            <p class="wall-moved">{ says }</p>
        </>
    }
}
