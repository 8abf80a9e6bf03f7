//! The chapter: every scene with a picture, by the sections of the book. A played scene shows what it taught.

use std::rc::Rc;

use netsplit_scenes::Scene;
use netsplit_scenes::catalogue::cover::cover;
use netsplit_scenes::scene::SECTIONS;
use netsplit_scenes::terms::plain;
use yew::prelude::*;

use crate::stage::Stage;
use crate::texts;
use crate::{app, browser};

/// The list, if the address is its own or its older one.
pub(crate) fn view(hash: &str, app: &app::Props, played: &[String]) -> Option<Html> {
    let (scenes, others) = (app.scenes.clone(), app.others.clone());
    [browser::CHAPTER, "#/cards"]
        .contains(&hash)
        .then(|| html! { <Cards {scenes} {others} played={played.to_vec()} /> })
}

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// Played on this page.
    pub(crate) scenes: Vec<Rc<Scene>>,
    /// Played in the lab.
    pub(crate) others: Vec<Rc<Scene>>,
    /// The names of scenes that were played to their end.
    pub(crate) played: Vec<String>,
}

#[component]
pub(crate) fn Cards(props: &Props) -> Html {
    let is_copied = use_state(|| None);
    let copy = {
        let is_copied = is_copied.clone();
        move |_: MouseEvent| {
            let is_copied = is_copied.clone();
            browser::copy(&browser::address(), move |taken| is_copied.set(Some(taken)));
        }
    };
    let scenes: Vec<&Rc<Scene>> =
        props.scenes.iter().chain(&props.others).filter(|scene| !scene.card.is_empty()).collect();
    let section = |name: &&str| {
        let of = scenes.iter().filter(|scene| heading(scene) == *name);
        html! {
            <section key={(*name).to_owned()}>
                <h2>{ *name }</h2>
                <div>{ for of.map(|scene| html! { <Card key={scene.slug.clone()} scene={Rc::clone(scene)} is_played={props.played.contains(&scene.slug)} /> }) }</div>
            </section>
        }
    };
    let is_refused = *is_copied == Some(false);
    html! {
        <section class="cards" aria-label={texts::CHAPTER}>
            <h1>{ texts::WHAT_TO_KNOW }</h1>
            { for SECTIONS.iter().chain(&[texts::OTHER_SECTION]).filter(|name| scenes.iter().any(|scene| heading(scene) == **name)).map(section) }
            <p class="row">
                if is_refused {
                    <span>{ texts::NOT_COPIED }</span>
                    <a class="button" href={browser::address()}>{ browser::address() }</a>
                } else {
                    <button class="main" onclick={copy}>{ if is_copied.is_some() { texts::COPIED } else { texts::SEND } }</button>
                }
                <button onclick={|_| browser::print()}>{ texts::PRINT }</button>
                <a class="button" href="lab.html">{ texts::GO_TO_LAB }</a>
            </p>
        </section>
    }
}

/// The heading that a scene is listed under.
fn heading(scene: &Scene) -> &str {
    if scene.has_known_section() { &scene.section.0 } else { texts::OTHER_SECTION }
}

#[derive(PartialEq, Properties)]
struct CardProps {
    scene: Rc<Scene>,
    is_played: bool,
}

#[component(Card)]
fn card(CardProps { scene, is_played }: &CardProps) -> Html {
    let picture = use_memo(Rc::clone(scene), cover);
    let address = if scene.beats.is_empty() { "lab.html#/chapter/1/" } else { browser::SCENE };
    html! {
        <a class={classes!("card", is_played.then_some("played"))} href={format!("{address}{}", scene.slug)}>
            <span class="picture" aria-hidden="true"><Stage picture={(*picture).clone()} /></span>
            <b>{ scene.title.clone() }</b>
            <small>{ if *is_played { scene.card.clone() } else { plain(&scene.terms) } }</small>
            if !*is_played { <small class="on-paper">{ scene.card.clone() }</small> }
        </a>
    }
}
