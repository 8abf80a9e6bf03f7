//! The hash ring beside the map, and everything else that shows the keys that a change moves.

mod pane;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_lab::design::setup::headline::try_scheme;
use netsplit_lab::design::sharding::{moves, ring};
use netsplit_shards::moves::Alternative;
use netsplit_shards_page::move_meters;

use crate::state::widgets::buttons::toggle;
use crate::state::widgets::prelude::*;

/// The ring if the run shows it, and the count of moved keys for screen readers.
pub(crate) fn beside_map(handle: &Handle) -> Html {
    let lab = &*handle.read();
    let side = handle.side(lab);
    let change = moves::shown(&lab.workspace, side).and_then(|moves| moves.change.as_ref());
    let result = change.filter(|change| change.is_done).and_then(|_| moves::headline(&lab.workspace, side));
    html! {
        <>
            if lab.run(side).shows_ring() { <pane::Pane handle={handle.clone()} /> }
            <p class="unseen" role="status" data-keys-moved={change.map(|change| change.moved.to_string())}
                data-done={change.map(|change| change.is_done.to_string())}>
                { result.map(|line| [line.title, line.aside].join(". ")) }
            </p>
        </>
    }
}

/// “Shards · Ring”. Empty if the scheme has no ring.
pub(crate) fn switch(handle: &Handle) -> Html {
    let lab = &*handle.read();
    let run = lab.run(handle.side(lab));
    let button = |name, words, shows_ring: bool| {
        let onclick = handle.press(move |lab, side| ring::show(&mut lab.workspace, side, shows_ring));
        toggle(name, words, run.shows_ring() == shows_ring, onclick)
    };
    html! {
        if ring::can_switch(&lab.workspace, handle.side(lab)) {
            <div class="ring-switch" role="group" aria-label={texts::VIEW}>
                { button("show-shards", texts::SHARDS, false) }<span aria-hidden="true">{ "·" }</span>{ button("show-ring", texts::RING, true) }
            </div>
        }
    }
}

/// Empty unless a change is recent.
pub(crate) fn meters(handle: &Handle) -> Html {
    moves::meters(&handle.read().workspace).as_ref().map(move_meters::view).unwrap_or_default()
}

/// “Try modulo” or “Try the hash ring”, for the result column.
pub(crate) fn try_button(lab: &Lab, handle: &Handle) -> Option<Html> {
    let scheme = moves::scheme_to_try(&lab.workspace)?;
    let onclick = handle.press(move |lab, _| try_scheme(&mut lab.workspace, scheme.id()));
    Some(html! {
        <button type="button" class="pill main" data-control="try-scheme" title={texts::TRY_SAYS} {onclick}>
            { if scheme == Alternative::Modulo { texts::TRY_MODULO } else { texts::TRY_RING } }
        </button>
    })
}
