//! The picture of the current stop: its one or two runs, the bar, and the legend.

use netsplit_content::Performer;
use netsplit_content::slider::SliderPlayer;
use netsplit_content::slider::pane::Pane;
use netsplit_content::slider::setup::Side;
use netsplit_diagram_page::watch_size;
use yew::prelude::*;

use super::{Input, percent, shards, texts};
use crate::stage::shapes;
use crate::texts::OPEN_IN_LAB;

/// With more room than this, the servers and their labels are enlarged.
const NATURAL_SIZE: (f64, f64) = (420.0, 200.0);

pub(super) fn view(player: &SliderPlayer, input: &Callback<Input>, lab: Option<fn(&str) -> String>) -> Html {
    let (round, dialogue) = (player.round(), player.dialogue());
    let sides = &round.stops[player.stop()].sides;
    let side = |(index, (side, pane)): (usize, (&Side, &Option<Pane>))| {
        html! {
            <>
                <p class={classes!("sl-side", ["sl-first", "sl-second"][index])}>{ dialogue.scene.sides.get(index).filter(|_| sides.len() > 1).cloned() }</p>
                <Room resized={input.reform(Input::Resized)}>
                    if let Some(pane) = pane { { draw(player, pane) } } else { <p class="sl-missing">{ side.missing.clone() }</p> }
                </Room>
                <p class="sl-note">{ pane.as_ref().map(|_| dialogue.render(&side.note)) }</p>
            </>
        }
    };
    let has_peers = player
        .panes()
        .iter()
        .flatten()
        .any(|pane| pane.session().setup().nodes.len() > 1 && !pane.session().cluster().asks_all());
    html! {
        <div class="sl-view">
            <div class="sl-runs">{ for sides.iter().zip(player.panes()).enumerate().map(side) }</div>
            { bar(player) }
            <p class="sl-legend">
                if round.shards.is_none() {
                    <span class="sl-part-0">{ texts::REQUEST }</span>
                    if has_peers { <span class="sl-part-1">{ texts::BETWEEN_SERVERS }</span> }
                    if player.panes().iter().flatten().any(|pane| pane.session().cluster().totals().dropped > 0) {
                        <span class="sl-dropped">{ texts::DROPPED }</span>
                    }
                }
                <button data-control="pause" onclick={input.reform(|_| Input::Pause)}>{ if player.is_paused() { texts::PLAY } else { texts::PAUSE } }</button>
                if let Some((lab, link)) = lab.zip(player.link()) {
                    <a href={lab(&(link + &player.lab_view()))} aria-label={OPEN_IN_LAB} title={OPEN_IN_LAB}>{ texts::LAB }</a>
                }
            </p>
        </div>
    }
}

fn draw(player: &SliderPlayer, pane: &Pane) -> Html {
    if let Some(picture) = &pane.shards {
        return shards::view(picture, player.size);
    }
    let (width, height) = player.size;
    let scale = (width * player.panes().len() as f64 / NATURAL_SIZE.0).min(height / NATURAL_SIZE.1).max(1.0);
    let picture = pane.servers(player.round(), (width / scale, height / scale));
    let view_box = format!("0 0 {:.1} {:.1}", picture.size.0, picture.size.1);
    html! { <svg class="servers" role="img" aria-label={texts::PICTURE} viewBox={view_box}>{ shapes(&picture) }</svg> }
}

fn bar(player: &SliderPlayer) -> Option<Html> {
    let bar = player.round().bar.as_ref()?;
    let values = |stop| bar.parts.iter().map(move |part| player.value(part, stop).unwrap_or(0.0).max(0.0));
    let longest = (0..player.round().stops.len()).map(|stop| values(stop).sum()).fold(0.0, f64::max);
    let (mut rects, mut labels, mut start) = (Vec::new(), Vec::new(), 0.0);
    for (index, (part, value)) in
        bar.parts.iter().zip(values(player.stop())).enumerate().filter(|_| longest > 0.0)
    {
        let class = format!("sl-part-{}", index.min(2));
        rects.push(html! { <rect class={class.clone()} x={percent(start / longest)} width={percent(value / longest)} height="100%" /> });
        labels.push(html! { <span {class}>{ format!("{} {}", part.name, bar.unit.format(value)) }</span> });
        start += value;
    }
    Some(html! { <div class="sl-bar"><svg aria-hidden="true">{ for rects }</svg><p>{ for labels }</p></div> })
}

#[derive(PartialEq, Properties)]
struct RoomProps {
    resized: Callback<(f64, f64)>,
    children: Html,
}

/// A box that reports its size.
#[component]
fn Room(props: &RoomProps) -> Html {
    let (node, resized) = (use_node_ref(), props.resized.clone());
    use_effect_with(node.clone(), move |node| {
        let watch = node
            .cast()
            .and_then(|element| watch_size(&element, move |size| resized.emit((size.width, size.height))));
        move || drop(watch)
    });
    html! { <div class="sl-room" ref={node}>{ props.children.clone() }</div> }
}
