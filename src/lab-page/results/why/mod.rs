//! The content of the “Why?” panel, and its numbers on the map.
//!
//! Positions are set as the `style` property (`~style`), because the content security policy forbids the attribute.

mod details;

use netsplit_lab::geometry::Point;
use netsplit_lab::results::why::bars::{Bar, Look, ticks};
use netsplit_lab::results::why::explanation::Explanation;
use netsplit_scenario::model::names::Names;

use crate::results::status::{marked, texts};
use crate::widgets::prelude::*;

#[component]
pub(crate) fn WhyContent(HandleProps { handle }: &HandleProps) -> Html {
    let explanation = handle.look(|lab, side| lab.why.explanation(&mut lab.workspace, side));
    let Some(Explanation { title, bars, says, terms, .. }) = explanation else {
        return html! { if !handle.read().clock().rebuilding { <p>{ texts::NOTHING_TO_EXPLAIN }</p> } };
    };
    let side = handle.read().why.side().filter(|_| handle.read().is_comparing());
    let names = &handle.look(|lab, side| lab.run(side).session.names().clone());
    let tick = |(position, time): (f64, String)| html! { <span class="tick" ~style={format!("left:{:.1}%", 100.0 * position)}>{ time }</span> };
    html! {
        <>
            <h2>{ for side.map(|side| texts::of_side(side.letter())) }{ marked(&title, names) }</h2>
            <div class="why-chart">
                <ol>{ for (1..).zip(&bars).map(|(number, one)| bar(number, one, names)) }</ol>
                <p aria-hidden="true">{ for ticks(&bars).into_iter().map(tick) }{ texts::NOT_TO_SCALE }</p>
            </div>
            <p class="why-foot">{ marked(&says, names) }{ " " }{ terms }</p>
            { handle.look(details::details) }
        </>
    }
}

fn bar(number: usize, bar: &Bar, names: &Names) -> Html {
    let look = match bar.look {
        Look::Plain => "plain",
        Look::Fault => "fault",
        Look::Lag => "lag",
        Look::Stale => "stale",
        Look::Lost => "lost",
        Look::Failed => "failed",
    };
    let [left, right] = bar.edges.map(|edge| 100.0 * edge);
    html! {
        <li data-bar={look}>
            <b class="if-wide">{ bar.row() }</b>
            <div ~style={format!("margin-left:{left:.1}%;width:{:.1}%", right - left)}>
                <i class="number">{ number }</i>
                <span><span class="if-narrow">{ bar.who.clone() }{ " " }</span>{ marked(&bar.text, names) }</span>
            </div>
        </li>
    }
}

#[component]
pub(crate) fn WhyBadges(HandleProps { handle }: &HandleProps) -> Html {
    let (size, badges) = handle.look(|lab, side| (lab.maps[side].size(), lab.badges(side)));
    let badge = |(number, point): (usize, Point)| {
        html! { <g transform={format!("translate({:.0} {:.0})", point.x, point.y)}><circle r="13" /><text y="6">{ number }</text></g> }
    };
    html! {
        <svg class="layer why-badges" viewBox={format!("0 0 {:.0} {:.0}", size.width, size.height)} aria-hidden="true">
            { for badges.into_iter().map(badge) }
        </svg>
    }
}
