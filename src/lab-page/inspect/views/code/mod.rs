//! The source of the function that handled an event, with the lines that ran.

use std::collections::BTreeMap;

use netsplit_lab::inspect::views::code::highlight::{Line, Tint};
use netsplit_lab::inspect::views::code::{File, LONG, event, ran};
use netsplit_scenario::session::code_trace::{CodeTrace, TracedFunction, handler};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::texts;
use crate::state::browser::platform;
use crate::state::widgets::buttons::{self, press};
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::lazy::SCRIPTING;
use crate::state::widgets::prelude::*;

pub(crate) const PANEL: PanelView = PanelView::new::<Code>(Panel::CODE, texts::CODE_TAB);

enum Fetched {
    Wanted,
    Missing,
    Here(File),
}

type Files = BTreeMap<&'static str, Fetched>;

#[component]
fn Code(HandleProps { handle }: &HandleProps) -> Html {
    handle.look(|lab, side| lab.inspect.views[side].code.follow(&mut lab.workspace, side));
    let lab = &*handle.read();
    let code = &lab.shown_views().code;
    let trace = lab.shown_run().session.cluster().trace();
    let shown = code.shown().and_then(|(id, ran)| Some((*id, trace.get(id.index())?, ran.as_ref())));
    let function = shown.and_then(|_| code.function());
    let files = use_mut_ref(Files::new);
    let changed = use_force_update();
    let unknown = function.map(|function| function.path).filter(|path| !files.borrow().contains_key(path));
    use_effect_with(unknown, {
        let files = files.clone();
        move |unknown| {
            let Some(path) = *unknown else { return };
            files.borrow_mut().insert(path, Fetched::Wanted);
            let done = Callback::from(move |text: Option<String>| {
                let file = text.map_or(Fetched::Missing, |text| Fetched::Here(File::new(path, &text)));
                files.borrow_mut().insert(path, file);
                changed.force_update();
            });
            platform::fetch(&format!("source/{path}"), done);
        }
    });
    let page = use_node_ref();
    // A single function begins at the top; the whole file scrolls to the function.
    let is_here = function.is_some_and(|one| matches!(files.borrow().get(one.path), Some(Fetched::Here(_))));
    let place =
        function.map(|function| (function.path, function.from, function.to, code.is_expanded(), is_here));
    use_drawn(&page, place, |page: &HtmlElement, place| {
        let Some((_, from, _, expanded, _)) = place else { return };
        let first = page.query_selector(&format!("[data-line=\"{from}\"]")).ok().flatten();
        let first = first.and_then(|line| line.dyn_into::<HtmlElement>().ok()).filter(|_| *expanded);
        page.set_scroll_top(first.map_or(0, |line| line.offset_top() - 8));
    });
    // Choosing a function retries files that could not be loaded.
    let choose = |number: usize| {
        let files = files.clone();
        handle.listen(move |handle, _: MouseEvent| {
            files.borrow_mut().retain(|_, file| !matches!(file, Fetched::Missing));
            handle.act(move |lab, side| lab.inspect.views[side].code.choose_function(number));
        })
    };

    let handled = shown.and_then(|(id, _, ran)| trace.get(ran.map_or(id, |ran| ran.handled).index()));
    let node =
        handled.and_then(|event| handler(event.kind)).map(|node| lab.shown_run().shown_names.node(node));
    html! {
        <div class="code" id="code-view" tabindex="-1" data-event={shown.map(|(id, ..)| id.0.to_string())}>
            <header class="code-head">
                if let Some(function) = function {
                    <h2><code translate="no" data-function={function.name}>{ function.name }</code>
                        <span class="small">
                            { texts::function_at(function.path, function.from, function.to) }
                        </span></h2>
                }
                if let Some((id, _, ran)) = shown && let Some(because) = describe_event(lab, id) {
                    <p class="code-because">{ texts::HANDLING }<b>{ because }</b>
                        { for ran.filter(|ran| ran.handled != id).and_then(|ran| link(lab, texts::CAUSED_BY, ran.handled, handle)) }
                    </p>
                }
                if let Some(node) = node {
                    <div class="code-steps" role="group" aria-label={texts::events_at(node)}>
                        { press("code-previous", texts::previous_at(node), handle.press(|lab, side| lab.inspect.views[side].code.go_to_handled(&mut lab.workspace, side, false))) }
                        { press("code-next", texts::next_at(node), handle.press(|lab, side| lab.inspect.views[side].code.go_to_handled(&mut lab.workspace, side, true))) }
                    </div>
                }
            </header>
            if let Some(scripting) = SCRIPTING.get().filter(|_| lab.shown_run().is_scripted()) {
                { (scripting.source)(handle) }
            } else if let Some((_, event, None)) = shown {
                <div class="code-none">
                    <p>{ event::why_none(event.kind) }</p>
                    { for link(lab, texts::CAUSED_BY_BEGINNING, event.cause, handle).map(|link| html! { <p>{ link }</p> }) }
                </div>
            } else if let Some((function, ran)) = function.zip(shown.and_then(|(.., ran)| ran)) {
                <div class="code-body">
                    <nav class="code-functions" aria-label={texts::FUNCTIONS}>
                        <ol>
                            { for ran.functions.iter().enumerate().map(|(number, one)| html! {
                                <li><button type="button" data-control={format!("code-function-{number}")} onclick={choose(number)}
                                    aria-current={(one == function).then_some("true")} title={one.name}>{ one.name }</button></li>
                            }) }
                        </ol>
                    </nav>
                    <div class="code-page" ref={page} tabindex="0" role="region" aria-label={texts::SOURCE}>
                        <ol class="code-lines">
                            if let Some(Fetched::Here(file)) = files.borrow().get(function.path) {
                                { for lines(file, function, ran, code.is_expanded()) }
                            }
                        </ol>
                    </div>
                </div>
                { foot(files.borrow().get(function.path), code.is_expanded(), handle) }
            } else {
                <div class="code-none"><p>{ nothing(lab) }</p></div>
            }
        </div>
    }
}

