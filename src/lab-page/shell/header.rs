//! The page's header: the run's name, the examples, sharing, and the links to other pages.

use netsplit_lab::setup::topology;

use super::texts;
use crate::widgets::fields::name_field;
use crate::widgets::icons::{Icon, button, icon};
use crate::widgets::prelude::*;
use crate::widgets::select::example_menu;

/// Above a map, the links are in a menu, which leaves room for the run's name.
#[component]
pub(crate) fn Header(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let current = |here: bool| here.then_some("page");
    let (route, theme) = (&lab.page().route, lab.page().theme.next());
    let theme_words = texts::colours(lab.page().theme.name(), theme.name());
    let presents = lab.present.is_on() || lab.present.is_preparing();
    let has_menu = !route.is_page();
    let places = html! {
        <nav aria-label={texts::PAGES}>
            <a href="theatre.html#/chapter/1" aria-current={current(route.is_chapter())}>{ texts::CHAPTER_1 }</a>
            <a href="#/lab" aria-current={current(route.is_lab())}>{ texts::LAB }</a>
            if has_menu { <a href="course.html">{ texts::LESSON_PLANS }</a> }
            <a href="#/history" aria-current={current(route.is_history())}>{ texts::HISTORIES }</a>
            <a href="#/evidence" aria-current={current(route.is_evidence())}>{ texts::VALIDATION }</a>
        </nav>
    };
    let share = html! {
        <button type="button" class="share-button" data-control="share" aria-label={texts::SHARE} onclick={handle.press(|lab, _| lab.share.open(&mut lab.workspace))}>
            { icon(Icon::SHARE) }<span>{ texts::SHARE }</span>
        </button>
    };
    let tools = html! {
        <>
            <button type="button" class="share-button" data-control="present" aria-label={texts::PRESENT} popovertarget="more" popovertargetaction="hide"
                aria-expanded={if presents { "true" } else { "false" }} onclick={handle.press(|lab, _| lab.present.toggle_preparing())}>
                { icon(Icon::PRESENT) }<span>{ texts::PRESENT }</span>
            </button>
            { button(Icon::THEME, theme_words, "theme", false, handle.press(move |lab, _| lab.workspace.page.choose_theme(theme, &mut lab.workspace.out))) }
            <button type="button" class="quiet question" data-control="help" title={texts::HELP_WITH_KEY} aria-label={texts::HELP}
                onclick={handle.press(|lab, _| lab.workspace.page.help = !lab.page().help)}>{ "?" }</button>
        </>
    };
    html! {
        <header class="top">
            <h1><a href="./">{ texts::NETSPLIT }</a></h1>
            if lab.page().has_tools() {
                { name_field("title", texts::NAME_THIS_RUN, &lab.shown_run().session.scenario().title, handle.to(To::Each).enter(|lab, side, title| topology::retitle(&mut lab.workspace, side, &title))) }
            }
            if has_menu {
                <div class="tools">
                    if route.is_chapter() { <a class="to-chapter" href="theatre.html#/chapter/1">{ texts::CHAPTER_1 }</a> }
                    if lab.page().has_tools() && lab.assignment().is_none() {
                        <label class="examples">{ texts::EXAMPLES }{ icon(Icon::EXPAND) }{ example_menu(lab, handle) }</label>
                    }
                    { share }
                    // The browser closes it on Escape or a click elsewhere.
                    <button type="button" data-control="more" popovertarget="more">{ texts::MORE }</button>
                    <div class="menu-more" id="more" popover="auto">{ places }<p>{ tools }</p></div>
                </div>
            } else {
                { places }
                <div class="tools">{ share }{ tools }</div>
            }
        </header>
    }
}
