//! The index: type a term, see it happen. The address names the open term, so that people can send it, and come back to it.

use std::rc::Rc;

use netsplit_scenes::terms::{Index, See, Term, called, unpack};
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::linked::linked;
use crate::{browser, texts};

/// The index, if the address is its own or that of a term.
pub(crate) fn view(hash: &str) -> Option<Html> {
    let slug = hash.strip_prefix(browser::INDEX)?.to_owned();
    Some(html! { <Loaded {slug} /> })
}

#[derive(PartialEq, Properties)]
struct LoadedProps {
    slug: String,
}

/// The index, once its file is there.
#[component(Loaded)]
fn loaded(LoadedProps { slug }: &LoadedProps) -> Html {
    let index = use_state(|| None);
    use_effect_with((), {
        let index = index.clone();
        move |()| {
            yew::platform::spawn_local(async move {
                let text = browser::fetch("terms.txt").await.unwrap_or_default();
                index.set(Some(unpack(&text).ok().map(|terms| Rc::new(Index::new(terms)))));
            });
        }
    });
    match &*index {
        Some(Some(index)) => html! { <Terms index={Rc::clone(index)} slug={slug.clone()} /> },
        Some(None) => html! { <section class="terms"><p role="alert">{ texts::NO_TERMS }</p></section> },
        None => Html::default(),
    }
}

#[derive(Properties)]
pub(crate) struct Props {
    pub(crate) index: Rc<Index>,
    /// What stands behind [`browser::INDEX`] in the address.
    pub(crate) slug: String,
}

/// The index never changes.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.index, &other.index) && self.slug == other.slug
    }
}

#[component]
pub(crate) fn Terms(props: &Props) -> Html {
    let typed = use_state(String::new);
    let (field, see) = (use_node_ref(), use_node_ref());
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.cast::<HtmlElement>() {
            // Without the focus, one has to tap first.
            let _ = field.focus();
        }
    });
    // A term has an address for each of its names.
    let in_address = called(props.index.terms(), &props.slug).map(|term| &term.slug);
    let is_named = |term: &&Term| Some(&term.slug) == in_address;
    let asks = !typed.trim().is_empty();
    let shown: Vec<&Term> =
        if asks { props.index.find(&typed) } else { props.index.terms().iter().filter(is_named).collect() };
    let named = shown.iter().position(is_named);
    // The address follows what is typed a moment later.
    let open = named.unwrap_or_default();
    use_effect_with(props.slug.clone(), {
        let (typed, is_elsewhere) = (typed.clone(), asks && named.is_none() && !props.slug.is_empty());
        move |_| {
            if is_elsewhere {
                typed.set(String::new());
            }
        }
    });
    let oninput = {
        let (typed, index) = (typed.clone(), Rc::clone(&props.index));
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            let first = address(index.find(&text).first().copied());
            typed.set(text);
            browser::replace(&first);
        }
    };
    let onkeydown = {
        let (typed, see) = (typed.clone(), see.clone());
        let last = shown.len().saturating_sub(1);
        let beside = [open.saturating_sub(1), last.min(open + 1)];
        let [above, below] = beside.map(|place| address(shown.get(place).copied()));
        move |event: KeyboardEvent| {
            // Elsewhere on the page, letters and digits press buttons.
            event.stop_propagation();
            match event.key().as_str() {
                "ArrowUp" => browser::replace(&above),
                "ArrowDown" => browser::replace(&below),
                "Enter" => see.cast::<HtmlElement>().iter().for_each(HtmlElement::click),
                "Escape" => {
                    typed.set(String::new());
                    browser::replace(browser::INDEX);
                }
                _ => return,
            }
            event.prevent_default();
        }
    };
    let row = |(place, term): (usize, &Term)| {
        if place == open {
            let related = related(term, props.index.terms());
            html! { <Entry key={term.slug.clone()} term={term.clone()} {related} see={see.clone()} /> }
        } else {
            html! { <a key={term.slug.clone()} href={address(Some(term))}><b>{ term.name.clone() }</b>{ term.says.clone() }</a> }
        }
    };
    html! {
        <section class="terms" aria-label={texts::INDEX}>
            <input ref={field} type="search" value={(*typed).clone()} placeholder={texts::TYPE_A_TERM} aria-label={texts::TYPE_A_TERM}
                autocomplete="off" autocapitalize="none" spellcheck="false" {oninput} {onkeydown} />
            // An element of its own: beside a list that changes, the field would be made anew with every letter.
            <div>
                { for shown.iter().copied().enumerate().map(row) }
                if asks && shown.is_empty() {
                    <p role="status">{ texts::NOTHING_FOUND }</p>
                }
                if !asks || shown.is_empty() {
                    { topics(props.index.terms()) }
                }
            </div>
        </section>
    }
}

fn address(term: Option<&Term>) -> String {
    format!("{}{}", browser::INDEX, term.map_or("", |term| &term.slug))
}

/// A term's related names as a text, with a link on each name that another entry explains.
fn related(term: &Term, terms: &[Term]) -> String {
    let name = |name: &String| match called(terms, name) {
        Some(other) if other.slug != term.slug => format!("[{name}]"),
        _ => name.clone(),
    };
    term.related.iter().map(name).collect::<Vec<_>>().join(", ")
}

#[derive(PartialEq, Properties)]
struct EntryProps {
    term: Term,
    related: String,
    /// The first place to see it.
    see: NodeRef,
}

#[component(Entry)]
fn entry(EntryProps { term, related, see }: &EntryProps) -> Html {
    let place = |place: &See, link: NodeRef| {
        let say = if place.is_moment() { texts::SEE_IT } else { texts::PLAY_IT };
        html! { <a class="see" ref={link} href={place.address.clone()}><b>{ say }</b>{ place.say.clone() }</a> }
    };
    html! {
        <article>
            <h1 aria-live="polite">
                { term.name.clone() }
                if !term.also.is_empty() {
                    { " " }
                    <small>{ texts::also_called(term.also.join(", ")) }</small>
                }
            </h1>
            <p class="says">{ term.says.clone() }</p>
            { for term.see.first().map(|first| place(first, see.clone())) }
            <p>{ linked(&term.unlike) }</p>
            { for term.questions.iter().map(|question| html! { <p><b>{ question.ask.clone() }</b>{ " " }{ linked(&question.say) }</p> }) }
            { for term.see.iter().skip(1).map(|other| place(other, NodeRef::default())) }
            if !related.is_empty() {
                <p><b>{ texts::RELATED }</b>{ " " }{ linked(related) }</p>
            }
        </article>
    }
}

/// Every term under its topic, for readers who don't know the word yet.
fn topics(terms: &[Term]) -> Html {
    let topic = |terms: &[Term]| {
        let link = |term: &Term| html! { <a href={address(Some(term))}>{ term.name.clone() }</a> };
        html! { <nav aria-label={terms[0].topic.clone()}><h2>{ terms[0].topic.clone() }</h2>{ for terms.iter().map(link) }</nav> }
    };
    terms.chunk_by(|a, b| a.topic == b.topic).map(topic).collect()
}
