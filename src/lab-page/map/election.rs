//! An election on the map, and the numbers of the steps.

use std::f64::consts::TAU;

use netsplit_lab::map::layout::detail::Detail;
use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::map::picture::election::{HELD_HEIGHT, Ring, Slot, StepNumber, Tally, VoteArrow};
use netsplit_lab::state::geometry::{Point, Rect};

use super::node::{self, CENTRE, CHECK, CROWN};
use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{circle, line, message, path, px, rect, symbol, text, translate};

const MINUS: &str = "M-10 0h20";
const MOST_DISCS: usize = 9;

pub(super) fn ring(ring: &Ring, detail: Detail) -> Html {
    let scale = detail.radius() / Detail::Cards.radius();
    let radius = Detail::Cards.radius() + if ring.covers_state { -1.0 } else { 3.0 };
    let dashes = format!("{} {}", px(TAU * radius * ring.left), px(TAU * radius));
    html! {
        <g class={classes!("timer-ring", ring.covers_state.then_some("filled"))} data-timer={format!("{:.2}", ring.left)} transform={format!("scale({scale:.2})")}>
            { circle("track", CENTRE, radius) }
            <circle class="left" r={px(radius)} stroke-dasharray={dashes} transform="rotate(-90)" />
            if ring.covers_state && ring.is_candidate {
                { symbol("hollow-crown", CROWN, Point::new(0.0, 8.0), 0.95) }
            } else if ring.covers_state && detail == Detail::Cards && !ring.ms.is_empty() {
                { text("time", 0.0, 2.0, &ring.ms) }{ text("unit", 0.0, 14.0, texts::MS) }
            }
        </g>
    }
}

pub(super) fn layer(picture: &MapPicture) -> Html {
    html! {
        <g class="election-marks" aria-hidden="true">
            { for picture.votes.iter().map(vote) }{ for picture.votes.iter().map(vote_label) }
            { for picture.steps.iter().map(step) }{ for picture.tallies.iter().map(tally) }
        </g>
    }
}

fn step(StepNumber { at, number, is_fault, .. }: &StepNumber) -> Html {
    html! { <g class={classes!("step-number", is_fault.then_some("fault"))}>{ circle("", *at, 11.0) }{ text("", at.x, at.y + 5.0, &number.to_string()) }</g> }
}

fn vote(VoteArrow { kind, curve, is_lost, is_pending, .. }: &VoteArrow) -> Html {
    html! {
        <g class={classes!("vote-arrow", kind.id(), is_pending.then_some("pending"))} data-vote={kind.id()}>
            { message(*curve, *is_lost, 12.0) }
        </g>
    }
}

fn vote_label(VoteArrow { kind, is_lost, label, text: words, .. }: &VoteArrow) -> Html {
    html! {
        if !is_lost && !words.is_empty() {
            <g class={classes!("vote-arrow", kind.id())}>{ rect("", *label, 11.0) }{ text("", label.centre().x, label.centre().y + 4.5, words) }</g>
        }
    }
}

/// The symbol in a voter's disc, and in its slot of a tally.
pub(super) fn sign(slot: Slot) -> Option<&'static str> {
    match slot {
        Slot::Yes => Some(CHECK),
        Slot::Pending | Slot::Missing => None,
        Slot::No => Some(MINUS),
        Slot::Down => Some(node::CROSS),
    }
}

fn tally(Tally { area, tip, scale, votes, needed, text: words, slots, .. }: &Tally) -> Html {
    let own = Rect::around(CENTRE, area.half_width() / scale, area.half_height() / scale);
    let content = if slots.is_empty() {
        let apart = ((own.width - 10.0) / f64::from(*needed)).min(27.0);
        let slot = |index: u32| {
            let at = Point::new(apart * (f64::from(index) - f64::from(needed - 1) / 2.0), -10.0);
            disc(if index < *votes { Slot::Yes } else { Slot::Pending }, at, apart)
        };
        html! { <>{ for (0..*needed).map(slot) }{ text("", 0.0, 19.0, words) }</> }
    } else {
        held(own, slots, *needed, words)
    };
    html! {
        <g class="vote-tally" data-votes={votes.to_string()}>
            { line("stem", area.centre(), *tip) }
            <g transform={format!("{} scale({scale})", translate(area.centre()))}>{ rect("", own, 7.0) }{ content }</g>
        </g>
    }
}

fn disc(slot: Slot, at: Point, apart: f64) -> Html {
    html! { <g class={slot.id()}>{ circle("slot", at, 0.42 * apart) }{ for sign(slot).map(|d| symbol("tick", d, at, apart / 48.0)) }</g> }
}

/// A slot for every voter, with a bracket under the majority. The slots of many voters form a bar.
fn held(own: Rect, slots: &[Slot], needed: u32, words: &str) -> Html {
    let apart = ((own.width - 28.0) / slots.len() as f64).min(38.0);
    let left = -apart * slots.len() as f64 / 2.0;
    let slot = |(index, slot): (usize, &Slot)| {
        let at = Point::new(left + apart * (index as f64 + 0.5), 4.0);
        html! {
            if slots.len() > MOST_DISCS { <g class={slot.id()}>{ rect("slot", Rect::around(at, 0.45 * apart, 12.0), 0.0) }</g> } else { { disc(*slot, at, apart) } }
        }
    };
    let width = apart * f64::from(needed);
    let has_majority = slots.get(needed as usize - 1) == Some(&Slot::Yes);
    let bracket = if has_majority { texts::A_MAJORITY.to_owned() } else { texts::needs(needed) };
    html! {
        <>
            { text("count", 0.0, 38.0 - HELD_HEIGHT / 2.0, words) }
            { for slots.iter().enumerate().map(slot) }
            { path("bracket", format!("M{} 23v6h{}v-6", px(left + 2.0), px(width - 4.0))) }
            { text("majority", left + width / 2.0, 49.0, &bracket) }
        </>
    }
}
