//! The help dialog and notices.

use gloo::timers::callback::Interval;
use netsplit_lab::shell::Download;
use netsplit_lab::state::page::announcer::Verbosity;
use netsplit_lab::state::page::outbox::{Notice, Tone};
use web_sys::{Element, HtmlDialogElement};

use super::texts;
use crate::state::widgets::buttons::press;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::icons::{Icon, closer, icon};
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

#[component]
pub(crate) fn Notices(HandleProps { handle }: &HandleProps) -> Html {
    html! {
        <section class="notices" aria-label={texts::NOTICES}>
            { for handle.read().workspace.out.notices().iter().map(|notice| html! { <OneNotice key={notice.number} notice={notice.clone()} handle={handle.clone()} /> }) }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct OneNoticeProps {
    notice: Notice,
    handle: Handle,
}

/// How long a slow reader needs per word, and to spot the notice.
const WORD_MS: u32 = 500;
const LOOK_MS: u32 = 4_000;

/// A notice disappears once there has been time to read it, unless it is hovered or focused, or waits for something.
#[component]
fn OneNotice(props: &OneNoticeProps) -> Html {
    let (place, notice, handle) = (use_node_ref(), &props.notice, &props.handle);
    let number = notice.number;
    let away = handle.on(move |lab, _, ()| lab.dismiss_notice(number));
    {
        let (place, away) = (place.clone(), away.clone());
        let words = notice.text.split_whitespace().count() as u32;
        let stays = matches!(notice.tone, Tone::Retry | Tone::Downloading | Tone::DownloadFailed);
        use_effect_with(number, move |_| {
            let timer = Interval::new(LOOK_MS + words * WORD_MS, move || {
                let place = place.cast::<Element>();
                let is_used =
                    place.is_some_and(|place| place.matches(":hover, :focus-within").unwrap_or(false));
                if !is_used && !stays {
                    away.emit(());
                }
            });
            move || drop(timer)
        });
    }
    let tone = match notice.tone {
        Tone::Good => "good",
        Tone::Plain | Tone::Downloading => "plain",
        Tone::Bad | Tone::Retry | Tone::DownloadFailed => "bad",
    };
    html! {
        <div ref={place} class={classes!("notice", tone)} data-notice={tone} role={if tone == "bad" { "alert" } else { "note" }}>
            <p>{ notice.text.clone() }</p>
            if let Some(offer) = notice.offer { { press(offer.label().0, offer.label().1, handle.press(move |lab, _| lab.accept(offer))) } }
            if let Some(tools) = lazy::here().filter(|_| notice.tone == Tone::Retry) { { press("try-again", texts::TRY_AGAIN, handle.press(tools.try_again)) } }
            if notice.tone == Tone::DownloadFailed { { press("try-again", texts::TRY_AGAIN, handle.press(|lab, _| lab.show_download(Some(Download::Running)))) } }
            <button type="button" class="quiet" title={texts::DISMISS} aria-label={texts::DISMISS} onclick={away.reform(|_| ())}>{ icon(Icon::CLOSE) }</button>
        </div>
    }
}

#[component]
pub(crate) fn Help(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    let dialog = use_node_ref();
    use_drawn(&dialog, lab.page().help, |dialog: &HtmlDialogElement, open| {
        if *open && !dialog.open() {
            let _ = dialog.show_modal();
        } else if !*open && dialog.open() {
            dialog.close();
        }
    });
    // Escape closes the dialog without asking the lab.
    let close = handle.on(|lab, _, ()| lab.workspace.page.help = false);
    let choose_verbosity =
        handle.enter(|lab, _, name| lab.state.announcer.choose_level(name, &mut lab.workspace.out));
    let chosen = Verbosity::ALL.into_iter().find(|(level, ..)| *level == lab.state.announcer.level());
    html! {
        <dialog class="help-dialog" ref={dialog} aria-labelledby="help-title" onclose={close.reform(|_: Event| ())}>
            <header>
                <h2 id="help-title">{ texts::HOW_TO_USE }</h2>
                { closer(None, close.reform(|_| ())) }
            </header>
            <ul>{ for texts::HELP_SAYS.iter().map(|(first, rest)| html! { <li><b>{ *first }</b>{ *rest }</li> }) }</ul>
            <table>
                <caption>{ texts::KEYBOARD }</caption>
                <tbody>{ for texts::KEY_HELP.iter().map(|(key, means)| html! {
                    <tr><th scope="row"><kbd>{ *key }</kbd></th><td>{ *means }</td></tr>
                }) }</tbody>
            </table>
            <label class="check"><input type="checkbox" data-control="shortcuts" checked={lab.page().shortcuts}
                onchange={handle.on(|lab, _, _| lab.workspace.page.toggle_shortcuts(&mut lab.workspace.out))} />{ texts::SHORTCUTS }</label>
            <label class="check telling">{ texts::SCREEN_READER }
                <select data-control="telling" onchange={choose_verbosity}>
                    { options(Verbosity::ALL.map(|(_, name, title)| (name, title)), chosen.map_or("", |(_, name, _)| name)) }
                </select></label>
        </dialog>
    }
}
