//! The list of meters. An open meter has its strip, and a folded one is a single line.

use netsplit_geometry::css_percent;
use netsplit_lab::results::meters::numbers::Kind;
use netsplit_lab::results::meters::{Meter, MetersView};
use netsplit_lab::results::status::Tone;
use netsplit_lab::state::page::host::Host;
use netsplit_lab::state::page::route::{Embedded, Route};
use netsplit_lab::state::views;

use super::{Form, flag, meter, play_offer, texts};
use crate::results::views::{Column, ViewCode};
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::panel::View;
use crate::state::widgets::prelude::*;

/// Which meters are open.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Open {
    All,
    /// The one that a headline with this tone is about. A click opens another.
    ForHeadline(Tone),
    None,
}

pub(crate) static METERS: ViewCode =
    ViewCode::new(views::Kind::Meters, Column::BelowHeadline { body, buttons: |_, buttons| buttons.row() });

pub(crate) fn body(handle: &Handle, tone: Tone) -> Html {
    in_column(handle, tone, None)
}

/// Puts the meters of the keys that are moving above a view's own content.
pub(crate) fn below_moves(handle: &Handle, content: Html) -> Html {
    html! { <>{ SHARDING.get().map(|code| (code.move_meters)(handle)).unwrap_or_default() }{ content }</> }
}

/// The meters in the result column. `tone` is the headline's. A view's `picture` takes their room, if it fits.
pub(crate) fn in_column(handle: &Handle, tone: Tone, picture: Option<View>) -> Html {
    let shows_meters = handle.read().shows_meters();
    below_moves(handle, if shows_meters { for_host(handle, tone, picture) } else { Html::default() })
}

fn for_host(handle: &Handle, tone: Tone, picture: Option<View>) -> Html {
    let view = handle.write().meters_view();
    let open = {
        let lab = handle.read();
        // A fourth meter and the rows of shards leave no room for all.
        let has_room = view.throughput.is_none() && view.by_shard.is_none();
        match lab.page().route {
            Route::Chapter { .. } => Open::All,
            Route::Embed(_, shown) if shown != Embedded::Meters => Open::None,
            _ if lab.teach.present.is_on() && lab.teach.present.has_bet() => Open::None,
            _ if let Some(picture) = picture.filter(|_| !lab.is_comparing() && view.throughput.is_none()) => {
                drop(lab);
                return below_picture(view, picture(handle), handle);
            }
            _ if has_room && (lab.is_comparing() || matches!(lab.page().hosting.host, Host::Embed)) => {
                Open::All
            }
            _ => Open::ForHeadline(tone),
        }
    };
    draw(view, open, handle)
}

/// The meters are folded away.
fn below_picture(view: MetersView, picture: Html, handle: &Handle) -> Html {
    let counts: Html =
        view.counts.iter().map(|count| html! { <>{ " " }<b>{ count.text.clone() }</b></> }).collect();
    let spoken = spoken(&view.spoken);
    html! {
        <section class="with-values" aria-label={texts::METERS}>
            <div class="key-values">{ picture }</div>
            <details data-control="all-keys">
                <summary>{ texts::ALL_KEYS }{ counts }</summary>
                <div class="meter-list lines">{ meters(MetersView { offers_play: false, ..view }, Open::None, handle) }</div>
            </details>
            { spoken }
        </section>
    }
}

pub(crate) fn draw(mut view: MetersView, open: Open, handle: &Handle) -> Html {
    view.by_shard.take_if(|_| open == Open::None || !handle.read().page().allowed().details);
    let class = classes!(
        "meter-list",
        (open == Open::None).then_some("lines"),
        view.by_shard.is_some().then_some("by-shards"),
        (view.by_shard.is_some() || view.throughput.is_some()).then_some("with-notes"),
        view.by_shard.as_ref().is_some_and(|rows| !rows.is_empty()).then_some("with-rows")
    );
    let spoken = spoken(&view.spoken);
    html! { <section {class} aria-label={texts::METERS}>{ meters(view, open, handle) }{ spoken }</section> }
}

fn spoken(words: &str) -> Html {
    html! { <p class="unseen" aria-live="polite" data-meters-spoken="">{ words }</p> }
}

fn meters(view: MetersView, open: Open, handle: &Handle) -> Html {
    let lab = handle.read();
    let large = match open {
        Open::ForHeadline(tone) => {
            lab.results.meters.large(lab.run(Side::A), &view, tone, lab.maps[Side::A].is_dragging())
        }
        Open::All | Open::None => None,
    };
    let MetersView {
        axis,
        flags,
        moment,
        before,
        meters,
        throughput,
        by_shard,
        counts,
        offers_play,
        missed,
        ..
    } = view;
    let lines: Vec<f64> = flags.iter().map(|flag| flag.x).collect();
    let chosen = lab.teach.guided.meters(&lab.workspace);
    let is_chosen = |one: &Meter| chosen.is_empty() || chosen.iter().any(|name| name == one.kind.words()[0]);
    let shown: Vec<Meter> = throughput.into_iter().chain(meters).filter(is_chosen).collect();
    let first = large.or(shown.first().map(|one| one.kind));
    let play = || html! { if offers_play { { play_offer(handle) } } };
    let draw = |mut one: Meter| {
        let kind = one.kind;
        // The headline already says who is unserved. The other warnings explain their numbers.
        if matches!(kind, Kind::Latency { .. } | Kind::Availability)
            && missed != Some(kind)
            && open != Open::All
        {
            one.headline.warning.clear();
        }
        let by_shard = by_shard.as_ref().filter(|_| kind == Kind::Availability).zip(SHARDING.get());
        let rows = by_shard.map(|(rows, code)| ((code.availability)(rows, &lines, handle), !rows.is_empty()));
        let form = if open == Open::None {
            Form::Folded(Html::default())
        } else if Some(kind) == first {
            let axis = html! {
                <svg class="meter-axis" role="group" aria-label={texts::FLAGS}>
                    <svg y="-2.3em" height="3.1em" overflow="visible">{ for flags.iter().rev().map(flag) }</svg>
                    if let Some((x, title)) = moment { <text x={css_percent(x)} dx="-0.4em" y="0.6em" data-flag={title}>{ title }</text> }
                </svg>
            };
            Form::Open(html! { <>{ axis }{ play() }</> })
        } else if large.is_none() || rows.is_some() {
            Form::Open(Html::default())
        } else {
            let onclick =
                handle.press(move |lab, _| lab.results.meters.open(&lab.workspace.runs[Side::A], kind));
            Form::Folded(html! {
                <button type="button" class="meter-opener" data-control={format!("unfold-{}", kind.words()[0])}
                    aria-label={texts::open(one.title)} {onclick}>{ icon(Icon::EXPAND) }</button>
            })
        };
        meter(rows, form, one, axis, &counts, before, handle)
    };
    html! { <>{ for shown.into_iter().map(draw) }if open == Open::None { { play() } }</> }
}
