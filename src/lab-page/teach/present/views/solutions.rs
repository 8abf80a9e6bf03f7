//! Three solutions to an assignment, side by side: their nodes and, after the reveal, the metrics of their runs.

use netsplit_gradebook::assignment::contrast::{Solution, solution};

use super::texts;
use crate::state::widgets::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) code: String,
    pub(super) hides: bool,
}

#[component]
pub(super) fn Solutions(Props { code, hides }: &Props) -> Html {
    let all = use_memo(code.clone(), |code| code.split('!').filter_map(solution).collect::<Vec<_>>());
    let sites = each_once(all.iter().flat_map(|one| &one.sites).map(|site| &*site.name));
    let clients = each_once(all.iter().flat_map(|one| &one.writes).map(|(name, _)| &**name));
    let idea = |(number, one): (usize, &Solution)| {
        let (protocol, choices) = one.idea.split_at(one.idea.len().min(1));
        let differs = |choice: &&String| !all.iter().all(|other| other.idea.contains(choice));
        let choices: Vec<String> = choices.iter().filter(differs).cloned().collect();
        html! { <th scope="col" data-ticket={number.to_string()}><b>{ number }</b>{ protocol.concat() }<small>{ choices.join(", ") }</small></th> }
    };
    let cell = |one: &Solution, name: &str| {
        let Some(site) = one.sites.iter().find(|site| site.name == name) else { return html! { <td></td> } };
        let goes_on = site.writes_without.filter(|_| !hides);
        html! {
            <td data-goes-on={goes_on.map(|goes_on| goes_on.to_string())}>
                <span role="img" aria-label={units::count(site.machines as u64, texts::A_MACHINE)}>{ for (0..site.machines).map(|_| html! { <i class="has"></i> }) }</span>
                <small>{ goes_on.map_or("\u{a0}", |goes_on| if goes_on { texts::WRITES_GO_ON } else { texts::WRITES_STOP }) }</small>
            </td>
        }
    };
    let write = |one: &Solution, client: &str| {
        let median = one.writes.iter().find(|(name, _)| name == client).and_then(|(_, median)| *median);
        let words =
            if *hides { "?".to_owned() } else { median.map_or(units::NO_SAMPLE.to_owned(), units::ms) };
        html! { <td class="figure">{ words }</td> }
    };
    html! {
        <div class="wall-view"><section>
            <table class="wall-solutions">
                <tr><td></td>{ for (1..).zip(all.iter()).map(idea) }</tr>
                { for sites.iter().map(|name| html! { <tr><th scope="row">{ *name }</th>{ for all.iter().map(|one| cell(one, name)) }</tr> }) }
                { for clients.iter().map(|name| html! { <tr><th scope="row">{ texts::median_write(name) }</th>{ for all.iter().map(|one| write(one, name)) }</tr> }) }
            </table>
        </section></div>
    }
}

fn each_once<'a>(names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut once = Vec::new();
    names.for_each(|name| once.extend((!once.contains(&name)).then_some(name)));
    once
}
