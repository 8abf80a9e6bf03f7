//! A level's page: its starting cluster, brief, goals and rules. The hints and the solution are only in the lab.

use netsplit_content::catalogue::sites;
use netsplit_gradebook::assignment::Goal;
use netsplit_gradebook::assignment::judge::Reached;
use netsplit_gradebook::level::Incident;
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::challenges::STYLES;
use crate::challenges::{Challenge, PATH, TITLE};
use crate::content::Content;
use crate::covers;
use crate::document::Page;
use crate::main_path::{Activity, Position};
use crate::widgets::footer::footer;
use crate::widgets::{Links, external};

pub(super) fn page(content: &Content, one: &Challenge) -> Page {
    let level = &one.level;
    let mut page = Page::new(one.path(), format!("{}: {}", one.kind(), level.title), one.brief());
    page.styles.push(STYLES.to_owned());
    let links = Links::new(content, &page);
    let goal = |(goal, result): (&Goal, &Reached)| {
        html! {
            <li class={if result.holds { "met" } else { "missed" }}>
                { level.assignment.wording(goal) }{ gauge(goal, result) }
                <p class="note"><b>{ if result.holds { "Met at the start: " } else { "Missed at the start: " } }</b>{ result.measured.clone() }</p>
            </li>
        }
    };
    let neighbour = |number: usize, rel: &'static str, label: &'static str| {
        let other = content.challenges.iter().find(|other| other.number == number)?;
        Some(
            html! { <a href={links.to(&other.path())} {rel}><small>{ label }</small>{ " " }{ other.level.title.clone() }</a> },
        )
    };
    let rules = level.assignment.terms.rules_in_words(&level.start);
    let body = html! {
        <>
            <main class="column level" data-done={level.code()} data-this-activity={level.code()}>
                <div class="title">
                    if let Some(position) = Position::of(content, &Activity::level(one)) {
                        { position.bar(&links) }
                    } else {
                        <p class="eyebrow"><a href={links.to(PATH)}>{ TITLE }</a>{ format!(" › Level {} of {}", one.number, content.challenges.len()) }</p>
                    }
                    <h1><b>{ level.title.clone() }</b></h1>
                </div>
                <div class="pair">
                    // Readers try to play on this picture.
                    <a href={links.to(&one.lab_path())}>
                        <img class="cover" src={links.to(&covers::path(&one.cover()))} width="256" height="100"
                            alt={format!("The starting cluster: {}.", sites::describe(&level.start))} />
                    </a>
                    <div>
                        <p>{ one.brief().to_owned() }</p>
                        <p class="learned">{ "✓ You’ve solved this level. The idea: " }<a href={links.to(&level.debrief.scene)}>{ level.debrief.idea.clone() }</a></p>
                        <p class="actions">
                            <a class="action filled" href={links.to(&one.lab_path())}>{ "Play this level →" }</a>
                            <a class="action" href={links.to(&format!("lab/#/open/homework/{}", level.id))}>{ "Set as homework" }</a>
                        </p>
                        <noscript><p class="note">{ "Turn on JavaScript to play this level." }</p></noscript>
                    </div>
                    <section><h2>{ "Goals" }</h2><ul>{ for one.goals().map(goal) }</ul></section>
                    <section><h2>{ "Rules" }</h2><ul class="rules">{ for rules.into_iter().map(|rule| html! { <li>{ rule }</li> }) }</ul></section>
                    { level.incident.as_ref().map(incident) }
                </div>
                <nav aria-label="Levels">
                    { neighbour(one.number - 1, "prev", "← Previous level") }{ neighbour(one.number + 1, "next", "Next level →") }
                </nav>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Practice), cover: Some(one.cover()), body, ..page }
}

/// The measured value as a bar, with a line at the goal's limit.
pub(super) fn gauge(goal: &Goal, result: &Reached) -> Option<Html> {
    let (value, limit) = goal.gauge(result.value?)?;
    let [value, limit] = [value, limit].map(|fraction| format!("{:.0}%", 100.0 * fraction.clamp(0.01, 1.0)));
    Some(
        html! { <svg class="gauge" aria-hidden="true"><rect width={value} height="6" /><line x1={limit.clone()} x2={limit} y1="-3" y2="9" /></svg> },
    )
}

fn incident(incident: &Incident) -> Html {
    html! {
        <>
            <section>
                <h2>{ "What happened" }</h2>
                <p>{ incident.happened.clone() }</p>
                <p>{ external(&incident.post_mortem, "Read the post-mortem") }</p>
            </section>
            <section>
                <h2>{ "What we simplified" }</h2>
                <p>{ incident.simplified.clone() }</p>
                <p>{ "The fix in this level is ours. It isn’t necessarily what the company did." }</p>
            </section>
        </>
    }
}