/// Describes an event; `None` if it isn't visible.
fn describe_event(lab: &Lab, id: EventId) -> Option<String> {
    let event = lab.shown_run().session.cluster().trace().get(id.index())?;
    let is_visible = lab.shown_run().is_visible(event);
    is_visible.then(|| texts::event_at(lab.shown_run().describe_event(id), units::playhead(event.at)))
}

fn link(lab: &Lab, before: &str, id: EventId, handle: &Handle) -> Option<Html> {
    let words = describe_event(lab, id)?;
    let select = handle.press(move |lab, side| lab.run_mut(side).select(Some(Selected::Event(id))));
    Some(html! { <span class="code-link">{ before }{ buttons::link("code-cause", words, select) }</span> })
}

fn nothing(lab: &Lab) -> &'static str {
    if lab.clock().playing && lab.shown_run().session.cluster().trace().len() > LONG {
        texts::PAUSE_FOR_CODE
    } else {
        texts::NO_CODE_YET
    }
}

fn lines(file: &File, function: &TracedFunction, all: &CodeTrace, expanded: bool) -> Vec<Html> {
    let (from, to) = (file.documented(function.from), function.to);
    let numbered = file.lines.iter().zip(1..).filter(|(_, number)| expanded || (from..=to).contains(number));
    let line = numbered.map(|(line, number)| {
        let ran = ran(&all.functions, function.path, number, line);
        let (class, said, ran) = match ran {
            Some(true) => ("ran", texts::DID_RUN, Some("true")),
            Some(false) => ("not", texts::DID_NOT_RUN, Some("false")),
            None => ("", "", None),
        };
        html! {
            <li key={number} {class} data-line={number.to_string()} data-ran={ran}>
                <span class="code-number" aria-hidden="true">{ number }</span>
                <code translate="no">
                    if !said.is_empty() { <span class="unseen">{ said }</span> }
                    { tinted(line) }
                </code>
            </li>
        }
    });
    line.collect()
}

pub(crate) fn tinted(line: &Line) -> Html {
    let piece = |(tint, text): &(Tint, String)| match tint {
        Tint::Plain => html! { { text.clone() } },
        Tint::Comment => html! { <i>{ text.clone() }</i> },
        Tint::Keyword => html! { <b>{ text.clone() }</b> },
        Tint::Quoted => html! { <q>{ text.clone() }</q> },
    };
    line.iter().map(piece).collect()
}

fn foot(file: Option<&Fetched>, expanded: bool, handle: &Handle) -> Html {
    let is_compiled = if let Some(Fetched::Here(file)) = file { Some(file.is_compiled) } else { None };
    let (class, note) = match (is_compiled, file) {
        (Some(true), _) => ("same", texts::SAME_SOURCE),
        (Some(false), _) => ("differs", texts::OTHER_SOURCE),
        (None, Some(Fetched::Missing)) => ("", texts::NO_SOURCE),
        (None, _) => ("", texts::LOADING_SOURCE),
    };
    html! {
        <footer class="code-foot">
            <span class="code-legend"><i class="code-bar" aria-hidden="true"></i>{ texts::BAR_MEANS }</span>
            <span class={classes!("code-note", class)} data-compiled={is_compiled.map(|is| is.to_string())}>{ note }</span>
            if is_compiled.is_some() {
                { buttons::link("code-expand", if expanded { texts::ONLY_FUNCTION } else { texts::WHOLE_FILE },
                    handle.press(move |lab, side| lab.inspect.views[side].code.show_file(!expanded))) }
            }
        </footer>
    }
}

#[cfg(test)]
mod tests;
