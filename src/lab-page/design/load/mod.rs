//! The controls of the load: its slider and the choice of keys.

#[cfg(test)]
mod tests;
pub(crate) mod texts;

use crate::state::widgets::texts::FIXED_BY_ASSIGNMENT;
use netsplit_lab::design::load::{self, Slider, keys};
use netsplit_lab::state::workspace::locks::{Lock, REASON};

use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

/// The slider and the choice of keys, or the rate and the reason why it is locked.
pub(crate) fn controls(handle: &Handle) -> Html {
    let lab = handle.read();
    let Slider { position, last_position, rate } = lab.design.load_controls.slider(lab.shown_run());
    if !load::can_change_workload(&lab.workspace) {
        let why = if lab.run(Side::A).is_locked(Lock::Workload) { REASON } else { FIXED_BY_ASSIGNMENT };
        return html! {
            <>
                <span class="load-rate"><b>{ rate }</b><span>{ texts::REQUESTS }</span>{ texts::PER_SECOND }</span>
                <span class="small" data-control="load-locked">{ why }</span>
            </>
        };
    }
    let (choices, chosen) = keys::choices(lab.shown_run());
    let both = handle.to(To::Each);
    html! {
        <>
            <input type="range" data-control="load-rate" min="0" max={last_position.to_string()} value={position.to_string()}
                aria-label={texts::LOAD} aria-valuetext={texts::per_second(&rate)}
                oninput={handle.enter(|lab, _, position| lab.design.load_controls.drag(&position))}
                onchange={both.enter(|lab, side, position| lab.design.load_controls.release(&mut lab.workspace, side, &position))}
                onblur={handle.enter(|lab, _, _| lab.design.load_controls.cancel_drag())} />
            <span class="load-rate" aria-hidden="true"><b>{ rate }</b><span>{ texts::REQUESTS }</span>{ texts::PER_SECOND }</span>
            <select data-control="load-keys" aria-label={texts::KEYS} title={texts::KEYS_HELP}
                onchange={both.enter(|lab, side, name| keys::choose(&mut lab.workspace, side, &name))}>
                { options(choices, chosen) }
            </select>
        </>
    }
}
