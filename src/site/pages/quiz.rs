//! The page of the quiz on a chapter's main path.

use netsplit_content::chapters::Chapter;
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::practice::{quiz_app, with_app};
use crate::content::Content;
use crate::document::Page;
use crate::main_path::view::onward;
use crate::main_path::{Activity, Position};
use crate::widgets::Links;
use crate::widgets::footer::footer;

pub(super) fn page(content: &Content, chapter: &Chapter) -> Option<Page> {
    let quiz = Activity::quiz(chapter);
    let position = Position::of(content, &quiz)?;
    let description =
        format!("A short quiz on the key scenes of “{}”. A simulator checks every answer.", chapter.title);
    let page = with_app(Page::new(&quiz.path, &quiz.name, description));
    let links = Links::new(content, &page);
    let body = html! {
        <>
            <main class="column chapter-quiz" data-this-activity={quiz.ids}>
                <div class="title">{ position.bar(&links) }<h1><b>{ quiz.name }</b></h1></div>
                { quiz_app(&links, chapter) }
                { onward(&links, [position.next.clone()]) }
            </main>
            { footer(&links.root) }
        </>
    };
    Some(Page { area: Some(Area::Chapters), body, ..page })
}
