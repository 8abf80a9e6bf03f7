//! Bookmarks with captions, and the tree of branches.

use netsplit_lab::state::playback::{self, bookmarks, branches};
use netsplit_lab::state::workspace::branches::Branch;
use netsplit_scenario::model::Bookmark;
use web_sys::{HtmlFormElement, HtmlInputElement};

use super::texts;
use crate::state::widgets::buttons::press;
use crate::state::widgets::fields::typed;
use crate::state::widgets::icons::{Icon, button};
use crate::state::widgets::prelude::*;

pub(crate) const PANEL: PanelView = PanelView::new::<BookmarksPanel>(Panel::BOOKMARKS, texts::BOOKMARKS_TAB);

#[component]
fn BookmarksPanel(HandleProps { handle }: &HandleProps) -> Html {
    let field = use_node_ref();
    // In a comparison they belong to run A.
    let handle = &handle.to(To::A);
    let lab = &*handle.read();
    let now = lab.shown_run().session.seek_target();
    let bookmarks = &lab.shown_run().session.scenario().bookmarks;
    let branches = lab.workspace.branches().tree();
    let keep = {
        let field = field.clone();
        handle.on(move |lab, _, text: String| bookmarks::set_caption(&mut lab.workspace, now, &text)).reform(
            move |event: SubmitEvent| {
                event.prevent_default();
                let text = field.cast::<HtmlInputElement>().map(|field| field.value()).unwrap_or_default();
                if let Some(form) = event.target_dyn_into::<HtmlFormElement>() {
                    form.reset();
                }
                text
            },
        )
    };
    html! {
        <div class="bookmarks-panel">
            <section aria-label={texts::BOOKMARKS}>
                <h2>{ texts::BOOKMARKS }</h2>
                <p class="small">{ texts::BOOKMARKS_SAY }</p>
                if lab.shown_run().bookmark_here().is_none() {
                    <form class="bookmark-new" onsubmit={keep}>
                        <label for="bookmark-caption">{ texts::at_moment(units::playhead(now)) }</label>
                        <input id="bookmark-caption" ref={field} type="text" maxlength="280" data-control="caption"
                            placeholder={texts::CAPTION} autocomplete="off" />
                        <button type="submit" data-control="keep-bookmark">{ texts::ADD_BOOKMARK }</button>
                    </form>
                }
                if bookmarks.is_empty() {
                    <p class="nothing">{ texts::NONE_YET }</p>
                } else {
                    <ol class="bookmark-list">{ for bookmarks.iter().map(|one| bookmark(one, one.at == now, handle)) }</ol>
                    <p class="bookmark-leap">
                        { press("bookmark-before", texts::PREVIOUS_BOOKMARK, handle.press(|lab, _| bookmarks::jump(&mut lab.workspace, false))) }
                        { press("bookmark-next", texts::NEXT_BOOKMARK, handle.press(|lab, _| bookmarks::jump(&mut lab.workspace, true))) }
                    </p>
                }
            </section>
            <section aria-label={texts::BRANCHES}>
                <h2>{ texts::BRANCHES }</h2>
                if branches.is_empty() {
                    <p class="nothing">{ texts::NO_BRANCHES }</p>
                } else {
                    <p class="small">{ texts::BRANCHES_SAY }</p>
                    <ol class="branch-list">{ for branches.iter().map(|(one, depth)| branch(lab, one, *depth, handle)) }</ol>
                }
                <p>{ press("fork", texts::FORK_WITH_KEY, handle.to(To::Each).press(|lab, side| branches::fork(&mut lab.workspace, side))) }</p>
            </section>
        </div>
    }
}

fn bookmark(Bookmark { at, caption: text }: &Bookmark, here: bool, handle: &Handle) -> Html {
    let (at, when) = (*at, units::playhead(*at));
    html! {
        <li key={at.0} class={here.then_some("here")} aria-current={here.then_some("true")} data-bookmark={at.0.to_string()}>
            <button type="button" class="text" data-control="go-bookmark"
                onclick={handle.press(move |lab, side| playback::scrub_anywhere(&mut lab.workspace, side, at))}>{ when.clone() }</button>
            { typed(html! {
                <input type="text" maxlength="280" aria-label={texts::caption_at(when)} value={text.clone()}
                    onchange={handle.enter(move |lab, _, text| bookmarks::set_caption(&mut lab.workspace, at, &text))} />
            }) }
            { button(Icon::DELETE, texts::REMOVE_BOOKMARK, "drop-bookmark", false, handle.press(move |lab, _| bookmarks::set_caption(&mut lab.workspace, at, ""))) }
        </li>
    }
}

fn branch(lab: &Lab, branch: &Branch, depth: usize, handle: &Handle) -> Html {
    let (number, session) = (branch.number, &lab.shown_run().session);
    let is_here = |branch: &Branch| branch.number == lab.workspace.branches().current;
    let end =
        |branch: &Branch| if is_here(branch) { session.horizon() } else { branch.kept.horizon() }.0 as f64;
    let longest = lab.workspace.branches().tree().iter().map(|(branch, _)| end(branch)).fold(1.0, f64::max);
    let here = is_here(branch);
    let script = &if here { session.scenario() } else { branch.kept.scenario() }.script;
    let changes = units::count(script.len() as u64, "change");
    let (began, words) = match branch.from {
        None => (0.0, changes),
        Some((_, at)) => (at.0 as f64, texts::forked_at(units::playhead(at), changes)),
    };
    let from = began / longest * 100.0;
    let to = (end(branch) / longest * 100.0).max(from + 1.0);
    let drop = handle.press(move |lab, _| branches::remove(&mut lab.workspace, number));
    html! {
        <li key={number} class={classes!("branch-row", format!("depth-{}", depth.min(5)), here.then_some("here"))}
            aria-current={here.then_some("true")} data-branch={number.to_string()}>
            <button type="button" data-control={format!("branch-{number}")} disabled={here}
                onclick={handle.press(move |lab, _| branches::switch(&mut lab.workspace, number))}>{ if here { texts::CURRENT } else { texts::SHOW } }</button>
            { typed(html! {
                <input type="text" maxlength="40" aria-label={texts::BRANCH_NAME} value={branch.name.clone()}
                    onchange={handle.enter(move |lab, _, name| branches::rename(&mut lab.workspace, number, &name))} />
            }) }
            <svg viewBox="0 0 100 12" preserveAspectRatio="none" aria-hidden="true">
                <path d={format!("M{from:.1} 0V6H{to:.1}")} vector-effect="non-scaling-stroke" />
            </svg>
            <span class="small">{ words }</span>
            if !here { { button(Icon::DELETE, texts::DELETE_BRANCH, "drop-branch", false, drop) } }
        </li>
    }
}
