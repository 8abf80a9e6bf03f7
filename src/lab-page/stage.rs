//! The stage: links below, the canvas of messages, endpoints above. One unit is one CSS pixel.

use std::rc::Rc;

use netsplit_lab::crowd::SMALL_RADIUS;
use netsplit_lab::flights::{Shape, outline};
use netsplit_lab::geometry::Point;
use netsplit_lab::shards::ShardCopy;
use netsplit_lab::stage::{
    BLOCK, BLOCKS_IN_ROW, CLIENT_RADIUS, ClientMark, Cut, LinkMark, MoveMark, NODE_RADIUS, NodeMark, Stage,
};
use netsplit_sim::frame::Status;
use netsplit_sim::trace::{REQUEST, RESPONSE};

use crate::fields::{options, press};
use crate::icons::{Icon, icon};
use crate::map::{ground, plate};
use crate::pinch::ZOOM;
use crate::platform::element_id;
use crate::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    pub(crate) stage: Rc<Stage>,
    pub(crate) live: Live,
    pub(crate) canvas: NodeRef,
    pub(crate) ground: NodeRef,
    /// In front of every id: the second stage of a comparison needs its own.
    #[prop_or_default]
    pub(crate) prefix: &'static str,
    /// In a comparison: which run this is.
    #[prop_or_default]
    pub(crate) title: AttrValue,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn StageView(props: &StageProps) -> Html {
    let (size, live) = (props.stage.size, &props.live);
    // Newcomers zoom with two fingers or the wheel. The button to undo that appears when it is needed.
    let (calm, fitted) = live.look(|lab| (lab.is_calm(), lab.run().ground.fitted));
    let view_box = format!("0 0 {:.0} {:.0}", size.width, size.height);
    let fit = live.press(Lab::fit);
    let middle = Point::new(size.width / 2.0, size.height / 2.0);
    let closer = live.press(move |lab| lab.zoom(middle, ZOOM));
    let further = live.press(move |lab| lab.zoom(middle, 1.0 / ZOOM));
    let prefix = props.prefix;
    html! {
        <section class="stage-frame" aria-label={if props.title.is_empty() { AttrValue::from(texts::THE_CLUSTER) } else { props.title.clone() }}>
            if !props.title.is_empty() { <h2 class="stage-title">{ props.title.clone() }</h2> }
            <LegendRow live={live.clone()} />
            <div class="stage" id={format!("{prefix}stage")} ref={props.ground.clone()} role="group" tabindex="-1"
                aria-label={texts::STAGE}>
                <svg class="layer ground" viewBox={view_box.clone()} aria-hidden="true">{ ground(&props.stage) }</svg>
                <svg class="layer links" viewBox={view_box.clone()} role="group" aria-label={texts::LINKS}>
                    { ways(&props.stage, prefix) }
                    if let Some((from, to)) = props.stage.swipe {
                        <line class="swipe" x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
                    }
                </svg>
                <canvas class="layer" ref={props.canvas.clone()} aria-hidden="true"></canvas>
                <svg class="layer sites" viewBox={view_box} role="group" aria-label={texts::NODES_AND_CLIENTS}>
                    { endpoints(&props.stage, prefix, Some(live)) }
                </svg>
                if let Some(site) = &props.stage.inside {
                    <p class="way-out">{ press("to-the-map", texts::TO_THE_MAP, live.press(|lab| lab.go_inside(None))) }{ texts::inside(site) }</p>
                }
                if !props.stage.leaderless.is_empty() { <p class="leaderless">{ props.stage.leaderless.clone() }</p> }
                if !calm {
                <button type="button" class="quiet closer" data-control="closer" title={texts::ZOOM_IN_WITH_KEY}
                    aria-label={texts::ZOOM_IN} onclick={closer}>{ icon(Icon::CLOSER) }</button>
                <button type="button" class="quiet further" data-control="further" title={texts::ZOOM_OUT_WITH_KEY}
                    aria-label={texts::ZOOM_OUT} onclick={further}>{ icon(Icon::FURTHER) }</button>
                }
                if !calm || !fitted {
                <button type="button" class="quiet fit" data-control="fit" title={texts::SHOW_EVERYTHING}
                    aria-label={texts::SHOW_EVERYTHING} onclick={fit}>{ icon(Icon::FIT) }</button>
                }
                { props.children.clone() }
            </div>
        </section>
    }
}

