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

pub(super) fn provide_first() {
    provide(&list::METERS);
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

/// The code of a view, or `None` while it is being downloaded. The tools bring all views with them.
fn wanted(kind: Kind) -> Option<&'static ViewCode> {
    code(kind).or_else(|| lazy::wanted().and(None))
}

/// The meters stay until the top view's code has arrived.
pub(super) fn top(lab: &Lab) -> &'static ViewCode {
    wanted(lab.workspace.top()).or_else(|| code(Kind::Meters)).unwrap_or(&list::METERS)
}

/// The class of `main`.
pub(super) fn class(lab: &Lab) -> Option<&'static str> {
    (code(lab.workspace.front())?.class)(lab)
}

/// The column of the explanation, or else of the top view.
pub(super) fn column(handle: &Handle) -> Html {
    let lab = &*handle.read();
    let code = lab.workspace.views.explanation().map_or_else(|| Some(top(lab)), wanted);
    match code.map(|code| code.column) {
        Some(Column::Whole(part)) => html! { <Part handle={handle.clone()} part={Draw(part)} /> },
        Some(Column::BelowHeadline { .. }) if column::is_empty(lab) => Html::default(),
        Some(Column::BelowHeadline { .. }) => html! { <column::ResultColumn handle={handle.clone()} /> },
        // “Done” works even if the download fails.
        None => html! {
            <section class="view-placeholder">
                { lazy::placeholder() }
                <button type="button" class="pill" data-control="view-close" onclick={handle.press(|lab, _| lab.workspace.close_explanation())}>{ texts::DONE }</button>
            </section>
        },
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
