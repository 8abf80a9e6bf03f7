//! The lab's row below the site's header: the run's name, the way out of a mode, Reset, the examples, sharing, and a menu with the rest.

use netsplit_lab::results::reset;
use netsplit_lab::state::page::site_address;

use super::texts;
use crate::state::widgets::buttons::phone_item;
use crate::state::widgets::fields::name_field;
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::example_menu;

#[component]
pub(crate) fn Header(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (route, theme) = (&lab.page().route, lab.page().theme.next());
    let theme_words = texts::colours(lab.page().theme.name(), theme.name());
    let presents = lab.teach.present.is_on() || lab.teach.present.is_preparing();
    let reset =
        reset::can_reset(&lab.workspace).then(|| handle.press(|lab, _| reset::reset(&mut lab.workspace)));
    html! {
        <section class="top" aria-label={texts::LAB_CONTROLS}>
            if lab.page().has_tools() {
                { name_field("title", texts::NAME_THIS_RUN, &lab.shown_run().session.scenario().title, handle.to(To::Each).enter(|lab, side, title| lab.retitle(side, &title))) }
            }
            <div class="tools">
                { lazy::here().map(|tools| (tools.exit)(handle)).unwrap_or_default() }
                if let Some(onclick) = reset.clone() {
                    <button type="button" data-control="reset" title={texts::RESET_SAYS} {onclick}>{ texts::RESET }</button>
                }
                if lab.page().has_tools() && lab.assignment().is_none() {
                    <label class="examples">{ texts::EXAMPLES }{ icon(Icon::EXPAND) }{ example_menu(lab, handle) }</label>
                }
                <button type="button" class="share-button" data-control="share" hidden={route.is_task_page()} title={texts::SHARE} aria-label={texts::SHARE} onclick={handle.hand_out(|lab, _| lab.share())}>
                    { icon(Icon::SHARE) }<span>{ texts::SHARE }</span>
                </button>
                // The browser closes it on Escape or a click elsewhere. Its list of changed runs is part of the tools.
                <button type="button" data-control="more" popovertarget="more" onclick={handle.press(|_, _| _ = lazy::wanted())}>{ texts::MORE }</button>
                <div class="menu-more" id="more" popover="auto">
                    { for reset.map(|onclick| phone_item("more-reset", texts::RESET, onclick)) }
                    if lab.page().has_tools() { { super::control_row::menu_items(lab, handle) } }
                    <button type="button" class="share-button" data-control="present" popovertarget="more" popovertargetaction="hide"
                        aria-expanded={presents.to_string()} onclick={handle.press(|lab, _| lab.teach.present.toggle_preparing())}>
                        { texts::PRESENT }{ icon(Icon::PRESENT) }
                    </button>
                    <button type="button" class="share-button" data-control="theme" title={theme_words}
                        onclick={handle.press(move |lab, _| lab.workspace.page.choose_theme(theme, &mut lab.workspace.out))}>
                        { texts::theme(lab.page().theme.name()) }{ icon(Icon::THEME) }
                    </button>
                    <button type="button" class="share-button" data-control="help" title={texts::HELP_WITH_KEY}
                        onclick={handle.press(|lab, _| lab.workspace.page.help = !lab.page().help)}>{ texts::HELP }</button>
                    <a href={site_address("manual/")} data-control="manual">{ texts::MANUAL }</a>
                    { lazy::here().map(|tools| (tools.changed_runs)(handle)).unwrap_or_default() }
                </div>
            </div>
        </section>
    }
}
