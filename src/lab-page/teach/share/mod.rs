//! The share card: link, QR code, embed snippet, locks and downloads. It also handles files that are dropped on the page.

mod clipboard;
pub(crate) mod picture;
#[cfg(test)]
mod tests;
pub(crate) mod texts;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use netsplit_experiments::history_check;
use netsplit_lab::Route;
use netsplit_lab::state::page::route::Embedded;
use netsplit_lab::state::workspace::locks::title;
use netsplit_lab::teach::share::embed::{Host, caption, whole_page};
use netsplit_lab::teach::share::qr_code::Code;
use netsplit_lab::teach::share::{self, Card, local_address_warning};
use netsplit_scenario::metrics::Series;
use netsplit_scenario::model::{Lock, Locks, limits};
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, HtmlDialogElement, HtmlInputElement, HtmlTextAreaElement};

use crate::state::browser::platform;
use crate::state::widgets::buttons::press;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::files::{all_of, file, read};
use crate::state::widgets::icons::closer;
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

#[component]
pub(crate) fn ShareCard(HandleProps { handle }: &HandleProps) -> Html {
    let field = use_node_ref();
    // Only when the card opens: locking something further down must not scroll back up here.
    use_drawn(&field, (), |field: &HtmlInputElement, ()| {
        let _ = field.focus();
        field.select();
    });
    let lab = handle.read();
    let Some(card) = lab.teach.share.card() else { return html! {} };
    // The link is for students, so a picture of the lecturer's solution must not go with it.
    let may_show_solution =
        lab.page().is_setting_up() && lab.teach.assignments.has_other_cluster(&lab.workspace);
    html! {
        <section class="share" role="dialog" aria-label={texts::SHARE_THIS_RUN}>
            <div class="share-head">
                <h2>{ texts::SHARE_THIS_RUN }</h2>
                { closer(Some("share-close"), handle.press(|lab, _| lab.teach.share.close())) }
            </div>
            <section class="share-part" aria-label={texts::LINK}>
                <p role="status">{ card.said }</p>
                if !card.address.is_empty() {
                    <div class="row">
                        <input ref={field} type="text" readonly=true data-control="link" aria-label={texts::LINK} value={card.address.clone()} />
                        { press("copy-link", texts::COPY, handle.hand_out(|lab, _| lab.copy_shared_link())) }
                    </div>
                    <p>
                        if !may_show_solution { { press("copy-picture", texts::COPY_PICTURE_AND_LINK, clipboard::copy_picture(handle)) } }
                        if lab.page().has_tools() && lab.assignment().is_none() {
                            { " " }{ press("send-question", texts::SEND_AS_QUESTION, handle.hand_out(|lab, _| lab.teach.share.send_as_question(&mut lab.workspace, &lab.teach.present))) }
                        }
                    </p>
                    if let Some(address) = &card.question {
                        <div class="row"><input type="text" readonly=true data-control="question-link" aria-label={texts::QUESTION_LINK} value={address.clone()} /></div>
                        <p class="small">{ texts::QUESTION_SAYS }</p>
                    }
                }
                <p class="small">{ card.opens.clone() }{ for local_address_warning(&card.address).map(|warning| format!(" {warning}")) }</p>
            </section>
            <details class="share-part" name="share">
                <summary data-control="share-code">{ texts::QR_CODE }</summary>
                { match card.code() {
                    Ok(code) => html! {
                        <div class="share-code">
                            { squares(code) }
                            <div>
                                <p class="small">{ code.words.clone() }</p>
                                { press("show-code", texts::SHOW_FULL_SCREEN, handle.hand_out(|lab, _| lab.teach.share.show_code(true))) }
                            </div>
                        </div>
                    },
                    Err(why) => html! { <p>{ why.clone() }</p> },
                } }
            </details>
            if let Some(snippet) = lab.snippet(lab.shown_side()) {
                { embed(&lab, card, &snippet, handle) }
            } else if lab.is_comparing() {
                <p class="small">{ texts::COMPARISON_HAS_NO_EMBED }</p>
            }
            if card.run.is_some() {
                <details class="share-part" name="share">
                    <summary data-control="share-locks">{ texts::LOCKS }</summary>
                    <p class="small">{ texts::LOCKS_SAY }</p>
                    { for Lock::ALL.into_iter().map(|lock| html! {
                        <label class="check" key={lock.id()}>
                            <input type="checkbox" data-control={format!("lock-{}", lock.id())} checked={card.locks.contains(&lock)}
                                onchange={handle.on(move |lab, side, _| lab.teach.share.toggle_lock(&lab.workspace.runs[side], &lab.workspace.page, lock))} />
                            <span>{ texts::lock(title(lock)) }</span>
                        </label>
                    }) }
                </details>
            }
            { downloads(handle) }
            if lab.page().has_tools() && !lab.teach.present.is_on() {
                <p class="exports">{ press("share-slide", texts::ADD_AS_SLIDE, handle.hand_out(add_as_slide)) }</p>
            }
            if card.showing { <FullScreenCode handle={handle.clone()} /> }
        </section>
    }
}

