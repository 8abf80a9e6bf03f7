//! Decides which address the page opens with, and downloads what that needs before the lab starts.

use gloo::events::EventListener;
use gloo::utils::document;
use netsplit_lab::state::downloads::Needs;
use netsplit_lab::teach::present::STORED_SCREEN;
use netsplit_lab::{Route, design::setup, teach::unfinished};

use super::{modules, texts};
use crate::state::browser::platform;
use crate::state::widgets::lazy;
use crate::state::widgets::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Arrival {
    /// The address of the run to open.
    hash: String,
    /// The address of a tool to open on that run.
    tool: Option<String>,
    /// The tab's stored presentation, if it may resume.
    presentation: Option<String>,
    /// Whether the user asked for the lab itself, and gets the run that this tab had before.
    is_return: bool,
}

impl Arrival {
    /// Resolves once the lab can open the page's address. After a failed download, it waits for the user to try again.
    pub(crate) async fn prepare() -> Self {
        modules::provide_built_in();
        loop {
            let arrival = Self::read();
            let (needs, hash) = (arrival.needs(), platform::hash());
            while !modules::load(needs).await {
                offer_retry().await;
            }
            // The user may have opened another address meanwhile.
            if platform::hash() == hash {
                return arrival;
            }
        }
    }

    fn read() -> Self {
        let (asked, is_reload) = (platform::hash(), platform::run_number().is_some());
        // A tool opens on the run that this tab had before, or else on the first screen's example.
        let is_tool = matches!(Route::parse(&asked), Route::Open(_));
        let is_resumed = (asked.is_empty() || is_tool) && !is_reload && platform::resume_run();
        let may_present = !is_tool && (is_reload || !asked.is_empty());
        Self {
            hash: if is_tool && !is_resumed { String::new() } else { platform::hash() },
            presentation: platform::stored(STORED_SCREEN).filter(|stored| may_present && !stored.is_empty()),
            is_return: is_resumed && !is_tool,
            tool: is_tool.then_some(asked),
        }
    }

    fn needs(&self) -> Needs {
        let mut needs = modules::needs_of_address(&self.hash, platform::run_number());
        needs.assignments |=
            self.tool.as_ref().is_some_and(|tool| Needs::of_address(tool, false).assignments);
        if self.tool.is_some() || self.presentation.is_some() { needs.with_tools() } else { needs }
    }

    /// Makes the lab, and returns it with its first effects.
    pub(super) fn open(&self) -> (Lab, Vec<netsplit_lab::Effect>) {
        let (tools, preferences) = (lazy::here(), platform::preferences());
        let new_lab =
            tools.map_or(Lab::without_teaching_tools as fn(&str, &str, &_) -> _, |tools| tools.new_lab);
        let mut lab = new_lab(&platform::base(), &self.hash, &preferences);
        if preferences.stored_runs.number.is_none() {
            setup::examples::welcome(&mut lab.workspace, &self.hash);
        }
        // The tools offer the last changed run once they have been downloaded. The first screen doesn't wait for them.
        let has_new_run = platform::stored(unfinished::STORED_NEW_RUN).is_some_and(|value| !value.is_empty());
        if has_new_run && lab.page().route == Route::Lab {
            lazy::wanted();
        }
        let effects = lab.dispatch(To::A, &|lab, _| {
            let Some(tools) = tools else { return };
            (tools.add_to_lab)(lab);
            if let Some(tool) = &self.tool {
                lab.open_address(tool, None);
            } else if self.is_return {
                (tools.arrive_outside_assignment)(lab);
            } else if let Some(stored) = self.presentation.as_ref().filter(|_| !preferences.is_part) {
                (tools.resume_presentation)(lab, stored);
            }
        });
        (lab, effects)
    }
}

/// Replaces the loading message with an error and a button, until the user presses that button.
async fn offer_retry() {
    let status = document().get_element_by_id("boot-status").expect("the lab’s page has #boot-status");
    let loading = status.inner_html();
    let (message, label) = (texts::START_FAILED, texts::TRY_AGAIN);
    status.set_inner_html(&format!(
        r#"{message} <button type="button" data-control="try-again">{label}</button>"#
    ));
    let button = status.last_element_child().expect("it was just added");
    let pressed = js_sys::Promise::new(&mut |resolve, _| {
        EventListener::once(&button, "click", move |_| _ = resolve.call0(&wasm_bindgen::JsValue::NULL))
            .forget();
    });
    let _ = pressed.await;
    status.set_inner_html(&loading);
}
