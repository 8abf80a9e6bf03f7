//! The only way into this folder's views. Few visitors open an assignment, and its views bring along the puzzles, the exercises
//! and the readers of submissions. So the deployed site has them in a [module](crate::shell::modules) that is never prefetched.

use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::on_demand::OnDemand;

use super::{cluster_choice, files, grading, setting, student, task_page, texts};
use crate::state::widgets::buttons::press;
use crate::state::widgets::panel::{View, view};
use crate::state::widgets::prelude::*;

pub(crate) struct Views {
    pub(crate) card: View,
    pub(crate) task_page: View,
    pub(crate) cluster_choice: View,
    pub(super) setting: View,
    pub(super) grading: View,
    read_submissions: fn(&Handle, Vec<web_sys::File>),
}

static VIEWS: Views = Views {
    card: |handle| student::card(&handle.read(), handle),
    task_page: view::<task_page::TaskPage>,
    cluster_choice: view::<cluster_choice::Dialog>,
    setting: view::<setting::Setting>,
    grading: view::<grading::Grading>,
    read_submissions: files::read,
};
static LOADED: OnDemand<Views> = OnDemand::new(&VIEWS);

pub(crate) fn provide() {
    LOADED.provide(&VIEWS);
}

pub(crate) fn is_loaded() -> bool {
    LOADED.get().is_some()
}

pub(crate) fn show(choose: fn(&Views) -> View, handle: &Handle) -> Html {
    LOADED.get().map_or(view::<Missing> as View, choose)(handle)
}

pub(crate) fn read_submissions(handle: &Handle, files: Vec<web_sys::File>) {
    let reader = handle.clone();
    handle.to(To::A).needing(Needs::ASSIGNMENTS).act(move |_, _| {
        if let Some(views) = LOADED.get() {
            (views.read_submissions)(&reader, files.clone());
        }
    });
}

/// An assignment's address waits for the module. This requests it if an assignment was opened in another way, such as by Undo.
#[component]
fn Missing(HandleProps { handle }: &HandleProps) -> Html {
    let waiting = handle.needing(Needs::ASSIGNMENTS);
    let retry = waiting.press(|lab, _| crate::teach::unfinished::focus_work(lab));
    // Only one action can wait for a download, so this one must not replace another.
    let is_free = handle.read().download().is_none();
    let has_asked = use_mut_ref(|| false);
    use_effect(move || {
        if is_free && !has_asked.replace(true) {
            waiting.act(|_, _| {});
        }
    });
    // The user can cancel the download by dismissing its notice.
    html! { if is_free { { press("load-assignment", texts::LOAD_ASSIGNMENT, retry) } } }
}
