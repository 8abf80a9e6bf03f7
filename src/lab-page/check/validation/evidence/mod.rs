//! The “Validation” page, which compares real systems and published figures with measurements made in this browser.

mod real_systems;

use netsplit_experiments::literature::{Figure, HEADINGS, Heading};
use netsplit_lab::check::validation::evidence::Evidence;

use super::texts;
use crate::state::widgets::buttons::{link, press};
use crate::state::widgets::prelude::*;

#[component]
pub(crate) fn EvidenceView(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    let evidence = &lab.check.evidence;
    let full = handle.on(|lab, _, _: Event| lab.check.evidence.toggle_full());
    let all = evidence.figures().values().flatten();
    let (count, agree) = (all.clone().count(), all.filter(|figure| figure.agrees()).count());
    html! {
        <main class="page evidence">
            <h1>{ texts::VALIDATION }</h1>
            <p>{ texts::EVIDENCE_SAYS }</p>
            <real_systems::RealSystemsView handle={handle.clone()} />
            <h2>{ texts::PUBLISHED_RESULTS }</h2>
            <p>{ texts::PUBLISHED_SAYS }</p>
            <p class="buttons">
                if evidence.queue().is_empty() {
                    <button type="button" class="primary" data-control="evidence-all"
                        onclick={handle.press(|lab, _| lab.check.evidence.measure(&mut lab.workspace.out, HEADINGS))}>{ texts::MEASURE_ALL }</button>
                } else {
                    { press("evidence-stop", texts::STOP, handle.press(|lab, _| lab.check.evidence.stop(&mut lab.workspace.out))) }
                }
                <label class="check"><input type="checkbox" data-control="evidence-full" checked={evidence.is_full()} onchange={full} />
                    { texts::MORE_TRIALS }</label>
                if count > 0 { { link("evidence-csv", texts::SAVE_AS_CSV, handle.hand_out(|lab, _| lab.check.evidence.save(&mut lab.workspace.out))) } }
            </p>
            <p role="status" class="small">
                if count == 0 { { texts::NOT_MEASURED } } else { { texts::measured(count, agree) } }
            </p>
            { for HEADINGS.into_iter().map(|heading| group(evidence, heading, handle)) }
            <p class="small">{ texts::ON_COMMAND_LINE }<code translate="no">{ "netsplit validate --full" }</code></p>
        </main>
    }
}

fn group(evidence: &Evidence, heading: Heading, handle: &Handle) -> Html {
    let place = evidence.queue().iter().position(|waiting| waiting.id == heading.id);
    let figures = evidence.figures().get(heading.id).map_or(&[][..], Vec::as_slice);
    let (state, words) = match place {
        Some(0) => ("busy", texts::MEASURING),
        Some(_) => ("waiting", texts::WAITING),
        None if figures.is_empty() => ("new", texts::MEASURE),
        None => ("done", texts::MEASURE_AGAIN),
    };
    html! {
        <section class="evidence-group" key={heading.id} data-group={heading.id} data-state={state}>
            <header>
                <h3>{ heading.title }</h3>
                <button type="button" disabled={place.is_some()}
                    onclick={handle.press(move |lab, _| lab.check.evidence.measure(&mut lab.workspace.out, [heading]))}>{ words }</button>
            </header>
            <p>{ heading.about }</p>
            <p class="small">{ heading.source }</p>
            if !figures.is_empty() {
                <div class="scroll" tabindex="0" role="region" aria-label={texts::results_of(heading.title)}>
                <table>
                    <thead><tr><th scope="col">{ texts::RESULT }</th><th scope="col">{ texts::MEASURED }</th><th scope="col">{ texts::PUBLISHED }</th>
                        <th scope="col">{ texts::DIFFERENCE }</th><th scope="col"><span class="unseen">{ texts::AGREES }</span></th></tr></thead>
                    <tbody>{ for figures.iter().map(row) }</tbody>
                </table>
                </div>
            }
        </section>
    }
}

fn row(figure: &Figure) -> Html {
    let difference = number(figure.difference());
    let sign = if figure.difference() > 0.0 && difference != "0" { "+" } else { "" };
    let (class, words) = if figure.agrees() { ("good", texts::DOES_AGREE) } else { ("bad", texts::DIFFERS) };
    html! {
        <tr data-agrees={figure.agrees().to_string()}>
            <th scope="row">{ figure.what.clone() }
                if !figure.note.is_empty() { <span class="small note">{ figure.note.clone() }</span> }
            </th>
            <td>{ number(figure.measured) }</td><td>{ number(figure.published) }</td><td>{ format!("{sign}{difference}") }</td>
            <td {class}>{ words }</td>
        </tr>
    }
}

/// Four decimals for small numbers, fewer for large ones.
fn number(value: f64) -> String {
    let text = match value.abs() {
        size if size >= 1_000.0 => return units::grouped(libm::round(value)),
        size if size >= 100.0 => format!("{value:.1}"),
        size if size >= 10.0 => format!("{value:.2}"),
        _ => format!("{value:.4}"),
    };
    let is_zero = text.trim_start_matches('-').chars().all(|c| c == '0' || c == '.');
    if is_zero { "0".to_owned() } else { text.replace('-', "−") }
}

#[cfg(test)]
mod tests;
