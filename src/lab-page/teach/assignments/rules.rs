//! An assignment's rules besides its goals: in words for students, and as a form for the instructor.

use netsplit_gradebook::assignment::{Permission, Terms, Trial};

use super::texts;
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

pub(super) fn change(lab: &mut Lab, change: &dyn Fn(&mut Terms)) {
    lab.teach.assignments.change_terms(&mut lab.workspace, change);
}

pub(super) fn tick_box(
    name: &'static str,
    words: &str,
    checked: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <label><input type="checkbox" data-control={name} {checked} {onclick} />{ words.to_owned() }</label> }
}

pub(super) fn for_students(lab: &Lab, handle: &Handle) -> Html {
    html! {
        <>
            <p class="small">{ lab.teach.assignments.rules_in_words(lab.page()).join(" ") }</p>
            if lab.teach.assignments.has_ignored_faults() {
                <p class="small">{ texts::FAULTS_DONT_COUNT }{ " " }{ link("back-to-design", texts::REMOVE_FAULTS, handle.press(|lab, _| lab.return_to_design())) }</p>
            }
        </>
    }
}

pub(super) fn outage_steps(lab: &Lab) -> Html {
    html! { <p class="small instructions" data-control="outage-steps">{ lab.teach.assignments.outage_steps().join("\n") }</p> }
}

pub(super) fn form(lab: &Lab, terms: &Terms, handle: &Handle) -> Html {
    let permission = |(_, one): (&str, Permission)| {
        let toggle = handle.press(move |lab, _| change(lab, &|terms| terms.toggle(one)));
        tick_box("task-free", one.words(), terms.permits(one), toggle)
    };
    html! {
        <>
            <fieldset class="exports">
                <legend>{ texts::STUDENTS_MAY_CHANGE }</legend>
                { for Permission::OFFERED.map(permission) }
                if terms.free.is_empty() { <p class="refused">{ texts::NOTHING_IS_FREE }</p> }
                if !lab.teach.assignments.has_other_cluster(&lab.workspace) { <p class="small">{ texts::MAP_IS_THE_START }</p> }
            </fieldset>
            <details data-control="task-rules"><summary>{ texts::MORE_RULES }</summary>{ more_rules(lab, terms, handle) }</details>
            <details data-control="task-outage"><summary>{ texts::SCRIPTED_OUTAGE }</summary>{ outage(lab, terms, handle) }</details>
        </>
    }
}

fn more_rules(lab: &Lab, terms: &Terms, handle: &Handle) -> Html {
    let set = |set: fn(&mut Terms, f64)| {
        handle
            .enter(move |lab, _, text: String| change(lab, &|terms| set(terms, text.parse().unwrap_or(0.0))))
    };
    let counts = (0..terms.goals.len()).map(|count| {
        (count.to_string(), if count == 0 { texts::ALL_GOALS.to_owned() } else { texts::any_goals(count) })
    });
    let needed = if terms.needed() < terms.goals.len() { terms.needed() } else { 0 };
    let fixed = |(node, name): (u16, &str)| {
        let toggle = move |terms: &mut Terms| {
            if terms.fixed_nodes.contains(&node) {
                terms.fixed_nodes.retain(|other| *other != node);
            } else {
                terms.fixed_nodes.push(node);
            }
        };
        tick_box(
            "task-fixed",
            name,
            terms.fixed_nodes.contains(&node),
            handle.press(move |lab, _| change(lab, &toggle)),
        )
    };
    let nodes = lab
        .page()
        .assignment_start()
        .into_iter()
        .flat_map(|start| &start.nodes)
        .map(|node| node.name.as_str());
    html! {
        <>
            <p class="exports">
                <label>{ texts::GOALS_NEEDED }<select data-control="task-needed" onchange={set(|terms, count| terms.goals_needed = count as u8)}>{ options(counts, &needed.to_string()) }</select></label>
                <label>{ texts::SITE_DISTANCE }
                    { typed(html! { <input type="number" min="0" required=true data-control="task-distance" value={terms.site_distance_km.to_string()} onchange={set(|terms, km| terms.site_distance_km = km as u16)} /> }) }{ "km" }</label>
                <small>{ texts::CLOSER_SITES_FAIL }</small>
            </p>
            <fieldset class="exports"><legend>{ texts::FIXED_NODES }</legend>{ for (0..).zip(nodes).map(fixed) }</fieldset>
        </>
    }
}

fn outage(lab: &Lab, terms: &Terms, handle: &Handle) -> Html {
    let remove = |terms: &mut Terms| {
        terms.outage.clear();
        terms
            .goals
            .iter_mut()
            .filter(|goal| goal.trial == Trial::Outage)
            .for_each(|goal| goal.trial = Trial::Calm);
    };
    html! {
        <>
            <p class="small">{ if terms.outage.is_empty() { texts::HOW_TO_RECORD } else { texts::HOW_TO_USE_OUTAGE } }</p>
            { outage_steps(lab) }
            <p class="exports">
                { press("outage-record", texts::RECORD_OUTAGE, handle.press(|lab, _| lab.teach.assignments.record_outage(&mut lab.workspace))) }
                if !terms.outage.is_empty() { { link("outage-remove", texts::REMOVE_OUTAGE, handle.press(move |lab, _| change(lab, &remove))) } }
            </p>
        </>
    }
}
