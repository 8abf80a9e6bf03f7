//! The card of a level of the design challenges: its brief, its goals, the changes that it permits, and its hints.

use netsplit_gradebook::assignment::Permission;
use netsplit_lab::Effect;
use netsplit_lab::design::setup::headline::Phrase;
use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::assignments::challenge::{self, Challenge};
use netsplit_scenario::model::limits;

use super::{debrief, goals, main_path, rules, student, texts};
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::prelude::*;
use crate::teach::unfinished;

const CARD: &str = "level";

pub(super) fn card(lab: &Lab, challenge: &Challenge, handle: &Handle) -> Html {
    let (level, is_solved) = (&challenge.level, challenge.is_solved());
    let score = match &challenge.own {
        Some(_) if is_solved => texts::SOLVED.to_owned(),
        Some(own) => texts::goals_met(own.reached(), own.needed),
        None => texts::CHECKING.to_owned(),
    };
    let hint = |(number, hint): (usize, &String)| {
        html! { <p class="level-hint" id={(number == challenge.hints_shown).then_some("hint")} tabindex="-1"><b>{ texts::hint(number) }</b>{ " " }{ hint.clone() }</p> }
    };
    let show_card = handle.press(|lab, _| {
        lab.workspace.page.panel = None;
        lab.workspace.out.push(Effect::Show(CARD));
    });
    html! {
        <section id={CARD} class={classes!("task", "level", is_solved.then_some("won"))} tabindex="-1" aria-label={texts::CHALLENGE} data-level={level.id.clone()}>
            <header>
                <h2>{ texts::level(challenge.number, &level.title) }</h2>
                <a href={site_address("challenges/")}>{ texts::ALL_LEVELS }</a>
            </header>
            // On a phone, an open panel or a sharded map pushes the goals off the screen.
            <button type="button" class="level-score" data-control="level-score" onclick={show_card}>{ score }</button>
            if is_solved { { debrief::view(lab, challenge, handle) } }
            <p class="instructions">{ level.assignment.terms.words.clone() }</p>
            { goals::with_tests(lab, handle) }
            { changes(lab, challenge, handle) }
            { rules::for_students(lab, handle) }
            if !is_solved { { for (1..).zip(&level.hints).take(challenge.hints_shown).map(hint) } }
            <p class="exports">
                if !is_solved && challenge.hints_shown < level.hints.len() {
                    { link("hint", texts::show_hint(challenge.hints_shown + 1, level.hints.len()), handle.press(|lab, _| lab.teach.assignments.show_hint(&mut lab.workspace.out))) }
                }
                { student::start_over(lab, handle) }
                if let Some((href, _)) = main_path::after(level).filter(|_| !is_solved) {
                    <a data-control="skip-level" {href}>{ texts::SKIP_LEVEL }</a>
                }
            </p>
            { unfinished::alternatives(lab, handle) }
        </section>
    }
}

/// A button for each kind of change that the level permits, so that a newcomer doesn't have to search the lab for it.
fn changes(lab: &Lab, challenge: &Challenge, handle: &Handle) -> Html {
    use Permission::{NodeCount, Placement, Replication, Sharding};
    let permits = |permission| challenge.level.assignment.terms.permits(permission);
    let nodes = lab.run(Side::A).names.nodes.len();
    let resize = |control: &'static str, label: &'static str, count: usize| {
        let onclick = handle.press(move |lab, _| challenge::set_node_count(&mut lab.workspace, count));
        html! { <button type="button" data-control={control} disabled={!(1..=limits::NODES).contains(&count)} {onclick}>{ label }</button> }
    };
    let menu =
        |control, label, phrase| press(control, label, handle.press(move |lab, _| lab.toggle_phrase(phrase)));
    let open_settings =
        handle.press(|lab, _| lab.workspace.page.open_panel(Panel::SETUP, &mut lab.workspace.out));
    html! {
        <p class="exports level-changes">
            if permits(NodeCount) { { resize("level-add", texts::ADD_NODE, nodes + 1) }{ resize("level-remove", texts::REMOVE_NODE, nodes - 1) } }
            if permits(Replication) && !lab.is_comparing() { { menu("level-replication", texts::REPLICATION, Phrase::Replication) } }
            if permits(Sharding) && !lab.is_comparing() { { menu("level-sharding", texts::SHARDING, Phrase::Sharding) } }
            if challenge.permits_settings() { { press("level-settings", texts::SETTINGS, open_settings) } }
            if permits(Placement) && nodes > challenge.level.assignment.terms.fixed_nodes.len() { <span>{ texts::DRAG_A_NODE }</span> }
        </p>
    }
}
