//! Dropdowns and their options.

pub(crate) mod browsing;

use netsplit_lab::state::downloads::Needs;
use netsplit_lab::{design::setup, state::examples};

use super::texts;
use crate::state::browser::platform;
use crate::state::widgets::prelude::*;

/// The entries of the examples that lead to other pages, by their paths.
const PAGES: [(&str, &str); 2] =
    [("examples/", texts::ALL_EXAMPLES), ("challenges/", texts::DESIGN_CHALLENGES)];

const NEW_CLUSTER: &str = "new";
/// The id follows.
const EXPERIMENT: &str = "experiment/";

/// An entry of a list: its value, its text, and whether it comes before “More”.
pub(crate) type Choice = (String, String, bool);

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

pub(crate) fn options_with_more(of: &[Choice], chosen: &str) -> Html {
    let part = |is_common: bool| {
        options(of.iter().filter(|one| one.2 == is_common).map(|one| (one.0.clone(), one.1.clone())), chosen)
    };
    html! {
        <>{ part(true) }if of.iter().any(|one| !one.2) { <optgroup label={texts::MORE_CHOICES}>{ part(false) }</optgroup> }</>
    }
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
        .needing(Needs::ANY_RUN)
        .enter(|lab, _, number| setup::examples::open(&mut lab.workspace, number.parse().unwrap_or(0)));
    let listed = lab.workspace.example().filter(|number| examples::ALL[*number].is_listed());
    let chosen = listed.map(|number| number.to_string()).unwrap_or_default();
    let previous = chosen.clone();
    let (for_new, for_experiment) = (handle.to(To::A), handle.to(To::A).needing(Needs::EVERYTHING));
    let choose = move |event: Event| {
        // A `<select>` isn't an `<input>`, but its value is read the same way.
        let menu = event.target_unchecked_into::<web_sys::HtmlInputElement>();
        if let Some((path, _)) = PAGES.iter().find(|(path, _)| menu.value() == *path) {
            // The Back button may restore this page as it is now.
            menu.set_value(&previous);
            platform::open_page(path);
        } else if menu.value() == NEW_CLUSTER {
            menu.set_value(&previous);
            for_new.act(|lab, _| setup::examples::open_new_cluster(&mut lab.workspace));
        } else if let Some(id) = menu.value().strip_prefix(EXPERIMENT).map(str::to_owned) {
            menu.set_value(&previous);
            for_experiment.act(move |lab, _| lab.go_to_experiment(&id));
        } else {
            open.emit(event);
        }
    };
    let own = chosen.is_empty().then(|| (String::new(), title.to_owned()));
    let groups = examples::menu().into_iter().map(|(heading, numbers)| {
        let labels = numbers
            .into_iter()
            .map(|number| (number.to_string(), examples::ALL[number].menu_label().to_owned()));
        html! { <optgroup label={heading}>{ options(labels, &chosen) }</optgroup> }
    });
    html! {
        <select id="example" class="example" data-control="example" onchange={choose}>
            <option value={NEW_CLUSTER}>{ texts::NEW_CLUSTER }</option>
            { for PAGES.map(|(path, title)| html! { <option value={path}>{ title }</option> }) }
            { options(own, &chosen) }
            <optgroup label={texts::FROM_THE_BOOK}>
                { options(examples::experiments::ALL.iter().map(|one| (format!("{EXPERIMENT}{}", one.id), one.question)), &chosen) }
            </optgroup>
            { groups.collect::<Html>() }
        </select>
    }
}
