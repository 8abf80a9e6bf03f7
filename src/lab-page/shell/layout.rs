//! The layout around the map: the header, the caption, the panels beside the map and the views below it.

use netsplit_lab::compare;
use netsplit_lab::playback::{bookmarks, branches};
use netsplit_lab::setup::topology;

use super::texts;
use crate::compare::compare_button;
use crate::shell::overview::Overview;
use crate::shell::panels;
use crate::widgets::buttons::toggle;
use crate::widgets::fields::name_field;
use crate::widgets::icons::{Icon, button, icon};
use crate::widgets::lazy;
use crate::widgets::prelude::*;

/// The simple layout shows only navigation and sharing; the rest is in a menu.
#[component]
pub(crate) fn Header(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let current = |here: bool| here.then_some("page");
    let (route, theme) = (&lab.page().route, lab.page().theme.next());
    let theme_words = texts::colours(lab.page().theme.name(), theme.name());
    let presents = lab.present.is_on() || lab.present.is_preparing();
    let is_simple = lab.page().is_simple() || route.is_chapter();
    let places = html! {
        <nav aria-label={texts::PAGES}>
            <a href="theatre.html#/chapter/1" aria-current={current(route.is_chapter())}>{ texts::CHAPTER_1 }</a>
            <a href="#/lab" aria-current={current(route.is_lab())}>{ texts::LAB }</a>
            if is_simple { <a href="course.html">{ texts::LESSONS_FOR_A_CLASS }</a> }
            <a href="#/history" aria-current={current(route.is_history())}>{ texts::HISTORIES }</a>
            <a href="#/evidence" aria-current={current(route.is_evidence())}>{ texts::HOW_DO_WE_KNOW }</a>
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
            if route.is_lab() && !is_simple {
                { button(Icon::FIT, texts::HIDE_TOOLS, "tools", false, handle.press(|lab, _| lab.workspace.page.toggle_tools(&mut lab.workspace.out))) }
            }
            { button(Icon::THEME, theme_words, "theme", false, handle.press(move |lab, _| lab.workspace.page.choose_theme(theme, &mut lab.workspace.out))) }
            <button type="button" class="quiet question" data-control="help" title={texts::HELP_WITH_KEY} aria-label={texts::HELP}
                onclick={handle.press(|lab, _| lab.workspace.page.help = !lab.page().help)}>{ "?" }</button>
        </>
    };
    html! {
        <header class="top">
            <h1><a href="./">{ texts::NETSPLIT }</a></h1>
            if lab.page().is_simple() {
                { name_field("title", texts::NAME_THIS_RUN, &lab.shown_run().session.scenario().title, handle.to(To::Each).enter(|lab, side, title| topology::retitle(&mut lab.workspace, side, &title))) }
            }
            if is_simple {
                <div class="tools">
                    if route.is_chapter() { <a class="to-chapter" href="theatre.html#/chapter/1">{ texts::CHAPTER_1 }</a> }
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

#[component]
pub(crate) fn Caption(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let show = handle.press(|lab, _| lab.workspace.page.panel = Panel::NODE_STATE);
    html! {
        <>
            if lab.has_caption(lab.shown_side()) { <p class="caption" aria-hidden="true">{ lab.caption(lab.shown_side()) }</p> }
            if let Some(words) = lab.map(lab.shown_side()).describe_selection().filter(|_| !(lab.page().is_simple() && (lab.shown_run().has_sites() || lab.shown_run().is_from_scene()) && lab.page().dock.is_none())) {
                <button type="button" class="selected-chip" data-control="inspect" onclick={show} title={words.clone()}>
                    <span class="unseen">{ texts::SELECTED_BEFORE }</span><b>{ words }</b><span>{ texts::INSPECT }</span></button>
            }
        </>
    }
}

/// The panels. The simple layout has a row of buttons under the map, and a panel opens in its place.
#[component]
pub(crate) fn ToolPanels(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let is_there = |tab: &&Tab| (tab.is_there)(lab);
    let is_first_screen =
        lab.page().is_simple() && lab.page().panel == Panel::OVERVIEW && lab.assignment().is_none();
    let tools = if is_first_screen { None } else { lazy::wanted() };
    if tools.is_none() && !is_first_screen {
        return html! { <aside class="panels" id="inside" tabindex="-1" aria-label={texts::THIS_RUN}>{ lazy::placeholder() }</aside> };
    }
    let beside = tools.map_or(&[][..], |tools| tools.beside);
    let shown = panels::find(beside, lab.page().panel).filter(is_there);
    let assignment = tools.map(|tools| (tools.assignment)(handle)).unwrap_or_default();
    if lab.page().is_simple() {
        let back = handle.to(To::A).press(|lab, _| compare::close_panel(&mut lab.workspace));
        let opened = if lab.page().panel == Panel::SETUP {
            Some((texts::SET_UP, lazy::show(|tools| tools.controls, handle)))
        } else {
            shown.map(|tab| (tab.shows, (tab.view)(handle)))
        };
        return html! {
            <aside class={classes!("panels", opened.is_some().then_some("has-tool"))} id="inside" tabindex="-1" aria-label={opened.as_ref().map_or(texts::THIS_RUN, |(title, _)| *title)}>
                { assignment }
                if let Some((title, view)) = opened {
                    <header class="opened"><h2>{ title }</h2>{ button(Icon::CLOSE, texts::BACK_TO_THE_RUN, "panel-close", false, back) }</header>
                    { view }
                } else { <Overview handle={handle.clone()} /> }
            </aside>
        };
    }
    let shown = shown.unwrap_or(&beside[0]);
    let present = &lab.present;
    let has_only_meters =
        present.is_on() && !lab.page().tools && matches!(lab.page().panel, Panel::OVERVIEW | Panel::COMPARE);
    let choice = |tab: &Tab| {
        let (panel, is_on) = (tab.panel, shown.panel == tab.panel);
        toggle(
            format!("panel-{}", panel.0),
            tab.title,
            is_on,
            handle.press(move |lab, _| lab.workspace.page.panel = panel),
        )
    };
    html! {
        <aside class={classes!("panels", (has_only_meters && !present.shows_question()).then_some("empty"))} id="inside" tabindex="-1" aria-label={shown.shows}>
            <h2 class="unseen">{ shown.shows }</h2>
            <div class="panel-choice" role="group" aria-label={texts::PANELS}>{ for beside.iter().filter(is_there).map(choice) }</div>
            { assignment }
            if present.shows_question() { { lazy::show(|tools| tools.question, handle) } }
            // In a presentation, the meters show the outcome.
            if present.shows_outcome() && !has_only_meters { { (shown.view)(handle) } }
        </aside>
    }
}

#[component]
pub(crate) fn Dock(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let tab = |tab: &Tab| {
        let panel = tab.panel;
        html! {
            <button type="button" data-control={format!("dock-{}", panel.0)} onclick={handle.press(move |lab, _| lab.workspace.page.toggle_view(panel))}
                aria-expanded={if lab.page().dock == Some(panel) { "true" } else { "false" }}>{ tab.title }</button>
        }
    };
    let is_simple = lab.page().is_simple();
    if is_simple && lab.page().dock.is_none() {
        return Html::default();
    }
    let Some(tools) = lazy::wanted() else { return Html::default() };
    let open = lab.page().dock.and_then(|panel| panels::find(tools.below, panel));
    let close = handle.press(|lab, _| lab.workspace.page.show_view(None, &mut lab.workspace.out));
    html! {
        <section id="dock" tabindex="-1" class={if open.is_some() { "dock open" } else { "dock" }} aria-label={texts::VIEWS_OF_THE_RUN}>
            <div class="dock-row">
                if is_simple {
                    <h2>{ open.map_or("", |tab| tab.shows) }</h2>
                } else {
                    <div class="dock-tabs" role="group" aria-label={texts::VIEWS}>{ for tools.below.iter().map(tab) }</div>
                }
                <div class="dock-tools">
                    if lab.page().route.is_lab() { { compare_button(handle) } }
                    { button(Icon::FORK, texts::FORK, "fork", false, handle.to(To::Each).press(|lab, side| branches::fork(&mut lab.workspace, side))) }
                    { button(Icon::FLAG, texts::BOOKMARK_NOW, "bookmark", false, handle.to(To::A).press(|lab, _| bookmarks::begin(&mut lab.workspace))) }
                    if is_simple { { button(Icon::CLOSE, texts::CLOSE_VIEW, "dock-close", false, close) } }
                </div>
            </div>
            if let Some(tab) = open { <div class="dock-view" data-view={tab.panel.0}>{ (tab.view)(handle) }</div> }
        </section>
    }
}
