//! Text fields that keep working while the page re-renders.

use gloo::events::EventListener;
use netsplit_content::catalogue::slide::WORDS;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::virtual_dom::{VNode, VTag};

use crate::state::widgets::prelude::*;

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
///
/// Read `value` from the lab in the component that shows the field. Yew can pause between a parent and its child, so a
/// property may be a keystroke behind, and rendering it would erase that keystroke.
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

/// A listener that passes on the value of the event's field.
pub(crate) fn entered<E: AsRef<Event> + 'static>(callback: &Callback<String>) -> Callback<E> {
    callback.reform(|event: E| crate::state::browser::platform::value(event.as_ref()))
}
