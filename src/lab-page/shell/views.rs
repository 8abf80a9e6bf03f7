//! Draws the parts of the top view and of the explanation, and lists the views by the module that has their code.

use netsplit_lab::state::views::Kind;

use super::{column, texts};
use crate::compare::{pin, trade, year};
use crate::explain::{follow, stepper, watch};
use crate::results::meters::list;
use crate::results::views::{Column, ViewCode, code, provide};
use crate::state::widgets::lazy;
use crate::state::widgets::panel::View;
use crate::state::widgets::prelude::*;

// The explanations have their layout before their code, so that the page doesn't jump when that arrives.
static STEPS_TO_COME: ViewCode =
    ViewCode { class: |_| Some("stepping"), ..ViewCode::new(Kind::Steps, Column::Whole(placeholder)) };
static REQUEST_TO_COME: ViewCode =
    ViewCode { class: |_| Some("following"), ..ViewCode::new(Kind::Request, Column::Whole(placeholder)) };

/// “Done” works even if the download fails.
fn placeholder(handle: &Handle) -> Html {
    lazy::wanted();
    let onclick = handle.press(|lab, _| lab.workspace.close_explanation());
    html! {
        <section class="view-placeholder">
            { lazy::placeholder() }<button type="button" class="pill" data-control="view-close" {onclick}>{ texts::DONE }</button>
        </section>
    }
}

pub(super) fn provide_first() {
    [&list::METERS, &STEPS_TO_COME, &REQUEST_TO_COME].into_iter().for_each(provide);
}

pub(super) fn provide_watch() {
    netsplit_lab::shell::provide_watch();
    provide(&watch::WATCH);
}

pub(super) fn provide_tools() {
    netsplit_lab::shell::provide_tool_views();
    [&trade::METERS, &trade::TABLE, &pin::trend::TREND, &year::YEAR, &stepper::STEPS, &follow::REQUEST]
        .into_iter()
        .for_each(provide);
}

/// The meters stay until the view's code has arrived. The tools bring all views with them.
fn code_or_meters(kind: Kind) -> &'static ViewCode {
    code(kind).unwrap_or_else(|| {
        lazy::wanted();
        &list::METERS
    })
}

pub(super) fn top(lab: &Lab) -> &'static ViewCode {
    code_or_meters(lab.workspace.top())
}

/// The class of `main`.
pub(super) fn class(lab: &Lab) -> Option<&'static str> {
    (code(lab.workspace.front())?.class)(lab)
}

/// The column of the explanation, or else of the top view.
pub(super) fn column(handle: &Handle) -> Html {
    let lab = &*handle.read();
    match code_or_meters(lab.workspace.front()).column {
        Column::Whole(part) => html! { <Part handle={handle.clone()} part={Draw(part)} /> },
        Column::BelowHeadline { .. } if column::is_empty(lab) => Html::default(),
        Column::BelowHeadline { .. } => html! { <column::ResultColumn handle={handle.clone()} /> },
    }
}

/// One part of the view of this kind.
pub(super) fn part(handle: &Handle, kind: Kind, part: fn(&ViewCode) -> View) -> Html {
    code(kind)
        .map(|code| html! { <Part handle={handle.clone()} part={Draw(part(code))} /> })
        .unwrap_or_default()
}

struct Draw(View);

impl PartialEq for Draw {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::fn_addr_eq(self.0, other.0)
    }
}

#[derive(Properties, PartialEq)]
struct PartProps {
    handle: Handle,
    part: Draw,
}

/// The shell is drawn whenever the map changes. As a component, a part is drawn only when the panels are.
#[component]
fn Part(PartProps { handle, part }: &PartProps) -> Html {
    (part.0)(handle)
}