fn add_as_slide(lab: &mut Lab, _: Side) {
    lab.teach.share.close();
    lab.teach.present.set_preparing(true);
    lab.teach.present.add_open_run(&mut lab.workspace, &lab.teach.guided);
}

fn embed(lab: &Lab, card: &Card, snippet: &str, handle: &Handle) -> Html {
    let host = card.embed.host;
    let choose = handle.on(|lab, _, name: String| {
        let host = Host::ALL.into_iter().find(|host| host.name() == name);
        lab.teach.share.choose_embed(|embed| embed.host = host.unwrap_or_default());
    });
    let field = |control: &'static str, label: &'static str, text: String| {
        html! {
            <textarea class="mono" rows="4" readonly=true data-control={control} aria-label={label} value={text}
                onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select()} />
        }
    };
    let view = |control: &'static str, label: &'static str, view: Embedded| {
        html! {
            <label class="check">
                <input type="checkbox" data-control={control} checked={card.embed.view == view}
                    onchange={handle.on(move |lab, _, _| lab.teach.share.choose_embed(|embed| embed.toggle(view)))} />
                <span>{ label }</span>
            </label>
        }
    };
    html! {
        <details class="share-part" name="share">
            <summary data-control="share-embed">{ texts::EMBED }</summary>
            if let Some(warning) = card.embed.omission(lab.page()) { <p class="embed-omission">{ warning }</p> }
            <select data-control="embed-host" aria-label={texts::EMBED_HOST} onchange={choose.reform(|event: Event| platform::value(&event))}>
                { options(Host::ALL.map(|host| (host.name(), host.name())), host.name()) }
            </select>
            if lab.page().hosting.scene().is_none() {
                { view("embed-clients", texts::EMBED_CLIENTS, Embedded::Meters) }
                { view("embed-diagram", texts::EMBED_DIAGRAM, Embedded::Diagram) }
            }
            <p class="small">{ host.instructions() }</p>
            { field("embed", texts::EMBED_HTML, snippet.to_owned()) }
            { press("copy-embed", texts::COPY_HTML, handle.hand_out(Lab::copy_snippet)) }
            if let Some(file) = host.file() { { field("embed-file", texts::EMBED_FILE, file) } }
            <p class="small">{ texts::SLIDE_PROGRAMS }</p>
        </details>
    }
}

/// Draws a QR code. It is always dark on white, or scanners can't read it.
pub(crate) fn squares(code: &Code) -> Html {
    html! {
        <svg class="squares" viewBox={format!("0 0 {0} {0}", code.side)} shape-rendering="crispEdges" role="img"
            aria-label={texts::QR_CODE_OF_LINK}>
            <rect class="light" width="100%" height="100%" />
            <path class="dark" d={code.path.clone()} />
        </svg>
    }
}

fn downloads(handle: &Handle) -> Html {
    let save_map =
        |form: &'static str| handle.hand_out(move |lab, side| lab.save_map(side, form, picture::svg));
    let diagram = |form: &'static str| handle.hand_out(move |lab, side| lab.save_diagram(side, form));
    let chosen = handle.listen(|handle, file| {
        read(handle, &file, limits::TEXT_BYTES, |lab, _, name, text| lab.open_file(name, text));
    });
    let export = |form: &'static str| {
        handle.hand_out(move |lab, side| {
            share::files::export(&lab.workspace.runs[side], form, &mut lab.workspace.out);
        })
    };
    html! {
        <details class="share-part" name="share">
            <summary data-control="share-files">{ texts::DOWNLOADS }</summary>
            <p class="small">{ texts::PICTURES_SAY }</p>
            <p class="exports">
                { press("save-stage-svg", texts::MAP_SVG, save_map("svg")) }
                { press("save-stage-png", texts::MAP_PNG, save_map("png")) }
                { press("save-spacetime-svg", texts::SPACE_TIME_SVG, diagram("svg")) }
                { press("save-spacetime-png", texts::SPACE_TIME_PNG, diagram("png")) }
                { press("handout", texts::HANDOUT, handle.hand_out(|lab, side| lab.with_chosen_cluster(move |lab| lab.save_handout(side, picture::svg, texts::MARKS)))) }
            </p>
            <p class="small">{ texts::SCENARIO_SAYS }</p>
            <p class="exports">
                { press("save-scenario", texts::SAVE_SCENARIO, handle.hand_out(|lab, side| share::files::save_scenario(&lab.workspace.runs[side], &mut lab.workspace.out))) }
                { file("scenario-file", Some(".toml,.txt,text/plain"), texts::OPEN_SCENARIO, chosen) }
            </p>
            <p class="small">{ texts::RUN_SAYS }</p>
            <p class="exports">
                { press("save-run", texts::RUN_AS_JSON, export(history_check::RUN)) }
                { press("save-figures", texts::METRICS_AS_CSV, handle.hand_out(|lab, side| share::files::save_csv(&mut lab.workspace.runs[side], "figures", Series::Metrics, &mut lab.workspace.out))) }
                { for history_check::export_formats().into_iter().map(|(name, title)| press(format!("export-{name}"), title, export(name))) }
            </p>
        </details>
    }
}

