//! Dropdowns and their options.

pub(crate) mod browsing;

use netsplit_lab::page::downloads::Needs;
use netsplit_lab::{examples, setup};

use super::texts;
use crate::browser::platform;
use crate::widgets::prelude::*;

/// The entry of the examples that leads to the page with this path.
const CHALLENGES: &str = "challenges/";

/// Each option is its value and its text.
pub(crate) fn options<N: Into<AttrValue>, W: Into<AttrValue>>(
    of: impl IntoIterator<Item = (N, W)>,
    chosen: &str,
) -> Html {
    let option = |(name, words): (N, W)| {
        let (name, words) = (name.into(), words.into());
        // Browsers ignore a change of `selected` on an option that the user has picked before, so the key makes a new element.
        if name == chosen {
            html! { <option key="chosen" value={name} selected=true>{ words }</option> }
        } else {
            html! { <option value={name}>{ words }</option> }
        }
    };
    of.into_iter().map(option).collect()
}

/// A dropdown that selects one node or client, or all of them.
pub(crate) fn all_or_one(
    [id, control, label, all]: [&'static str; 4],
    names: &[String],
    chosen: Option<u16>,
    onchange: Callback<Event>,
) -> Html {
    let ones = names.iter().enumerate().map(|(number, name)| (number.to_string(), name.clone()));
    let chosen = chosen.map_or_else(|| "all".to_owned(), |number| number.to_string());
    let of = [("all".to_owned(), all.to_owned())].into_iter().chain(ones);
    html! {
        <div class="control choice"><label for={id}>{ label }</label>
            <select {id} data-control={control} {onchange}>{ options(of, &chosen) }</select></div>
    }
}

pub(crate) fn example_menu(lab: &Lab, handle: &Handle) -> Html {
    let scenario = lab.shown_run().session.scenario();
    let title = if scenario.title.is_empty() { texts::CUSTOM_RUN } else { &scenario.title };
    let open = handle
        .to(To::A)
        .needing(Needs::ALL_PROTOCOLS)
        .enter(|lab, _, number| setup::examples::open(&mut lab.workspace, number.parse().unwrap_or(0)));
    let listed = lab.workspace.example().filter(|number| examples::ALL[*number].is_listed());
    let chosen = listed.map(|number| number.to_string()).unwrap_or_default();
    let previous = chosen.clone();
    let choose = move |event: Event| {
        // A `<select>` isn't an `<input>`, but its value is read the same way.
        let menu = event.target_unchecked_into::<web_sys::HtmlInputElement>();
        if menu.value() == CHALLENGES {
            // The Back button may restore this page as it is now.
            menu.set_value(&previous);
            platform::open_page(CHALLENGES);
        } else {
            open.emit(event);
        }
    };
    let own = chosen.is_empty().then(|| (String::new(), title.to_owned()));
    let groups = examples::menu().into_iter().map(|(heading, numbers)| {
        let titles =
            numbers.into_iter().map(|number| (number.to_string(), examples::ALL[number].title.to_owned()));
        html! { <optgroup label={heading}>{ options(titles, &chosen) }</optgroup> }
    });
    html! {
        <select id="example" class="example" data-control="example" onchange={choose}>
            <option value={CHALLENGES}>{ texts::DESIGN_CHALLENGES }</option>
            { options(own, &chosen) }
            { groups.collect::<Html>() }
        </select>
    }
}