/// What is drawn below the messages.
pub(crate) fn ways(stage: &Stage, prefix: &str) -> Html {
    html! {
        <>
            // Both stages of a comparison use these.
            if prefix.is_empty() {
                <defs>
                    <marker id="one-way" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="7"
                        markerHeight="7" orient="auto-start-reverse">
                        <path d="M0 0 10 5 0 10z" class="arrow" />
                    </marker>
                    <marker id="moving" viewBox="0 0 10 10" refX="7" refY="5" markerWidth="3" markerHeight="3" orient="auto">
                        <path d="M0 0 10 5 0 10z" class="move-head" />
                    </marker>
                    <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                        <path d="M0 0v7" class="hatch" />
                    </pattern>
                </defs>
            }
            { for stage.links.iter().filter(|mark| mark.is_cable).map(|mark| link(mark, prefix)) }
            { for stage.plates.iter().map(|one| plate(one, prefix)) }
            { for stage.links.iter().filter(|mark| !mark.is_cable).map(|mark| link(mark, prefix)) }
            { for stage.moves.iter().map(moving) }
        </>
    }
}

/// What is drawn above the messages. A saved picture has no menu buttons, so it passes no `live`.
pub(crate) fn endpoints(stage: &Stage, prefix: &str, live: Option<&Live>) -> Html {
    html! {
        <>
            { for stage.links.iter().filter_map(|mark| link_label(mark, live)) }
            { for stage.clients.iter().map(|mark| client(mark, stage.has_people, prefix, live)) }
            { for stage.nodes.iter().map(|mark| node(mark, stage, prefix, live)) }
            // A map of the world has no scale that is right everywhere.
            if stage.plates.is_empty() || stage.inside.is_some() { { scale(stage) } }
        </>
    }
}

pub(crate) fn px(value: f64) -> String {
    format!("{value:.1}")
}

fn link(mark: &LinkMark, prefix: &str) -> Html {
    let id = prefix.to_owned() + &element_id(Target::Link(mark.a, mark.b));
    let cut = mark.cut != Cut::No;
    let class = classes!(
        "link",
        mark.b.client().map(|_| "home"),
        cut.then_some("cut"),
        mark.is_cable.then_some("cable"),
        mark.frayed.then_some("frayed"),
        matches!(mark.cut, Cut::Forward | Cut::Back).then_some("half"),
        mark.lit.then_some("lit"),
    );
    let (x1, y1, x2, y2) = (px(mark.from.x), px(mark.from.y), px(mark.to.x), px(mark.to.y));
    // A one-way cut has an arrow head where messages still arrive.
    let start = (mark.cut == Cut::Forward).then_some("url(#one-way)");
    let end = (mark.cut == Cut::Back).then_some("url(#one-way)");
    html! {
        <g key={mark.id.clone()} {class} {id} data-link={mark.id.clone()} role="button"
            tabindex={if mark.tab_stop { "0" } else { "-1" }} aria-label={mark.spoken.clone()}
            aria-pressed={cut.to_string()}>
            <line class="reach" x1={x1.clone()} y1={y1.clone()} x2={x2.clone()} y2={y2.clone()} />
            <line class="wire" {x1} {y1} {x2} {y2} marker-start={start} marker-end={end} />
        </g>
    }
}

