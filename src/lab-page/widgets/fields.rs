//! What many components share: text fields, lists, buttons, tables, and acting on an element once it is drawn.

use gloo::events::EventListener;
use netsplit_lab::{playback, setup};
use netsplit_scenes::catalogue::slide::WORDS;
use netsplit_scenes::terms;
use wasm_bindgen::JsValue;
use web_sys::{Element, File, HtmlElement, HtmlInputElement, Node};
use yew::virtual_dom::{VNode, VTag};

use super::texts;
use crate::browser::platform::await_text;
use crate::widgets::prelude::*;

pub(crate) type Press = Callback<MouseEvent>;

/// A term that links to its glossary entry.
pub(crate) fn word(name: &str, words: &'static str) -> Html {
    html! { <a class="word" href={terms::address(name)}>{ words }</a> }
}

/// A text whose terms link to the glossary.
pub(crate) fn linked(text: &str) -> Html {
    let piece = |(words, address): (&str, Option<String>)| match address {
        Some(href) => html! { <a class="word" {href}>{ words.to_owned() }</a> },
        None => html! { { words.to_owned() } },
    };
    terms::linked(text).into_iter().map(piece).collect()
}

/// Each option is its value and its text.
pub(crate) fn options<N: Into<AttrValue>, W: Into<AttrValue>>(
    of: impl IntoIterator<Item = (N, W)>,
    chosen: &str,
) -> Html {
    let option = |(name, words): (N, W)| {
        let (name, words) = (name.into(), words.into());
        let selected = name == chosen;
        html! { <option value={name} {selected}>{ words }</option> }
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

#[derive(Properties, PartialEq)]
struct TypedProps {
    field: Html,
}

/// Yew overwrites a field's value on every render, and the page renders constantly while the run plays. This component keeps
/// the typed text until it is confirmed or the value changes.
#[component]
fn Typed(TypedProps { field }: &TypedProps) -> Html {
    let (place, shown) = (use_node_ref(), use_mut_ref(|| None));
    use_effect_with((), {
        let (place, shown) = (place.clone(), shown.clone());
        move |()| {
            let listeners = place.cast::<Element>().map(|field| {
                let _ = field.set_attribute("data-settled", "true");
                [("input", false), ("change", true)].map(|(name, is_settled)| {
                    let (own, shown) = (field.clone(), shown.clone());
                    EventListener::new(&field, name, move |_| {
                        shown.borrow_mut().take_if(|_| is_settled);
                        let _ = own.set_attribute("data-settled", &is_settled.to_string());
                    })
                })
            });
            move || drop(listeners)
        }
    });
    let VNode::VTag(field) = field else { return field.clone() };
    let mut field = VTag::clone(field);
    let value = field.value().cloned();
    if let Some(typed) = place.cast::<HtmlInputElement>().filter(|_| *shown.borrow() == value) {
        field.set_value(typed.value());
    }
    *shown.borrow_mut() = value;
    field.node_ref = place;
    field.into()
}

/// An `<input>` that keeps what the user is typing across renders.
pub(crate) fn typed(field: Html) -> Html {
    html! { <Typed {field} /> }
}

/// A text field that reports every keystroke. Escape and slide remotes don't blur the field, so it would never fire `change`.
pub(crate) fn words_field(
    handle: &Handle,
    (name, label, value): (&'static str, String, &str),
    write: impl Fn(&mut Lab, Side, String) + 'static,
) -> Html {
    // Blur on Enter, so that a slide remote's keys aren't typed into the field.
    let onkeydown = |event: KeyboardEvent| {
        let _ = event
            .target_dyn_into::<HtmlElement>()
            .filter(|_| event.key() == "Enter")
            .map(|field| field.blur());
    };
    html! {
        <input type="text" data-control={name} aria-label={label.clone()} placeholder={label} maxlength={WORDS.to_string()}
            value={value.to_owned()} oninput={handle.enter(write)} {onkeydown} />
    }
}

/// A name that is edited in place.
pub(crate) fn name_field(
    control: &'static str,
    label: &'static str,
    name: &str,
    onchange: Callback<Event>,
) -> Html {
    typed(html! {
        <input type="text" class="rename" data-control={control} aria-label={label} title={label} placeholder={label}
            spellcheck="false" value={name.to_owned()} {onchange} />
    })
}

/// A table's header row. The first column's heading is for screen readers only.
pub(crate) fn head(first: &'static str, others: &[&'static str]) -> Html {
    html! {
        <thead><tr><th scope="col"><span class="unseen">{ first }</span></th>
            { for others.iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr></thead>
    }
}

pub(crate) fn file(
    name: &'static str,
    accept: Option<&'static str>,
    words: &'static str,
    take: Callback<File>,
) -> Html {
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        field.files().and_then(|files| files.get(0)).into_iter().for_each(|file| take.emit(file));
        // Otherwise choosing the same file again would fire no event.
        field.set_value("");
    };
    html! { <label class="file"><input type="file" data-control={name} {accept} {onchange} /><span>{ words }</span></label> }
}

/// Reads a file, and calls `take` with its name and either its text or an error message.
pub(crate) fn read(
    handle: &Handle,
    file: &File,
    most_bytes: usize,
    take: fn(&mut Lab, Side, &str, Result<String, String>),
) {
    let name = file.name();
    if file.size() > most_bytes as f64 {
        let why = texts::too_large(&name, most_bytes >> 20);
        return handle.act(move |lab, side| take(lab, side, &name, Err(why.clone())));
    }
    let done = handle.on(move |lab, side, text: Option<String>| {
        take(lab, side, &name, text.ok_or_else(|| texts::unreadable(&name)));
    });
    await_text(file.text(), done);
}

pub(crate) fn press(name: impl Into<AttrValue>, words: impl Into<AttrValue>, onclick: Press) -> Html {
    html! { <button type="button" data-control={name.into()} {onclick}>{ words.into() }</button> }
}

pub(crate) fn link(name: impl Into<AttrValue>, words: impl Into<AttrValue>, onclick: Press) -> Html {
    html! { <button type="button" class="text" data-control={name.into()} {onclick}>{ words.into() }</button> }
}

pub(crate) fn toggle(
    name: impl Into<AttrValue>,
    words: impl Into<AttrValue>,
    is_on: bool,
    onclick: Press,
) -> Html {
    html! {
        <button type="button" data-control={name.into()} aria-pressed={is_on.to_string()} {onclick}>{ words.into() }</button>
    }
}

/// A time in the run and what happened then. Clicking it moves the playhead there.
pub(crate) fn moment(at: Time, words: String, handle: &Handle) -> Html {
    html! {
        <button type="button" class="text" onclick={handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at))}>
            <span class="mono">{ units::playhead(at) }</span>{ " " }{ words }</button>
    }
}

