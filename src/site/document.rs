//! Renders the pages' Yew components as text. `frame/document.rs` adds the rest of the document.

use yew::LocalServerRenderer;
use yew::prelude::*;

pub(crate) type Page = netsplit_site_frame::Page<Html>;
pub(crate) type RenderedPage = netsplit_site_frame::Page<String>;

#[derive(PartialEq, Properties)]
struct FragmentProps {
    html: Html,
}

#[component]
fn Fragment(FragmentProps { html }: &FragmentProps) -> Html {
    html.clone()
}

pub(crate) fn to_text(html: Html) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .build()
        .expect("a runtime without I/O needs no resources");
    let text = LocalServerRenderer::<Fragment>::with_props(FragmentProps { html }).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, text)
}