/// The code full screen, as the browser's own modal dialog.
#[component]
fn FullScreenCode(HandleProps { handle }: &HandleProps) -> Html {
    let dialog = use_node_ref();
    use_drawn(&dialog, (), |dialog: &HtmlDialogElement, ()| {
        let _ = dialog.show_modal();
    });
    let lab = handle.read();
    let Some(card) = lab.teach.share.card() else { return html! {} };
    let Ok(code) = card.code() else { return html! {} };
    let hide = handle.on(|lab, _, ()| lab.teach.share.show_code(false));
    let closed = hide.reform(|event: Event| event.stop_propagation());
    html! {
        <dialog class="share-wall" ref={dialog} aria-label={texts::QR_CODE_OF_LINK} onclose={closed}>
            { squares(code) }
            // Long addresses scroll, which a keyboard must be able to do.
            <p class="mono" tabindex="0">{ card.address.clone() }</p>
            { closer(Some("code-close"), hide.reform(|_| ())) }
        </dialog>
    }
}

#[component]
pub(crate) fn LockedLine(HandleProps { handle }: &HandleProps) -> Html {
    let lab = handle.read();
    let words: Vec<&str> = lab.shown_run().locks().iter().map(|lock| title(*lock)).collect();
    let what = match words.as_slice() {
        [] => return html! {},
        [one] => (*one).to_owned(),
        [most @ .., last] => texts::list_and(most.join("; "), last),
    };
    let unlocked = lab.shown_run().session.link_with(Locks::new()).map(|code| Route::Run(code).print());
    html! {
        <p class="share-locked" data-locked="true">
            { texts::locked(what) }
            if let Ok(unlocked) = unlocked { { " " }<a href={unlocked} data-control="unlock">{ texts::OPEN_UNLOCKED }</a> }
        </p>
    }
}

/// The title and the caption above an embedded run.
pub(crate) fn embed_caption(lab: &Lab) -> Html {
    let run = lab.run(Side::A);
    let (scenario, caption) = (run.session.scenario(), caption(run));
    html! {
        <p class={classes!("embed-caption", (!scenario.bookmarks.is_empty()).then_some("changing"))} title={caption.to_owned()}>
            if !scenario.title.is_empty() { <b>{ &scenario.title }</b>{ " " } }
            { caption }
        </p>
    }
}

/// The footer below an embed's map; `None` if the page isn't an embed.
pub(crate) fn embed_foot(lab: &Lab) -> Option<Html> {
    let address = whole_page(&lab.workspace)?;
    Some(html! {
        <p class="embed-foot"><a href={address} target="_blank" rel="noopener" data-control="open-whole">{ texts::OPEN_IN_NETSPLIT }</a></p>
    })
}

/// A scenario file can be dropped anywhere on the lab, and so can the submissions to an open assignment.
pub(crate) fn drops(handle: &Handle) -> impl Iterator<Item = EventListener> {
    ["dragover", "dragleave", "drop"].into_iter().map(|name| {
        let (handle, options) = (handle.clone(), EventListenerOptions::enable_prevent_default());
        EventListener::new_with_options(&window(), name, options, move |event| {
            let Some(event) = event.dyn_ref::<DragEvent>() else { return };
            // The event also fires when the pointer moves between elements. Only at the window's edge is there no related
            // target.
            if name == "dragleave" && event.related_target().is_some() {
                return;
            }
            let has_assignment = handle.read().assignment().is_some();
            let data =
                event.data_transfer().filter(|_| has_assignment || handle.read().page().allowed().panels);
            let files = data.filter(|data| data.types().includes(&"Files".into(), 0));
            let is_over = name == "dragover" && files.is_some();
            if let Some(root) = document().document_element() {
                // Fails only for an invalid name.
                let _ = root.toggle_attribute_with_force("data-dropping", is_over);
            }
            if name == "dragleave" || files.is_none() {
                return;
            }
            event.prevent_default();
            let files = all_of(files.and_then(|data| data.files()).filter(|_| name == "drop"));
            let Some(first) = files.first() else { return };
            match lazy::here().filter(|_| has_assignment && !first.name().ends_with(".toml")) {
                Some(tools) => (tools.read_submissions)(&handle, files),
                None => {
                    read(&handle, first, limits::TEXT_BYTES, |lab, _, name, text| lab.open_file(name, text));
                }
            }
        })
    })
}
