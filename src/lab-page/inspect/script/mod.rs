//! Shows a user's script: its error and its source. Everything from the script is rendered as text.

pub(crate) mod error;
pub(crate) mod source;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_exercises::{address, catalogue};
use netsplit_lab::state::page::site_address;
use netsplit_lab::state::run::Run;

use crate::state::widgets::prelude::*;

/// A link to the editor with the run's script. `None` unless the script solves a known exercise.
fn edit_link(lab: &Lab, run: &Run) -> Option<Html> {
    let script = run.script()?;
    let id = catalogue::ids().find(|id| *id == script.exercise)?;
    let (source, opens_tab) = (AttrValue::from(script.source.clone()), lab.page().is_embedded());
    Some(html! { <EditLink {id} {source} {opens_tab} /> })
}

#[derive(Properties, PartialEq)]
struct EditLinkProps {
    id: &'static str,
    source: AttrValue,
    opens_tab: bool,
}

/// It is a component so that the source isn't compressed again for every frame.
#[component]
fn EditLink(EditLinkProps { id, source, opens_tab }: &EditLinkProps) -> Html {
    let href = site_address(&address::solution_address(id, source));
    html! { <a class="edit-code" data-control="edit-code" {href} target={opens_tab.then_some("_blank")}>{ texts::EDIT_THE_CODE }</a> }
}