/// The label of a cable opens it. The keyboard has the menu of the cable itself for that.
fn link_label(mark: &LinkMark, live: Option<&Live>) -> Option<Html> {
    let (at, text) = mark.label.as_ref()?;
    let class = classes!(
        "link-label",
        (mark.cut != Cut::No || mark.frayed).then_some("cut"),
        mark.lit.then_some("lit")
    );
    let target = Target::Link(mark.a, mark.b);
    let onclick = live.filter(|_| mark.is_cable).map(|live| live.press(move |lab| lab.open_menu(target)));
    let opens = onclick.is_some().then(|| mark.id.clone());
    Some(html! {
        <text key={format!("label-{}", mark.id)} {class} x={px(at.x)} y={px(at.y + 4.0)} aria-hidden="true" data-menu={opens} {onclick}>
            { text.clone() }
        </text>
    })
}

/// A name that reaches beyond its shape needs paper behind it.
fn name_class(name: &str, room: usize) -> &'static str {
    if name.len() > room { "name long" } else { "name" }
}

fn hue_class(hue: Option<u8>) -> String {
    hue.map_or_else(|| "version-none".to_owned(), |hue| format!("version-{hue}"))
}

/// The sign of a shop from the theatre, above its machine, and somebody's head and shoulders.
const AWNING: &str =
    "M-40 -33v-16q0 -4 4 -4h72q4 0 4 4v16a10 7 0 0 1-20 0a10 7 0 0 1-20 0a10 7 0 0 1-20 0a10 7 0 0 1-20 0z";
const PERSON: &str = "M-20 19C-20 3-11 -1 0 -1S20 3 20 19zM0 -20a9 9 0 0 1 0 18a9 9 0 0 1 0 -18z";

const AROUND: f64 = NODE_RADIUS * std::f64::consts::TAU;

/// A node with several values shares its ring between them.
fn share(place: usize, of: usize, hue: u8) -> Html {
    let length = AROUND / of as f64;
    html! {
        <circle class={format!("share version-{hue}")} r={px(NODE_RADIUS)}
            stroke-dasharray={format!("{} {}", px(length), px(AROUND - length))}
            stroke-dashoffset={px(-length * place as f64)} />
    }
}

fn rank(mark: &NodeMark, is_shop: bool) -> Html {
    let term = mark.term.clone();
    if !mark.leads && term.is_none() {
        return html! {};
    }
    let crown = term.as_ref().map_or(-9.0, |term| -14.0 - 3.0 * term.len() as f64);
    html! {
        <g class="rank" transform={format!("translate(0 {})", px(-NODE_RADIUS - if is_shop { 46.0 } else { 20.0 }))}>
            if mark.leads {
                <path class="crown" transform={format!("translate({} 0)", px(crown))} d="M0 14V3l5 4.5L9 0l4 7.5L18 3v11z" />
            }
            if let Some(term) = term { <text y="12" x={if mark.leads { "12" } else { "0" }}>{ term }</text> }
        </g>
    }
}

