//! The form that configures random faults.

use netsplit_lab::design::setup::controls::{AppliesFrom, list};
use netsplit_lab::state::workspace::locks::Lock;
use netsplit_sim::protocol::{Fault, Survives};

use super::{row, why};
use crate::design::setup::texts;
use crate::state::widgets::prelude::*;

pub(super) fn faults(lab: &Lab, handle: &Handle) -> Html {
    let (now, mut plan) = (lab.shown_run().session.now(), lab.design.setup.faults().clone());
    let tolerances = lab.shown_run().session.contract().tolerances;
    let kind = |&fault: &Fault| {
        let tolerance = tolerances.iter().find(|tolerance| tolerance.fault == fault);
        // Any fault may violate a script's goal, so marking some would mislead.
        let outside = !lab.shown_run().is_scripted()
            && tolerance.is_some_and(|tolerance| tolerance.survives == Survives::None);
        html! {
            <label class="check">
                <input type="checkbox" data-fault={fault.id()} checked={plan.chosen().contains(&fault)}
                    onchange={handle.on(move |lab, _, _: Event| lab.design.setup.toggle_fault(fault))} />
                <span>{ fault.title() }
                    if outside { <span class="unit">{ texts::NOT_SURVIVED }</span> }</span>
            </label>
        }
    };
    let kinds: Html = Fault::ALL.iter().filter(|fault| **fault != Fault::Retry).map(kind).collect();
    let row = |control| row(lab, control, None, handle);
    html! {
        <details class="group plan">
            <summary>{ texts::RANDOM_FAULTS }</summary>
            { why(lab, Lock::Faults) }
            <p class="small">{ texts::ONLY_PRESENT_NODES }</p>
            <fieldset>
                <legend class="kicker">{ texts::KINDS }</legend>
                { kinds }
            </fieldset>
            { for list(AppliesFrom::Now, |form| plan.faults(now, form)).into_iter().map(row) }
            <p class="small" role="status">{ plan.fault_summary(now) }</p>
            <button type="button" data-control="add-faults" disabled={plan.chosen().is_empty()}
                onclick={handle.press(|lab, _| lab.design.setup.add_faults(&mut lab.workspace))}>{ texts::ADD_FAULTS }</button>
            <h3 class="kicker">{ texts::OR_WEAR }</h3>
            { for list(AppliesFrom::Now, |form| plan.wear(form)).into_iter().map(row) }
            <p class="small">{ plan.wear_summary(now) }</p>
            <button type="button" data-control="add-wear" onclick={handle.press(|lab, _| lab.design.setup.add_wear(&mut lab.workspace))}>{ texts::ADD_WEAR }</button>
        </details>
    }
}
