//! A replica as a chip, in SVG: filled for a leader or a sole replica, outlined for any other, and dashed if it can't serve.
//! Among words, it is only its letter.

use netsplit_geometry::Rect;
use netsplit_shards::tile::{Chip, Flag};
use netsplit_sim::ids::NodeId;
use yew::prelude::*;

use crate::tile::{label, rect};

pub fn chip(chip: &Chip, holder: NodeId) -> Html {
    let (replica, area) = (&chip.replica, chip.area);
    let class = classes!(
        "replica-chip",
        replica.colour.class(),
        replica.role.id(),
        (!replica.can_serve).then_some("idle"),
        (!replica.obstacle.is_empty()).then_some("blocked"),
        chip.is_bare.then_some("bare"),
        replica.is_dimmed.then_some("faded"),
    );
    let corner = (area.width / 6.0).min(6.0);
    let copied = |fraction: f64| {
        let (inner, height) = (area.grown(-2.0), (area.height - 4.0) * fraction);
        rect("chip-copied", Rect { y: inner.bottom() - height, height, ..inner }, 2.0)
    };
    html! {
        <g {class} data-chip={replica.label.clone()} data-holder={holder.index().to_string()} data-role={replica.role.id()} data-serves={replica.can_serve.to_string()}>
            if replica.is_lit { { rect("chip-ring", area.grown(if chip.is_bare { -0.5 } else { 1.5 }), corner + 1.5) } }
            { rect("chip-face", area.grown(-1.0), corner) }
            { for replica.copied.map(copied) }
            { label(&chip.letter) }
        </g>
    }
}

pub(crate) fn flag(flag: &Flag) -> Html {
    let stem = |(x, y): &(f64, f64)| format!("M{x:.1} {:.1}l6 7h-12z", y - 4.0);
    html! {
        <g class={classes!("chip-flag", flag.colour.class(), flag.is_failure.then_some("failing"))} data-chip-note={flag.label.text.clone()}>
            <path d={flag.stems.iter().map(stem).collect::<String>()} />
            { rect("", flag.area, 4.0) }{ label(&flag.label) }
        </g>
    }
}
