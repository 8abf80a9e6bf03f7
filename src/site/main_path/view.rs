//! The main path on the pages: its counter, its buttons and its overview. `static/scripts/site/resume.js` adapts them to the reader's progress.

use netsplit_content::chapters::Chapter;
use yew::prelude::*;

use super::{Activity, Position, activities, first, has_scene};
use crate::widgets::{Links, count, tally_of};

impl Position<'_> {
    pub(crate) fn counter(&self, links: &Links<'_>) -> Html {
        html! {
            <span data-counter="">
                <a href={links.to(&self.chapter.path())}>{ format!("Chapter {}", self.chapter.number) }</a>
                { format!(" · {} of {} on the main path", self.number, self.chapter.main_path.len()) }
            </span>
        }
    }

    /// The counter with a Skip link, for an activity that the reader may be unable to finish.
    pub(crate) fn bar(&self, links: &Links<'_>) -> Html {
        let Activity { ids, path, name, .. } = self.next.clone();
        html! {
            <p class="eyebrow path-bar">
                { self.counter(links) }
                <a href={links.to(&path)} data-skip={ids} data-path={path} data-name={name}>{ "Skip →" }</a>
            </p>
        }
    }
}

/// The main button at the end of an activity. It leads to the first unfinished one of `candidates`, or else to the last.
pub(crate) fn onward(links: &Links<'_>, candidates: impl IntoIterator<Item = Activity>) -> Html {
    let button = |(index, next): (usize, Activity)| {
        html! {
            <a class="action filled onward" href={links.to(&next.path)} data-onward="" data-done={next.ids} hidden={index > 0}>
                <span><small>{ next.label }</small><b>{ next.name }</b></span>
            </a>
        }
    };
    candidates.into_iter().enumerate().map(button).collect()
}

/// The reader's progress in a chapter, as every page counts it. Without a main path, all of its scenes count.
pub(crate) fn progress(links: &Links<'_>, chapter: &Chapter) -> Html {
    let mut counted = activities(links.content, chapter);
    if counted.is_empty() {
        counted.extend(chapter.cards().map(Activity::scene));
    }
    tally_of(&counted.into_iter().map(|one| one.ids).collect::<Vec<_>>(), "part")
}

pub(crate) fn overview(links: &Links<'_>, chapter: &Chapter) -> Html {
    let all = activities(links.content, chapter);
    let item = |(one, number): (Activity, usize)| {
        html! { <li><a href={links.to(&one.path)} data-done={one.ids}><i>{ number }</i><span>{ one.name }<small></small></span></a></li> }
    };
    html! {
        if !all.is_empty() {
            <section class="main-path">
                <div><h2>{ "The main path" }</h2>{ progress(links, chapter) }</div>
                <ol>{ for all.into_iter().zip(1..).map(item) }</ol>
            </section>
        }
    }
}

/// The button that starts one chapter or the whole book, with the hidden tracks of links from which a script picks where to continue.
pub(crate) fn resume(links: &Links<'_>, only: Option<&Chapter>) -> Html {
    let content = links.content;
    let chapters = only.map_or(&*content.book.chapters, std::slice::from_ref);
    let Some(start) = chapters.iter().find_map(|chapter| first(content, chapter)) else {
        return Html::default();
    };
    let paths =
        chapters.iter().flat_map(|one| activities(content, one).into_iter().chain([Activity::end(one)]));
    html! {
        <>
            <a class="action filled" href={links.to(&start.path)} data-continue="">{ format!("Start: {} →", start.name) }</a>
            { track(links, paths) }
            { track(links, chapters.iter().flat_map(Chapter::cards).map(Activity::scene)) }
            if only.is_none() {
                { track(links, content.challenges.iter().map(Activity::level)) }
                { track(links, content.exercises.iter().map(Activity::exercise)) }
            }
        </>
    }
}

/// A link to the first unfinished scene that the main path left out.
pub(crate) fn remaining(links: &Links<'_>, chapter: &Chapter) -> Html {
    let others: Vec<_> =
        chapter.cards().filter(|one| !has_scene(chapter, one.id())).map(Activity::scene).collect();
    html! {
        if let Some(path) = others.first().map(|one| links.to(&one.path)) {
            <a class="action onward" href={path} data-remaining="">
                <span><small>{ count(others.len(), "optional scene") }</small><b>{ "Play the remaining scenes" }</b></span>
            </a>
            { track(links, others.into_iter()) }
        }
    }
}

fn track(links: &Links<'_>, activities: impl Iterator<Item = Activity>) -> Html {
    let link =
        |one: Activity| html! { <a href={links.to(&one.path)} data-done={one.ids} data-name={one.name}></a> };
    html! { <span data-track="" hidden=true>{ for activities.map(link) }</span> }
}
