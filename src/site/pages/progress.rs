//! The page that shows the reader's progress, and moves it to another browser. The scripts in `static/scripts/progress/` run it.

use netsplit_content::chapters::Chapter;
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;
use crate::main_path::view;
use crate::widgets::footer::footer;
use crate::widgets::{Links, ids};

pub(super) const MAY_BE_DELETED: &str =
    "Safari deletes your progress and drafts if you don’t use Netsplit for a week.";

pub(super) fn page(content: &Content) -> Page {
    let description = "See your finished scenes, solved levels and predictions, and move them to another browser with a link or a file.";
    let mut page = Page::new("progress/", "Your progress", description);
    page.styles.push("progress.css".to_owned());
    let links = Links::new(content, &page);
    let head = html! { for script in ["static/students.js", "static/progress.js"] { <script src={links.to(script)} defer=true></script> } };
    let body = html! {
        <>
            <main class="column your-progress">
                <h1>{ "Your progress" }</h1>
                <noscript>
                    <p>{ "Netsplit has no accounts, so your finished scenes, solved levels, predictions and practice scores are stored in your browser. This page exports them as a link or a file, which you can import into another browser." }</p>
                    <p>{ "Turn on JavaScript to see your progress, or to move it." }</p>
                </noscript>
                <p id="import-result" role="status" tabindex="-1"></p>
                <div data-if-script="" hidden=true>
                    { summary(&links) }
                    <div class="transfer">{ export() }{ import() }</div>
                    <p class="note">{ MAY_BE_DELETED }{ " Download the file to keep a backup." }</p>
                    <p class="note" data-if-progress="" hidden=true>
                        { "Your progress is saved only in this browser. " }<button data-control="reset-progress">{ "Reset" }</button>
                    </p>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { head, body, ..page }
}

fn summary(links: &Links<'_>) -> Html {
    let chapters = links.content.book.chapters.iter().filter(|chapter| chapter.cards().next().is_some());
    let item = |chapter: &Chapter| {
        html! { <li><a href={links.to(&chapter.path())}>{ format!("Chapter {}", chapter.number) }</a>{ view::progress(links, chapter) }</li> }
    };
    let cards: Vec<_> = links.content.book.cards().map(|one| ids(&one)).collect();
    html! {
        <div class="panel-box">
            <ul class="totals">
                <li><b data-count="scene" data-cards={cards.join(" ")}>{ "0" }</b><a href={links.to("book/")}>{ "Finished scenes" }</a></li>
                <li><b data-count="level">{ "0" }</b><a href={links.to("challenges/")}>{ "Solved levels" }</a></li>
                <li><b data-count="exercise">{ "0" }</b><a href={links.to(crate::exercises::PATH)}>{ "Solved exercises" }</a></li>
                <li><b data-count="quiz score">{ "0" }</b>{ "Chapter quizzes" }</li>
                <li><b data-count="prediction">{ "0" }</b>{ "Predictions" }</li>
                <li><b data-count="practice topic">{ "0" }</b><a href={links.to("practice/")}>{ "Practised topics" }</a></li>
                <li><b data-count="draft">{ "0" }</b>{ "Exercise drafts" }</li>
                <li><b data-count="explanation">{ "0" }</b>{ "Exercise explanations" }</li>
                <li><b data-count="attempt">{ "0" }</b>{ "Attempts" }</li>
                <li><b data-count="changed run">{ "0" }</b>{ "Changed runs" }</li>
                <li><b data-count="slide">{ "0" }</b>{ "Slides" }</li>
                <li><b data-count="assignment draft">{ "0" }</b>{ "Assignment drafts" }</li>
            </ul>
            <ol class="chapter-tallies">{ for chapters.map(item) }</ol>
        </div>
    }
}

fn export() -> Html {
    html! {
        <section>
            <h2>{ "Export to another browser" }</h2>
            <p id="no-progress" class="note">{ "There’s nothing to export yet. Finish a scene or solve a level first." }</p>
            <div id="export" hidden=true>
                <label hidden=true>{ "Whose work goes into the file?" }<select id="progress-student" required=true></select></label>
                <label class="check" hidden=true>
                    <input id="progress-unnamed" type="checkbox" />{ "Include drafts, attempts and slides that have no name" }
                </label>
                <label>{ "Open this link in the other browser" }<input id="progress-link" readonly=true /></label>
                <div class="actions">
                    <button class="action filled" data-control="copy-progress" aria-live="polite">{ "Copy link" }</button>
                    <button class="action" data-control="download-progress">{ "Download a file" }</button>
                </div>
                <p class="note">
                    { "Both contain your progress so far, but only the file includes your own work, such as drafts, attempts and slides." }
                </p>
                <p id="local-link" class="note" hidden=true>{ "This link points to your disk. On another device, paste it into Netsplit’s progress page." }</p>
            </div>
        </section>
    }
}

fn import() -> Html {
    html! {
        <form>
            <h2>{ "Import into this browser" }</h2>
            <label>{ "Paste a link from the other browser" }<textarea id="pasted-link" required=true spellcheck="false" autocapitalize="none" /></label>
            <div class="actions">
                <button class="action" data-control="import-progress">{ "Import link" }</button>
                <button class="action" type="button" data-control="choose-progress">{ "Choose a file" }</button>
            </div>
            <input id="progress-file" type="file" hidden=true />
            <p class="note">{ "Importing adds to your progress. It never replaces your work, and of two scores it keeps the better one." }</p>
        </form>
    }
}