/// In a crowd it is a disc without words.
fn node(mark: &NodeMark, stage: &Stage, prefix: &str, live: Option<&Live>) -> Html {
    let crowded = stage.crowded;
    let several = mark.hues.len() > 1 && !crowded;
    let class = classes!(
        "site",
        "node",
        crowded.then_some("disc"),
        hue_class(mark.endpoint.side.or(mark.hues.first().copied())),
        mark.leads.then_some("leads"),
        mark.endpoint.selected.then_some("selected"),
        mark.endpoint.moving.then_some("moving"),
        mark.standing_by.then_some("standing-by"),
        mark.lit.then_some("lit"),
        match mark.status {
            Status::Up => None,
            Status::Down => Some("down"),
            Status::Paused => Some("paused"),
        },
    );
    let id = prefix.to_owned() + &element_id(Target::Endpoint(mark.node.into()));
    let at = format!("translate({} {})", px(mark.endpoint.at.x), px(mark.endpoint.at.y));
    let wide = if crowded { SMALL_RADIUS } else { NODE_RADIUS };
    // Neighbours on a plate stand close.
    let squeezed = (stage.map.is_some() && badge(mark).len() > 11).then_some("62");
    let radius = px(wide);
    html! {
        <g key={id.clone()} {class} transform={at}>
            <g {id} data-node={mark.endpoint.name.clone()} role="button"
                data-leads={mark.leads.to_string()} data-values={mark.hues.len().to_string()}
                data-blocks={(!mark.blocks.is_empty()).then(|| labels(mark))} data-standing-by={mark.standing_by.then_some("true")} data-lit={mark.lit.then_some("true")}
                tabindex={if mark.endpoint.tab_stop { "0" } else { "-1" }} aria-label={mark.endpoint.spoken.clone()}
                aria-pressed={mark.endpoint.selected.to_string()}>
                <circle class="halo" r={px(wide + 7.0)} />
                <circle class="body" r={radius.clone()} />
                if several { { for mark.hues.iter().enumerate().map(|(place, hue)| share(place, mark.hues.len(), *hue)) } }
                <circle class="rim" r={px(wide + 2.9)} />
                if mark.status == Status::Down { <circle class="hatched" r={radius} /> }
                if mark.status == Status::Paused && !crowded { <path class="pause-bars" d="M-4.5 14v9M4.5 14v9" /> }
            </g>
            // The label says all this already; a screen reader need not read it twice.
            if !crowded {
                <g aria-hidden="true">
                    if stage.has_shops {
                        <path class="awning" d={AWNING} />
                        <text class="sign" y="-37">{ mark.endpoint.name.clone() }</text>
                        <text class="name" y="-3">{ mark.key.clone() }</text>
                        <text class="value" y="12">{ mark.value.clone() }</text>
                    } else {
                        <text class={name_class(&mark.endpoint.name, 6)} y="-5">{ mark.endpoint.name.clone() }</text>
                        { value(mark) }
                    }
                    { rank(mark, stage.has_shops) }
                    <text class="badge" y={px(NODE_RADIUS + 17.0)} textLength={squeezed} lengthAdjust={squeezed.and(Some("spacingAndGlyphs"))}>{ badge(mark) }</text>
                    { blocks(mark) }
                </g>
            }
            if let Some(live) = live.filter(|_| mark.endpoint.selected && !mark.endpoint.moving) {
                { menu_button(Target::Endpoint(mark.node.into()), &mark.endpoint.name, wide, live) }
            }
        </g>
    }
}

fn value(mark: &NodeMark) -> Html {
    let length = mark.value.chars().count() + mark.key.as_ref().map_or(0, |key| key.chars().count());
    html! {
        <text class={classes!("value", (length > 5).then_some("small"))} y="12">
            { for mark.key.iter().map(|key| html! { <tspan class="key">{ key.clone() }{ "\u{2009}" }</tspan> }) }{ mark.value.clone() }
        </text>
    }
}

fn labels(mark: &NodeMark) -> String {
    let labels: Vec<&str> = mark.blocks.iter().map(|block| block.label.as_str()).collect();
    labels.join(" ")
}

