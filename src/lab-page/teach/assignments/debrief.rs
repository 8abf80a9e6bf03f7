//! What a solved level shows: the idea, the reader's design beside ours, and where to read more.

use netsplit_gradebook::assignment::Goal;
use netsplit_gradebook::assignment::marks::Mark;
use netsplit_gradebook::level::{Incident, PREFIX};
use netsplit_lab::Route;
use netsplit_lab::state::page::site_address;
use netsplit_lab::teach::assignments::challenge::Challenge;

use super::{goals, main_path, texts};
use crate::state::widgets::buttons::press;
use crate::state::widgets::prelude::*;

pub(super) fn view(lab: &Lab, challenge: &Challenge, handle: &Handle) -> Html {
    let debrief = &challenge.level.debrief;
    let (next, label) = match challenge.next_id() {
        Some(id) => (Route::Assignment(format!("{PREFIX}{id}"), None).print(), texts::NEXT_LEVEL),
        None => (site_address("challenges/"), texts::SEE_PROGRESS),
    };
    let on_path = main_path::after(&challenge.level);
    html! {
        <div class="debrief" data-control="debrief">
            <h3><span>{ texts::SOLVED }</span>{ " " }{ debrief.idea.clone() }</h3>
            { comparison(lab, challenge) }
            <p>{ debrief.says.clone() }</p>
            <p class="exports">
                if let Some((href, name)) = on_path.clone() {
                    <a class="primary" data-control="next-activity" {href}>{ format!("{name} →") }</a>
                }
                <a class={on_path.is_none().then_some("primary")} data-control="next-level" href={next}>{ label }</a>
                { press("copy-solution", texts::COPY_SOLUTION, handle.hand_out(|lab, _| lab.teach.assignments.copy_solution(&mut lab.workspace))) }
            </p>
            <p class="exports">
                <a href={site_address(&debrief.scene)}>{ texts::PLAY_THE_SCENE }</a>
                { external(&debrief.book, texts::READ_THE_BOOK) }
            </p>
            { paragraph(texts::COMMON_MISTAKE, &debrief.mistake) }
            { challenge.level.incident.as_ref().map(incident) }
        </div>
    }
}

fn comparison(lab: &Lab, Challenge { level, own, ours, .. }: &Challenge) -> Html {
    let marks = [own.as_ref(), ours.as_ref()];
    let goal_row = |(index, goal): (usize, &Goal)| {
        let cell = |mark: Option<&Mark>| {
            let result = mark.and_then(|mark| mark.judged.as_ref().ok()?.get(index));
            html! {
                <td data-reached={result.map(|result| result.holds.to_string())}>
                    { goals::sign(result) }{ " " }{ result.and_then(|result| goal.short_reading(result.value?)) }
                    { result.and_then(|result| goals::gauge(goal, result)) }
                </td>
            }
        };
        html! { <tr><th scope="row">{ level.assignment.wording(goal) }</th>{ for marks.map(cell) }</tr> }
    };
    let nodes = [lab.run(Side::A).names.nodes.len(), level.solution.nodes.len()];
    let goals = level.assignment.terms.goals.iter().enumerate();
    let is_node_count = |goal: &Goal| goal.kind().is_some_and(|(kind, _)| kind.id == "nodes");
    let our_address = ours.as_ref().map(|ours| lab.teach.assignments.route(Some(&ours.link)).print());
    html! {
        <table>
            <thead><tr><td></td><th scope="col">{ texts::YOUR_DESIGN }</th><th scope="col"><a data-control="our-design" href={our_address} target="_blank">{ texts::OUR_DESIGN }</a></th></tr></thead>
            <tbody>
                { for goals.filter(|(_, goal)| !is_node_count(goal)).map(goal_row) }
                <tr><th scope="row">{ texts::NODES_USED }</th>{ for nodes.map(|count| html! { <td>{ count }</td> }) }</tr>
            </tbody>
        </table>
    }
}

fn incident(incident: &Incident) -> Html {
    html! {
        <>
            { paragraph(texts::WHAT_HAPPENED, &incident.happened) }
            { paragraph(texts::WHAT_WE_SIMPLIFIED, &incident.simplified) }
            <p>{ texts::THE_FIX_IS_OURS }{ " " }{ external(&incident.post_mortem, texts::READ_THE_POST_MORTEM) }</p>
        </>
    }
}

fn paragraph(label: &'static str, text: &str) -> Html {
    html! { <p><b>{ label }</b>{ " " }{ text.to_owned() }</p> }
}

fn external(address: &str, label: &'static str) -> Html {
    html! { <a href={address.to_owned()} target="_blank" rel="noopener">{ label }</a> }
}
