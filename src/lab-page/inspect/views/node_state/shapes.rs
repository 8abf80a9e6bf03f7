//! The small pictures in the table of nodes: a protocol's facts, bars and tallies.

use netsplit_lab::state::run::Run;
use netsplit_sim::frame::{Counter, Fact, Shape};

use crate::inspect::views::texts;
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::px;

/// The most counters or replies that a fact shows.
const MOST: usize = 6;
/// A longer tally is written as numbers.
const PIPS: u32 = 5;

pub(super) fn fact(run: &Run, fact: &Fact) -> Html {
    let counter = |counter: &Counter| {
        let node = format!("{}{}:", run.shown_names.node(counter.node), "′".repeat(counter.life));
        html! { <span translate="no" class="counter">{ node }<b>{ counter.count.to_string() }</b></span> }
    };
    let reply = |(node, has_replied): &(NodeId, bool)| {
        html! {
            <span class={classes!("reply", has_replied.then_some("has"))}>{ run.shown_names.node(*node).to_owned() }
                if *has_replied { { " ✓" } } else { <span class="unseen">{ texts::REPLY_MISSING }</span> }</span>
        }
    };
    let shape = match &fact.shape {
        Shape::None => Html::default(),
        Shape::Node(node) => run.shown_names.node(*node).to_owned().into(),
        Shape::Lock(_) => icon(Icon::LOCK),
        Shape::Counters(counters) => first(counters, MOST, counter),
        Shape::Replies(replies) => first(replies, MOST, reply),
        Shape::Tally(has, needs) => tally(*has, *needs),
        Shape::Token(token) => html! { <>{ token.to_string() }{ " " }{ icon(Icon::LOCK) }</> },
        other => describe::facts::shape(other, &run.shown_names).into(),
    };
    html! {
        <span class={classes!("fact", matches!(fact.shape, Shape::Lock(_)).then_some("lock"))}>
            if !fact.text.is_empty() { { fact.text.clone() }{ " " } }{ shape }
        </span>
    }
}

/// The first items, and how many more there are.
pub(super) fn first<T>(items: &[T], most: usize, draw: impl Fn(&T) -> Html) -> Html {
    html! {
        <>
            { for items.iter().take(most).map(draw) }
            if items.len() > most { <span class="more">{ format!("+{}", items.len() - most) }</span> }
        </>
    }
}

pub(super) fn tally(has: u32, needs: u32) -> Html {
    html! {
        <span class="tally" role="img" aria-label={texts::place_of(has, needs)} title={texts::place_of(has, needs)}>
            if needs > PIPS { { format!("{has}/{needs}") } } else {
                { for (0..needs).map(|one| html! { <i class={classes!((one < has).then_some("has"))}></i> }) }
            }
        </span>
    }
}

pub(super) fn bar(fraction: f64, class: Option<&'static str>) -> Html {
    html! { <svg class={classes!("state-bar", class)} aria-hidden="true"><rect height="100%" width={format!("{}%", px(100.0 * fraction))} /></svg> }
}