/// Calls `act` on an element once it is rendered, and again whenever `of` changes.
#[hook]
pub(crate) fn use_drawn<E: AsRef<Node> + From<JsValue> + 'static, T: PartialEq + 'static>(
    place: &NodeRef,
    of: T,
    act: impl FnOnce(&E, &T) + 'static,
) {
    let place = place.clone();
    use_effect_with(of, move |of| {
        if let Some(element) = place.cast::<E>() {
            act(&element, of);
        }
    });
}

pub(crate) fn example_menu(lab: &Lab, handle: &Handle) -> Html {
    let scenario = lab.shown_run().session.scenario();
    let title = if scenario.title.is_empty() { texts::CUSTOM_RUN } else { &scenario.title };
    let choose = handle
        .to(To::A)
        .enter(|lab, _, number| setup::examples::open(&mut lab.workspace, number.parse().unwrap_or(0)));
    let (chosen, own) =
        (lab.workspace.example().map(|number| number.to_string()), [(String::new(), title.to_owned())]);
    let all = netsplit_lab::examples::ALL
        .iter()
        .enumerate()
        .map(|(number, example)| (number.to_string(), example.title.to_owned()));
    html! {
        <select id="example" class="example" data-control="example" onchange={choose}>
            { options(own.into_iter().filter(|_| chosen.is_none()).chain(all), chosen.as_deref().unwrap_or_default()) }
        </select>
    }
}

/// Sets pixel lengths through the CSSOM, because the page's Content-Security-Policy forbids style attributes.
pub(crate) fn set_lengths(element: &HtmlElement, lengths: &[(&str, f64)]) {
    for (name, length) in lengths {
        let _ = element.style().set_property(name, &format!("{length}px"));
    }
}

pub(crate) fn facts(facts: Vec<(String, String)>) -> Html {
    html! { <dl>{ for facts.into_iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl> }
}
