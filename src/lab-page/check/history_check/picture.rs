//! Draws a history's operations: those that prove a violation by themselves, and again among their neighbours.

use netsplit_experiments::history_check::{CheckedHistory, CheckerResult, DRAWN, DrawnOperation};
use netsplit_geometry::text_width;
use netsplit_lab::check::history_check::History;
use netsplit_sim::collections::sorting::InOrder;

use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::px;
use crate::state::widgets::timeline::{Scale, Timeline};

const FONT_SIZE: f64 = 11.0;
const PADDING: f64 = 12.0;
/// A bar's title has the rest of a longer label.
const LABEL_LETTERS: usize = 32;
/// How many operations are drawn before a witness. More would push it out of sight.
const LEAD: usize = 1;

pub(super) fn proof(opened: &CheckedHistory, verdict: &CheckerResult) -> Html {
    let witness = verdict.witness();
    let shown: Vec<_> = opened.drawn.iter().filter(|drawn| witness.contains(&drawn.number)).collect();
    if shown.is_empty() { Html::default() } else { draw(texts::PROOF, opened, &shown, &witness) }
}

pub(super) fn operations(opened: &CheckedHistory, history: &History) -> Html {
    let verdict = opened.verdicts.iter().find(|verdict| verdict.name == history.model());
    let witness = verdict.map(CheckerResult::witness).unwrap_or_default();
    let is_shown = |drawn: &&DrawnOperation| history.key().is_empty() || drawn.key == history.key();
    let mut shown: Vec<&DrawnOperation> = opened.drawn.iter().filter(is_shown).collect();
    let is_part = shown.len() > DRAWN || opened.drawn.len() < opened.operations as usize;
    if let Some(first) = shown.iter().position(|drawn| witness.contains(&drawn.number)).filter(|_| is_part) {
        shown.drain(..first.saturating_sub(LEAD));
        shown.put_in_order_by_key(|drawn| witness.iter().map(|one| one.abs_diff(drawn.number)).min());
    }
    shown.truncate(DRAWN);
    shown.put_in_order_by_key(|drawn| drawn.number);
    let outlined = verdict.filter(|_| shown.iter().any(|drawn| witness.contains(&drawn.number)));
    html! {
        <>
            { draw(texts::OPERATIONS, opened, &shown, &witness) }
            if let Some(verdict) = outlined { <p class="small">{ texts::outlined(&verdict.title) }</p> }
            if is_part { <p class="small">{ texts::some_drawn(shown.len(), units::count(opened.operations.into(), "operation")) }</p> }
        </>
    }
}

fn draw(title: &'static str, opened: &CheckedHistory, shown: &[&DrawnOperation], witness: &[u32]) -> Html {
    let names = shown.iter().filter_map(|drawn| opened.sessions.get(drawn.session as usize));
    let begin = names.map(|name| text_width(name, FONT_SIZE)).fold(0.0, f64::max) + PADDING / 2.0;
    let scale = Scale { names: begin, begin, lane: 34.0, column: 14.0, at: 0.5, rest: 1.0 };
    let timeline = Timeline::of(&scale, &opened.sessions, shown, |drawn| room(&short_label(drawn)));
    let bars = shown.iter().map(|drawn| bar(&timeline, &scale, drawn, witness.contains(&drawn.number)));
    timeline.draw(title, None, bars.collect())
}

fn room(label: &str) -> f64 {
    text_width(label, FONT_SIZE) + PADDING
}

fn short_label(drawn: &DrawnOperation) -> String {
    let mut letters = drawn.short.chars();
    let label: String = letters.by_ref().take(LABEL_LETTERS).collect();
    if letters.next().is_some() { label + "…" } else { label }
}

fn bar(timeline: &Timeline<'_>, scale: &Scale, drawn: &DrawnOperation, lit: bool) -> Html {
    let [from, to, y] = timeline.bar(drawn);
    let spoken = format!("{}: {} ({})", timeline.name(drawn.session), drawn.text, drawn.interval);
    let label = if room(&drawn.text) <= to - from { drawn.text.clone() } else { short_label(drawn) };
    let point = drawn.point.map(|point| (timeline.place(point) + scale.column / 2.0).clamp(from, to));
    let class = classes!(
        "op",
        drawn.is_read.then_some("read"),
        (!drawn.known).then_some("unknown"),
        lit.then_some("lit")
    );
    html! {
        <g {class} role="img" aria-label={spoken.clone()} data-lit={lit.to_string()}>
            <title>{ spoken }</title>
            <rect x={px(from)} y={px(y - 10.0)} width={px(to - from)} height="20" rx="3" />
            <text x={px(f64::midpoint(from, to))} y={px(y + 4.0)}>{ label }</text>
            if let Some(x) = point { <circle class="point" cx={px(x)} cy={px(y - 10.0)} r="3" /> }
        </g>
    }
}
