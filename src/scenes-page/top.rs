//! The line at the top: the name, the chapter, the lab, and a small menu.

use std::rc::Rc;

use crate::{browser, texts};
use netsplit_scenes::Scene;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    #[prop_or_default]
    pub(crate) scenes: Vec<Rc<Scene>>,
    /// The names of scenes that were played to their end.
    #[prop_or_default]
    pub(crate) played: Vec<String>,
    /// The open one.
    #[prop_or_default]
    pub(crate) scene: String,
    /// Starts the open scene over.
    #[prop_or_default]
    pub(crate) again: Callback<()>,
}

#[component]
pub(crate) fn Top(props: &Props) -> Html {
    let scenes = props.scenes.iter().skip(1);
    let item = |scene: &Rc<Scene>| {
        let (done, here) = (props.played.contains(&scene.slug), scene.slug == props.scene);
        let again = props.again.clone();
        // Going to the present address fires no event.
        let onclick = move |_: MouseEvent| {
            if here {
                again.emit(());
            }
        };
        html! {
            <a key={scene.slug.clone()} {onclick} aria-current={here.then_some("page")} href={format!("{}{}", browser::SCENE, scene.slug)}>
                { scene.title.clone() }
                if done {
                    <small>{ scene.card.clone() }</small>
                }
            </a>
        }
    };
    let has_card = |scene: &&Rc<Scene>| !scene.card.is_empty() && props.played.contains(&scene.slug);
    let cards = props.scenes.iter().filter(has_card).count();
    let is_open = use_state(|| false);
    let turn = |open: bool| {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(open)
    };
    let leave = {
        let is_open = is_open.clone();
        move |key: KeyboardEvent| {
            if key.key() == "Escape" {
                is_open.set(false);
            }
        }
    };
    html! {
        <header class="top" onkeydown={leave}>
            <a class="name" href="#/">
                <svg viewBox="0 0 26 16" aria-hidden="true"><circle class="ada" cx="4" cy="8" r="4" /><circle class="chie" cx="22" cy="8" r="4" /><path d="M8 8h3M15 8h3" /></svg>
                { texts::NETSPLIT }
            </a>
            <a class="shelf" href={browser::CHAPTER}>{ texts::CHAPTER }if cards > 0 { <span>{ texts::done(cards) }</span> }</a>
            <a class="lab" href="lab.html#/shops">{ texts::THE_LAB }</a>
            <button class="menu" aria-label={texts::MENU} aria-expanded={is_open.to_string()} onclick={turn(!*is_open)}>
                <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M3 6h14M3 10h14M3 14h14" /></svg>
            </button>
            if *is_open {
                <div class="behind" onclick={turn(false)}></div>
                <nav onclick={turn(false)}>
                    <a href={browser::CHAPTER}><b>{ texts::ALL_QUESTIONS }</b></a>
                    <a href={browser::INDEX}><b>{ texts::FIND_A_TERM }</b></a>
                    <a href="lab.html#/chapter/1/strong-against-eventual">{ texts::STRONG_OR_EVENTUAL }</a>
                    if !props.scene.is_empty() {
                        <a href={format!("{}{}", browser::SNIPPETS, props.scene)}>{ texts::IN_YOUR_PAGE }</a>
                    }
                    <hr />
                    { for scenes.map(item) }
                    <hr />
                    <a href="lab.html#/history">{ texts::CHECK_A_HISTORY }</a>
                    <a href="lab.html#/evidence">{ texts::PUBLISHED_FIGURES }</a>
                </nav>
            }
        </header>
    }
}
