//! The snippets that put a scene into somebody else's page.

use netsplit_scenes::catalogue::embed::{EMBED_QUERY, Host};
use yew::prelude::*;

use crate::{app, browser, texts};

/// The snippets, if the address asks for those of a scene.
pub(crate) fn view(hash: &str, app: &app::Props) -> Option<Html> {
    let slug = hash.strip_prefix(browser::SNIPPETS)?;
    let scene = app.scenes.iter().find(|scene| scene.slug == slug)?;
    let address = format!("{}theatre.html{EMBED_QUERY}{}{slug}", browser::address(), browser::SCENE);
    let host = |host: Host| {
        html! {
            <details name="host" open={host == Host::Html}>
                <summary>{ host.name() }</summary>
                <p>{ host.instructions() }</p>
                <Snippet text={host.snippet(&address, &scene.title)} />
                if let Some(text) = host.file() { <Snippet {text} /> }
            </details>
        }
    };
    Some(html! {
        <section class="terms snippets">
            <h1>{ texts::IN_YOUR_PAGE }</h1>
            <p class="says"><a href={format!("{}{slug}", browser::SCENE)}>{ scene.title.clone() }</a></p>
            { for Host::ALL.map(host) }
        </section>
    })
}

#[derive(PartialEq, Properties)]
struct Props {
    text: String,
}

#[component]
fn Snippet(Props { text }: &Props) -> Html {
    let says = use_state(|| texts::COPY);
    let copy = {
        let (says, text) = (says.clone(), text.clone());
        move |_: MouseEvent| {
            let says = says.clone();
            browser::copy(&text, move |taken| {
                says.set(if taken { texts::IS_COPIED } else { texts::COPY_IT_YOURSELF });
            });
        }
    };
    html! { <p class="snippet"><code>{ text.clone() }</code><button onclick={copy}>{ *says }</button></p> }
}