fn blocks(mark: &NodeMark) -> Html {
    let top = if badge(mark).is_empty() { NODE_RADIUS + 7.0 } else { NODE_RADIUS + 23.0 };
    let (wide, high) = BLOCK;
    let block = |(place, block): (usize, &ShardCopy)| {
        let row = place / BLOCKS_IN_ROW;
        let in_row = (mark.blocks.len() - row * BLOCKS_IN_ROW).min(BLOCKS_IN_ROW);
        let x = ((place % BLOCKS_IN_ROW) as f64 - in_row as f64 / 2.0) * wide + 1.0;
        let y = top + row as f64 * high;
        let class =
            classes!("stage-block", block.state, block.lit.then_some("lit"), block.leads.then_some("leads"));
        let share = block.share.unwrap_or_default();
        html! {
            <g {class} transform={format!("translate({} {})", px(x), px(y))}>
                <rect class="area" width={px(wide - 2.0)} height={px(high - 2.0)} rx="2" />
                if share > 0.0 { <rect class="come" y={px((high - 2.0) * (1.0 - share))} width={px(wide - 2.0)} height={px((high - 2.0) * share)} /> }
                <text x={px(wide / 2.0 - 1.0)} y="11">{ block.label.clone() }</text>
            </g>
        }
    };
    let rows = mark.blocks.len().div_ceil(BLOCKS_IN_ROW);
    html! {
        <>
            { for mark.blocks.iter().enumerate().map(block) }
            if mark.more_blocks > 0 {
                <text class="badge" y={px(top + rows as f64 * high + 9.0)}>{ texts::and_more(mark.more_blocks) }</text>
            }
        </>
    }
}

fn moving(mark: &MoveMark) -> Html {
    html! {
        <line key={format!("move-{}", mark.id)} class="move-arrow" data-moving={mark.id.clone()} marker-end="url(#moving)"
            x1={px(mark.from.x)} y1={px(mark.from.y)} x2={px(mark.to.x)} y2={px(mark.to.y)} />
    }
}

fn badge(mark: &NodeMark) -> String {
    let queue = if mark.queue > 1 { texts::queued(mark.queue) } else { String::new() };
    let between = if mark.badge.is_empty() || queue.is_empty() { "" } else { " · " };
    format!("{}{between}{queue}", mark.badge)
}

fn client(mark: &ClientMark, is_person: bool, prefix: &str, live: Option<&Live>) -> Html {
    let class = classes!(
        "site",
        "client",
        hue_class(mark.endpoint.side.or(mark.hue)),
        mark.endpoint.selected.then_some("selected"),
        mark.endpoint.moving.then_some("moving"),
        mark.waiting.then_some("waiting"),
        mark.failed.then_some("failed"),
    );
    let id = prefix.to_owned() + &element_id(Target::Endpoint(mark.client.into()));
    let at = format!("translate({} {})", px(mark.endpoint.at.x), px(mark.endpoint.at.y));
    let r = CLIENT_RADIUS;
    let o = r + 3.2;
    let [body, rim] = if is_person {
        [PERSON.to_owned(), PERSON.to_owned()]
    } else {
        [format!("M0 {}L{r} 0 0 {r} {} 0z", -r, -r), format!("M0 {}L{o} 0 0 {o} {} 0z", -o, -o)]
    };
    html! {
        <g key={id.clone()} {class} transform={at}>
            <g {id} data-client={mark.endpoint.name.clone()} role="button"
                tabindex={if mark.endpoint.tab_stop { "0" } else { "-1" }} aria-label={mark.endpoint.spoken.clone()}
                aria-pressed={mark.endpoint.selected.to_string()}>
                <circle class="halo" r={px(r + 5.0)} />
                <path class="body" d={body} />
                <path class="rim" d={rim} />
            </g>
            <g aria-hidden="true">
                <text class={name_class(&mark.endpoint.name, 4)} y={if is_person { "13" } else { "5" }}>{ mark.endpoint.name.clone() }</text>
                <text class="badge" y={px(r + 14.0)}>{ mark.saw.clone() }</text>
            </g>
            if let Some(live) = live.filter(|_| mark.endpoint.selected && !mark.endpoint.moving) {
                { menu_button(Target::Endpoint(mark.client.into()), &mark.endpoint.name, r, live) }
            }
        </g>
    }
}

