//! Renders the components to HTML.

use netsplit_content::{Button, Press};
use yew::LocalServerRenderer;

use crate::strip::{Props, Strip};

#[test]
fn names_have_their_colours_and_buttons_their_words() {
    let props = yew::props!(Props {
        sentence: "Both, Ada and Chie.".to_owned(),
        people: vec!["ada".to_owned(), "chie".to_owned()],
        buttons: vec![Button::new("Next step", Press::Go, true)],
    });
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a thread");
    let html = LocalServerRenderer::<Strip>::with_props(props).hydratable(false).render();
    let strip = tokio::task::LocalSet::new().block_on(&runtime, html);
    assert!(
        strip.contains(
            r#"Both, <b translate="no" class="ada">Ada</b> and <b translate="no" class="chie">Chie.</b>"#
        ),
        "{strip}"
    );
    assert!(strip.contains("<button class=\"main pinned\">Next step</button>"), "{strip}");
}
