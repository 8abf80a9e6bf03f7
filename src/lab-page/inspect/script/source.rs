//! The code view's body for a script: its source, with the effects of the shown event beside their lines.

use netsplit_lab::inspect::views::code::highlight::{Line, tint_script};
use netsplit_lab::inspect::views::code::lines::Lookup;
use netsplit_lab::state::worker::{LINE_EVENTS, TurnEffect};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::{edit_link, texts};
use crate::inspect::views::code::tinted;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::prelude::*;

/// The most effects that are listed for one line.
const LISTED: usize = 3;
/// The room above the first marked line after scrolling to it, in pixels.
const SCROLL_MARGIN: i32 = 24;

#[component]
pub(crate) fn ScriptSource(HandleProps { handle }: &HandleProps) -> Html {
    let lab = &*handle.read();
    let (run, code, clock) = (lab.shown_run(), &lab.shown_views().code, lab.clock());
    let event = code
        .shown()
        .map(|(event, _)| *event)
        .filter(|event| event.index() < run.session.cluster().trace().len());
    let lookup = event.map(|event| code.lines.of(run, event));
    let is_wanted = lookup == Some(Lookup::Unknown) && !clock.playing && !clock.rebuilding;
    // A new request is needed only if the run itself has changed, and not for another selection.
    use_effect_with(
        is_wanted.then(|| (lab.shown_side(), run.session.hash(), run.session.changes().revision())),
        {
            let handle = handle.clone();
            move |wanted| {
                if wanted.is_some() {
                    handle.act(|lab, side| {
                        lab.inspect.views[side]
                            .code
                            .lines
                            .request(&lab.workspace.runs[side], &mut lab.workspace.out);
                    });
                }
            }
        },
    );
    let error = run.script_error().filter(|error| event.is_none_or(|event| event == error.event));
    let (state, note) = match &lookup {
        None => ("none", String::new()),
        Some(Lookup::Unknown) if clock.playing => ("playing", texts::PAUSE_FOR_LINES.to_owned()),
        Some(Lookup::Unknown) => ("finding", texts::FINDING_LINES.to_owned()),
        Some(Lookup::Failed) => ("failed", texts::LINES_NOT_FOUND.to_owned()),
        Some(Lookup::Found(effects)) if effects.is_empty() && error.is_none() => {
            ("found", texts::NO_EFFECT.to_owned())
        }
        Some(Lookup::Found(_)) => ("found", String::new()),
        Some(Lookup::NoTurn) => ("found", texts::NO_TURN.to_owned()),
        Some(Lookup::TooLate) => ("too-late", texts::too_late(units::grouped(LINE_EVENTS as f64))),
    };
    let effects = if let Some(Lookup::Found(effects)) = lookup { effects } else { Vec::new() };
    let error = error
        .zip(code.lines.error_line(run))
        .map(|(error, line)| TurnEffect { line, text: error.message.clone() });
    let source = AttrValue::from(run.script().map(|script| script.source.clone()).unwrap_or_default());
    html! {
        <>
            <Listing {source} {effects} {error} />
            <footer class="code-foot" data-lines={state}>
                if note.is_empty() {
                    <span class="code-legend"><i class="code-bar" aria-hidden="true"></i>{ texts::BAR_MEANS }</span>
                } else {
                    <span class="code-note">{ note }</span>
                }
                { edit_link(lab, run).unwrap_or_else(|| html! { <span class="edit-code">{ texts::HOW_TO_EDIT }</span> }) }
            </footer>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct ListingProps {
    source: AttrValue,
    effects: Vec<TurnEffect>,
    error: Option<TurnEffect>,
}

/// It is a component so that a long script isn't rendered again for every frame.
#[component]
fn Listing(ListingProps { source, effects, error }: &ListingProps) -> Html {
    let (lines, page) = (use_memo(source.clone(), |source| tint_script(source)), use_node_ref());
    let first = error.as_ref().map(|error| error.line).or(effects.iter().map(|effect| effect.line).min());
    use_drawn(&page, first, |page: &HtmlElement, first| {
        let line =
            first.and_then(|line| page.query_selector(&format!("[data-line=\"{line}\"]")).ok().flatten());
        if let Some(line) = line.and_then(|line| line.dyn_into::<HtmlElement>().ok()) {
            page.set_scroll_top(line.offset_top() - SCROLL_MARGIN);
        }
    });
    let row = |(line, number): (&Line, u32)| {
        let error = error.as_ref().filter(|error| error.line == number);
        let notes = error.map_or_else(|| summary(effects, number), |error| error.text.clone());
        let (class, said) = match error {
            Some(_) => ("failed", texts::FAILED_HERE),
            None if notes.is_empty() => ("", ""),
            None => ("ran", texts::HAD_AN_EFFECT),
        };
        html! {
            <li key={number} {class} data-line={number.to_string()} data-ran={(!notes.is_empty()).then_some("true")}>
                <span class="code-number" aria-hidden="true">{ number }</span>
                <code translate="no">if !said.is_empty() { <span class="unseen">{ said }</span> }{ tinted(line) }</code>
                if !notes.is_empty() { <span class="code-effect">{ notes }</span> }
            </li>
        }
    };
    html! {
        <div class="code-page script" ref={page} tabindex="0" role="region" aria-label={texts::SOURCE}>
            <ol class="code-lines">{ for lines.iter().zip(1..).map(row) }</ol>
        </div>
    }
}

/// The effects of one line. Equal effects in a row, such as those of a broadcast, are counted.
fn summary(effects: &[TurnEffect], line: u32) -> String {
    let own: Vec<&str> =
        effects.iter().filter(|effect| effect.line == line).map(|effect| &*effect.text).collect();
    let describe = |equal: &[&str]| {
        if equal.len() > 1 { texts::repeated(equal[0], equal.len()) } else { equal[0].to_owned() }
    };
    let mut groups = own.chunk_by(|one, other| one == other);
    let mut listed: Vec<String> = groups.by_ref().take(LISTED).map(describe).collect();
    let more: usize = groups.map(<[_]>::len).sum();
    listed.extend((more > 0).then(|| texts::and_more(more)));
    listed.join("; ")
}