fn menu_button(target: Target, name: &str, radius: f64, live: &Live) -> Html {
    let (onclick, onkeydown) = live.press_or_push(move |lab| lab.open_menu(target));
    html! {
        <g class="menu-button" role="button" tabindex="0" data-menu={name.to_owned()}
            aria-label={texts::menu_of(name)} aria-haspopup="dialog" {onclick} {onkeydown}
            transform={format!("translate({} {})", px(radius + 16.0), px(1.0 - radius))}>
            <circle r="22" class="reach" />
            <circle r="12" class="disc" />
            <path d="M-5 0h.01M0 0h.01M5 0h.01" />
        </g>
    }
}

fn scale(stage: &Stage) -> Html {
    let (length, text) = &stage.scale;
    let y = stage.size.height - 18.0;
    let path = format!("M16 {}v6h{}v-6", px(y - 6.0), px(*length));
    html! {
        <g class="scale" aria-label={texts::scale(text)} role="img">
            <path d={path} />
            <text x={px(22.0 + length)} y={px(y + 4.0)}>{ text.clone() }</text>
        </g>
    }
}

#[component]
fn LegendRow(LiveProps { live }: &LiveProps) -> Html {
    let (calm, keys, watched, kinds) = live.look(|lab| {
        (
            lab.is_calm(),
            lab.run().session.scenario().keys,
            lab.shown().watched.0,
            lab.run().session.about().messages.clone(),
        )
    });
    // Both stages show the same key.
    let choose = live.to(To::Page).enter(|lab, key| lab.watch(Key(key.parse().unwrap_or(0))));
    let kinds = kinds.iter().enumerate().map(|(label, kind)| (label as u8, kind.name, kind.summary));
    let kinds = [REQUEST, RESPONSE]
        .into_iter()
        .zip(texts::REQUEST_AND_ANSWER)
        .map(|(label, (name, meaning))| (label, name, meaning))
        .chain(kinds);
    html! {
        <div class="legend">
            if !calm {
                <span class="watched">
                    { texts::COLOUR_OF }
                    if keys > 1 {
                        <select data-control="watched" aria-label={texts::KEY_SHOWN} onchange={choose}>
                            { options((0..keys).map(|key| (key.to_string(), words::key(Key(key)))), &watched.to_string()) }
                        </select>
                    } else {
                        <b>{ "k1" }</b>
                    }
                </span>
            }
            // It opens over the stage, so that nothing moves.
            <details class="kinds">
                <summary>{ texts::LEGEND }</summary>
                <dl tabindex="0">
                    { for texts::MARKS.iter().map(|(mark, meaning)| html! {
                        <div><dt><span>{ *mark }</span></dt><dd>{ *meaning }</dd></div>
                    }) }
                    { for kinds.map(|(label, name, meaning)| html! {
                        <div><dt>{ glyph(label) }<span>{ name }</span></dt><dd>{ meaning }</dd></div>
                    }) }
                </dl>
            </details>
        </div>
    }
}

pub(crate) fn glyph(label: u8) -> Html {
    let path = match Shape::of(label) {
        Shape::Arrow => "M14 8 4 13V3z",
        Shape::Disc => "M8 3a5 5 0 1 0 .01 0z",
        Shape::Square => "M3 3h10v10H3z",
        Shape::Diamond => "M8 1l7 7-7 7-7-7z",
        Shape::Hexagon => "M14 8l-3 5.2H5L2 8l3-5.2h6z",
        Shape::Bar => "M5 1.5h6v13H5z",
        Shape::Triangle => "M8 1.5l6 10.5H2z",
        Shape::Star => "M8 .5l2.2 5.3 5.3 2.2-5.3 2.2L8 15.5l-2.2-5.3L.5 8l5.3-2.2z",
        Shape::Pennant => "M2 3h12l-4 5 4 5H2z",
        Shape::Plus => "M5.6 1.5h4.8v4.1h4.1v4.8h-4.1v4.1H5.6v-4.1H1.5V5.6h4.1z",
    };
    html! {
        <svg viewBox="0 0 16 16" class={format!("glyph kind-{}", outline(label))} aria-hidden="true"><path d={path} /></svg>
    }
}
